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
			next.Site, next.SourceOffset = a.firstSite(here.Place,
				Origin{Offset: offset, Epoch: b.LeaderEpoch})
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

func (a *Audit) firstSite(at Place, x Origin) (site int, sourceOffset int64) {
	writerFor := func(cluster int) int {
		return int(a.epochID(cluster, at.TP, x.Epoch) / clusterEpochs)
	}
	for i := range a.routes {
		r := &a.routes[i]
		for run := r.latest; r.target == at && run != nil; run = run.previous {
			switch t := run.target; {
			case t.Epoch != x.Epoch || x.Offset < t.From || x.Offset >= t.To:
			case r.translates:
				return r.source.Cluster, run.source.From + x.Offset - t.From
			default: // a third cluster may have written in an epoch of the same number
				return writerFor(r.source.Cluster), -1
			}
		}
	}
	return writerFor(at.Cluster), -1
}
