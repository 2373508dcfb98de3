package form

import (
	"cmp"
	"errors"
	"slices"

	"highwater/core/amount"
	"highwater/core/line"
	"highwater/internal/model/forecast"
)

// TopicVerb is the command that sets the fields of a topic.
const TopicVerb = "forecast"

// Topic is a reader's topic, and the answers for it.
type Topic struct {
	forecast.Topic
	Result forecast.Result
	// Refusal says why there are no answers; it is empty if there are.
	Refusal forecast.Text
	// ambiguous are the entries about which the form still asks.
	ambiguous []forecast.Entry
}

// Edit returns a topic with more values, and its answers. An ambiguous value takes its first
// meaning, and the form asks about it until its field is set again.
func Edit(before *Topic, entries []forecast.Entry) (*Topic, error) {
	t := &Topic{Topic: before.Topic, ambiguous: slices.Clone(before.ambiguous)}
	for _, entry := range entries {
		old := t.Topic
		if err := t.Set(entry.Name, entry.Text); err != nil {
			return nil, err
		}
		t.ambiguous = slices.DeleteFunc(t.ambiguous, func(e forecast.Entry) bool {
			return e.Name == entry.Name || old.Has(e.Name) != t.Has(e.Name)
		})
		if _, ok := entry.Ambiguity(); ok {
			t.ambiguous = append(t.ambiguous, entry)
		}
	}
	var err error
	t.Result, err = t.Forecast()
	if refused, ok := errors.AsType[*forecast.Error](err); ok { // Forecast has no other errors
		t.Refusal = refused.Text
	}
	return t, nil
}

// Entries are the values in a command's arguments.
func Entries(args []line.Arg) (entries []forecast.Entry) {
	for _, arg := range args {
		entries = append(entries, forecast.Entry{Name: arg.Key, Text: arg.Typed()})
	}
	return entries
}

// PasteCommand sets every Kafka config and the named fields to their values in a topic.
func PasteCommand(topic forecast.Topic, workload ...string) string {
	command := TopicVerb
	for _, f := range forecast.Fields() {
		if !f.Workload || slices.Contains(workload, f.Name) {
			command += " " + argument(f.Name, topic.Words(f.Name, amount.EN))
		}
	}
	return command
}

// Form has the fields that matter under the topic's policy.
func (t *Topic) Form(lang amount.Lang) *Form {
	out := &Form{Topic: true, Problem: t.Refusal.In(lang), Question: t.question(lang),
		Answers: Answers(t.Result, lang, "*")}
	for _, f := range forecast.Fields() {
		if !f.Matters(t.Policy()) || f.Rare && !t.Has(f.Name) {
			continue
		}
		main := f.Main || f.Workload && t.Has(f.Name)
		field := Field{Name: f.Name, Label: f.Name, Value: t.Words(f.Name, lang), Verb: TopicVerb,
			Hint: f.Title().In(lang) + ": " + f.Range().In(lang), Choices: f.Choices(),
			Advanced: !main}
		if f.Workload {
			field.Label, field.Hint = f.Title().In(lang), f.Range().In(lang)
		}
		if f.Name == forecast.Messages {
			field.Hint = forecast.Say("forecast.hint-messages").In(lang)
		}
		out.Fields = append(out.Fields, field)
	}
	return out
}

// question asks about the latest ambiguous value, or is nil.
func (t *Topic) question(lang amount.Lang) *Question {
	if len(t.ambiguous) == 0 {
		return nil
	}
	entry := t.ambiguous[len(t.ambiguous)-1]
	ambiguity, _ := entry.Ambiguity()
	q := &Question{Text: forecast.Say("forecast.which", "warning", ambiguity.Warning).In(lang)}
	for _, reading := range ambiguity.Readings {
		q.Options = append(q.Options, Option{Label: reading.In(lang),
			Line: TopicVerb + " " + argument(entry.Name, reading.EN)})
	}
	return q
}

// Warnings says how each ambiguous value was read. A space follows each sentence.
func Warnings(t *Topic, lang amount.Lang) (text string) {
	for _, entry := range t.ambiguous {
		ambiguity, _ := entry.Ambiguity()
		text += ambiguity.Warning.In(lang) + " "
	}
	return text
}

// Caption stands under the answers, and says what they hold for.
func Caption(t *Topic, lang amount.Lang) string {
	if t.Refusal.EN != "" {
		return forecast.Say("topic.title").In(lang)
	}
	workload := cmp.Or(t.Result.Warning, t.Result.Workload)
	return forecast.Say("forecast.caption", "workload", workload).In(lang)
}
