package audit

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/log"
)

// Fetch is the records of one partition that a poll has returned.
type Fetch struct {
	Consumer
	api.TP
	From, To int64
	// The application takes PerRecord for each of the Records, in their order, from Start on.
	// Records is empty if it takes no time.
	Records   []Record
	Start     api.Time
	PerRecord api.Span

	ranges []epochRange
	// endedFor is set when the consumer's process has ended, at endedAt.
	endedFor Reason
	endedAt  api.Time
}

func (f *Fetch) key() groupPartition { return groupPartition{f.Cluster, f.Group, f.TP} }

// unprocessed returns the records that the application has not finished by a time.
func (f *Fetch) unprocessed(now api.Time) []Record {
	done := int64(api.Span(max(now-f.Start, 0)) / f.PerRecord)
	return f.Records[min(done, int64(len(f.Records))):]
}

// Fetched notes that a consumer has read from a position that the audit knows.
func (a *Audit) Fetched(f Fetch, l *log.Log) {
	last := a.reader(&f.Consumer, f.TP)
	last.Consumer = f.Consumer
	// A member that was removed from its group may read on beside the new owner.
	mayOverlap := last.cause.Reason == SessionExpired || last.cause.Reason == LateRejoin
	if !mayOverlap && !a.hasReceived(f.key(), l, f.To) {
		last.cause = Cause{}
	}
	f.ranges = a.epochRanges(f.Cluster, f.TP, l, f.From, f.To)
	if len(f.Records) > 0 {
		a.fetches = append(a.fetches, f)
	} else {
		a.processed(&f, f.To)
	}
}

// processed settles the offsets of a fetch up to one.
func (a *Audit) processed(f *Fetch, to int64) {
	p := a.progressOf(f.key())
	for _, r := range f.ranges {
		r.to = min(r.to, to)
		p.settle(r)
	}
}

// Ended notes that a member's process has ended. Only a crash leaves records unprocessed.
func (a *Audit) Ended(now api.Time, member api.NodeID, crashed bool) {
	a.noteEnd(member, crashed)
	if !crashed {
		return
	}
	for i := range a.fetches {
		f := &a.fetches[i]
		if f.ID != member || f.endedFor != "" {
			continue
		}
		f.endedFor, f.endedAt = Crashed, now
		if f.CommitsEarly {
			f.endedFor = earlyCommit
		}
	}
}

// FindAbandoned settles the fetches that are over. Records that a consumer left unprocessed count
// as skipped if the group's committed offset is past them.
func (a *Audit) FindAbandoned(now api.Time,
	committed func(cluster int, group string, tp api.TP) int64) {
	var abandoned []Fetch
	a.fetches = slices.DeleteFunc(a.fetches, func(f Fetch) bool {
		until := now
		if f.endedFor != "" {
			until = f.endedAt
		}
		left := f.unprocessed(until)
		switch {
		case len(left) == 0:
			a.processed(&f, f.To)
		case f.endedFor != "":
			a.processed(&f, left[0].Offset)
			abandoned = append(abandoned, f)
		default:
			return false
		}
		return true
	})
	for i := range abandoned {
		f := &abandoned[i]
		a.abandon(now, f, committed(f.Cluster, f.Group, f.TP))
	}
}

func (a *Audit) abandon(now api.Time, f *Fetch, committed int64) {
	p := a.progressOf(f.key())
	left := f.unprocessed(f.endedAt)
	p.checked = 0
	p.abandonedFor = Cause{Reason: f.endedFor, Client: f.Name}
	p.abandoned.add(left[0].Offset, f.To)
	for _, x := range left {
		r := epochRange{interval{x.Offset, x.Offset + 1}, a.epochID(f.Cluster, f.TP, x.Epoch)}
		if x.Offset < committed && len(a.openIn(p, r)) > 0 {
			a.skipRecord(now, p, x, p.abandonedFor)
			p.settle(r)
		}
	}
	for _, r := range f.ranges { // markers and the like, which would count once they are deleted
		p.offsets.add(r.from, min(r.to, committed))
	}
}

// Unprocessed counts the records below an offset that a group's members have fetched and are still
// to process.
func (a *Audit) Unprocessed(now api.Time, cluster int, group string, tp api.TP,
	below int64) (n int64) {
	for i := range a.fetches {
		f := &a.fetches[i]
		if f.key() == (groupPartition{cluster, group, tp}) {
			left := f.unprocessed(now)
			n += int64(sort.Search(len(left), func(j int) bool { return left[j].Offset >= below }))
		}
	}
	return n
}
