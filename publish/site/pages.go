package site

import (
	"encoding/json"
	"fmt"
	"html/template"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"

	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// languages of the pages, the first one for a reader whose browser asks for neither.
var languages = []string{"en", "ru"}

// guide answers what the pages must know of lessons and words.
type guide struct {
	lessons []app.Source
	texts   string
	parsed  []*lesson.Lesson
	book    lessonsearch.Book
}

// words are the texts of a kind of page in every language, by the key without its first part.
func (g guide) words(room string) (map[string]map[string]string, error) {
	texts, err := i18n.Parse(g.texts)
	if err != nil {
		return nil, fmt.Errorf("assets/texts: %w", err)
	}
	all := map[string]map[string]string{}
	for _, lang := range languages {
		all[lang] = map[string]string{}
		for _, key := range texts.Keys() {
			if name, ok := strings.CutPrefix(key, room); ok {
				all[lang][name] = texts.Say(i18n.Lang(lang), key)
			}
		}
	}
	return all, nil
}

// wordsModule is a script with the words: they are needed before the program has arrived, to say
// how far it is or why it cannot come.
func wordsModule(words map[string]map[string]string) (string, error) {
	text, err := json.Marshal(words)
	return "export const words = " + string(text) + ";\n", err
}

// titledPage is a page of this site as others refer to it.
type titledPage struct{ Lang, Title, Href string }

// lessonPage is what web/index.html is filled with: one lesson in one language.
type lessonPage struct {
	sheet
	account
	Languages []titledPage
	Draft     string // path of the lesson's file, if the server follows its changes
	// Home and HasScenes tell web/js/way.js where the lesson's links lead.
	Home      string
	HasScenes bool
}

// addLessons renders the page of every lesson.
func (s site) addLessons(t *template.Template, base sheet) error {
	base.Up = "../../"
	for _, l := range base.lessons.byLang[base.Lang] {
		p := lessonPage{sheet: base, Home: base.homeOf(l.id), HasScenes: base.isInLibrary(l.id)}
		if file := base.published[l.id]; file != "" && base.Delivery == served {
			p.Draft = (&url.URL{Path: "/" + file}).EscapedPath()
		}
		for _, lang := range languages {
			p.Languages = append(p.Languages, titledPage{lang, lang, path.Join(lang, l.id) + "/"})
		}
		for _, folder := range append(l.retiredFolders(), l.Href) {
			page, target := p, folder+"index.html"
			build := func(s site) (err error) {
				page.account, err = l.play()
				if err != nil {
					return err
				}
				return s.render(t, page, target)
			}
			if err := base.schedule.add(s, build, target); err != nil {
				return err
			}
		}
	}
	empty := lessonPage{sheet: base,
		account: account{Title: base.words["file-open"], Moments: []moment{{}}}}
	if !base.hasLesson(sandboxPage) {
		if err := s.render(t, empty, path.Join(base.Lang, sandboxPage, "index.html")); err != nil {
			return err
		}
	}
	return s.render(t, empty, path.Join(base.Lang, openPage, "index.html"))
}

// frontPages are the paths of the front page in one language. The first language has the root too.
func frontPages(base sheet) []string {
	pages := []string{path.Join(base.Lang, "index.html")}
	if base.Lang == languages[0] && !base.forArticle {
		pages = append(pages, "index.html")
	}
	return pages
}

// sharedMarkup defines the templates that several pages use.
const sharedMarkup = "shared.html"

// wholeSitePages are the templates that a partial site does without.
var wholeSitePages = []string{"front.html", "files.html", "authors.html", "accuracy.html",
	"glossary.html", "procedures.html"}

// addPages renders every template in every language.
func (s site) addPages(g guide, src sources, a hashed, lessons renderedLessons) error {
	texts, err := i18n.Parse(g.texts)
	if err != nil {
		return fmt.Errorf("assets/texts: %w", err)
	}
	index := sync.OnceValues(g.searchIndex)
	for _, page := range []struct {
		file, room string
		add        func(*template.Template, sheet) error
	}{
		{"index.html", "page.", s.addLessons},
		{"scene.html", "front.", s.addScenePage},
		{"contact-sheet.html", "page.", s.addContactSheets},
		{"front.html", "front.", s.addFront},
		{"authors.html", "front.", s.addAuthors},
		{"accuracy.html", "front.", s.addAccuracy},
		{"glossary.html", "front.", s.addGlossary},
		{"procedures.html", "front.", s.addProcedures},
		{"files.html", "front.", s.addFiles},
		{"document.html", "front.", s.addDocuments},
		{"contents.html", "front.", s.addContents},
		{"chapter.html", "front.", s.addChapters},
	} {
		if src.partial() && slices.Contains(wholeSitePages, page.file) {
			continue
		}
		t, err := template.New(page.file).Parse(src.pages[page.file] + src.pages[sharedMarkup])
		if err != nil {
			return fmt.Errorf("web/%s: %w", page.file, err)
		}
		words, err := g.words(page.room)
		if err != nil {
			return err
		}
		for _, lang := range languages {
			base := sheet{hashed: a, Lang: lang, Watch: src.watched,
				selection: src.selection, Delivery: src.delivery, address: src.address,
				words: words[lang], texts: texts, docs: src.docs, index: index,
				guide: g, lessons: lessons, schedule: src.schedule, draft: src.draft,
				Repository: src.repository}
			if err := page.add(t, base); err != nil {
				return err
			}
		}
	}
	return nil
}
