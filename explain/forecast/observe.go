package forecast

import (
	"cmp"
	"slices"

	"highwater/core/cleaner"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
)

// observation is what a run measured, in real units.
type observation struct {
	plan plan
	// age ends when retention deletes a record. value and tombstone count from a delete.
	age, value, tombstone measured
	size                  measured
	// closeCall says that something went which a slightly other timing might have kept.
	closeCall bool
}

// measured is a range, and the cause of its upper end.
type measured struct {
	min, max int64
	seen     bool
	never    bool
	// goneAt is when the record with the largest value went.
	goneAt int64
	cause
}

// cause names the settings behind a measurement.
type cause struct {
	// removedBy is the retention limit that deleted the record, if any did.
	removedBy string
	// waitedFor is the setting for which it waited longest, other than that limit.
	waitedFor string
}

// add includes a range, and reports whether it raised the upper end.
func (m *measured) add(low, high int64) bool {
	if !m.seen || low < m.min {
		m.min = low
	}
	raised := !m.seen || high > m.max
	m.max, m.seen = max(m.max, high), true
	return raised
}

// widen includes what another run measured.
func (m *measured) widen(other measured) {
	raised := other.seen && m.add(other.min, other.max)
	if !m.never && (raised || other.never) {
		m.never, m.cause = other.never, other.cause
	}
}

// cohort is the records written to one segment. Retention and the cleaner treat them alike.
type cohort struct {
	base int64
	// first and last are the times of its oldest and newest real record.
	first, last int64
	// probe is the offset of a value that the next offset deletes, or 0.
	probe int64
	// horizon is the delete horizon of that tombstone, or 0.
	horizon int64
	// waits adds up how long the probe waited for each field.
	waits                          [fieldCount]int64
	expired, valueGone, deleteGone bool
}

// observer follows the watched cohorts through a run.
type observer struct {
	observed observation
	cohorts  []*cohort
	// active is the cohort that is being written.
	active *cohort
	// rolledBy and cleanedBy are the settings behind the latest roll and the latest pass.
	rolledBy, cleanedBy string
	// renewed says that the cleaner merged a cohort with newer records, which delayed its deletion.
	// How often that repeats depends on keys that a topic's settings say nothing about.
	renewed bool
	// rolledAt and expiredAt are the times of the latest roll and of the latest deleted segment.
	rolledAt, expiredAt int64
}

// noteWrite reports whether a record opened a segment.
func (r *run) noteWrite(result *log.AppendResult, stamp int64, watched bool) bool {
	for _, roll := range result.Rolls {
		switch {
		case roll.Why == why.SegmentFull:
			r.rolledBy = SegmentBytes
		case roll.B == r.limit(SegmentMs):
			r.rolledBy = SegmentMs
		default:
			r.rolledBy = MaxLag
		}
	}
	if len(result.Rolls) > 0 {
		r.rolledAt = r.now
		r.noteRace(r.expiredAt)
	}
	opened := result.First == r.log().ActiveSegment().BaseOffset
	if opened {
		r.active = &cohort{base: result.First, first: r.now}
	}
	if opened && watched {
		r.cohorts = append(r.cohorts, r.active)
	}
	r.active.last = stamp
	return opened
}

// noteRace marks the run if an earlier moment is within one turn of the cleaner.
func (r *run) noteRace(earlier int64) {
	if r.now-earlier <= r.Value(CleanerBackoff) {
		r.observed.closeCall = true
	}
}

func (r *run) noteDelete(offset int64) { r.active.probe = offset }

func (r *run) noteSize(warm bool) {
	if !warm {
		return
	}
	size := mulDiv(r.log().SizeInBytes()/r.batchBytes, r.unit, 1)
	if r.compacts() && !r.retains {
		size += r.live - r.keys*r.unit
	}
	r.observed.size.add(size, size)
}

// noteWait charges some time to whatever holds up each probe.
func (r *run) noteWait(ms int64) {
	if ms == 0 || !r.compacts() || len(r.cohorts) == 0 {
		return
	}
	choice := cleaner.Select(r.log(), cleaner.Settings{}, r.now)
	for _, c := range r.cohorts {
		if c.deleteGone {
			continue
		}
		protected := min(max(c.horizon-r.now, 0), ms)
		c.waits[fieldIndex(DeleteRetention)] += protected
		c.waits[fieldIndex(r.obstacle(c, &choice))] += ms - protected
	}
}

// obstacle names the setting that keeps the cleaner from a cohort.
func (r *run) obstacle(c *cohort, choice *cleaner.Choice) string {
	switch {
	case c.base >= r.log().ActiveSegment().BaseOffset:
		return cmp.Or(r.rolledBy, SegmentMs)
	case c.base >= choice.FirstUncleanable:
		return MinLag
	case choice.Eligible:
		return CleanerBackoff
	case choice.Why == why.DirtyRatioTooLow:
		return cmp.Or(r.cleanedBy, DirtyRatio)
	case choice.BoundBy == why.BoundByMinCompactionLag:
		return MinLag
	}
	return cmp.Or(r.rolledBy, SegmentMs)
}

func (r *run) noteEvent(e *event.Event) {
	switch e.Kind {
	case event.CleanStarted:
		r.cleanedBy = DirtyRatio
		if e.Why == why.MaxCompactionLagPassed {
			r.cleanedBy = MaxLag
		}
	case event.HorizonSet:
		if c := r.cohortOf(e.From); c != nil && c.probe == e.From {
			c.horizon = eventview.NewHorizon(e).HorizonMS
		}
	case event.RecordRemoved:
		if c := r.cohortOf(e.From); c != nil && (e.From == c.probe || e.From == c.probe+1) {
			r.noteProbeGone(c, e.From > c.probe, "")
			if e.From > c.probe {
				r.noteRace(c.horizon)
			}
		}
	case event.SegmentRemoved:
		r.expiredAt = r.now
		r.noteRace(r.rolledAt)
		for _, c := range r.cohorts {
			if c.base <= e.To && !c.expired {
				r.noteExpired(c, e)
			}
		}
	}
}

// cohortOf is the last watched cohort that begins at or before an offset, or nil.
func (r *run) cohortOf(offset int64) *cohort {
	i, _ := slices.BinarySearchFunc(r.cohorts, offset+1,
		func(c *cohort, offset int64) int { return cmp.Compare(c.base, offset) })
	if i == 0 {
		return nil
	}
	return r.cohorts[i-1]
}

// noteExpired records that retention deleted the segment that holds a cohort.
func (r *run) noteExpired(c *cohort, e *event.Event) {
	c.expired = true
	by := cause{removedBy: RetentionBytes, waitedFor: r.rolledBy}
	late := r.checkInterval()
	if e.Why == why.RetentionMs {
		expiry := eventview.RetentionTime(e)
		by.removedBy, late = RetentionMs, expiry.AgeMS-expiry.LimitMS
		r.renewed = r.renewed || expiry.NewestTimestamp > c.last
		// The cleaner may have removed its newest records.
		c.last = min(c.last, expiry.NewestTimestamp)
		c.first = min(c.first, c.last)
	}
	if late >= c.last-c.first || r.rolledBy == "" {
		by.waitedFor = r.checkSetting()
	}
	r.noteGone(&r.observed.age, c, by)
	if r.compacts() {
		r.noteProbeGone(c, true, by.removedBy)
	}
}

// noteProbeGone records that a deleted value went, and perhaps its tombstone.
func (r *run) noteProbeGone(c *cohort, tombstone bool, removedBy string) {
	by := cause{removedBy, c.longestWait()}
	if !c.valueGone {
		c.valueGone = true
		r.noteGone(&r.observed.value, c, by)
	}
	if tombstone && !c.deleteGone {
		c.deleteGone = true
		r.noteGone(&r.observed.tombstone, c, by)
	}
}

func (r *run) noteGone(m *measured, c *cohort, by cause) {
	if m.add(max(r.now-c.last, 0), r.now-c.first) {
		m.goneAt, m.cause = r.now, by
	}
}

func (c *cohort) longestWait() string {
	return fields[slices.Index(c.waits[:], slices.Max(c.waits[:]))].Name
}

// waiting reports whether something that is watched may still go.
func (r *run) waiting() bool {
	return slices.ContainsFunc(r.cohorts, func(c *cohort) bool {
		return r.retains && !c.expired || r.compacts() && !c.deleteGone
	})
}

// finish marks what outlived the run.
func (r *run) finish() observation {
	o := &r.observed
	o.plan = r.plan
	if r.renewed {
		o.age.waitedFor = CleanupPolicy
	}
	for _, c := range slices.Backward(r.cohorts) {
		if !c.expired {
			o.age.never, o.age.cause = true, cause{waitedFor: CleanupPolicy}
		}
		if !c.valueGone {
			o.value.never, o.value.cause = true, cause{waitedFor: c.longestWait()}
		}
		if !c.deleteGone {
			o.tombstone.never, o.tombstone.cause = true, cause{waitedFor: c.longestWait()}
		}
	}
	return *o
}
