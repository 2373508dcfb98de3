package conversation

import (
	"slices"

	"highwater/core/event"
	"highwater/core/world"
)

// resultsMax is how many causes of harm get a turn.
const resultsMax = 3

// Conclude adds a last turn for each group of harm, or one that has none.
func (c *Conversation) Conclude(harms [][]world.Damage) {
	if len(harms) == 0 {
		harms = [][]world.Damage{nil}
	}
	for _, harm := range harms[:min(len(harms), resultsMax)] {
		last := &c.end // the last window of a long range may have nothing else to tell
		if len(c.Turns) > 0 {
			last = &c.Turns[len(c.Turns)-1]
		}
		t := Turn{Address: last.Address, Kind: Result, Name: "result", At: last.At, Harm: harm,
			Event: event.Event{Topic: -1}, Before: last.After, After: last.After}
		if t.Address.Cut++; harm != nil {
			t.Cause = c.finder(harm[0])
		}
		if last.Kind == Time && len(c.Turns) > 1 && harm == nil { // the clock has merely run on
			t.Before, t.Folded, c.Turns = last.Before, last.Folded, c.Turns[:len(c.Turns)-1]
		}
		c.Turns = append(c.Turns, t)
	}
}

// safeguards are the turns by which a fault ends without harm, the most telling first.
var safeguards = []string{"p-fail", "duplicate", "append-again", "leader", "isr-joined"}

// ExplainSafety gives a result without harm the turn that has averted it, if there is one.
func (c *Conversation) ExplainSafety() {
	for _, name := range safeguards {
		for i := range c.Turns {
			t, result := &c.Turns[i], &c.Turns[len(c.Turns)-1]
			if t.Name == name && (name != "leader" || t.Test != nil) && result.Harm == nil {
				result.Case, result.Cause = name, t.Address
				return
			}
		}
	}
}

// finder is the first turn after which the world has some damage.
func (c *Conversation) finder(d world.Damage) Address {
	for i := range c.Turns {
		if slices.ContainsFunc(c.Turns[i].After.Damage(),
			func(o world.Damage) bool { return isSameDamage(&o, &d) }) {
			return c.Turns[i].Address
		}
	}
	return Address{}
}

func isSameDamage(a, b *world.Damage) bool {
	return a.Kind == b.Kind && a.TP == b.TP && a.At == b.At
}

// HarmBetween is the damage that has appeared or grown from one world to a later one.
func HarmBetween(before, after *world.World) []world.Damage {
	return slices.DeleteFunc(slices.Clone(after.Damage()), func(d world.Damage) bool {
		return slices.ContainsFunc(before.Damage(),
			func(old world.Damage) bool { return isSameDamage(&old, &d) && old.Count == d.Count })
	})
}
