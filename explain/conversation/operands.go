package conversation

import (
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

// testOf reads the test of an event that has all its operands, and so needs no report.
func testOf(e *event.Event) decision.Test {
	test := func(kind event.Kind, rule decision.Rule, value, limit int64) decision.Test {
		if e.Kind != kind {
			return decision.Test{}
		}
		return decision.Test{Rule: rule, Value: value, Limit: limit}
	}
	switch e.Why {
	case why.SegmentFull:
		full := eventview.SegmentFull(e)
		return decision.Test{Rule: decision.SegmentBytes, Value: full.Size, Added: full.Incoming,
			Limit: full.SegmentBytes}
	case why.SegmentOld:
		old := eventview.SegmentOld(e)
		return test(event.Rolled, decision.SegmentMS, old.AgeMS, old.LimitMS)
	case why.RetentionMs, why.TotalRetentionMs:
		old := eventview.RetentionTime(e)
		return test(e.Kind, decision.RetentionMS, old.AgeMS, old.LimitMS)
	case why.RetentionBytes:
		size := eventview.RetentionSize(e)
		return test(event.SegmentRemoved, decision.RetentionBytes, size.SizeAfter, size.LimitBytes)
	case why.LocalRetentionMs:
		old := eventview.RetentionTime(e)
		return test(event.SegmentRemoved, decision.LocalRetentionMS, old.AgeMS, old.LimitMS)
	case why.SequenceGap, why.SequenceBehind:
		sequence := eventview.Refused(e)
		return test(event.Refused, decision.SequenceWrong, sequence.Got, sequence.Wanted)
	case why.EpochStale:
		epoch := eventview.Refused(e)
		return test(event.Refused, decision.ProducerEpoch, epoch.Got, epoch.Wanted)
	case why.TooFewInSync, why.TooFewAfterAppend, why.HeldByMinISR:
		replicas := eventview.TooFewReplicas(e)
		return test(event.Refused, decision.MinISR, replicas.InSync, replicas.MinISR)
	case why.ProducerExpired:
		expired := eventview.ProducerExpired(e)
		return test(event.ProducerExpired, decision.ProducerIdle, expired.IdleMS,
			expired.ExpirationMS)
	case why.SessionExpired:
		return test(event.Fenced, decision.Session, eventview.Fenced(e).SessionTimeoutMS, 0)
	case why.RequestOverdue:
		overdue := eventview.ClientTimeout(e)
		return test(event.ClientTimeout, decision.RequestTimeout, overdue.AgeMS, 0)
	case why.Diverged, why.MirrorAligned:
		if e.From > e.To {
			return test(event.Truncated, decision.Diverged, e.From, e.To)
		}
	case why.MetadataOlder:
		stale := eventview.MetadataRefused(e)
		return test(event.MetadataRefused, decision.StaleEpoch, stale.OfferedEpoch,
			stale.KnownEpoch)
	}
	return testOfVerdict(e)
}

var limitRules = map[why.Why]decision.Rule{why.TombstoneAboveLimit: decision.AboveMTRO,
	why.TombstoneAgreed: decision.BelowMTRO, why.MarkerAboveLimit: decision.AboveMXRO,
	why.MarkerAgreed: decision.BelowMXRO}

// testOfVerdict reads the cleaner's test of one record.
func testOfVerdict(e *event.Event) decision.Test {
	switch e.Why {
	case why.RecordSuperseded:
		successor := eventview.RecordSuperseded(e).Successor
		return decision.Test{Rule: decision.Superseded, Value: e.From, Limit: successor}
	case why.TombstoneGetsHorizon, why.MarkerGetsHorizon:
		set := eventview.NewHorizon(e)
		return decision.Test{Rule: decision.HorizonSet, Value: set.DeleteRetentionMS}
	case why.TombstoneWaits, why.MarkerWaits:
		check := eventview.HorizonCheck(e)
		return decision.Test{Rule: decision.HorizonAhead, Value: check.HorizonMS - check.NowMS}
	case why.TombstoneExpired, why.MarkerExpired:
		check := eventview.HorizonCheck(e)
		return decision.Test{Rule: decision.HorizonPassed, Value: check.NowMS - check.HorizonMS}
	}
	rule, check := limitRules[e.Why], eventview.LimitCheck(e)
	// A lesson may drop the limit, which then explains no removal.
	obeysLimit := e.Kind == event.RecordKept || check.SegmentEnd <= check.Limit
	if rule != "" && obeysLimit {
		return decision.Test{Rule: rule, Value: check.SegmentEnd, Limit: check.Limit}
	}
	return decision.Test{}
}

// ageRule names the setting that has limited the age of a rolled segment.
func ageRule(t *Turn, w *world.World) decision.Rule {
	config := replicaOf(w, t.From, t.Partition()).Log.Config
	switch t.Test.Limit {
	case config.SegmentMs:
		return decision.SegmentMS
	case config.MaxSegmentMs():
		return decision.CompactionLag
	}
	return decision.SegmentJitter
}
