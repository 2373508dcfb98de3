package conversation

import (
	"slices"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/core/world"
)

// explainRead finds the records that a consumer was given, and says what has kept others from it.
func (t *Turn) explainRead(w *world.World) {
	e := &t.Event
	served := replicaOf(w, e.Peer, t.partition())
	if served == nil {
		return
	}
	t.Records = slices.DeleteFunc(recordsIn(served, e.From, e.To-1),
		func(r Record) bool { return r.Marker != "" })
	stable := served.Log.LastStableOffset()
	inTransaction := func(r Record) bool { return r.ProducerID >= 0 }
	isUnstable := func(r Record) bool { return inTransaction(r) && r.Offset >= stable }
	switch {
	case e.Why != why.None:
	case e.Kind == event.ConsumerRead && e.To == stable && stable < served.Log.HW:
		t.Case = "blocked"
		t.compare("stable", stable, served.Log.HW)
	case int64(len(t.Records)) > e.A && slices.ContainsFunc(t.Records, inTransaction):
		t.Case = "filtered"
		t.setAbortedAside(served)
	case slices.ContainsFunc(t.Records, isUnstable):
		t.Case = "unstable"
	case e.Kind == event.ConsumerRead && e.From > 0 && e.A < e.To-e.From:
		t.Case = "gap"
	case slices.ContainsFunc(w.Damage(), t.readsDuplicate):
		t.Case = "duplicate"
	}
	if e.Kind == event.ConsumerRead && t.Case != "blocked" {
		t.compareReplicas(w, served)
	}
	if int64(len(t.Records)) != e.A { // the event does not say which it was given
		t.Records = nil
	}
}

func (t *Turn) readsDuplicate(d world.Damage) bool {
	e := &t.Event
	return d.Kind == "duplicated" && d.TP == t.partition() && d.Cluster == e.Peer.Cluster() &&
		e.From <= d.From && d.From < e.To
}

// setAbortedAside moves the records that a read_committed consumer skips to Others.
func (t *Turn) setAbortedAside(served *broker.Replica) {
	given := map[int64]bool{}
	world.Poll(served.Log, true, t.Event.From, func(r *record.Record) bool {
		given[r.Offset] = true
		return len(given) < recordsMax
	})
	t.Others = slices.DeleteFunc(slices.Clone(t.Records),
		func(r Record) bool { return given[r.Offset] })
	t.Records = slices.DeleteFunc(t.Records, func(r Record) bool { return !given[r.Offset] })
}

// compareReplicas finds the latest values that another replica of the ISR would not have given.
func (t *Turn) compareReplicas(w *world.World, served *broker.Replica) {
	reader := w.Consumer(w.Name(t.From))
	for _, id := range served.ISR {
		other := replicaOf(w, id, t.partition())
		if reader == nil || other == nil || other == served || t.Event.A > recordsMax ||
			other.Log.LastStableOffset() != t.Event.To {
			continue
		}
		theirs := world.ReadFrom(other.Log, reader.Committed, t.Event.From).Rows
		var only []Record
		for _, row := range reader.Reading.Rows {
			if !slices.Contains(theirs, row) {
				only = append(only, recordsIn(served, row.Offset, row.Offset)...)
			}
		}
		if only != nil {
			t.Case, t.Others = "differs", only
			t.note("replica", int64(id.Local()))
			return
		}
	}
}

// beforeScan are the choice of a file and the search of its index, for a lookup of an offset.
func (t *Turn) beforeScan(w *world.World) []Turn {
	wanted, found, position, base := t.Event.From, t.Event.To, t.Event.B, t.Event.C
	if t.Event.Kind != event.LookedUp || found < 0 || wanted < base {
		return nil
	}
	segment, index := *t, *t
	segment.call("lookup-segment")
	segment.compare("segment-base", base, wanted)
	segment.light(Segment, t.From, base)
	index.call("lookup-index")
	start := base
	for _, s := range replicaOf(w, t.From, t.partition()).Log.Segments {
		for _, entry := range s.Index {
			if s.BaseOffset == base && int64(entry.Position) == position {
				start, index.Case = entry.Offset, "entry"
				index.compare("index-entry", start, wanted)
			}
		}
	}
	index.note("start", start)
	index.light(RecordAt, t.From, start)
	t.Case = "scan"
	t.note("start", start)
	return []Turn{segment, index}
}

// markerEnds finds the transaction that a follower had open, if the marker that it copies now is a
// later transaction's: its own was removed while the follower was away.
func (r *reader) markerEnds(t *Turn) {
	had := replicaOf(r.kept, t.From, t.partition())
	if had == nil || !r.missedMarker[t.From] {
		return
	}
	open := recordsIn(had, had.Log.FirstUnstable, had.Log.EndOffset)
	for _, marker := range t.Records {
		if marker.Marker == "" || len(open) == 0 || marker.ProducerID != open[0].ProducerID {
			continue
		}
		t.Others = slices.DeleteFunc(open,
			func(o Record) bool { return o.ProducerID != marker.ProducerID })
		t.call("copy-marker")
		t.Case, t.Lit = marker.Marker, nil
		for _, o := range append([]Record{marker}, t.Others...) {
			t.light(RecordAt, t.From, o.Offset)
		}
		delete(r.missedMarker, t.From)
		return
	}
}

// compareMembers says so when a group's last partition is given out, and members are left over.
func (t *Turn) compareMembers(w *world.World) {
	own := w.MemberByID(t.From)
	var members, owned int64
	for i := range w.Members {
		if m := &w.Members[i]; m.Running && m.Group == own.Group && m.Cluster == own.Cluster &&
			m.Topic == own.Topic {
			members, owned = members+1, owned+int64(len(m.Owned))
		}
	}
	if members > owned && owned == int64(t.Event.Part)+1 &&
		w.Clusters[own.Cluster].Partition(own.Topic, int32(owned)) == nil {
		t.Case, t.rank = "last", essential
		t.compare("members", members, owned)
	}
}

// joinCopyReader tells an application that reads a topic and its copy as the one consumer that the
// picture shows.
func (t *Turn) joinCopyReader(w *world.World) {
	if m := w.MemberByID(t.From); m != nil && m.CopyOf != 0 {
		t.From, t.Event.Node = m.CopyOf, m.CopyOf
	}
}

// resetsInEmptyLog reports whether a member chooses its position where there is only one.
func (t *Turn) resetsInEmptyLog(w *world.World) bool {
	m := w.MemberByID(t.From)
	if m == nil || t.Event.Kind != event.PositionReset || t.Event.From >= 0 {
		return false
	}
	r := w.Clusters[m.Cluster].LeaderReplica(t.Event.Topic, t.Event.Part)
	return r != nil && r.Log.EndOffset == 0
}

// compareLogStart shows that a consumer asks for an offset that its broker's disk no longer has.
func (t *Turn) compareLogStart(w *world.World) {
	e := &t.Event
	switch r := replicaOf(w, e.Peer, t.partition()); {
	case r == nil || e.From < 0:
	case e.Kind == event.RemoteRead && e.From < r.Log.Segments[0].BaseOffset:
		t.From = e.Peer
		t.compare("local-start", e.From, r.Log.Segments[0].BaseOffset)
	case e.From < r.Log.LogStart:
		t.compare("log-start", e.From, r.Log.LogStart)
		t.light(RecordAt, e.Peer, e.From)
	}
}
