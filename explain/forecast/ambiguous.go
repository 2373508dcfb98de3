package forecast

import (
	"strings"

	"highwater/sim/quantity"
)

// Ambiguity is a typed value with two likely meanings. Topic.Set takes the first.
type Ambiguity struct {
	Warning Text
	// Readings are both meanings, in words that Set reads in only one way.
	Readings [2]Text
}

// bitUnits spells out the units in which a small b may stand for bits.
var bitUnits = strings.NewReplacer("Kb/", "kbit/", "kb/", "kbit/", "Mb/", "Mbit/", "Gb/", "Gbit/",
	"Кб/", "kbit/", "Мб/", "Mbit/", "Гб/", "Gbit/")

// Ambiguity reports whether the entry has a second meaning that its field would take too.
func (e Entry) Ambiguity() (Ambiguity, bool) {
	f, n, err := read(e.Name, e.Text)
	if err != nil {
		return Ambiguity{}, false
	}
	otherField, otherValue, err := read(e.Name, f.Unit.otherReading(bare(e.Text)))
	if err != nil || n == 0 || otherField == f && otherValue == n {
		return Ambiguity{}, false
	}
	taken, other := f.Unit.words(n), otherField.Unit.words(otherValue)
	return Ambiguity{Readings: [2]Text{taken, other}, Warning: Say("forecast.ambiguous",
		"name", e.Name, "typed", clipped(e.Text), "read", taken, "other", other)}, true
}

func (u Unit) otherReading(text string) string {
	switch u {
	case Milliseconds, Minutes:
		return quantity.Time.OtherReading(text)
	case BytesPerDay:
		size, period, _ := cutRate(text)
		if _, unitless := parseMessages(strings.ToLower(size)); unitless {
			return size + " msg/" + period
		}
		if bits := bitUnits.Replace(size + "/"); bits != size+"/" {
			return bits + period
		}
	}
	return quantity.Count.OtherReading(text)
}
