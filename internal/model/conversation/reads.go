package conversation

import (
	"slices"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/why"
)

// caseOfRead tells what transactions have done to a read, whose Records are still all that lie
// between its offsets.
func (t *Turn) caseOfRead(leader *broker.Replica) string {
	inTransaction := func(r Record) bool { return r.ProducerID >= 0 }
	isBeyondStable := func(r Record) bool {
		return inTransaction(r) && r.Offset >= leader.Log.LastStableOffset()
	}
	switch {
	case t.Event.Why != why.None:
	case int64(len(t.Records)) > t.Event.A && slices.ContainsFunc(t.Records, inTransaction):
		return "filtered"
	case slices.ContainsFunc(t.Records, isBeyondStable):
		return "unstable"
	}
	return ""
}

// beforeScan are the choice of a file and the search of its index, for a lookup of an offset.
func (t *Turn) beforeScan() []Turn {
	wanted, found, base := t.Event.From, t.Event.To, t.Event.C
	if t.Event.Kind != event.LookedUp || found < 0 || wanted < base {
		return nil
	}
	segment, index := *t, *t
	segment.call("lookup-segment")
	segment.compare("segment-base", base, wanted)
	segment.light(Segment, t.From, base)
	index.call("lookup-index")
	t.light(RecordAt, t.From, found)
	return []Turn{segment, index}
}
