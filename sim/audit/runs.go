package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Run is consecutive records of one leader epoch that suffered the same damage. Unlike a Damage, it
// says exactly which records those are, and it is never forgotten.
type Run struct {
	Kind    Kind
	Cluster int
	// From and To are -1 for records that reached no log. Epoch is log.UndefinedEpoch for records
	// that were deleted before they were found.
	Range
	Count int64
	// Broker is the replica that has resurrected records, and 0 for other damage.
	Broker api.NodeID
	// Fetcher is the consumer that has fetched skipped records and ended, or empty.
	Fetcher string
	// Records are set for lost records, which a log may no longer have. They must not be changed.
	Records []Record
	// Origin is the cluster that had the lost records. After a failover, Cluster never got them.
	Origin int

	// mirrored is set if other clusters have the same offsets and leader epochs.
	mirrored bool
	previous *Run // clones share the immutable list
}

// addRun remembers the records that d counts.
func (a *Audit) addRun(d *Damage, epoch int32, records func(room int64) []Record) {
	run := Run{Kind: d.Kind, Cluster: d.Cluster, Count: d.Count, previous: a.latestRun,
		Range: Range{TP: d.TP, From: d.From, To: d.To, Epoch: epoch}}
	switch d.Kind {
	case Lost:
		run.Records, run.Origin = records(d.Count), d.Cluster
		if d.Cause.Reason == failover {
			run.Origin = d.Cause.Broker.Cluster()
		}
	case Resurrected:
		run.Broker = d.Cause.Broker
	case Skipped:
		if d.Cause.Reason == Crashed || d.Cause.Reason == earlyCommit {
			run.Fetcher = d.Cause.Client
		}
	}
	if last := a.latestRun; last != nil && run.continues(last) {
		run.From = last.From
		run.Count += last.Count
		run.previous = last.previous
	}
	a.latestRun = &run
}

func (r *Run) continues(last *Run) bool {
	sameLog := r.Cluster == last.Cluster && r.TP == last.TP && r.Broker == last.Broker
	isAlike := r.Kind == last.Kind && r.Epoch == last.Epoch && r.Fetcher == last.Fetcher
	return sameLog && isAlike && r.Kind != Lost && r.From == last.To
}

// Runs returns the damaged records of a partition in all clusters, oldest first.
func (a *Audit) Runs(tp api.TP) (list []Run) {
	for r := a.latestRun; r != nil; r = r.previous {
		if r.TP == tp {
			run := *r
			run.mirrored = a.isMirrored(tp.Topic)
			run.previous = nil
			list = append(list, run)
		}
	}
	slices.Reverse(list)
	return list
}

// Covers reports whether the record that a broker's log has at an offset, or had there before its
// start moved, belongs to the run. Another record that has taken the offset does not.
func (r *Run) Covers(broker api.NodeID, l *log.Log, offset int64) bool {
	switch {
	case offset < r.From || offset >= min(r.To, l.EndOffset),
		r.Broker != 0 && r.Broker != broker,
		r.Cluster != broker.Cluster() && !r.mirrored:
		return false
	case offset < l.LogStart:
		return r.Kind != Lost
	}
	epoch, _ := l.Epochs.EpochAt(offset)
	return r.Epoch == log.UndefinedEpoch || r.Epoch == epoch
}
