package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
)

// Shows reports whether a folded turn changes what a picture draws.
func (t *Turn) Shows() bool { return t.has(visible) && t.role > housekeeping }

// IsMove reports whether a turn is somebody's intervention, and not the cluster's own work.
func (t *Turn) IsMove() bool { return t.role == move && t.partOf == nil }

// IsAbsorbed reports whether the words of another turn cover this one too.
func (t *Turn) IsAbsorbed() bool { return t.partOf != nil }

// foldOf is the turn that stands for some others.
func foldOf(turns []*Turn) *Turn {
	last := turns[len(turns)-1]
	return &Turn{Address: last.Address, Kind: Fold, Name: Group, At: last.At,
		Span: api.Span(last.At - turns[0].At), Event: event.Event{Topic: -1}, Folded: turns,
		Before: turns[0].Before, After: last.After, World: last.World}
}

// groupsMax is how many presses a fold opens into.
const groupsMax = 8

// Opened lists the presses of a turn's fold. More than groupsMax turns are divided into groups of
// about equal size, which are folds again. Each border lies at the longest pause near it.
func (t *Turn) Opened() (toldTurns []*Turn) {
	turns := t.Folded
	if len(turns) <= groupsMax {
		return turns
	}
	groups := min(groupsMax, (len(turns)+groupsMax-1)/groupsMax)
	size, from := len(turns)/groups, 0
	for n := 1; n < groups; n++ {
		var starts []int
		for i := max(n*size-size/2, from+1); i < n*size+size/2; i++ {
			starts = append(starts, i)
		}
		to := slices.MaxFunc(starts, func(i, j int) int {
			return cmp.Compare(turns[i].At-turns[i-1].At, turns[j].At-turns[j-1].At)
		})
		toldTurns, from = append(toldTurns, groupOf(turns[from:to])), to
	}
	return append(toldTurns, groupOf(turns[from:]))
}

func groupOf(turns []*Turn) *Turn {
	if len(turns) == 1 {
		return turns[0]
	}
	return foldOf(turns)
}

// Reveal prepares the turn that a link names. That turn had a press when the link was made, but may
// be folded now, so its faults are worked out again. A departure without a press is in no fold:
// Reveal then inserts it into one, and reports that the fold has grown.
func (c *Conversation) Reveal(a Address) (hasGrown bool) {
	for _, t := range c.all {
		if d := t.departure; d != nil && d.Address == a && t.Left != a {
			outer := c.Turns[c.Find(a)]
			outer.Folded = slices.Insert(slices.Clone(outer.Folded), search(outer.Folded, a), d)
			t.Leg, t.departure = Arrival, nil
			t, hasGrown = d, true
		}
		if t.Address == a {
			t.Faults = faults(c.timeline, t)
		}
	}
	return hasGrown
}
