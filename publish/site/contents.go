package site

import (
	"encoding/json"
	"html/template"
	"path"
	"strings"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/publish/article"
)

// Pages that lie beside the lessons, as LANG/NAME/.
const (
	openPage     = "open" // the player without a lesson, for lesson files
	contentsPage = "contents"
	sandboxPage  = course.Sandbox // on a site without that lesson, it opens only histories
)

// readBook reads the lessons, and the chapters that the site has.
func (g *guide) readBook(src sources) (err error) {
	for _, source := range g.lessons {
		l, err := lesson.Parse(source.Name, []byte(source.Text))
		if err != nil {
			return err
		}
		g.parsed = append(g.parsed, l)
	}
	if src.articles() == nil {
		return nil
	}
	parse := func(chapter, lang string) (*article.Document, error) {
		return src.docs.parse(articleSource(chapter, lang))
	}
	g.book, err = article.ReadBook(src.articles(), parse, g.parsed)
	return err
}

// sectionsModule is the table of web/js/book.js: by language and address, what a section draws.
func (g guide) sectionsModule(c Content) (string, error) {
	table := map[string]map[string][]string{}
	for _, lang := range languages {
		table[lang] = map[string][]string{}
		for _, key := range sorted(g.book.Drawn) {
			address := g.book.Drawn[key].Address(lang)
			if c.hasStills(lang) {
				table[lang][address] = append(table[lang][address], key)
			}
		}
	}
	text, err := json.Marshal(table)
	return "export const sections = " + string(text) + ";\n", err
}

// WayTo is the address of the section that draws a lesson, or else of the lesson's page.
func (p sheet) WayTo(lesson string) string {
	if s := p.guide.book.Find(lessonsearch.Place{Lesson: lesson}); s != nil {
		return p.Up + p.Lang + "/" + s.Address(p.Lang)
	}
	return p.Up + p.Lang + "/" + lesson + "/"
}

// addContents lists the chapters, scenes and asides. The page stands in for any that is missing
// offline. In a partial site it is the front page, and lists the author's choice of lessons too.
func (s site) addContents(t *template.Template, base sheet) error {
	pages := []string{path.Join(base.Lang, contentsPage, "index.html")}
	if base.partial() {
		pages = append(pages, frontPages(base)...)
	}
	return base.schedule.add(s, func(s site) (err error) {
		p := sidePage(base, contentsPage)
		p.Chapters, err = p.chapters()
		if err != nil {
			return err
		}
		if !p.partial() {
			p.Symptoms = lessonsearch.Symptoms
		} else {
			p.Cards, err = p.lessons.accounts(p.Lang)
			if err != nil {
				return err
			}
		}
		for _, name := range pages {
			p.Up = strings.Repeat("../", strings.Count(name, "/"))
			if err := s.render(t, p, name); err != nil {
				return err
			}
		}
		return nil
	}, pages...)
}
