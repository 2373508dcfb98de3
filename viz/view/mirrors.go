package view

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/outage"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// Mirrors are what a run tells of clusters that copy from each other: which cluster has written the
// records of each log, and what has been noted of each copy. A log does not say that: bytes that
// were copied are the same bytes.
type Mirrors struct {
	// Notes are the events that tell how copies went, in their order.
	Notes []Note
	got   map[place][]stretch
	bills []outage.Bill
	// epochs are the events that have changed a leader epoch.
	epochs []Note
	// uncut has, by the index of a truncation in Notes, the log before that step.
	uncut map[int]*log.Log
}

// Bill is what it has cost up to a step that a topic goes on in another cluster.
func (m *Mirrors) Bill(step int) outage.Bill { return outage.At(m.bills, step) }

// Note is an event and its step.
type Note struct {
	Step int
	event.Event
}

// place is a partition on a broker.
type place struct {
	node        api.NodeID
	topic, part int32
}

// stretch is offsets [from, to) that a log got from a step on, written by one cluster.
type stretch struct {
	step     int
	from, to int64
	writer   int
}

// NewMirrors reads a run from its first step to its last.
func NewMirrors(src Source) *Mirrors {
	m := &Mirrors{got: map[place][]stretch{}, bills: outage.Read(src), uncut: map[int]*log.Log{}}
	for n := 1; n <= src.Len(); n++ {
		for _, e := range src.Step(n).Events {
			at := place{e.Node, e.Topic, e.Part}
			switch e.Kind {
			case event.Appended:
				m.add(at, stretch{n, e.From, e.To + 1, e.Node.Cluster()})
			case event.Fetched:
				m.copied(n, at, e)
			case event.LeaderChanged:
				m.epochs = append(m.epochs, Note{Step: n, Event: e})
			case event.Truncated:
				m.uncut[len(m.Notes)] = cluster.Log(src.World(n-1), e.Node, e.Topic, e.Part)
				fallthrough
			case event.MirrorState, event.MirrorEnds, event.MirrorFenced:
				m.Notes = append(m.Notes, Note{n, e})
			}
		}
	}
	return m
}

// BumpedFrom is the leader epoch from which a mirror has bumped a cluster's partition to another.
// It reports false if an election has led to that epoch.
func (m *Mirrors) BumpedFrom(cluster int, tp api.TP, epoch int32) (from int32, bumped bool) {
	for _, e := range m.epochs {
		if e.Node.Cluster() != cluster || e.Topic != tp.Topic || e.Part != tp.Partition {
			continue
		}
		if int32(e.A) == epoch {
			return from, e.Why == why.MirrorRaised
		}
		from = int32(e.A)
	}
	return 0, false
}

// copied notes records that came from another broker: whoever wrote them there has written them.
func (m *Mirrors) copied(n int, at place, e event.Event) {
	for o := e.From; o <= e.To; {
		s := stretch{n, o, o + 1, m.Writer(e.Peer, e.Topic, e.Part, o, n)}
		for s.to <= e.To && m.Writer(e.Peer, e.Topic, e.Part, s.to, n) == s.writer {
			s.to++
		}
		m.add(at, s)
		o = s.to
	}
}

// add notes offsets, together with those below them if they come from the same cluster: nobody asks
// for what a log did not have yet.
func (m *Mirrors) add(at place, s stretch) {
	list := m.got[at]
	if n := len(list); n > 0 && list[n-1].to == s.from && list[n-1].writer == s.writer {
		list[n-1].to = s.to
		return
	}
	m.got[at] = append(list, s)
}

// Writer is the cluster that has written the record which a broker has at an offset after a step;
// its own if nobody is known to have.
func (m *Mirrors) Writer(node api.NodeID, topic, part int32, offset int64, step int) int {
	list := m.got[place{node, topic, part}]
	for i := len(list) - 1; i >= 0; i-- {
		if s := &list[i]; s.step <= step && s.from <= offset && offset < s.to {
			return s.writer
		}
	}
	return node.Cluster()
}

// CutOff is where a log ended before it was cut the last time up to a step, and where it was cut;
// both are 0 if it never was.
func (m *Mirrors) CutOff(node api.NodeID, topic, part int32, step int) (from, to int64) {
	for i := len(m.Notes) - 1; i >= 0; i-- {
		e := &m.Notes[i]
		if e.Kind == event.Truncated && e.Step <= step && e.Node == node && e.Topic == topic &&
			e.Part == part {
			return e.From, e.To
		}
	}
	return 0, 0
}

// Removed reports whether a broker has truncated a lost record by a step. The removal of another
// record from the same offset does not count. It was done lately unless the log has been truncated
// again, or has since copied more and been failed over to.
func (m *Mirrors) Removed(node api.NodeID, lost *world.DamagedRun, offset int64,
	step int) (ever, lately bool) {
	var cutTo int64
	for i := range m.Notes {
		e, before := &m.Notes[i], m.uncut[i]
		if e.Step > step || e.Node != node || e.Topic != lost.TP.Topic ||
			e.Part != lost.TP.Partition {
			continue
		}
		if e.Kind != event.Truncated {
			lately = lately && (e.Kind != event.MirrorEnds || e.B <= cutTo)
			continue
		}
		cutTo = e.To
		hadIt := !ever && node.Cluster() == lost.Origin // if it came and went within that step
		if before != nil && offset < before.EndOffset {
			hadIt = lost.Covers(node, before, offset)
		}
		lately = hadIt && e.To <= offset && offset < e.From
		ever = ever || lately
	}
	return ever, lately
}
