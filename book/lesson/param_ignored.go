package lesson

import (
	"fmt"
	"slices"
	"strings"

	"highwater/sim/kafkacli"
	"highwater/sim/line"
)

// Ignores reports whether a variant runs none of the commands that depend on a parameter, whatever
// values the reader chooses. A parameter of the texts alone is never ignored.
func (l *Lesson) Ignores(variant, param string) bool {
	v, _ := l.Variant(variant)
	inVariant := l.assuming(v.Set, true)
	var possible judge = func(c Condition) bool {
		name, _ := c.parts()
		p := l.param(name)
		return p != nil && len(p.Values) > 0 || inVariant(c)
	}
	tests := func(c Condition) bool {
		name, _ := c.parts()
		return name == param
	}
	used := false
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if !b.isCommand() {
			continue
		}
		if l.quotes(b.Text, param) {
			used = true
			if b.given(possible) {
				return false
			}
		}
		for _, c := range b.Says {
			if slices.ContainsFunc(c.When, tests) {
				used = true
				if possible.all(c.When) {
					return false
				}
			}
		}
	}
	return used
}

// isCommand reports whether a block acts on the cluster or on its clock.
func (b *Block) isCommand() bool {
	if v, known := line.Find(b.Verb); known {
		return v.Group == line.OnWorld || b.Verb == "clock" || b.Verb == "interrupt" ||
			b.Verb == "drill"
	}
	return strings.Contains(b.Verb, "$") || kafkacli.Is(b.Text)
}

// quotes reports whether a text refers to a parameter, alone or in a formula.
func (l *Lesson) quotes(text, param string) bool {
	for _, after := range strings.Split(text, "$")[1:] {
		_, length, _ := l.reference(after, nil) // a formula that fails still has its length
		if slices.Contains(strings.Fields(strings.Trim(after[:length], "()")), param) {
			return true
		}
	}
	return false
}

// IgnoredSettings warns of each of the reader's own values that the run's variant ignores.
func (r *Run) IgnoredSettings() (warnings []error) {
	for _, setting := range r.Timeline.Journal().Set {
		if name, _, _ := strings.Cut(setting, "="); r.Lesson.Ignores(r.Variant.ID, name) {
			warnings = append(warnings, fmt.Errorf("%s changes nothing: variant %s ignores %s",
				setting, r.Variant.ID, name))
		}
	}
	return warnings
}
