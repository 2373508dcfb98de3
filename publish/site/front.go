package site

import (
	"errors"
	"html/template"
	"path"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/publish/article"
)

// frontPage is the data of the front page, and of the pages beside it.
type frontPage struct {
	sheet
	Languages []titledPage
	Chapters  []chapter
	Hook      chapter
	Figure    recordedFigure
	Cards     []account
	Symptoms  []string
	Terms     []term
	// Sample are the names of the files that a reader without any can open, Pair those of two
	// replicas.
	Sample, Pair string
}

// term is a word of Kafka's with its meaning.
type term struct {
	ID          string
	Name, Means template.HTML
	Section     *lessonsearch.Section
}

// sidePage is the data of the page LANG/NAME/.
func sidePage(base sheet, name string) frontPage {
	p := frontPage{sheet: base}
	p.Up = "../../"
	for _, lang := range languages {
		p.Languages = append(p.Languages, titledPage{lang, lang, path.Join(lang, name) + "/"})
	}
	return p
}

// addFront renders the way in for one language, and in the first one for the bare address, too.
func (s site) addFront(t *template.Template, base sheet) error {
	build := func(s site) (err error) {
		p := sidePage(base, "")
		p.Chapters, err = base.chapters()
		if err != nil {
			return err
		}
		p.Hook = p.Chapters[slices.Index(course.Builtin().Chapters(), course.Builtin().Hook())]
		p.Figure, err = s.addFigure(base, hookBlock(base.Lang))
		if err != nil {
			return err
		}
		for _, name := range frontPages(base) {
			p.Up = strings.Repeat("../", strings.Count(name, "/"))
			if err := s.render(t, p, name); err != nil {
				return err
			}
		}
		return s.addFrontList(p)
	}
	names := append(frontPages(base), path.Join(base.Lang, chapterList))
	search := func(s site) error { return s.addSearchIndex(base) }
	return errors.Join(base.schedule.add(s, build, names...),
		base.schedule.add(s, search, base.SearchIndex()), s.addCauseScenes(base))
}

func (s site) addAccuracy(t *template.Template, base sheet) error {
	p := sidePage(base, "accuracy")
	for i, route := range course.Builtin().Chapters() {
		p.Chapters = append(p.Chapters, chapter{Route: route, Number: i + 1,
			Href: path.Join(base.Lang, "articles", route.ID) + "/"})
	}
	return s.render(t, p, base.Lang+"/accuracy/index.html")
}

func (s site) addGlossary(t *template.Template, base sheet) error {
	p, name := sidePage(base, "glossary"), base.Lang+"/glossary/index.html"
	return base.schedule.add(s, func(s site) error {
		entries, err := base.glossary()
		if err != nil {
			return err
		}
		for _, e := range entries {
			p.Terms = append(p.Terms, term{ID: e.ID, Name: rich(e.Name), Means: rich(e.Definition),
				Section: base.guide.book.Explains(base.texts, e.ID)})
		}
		return s.render(t, p, name)
	}, name)
}

// MachineHref leads to the machine in which the reader causes the figure's failure.
func (p frontPage) MachineHref() string { return p.inHook(article.HookMachine) }

// EvidenceHref leads to what real brokers did.
func (p frontPage) EvidenceHref() string { return p.inHook(article.HookEvidence) }

func (p frontPage) inHook(anchor string) string {
	return link.Link{Page: p.Up + p.Hook.Href}.WithAnchor(anchor).String()
}

// FigureHTML is the figure's element, which has no text but the lesson's own.
func (p frontPage) FigureHTML() template.HTML { return template.HTML(p.Figure.element(p.Up)) }

// addFiles renders the page on which the reader opens files of his own.
func (s site) addFiles(t *template.Template, base sheet) error {
	p := sidePage(base, "files")
	var err error
	p.Sample, err = s.addSample()
	if err != nil {
		return err
	}
	p.Pair, err = s.addPair()
	if err != nil {
		return err
	}
	return s.render(t, p, path.Join(p.Lang, "files", "index.html"))
}

// Names are the lessons by which links call them, for the script that sends a link to its page.
func (p frontPage) Names() string {
	var names []string
	for _, l := range p.lessons.byLang[p.Lang] {
		names = append(names, l.id)
	}
	return strings.Join(names, " ")
}
