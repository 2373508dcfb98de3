package timestrip

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
)

// History is what a user has done to a running cluster, and when records stood still in it.
type History struct {
	Actions []Action
	Damage  []Action // the moments at which it was found
	// Flows has writes and reads, of one run or of two.
	Flows []Flow
	Now   api.Time

	ActionsName, DamageName string
	Clock                   func(api.Time) string // labels the axis
}

// Action is a command of the user, and the sentence that says what it did.
type Action struct {
	At   api.Time
	Text string
	// Brief and then Name stand in for a Text that does not fit. Both may be empty.
	Brief, Name string
}

// Flow is the periods in which the writes or the reads of a run stood, the earliest first.
type Flow struct {
	Name  string
	Stood []world.Period
	// Details tell the wait that the outcome names, from the fullest form to the shortest. The
	// periods join those of all partitions, so they can be longer.
	Details []string
}

// OfHistory lays out a history: a lane of actions, one of damage, and one for each flow.
func OfHistory(h History) *Strip {
	a := linear(h.extent())
	s := &Strip{Lanes: []Lane{{Name: h.ActionsName, Marks: h.marks(h.Actions, a)}}}
	if len(h.Damage) > 0 {
		s.Lanes = append(s.Lanes, Lane{Name: h.DamageName, Marks: h.marks(h.Damage, a), harm: true})
	}
	for _, flow := range h.Flows {
		lane := Lane{Name: flow.Name, Details: flow.Details}
		for _, p := range flow.Stood {
			lane.Bars = append(lane.Bars, Bar{From: a.at(p.From), To: a.at(p.To), Look: Overhang})
		}
		s.Lanes = append(s.Lanes, lane)
	}
	const tickShare = 0.11
	from, to := a[0].time, a[1].time
	step := api.Span(RoundStep(api.Span(to-from).MS(), tickShare)) * api.Millisecond
	for at := from.Add((step - from.Since()%step) % step); at <= to; at = at.Add(step) {
		s.Ticks = append(s.Ticks, Tick{At: a.at(at), Label: h.Clock(at)})
	}
	return s
}

// marks places actions on an axis, from left to right.
func (h *History) marks(actions []Action, a axis) (marks []Mark) {
	for _, action := range actions {
		text := strings.TrimSuffix(action.Text, ".")
		name := cmp.Or(action.Name, text)
		marks = append(marks, Mark{At: a.at(action.At), Reached: true,
			Tip:    h.Clock(action.At) + " " + action.Text,
			labels: [labelForms]string{text, cmp.Or(action.Brief, name), name}})
	}
	slices.SortStableFunc(marks, func(a, b Mark) int { return cmp.Compare(a.At, b.At) })
	return marks
}

// extent reaches from just before the first thing that happened to a while after the last. It does
// not follow the clock any further, so the bars keep their size.
func (h *History) extent() (from, to api.Time) {
	const before, spanLeast, afterShare = 2 * api.Second, 30 * api.Second, 4
	from = h.Now
	for _, action := range slices.Concat(h.Actions, h.Damage) {
		from, to = min(from, action.At), max(to, action.At)
	}
	for _, flow := range h.Flows {
		for _, p := range flow.Stood {
			from, to = min(from, p.From), max(to, p.To)
		}
	}
	from = max(from.Add(-before), api.Start)
	span := api.Span(max(to, from) - from)
	return from, from.Add(max(span+span/afterShare, spanLeast))
}
