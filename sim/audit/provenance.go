package audit

import "highwater/core/record"

// RecordRun is the records from one offset up to another, which have the same history.
type RecordRun struct {
	From, To int64
	// Site is the cluster that first took them.
	Site int
	// Only is set if no other cluster has them.
	Only bool
	// SourceOffset is where MirrorMaker 2 found the first one, or -1 if it has not copied them.
	SourceOffset int64
	// Duplicate is set if the log had them already when MirrorMaker 2 brought them.
	Duplicate bool
}

// RecordRuns divides a log from an offset on, leaving out markers and gaps.
func (a *Audit) RecordRuns(here Side, others []Side, from int64) (runs []RecordRun) {
	var parts []interval
	for _, there := range others {
		parts = append(parts, a.shared(here, there)...)
	}
	shared := union(parts)
	from = max(from, here.Log.LogStart)
	for b := range batchesIn(here.Log, from, here.Log.EndOffset) {
		eachOffset(b, func(offset int64) {
			if offset < from {
				return
			}
			next := RecordRun{From: offset, To: offset + 1, Only: !shared.has(offset)}
			a.trace(&next, here.Place, Origin{Offset: offset, Epoch: b.LeaderEpoch})
			if last := len(runs) - 1; last >= 0 && runs[last].following() == next {
				runs[last].To++
			} else {
				runs = append(runs, next)
			}
		})
	}
	return runs
}

// following is the one record that would continue a run.
func (r RecordRun) following() RecordRun {
	if r.SourceOffset >= 0 {
		r.SourceOffset += r.To - r.From
	}
	r.From, r.To = r.To, r.To+1
	return r
}

// eachOffset visits the offsets of a batch's data records.
func eachOffset(b *record.Batch, visit func(int64)) {
	switch {
	case b.Control():
	case int64(b.Count) == b.LastOffset()-b.BaseOffset+1:
		for offset := b.BaseOffset; offset <= b.LastOffset(); offset++ {
			visit(offset)
		}
	default:
		for _, r := range decode(b.Bytes) {
			visit(r.Offset)
		}
	}
}

// trace fills in where the record of a run has come from.
func (a *Audit) trace(into *RecordRun, at Place, x Origin) {
	into.SourceOffset = -1
	cluster := at.Cluster
	switch r, run := a.arrival(at, x); {
	case run == nil:
	case r.translates:
		into.Site = run.firstSite
		into.SourceOffset = run.source.From + x.Offset - run.target.From
		into.Duplicate = run.repeated
		return
	default: // a third cluster may have written in an epoch of the same number
		cluster = r.source.Cluster
	}
	into.Site = int(a.epochID(cluster, at.TP, x.Epoch) / clusterEpochs)
}

// arrival finds the copying that brought a record, or nil if a client wrote it there.
func (a *Audit) arrival(at Place, x Origin) (*route, *copyRun) {
	for i := range a.routes {
		r := &a.routes[i]
		for run := r.latest; r.target == at && run != nil; run = run.previous {
			if t := run.target; t.Epoch == x.Epoch && t.From <= x.Offset && x.Offset < t.To {
				return r, run
			}
		}
	}
	return nil, nil
}

// firstSite is the cluster that first took a record which MirrorMaker 2 reads.
func (a *Audit) firstSite(source Place, x Origin) int {
	if r, run := a.arrival(source, x); run != nil && r.translates {
		return run.firstSite
	}
	return source.Cluster
}
