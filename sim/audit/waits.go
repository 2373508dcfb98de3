package audit

import (
	"cmp"
	"slices"

	"highwater/core/api"
)

// Period is a stretch of time.
type Period struct{ From, To api.Time }

// Wait is a time in which one obstacle has kept a flow from any progress. A Stall can have several
// obstacles in turn, so only a Wait has a cause that holds for all its length.
type Wait struct {
	Flow
	Period
	// Whole is all the time without progress around it, behind any obstacle or an unknown one.
	Whole    Period
	Obstacle Obstacle
}

// waitsKept is how many ended waits a flow remembers. Beyond that, it forgets the shortest.
const waitsKept = 8

// Length is at least StallLeast in a Wait that is remembered.
func (w Wait) Length() api.Span { return api.Span(w.To - w.From) }

// Held notes that a flow has waited for a period, behind an obstacle that is zero if it is unknown.
func (a *Audit) Held(f Flow, p Period, o Obstacle) {
	s := a.flow(f)
	if !f.Reads { // a group's progress is known only by the second, as is its wait
		p.From = max(p.From, s.progressAt)
	}
	whole := s.held.Whole
	switch {
	case s.held.To == 0 || p.From > s.held.To.Add(api.Second):
		s.endWait(p.From)
		s.held = Wait{Flow: f, Period: p, Whole: p, Obstacle: o}
	case s.held.Obstacle != o:
		s.endWait(p.From)
		s.held = Wait{Flow: f, Period: p, Whole: whole, Obstacle: o}
	}
	s.held.To = p.To
}

// endWait lets the present wait last up to a moment, if it went on when it was last sampled.
func (s *flowState) endWait(now api.Time) {
	if s.held.To == 0 {
		return
	}
	if now <= s.held.To.Add(api.Second) {
		s.held.To = now
	}
	s.waits, s.held = s.allWaits(), Wait{}
	if len(s.waits) > waitsKept {
		shortest := slices.MinFunc(s.waits, func(x, y Wait) int {
			return cmp.Compare(x.Length(), y.Length())
		})
		s.waits = slices.DeleteFunc(s.waits, func(w Wait) bool { return w == shortest })
	}
}

// allWaits is a new list, in which the present Whole reaches as far as the present wait.
func (s *flowState) allWaits() []Wait {
	list := slices.Clone(s.waits)
	if s.held.Obstacle.Reason != "" && s.held.Length() >= StallLeast {
		list = append(list, s.held)
	}
	for i := range list {
		if list[i].Whole.From == s.held.Whole.From {
			list[i].Whole.To = s.held.To
		}
	}
	return list
}

// Waits lists those of all flows, also the ones that go on.
func (a *Audit) Waits() (list []Wait) {
	for i := range a.flows {
		list = append(list, a.flows[i].allWaits()...)
	}
	return list
}

// FlowDelivered notes that a group has got records, which ends its wait even if no sample shows
// that.
func (a *Audit) FlowDelivered(f Flow) {
	for i := range a.flows {
		if s := &a.flows[i]; s.Flow == f {
			s.endWait(s.held.To)
		}
	}
}

// Lingered notes that linger.ms has kept the oldest batch of a flow up to a moment, which is no
// stall.
func (a *Audit) Lingered(f Flow, until api.Time) { a.flow(f).lingeredTo = until }

// WasClosed reports whether the last process of a member that has ended was closed, and did not
// crash.
func (a *Audit) WasClosed(member api.NodeID) bool { return slices.Contains(a.closed, member) }

func (a *Audit) noteEnd(member api.NodeID, crashed bool) {
	a.closed = slices.DeleteFunc(slices.Clone(a.closed),
		func(id api.NodeID) bool { return id == member })
	if !crashed {
		a.closed = append(a.closed, member)
	}
}
