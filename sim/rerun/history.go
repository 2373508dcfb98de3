package rerun

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/trace"
)

// History is the commands of a timeline with their times. The clock runs between them.
type History struct {
	actions []action
	End     api.Time
	// Clocked is how long the clock has run, which is what a replay costs.
	Clocked api.Span
}

type action struct {
	command
	at api.Time
	// isOwn says that the user has given it, and not the scenario.
	isOwn bool
}

// HistoryOf reads a whole timeline, whose journal has the user's entries from ownFrom on.
func HistoryOf(tl *trace.Timeline, ownFrom int) History {
	h, entries := History{End: endOf(tl, tl.Len())}, 0
	for _, c := range commandsOf(tl, tl.Len()) {
		if !c.isAhead {
			entries++
		}
		at := endOf(tl, c.entry.At)
		if c.entry.IsClock() {
			h.Clocked += api.Span(endOf(tl, c.end) - at)
		} else {
			h.actions = append(h.actions, action{command: c, at: at, isOwn: entries > ownFrom})
		}
	}
	return h
}

// Delayed returns the history in which the user begins later.
func (h History) Delayed(by api.Span) History {
	h.actions = slices.Clone(h.actions)
	for i := range h.actions {
		if h.actions[i].isOwn {
			h.actions[i].at = h.actions[i].at.Add(by)
		}
	}
	h.End = h.End.Add(by)
	return h
}

// until is the time of an action, or the end if there are no more.
func (h *History) until(index int) api.Time {
	if index < len(h.actions) {
		return h.actions[index].at
	}
	return h.End
}

// SinceAction is how long it goes on after its last command.
func (h *History) SinceAction() api.Span { return api.Span(h.End - h.until(len(h.actions)-1)) }

// shared counts the first actions that two histories have in common. Their steps do not count,
// because folding the clock changes those.
func (h *History) shared(other *History) (n int) {
	for ; n < min(len(h.actions), len(other.actions)); n++ {
		a, b := &h.actions[n], &other.actions[n]
		if a.at != b.at || a.entry.Text != b.entry.Text || a.entry.RunOn != b.entry.RunOn ||
			a.meant != b.meant {
			break
		}
	}
	return n
}

// HasSameActions reports whether two histories differ at most in their ends.
func (h *History) HasSameActions(other *History) bool {
	return len(h.actions) == len(other.actions) && h.shared(other) == len(h.actions)
}
