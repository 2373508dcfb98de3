package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/chronicle"
	"highwater/sim/maintenance"
)

// isRoutine reports whether an event would add nothing to the list, or would mislead without the
// events that follow it.
func (s *step) isRoutine(n *chronicle.Notable) bool {
	switch e := &n.Event; e.Kind {
	case event.MirrorState, event.Fetched:
		return !s.isMirrorNews(n)
	case event.LeaderChanged:
		return s.isRoutineElection(e)
	case event.ISRChanged:
		return s.isRoutineISRChange(n)
	case event.Fenced: // the whole site is down, and its partitions' loss of a leader is listed
		return len(s.w.Clusters) > 1 && s.w.IsDark(e.Node.Cluster())
	case event.Unfenced:
		return !n.OnlyUnclean && s.restartPhase(e.Node) != maintenance.Idle
	case event.Refused:
		return (e.Why == why.NotTheLeader || e.Why == why.LeaderMoved) &&
			s.restartPhase(e.Node) != maintenance.Idle
	}
	return false
}

// restartPhase is how far a rolling restart has come with a broker. It is Idle outside its turn.
func (s *step) restartPhase(id api.NodeID) maintenance.Phase {
	if task := &s.w.Of(id).Maintenance; !task.Removal && task.Broker == id {
		return task.Phase
	}
	return maintenance.Idle
}

func (s *step) isRoutineElection(e *event.Event) bool {
	switch {
	case e.To <= 0:
		return false
	case e.Why == why.ElectedOnward:
		return true // it is listed as the user's action
	case e.Why == why.None && s.restartPhase(api.NodeID(e.From)) == maintenance.Stopping:
		return true
	}
	return !s.w.Broker(e.Node).Up // the controller elects a dead broker until it has fenced it
}

func (s *step) isRoutineISRChange(n *chronicle.Notable) bool {
	e := &n.Event
	joined, size := eventview.ISRChanged(e).Joined, eventview.ISRChanged(e).Size
	p := s.w.Of(e.Node).Partition(e.Topic, e.Part)
	isUp := func(id api.NodeID) bool { return s.w.Broker(id).Up }
	switch {
	case p != nil && !slices.ContainsFunc(p.ISR, isUp):
		return true // the partition is about to lose its leader
	case size < n.Limit:
		return false
	case joined:
		return size == 1 // its election is listed
	}
	return s.restartPhase(e.Node) == maintenance.Stopping
}

// isMirrorNews reports whether an event changes what the list says of a mirror partition. A retry
// goes back to the state that failed before the source has answered, so it proves nothing. Neither
// does an operator's resume or recover.
func (s *step) isMirrorNews(n *chronicle.Notable) bool {
	e := &n.Event
	listed, gaveUp := s.listedMirrorState(e.Node.Cluster(), n.Partitions[0])
	interrupted := listed == mirror.Failed || listed == mirror.Paused
	from, to := mirror.State(e.From), mirror.State(e.To)
	failures := eventview.MirrorState(e).Failures
	switch {
	case e.Kind == event.Fetched:
		return interrupted
	case to == mirror.Failed:
		return listed != mirror.Failed || n.Last != gaveUp
	case failures != 0:
		return false
	case to != mirror.Mirroring:
		return from != to
	case from == to: // an answer from the source has reset the count of failures
		return listed == mirror.Failed
	}
	return from != mirror.Failed && from != mirror.Paused
}

// listedMirrorState returns what the list last said of a mirror partition.
func (s *step) listedMirrorState(cluster int, tp api.TP) (state mirror.State, gaveUp bool) {
	list := s.w.Notables().List
	for i := len(list) - 1; i >= 0; i-- {
		switch n := &list[i]; {
		case n.Event.Node.Cluster() != cluster || !slices.Contains(n.Partitions, tp):
		case n.Event.Kind == event.Fetched:
			return mirror.Mirroring, false
		case n.Event.Kind == event.MirrorState:
			return mirror.State(n.Event.To), n.Last
		}
	}
	return mirror.Unknown, false
}
