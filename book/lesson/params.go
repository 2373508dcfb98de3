package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
)

func (l *Lesson) param(name string) *Param {
	for i := range l.Params {
		if l.Params[i].Name == name {
			return &l.Params[i]
		}
	}
	return nil
}

// Variant finds a variant; "" is the first, or none if there are no variants.
func (l *Lesson) Variant(id string) (Variant, bool) {
	if id == "" && len(l.Variants) == 0 {
		return Variant{}, true
	}
	for _, v := range l.Variants {
		if v.ID == id || id == "" {
			return v, true
		}
	}
	return Variant{}, false
}

// value is what a parameter stands for: set by the reader, else by the variant, else its default.
func (l *Lesson) value(name string, set []Setting) (string, bool) {
	for i := len(set) - 1; i >= 0; i-- {
		if set[i].Name == name {
			return set[i].Value, true
		}
	}
	if p := l.param(name); p != nil {
		return p.Default, true
	}
	return "", false
}

// Settings returns the values of all parameters under a variant and the reader's own choice. It
// refuses names that are no parameter and values that they do not accept.
func (l *Lesson) Settings(variant string, own []Setting) ([]Setting, error) {
	set, _, err := l.settings(variant, own)
	return set, err
}

// settings also returns the names that the reader's rename has displaced.
func (l *Lesson) settings(variant string, own []Setting) (set, displaced []Setting, err error) {
	v, ok := l.Variant(variant)
	if !ok {
		var ids []string
		for _, v := range l.Variants {
			ids = append(ids, v.ID)
		}
		return nil, nil, fmt.Errorf("lesson %s has no variant %.40q; it has %s", l.ID, variant,
			cmp.Or(strings.Join(ids, ", "), "none"))
	}
	set = v.Set[:len(v.Set):len(v.Set)]
	for _, s := range own {
		p := l.param(s.Name)
		if l.renames(s) {
			set = append(set, s)
			continue
		}
		if p == nil {
			names := l.changeable()
			return nil, nil, &line.Error{Key: line.ErrUnknownArg, Got: clip(s.Name),
				Want: strings.Join(names, ", "), Hint: line.Nearest(s.Name, names)}
		}
		if s.Value, err = l.readValue(p, s.Value); err != nil {
			return nil, nil, err
		}
		set = append(set, s)
	}
	set = slices.Clone(set)
	if displaced, err = l.resolveRenames(set, len(v.Set)); err != nil {
		return nil, nil, err
	}
	return set, displaced, nil
}

// changeable are the parameters that a reader may set.
func (l *Lesson) changeable() []string {
	var names []string
	for i := range l.Params {
		if len(l.Params[i].Values) > 0 {
			names = append(names, l.Params[i].Name)
		}
	}
	return names
}

func (p *Param) offers(value string) bool {
	for _, v := range p.Values {
		if v == value {
			return true
		}
	}
	return value == p.Default
}

// say picks the last text whose conditions hold.
func (b *Block) say(holds judge) CaseSay {
	picked := CaseSay{}
	for _, s := range b.Says {
		if holds.all(s.When) {
			picked = s
		}
	}
	if picked.Say == (Say{}) {
		picked.Say = b.Says[0].Say
		picked.Why = cmp.Or(picked.Why, b.Says[0].Why) // another caption raises other questions
		picked.Note = cmp.Or(picked.Note, b.Says[0].Note)
	}
	if len(picked.Hints) == 0 {
		picked.Hints = b.Says[0].Hints
	}
	picked.Replies = inherit(picked.Replies, b.Says[0].Replies, len(b.Answers))
	picked.holds = inherit(picked.holds, b.Says[0].holds, len(b.Answers))
	picked.Next = cmp.Or(picked.Next, b.Says[0].Next)
	picked.Line = cmp.Or(picked.Line, b.Says[0].Line)
	picked.Cured = cmp.Or(picked.Cured, b.Says[0].Cured)
	picked.Watch = cmp.Or(picked.Watch, b.Says[0].Watch)
	if picked.Because == (Say{}) {
		picked.Because = b.Says[0].Because
	}
	return picked
}

// inherit returns n items: those of a case, or else those of the default case.
func inherit[T comparable](own, defaults []T, n int) []T {
	var items []T
	for i := range n {
		items = append(items, cmp.Or(itemAt(own, i), itemAt(defaults, i)))
	}
	return items
}

func itemAt[T any](list []T, i int) (item T) {
	if i < len(list) {
		return list[i]
	}
	return item
}
