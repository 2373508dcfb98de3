package view

import (
	"maps"
	"slices"

	"highwater/internal/base/subject"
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
	slices.SortStableFunc(own, func(a, b string) int { return c.firstStep[a] - c.firstStep[b] })
	clear(c.Keys)
	maps.Copy(c.Keys, earlier.Keys)
	c.tints = maps.Clone(earlier.tints)
	for _, key := range own {
		c.name(key)
	}
}

// assignTint gives a key the colour that it asks for, or the next free one while there is any.
func (c *Overview) assignTint(key string) {
	if c.tints == nil {
		c.tints = map[string]int{}
	}
	taken := slices.Collect(maps.Values(c.tints))
	for i := range tinted {
		tint := (subject.Colour(key) + i) % subject.Colours
		if i == subject.Colours { // the last colour is grey
			tint = i
		}
		if !slices.Contains(taken, tint) {
			c.tints[key] = tint
			return
		}
	}
}

// Prefer hands the colours out again, to some keys before all others.
func (c *Overview) Prefer(keys []string) {
	others := slices.SortedFunc(maps.Keys(c.Keys),
		func(a, b string) int { return c.Keys[a] - c.Keys[b] })
	c.tints = nil
	for _, key := range slices.Concat(keys, others) {
		if _, has := c.tints[key]; !has {
			c.assignTint(key)
		}
	}
}
