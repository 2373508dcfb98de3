package audit

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/text/sorting"
)

// Side is a partition with the log that stands for it. Log is nil if the cluster has none.
type Side struct {
	Place
	Log *log.Log
}

// Surplus is the records that one log has and another lacks, without markers and aborted records.
type Surplus struct {
	Records int64
	// Uncommitted of them are above the high watermark. Promised ones were reported as written, and
	// do not count as lost.
	Uncommitted, Promised int64
	// Displaced of them are at offsets below the end of the other log.
	Displaced int64
	// Since is the timestamp of the first one.
	Since api.Time
	// First is where that one is.
	First Origin
}

// Surplus compares two logs. What the other has deleted by retention or compaction, it does not
// lack.
func (a *Audit) Surplus(here, there Side) (s Surplus) {
	l := here.Log
	if l == nil {
		return s
	}
	gaps := a.shared(here, there).gaps(l.LogStart, l.EndOffset)
	if len(gaps) == 0 {
		return s
	}
	promised, txns := a.promised(here), abortedIn(l)
	for _, gap := range gaps {
		for b := range batchesIn(l, gap.from, gap.to) {
			n := recordsOf(b, gap.from, gap.to)
			if n == 0 || b.Control() || txns.has(b) {
				continue
			}
			if s.Records == 0 {
				s.Since = api.FromMS(b.MaxTimestamp)
				s.First = Origin{Offset: max(b.BaseOffset, gap.from), Epoch: b.LeaderEpoch}
			}
			s.Records += n
			if there.Log != nil && b.LastOffset() < there.Log.EndOffset {
				s.Displaced += n
			}
			if b.BaseOffset >= l.HW {
				s.Uncommitted += n
			}
			if promised.has(b.LastOffset()) {
				s.Promised += n
			}
		}
	}
	return s
}

// Uncopied lists the offsets of the records that Surplus counts.
func (a *Audit) Uncopied(here, there Side) (offsets []int64) {
	l := here.Log
	txns := abortedIn(l)
	for _, gap := range a.shared(here, there).gaps(l.LogStart, l.EndOffset) {
		for b := range batchesIn(l, gap.from, gap.to) {
			for at := max(b.BaseOffset, gap.from); at <= min(b.LastOffset(), gap.to-1) &&
				!b.Control() && !txns.has(b); at++ {
				offsets = append(offsets, at)
			}
		}
	}
	return offsets
}

// Stranded lists those that are Promised.
func (a *Audit) Stranded(here, there Side) []int64 {
	promised := a.promised(here)
	return slices.DeleteFunc(a.Uncopied(here, there),
		func(offset int64) bool { return !promised.has(offset) })
}

// shared returns the offsets of one log whose records the other has, or had until they expired.
func (a *Audit) shared(here, there Side) offsetSet {
	if there.Log == nil {
		return nil
	}
	var parts []interval
	txns := abortedIn(there.Log)
	// A mirror's run spans whole transactions, and its copy of a record stays a copy when a
	// failover aborts that.
	mirrored := here.TP == there.TP && a.isMirrored(here.Topic)
	copiedThere := !mirrored && a.copies(here.Place, there.Place)
	a.pairs(here.Place, there.Place, func(own, other Range) {
		if !copiedThere || !txns.at(other.From) {
			kept := min(own.keptTo(here.Log)-own.From, other.keptTo(there.Log)-other.From)
			parts = append(parts, interval{own.From, own.From + kept})
		}
	})
	return union(parts)
}

func union(parts []interval) (set offsetSet) {
	sorting.Stable(parts, func(x, y interval) int { return cmp.Compare(x.from, y.from) })
	for _, x := range parts {
		set.add(x.from, x.to)
	}
	return set
}

// promised returns the offsets of a log whose records were reported as written, and are not lost.
func (a *Audit) promised(here Side) offsetSet {
	var parts []interval
	for i := range a.written {
		r := &a.written[i]
		if r.TP == here.TP && (r.origin == here.Cluster || r.cluster == here.Cluster) {
			parts = append(parts, interval{r.From, r.keptTo(here.Log)})
		}
	}
	return union(parts)
}

// WasCopied reports whether a record has ever been copied between two partitions. With
// log.UndefinedEpoch, any record at its offset counts.
func (a *Audit) WasCopied(source, target Place, x Origin) bool {
	return a.twins(source, target, x) != nil
}

// CopiedEnd is the offset after the highest one that has been copied between two partitions.
func (a *Audit) CopiedEnd(source, target Place) int64 {
	if r := a.routeOf(source, target); r != nil {
		return r.sourceEnd
	}
	return 0
}

// Repeated counts the records of a log that are a further copy of one of a source's.
func (a *Audit) Repeated(source Place, target Side) (n int64) {
	r, l := a.routeOf(source, target.Place), target.Log
	if r == nil || l == nil {
		return 0
	}
	for run := r.latest; run != nil; run = run.previous {
		if !run.repeated || abortedIn(l).at(run.target.From) {
			continue
		}
		from, to := max(run.target.From, l.LogStart), run.target.keptTo(l)
		for b := range batchesIn(l, from, to) {
			n += recordsOf(b, from, to)
		}
	}
	return n
}

// Damaged counts the records of some partitions that have suffered a kind of damage.
func (a *Audit) Damaged(kind Kind, places ...Place) (n int64) {
	for r := a.latestRun; r != nil; r = r.previous {
		if r.Kind == kind && slices.Contains(places, Place{Cluster: r.Cluster, TP: r.TP}) {
			n += r.Count
		}
	}
	return n
}

// HasWritten reports whether any process of a producer has written to a topic, in any cluster.
func (a *Audit) HasWritten(producer api.NodeID, topic int32) bool {
	return slices.ContainsFunc(a.streams, func(s stream) bool {
		return s.producer == producer && s.tp.Topic == topic && s.latest != nil
	})
}
