package site

import (
	"cmp"
	"encoding/json"
	"fmt"

	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/ops/pastesigns"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// SearchIndex is the path of the file that web/js/search.js reads.
func (p sheet) SearchIndex() string { return p.Lang + "/search.json" }

func (s site) addSearchIndex(base sheet) error {
	index, indexErr := base.index()
	lessons, lessonsErr := base.lessons.accounts(base.Lang)
	entries, err := base.glossary()
	if err := cmp.Or(indexErr, lessonsErr, err); err != nil {
		return err
	}
	summaries := make([]summary, len(index.Places))
	for i, place := range index.Places {
		summaries[i], err = base.summarize(lessons, place)
		if err != nil {
			return fmt.Errorf("search index: %w", err)
		}
	}
	var terms []summary
	for _, e := range entries {
		terms = append(terms, summary{Title: plain(e.Name), Caption: plain(e.Definition)})
	}
	body, err := json.Marshal(map[string]any{"index": index, "summaries": summaries,
		"terms": terms, "forms": base.forms(), "signs": pastesigns.Signs,
		"lookup":  pastesigns.Lookup,
		"phrases": pastesigns.Phrases(), "reportLengthMin": pastesigns.ReportLengthMin})
	s.page(base.SearchIndex(), body)
	return err
}

// formSummary leads the queries that match a pattern to a form of the box.
type formSummary struct {
	summary
	Pattern string `json:"pattern"`
}

func (p sheet) forms() (list []formSummary) {
	lang := i18n.Lang(p.Lang)
	for _, f := range lessonsearch.Forms {
		list = append(list, formSummary{Pattern: f.Pattern, summary: summary{
			Title:   p.texts.Say(lang, "box.form."+f.Kind),
			Caption: p.texts.Say(lang, "box.form-about"),
			Href:    link.Link{Page: p.Lang + "/"}.With("setup", f.Kind).String()}})
	}
	return list
}

func (g guide) searchIndex() (*lessonsearch.Index, error) {
	return lessonsearch.Build(g.parsed, g.book)
}

func (p sheet) glossary() ([]app.Term, error) {
	s, err := app.New(app.Options{Lessons: p.guide.lessons[:1], Texts: p.guide.texts, Lang: p.Lang})
	if err != nil {
		return nil, err
	}
	return s.Glossary(), nil
}
