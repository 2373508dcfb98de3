package timestrip

import (
	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/i18n"
)

// History is what a user has done to a running cluster, and when records stood still in it.
type History struct {
	Actions []Action
	// Flows has writes and reads, of one run or of two.
	Flows []Flow
	Now   api.Time

	ActionsName string
	Clock       func(api.Time) string // labels the axis
	Lang        i18n.Lang
}

// Action is a command of the user, and the sentence that says what it did.
type Action struct {
	At   api.Time
	Text string
}

// Flow is the periods in which the writes or the reads of a run stood, the earliest first.
type Flow struct {
	Name  string
	Stood []world.Period
}

// OfHistory lays out a history: a lane of actions, and one for each flow.
func OfHistory(h History) *Strip {
	a := linear(h.extent())
	actions := Lane{Name: h.ActionsName}
	for _, action := range h.Actions {
		tip := h.Clock(action.At) + " " + action.Text
		actions.Marks = append(actions.Marks, Mark{At: a.at(action.At), Reached: true, Tip: tip})
	}
	s := &Strip{Lanes: []Lane{actions}}
	for _, flow := range h.Flows {
		lane, total := Lane{Name: flow.Name}, api.Span(0)
		for _, p := range flow.Stood {
			lane.Bars = append(lane.Bars, Bar{From: a.at(p.From), To: a.at(p.To), Look: Overhang})
			total += api.Span(p.To - p.From)
		}
		if total > 0 {
			seconds := (total + api.Second/2) / api.Second * api.Second
			lane.Details = []string{i18n.Duration(h.Lang, seconds.MS())}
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

// extent reaches from just before the first thing that happened to a while after the last. It does
// not follow the clock any further, so the bars keep their size.
func (h *History) extent() (from, to api.Time) {
	const before, spanLeast, afterShare = 2 * api.Second, 30 * api.Second, 4
	from = h.Now
	for _, action := range h.Actions {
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
