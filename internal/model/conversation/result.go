package conversation

import (
	"slices"

	"highwater/core/event"
	"highwater/core/world"
)

// Conclude adds a last turn that names the harm done since a world. Unless it is expected, there
// is none without harm.
func (c *Conversation) Conclude(since *world.World, isExpected bool) {
	if len(c.Turns) == 0 {
		return
	}
	last := &c.Turns[len(c.Turns)-1]
	t := Turn{Address: last.Address, Kind: Result, Name: "result", At: last.At,
		Event: event.Event{Topic: -1}, Before: last.After, After: last.After}
	t.Address.Cut++
	for _, d := range last.After.Damage() {
		isOld := func(old world.Damage) bool {
			return old.Kind == d.Kind && old.TP == d.TP && old.At == d.At && old.Count == d.Count
		}
		if !slices.ContainsFunc(since.Damage(), isOld) {
			t.Harm = append(t.Harm, d)
		}
	}
	if t.Harm != nil || isExpected {
		c.Turns = append(c.Turns, t)
	}
}
