package replay

import (
	"slices"

	"highwater/core/configs"
	"highwater/sim/line"
)

// How many settings a scene offers, if its author has named none.
const offersLeast, offersMost = 2, 4

// Offers chooses the changes for a scene with an answer: a cure of each cause, another value of
// each setting that the answer names, and what is wrongly believed to prevent its gravest harm. Too
// few are filled up with its routine settings, and then with the guarantees that its cast has.
func (s Scene) Offers(causes []configs.Cause, named, routine []string) (list []Change) {
	add := func(c Change, most int) {
		isKnown := func(other Change) bool { return other.Setting == c.Setting }
		if c.Setting != nil && len(list) < most && !slices.ContainsFunc(list, isKnown) &&
			s.IsWorthTrying(c) {
			list = append(list, c)
		}
	}
	for _, cause := range causes {
		for _, cure := range cause.Cures() {
			if change, applies := changeOf(cure, s.End(), s.Cast); applies {
				add(change, offersLeast)
			}
		}
	}
	for _, key := range named {
		add(s.opposite(Find(key)), offersMost-min(len(causes), 1))
	}
	for c := range configs.All() {
		if len(causes) > 0 && c.Believed.Has(causes[0].Harm) {
			change, safer := s.opposite(c), c.Safer.Words()
			if len(safer) > 0 && change.Value == safer[0] { // it has the strongest value already
				continue
			}
			add(change, offersMost)
		}
	}
	for _, key := range routine {
		add(s.opposite(Find(key)), offersLeast)
	}
	for _, c := range advisable() {
		if c.Safer != "" {
			add(s.opposite(c), offersLeast)
		}
	}
	return list
}

// opposite is the change to the value that lies farthest from a setting's present one.
func (s Scene) opposite(c *configs.Config) Change {
	if c == nil {
		return Change{}
	}
	values := valuesIn(s.End(), c)
	if c.Safer != "" {
		values = slices.DeleteFunc(c.Safer.Words(),
			func(v string) bool { return !slices.Contains(values, v) })
	}
	present, _ := s.Present(Change{Setting: c, Value: values[0]}) // IsWorthTrying sees its error
	last := values[len(values)-1]
	isHigh := slices.Contains(present, last)
	if c.IsScale() && c.Safer == "" && len(present) > 0 {
		isHigh = number(present[0]) < 0 || number(present[0]) >= number(values[len(values)/2])
	} else if c.Safer == "" {
		isHigh, last = !slices.Contains(present, values[0]), values[1]
	}
	if isHigh {
		return Change{Setting: c, Value: values[0]}
	}
	return Change{Setting: c, Value: last}
}

// IsWorthTrying reports whether a change alters something, and Kafka has no rule against it.
func (s Scene) IsWorthTrying(c Change) bool {
	present, err := s.Present(c)
	if err != nil || slices.Equal(present, []string{c.Value}) {
		return false
	}
	cast, _ := s.castFor(c) // Present has found one
	c.isForAll = false
	return !slices.ContainsFunc(s.Lines(), func(l line.Line) bool {
		return s.gets(l, c, cast) && len(c.configsIn(s.End(), l)) == 0
	})
}
