package view

import (
	"maps"
	"slices"

	"highwater/explain/subject"
	"highwater/text/cast"
	"highwater/text/sorting"
)

// meet notes that a key was sent or written in a step.
func (c *Overview) meet(key string, step int) {
	if first, ok := c.firstStep[key]; !ok || step < first {
		c.firstStep[key] = step
	}
}

// Written reports whether a key has been sent or written by a step.
func (c *Overview) Written(key string, step int) bool {
	first, ok := c.firstStep[key]
	return ok && first <= step
}

// KeepColours numbers the keys as an earlier run did. New keys follow in order of appearance.
func (c *Overview) KeepColours(earlier *Overview) {
	own := make([]string, len(c.Keys))
	for key, n := range c.Keys {
		own[n] = key
	}
	sorting.Stable(own, func(a, b string) int { return c.firstStep[a] - c.firstStep[b] })
	clear(c.Keys)
	maps.Copy(c.Keys, earlier.Keys)
	c.tints = maps.Clone(earlier.tints)
	for _, key := range own {
		c.name(key)
	}
}

// assignTint gives a key the colour that it asks for, or the next free one while there is any. It
// gives no customer's colour to another key.
func (c *Overview) assignTint(key string) {
	wanted := subject.Colour(key)
	if wanted < subject.FirstShared {
		return // Tint knows it
	}
	var choices []int
	for i := range subject.Shared {
		choices = append(choices, subject.FirstShared+(wanted-subject.FirstShared+i)%subject.Shared)
	}
	c.takeTint(key, append(choices, subject.Grey))
}

// takeTint gives a key the first of some colours that is free, unless it has one.
func (c *Overview) takeTint(key string, choices []int) {
	if c.tints == nil {
		c.tints = map[string]int{}
	}
	if _, has := c.tints[key]; has {
		return
	}
	taken := slices.Collect(maps.Values(c.tints))
	for _, tint := range choices {
		if !slices.Contains(taken, tint) {
			c.tints[key] = tint
			return
		}
	}
}

// Prefer hands the colours out again, to some keys before all others.
func (c *Overview) Prefer(keys []string) {
	others := sorting.Sorted(maps.Keys(c.Keys),
		func(a, b string) int { return c.Keys[a] - c.Keys[b] })
	c.tints = nil
	for _, key := range slices.Concat(keys, others) {
		c.assignTint(key)
	}
	c.spreadFirstSeries(others)
}

// spreadFirstSeries gives all the colours to the numbered keys that a run without customers begins
// with, if they need the customers' too. Any number of other keys may follow, such as fillers.
func (c *Overview) spreadFirstSeries(keys []string) {
	isCustomer := func(key string) bool { return subject.Colour(key) < subject.FirstShared }
	if len(keys) <= tinted || slices.ContainsFunc(keys, isCustomer) {
		return
	}
	length := slices.IndexFunc(keys,
		func(key string) bool { return subject.Series(key) != subject.Series(keys[0]) })
	if length > tinted-subject.FirstShared && length <= tinted {
		for tint, key := range keys[:length] {
			c.tints[key] = tint
		}
	}
}

// lentTint returns a customer's colour for a key that has none, in a run that has no customer and
// no more keys than colours. So an author's own keys all differ. Otherwise it returns -1.
func (c *Overview) lentTint(key string) int {
	place, known := c.Keys[key]
	if !known || len(c.Keys) > tinted {
		return -1
	}
	lent := 0
	for other, otherPlace := range c.Keys {
		if _, isCustomer := cast.Colour(other); isCustomer {
			return -1
		}
		if _, has := c.tints[other]; !has && otherPlace < place {
			lent++
		}
	}
	return lent
}
