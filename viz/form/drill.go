package form

import (
	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

// DrillVerb is the command that sets the fields of a drill's workload.
const DrillVerb = "drill"

// OfDrill has the fields that matter for a workload's tool, and the estimate in words.
func OfDrill(w drill.Workload, estimate drill.Estimate, lang amount.Lang) *Form {
	answer := Section{Title: forecast.Say("drill.estimate-title").In(lang),
		Lines: []string{estimate.Verdict().In(lang)}}
	for _, note := range estimate.Notes() {
		answer.Lines = append(answer.Lines, note.In(lang))
	}
	out := &Form{Title: forecast.Say("drill.workload").In(lang), Topic: true, Drill: true,
		Answers: []Section{answer}}
	for _, f := range drill.Fields() {
		if w.Matters(f) {
			out.Fields = append(out.Fields, Field{Name: f.Name, Label: f.Title(lang),
				Value: w.Words(f.Name, lang), Hint: f.Takes(lang), Verb: DrillVerb,
				Choices: f.Choices, Advanced: f.Advanced})
		}
	}
	return out
}
