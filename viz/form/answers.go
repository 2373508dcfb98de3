package form

import (
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/text/amount"
)

// Answers tells a forecast in words, with each cause and each assumption once. The guarantees stand
// between two marks of emphasis, which may be empty.
func Answers(result forecast.Result, lang amount.Lang, emphasis string) (sections []Section) {
	w := answerWriter{lang: lang, emphasis: emphasis, told: map[forecast.Text]bool{},
		assumptions: slices.Clone(result.Assumptions)}
	for _, q := range result.Questions {
		section := Section{Title: q.Title.In(lang)}
		for _, a := range q.Answers {
			section.Lines = append(section.Lines, w.answer(a)...)
		}
		section.Lines = append(section.Lines, w.once(q.Skipped)...)
		sections = append(sections, section)
	}
	if sections == nil {
		return nil
	}
	return append(sections, Section{Title: forecast.Say("forecast.assumptions").In(lang),
		Lines: w.once(append(w.assumptions, result.Scaling)...)})
}

type answerWriter struct {
	lang        amount.Lang
	emphasis    string
	told        map[forecast.Text]bool
	assumptions []forecast.Text
}

// once returns the texts that are neither empty nor told already.
func (w *answerWriter) once(texts ...forecast.Text) (fresh []string) {
	for _, text := range texts {
		if text.EN != "" && !w.told[text] {
			w.told[text] = true
			fresh = append(fresh, text.In(w.lang))
		}
	}
	return fresh
}

func (w *answerWriter) answer(a forecast.Answer) []string {
	lines := []string{w.line(a, w.emphasis)}
	for _, typical := range a.Typical {
		lines = append(lines, w.line(typical, ""))
	}
	return append(lines, w.once(a.NoTypical)...)
}

func (w *answerWriter) line(a forecast.Answer, emphasis string) string {
	w.assumptions = append(w.assumptions, a.Assumptions...)
	value := a.Value
	if a.IsRough() {
		value = forecast.Say("forecast.tolerance", "value", value,
			"tolerance", a.Unit.About(a.Tolerance))
	}
	sentences := []string{emphasis + a.Lane.In(w.lang) + ": " + value.In(w.lang) + "." + emphasis}
	if total := a.Total.In(w.lang); total != "" {
		sentences = append(sentences, total+".")
	}
	return strings.Join(append(sentences, w.once(a.Why)...), " ")
}
