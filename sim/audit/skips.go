package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// Position is where a group reads a leader's log.
type Position struct {
	Cluster int
	Group   string
	api.TP
	Offset int64
	Log    *log.Log
	// End is the first offset that the consumer's isolation level hides.
	End int64
	// Read hands the records that the consumer would get to a function, until that returns false.
	Read func(from int64, take func(*record.Record) bool)
	// ReadCommitted is the consumer's isolation level.
	ReadCommitted bool
	// Sync says why MirrorMaker 2 has not moved the group past a record. It may be nil.
	Sync SyncLookup
}

func (at *Position) key() groupPartition { return groupPartition{at.Cluster, at.Group, at.TP} }

// resume is an offset of a group that no member committed, or that the group no longer has.
type resume struct {
	groupPartition
	offset int64
	cause  Cause
}

// ShouldResume notes why a group has lost its committed offset.
func (a *Audit) ShouldResume(cluster int, group string, tp api.TP, offset int64, cause Cause) {
	at := groupPartition{cluster, group, tp}
	a.resumes = slices.DeleteFunc(a.resumes, func(r resume) bool { return r.groupPartition == at })
	a.resumes = append(a.resumes, resume{at, offset, cause})
}

// OffsetReset notes that the operator has set a group's committed offset.
func (a *Audit) OffsetReset(cluster int, group string, tp api.TP, offset int64) {
	cause := Cause{Reason: offsetsReset}
	a.Rewound(group, tp, cause)
	a.ShouldResume(cluster, group, tp, offset, cause)
}

// Started counts what a group without a committed offset skips by beginning at a position. A group
// that is new to the topic skips nothing.
func (a *Audit) Started(now api.Time, at *Position) {
	cause, from := Cause{Reason: noOffset}, at.Offset
	p := a.progressOf(at.key())
	i := slices.IndexFunc(a.resumes, func(r resume) bool {
		return r.groupPartition == at.key() && r.cause.Reason == OffsetsExpired
	})
	switch {
	case i >= 0:
		cause, from = a.resumes[i].cause, a.resumes[i].offset
		a.resumes = slices.Delete(a.resumes, i, i+1)
		if at.Offset < from {
			a.Rewound(at.Group, at.TP, cause)
		}
	case p == nil && len(a.elsewhere(at.key())) > 0:
		cause = syncCause(at.Sync, a.elsewhere(at.key())[0].place(), noRecord, noRecord)
		cause.Reason = notSynced
	case p == nil:
		cause.Reason = a.appeared(at.key())
	case p.cluster != at.Cluster:
		cause.Reason = otherCluster
	}
	a.moved(now, at, from, cause)
}

// OutOfRange counts what a group skips when auto.offset.reset moves it from an invalid offset to a
// position. It returns how many of those records were deleted, and how many still exist.
func (a *Audit) OutOfRange(now api.Time, at *Position, from int64) (deleted, passed int64) {
	if from < at.Log.LogStart {
		return a.moved(now, at, from, Cause{Reason: resetToLatest})
	}
	return a.moved(now, at, from, Cause{Reason: beyondEnd})
}

// Seeked counts what an application skips by seeking to a position.
func (a *Audit) Seeked(now api.Time, at *Position, client string) {
	a.moved(now, at, at.Offset, Cause{Reason: Seeked, Client: client})
}

func (a *Audit) moved(now api.Time, at *Position, from int64, cause Cause) (deleted, passed int64) {
	p := a.begin(at.key(), at.Log, min(from, at.Offset))
	return a.countSkips(now, p, at, func(int64) Cause { return cause })
}

// Checked reports, cheaply, that Reached would find nothing new at a group's position.
func (a *Audit) Checked(cluster int, group string, tp api.TP, l *log.Log, offset int64) bool {
	p := a.progressOf(groupPartition{cluster, group, tp})
	if p == nil || p.cluster != cluster || offset != p.checked {
		return false
	}
	epoch, _ := l.Epochs.EpochAt(offset - 1)
	return epoch == int32(p.checkedEpoch) // the low half of an epochID
}

// Reached counts what a group skips by having a valid position, however it came by it.
func (a *Audit) Reached(now api.Time, at *Position) {
	p := a.begin(at.key(), at.Log, at.Offset)
	a.countSkips(now, p, at, func(offset int64) Cause {
		switch {
		case p.offsets.has(offset):
			return Cause{Reason: rewritten}
		case slices.ContainsFunc(a.resumes, func(r resume) bool {
			isOwnReset := r.group == at.Group && r.tp == at.TP && r.cause.Reason == offsetsReset
			return isOwnReset && offset < r.offset && r.offset == at.Offset
		}):
			return Cause{Reason: offsetsReset}
		case p.abandoned.has(offset):
			return p.abandonedFor
		}
		return Cause{Reason: committedAhead}
	})
}

// countSkips counts the records before a position that the group has not dealt with.
func (a *Audit) countSkips(now api.Time, p *progress, at *Position,
	causeOf func(offset int64) Cause) (deleted, passed int64) {
	l := at.Log
	p.readCommitted = at.ReadCommitted
	to := min(at.Offset, max(at.End, l.LogStart))
	epochBefore := func(offset int64) epochID {
		epoch, _ := l.Epochs.EpochAt(offset - 1)
		return a.epochID(at.Cluster, at.TP, epoch)
	}
	if epochBefore(p.checked) != p.checkedEpoch {
		p.checked = 0
	}
	if to <= p.checked {
		return 0, 0
	}
	a.noteHidden(p, at, to)
	before := a.Skipped
	gone := min(to, l.LogStart)
	if len(p.offsets.gaps(p.origin, gone)) > 0 {
		for _, x := range a.history(at.Cluster, at.TP).deletions {
			a.skipDeleted(now, p, min(x.to, gone), x.cause)
		}
		a.skipDeleted(now, p, gone, Cause{Reason: logStartMoved})
	}
	deleted = a.Skipped - before
	for _, r := range a.epochRanges(at.Cluster, at.TP, l, max(l.LogStart, p.checked), to) {
		for _, gap := range a.openIn(p, p.sinceOrigin(r)) {
			epoch, _ := l.Epochs.EpochAt(gap.from)
			at.Read(gap.from, func(x *record.Record) bool {
				if x.Offset < gap.to &&
					!a.settledElsewhere(p, Origin{Offset: x.Offset, Epoch: epoch}) {
					a.skipRecord(now, p, Describe(x, epoch), causeOf(x.Offset))
					p.settle(epochRange{interval{x.Offset, x.Offset + 1}, r.epoch})
				}
				return x.Offset+1 < gap.to
			})
			p.settle(epochRange{gap, r.epoch})
		}
	}
	p.checked, p.checkedEpoch = to, epochBefore(to)
	return deleted, a.Skipped - before - deleted
}

// openIn returns the parts of a range that are neither settled nor in a consumer's batch.
func (a *Audit) openIn(p *progress, r epochRange) []interval {
	covered := p.offsets
	if r.epoch != anyEpoch {
		covered = p.settledAt(r.epoch)
	}
	if len(covered.gaps(r.from, r.to)) == 0 {
		return nil
	}
	covered = slices.Clone(covered)
	for i := range a.fetches {
		f := &a.fetches[i]
		for _, held := range f.ranges {
			if (r.epoch == anyEpoch || r.epoch == held.epoch) && a.progressOf(f.key()) == p {
				covered.add(held.from, held.to)
			}
		}
	}
	return covered.gaps(r.from, r.to)
}

// openBelow returns the deleted records below an offset that a group has not dealt with anywhere.
func (a *Audit) openBelow(p *progress, to int64) []interval {
	gaps := a.openIn(p, epochRange{interval{p.origin, to}, anyEpoch})
	gaps = a.withRecords(p.cluster, p.tp, gaps, p.readCommitted)
	if len(a.elsewhere(p.groupPartition)) == 0 {
		return gaps
	}
	var open offsetSet
	for _, gap := range gaps {
		for offset := gap.from; offset < gap.to; offset++ {
			x := Origin{Offset: offset, Epoch: log.UndefinedEpoch}
			if !a.settledElsewhere(p, x) {
				open.add(offset, offset+1)
			}
		}
	}
	return open
}

// skipDeleted counts the records below an offset that went before a group got to them.
func (a *Audit) skipDeleted(now api.Time, p *progress, to int64, cause Cause) {
	cause.Group = p.group
	for _, gap := range a.openBelow(p, to) {
		p.offsets.add(gap.from, gap.to)
		a.report(Damage{Kind: Skipped, Cluster: p.cluster, TP: p.tp, Cause: cause, At: now,
			Count: gap.to - gap.from, From: gap.from, To: gap.to}, log.UndefinedEpoch,
			func(n int64) []Record { return a.lastWritten(p.cluster, p.tp, gap.from, n) })
	}
	for _, gap := range a.openIn(p, epochRange{interval{p.origin, to}, anyEpoch}) {
		p.offsets.add(gap.from, gap.to) // they held nothing that the group still needs
	}
}

func (a *Audit) skipRecord(now api.Time, p *progress, r Record, cause Cause) {
	cause.Group = p.group
	a.reportRecord(Skipped, p.place(), now, cause, r)
}
