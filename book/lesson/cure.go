package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
)

func (b *Block) hasCure() bool { return b.Verb == "say" && strings.Contains(b.Text, " cure=") }

// Cure is the run in which a failure does not happen: Variant and Set are the arguments for Play.
type Cure struct {
	Variant string
	Set     []Setting
}

// parseCure reads cure=: either a variant with its settings, or only settings.
func (l *Lesson) parseCure(ln line.Line) (Variant, error) {
	list, _ := ln.Get("cure")
	if len(list.Vals) == 1 && list.Vals[0] != "" && !strings.Contains(list.Vals[0], "=") {
		v, _ := l.Variant(list.Vals[0])
		_, err := l.Settings(list.Vals[0], nil)
		return v, err
	}
	var v Variant
	for _, text := range list.Vals {
		name, value, _ := strings.Cut(text, "=")
		switch p := l.param(name); {
		case value == "":
			return v, errors.New("expected a variant, or (PARAM=VALUE, …)")
		case p == nil:
			return v, fmt.Errorf("the lesson has no param %.40q", name)
		case p.Range.Unit != "":
			var err error
			value, err = p.Read(value)
			if err != nil {
				return v, err
			}
		case !p.offers(value):
			return v, fmt.Errorf("%.40q is not among the values= of param %s", value, name)
		}
		v.Set = append(v.Set, Setting{name, value})
	}
	if len(v.Set) == 0 {
		return v, errors.New("expected a variant, or (PARAM=VALUE, …)")
	}
	return v, nil
}

// checkCure checks cure= under every variant, since a parameter may name the cure.
func (l *Lesson) checkCure(b *Block) error {
	for _, v := range append([]Variant{{}}, l.Variants...) {
		text, _ := l.fill(b.Text, v.Set) // take has reported an unknown parameter
		ln, err := line.Parse(cmp.Or(text, b.Text))
		if _, given := ln.Get("cure"); err != nil || !given {
			return err
		}
		if _, err := l.parseCure(ln); err != nil {
			return fmt.Errorf("cure=: %w", err)
		}
	}
	return nil
}

// cure returns the cure that a stop offers in this run, or reports that it is in effect. The cure
// keeps the reader's values of the parameters that it does not set.
func (r *runner) cure(ln line.Line) (offered *Cure, inEffect bool) {
	if _, given := ln.Get("cure"); !given {
		return nil, false
	}
	v, _ := r.Lesson.parseCure(ln) // checkCure has accepted it
	v.Set = slices.DeleteFunc(slices.Clone(v.Set), r.Lesson.renames)
	if (len(v.Set) > 0 || v.ID == r.Variant.ID) && !slices.ContainsFunc(v.Set,
		func(s Setting) bool { now, _ := r.Lesson.value(s.Name, r.Set); return now != s.Value }) {
		return nil, true
	}
	cure := Cure{Variant: v.ID, Set: slices.DeleteFunc(slices.Clone(r.own), func(o Setting) bool {
		return slices.ContainsFunc(v.Set, func(s Setting) bool { return s.Name == o.Name })
	})}
	if v.ID == "" {
		cure.Variant, cure.Set = r.Variant.ID, append(cure.Set, v.Set...)
	}
	return &cure, false
}
