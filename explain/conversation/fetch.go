package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/explain/subject"
)

func (r *reader) fetchRequest(t *Turn, p *api.FetchPart) {
	t.Event.From, t.Event.To = p.Offset, p.Offset
	t.light(LogEnd, t.From, p.Offset)
	switch leader := replicaOf(r.kept, t.To, p.TP); {
	case t.From.Cluster() != t.To.Cluster():
		t.call(FetchMirror)
	case leader != nil && !slices.Contains(leader.ISR, t.From) && p.Offset != leader.Log.EndOffset:
		t.call(FetchBehind)
		t.Event.Why = why.FollowerCaughtUp
	default:
		t.call(FetchNext)
		t.Records = r.inLog(r.kept, t.From, p.TP, p.Offset-1, p.Offset-1)
	}
}

// fetchResponse notes the offset that was asked for, and the first and the last that came.
func (r *reader) fetchResponse(t *Turn, p *api.FetchedPart, decisions []*Turn) {
	e, request, isMirrored := &t.Event, r.requests[t.Wire.Request],
		t.From.Cluster() != t.To.Cluster()
	for _, asked := range t.Wire.Request.Body.(*api.FetchRequest).Parts {
		if asked.TP == p.TP {
			t.note(fetchOffset, asked.Offset)
		}
	}
	if request != nil && request.Partition() != p.TP {
		request = nil
	}
	t.call(FetchedNothing)
	if p.Diverges {
		t.diverge(p, request)
	}
	if len(p.Batches) == 0 {
		return
	}
	e.From, e.To = p.Batches[0].BaseOffset, p.Batches[len(p.Batches)-1].LastOffset()
	t.Records = r.inBatches(r.kept, placeOf(t.From, p.TP), p.Batches)
	copied := first(decisions, func(d *Turn) bool {
		return d.Name == Copy && d.Partition() == p.TP
	})
	t.call(Fetched)
	switch {
	case isMirrored:
		t.call(FetchedMirror)
		for _, d := range decisions {
			if d.Name == Copy {
				d.call(CopyMirror)
			}
		}
	case request != nil && request.Name == FetchBehind:
		t.call(FetchedBehind)
		t.follow(request)
	}
	if copied == nil { // its receiver no longer takes it
		t.role = min(t.role, mechanics)
		if t.Wire.Lost == why.None {
			t.role = housekeeping
		}
	} else if !isMirrored {
		r.findGap(t, p.Batches, copied)
		r.findLateMarker(copied)
		if t.Name == FetchedBehind && copied.Name == Copy {
			copied.retell(CatchesUp, copied.Test)
		}
	}
}

// diverge completes the turn of a response with a diverging epoch: it notes where that epoch ends
// on the leader. If that is below the fetch offset, the request is renamed too, and stresses its
// lastFetchedEpoch.
func (t *Turn) diverge(p *api.FetchedPart, request *Turn) {
	t.call(FetchedDiverging)
	t.Event.Why = why.AboveLeaderEnd
	t.note(epochEnd, p.EndOffset)
	t.note(recordEpoch, int64(p.Epoch))
	t.light(LogEnd, t.To, t.Number(fetchOffset))
	if request == nil || p.EndOffset >= t.Number(fetchOffset) {
		return
	}
	t.follow(request)
	request.rename(FetchDiverging)
	request.Records = Records{}
	request.stressFields(true, "lastFetchedEpoch")
}

// rename gives another name to a message and to its departure.
func (t *Turn) rename(name Name) {
	t.call(name)
	if t.departure != nil {
		t.departure.call(name)
	}
}

// stressFields says whether some fields of its partition decide what a message leads to.
func (t *Turn) stressFields(decide bool, names ...string) {
	for _, p := range t.Message.Partitions {
		for i := range p.Fields {
			if p.TP == t.Partition() && slices.Contains(names, p.Fields[i].Name) {
				p.Fields[i].Deciding = decide
			}
		}
	}
}

// findGap looks for an offset that a response leaves out. It names the first one, unless the leader
// has removed a tombstone or a marker at another, which matters more than a missing value.
func (r *reader) findGap(t *Turn, batches []record.Batch, copied *Turn) {
	e, asked := &t.Event, t.Number(fetchOffset)
	if t.Records.Count > e.To-asked || fate.IsInternal(r.kept, e.Topic) {
		return
	}
	present := map[int64]bool{}
	walkOffsets(batches, func(offset int64) { present[offset] = true })
	missing := asked
	for present[missing] {
		missing++
	}
	t.call(FetchedGap)
	copied.call(CopyGap)
	t.light(LogEnd, t.To, asked)
	had := replicaOf(r.kept, t.To, t.Partition())
	if had == nil || had.Log.SizeInBytes() == 0 {
		copied.retell(Fresh, copied.Test)
	}
	for _, removal := range r.removedEvidence(t) {
		isOpen := had != nil && had.Log.Producers.Open() != nil
		isMarker := removal.Why == why.MarkerExpired || removal.Why == why.MarkerAgreed
		isLeftOut := asked <= removal.From && removal.From <= e.To && !present[removal.From]
		// A marker is missed only while its transaction is open. Of tombstones, the first counts.
		isMissed := isMarker && isOpen || !isMarker && e.Why == why.None
		if isLeftOut && isMissed && copied.Case == "" {
			missing, e.Why = removal.From, removal.Why
			if isMarker {
				copied.retell(StaysOpen, copied.Test)
			}
		}
	}
	eventview.FetchGapFields{MissingOffset: missing}.Put(e)
	t.light(RecordAt, t.From, missing)
}

// removedEvidence lists the removals of tombstones and markers from the log of a response's sender.
func (r *reader) removedEvidence(t *Turn) (list []event.Event) {
	add := func(events []event.Event) {
		for _, e := range events {
			inSendersLog := e.Node == t.From && e.Topic == t.Event.Topic && e.Part == t.Event.Part
			if inSendersLog && removesEvidence(&e) {
				list = append(list, e)
			}
		}
	}
	for step := 1; step < r.first; step++ {
		add(r.timeline.Step(step).Events)
	}
	for i := range r.happenings {
		add(r.happenings[i].Events)
	}
	return list
}

// removesEvidence reports whether a cleaner drops a tombstone or a marker, by its age or below a
// limit. A replica that has not copied it can then never learn of it.
func removesEvidence(e *event.Event) bool {
	return e.Kind == event.RecordRemoved &&
		(e.Why == why.TombstoneExpired || e.Why == why.MarkerExpired || limitRules[e.Why] != "")
}

// findLateMarker looks for a marker that ends the wrong transaction on a follower. The follower has
// missed the marker of an open transaction, so the same producer's next marker ends that one too.
func (r *reader) findLateMarker(t *Turn) {
	had := replicaOf(r.kept, t.From, t.Partition())
	if had == nil || had.Log.Producers.Open() == nil {
		return
	}
	open, missed := had.Log.Producers.Open(), t
	i := slices.IndexFunc(t.Records.Named,
		func(r Record) bool { return r.Marker != "" && r.ProducerID == open.ID })
	if i >= 0 && t.Case != StaysOpen {
		missed = latest(r.turns, func(o *Turn) bool {
			return o.Case == StaysOpen && o.sharesLog(t) && o.Event.From > open.TxnFirstOffset
		})
		t.follow(missed)
	}
	if i < 0 || missed == nil {
		return
	}
	at := placeOf(t.From, t.Partition())
	r.Walker.Log(at, had.Log, open.TxnFirstOffset, missed.Event.From-1, func(o Record) {
		if o.ProducerID == open.ID {
			r.collect(&t.Others)(o)
		}
	})
	t.call(CopyMarker)
	t.retell(caseOfMarker(t.Records.Named[i]), t.Test)
	t.Lit = nil
	t.lightRecords(t.From, t.Others.with(only(t.Records.Named[i])))
}

func caseOfMarker(marker Record) Case {
	if marker.Marker == record.ControlAbort.String() {
		return Aborts
	}
	return Commits
}

// Batches are those that a message carries for its partition, unless that is one of Kafka's own.
func (t *Turn) Batches() []record.Batch {
	for i := 0; t.Message != nil && i < len(t.Message.Partitions); i++ {
		if p := &t.Message.Partitions[i]; p.TP == t.Partition() && !t.IsInternal() {
			return p.Batches
		}
	}
	return nil
}

// Runs are the offsets of all records in the Batches.
func (t *Turn) Runs() (runs []subject.Offsets) {
	walkOffsets(t.Batches(), func(offset int64) {
		if n := len(runs); n > 0 && runs[n-1].Last+1 == offset {
			runs[n-1].Last++
		} else {
			runs = append(runs, subject.Offsets{First: offset, Last: offset})
		}
	})
	return runs
}
