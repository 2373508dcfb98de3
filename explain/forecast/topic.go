package forecast

import (
	"strconv"
	"strings"

	"highwater/text/amount"
)

// Topic is a topic's storage configs and its workload. The zero value has Kafka's defaults
// and no rate, and topics with the same values are equal.
type Topic struct {
	// changes holds each field's difference from its default.
	changes [fieldCount]int64
	// rateField is Rate or Messages, or "" if the reader has given neither.
	rateField string
}

// Value returns a field in its unit, or 0 for an unknown name.
func (t Topic) Value(name string) int64 {
	i := fieldIndex(name)
	if i < 0 {
		return 0
	}
	return fields[i].Default + t.changes[i]
}

// Policy returns cleanup.policy.
func (t Topic) Policy() Policy { return Policy(t.Value(CleanupPolicy)) }

// Has reports whether a field differs from its default or, for a rate, whether it was given.
func (t Topic) Has(name string) bool {
	if isRate(name) {
		return t.rateField == name
	}
	i := fieldIndex(name)
	return i >= 0 && t.changes[i] != 0
}

// Set reads a field's value as people write it. A Rate in messages sets Messages, and an empty
// rate removes it. An error is an *Error and changes nothing.
func (t *Topic) Set(name, text string) error {
	f, n, err := read(name, text)
	switch {
	case isRate(name) && strings.TrimSpace(text) == "":
		if t.Has(name) {
			t.chooseRate("")
		}
		return nil
	case err != nil:
		return err
	case isRate(name):
		t.chooseRate(f.Name)
	}
	t.put(f.Name, n)
	return nil
}

// read returns the field that a text sets, and its value.
func read(name, text string) (*Field, int64, error) {
	if name == Rate && countsMessages(text) {
		name = Messages
	}
	i := fieldIndex(name)
	if i < 0 {
		return nil, 0, &Error{Field: name,
			Text: Say("forecast.unknown-setting", "typed", clipped(name))}
	}
	f := &fields[i]
	n, ok := f.parse(text)
	if !ok {
		return nil, 0, &Error{Field: name,
			Text: Say("forecast.bad-value", "name", name, "typed", clipped(text),
				"range", f.Range())}
	}
	return f, n, nil
}

func (t *Topic) put(name string, n int64) {
	i := fieldIndex(name)
	t.changes[i] = n - fields[i].Default
}

func isRate(name string) bool { return name == Rate || name == Messages }

func (t *Topic) chooseRate(name string) {
	t.changes[fieldIndex(Rate)] = 0
	t.changes[fieldIndex(Messages)] = 0
	t.rateField = name
}

// Words returns a field's exact value for a reader. Set reads it back.
func (t Topic) Words(name string, lang amount.Lang) string {
	i := fieldIndex(name)
	if i < 0 || isRate(name) && !t.Has(name) {
		return ""
	}
	return fields[i].Unit.words(t.Value(name)).In(lang)
}

// String lists the fields that differ from their defaults, in a form that is safe in a URL
// fragment: cleanup.policy:compact_delete,rate:5000000/s,retention.ms:4d.
func (t Topic) String() string {
	var pairs []string
	for i := range fields {
		if f := &fields[i]; t.Has(f.Name) {
			pairs = append(pairs, f.Name+":"+f.Unit.linkText(t.Value(f.Name)))
		}
	}
	return strings.Join(pairs, ",")
}

// Parse reads what String writes. An error is an *Error.
func Parse(text string) (Topic, error) {
	var t Topic
	for _, e := range Entries(text) {
		if err := t.Set(e.Name, e.Text); err != nil {
			return Topic{}, err
		}
	}
	return t, nil
}

// Entry is a field of a forecast with its value as somebody typed it, such as the Name
// "retention.ms" and the Text "7d". It has not been checked, and may be no number at all.
type Entry struct{ Name, Text string }

// Entries splits what String writes. A rate without a unit is in bytes there, and gets that unit.
func Entries(text string) (entries []Entry) {
	for pair := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' }) {
		name, value, _ := strings.Cut(pair, ":")
		size, period, _ := strings.Cut(value, "/")
		if _, err := strconv.ParseUint(size, 10, 63); name == Rate && err == nil && period != "" {
			value = size + "B/" + period
		}
		entries = append(entries, Entry{Name: name, Text: value})
	}
	return entries
}

// clipped is the beginning of a reader's text.
func clipped(text string) string {
	const runesMax = 40
	if runes := []rune(text); len(runes) > runesMax {
		text = string(runes[:runesMax]) + "…"
	}
	return text
}
