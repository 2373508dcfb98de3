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
func (s site) addContents(t *template.Template, base sheet, lessons []account) (err error) {
	p := sidePage(base, contentsPage)
	if p.Partial() {
		p.Parts = []part{{Cards: lessons}}
		p.Chapters, err = p.chapters()
	} else {
		p.Parts = byPart(lessons)
		p.Symptoms, err = p.symptoms(lessons)
	}
	if err != nil {
		return err
	}
	for _, name := range contentsPages(base) {
		p.Up = strings.Repeat("../", strings.Count(name, "/"))
		if err := s.render(t, p, name); err != nil {
			return err
		}
	}
	return nil
}
