package audit

import (
	"slices"
	"strconv"

	"highwater/core/api"
)

// maxFacts is how many facts of each kind a partition's history keeps.
const maxFacts = 32

// history is what has happened to a partition of one cluster, as far as it can explain damage.
type history struct {
	cluster   int
	tp        api.TP
	commits   []Commit
	elections []election
	diskLoss  []DiskLoss
	deletions []deletion
	// served are the epochs of the committed records, by offset. They outlive retention.
	served []Range
	// ownEpochs are the leader epochs in which applications wrote here. Clones share them.
	ownEpochs offsetSet
	// tombstoneRetention is delete.retention.ms when a tombstone last expired, or empty.
	tombstoneRetention string
	tombstonesGoneTo   int64 // the offset after the last one that has expired
	longestTombstone   api.Span
	highestMTRO        int64
	markers, compacted *unseen
}

// Commit is records that a leader's high watermark passed.
type Commit struct {
	From, To int64
	// Epoch is the leader's epoch, and EpochStart its first offset.
	Epoch      int32
	EpochStart int64
	// Alone is set if the ISR was only the leader. Replicas is the replication factor.
	Alone            bool
	Replicas, MinISR int
}

// election is an unclean election.
type election struct {
	at     api.Time
	epoch  int32
	leader api.NodeID
	reason Reason
}

// DiskLoss is the end of a log that a broker lost while it was down.
type DiskLoss struct {
	Broker   api.NodeID
	From, To int64
	// Epoch is the partition's leader epoch at that time.
	Epoch int32
	Wiped bool
}

// deletion moved the log start offset.
type deletion struct {
	to    int64
	cause Cause
}

// pastOf is a history for a query, which must change nothing.
func (a *Audit) pastOf(cluster int, tp api.TP) *history {
	for i := range a.histories {
		if h := &a.histories[i]; h.cluster == cluster && h.tp == tp {
			return h
		}
	}
	return &noHistory
}

var noHistory history

func (a *Audit) history(cluster int, tp api.TP) *history {
	if h := a.pastOf(cluster, tp); h != &noHistory {
		return h
	}
	a.histories = append(a.histories, history{cluster: cluster, tp: tp})
	return &a.histories[len(a.histories)-1]
}

// remember appends to a list that clones may share, and drops the oldest fact of a full one.
func remember[T any](list []T, fact T) []T {
	return append(slices.Clip(list[max(len(list)-maxFacts+1, 0):]), fact)
}

// Committed notes that a leader has raised its high watermark.
func (a *Audit) Committed(cluster int, tp api.TP, c Commit) {
	h := a.history(cluster, tp)
	if n := len(h.commits); n > 0 {
		longer := c
		longer.From, longer.To = h.commits[n-1].From, c.From
		if longer == h.commits[n-1] {
			h.commits[n-1].To = c.To
			return
		}
	}
	h.commits = remember(h.commits, c)
}

// ElectedUncleanly notes the election of a replica that was neither in the ISR nor in the ELR.
func (a *Audit) ElectedUncleanly(now api.Time, tp api.TP, leader api.NodeID, epoch int32,
	lastKnown bool) {
	h, reason := a.history(leader.Cluster(), tp), uncleanByConfig
	if lastKnown {
		reason = lastKnownLeader
	}
	h.elections = remember(h.elections, election{now, epoch, leader, reason})
}

// ElectionForced notes that the operator asked for the unclean election that has just been held.
func (a *Audit) ElectionForced(now api.Time, cluster int, tp api.TP) {
	h := a.history(cluster, tp)
	if last := len(h.elections) - 1; last >= 0 && h.elections[last].at == now &&
		h.elections[last].reason == uncleanByConfig {
		forced := h.elections[last]
		forced.reason = uncleanForced
		h.elections = remember(h.elections[:last], forced)
	}
}

// LostFromDisk notes a power loss or a deleted directory.
func (a *Audit) LostFromDisk(tp api.TP, loss DiskLoss) {
	h := a.history(loss.Broker.Cluster(), tp)
	h.diskLoss = remember(h.diskLoss, loss)
}

// Deleted notes that a replica has deleted the records below an offset.
func (a *Audit) Deleted(cluster int, tp api.TP, to int64, cause Cause) {
	h := a.history(cluster, tp)
	kept := h.deletions
	if last := len(kept) - 1; last >= 0 && to <= kept[last].to {
		return
	} else if last >= 0 && kept[last].cause == cause {
		kept = kept[:last]
	}
	h.deletions = remember(kept, deletion{to, cause})
}

// commitOf returns how a write was first committed, or nil.
func (h *history) commitOf(w *Write) *Commit {
	for i := range h.commits {
		c := &h.commits[i]
		isInRange := c.From <= w.From && w.From < c.To
		isInherited := c.Epoch > w.Epoch && w.From < c.EpochStart
		if isInRange && (c.Epoch == w.Epoch || isInherited) {
			return c
		}
	}
	return nil
}

// diskLossOf returns how a broker lost a write from its disk, or "".
func (h *history) diskLossOf(broker api.NodeID, w *Write) string {
	for _, loss := range slices.Backward(h.diskLoss) {
		if loss.Broker == broker && loss.Epoch >= w.Epoch && loss.From < w.To && w.From < loss.To {
			if loss.Wiped {
				return "wiped"
			}
			return "power"
		}
	}
	return ""
}

// lossCause explains why a leader of the same cluster lacks a write.
func (h *history) lossCause(w *Write, leader api.NodeID) Cause {
	c := Cause{Broker: w.Broker, Leader: leader, Disk: h.diskLossOf(leader, w)}
	commit := h.commitOf(w)
	forgotten := len(h.commits) == maxFacts && w.Epoch < h.commits[0].Epoch
	if commit == nil && !forgotten && w.Acks >= 0 {
		c.Reason, c.Client = notReplicated, w.Producer
		if c.Disk != "" {
			c.Reason = notFlushed
		} else if w.Deposed {
			c.Reason = staleLeader
		}
		return c
	}
	if commit != nil && commit.Alone {
		c.Config, c.Value = "min.insync.replicas", strconv.Itoa(commit.MinISR)
		if commit.Replicas == 1 {
			c.Config, c.Value = "replication.factor", "1"
		}
		if c.Disk != "" && leader == w.Broker {
			c.Reason = onlyCopy
			return c
		}
	}
	c.Reason = electedAfterLoss
	for _, e := range h.elections {
		if e.epoch > w.Epoch {
			c.Reason, c.Leader, c.Disk = e.reason, e.leader, h.diskLossOf(e.leader, w)
		}
	}
	if c.Config == "" { // who wrote them does not matter
		c.Broker = 0
	}
	return c
}
