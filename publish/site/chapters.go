package site

import (
	"bytes"
	"fmt"
	"html/template"
	"path"
	"regexp"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/migrate"
	"highwater/publish/article"
	"highwater/text/cast"
)

// chapter is a chapter in one language, as its own page and the links to it show it.
type chapter struct {
	*course.Route
	article.Outline
	Href   string // relative to the root of the site
	Number int

	doc *article.Document
}

// Scenes lists those of the whole chapter, as Marks does.
func (c chapter) Scenes() string { return c.Marks(c.Outline.Scenes()) }

// Marks lists scenes for web/js/progress.js, with spaces between them, and commas between the names
// that each has had.
func (chapter) Marks(scenes []string) string {
	var marks []string
	for _, scene := range scenes {
		marks = append(marks, strings.Join(migrate.NamesOfScene(scene), ","))
	}
	return strings.Join(marks, " ")
}

// chapters reads those that the site has.
func (p sheet) chapters() (list []chapter, err error) {
	for i, r := range course.Builtin().Chapters() {
		if !slices.Contains(p.articles(), r.ID) || !p.hasStills(p.Lang) {
			continue
		}
		c := chapter{Route: r, Number: i + 1, Href: p.docs.articleLink(r.ID, p.Lang).Href}
		c.doc, err = p.docs.parse(articleSource(r.ID, p.Lang))
		if err != nil {
			return nil, err
		}
		c.Outline = c.doc.Outline()
		list = append(list, c)
	}
	return list, nil
}

// chapterPage is the data of web/chapter.html.
type chapterPage struct {
	documentPage
	Chapter chapter
	Next    *chapter
}

// Rich marks up a heading.
func (sheet) Rich(text string) template.HTML { return rich(text) }

// addChapters renders the chapters of one language. The page of each route leads to its chapter.
func (s site) addChapters(t *template.Template, base sheet) error {
	list, err := base.chapters()
	if err != nil {
		return err
	}
	base.Up = "../../../"
	for i, c := range list {
		p := chapterPage{Chapter: c,
			documentPage: documentPage{sheet: base, Title: base.docs.title(c.doc.Name)}}
		if i+1 < len(list) {
			p.Next = &list[i+1]
		}
		for _, lang := range languages {
			if base.hasStills(lang) {
				p.Languages = append(p.Languages, base.docs.articleLink(c.ID, lang))
			}
		}
		if err := s.addChapter(t, p); err != nil {
			return err
		}
		if err := s.addChapterList(p); err != nil {
			return err
		}
	}
	for _, r := range course.Builtin() {
		target := "../../"
		if i := slices.IndexFunc(list, func(c chapter) bool { return c.Route == r }); i >= 0 {
			target = base.Up + list[i].Href
		}
		if course.Builtin().Within(base.hasLesson) {
			s.page(path.Join(base.Lang, "routes", r.ID, "index.html"),
				fmt.Appendf(nil, redirectPage, target))
		}
	}
	return nil
}

func (p sheet) hasLesson(id string) bool {
	return slices.ContainsFunc(p.lessons.byLang[p.Lang],
		func(l *renderedLesson) bool { return l.id == id })
}

// addChapter writes a page with its figures.
func (s site) addChapter(t *template.Template, p chapterPage) error {
	doc := p.Chapter.doc
	for _, lang := range languages {
		if lang == p.Lang {
			continue
		}
		translation, err := p.docs.parse(articleSource(p.Chapter.ID, lang))
		if err != nil {
			return err
		}
		if err := doc.AdoptAnchors(translation); err != nil {
			return err
		}
	}
	doc.SetTexts(p.texts, p.Lang)
	doc.PinsScenes = true
	if err := doc.FillEnding(func() (string, error) { return s.addEnding(t, p) }); err != nil {
		return err
	}
	fileOf := func(f *article.Figure) string {
		return fmt.Sprintf("%sfigure-%d.html", p.Chapter.Href, slices.Index(doc.Figures, f)+1)
	}
	doc.StillsOf = func(f *article.Figure) ([]string, error) {
		return s.addCueStillsOrPlaces(p.sheet, f, fileOf(f))
	}
	body, err := doc.HTML(func(f *article.Figure) (string, error) {
		return s.addSceneOrPlace(t, p.sheet, chapterBlock(p.Lang, f), fileOf(f))
	})
	if err != nil {
		return err
	}
	body = p.Repository.withSourceLinks(body)
	body, err = p.withDefinitions(p.withoutDeadLinks(body))
	if err != nil {
		return err
	}
	p.Body = template.HTML(anchorLessonLinks(colourCustomers(body))) // no raw HTML of the source
	return s.render(t, p, p.Chapter.Href+"index.html")
}

// withDefinitions gives each link to the glossary its definition, which web/js/chapter.js shows.
func (p sheet) withDefinitions(html string) (string, error) {
	entries, err := p.glossary()
	for _, e := range entries {
		link := `href="../../glossary/#` + e.ID + `"`
		html = strings.ReplaceAll(html, link, fmt.Sprintf(`%s data-term="%s" data-definition="%s"`,
			link, template.HTMLEscapeString(e.Name), template.HTMLEscapeString(e.Definition)))
	}
	return html, err
}

var pageLink = regexp.MustCompile(`<a href="\.\./\.\./([\w-]+)/[^"]*"`)

// anchorLessonLinks gives each link to a lesson an id, to which web/js/lesson-links.js leads back.
func anchorLessonLinks(html string) string {
	counts := map[string]int{}
	return pageLink.ReplaceAllStringFunc(html, func(link string) string {
		page := pageLink.FindStringSubmatch(link)[1]
		if !slices.Contains(assets.LessonNames(), page) {
			return link
		}
		counts[page]++
		return fmt.Sprintf(`%s id="to-%s-%d" data-lesson-link`, link, page, counts[page])
	})
}

// colourCustomers marks each code span that is a customer's name with the number of its colour.
func colourCustomers(html string) string {
	for colour, name := range cast.Customers {
		html = strings.ReplaceAll(html, "<code>"+name+"</code>",
			fmt.Sprintf(`<code data-customer="%d">%s</code>`, colour, name))
	}
	return html
}

func execute(t *template.Template, name string, data any) (string, error) {
	var out bytes.Buffer
	err := t.ExecuteTemplate(&out, name, data)
	return out.String(), err
}

// withoutDeadLinks turns a link to a lesson or a chapter that a partial site lacks into plain text.
func (p sheet) withoutDeadLinks(html string) string {
	return relativeLink.ReplaceAllStringFunc(html, func(a string) string {
		page := relativeLink.FindStringSubmatch(a)[1]
		has := slices.Contains(p.articles(), path.Base(page))
		if strings.HasPrefix(page, "../../") {
			has = p.hasLesson(path.Base(page))
		}
		if has || !p.partial() {
			return a
		}
		return relativeLink.ReplaceAllString(a, "$3")
	})
}
