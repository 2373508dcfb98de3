package replay

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/trace"
)

// History is the commands of a timeline with their times. The clock runs between them.
type History struct {
	actions []action
	// setup is how many of the actions are the scenario's, and not the user's.
	setup int
	End   api.Time
	// Clocked is how long the clock has run, which is what a replay costs.
	Clocked api.Span
}

type action struct {
	at    api.Time
	entry trace.Entry // without its step, which folding changes
	meant meaning
}

// HistoryOf reads a whole timeline, whose journal has the user's entries from ownFrom on.
func HistoryOf(tl *trace.Timeline, ownFrom int) History {
	h := History{End: endOf(tl, tl.Len())}
	for i, entry := range tl.Journal().Lines {
		at := endOf(tl, entry.At)
		if entry.IsClock() {
			h.Clocked += api.Span(endOf(tl, entry.At+1) - at)
			continue
		}
		step := entry.At
		entry.At = 0
		if c, isFault := aboutMessage(entry); isFault {
			h.addFault(action{at: at, entry: entry}, c, tl.World(step), i < ownFrom)
			continue
		}
		h.actions = append(h.actions, action{at: at, entry: entry})
		if i < ownFrom {
			h.setup++
		}
	}
	return h
}

// delayed returns the history in which the user begins later.
func (h History) delayed(by api.Span) History {
	h.actions = slices.Clone(h.actions)
	for i := h.setup; i < len(h.actions); i++ {
		h.actions[i].at = h.actions[i].at.Add(by)
	}
	h.End = h.End.Add(by)
	return h
}

func endOf(tl *trace.Timeline, step int) api.Time {
	if step == 0 {
		return api.Start
	}
	return tl.Step(step).At
}

// until is the time of an action, or the end if there are no more.
func (h *History) until(index int) api.Time {
	if index < len(h.actions) {
		return h.actions[index].at
	}
	return h.End
}

// shared counts the first actions that two histories have in common.
func (h *History) shared(other *History) (n int) {
	for n < min(len(h.actions), len(other.actions)) && h.actions[n] == other.actions[n] {
		n++
	}
	return n
}

func (h *History) sameActions(other *History) bool {
	return len(h.actions) == len(other.actions) && h.shared(other) == len(h.actions)
}
