package site

import (
	"encoding/json"
	"html/template"
	"slices"

	"highwater/book/ending"
	"highwater/book/lessonsearch"
	"highwater/text/i18n"
)

// endingPart has every design of a part, so that web/js/ending.js needs no simulator.
type endingPart struct {
	Lesson  string
	Example endingDesign
	Designs []endingDesign
}

type endingDesign struct {
	ending.Summary
	Page sheet
}

// addEnding returns the markup of "Your shop". The server computes it on request, like a figure.
func (s site) addEnding(t *template.Template, p chapterPage) (string, error) {
	const name = "ending.html"
	if !p.schedule.onRequest {
		return p.endingMarkup(t)
	}
	build := func(s site) error {
		markup, err := p.endingMarkup(t)
		s.page(p.Chapter.Href+name, []byte(markup))
		return err
	}
	if err := p.schedule.add(s, build, p.Chapter.Href+name); err != nil {
		return "", err
	}
	return execute(t, "awaited", map[string]any{"Page": p, "Name": name})
}

func (p chapterPage) endingMarkup(t *template.Template) (string, error) {
	parts, err := ending.Parts(p.guide.parsed)
	if err != nil {
		return "", err
	}
	var shown []endingPart
	for _, part := range parts {
		all := endingPart{Lesson: part.Lesson.ID}
		for _, design := range slices.Insert(part.Designs(), 0, part.Example()) {
			summary, err := part.Summarize(design, p.texts, p.Lang)
			if err != nil {
				return "", err
			}
			all.Designs = append(all.Designs, endingDesign{Summary: summary, Page: p.sheet})
		}
		all.Example, all.Designs = all.Designs[0], all.Designs[1:]
		shown = append(shown, all)
	}
	return execute(t, "ending",
		map[string]any{"Page": p, "Parts": shown,
			"Advice": rich(p.texts.Say(i18n.Lang(p.Lang), "ending.configs"))})
}

// sectionLink has an address from the directory of a language.
type sectionLink struct {
	Address string `json:"address"`
	Title   string `json:"title"`
}

// taught has the sections that teach the levels' accidents, by LESSON/SCENE.
func (p sheet) taught(lang string) map[string]sectionLink {
	links := map[string]sectionLink{}
	for scene, section := range p.guide.book.Taught {
		if p.hasStills(lang) {
			links[scene] = sectionLink{Address: section.Address(lang),
				Title: lessonsearch.Place{Section: section}.Heading(p.texts, lang, "")}
		}
	}
	return links
}

// Taught is that table for every language, as web/js/taught.js reads it. It is empty unless one of
// some lessons is a level.
func (p sheet) Taught(lessons ...string) (string, error) {
	for _, l := range p.guide.parsed {
		if slices.Contains(lessons, l.ID) && l.IsLevel() {
			table := map[string]any{}
			for _, lang := range languages {
				table[lang] = p.taught(lang)
			}
			text, err := json.Marshal(table)
			return string(text), err
		}
	}
	return "", nil
}

// Taught is for the chapter's own lessons.
func (p chapterPage) Taught() (string, error) { return p.sheet.Taught(p.Chapter.doc.Lessons()...) }
