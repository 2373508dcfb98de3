package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/cleaner"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
)

// cleanerWakes is one turn of a cleaner thread (CleanerThread.cleanFilthiestLog): the filthiest log
// is cleaned, then retention runs on every compacted log. When a log was cleaned the thread goes
// on at once, otherwise it sleeps log.cleaner.backoff.ms.
func (b *Broker) cleanerWakes(now api.Time, e *effect.Effects) {
	cleaned := b.cleanFilthiest(now, e)
	quiet := api.Never
	for i, r := range b.Replicas {
		if r.config().Compact {
			b.retain(now, i, e)
			r = b.Replicas[i]
			quiet = min(quiet, ahead(now, retentionFrom(r.Log)), b.cleanableFrom(now, r))
		}
	}
	if cleaned {
		b.Tasks.CleanerPhase = now
		b.Tasks.due[slices.Index(taskKinds[:], event.TimerCleaner)] = now
		return
	}
	b.Tasks.again(now, b, event.TimerCleaner, quiet)
}

// cleanFilthiest cleans the eligible log with the highest dirty ratio, if there is one.
func (b *Broker) cleanFilthiest(now api.Time, e *effect.Effects) bool {
	best := b.filthiest(now)
	if best < 0 {
		return false
	}
	b.pass(now, b.Own(best), e)
	return true
}

// filthiest is the replica whose log the cleaner takes next, -1 if there is none.
func (b *Broker) filthiest(now api.Time) int {
	var choices []cleaner.Choice
	var which []int
	for i, r := range b.Replicas {
		if r.config().Compact && !r.Uncleanable {
			choices = append(choices, cleaner.Select(r.Log, r.Cleaning(), now.MS()))
			which = append(which, i)
		}
	}
	if best := cleaner.Filthiest(choices); best >= 0 {
		return which[best]
	}
	return -1
}

// cleanableFrom is the earliest moment at which time alone can make a log eligible: when the
// segment that holds the cleaner up is old enough, or the oldest dirty one too old.
func (b *Broker) cleanableFrom(now api.Time, r *Replica) api.Time {
	if r.Uncleanable {
		return api.Never
	}
	c := cleaner.Select(r.Log, r.Cleaning(), now.MS())
	if c.Eligible {
		return now
	}
	at := later(c.EvidenceFrom, 0)
	if c.OldestDirty >= 0 && !c.MustCleanNow {
		at = min(at, later(c.OldestDirty+1, r.Log.Config.MaxCompactionLagMs))
	}
	if c.BoundBy == why.BoundByMinCompactionLag {
		for i := range r.Log.Segments {
			if s := &r.Log.Segments[i]; s.BaseOffset == c.BoundSegment {
				at = min(at, later(s.LargestTimestamp(), r.Log.Config.MinCompactionLagMs))
			}
		}
	}
	return at
}

// Is tells whether a replica is of a topic and partition; a negative number stands for any.
func (r *Replica) Is(topic, part int32) bool {
	return (topic < 0 || r.Topic == topic) && (part < 0 || r.Part == part)
}

// CleanNow wakes the cleaner out of turn, for one partition or, with a negative topic or part, for
// all. If a log is not cleaned it says why.
func (b *Broker) CleanNow(now api.Time, topic, part int32, e *effect.Effects) {
	done := false
	for i := range b.Replicas {
		r := b.Replicas[i]
		if !r.Is(topic, part) {
			continue
		}
		choice := cleaner.Select(r.Log, r.Cleaning(), now.MS())
		if choice.Eligible && !r.Uncleanable {
			b.pass(now, b.Own(i), e)
			done = true
		} else {
			b.skipped(now, r, &choice, e)
		}
	}
	if done {
		b.Tasks.CleanerPhase = now
		b.Tasks.rearm(now, b)
	}
}

// skipped says why a log is not cleaned now.
func (b *Broker) skipped(now api.Time, r *Replica, c *cleaner.Choice, e *effect.Effects) {
	x := about(event.CleanSkipped, b.ID, r)
	x.From, x.To, x.Why, x.A, x.B = c.FirstDirty, c.FirstUncleanable, c.Why, c.A, c.B
	x.C = c.CleanableBytes
	if r.Uncleanable {
		x.Why = why.MarkedUncleanable
	}
	e.Tell(x)
	b.reportChoice(now, r, c, e)
}

// settings are those of a replica's cleaner, with the part of the offset map that a thread has.
func (b *Broker) settings(r *Replica) cleaner.Settings {
	s := r.Cleaning()
	s.Slots = b.Config.DedupeBuffer / b.Config.CleanerThreads / cleaner.SlotSize
	return s
}

// Checklist says line by line what keeps the cleaner from a replica at a moment.
func (b *Broker) Checklist(now api.Time, r *Replica) []cleaner.Check {
	return cleaner.Checklist(r.Log, b.settings(r), cleaner.KnownOf(r.Log, r.Uncleanable), now.MS())
}

// pass decides one pass of the cleaner, does it, and tells every step of it.
func (b *Broker) pass(now api.Time, r *Replica, e *effect.Effects) {
	plan := cleaner.Decide(r.Log, b.settings(r), now.MS())
	before := r.Log.Clone()
	b.passBegins(r, &plan, e)
	for i := range plan.Groups {
		b.group(now, r, before, &plan.Groups[i], e)
	}
	cleaner.Apply(r.log(), &plan)
	b.passDone(r, before, &plan, e)
	b.Tasks.files(r)
	b.measure(now, r, e)
	e.Passes = append(e.Passes, effect.Pass{TP: r.TP(), Before: before, End: plan.EndOffset})
	e.Work += plan.Stats.BytesBefore/2000 + plan.Stats.RecordsBefore +
		workPerBatch*plan.Stats.BatchesBefore
}

// workPerBatch is what a pass and its check spend on a batch, besides its records and bytes.
const workPerBatch = 6

// passBegins tells what a pass will clean, and which keys it has found there.
func (b *Broker) passBegins(r *Replica, plan *cleaner.Plan, e *effect.Effects) {
	x := about(event.CleanStarted, b.ID, r)
	x.From, x.To, x.Why = plan.Choice.FirstDirty, plan.Choice.FirstUncleanable, plan.Choice.Why
	x.A, x.B, x.C = plan.Choice.CleanBytes, plan.Choice.CleanableBytes, plan.Choice.RatioPPM()
	x.D = plan.Choice.A
	e.Tell(x)
	b.reportChoice(api.FromMS(plan.Now), r, &plan.Choice, e)
	x = about(event.MapBuilt, b.ID, r)
	x.From, x.To, x.A, x.B = plan.Choice.FirstDirty, plan.EndOffset, plan.Stats.Keys, plan.Usable
	if plan.Full {
		x.Why = why.BoundByFullMap
	}
	e.Tell(x)
}

// CleanInPart begins a pass over the filthiest log and leaves it as a process does that dies on the
// way (Cleaner.cleanSegments, LocalLog.replaceSegments). The first group has been written beside
// the old files as .cleaned; or it is complete and called .swap; or it has taken its place, and the
// old files are .deleted. The checkpoint is not written in any case.
func (b *Broker) CleanInPart(now api.Time, suffix string, e *effect.Effects) {
	best := b.filthiest(now)
	if best < 0 {
		return
	}
	r := b.Own(best)
	plan := cleaner.Decide(r.Log, b.settings(r), now.MS())
	b.passBegins(r, &plan, e)
	if len(plan.Groups) == 0 {
		return
	}
	g, l := &plan.Groups[0], r.log()
	l.Stage(g.Cleaned)
	switch suffix {
	case log.SuffixSwap:
		l.StageSwap()
	case log.SuffixDeleted:
		b.group(now, r, l.Clone(), g, e)
		l.ReplaceSegments(g.Cleaned, g.From, g.To, now.MS())
	}
}

func (b *Broker) passDone(r *Replica, before *log.Log, p *cleaner.Plan, e *effect.Effects) {
	if d := p.Death; d != nil {
		r.Uncleanable = true
		x := about(event.CleanFailed, b.ID, r)
		x.From, x.Why, x.A, x.B = d.Offset, d.Why, d.A, d.B
		e.Words = d.Text
		e.Tell(x)
		return
	}
	x := about(event.CleanDone, b.ID, r)
	x.From, x.To = max(before.CleanerCheckpoint, 0), p.EndOffset
	x.A, x.B = p.Stats.BytesBefore, p.Stats.BytesAfter
	x.C = p.Stats.RecordsBefore - p.Stats.RecordsAfter
	e.Tell(x)
}

// group tells what becomes of the records of a group, and of the group.
func (b *Broker) group(now api.Time, r *Replica, before *log.Log, g *cleaner.Group,
	e *effect.Effects) {
	for i := range g.Batches {
		v := &g.Batches[i]
		s := &before.Segments[before.SegmentIndex(v.Segment)]
		tellVerdict(now, about(event.None, b.ID, r), s, v, e)
	}
	first, last := &before.Segments[g.From], &before.Segments[g.To-1]
	x := about(event.GroupSwapped, b.ID, r)
	x.From, x.To = first.BaseOffset, last.BaseOffset
	x.A, x.B, x.C = g.BytesBefore, g.BytesAfter, int64(g.To-g.From)
	e.Tell(x)
}

// tellVerdict tells what becomes of the records of one batch.
func tellVerdict(now api.Time, x event.Event, s *log.Segment, v *cleaner.BatchVerdict,
	e *effect.Effects) {
	h := &s.Batches[v.Index].Header
	x.To = h.LastOffset()
	if v.Why == why.EmptyNotNeeded && h.Control() {
		reportDroppedHeader(x, e)
	}
	if len(v.Records) == 0 && v.Dropped > 0 {
		x.Kind, x.From, x.Why, x.A, x.B = event.RecordRemoved, h.BaseOffset, v.Why, v.A, v.B
		e.Tell(x)
	}
	for _, rv := range v.Records {
		x.From, x.Why, x.A, x.B = rv.Offset, rv.Why, rv.A, rv.B
		switch {
		case !rv.Keep:
			x.Kind = event.RecordRemoved
		case lingers(rv.Why):
			x.Kind = event.RecordKept
		default:
			continue
		}
		e.Tell(x)
	}
	x.From, x.Why = h.BaseOffset, why.None
	if v.HasHorizon {
		x.Kind, x.A, x.B = event.HorizonSet, v.Horizon, v.Horizon-now.MS()
		e.Tell(x)
	}
	if v.Action == cleaner.Empty {
		x.Kind, x.Why, x.A, x.B = event.BatchEmptied, v.Why, v.A, v.B
		e.Tell(x)
	}
}

// lingers tells the records whose staying a reader may wonder about.
func lingers(w why.Why) bool {
	switch w {
	case why.TombstoneGetsHorizon, why.TombstoneWaits, why.MarkerHasData, why.MarkerGetsHorizon,
		why.MarkerWaits, why.EvidenceNotClean, why.EvidenceTooYoung, why.TombstoneAboveLimit,
		why.MarkerAboveLimit, why.MarkerAboveSnapshot:
		return true
	default:
		return false
	}
}
