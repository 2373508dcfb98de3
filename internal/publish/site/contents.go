package site

import (
	"html/template"
	"path"
	"strings"
)

// Pages that lie beside the lessons, as LANG/NAME/.
const (
	openPage     = "open"     // the player without a lesson, for lesson files
	contentsPage = "contents" // a plain list of the lessons
)

func contentsPages(base sheet) []string {
	pages := []string{path.Join(base.Lang, contentsPage, "index.html")}
	if base.partial() {
		pages = append(pages, frontPages(base)...)
	}
	return pages
}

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
	if p.Partial() {
		for _, name := range p.articles() {
			if p.hasStills(p.Lang) {
				p.Articles = append(p.Articles, p.docs.articleLink(name, p.Lang))
			}
		}
	}
	for _, name := range contentsPages(base) {
		p.Up = strings.Repeat("../", strings.Count(name, "/"))
		if err := s.render(t, p, name); err != nil {
			return err
		}
	}
	return nil
}
