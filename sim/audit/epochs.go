package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// clusterEpochs separates the epochs of different clusters in an epochID.
const clusterEpochs = 1 << 32

// epochID is a leader epoch and the cluster that wrote its records. After a failover, two clusters
// can use the same epoch for different records.
type epochID int64

const (
	noEpoch          = epochID(log.UndefinedEpoch)
	anyEpoch epochID = -2 // stands for the epoch of deleted records
)

// epochRange is the offsets of one epoch.
type epochRange struct {
	interval
	epoch epochID
}

// WroteIn notes that an application has written to a cluster in a leader epoch.
func (a *Audit) WroteIn(cluster int, tp api.TP, epoch int32) {
	h, n := a.history(cluster, tp), int64(epoch)
	if !h.ownEpochs.has(n) {
		h.ownEpochs = slices.Clone(h.ownEpochs)
		h.ownEpochs.add(n, n+1)
	}
}

// copiedEpoch notes that a mirror has appended records of an epoch. If both clusters have written
// in one of that number, the target has truncated its own, and the number now means the source's.
func (a *Audit) copiedEpoch(source int, target Place, epoch int32) {
	n := int64(epoch)
	owns := func(cluster int) bool { return a.pastOf(cluster, target.TP).ownEpochs.has(n) }
	if !owns(target.Cluster) || !owns(source) {
		return
	}
	h := a.history(target.Cluster, target.TP)
	var kept offsetSet
	for _, own := range h.ownEpochs {
		kept = append(kept, offsetSet{{n, n + 1}}.gaps(own.from, own.to)...)
	}
	h.ownEpochs = kept
}

// epochID identifies an epoch of a cluster's log, which may have been copied from another cluster.
func (a *Audit) epochID(cluster int, tp api.TP, epoch int32) epochID {
	writer := 0
	for i := range a.histories {
		h := &a.histories[i]
		if h.tp == tp && h.ownEpochs.has(int64(epoch)) {
			writer = h.cluster
			if writer == cluster {
				break
			}
		}
	}
	return epochID(writer)*clusterEpochs + epochID(epoch)
}

// epochRanges divides some offsets of a cluster's log by epoch.
func (a *Audit) epochRanges(cluster int, tp api.TP, l *log.Log,
	from, to int64) (ranges []epochRange) {
	for i := len(l.Epochs.Entries) - 1; from < to; i-- {
		r := epochRange{interval{from, to}, noEpoch}
		if i >= 0 {
			r.from = max(from, l.Epochs.Entries[i].StartOffset)
			r.epoch = a.epochID(cluster, tp, l.Epochs.Entries[i].Epoch)
		}
		if r.from < r.to {
			ranges = append(ranges, r)
			to = r.from
		}
	}
	slices.Reverse(ranges)
	return ranges
}
