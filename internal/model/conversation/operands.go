package conversation

import (
	"slices"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/core/world"
)

// eventTests are the tests whose operands are all in the event. A letter names a field of it: A to
// C, or F for From. T is To, and d the distance between A and B.
var eventTests = map[why.Why]struct {
	kind           event.Kind
	name, operands string
}{
	why.SegmentFull:          {event.Rolled, "segment-bytes", "ABC"},
	why.SegmentOld:           {event.Rolled, "segment-ms", "AB"},
	why.RetentionMs:          {event.SegmentRemoved, "retention-ms", "AB"},
	why.RetentionBytes:       {event.SegmentRemoved, "retention-bytes", "BC"},
	why.DirtyRatioTooLow:     {event.CleanSkipped, "not-dirty", "AB"},
	why.RecordSuperseded:     {event.RecordRemoved, "superseded", "FA"},
	why.TombstoneGetsHorizon: {event.RecordKept, "horizon-set", "B"},
	why.MarkerGetsHorizon:    {event.RecordKept, "horizon-set", "B"},
	why.TombstoneWaits:       {event.RecordKept, "horizon-ahead", "d"},
	why.MarkerWaits:          {event.RecordKept, "horizon-ahead", "d"},
	why.TombstoneExpired:     {event.RecordRemoved, "horizon-passed", "d"},
	why.MarkerExpired:        {event.RecordRemoved, "horizon-passed", "d"},
	why.TombstoneAboveLimit:  {event.RecordKept, "above-mtro", "AB"},
	why.TombstoneAgreed:      {event.RecordRemoved, "below-mtro", "AB"},
	why.MarkerAboveLimit:     {event.RecordKept, "above-mxro", "AB"},
	why.MarkerAgreed:         {event.RecordRemoved, "below-mxro", "AB"},
	why.SequenceGap:          {event.Refused, "sequence-wrong", "BA"},
	why.SequenceBehind:       {event.Refused, "sequence-wrong", "BA"},
	why.EpochStale:           {event.Refused, "producer-epoch", "BA"},
	why.TooFewInSync:         {event.Refused, "min-isr", "BA"},
	why.TooFewAfterAppend:    {event.Refused, "min-isr", "BA"},
	why.HeldByMinISR:         {event.Refused, "min-isr", "BA"},
	why.LocalRetentionMs:     {event.SegmentRemoved, "local-retention-ms", "AB"},
	why.SessionExpired:       {event.Fenced, "session", "A"},
	why.RequestOverdue:       {event.ClientTimeout, "request-timeout", "B"},
	why.Diverged:             {event.Truncated, "diverged", "FT"},
	why.MirrorAligned:        {event.Truncated, "diverged", "FT"},
	why.MetadataOlder:        {event.MetadataRefused, "stale-epoch", "AB"},
}

// addTest gives an event's turn its test, if it has one. w is the world after the event.
func (t *Turn) addTest(w *world.World) {
	e := &t.Event
	if test := eventTests[e.Why]; test.kind == e.Kind {
		fields := map[rune]int64{'A': e.A, 'B': e.B, 'C': e.C, 'F': e.From,
			'T': e.To, 'd': max(e.A-e.B, e.B-e.A)}
		t.compare(test.name)
		for _, letter := range test.operands {
			t.Test.Operands = append(t.Test.Operands, fields[letter])
		}
	}
	switch r := replicaOf(w, e.Node, t.partition()); {
	case e.Kind == event.PartitionAssigned:
		t.compareMembers(w)
	case e.Kind == event.ProducerExpired:
		t.compare("producer-idle", e.B, e.C)
	case t.Name == "leader" && e.Why == why.ElectedUnclean:
		t.compare("unclean", int64(e.Node.Local()))
	case e.Kind == event.PositionReset, e.Kind == event.RemoteRead:
		t.compareLogStart(w)
	case e.Kind == event.ClientFailed && e.Why == why.FailDeadline:
		if p := w.Producer(w.Name(e.Node)); p != nil {
			t.compare("delivery-timeout", p.Client.Config.DeliveryTimeoutMS)
		}
	case r == nil:
	case e.Why == why.MarkersHeld:
		t.compareSettled(r)
	case e.Why == why.RecordSuperseded:
		t.light(RecordAt, e.Node, e.A)
	case e.Why == why.DirtyRatioReached:
		t.compare("dirty", e.D, r.Log.Config.MinCleanableDirtyPPM)
	case e.Kind == event.HighWatermarkMoved:
		t.light(HighWatermark, e.Node, e.To)
		t.compareEnds(r)
	case e.Why == why.SequenceNext && e.D > 0 && t.Name == "append":
		t.compare("sequence-next", e.D, e.D-1)
	case e.Why == why.MirrorRaised && r.Mirror != nil && r.Mirror.Epoch >= 0:
		t.compare("mirror-epoch", e.A, int64(r.Mirror.Epoch))
	case t.Name == "leader" && e.From != e.To && e.Why == why.None &&
		len(w.Of(e.Node).Partition(e.Topic, e.Part).ISR) > 1:
		t.compare("elected", int64(e.Node.Local()))
		for _, id := range w.Of(e.Node).Partition(e.Topic, e.Part).ISR {
			t.Test.Set = append(t.Test.Set, int64(id.Local()))
		}
	case e.Kind == event.Duplicate:
		t.compare("duplicate", e.A)
		producer, _ := r.Log.Producers.Producer(e.C)
		for _, b := range producer.Cached() {
			t.Test.Set = append(t.Test.Set, int64(b.FirstSequence()))
		}
	case e.Why == why.CleanEverywhere, e.Why == why.TombstonesHeld:
		offsets := []int64{int64(r.Coordinator.MCCO)}
		t.light(CleanOffset, e.Node, offsets[0])
		for _, p := range r.Coordinator.Peers {
			offsets = append(offsets, int64(p.MCCO))
			t.light(CleanOffset, p.Node, int64(p.MCCO))
		}
		t.compareLowest("mtro", offsets, int64(r.Coordinator.MTRO))
		if mtro := int64(r.Coordinator.MTRO); e.Why == why.TombstonesHeld && e.A < mtro {
			t.Case = "below"
			t.note("kept", mtro)
			t.compare("mtro-kept", mtro, e.A)
		}
	}
}

func (t *Turn) compareEnds(r *broker.Replica) {
	var ends []int64
	for _, id := range r.ISR {
		ends = append(ends, endOf(r, id))
		t.light(LogEnd, id, endOf(r, id))
	}
	t.compareLowest("high-watermark", ends, t.Event.To)
}

// compareLowest shows a result of the core as a minimum. It shows no test if more than the set
// went into the result, such as a follower that is about to join the ISR.
func (t *Turn) compareLowest(name string, set []int64, result int64) {
	if len(set) > 0 && slices.Min(set) == result {
		t.Test = &Test{Name: name, Operands: []int64{result}, Set: set}
	}
}
