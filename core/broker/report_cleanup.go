package broker

import (
	"highwater/core/api"
	"highwater/core/cleaner"
	"highwater/core/coordinate"
	"highwater/core/decision"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
)

// These functions report the decisions of retention and compaction to an observer.

func (b *Broker) reportKept(r *Replica, kept []log.Kept, e *effect.Effects) {
	for i := 0; e.Decisions != nil && i < len(kept); i++ {
		if d, ok := b.keptSegment(r, &kept[i]); ok {
			e.Decisions.Add(d)
		}
	}
}

// keptSegment is false where retention has had nothing to judge.
func (b *Broker) keptSegment(r *Replica, k *log.Kept) (d decision.Report, ok bool) {
	i := r.Log.SegmentIndex(k.Base)
	if i < 0 || k.Why == why.PolicyKeeps || r.Log.Segments[i].Size == 0 {
		return d, false
	}
	x := about(event.None, b.ID, r)
	x.From, x.To = k.Base, r.Log.NextBase(i)-1
	eventview.PutReason(&x, k.Why, k.A, k.B, k.C)
	d = decision.Report{Event: x, Verdict: decision.KeepsSegment}
	switch k.Why {
	case why.TooYoung:
		d.Test = decision.Test{Rule: decision.RetentionAhead, Value: k.A, Limit: k.B}
	case why.SizeWithin:
		d.Test = decision.Test{Rule: decision.RetentionBytesAhead, Value: k.B, Limit: k.C}
	}
	return d, true
}

// heldByMTRO is the cleaner's test of the segment with an offset, if that keeps its tombstones.
func (r *Replica) heldByMTRO(now api.Time, offset int64) decision.Test {
	c := r.Cleaning().Coordinated
	if c == nil || c.Evidence(r.Log, offset, false, now.MS()) != why.TombstoneAboveLimit {
		return decision.Test{}
	}
	return decision.Test{Rule: decision.AboveMTRO, Limit: int64(max(c.MTRO, 0)),
		Value: r.Log.NextBase(r.Log.SegmentIndex(offset))}
}

func testRatio(c *cleaner.Choice) decision.Test {
	switch c.Why {
	case why.DirtyRatioReached:
		return decision.Test{Rule: decision.Dirty, Value: c.A, Limit: c.B}
	case why.DirtyRatioTooLow:
		return decision.Test{Rule: decision.NotDirty, Value: c.A, Limit: c.B}
	}
	return decision.Test{}
}

// reportChoice says why a pass begins or does not, and by whose report a leader's cleaner goes.
func (b *Broker) reportChoice(now api.Time, r *Replica, c *cleaner.Choice, e *effect.Effects) {
	if e.Decisions == nil || r.Uncleanable {
		return
	}
	d := decision.Report{Event: latestEvent(e), Test: testRatio(c)}
	for i := 0; c.Why == why.NothingToClean && d.Verdict == "" && i < len(r.Log.Segments); i++ {
		s := &r.Log.Segments[i]
		if held := r.heldByMTRO(now, s.BaseOffset); held.Rule != "" && !s.Compaction.NoTombstones {
			d.Verdict, d.Test = decision.HeldByMTRO, held
		}
	}
	e.Decisions.Add(d)
	if b.isMTROHeldByPeer(r) {
		own := r.Coordinator
		x := about(event.None, b.ID, r)
		x.Peer, x.Why = own.Held.Node, why.TombstonesHeld
		eventview.LimitHeldFields{Reported: int64(own.Held.At)}.Put(&x)
		e.Decisions.Add(decision.Report{Event: x, Verdict: decision.RecallsReport,
			Test: testReports(own, decision.MTRO)})
	}
}

// isMTROHeldByPeer reports whether a leader's MTRO stands at what another replica has reported.
func (b *Broker) isMTROHeldByPeer(r *Replica) bool {
	own := r.Coordinator
	if own == nil || !own.Leads {
		return false
	}
	isHeldByPeer := own.Held.Node != 0 && own.Held.Node != b.ID
	return isHeldByPeer && own.Held.At == own.MTRO && own.MTRO != coordinate.Unset
}

func reportDroppedHeader(x event.Event, e *effect.Effects) {
	if e.Decisions != nil {
		x.From, x.Why = x.To, why.EmptyNotNeeded
		e.Decisions.Add(decision.Report{Event: x, Verdict: decision.DropsHeader})
	}
}

// reportLimits has the reports from which a leader has taken each limit of the latest event.
func reportLimits(c *coordinate.Coordinator, e *effect.Effects) {
	if e.Decisions == nil || !c.Leads {
		return
	}
	x := latestEvent(e)
	reported := eventview.LimitHeld(&x).Reported
	if x.Why == why.TombstonesHeld && reported < int64(c.MTRO) {
		e.Decisions.Add(decision.Report{Event: x, Verdict: decision.BelowLimit,
			Test: decision.Test{Rule: decision.MTROKept, Value: reported, Limit: int64(c.MTRO)}})
	} else if x.Why != why.MarkersHeld {
		e.Decisions.Add(decision.Report{Event: x, Test: testReports(c, decision.MTRO)})
	}
	if x.Why != why.TombstonesHeld || c.HeldTxn == c.Held {
		e.Decisions.Add(decision.Report{Event: x, Test: testReports(c, decision.MXRO)})
	}
}

// reportOutdated says that a replica keeps its MTRO, although a lower one has been announced.
func (b *Broker) reportOutdated(r *Replica, q *api.AnnounceRemovableOffsetsRequest,
	e *effect.Effects) {
	if own := int64(r.Coordinator.MTRO); e.Decisions != nil && 0 <= q.MTRO && q.MTRO <= own {
		e.Decisions.Add(decision.Report{Event: about(event.None, b.ID, r),
			Verdict: decision.BelowLimit,
			Test:    decision.Test{Rule: decision.MTROKept, Value: q.MTRO, Limit: own}})
	}
}

// testReports is empty if a report is missing, or if the limit is an earlier round's.
func testReports(c *coordinate.Coordinator, rule decision.Rule) decision.Test {
	limit, of := c.MTRO, func(r coordinate.Report) coordinate.Bound { return r.MCCO }
	if rule == decision.MXRO {
		limit, of = c.MXRO, func(r coordinate.Report) coordinate.Bound { return r.MXFO }
	}
	lowest := of(c.Report)
	set := []decision.Member{{Node: int32(c.Self.Node), Value: int64(lowest)}}
	for _, p := range c.Peers {
		lowest = min(lowest, of(p.Report))
		set = append(set, decision.Member{Node: int32(p.Node), Value: int64(of(p.Report))})
	}
	if lowest != limit || lowest == coordinate.Unset {
		return decision.Test{}
	}
	return decision.Test{Rule: rule, Value: int64(limit), Set: set}
}
