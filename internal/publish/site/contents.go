package site

import (
	"html/template"
	"path"
)

// Pages that lie beside the lessons, as LANG/NAME/.
const (
	openPage     = "open"     // the player without a lesson, for lesson files
	contentsPage = "contents" // a plain list of the lessons
)

// addContents renders the list of lessons. It is the front page of a partial site, and stands in
// for the full front page offline.
func (s site) addContents(t *template.Template, base sheet, lessons []account) error {
	p := frontPage{sheet: base, Parts: []part{{Cards: lessons}}}
	if !p.Partial() {
		p.Parts = byPart(lessons)
	}
	for _, lang := range languages {
		p.Languages = append(p.Languages, link{lang, lang, lang + "/"})
	}
	pages := map[string]string{path.Join(p.Lang, contentsPage): "../../"}
	if p.Partial() {
		for _, name := range p.articles() {
			if p.hasStills(p.Lang) {
				p.Articles = append(p.Articles, p.docs.articleLink(name, p.Lang))
			}
		}
		pages[p.Lang] = "../"
		if p.Lang == languages[0] && !p.forArticle {
			pages["."] = ""
		}
	}
	for dir, up := range pages {
		p.Up = up
		if err := s.render(t, p, path.Join(dir, "index.html")); err != nil {
			return err
		}
	}
	return nil
}
