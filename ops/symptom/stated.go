package symptom

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/delivery"
	"highwater/explain/forecast"
	"highwater/sim/quantity"
	"highwater/text/amount"
	"highwater/viz/form"
)

var (
	switches = []string{"true", "false"}
	count    = quantity.Range{Unit: quantity.Count, Low: 1, High: math.MaxInt32}
	duration = quantity.Range{Unit: quantity.Milliseconds, High: math.MaxInt32}
)

// Stated is a form without defaults: clients, images and charts each have their own.
type Stated struct {
	kind   *statedKind
	values map[string]string
}

type statedKind struct {
	fields []delivery.Field
	// headline returns a key, which also has KEY-why, and the field that decides it.
	headline func(*list, Stated) (key, decides string)
	symptoms func(*list, Stated)
	scene    string
}

// Configs are the fields that a text can state by name.
func (s Stated) Configs() []string {
	return slices.DeleteFunc(s.names(), func(name string) bool { return name == delivery.Client })
}

func (s Stated) names() (names []string) {
	for _, f := range s.kind.fields {
		names = append(names, f.Name)
	}
	return names
}

// With implements form.Values. An empty text removes a value.
func (s Stated) With(entries []forecast.Entry) (_ form.Values, err error) {
	next := Stated{kind: s.kind, values: map[string]string{}}
	maps.Copy(next.values, s.values)
	for _, e := range entries {
		switch i := slices.Index(s.names(), e.Name); {
		case i < 0:
			return s, &forecast.Error{Text: forecast.Say("box.no-field")}
		case strings.TrimSpace(e.Text) == "":
			delete(next.values, e.Name)
		default:
			next.values[e.Name], err = s.kind.fields[i].Read(e.Text)
			if err != nil {
				return s, err
			}
		}
	}
	return next, nil
}

// Entries implements form.Values.
func (s Stated) Entries() (entries []forecast.Entry) {
	for _, name := range s.names() {
		if text, ok := s.values[name]; ok {
			entries = append(entries, forecast.Entry{Name: name, Text: text})
		}
	}
	return entries
}

// Answer implements form.Values.
func (s Stated) Answer(lang amount.Lang) *form.Answer {
	l := newList(lang)
	l.stated(s)
	key, decides := s.kind.headline(l, s)
	a := &form.Answer{Title: l.say("stated-title"), Headline: l.say(key),
		Explanation: l.say(key + "-why"), Conditions: l.say("stated-only"), Decides: decides,
		Scene: form.Example(s.kind.scene, lang)}
	if s.client().texts != "" {
		a.Explanation += " " + l.say(s.commits())
	}
	a.Basis = l.notes.Basis()
	for _, f := range s.kind.fields {
		a.Fields = append(a.Fields, form.Field{Name: f.Name, Label: f.Title().In(lang),
			Choices: f.Choices, Value: f.Words(s.values[f.Name], lang), Hint: f.Takes().In(lang),
			Source: form.Optional, Advanced: f.Advanced})
	}
	return a
}

// number is 0 for a field that has no value.
func (s Stated) number(name string) int {
	n, _ := strconv.Atoi(s.values[name])
	return n
}

func (l *list) stated(s Stated) {
	for _, f := range s.kind.fields {
		l.fill(f.Name, f.Words(s.values[f.Name], l.lang))
	}
}
