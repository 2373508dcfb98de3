package audit

import (
	"cmp"
	"slices"

	"highwater/core/api"
)

// Wait is a time in which one obstacle has kept a flow from any progress. A Stall can have several
// obstacles in turn, so only a Wait has a cause that holds for all its length.
type Wait struct {
	Flow
	Period
	Obstacle Obstacle
}

// waitsKept is how many ended waits a flow remembers. Beyond that, it forgets the shortest.
const waitsKept = 8

// Length is at least StallLeast in a Wait that is remembered.
func (w Wait) Length() api.Span { return api.Span(w.To - w.From) }

// Held notes that an obstacle has held a flow for a period. A zero one ends the present wait.
func Held(a *Audit, f Flow, p Period, o Obstacle) {
	s := a.flow(f)
	p.From = max(p.From, s.progressAt)
	if s.held.Obstacle != o || p.From > s.held.To.Add(api.Second) {
		s.endWait(p.From)
		s.held = Wait{Flow: f, Period: p, Obstacle: o}
	}
	s.held.To = p.To
}

// endWait lets the present wait last up to a moment, if it went on when it was last sampled.
func (s *flowState) endWait(now api.Time) {
	ended := s.held
	s.held = Wait{}
	if now <= ended.To.Add(api.Second) {
		ended.To = now
	}
	if !ended.counts() {
		return
	}
	s.waits = append(slices.Clip(s.waits), ended)
	if len(s.waits) > waitsKept {
		shortest := slices.MinFunc(s.waits, func(x, y Wait) int {
			return cmp.Compare(x.Length(), y.Length())
		})
		s.waits = slices.DeleteFunc(s.waits, func(w Wait) bool { return w == shortest })
	}
}

func (w Wait) counts() bool { return w.Obstacle.Reason != "" && w.Length() >= StallLeast }

// WaitsOf lists those of all flows, also the ones that go on.
func WaitsOf(a *Audit) (list []Wait) {
	for i := range a.flows {
		s := &a.flows[i]
		list = append(list, s.waits...)
		if s.held.counts() {
			list = append(list, s.held)
		}
	}
	return list
}

// Lingered notes that linger.ms has kept the oldest batch of a flow up to a moment, which is no
// stall.
func Lingered(a *Audit, f Flow, until api.Time) { a.flow(f).lingeredTo = until }

// WasClosed reports whether the last process of a member that has ended was closed, and did not
// crash.
func WasClosed(a *Audit, member api.NodeID) bool { return slices.Contains(a.closed, member) }

func (a *Audit) noteEnd(member api.NodeID, crashed bool) {
	a.closed = slices.DeleteFunc(slices.Clone(a.closed),
		func(id api.NodeID) bool { return id == member })
	if !crashed {
		a.closed = append(a.closed, member)
	}
}
