package form

import (
	"cmp"
	"errors"
	"slices"

	"highwater/explain/forecast"
	"highwater/sim/line"
	"highwater/text/amount"
)

// TopicVerb is the command that sets the fields of a topic.
const TopicVerb = "forecast"

// Topic is a reader's topic, and the answers for it.
type Topic struct {
	forecast.Topic
	Result forecast.Result
	// Refusal says why there are no answers; it is empty if there are.
	Refusal forecast.Text

	ambiguous []forecast.Entry
	setup     Setup
}

// TopicValues are a topic's configs and workload.
type TopicValues struct {
	topic forecast.Topic
	// ambiguous are the entries about which the form still asks.
	ambiguous []forecast.Entry
}

// With implements Values. An ambiguous value takes its first meaning, and the form asks about it
// until its field is set again.
func (v TopicValues) With(entries []forecast.Entry) (Values, error) {
	v.ambiguous = slices.Clone(v.ambiguous)
	for _, entry := range entries {
		old := v.topic
		if err := v.topic.Set(entry.Name, entry.Text); err != nil {
			return nil, err
		}
		v.ambiguous = slices.DeleteFunc(v.ambiguous, func(e forecast.Entry) bool {
			return e.Name == entry.Name || old.Has(e.Name) != v.topic.Has(e.Name)
		})
		if _, ok := entry.Ambiguity(); ok {
			v.ambiguous = append(v.ambiguous, entry)
		}
	}
	return v, nil
}

// Topic is the values.
func (v TopicValues) Topic() forecast.Topic { return v.topic }

// Entries implements Values.
func (v TopicValues) Entries() []forecast.Entry { return forecast.Entries(v.topic.String()) }

// Answer implements Values.
func (v TopicValues) Answer(lang amount.Lang) *Answer {
	return forecastFor(Setup{Values: v}).answer(lang)
}

// Edit returns a topic with more values or a paste, and its answers.
func Edit(before *Topic, entries []forecast.Entry) (*Topic, error) {
	setup, err := TopicSetup(before).With(entries)
	if err != nil {
		return nil, err
	}
	return forecastFor(setup), nil
}

// TopicSetup is a topic's values with their sources.
func TopicSetup(t *Topic) Setup {
	setup := t.setup
	setup.Values = TopicValues{topic: t.Topic, ambiguous: t.ambiguous}
	return setup
}

func forecastFor(setup Setup) *Topic {
	values := setup.Values.(TopicValues)
	t := &Topic{Topic: values.topic, ambiguous: values.ambiguous, setup: setup}
	var err error
	t.Result, err = t.Forecast()
	if refused, ok := errors.AsType[*forecast.Error](err); ok { // Forecast has no other errors
		t.Refusal = refused.Text
	}
	return t
}

// Entries are the values in a command's arguments.
func Entries(args []line.Arg) (entries []forecast.Entry) {
	for _, arg := range args {
		entries = append(entries, forecast.Entry{Name: arg.Key, Text: arg.Typed()})
	}
	return entries
}

// PasteCommand adds a paste to the reader's topic.
func PasteCommand(p Paste) string {
	command := TopicVerb
	for _, e := range p.Listed() {
		command += " " + argument(e.Name, e.Text)
	}
	return command
}

// Form has the topic's fields and its answer.
func (t *Topic) Form(lang amount.Lang) *Form {
	a := t.Answer(lang)
	return &Form{Topic: true, Problem: t.Refusal.In(lang), Question: a.Question,
		Fields: a.Fields, Answers: a.Details, Answer: a}
}

// fields are those that matter under the topic's policy: the configs, and then the workload.
func (t *Topic) fields(lang amount.Lang) []Field {
	var configs, workload []Field
	for _, f := range forecast.Fields() {
		isAsked := slices.Contains(t.setup.Unread(), f.Name) &&
			slices.Contains(t.Deciding(), f.Name)
		isRefused := t.IsRejected() && t.Has(f.Name)
		isRelevant := f.Matters(t.Policy()) && (!f.Rare || t.Has(f.Name))
		if !isAsked && !isRefused && !isRelevant {
			continue
		}
		field := Field{Name: f.Name, Label: f.Name, Value: t.Words(f.Name, lang), Verb: TopicVerb,
			Hint: f.Title().In(lang) + ": " + f.Range().In(lang), Choices: f.Choices(),
			Advanced: !f.Main && f.Name != forecast.MaxLag}
		if !f.Workload {
			configs = append(configs, field)
			continue
		}
		field.Label, field.Hint = f.Title().In(lang), f.Range().In(lang)
		field.Source = Assumed
		if field.Value == "" {
			field.Source = Optional
		}
		if f.Name == forecast.Messages {
			field.Hint = forecast.Say("forecast.hint-messages").In(lang)
		} else if !t.Has(forecast.Messages) && !t.Has(forecast.Rate) {
			field.Advanced = true
		}
		workload = append(workload, field)
	}
	return append(configs, workload...)
}

// question asks about the latest ambiguous value, or is nil.
func (t *Topic) question(lang amount.Lang) *Question {
	if len(t.ambiguous) == 0 {
		return nil
	}
	entry := t.ambiguous[len(t.ambiguous)-1]
	ambiguity, _ := entry.Ambiguity()
	q := &Question{Field: entry.Name,
		Text: forecast.Say("forecast.which", "warning", ambiguity.Warning).In(lang)}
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
