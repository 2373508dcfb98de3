package chronicle

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/text/sorting"
)

// eventsMax is how many notable events are kept.
const eventsMax = 100

// Notable is an event that is out of the ordinary, with the facts of its moment.
type Notable struct {
	// Number counts the notable events of a history from 0.
	Number int
	At     api.Time
	Event  event.Event
	// Partitions are all to which the same thing happened at that instant.
	Partitions []api.TP
	// Client is the producer whose transaction or hot key the event is about.
	Client api.NodeID
	// Limit is the value that decided the event: min.insync.replicas, a timeout in milliseconds,
	// the last stable offset that a high watermark has left behind, or a hot key's percentage.
	Limit int64
	// Clusters is how many clusters existed.
	Clusters int
	// Recurs is set for an event that comes again with every retry or periodic check.
	Recurs bool
	// Last is set for the last round of a retry or loop that is listed: a mirror has given up, or a
	// member has missed max.poll.interval.ms a second time.
	Last bool
	// OnlyUnclean is set if only an unclean election could give the Partitions a leader.
	OnlyUnclean bool
}

// Events is the list of notable events.
type Events struct {
	// List holds the latest ones, oldest first.
	List []Notable
	// sealed is how many there were at the latest command. Later events are not folded into those.
	sealed int
}

// Count is how many notable events there have been, including those that were dropped.
func (l *Events) Count() int {
	if len(l.List) == 0 {
		return 0
	}
	return l.List[len(l.List)-1].Number + 1
}

// Seal marks the start of a command.
func (l *Events) Seal() { l.sealed = l.Count() }

// Add appends an event, unless it can be folded: a recurring one into its like since the last
// change, and any other into its like at the same instant. A rebalance loop is listed until a
// member leaves for the second time.
func (l *Events) Add(n Notable) {
	if isLoopEvent(&n.Event) {
		looping, hasLeft := l.rebalanceLoop(&n.Event)
		if looping {
			return
		}
		n.Last = hasLeft && n.Event.Kind == event.MemberLeft
	}
	for i := len(l.List) - 1; i >= 0 && l.List[i].Number >= l.sealed; i-- {
		old := &l.List[i]
		if n.Recurs && old.Recurs && failureOf(old) == failureOf(&n) {
			return
		}
		if old.At == n.At && !n.Recurs && changeOf(old) == changeOf(&n) {
			l.addPartitions(i, n.Partitions)
			return
		}
		if old.At != n.At && (!n.Recurs || !old.Recurs) {
			break
		}
	}
	n.Number = l.Count()
	kept := l.List[max(len(l.List)+1-eventsMax, 0):]
	l.List = append(slices.Clip(kept), n)
}

// isLoopEvent reports whether an event comes with each round of a rebalance loop.
func isLoopEvent(e *event.Event) bool {
	switch e.Kind {
	case event.MemberLeft:
		return e.Why == why.BatchTooSlow
	case event.MemberJoined, event.RebalanceStarted, event.PartitionAssigned,
		event.PartitionRevoked, event.MemberBehind:
		return true
	}
	return false
}

// rebalanceLoop reports whether a loop of the event's group has been announced, and whether the
// event's member has left over a slow batch. It looks back to the latest command, or to a member
// that left for another reason.
func (l *Events) rebalanceLoop(e *event.Event) (looping, hasLeft bool) {
	for i := len(l.List) - 1; i >= 0 && l.List[i].Number >= l.sealed; i-- {
		old := &l.List[i]
		if old.Event.Kind != event.MemberLeft || old.Event.Group != e.Group {
			continue
		}
		if old.Last || old.Event.Why != why.BatchTooSlow {
			return old.Last, hasLeft
		}
		hasLeft = hasLeft || old.Event.Node == e.Node
	}
	return false, hasLeft
}

func (l *Events) addPartitions(i int, partitions []api.TP) {
	all := slices.Concat(l.List[i].Partitions, partitions)
	sorting.Stable(all, api.TP.Compare)
	l.List = slices.Clone(l.List)
	l.List[i].Partitions = slices.Compact(all)
}

// failure identifies a recurring event, whatever its offsets and numbers.
type failure struct {
	kind       event.Kind
	node, peer api.NodeID
	topic      int32
	reason     why.Why
	code       errcode.Code
}

func failureOf(n *Notable) failure {
	e := &n.Event
	return failure{e.Kind, e.Node, e.Peer, e.Topic, e.Why, e.Code}
}

// change identifies an event by everything that is said about it, except its partition.
type change struct {
	event             event.Event
	limit             int64
	last, onlyUnclean bool
}

func changeOf(n *Notable) change {
	e := n.Event
	e.Topic, e.Part = 0, 0
	switch e.Kind { // epochs differ between partitions
	case event.LeaderChanged:
		eventview.LeaderChangedFields{}.Put(&e)
	case event.MirrorState:
		eventview.MirrorStateFields{Failures: eventview.MirrorState(&e).Failures}.Put(&e)
	}
	if e.Kind == event.PartitionRevoked ||
		e.Kind == event.Truncated && e.Why == why.AssignedToOthers {
		e.From, e.To = 0, 0 // and so do offsets
	}
	return change{e, n.Limit, n.Last, n.OnlyUnclean}
}
