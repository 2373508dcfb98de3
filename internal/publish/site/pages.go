package site

import (
	"encoding/json"
	"fmt"
	"html/template"
	"net/url"
	"path"
	"strings"

	"highwater/internal/lessonsearch"
	"highwater/viz/app"
	"highwater/viz/i18n"
)

// languages of the pages, the first one for a reader whose browser asks for neither.
var languages = []string{"en", "ru"}

// guide answers what the pages must know of lessons and words.
type guide struct {
	lessons []app.Source
	texts   string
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

// link is a page of this site as others refer to it.
type link struct{ Lang, Title, Href string }

// lessonPage is what web/index.html is filled with: one lesson in one language.
type lessonPage struct {
	sheet
	account
	Lessons   []link
	Languages []link
	Draft     string // path of the lesson's file, if the server follows its changes
}

// addLessons renders the page of every lesson.
func (s site) addLessons(t *template.Template, base sheet, list []account) error {
	base.Up = "../../"
	var all []link
	for _, a := range list {
		all = append(all, link{base.Lang, a.Title, path.Join(base.Lang, a.ID) + "/"})
	}
	for _, a := range list {
		p := lessonPage{sheet: base, account: a, Lessons: all}
		if file := base.published[a.ID]; file != "" && base.Delivery == served {
			p.Draft = (&url.URL{Path: "/" + file}).EscapedPath()
		}
		for _, lang := range languages {
			p.Languages = append(p.Languages, link{lang, lang, path.Join(lang, a.ID) + "/"})
		}
		if err := s.render(t, p, path.Join(base.Lang, a.ID, "index.html")); err != nil {
			return err
		}
	}
	empty := lessonPage{sheet: base,
		account: account{Title: base.words["file-open"], Moments: []moment{{}}}}
	return s.render(t, empty, path.Join(base.Lang, openPage, "index.html"))
}

// addPages renders the lesson pages, the front page and the file inspector.
func (s site) addPages(g guide, src sources, a hashed, lessons renderedLessons) error {
	texts, err := i18n.Parse(g.texts)
	if err != nil {
		return fmt.Errorf("assets/texts: %w", err)
	}
	var index *lessonsearch.Index
	if !src.partial() {
		if index, err = g.searchIndex(); err != nil {
			return err
		}
	}
	for _, page := range []struct {
		file, room string
		add        func(*template.Template, sheet, []account) error
	}{
		{"index.html", "page.", s.addLessons},
		{"front.html", "front.", s.addFront},
		{"files.html", "front.", s.addFiles},
		{"document.html", "front.", s.addDocuments},
		{"contents.html", "front.", s.addContents},
		{"review.html", "front.", s.addReviews},
	} {
		if src.partial() && (page.file == "front.html" || page.file == "files.html") {
			continue
		}
		t, err := template.New(page.file).Parse(src.pages[page.file])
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
				played: lessons.articles, draft: src.draft}
			if err := page.add(t, base, lessons.accounts[lang]); err != nil {
				return err
			}
		}
	}
	return nil
}
