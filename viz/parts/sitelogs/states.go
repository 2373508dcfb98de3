package sitelogs

import (
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// Note is a state change. A run of failed retries is one note.
type Note struct {
	*view.Note
	Times int
}

// Notes are what has been written of a copy so far, and what came too late to be written.
func (s *Sites) Notes(m *cluster.Mirror) []Note {
	var out []Note
	if s.In.Mirrors == nil {
		return nil
	}
	step := s.In.Step.N
	if s.In.Current() != s.In.After { // as for the link itself
		step--
	}
	for i := range s.In.Mirrors.Notes {
		n := Note{&s.In.Mirrors.Notes[i], 1}
		if n.Step <= step && n.Topic == s.Topic && n.Part == s.Part &&
			n.Node.Cluster() == m.To && n.Kind != event.Truncated &&
			(n.Kind != event.MirrorState || n.From != n.To || n.Failed() || len(out) == 0) {
			if last := len(out) - 2; last >= 0 && n.Failed() && out[last].Failed() &&
				n.Why == out[last].Why {
				n.Times, out = out[last].Times+1, out[:last]
			}
			out = append(out, n)
		}
	}
	return out
}

// Failed reports whether it is a change to FAILED.
func (n Note) Failed() bool {
	return n.Kind == event.MirrorState && mirror.State(n.To) == mirror.Failed
}

// RestingState is the state that a passing one leads to.
func RestingState(state mirror.State) mirror.State {
	switch state {
	case mirror.LogAlignment, mirror.EpochFencing, mirror.ULERecovery:
		return mirror.Mirroring
	case mirror.Pausing:
		return mirror.Paused
	case mirror.Stopping:
		return mirror.Stopped
	}
	return state
}

// MirrorState is that of the copy on stage.
func (s *Sites) MirrorState() mirror.State {
	if s.Link.Copy == nil {
		return mirror.Unknown
	}
	return s.Link.Copy.State
}

// StateChange is one step in a mirror's life cycle.
type StateChange struct{ From, To mirror.State }

// StateChanges lists those that the mirror has made so far.
func (s *Sites) StateChanges() (list []StateChange) {
	if s.Link == nil {
		return nil
	}
	for _, n := range s.Notes(s.Link) {
		if n.Kind == event.MirrorState && n.From != n.To {
			list = append(list, StateChange{From: mirror.State(n.From), To: mirror.State(n.To)})
		}
	}
	return list
}

// LatestStop finds the notes with which the latest stop began and saved its position. Either is nil
// until it is written.
func (s *Sites) LatestStop() (began, saved *view.Note) {
	for _, n := range s.Notes(s.Link) {
		switch state := mirror.State(n.To); {
		case n.Kind == event.MirrorEnds:
			saved = n.Note
		case n.Kind == event.MirrorState && state == mirror.Stopping:
			began, saved = n.Note, nil
		case n.Kind == event.MirrorState && state == mirror.LogAlignment:
			began, saved = nil, nil
		}
	}
	return began, saved
}
