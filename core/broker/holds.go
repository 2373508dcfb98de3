package broker

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/cleaner"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/text/sorting"
)

// Holds asks a replica's cleaner and its retention check what holds each record that is obsolete,
// expired or a tombstone, and changes nothing. Offsets has the one record of each answer, and
// Others any successor. The answers ascend.
//
// The event's Time, unless it is 0, is the first moment at which this broker can remove the record,
// provided that nothing is written or changed until then.
func (b *Broker) Holds(now api.Time, r *Replica) []decision.Report {
	holds := b.retentionHolds(now, r)
	if r.config().Compact {
		holds = append(holds, b.cleanerHolds(now, r)...)
	}
	isDue := func(d decision.Report) bool {
		return d.Verdict == decision.AwaitsCheck || d.Verdict == decision.AwaitsPass
	}
	sorting.Stable(holds, func(x, y decision.Report) int {
		return cmp.Or(cmp.Compare(x.Offsets[0], y.Offsets[0]),
			cmp.Compare(key.Flag(isDue(y)), key.Flag(isDue(x))))
	})
	for i, d := range holds { // either policy may come first, and a source has its own
		eitherPolicyMayRemove := r.config().Compact && r.config().Delete && !isDue(d)
		isHalted := b.Paused || !b.Up
		if eitherPolicyMayRemove || r.Mirror != nil || isHalted || d.Event.Time == api.Never {
			holds[i].Event.Time = 0
		}
	}
	return slices.CompactFunc(holds,
		func(x, y decision.Report) bool { return x.Offsets[0] == y.Offsets[0] })
}

// Keeps says why one record stays, even if it is neither obsolete nor expired. The answer is false
// if nothing holds it but the time until the next check.
func (b *Broker) Keeps(now api.Time, r *Replica, offset int64) (decision.Report, bool) {
	for _, d := range b.Holds(now, r) {
		if d.Offsets[0] == offset {
			return d, d.Verdict != decision.AwaitsCheck && d.Verdict != decision.AwaitsPass
		}
	}
	if r.config().Compact && !r.config().Delete {
		d := b.keptRecord(r, offset)
		d.Event.Why = why.RecordNewest
		eventview.RecordNewestFields{Offset: offset}.Put(&d.Event)
		return d, true
	}
	kept := r.Log.Clone().DeleteOldSegments(now.MS()).Kept
	for i := range kept {
		if d, ok := b.keptSegment(r, &kept[i]); ok {
			return d, true
		}
	}
	return decision.Report{}, false
}

func (b *Broker) keptRecord(r *Replica, offset int64) decision.Report {
	x := about(event.None, b.ID, r)
	x.From, x.To = offset, offset
	return decision.Report{Event: x, Verdict: decision.KeepsRecord, Offsets: []int64{offset}}
}

// nextCheck is when a replica's log is first looked at after a moment. The cleaner's thread applies
// retention to a compacted one.
func (b *Broker) nextCheck(after api.Time, r *Replica) api.Time {
	timer := event.TimerRetention
	if r.config().Compact {
		timer = event.TimerCleaner
	}
	if after == api.Never || b.Tasks.due[slices.Index(taskKinds[:], timer)] == after {
		return after
	}
	return b.Tasks.grid(after, b, timer)
}

func (b *Broker) cleanerHolds(now api.Time, r *Replica) (holds []decision.Report) {
	settings := b.settings(r)
	c := cleaner.Select(r.Log, settings, now.MS())
	for _, h := range cleaner.Holds(r.Log, settings, now.MS()) {
		d := b.keptRecord(r, h.Offset)
		x := &d.Event
		eventview.PutReason(x, h.By, h.A, h.B, 0)
		if h.Reach != h.Offset {
			d.Others = []int64{h.Reach}
		}
		switch {
		case r.Uncleanable:
			x.Why = why.MarkedUncleanable
		case h.By == why.None:
			d.Verdict, x.Time = decision.AwaitsPass, b.nextCheck(now, r)
		case h.By == c.BoundBy:
			eventview.CleanBoundFields{Offset: c.Bound}.Put(x)
			d.Test = decision.Test{Rule: decision.Uncleanable, Value: h.Reach,
				Limit: c.FirstUncleanable}
			if h.By == why.BoundByActiveSegment && h.Offset < c.FirstUncleanable {
				d.Verdict = decision.NewerIsActive
			} else if h.By == why.BoundByMinCompactionLag {
				x.Time = b.cleanableFrom(now, r)
			}
		case h.By == why.TombstoneAboveLimit:
			d.Test = r.heldByMTRO(now, h.Offset)
		case h.By == why.TombstoneWaits, h.By == why.EvidenceTooYoung:
			if at, hasStarted := settings.Expiry(r.Log, h.Offset, false); hasStarted {
				x.Time = later(at, 0)
				d.Test = decision.Test{Rule: decision.HorizonAhead, Value: at - now.MS()}
			}
		case h.By == c.Why:
			eventview.PutReason(x, c.Why, c.A, c.B, 0)
			d.Test = testRatio(&c)
		}
		holds = append(holds, d)
	}
	return holds
}

// retentionHolds makes a check on a copy of the log. A tiered log's check removes no record.
func (b *Broker) retentionHolds(now api.Time, r *Replica) (holds []decision.Report) {
	if !r.config().Delete || r.config().Tiered() {
		return nil
	}
	if cleaner.Select(r.Log, b.settings(r), now.MS()).Eligible && !r.Uncleanable {
		plan := cleaner.Decide(r.Log, b.settings(r), now.MS())
		r = new(*r) // that pass comes first, and may merge old segments with newer ones
		r.Log = r.Log.Clone()
		cleaner.Apply(r.Log, &plan)
	}
	after := r.Log.Clone()
	result := after.DeleteOldSegments(now.MS())
	for i := range r.Log.Segments {
		for _, batch := range r.Log.Segments[i].Batches {
			records, _ := batch.Records() // a corrupt batch has none
			for n := 0; n < len(records) && !batch.Control(); n++ {
				if d, isHeld := b.retentionHold(now, r, &result, &records[n]); isHeld {
					if d.Event.Why == why.TooYoung {
						d.Event.Time = b.expiryCheck(now, r, after)
					}
					holds = append(holds, d)
				}
			}
		}
	}
	return holds
}

// expiryCheck is the first check that finds the oldest segment of a log expired.
func (b *Broker) expiryCheck(now api.Time, r *Replica, l *log.Log) api.Time {
	if from := retentionFrom(l); from != api.Never {
		return b.nextCheck(max(now, from-1), r)
	}
	return api.Never
}

func (b *Broker) retentionHold(now api.Time, r *Replica, result *log.Retention,
	held *record.Record) (d decision.Report, isHeld bool) {
	limit := r.config().RetentionMs
	for _, removal := range result.Removed {
		if held.Offset < removal.Next {
			d = b.keptRecord(r, held.Offset)
			d.Verdict, d.Event.Why, d.Event.Time = decision.AwaitsCheck, removal.Why,
				b.nextCheck(now, r)
			if r.config().Compact {
				d.Verdict = decision.AwaitsPass
			}
			if d.Event.Time == api.Never {
				d.Verdict, d.Event.Why = decision.KeepsRecord, why.CleanerDisabled
			}
			return d, true
		}
	}
	hasExpired := limit >= 0 && now.MS()-held.Timestamp > limit
	for _, k := range slices.Backward(result.Kept) { // age is tested last
		if !hasExpired && k.Why == why.TooYoung && (k.A >= 0 || held.Timestamp <= now.MS()) {
			continue
		}
		d, isHeld = b.keptSegment(r, &k)
		isInSegment := held.Offset <= d.Event.To
		d.Offsets = []int64{held.Offset}
		switch {
		case k.Why != why.TooYoung:
			isHeld = isHeld && (isInSegment || hasExpired)
		case k.A < 0:
			d.Verdict, d.Test = decision.FromFuture, decision.Test{} // it has no age yet
		case isInSegment:
			d.Verdict = decision.PartlyExpired
		default:
			d.Verdict = decision.BehindYounger
		}
		return d, isHeld
	}
	return d, false
}
