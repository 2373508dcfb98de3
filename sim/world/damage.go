package world

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/core/txn"
	"highwater/sim/audit"
	"highwater/text/sorting"
)

// Damage is records of one partition that suffered the same damage for the same cause. Its Kind is
// "lost", "duplicated", "reordered", "skipped", "reread", "resurrected" or "blocked".
type Damage = audit.Damage

// DamagedRecord is one of the records of a Damage.
type DamagedRecord = audit.Record

// DamagedRun is consecutive records that suffered the same damage.
type DamagedRun = audit.Run

// DamagedRuns returns exactly which records of a partition were damaged, in all clusters, oldest
// first. Their counts add up to the Counters. Blocked records, which recover, are only in Damage.
func (w *World) DamagedRuns(tp api.TP) []DamagedRun { return w.observed.audit.Runs(tp) }

// How long a transaction is open before the records behind it count as blocked.
const (
	blockedWithReader = 3 * api.Second // if a read_committed consumer subscribes to the topic
	blockedAfter      = 10 * api.Second
)

// Damage returns which records were damaged and why, oldest first: the latest 64 entries, each with
// its first 16 records. Counters has the exact totals. An entry grows while more records follow
// within 30 seconds. Blocked records are listed only while they are blocked.
func (w *World) Damage() []Damage {
	list := w.observed.audit.Damage()
	for cluster := range w.Clusters {
		for t, topic := range w.Clusters[cluster].Image().Topics {
			for p := 0; p < len(topic.Parts) && !topic.Internal(); p++ {
				if d, ok := w.blocked(cluster, api.TP{Topic: int32(t), Partition: int32(p)}); ok {
					list = append(list, d)
				}
			}
		}
	}
	sorting.Stable(list, func(a, b Damage) int { return cmp.Compare(a.At, b.At) })
	return list
}

// Records reads a log as a consumer does, from an offset or else from the log's start.
func Records(l *log.Log, readCommitted bool, from int64) audit.Reader {
	return func(take func(*record.Record, int32)) {
		Poll(l, readCommitted, max(from, l.LogStart), func(r *record.Record) bool {
			epoch, _ := l.Epochs.EpochAt(r.Offset)
			take(r, epoch)
			return true
		})
	}
}

// blocked returns the records from a partition's last stable offset up to its high watermark.
func (w *World) blocked(cluster int, tp api.TP) (d Damage, ok bool) {
	r := w.Clusters[cluster].LeaderReplica(tp.Topic, tp.Partition)
	if r == nil || r.Log.LastStableOffset() == r.Log.HW || r.Log.Producers.Open() == nil {
		return d, false
	}
	l, open := r.Log, r.Log.Producers.Open()
	d = Damage{Kind: audit.Blocked, Cluster: cluster, TP: tp,
		From: max(open.TxnFirstOffset, l.LogStart), To: l.HW}
	wait := blockedAfter
	if slices.ContainsFunc(w.Members, func(m Member) bool {
		return m.Cluster == cluster && m.Topic == tp.Topic && m.Config.ReadCommitted
	}) {
		wait = blockedWithReader
	}
	for i := max(l.SegmentIndex(d.From), 0); i < len(l.Segments); i++ {
		s := &l.Segments[i]
		for j := s.Find(d.From); j < len(s.Batches) && s.Batches[j].BaseOffset < d.To; j++ {
			if b := &s.Batches[j]; !b.Control() {
				d.At = cmp.Or(d.At, api.FromMS(b.MaxTimestamp).Add(wait))
				d.Count += int64(b.Count)
			}
		}
	}
	if d.Count == 0 || d.At > w.Now {
		return d, false
	}
	Poll(l, false, d.From, func(r *record.Record) bool {
		epoch, _ := l.Epochs.EpochAt(r.Offset)
		held := audit.Describe(r, epoch)
		held.At, held.Related = d.At, open.TxnFirstOffset
		d.Records = append(d.Records, held)
		return len(d.Records) < audit.MaxRecords
	})
	d.Cause = w.transactionCause(cluster, open)
	isCopy := r.Mirror != nil && r.Mirror.State != mirror.Stopped
	for source := range w.Clusters { // a copied transaction has its coordinator there
		if isCopy && d.Cause.Reason == audit.NoMarker {
			d.Cause = w.transactionCause(source, open)
		}
	}
	return d, len(d.Records) > 0
}

// transactionCause names the producer of a partition's open transaction, and what will end it.
func (w *World) transactionCause(cluster int, open *log.Producer) audit.Cause {
	for _, t := range w.transactions(cluster) {
		if t.ProducerID == open.ID && (t.State == txn.Ongoing ||
			t.State == txn.PrepareAbort || t.State == txn.PrepareCommit) {
			return audit.Cause{Reason: audit.OpenTransaction, Client: w.producerWith(t.ID, open),
				Config: "transaction.timeout.ms", Value: itoa(int64(t.TimeoutMS))}
		}
	}
	return audit.Cause{Reason: audit.NoMarker}
}

// producerWith names the producer that has an open transaction: the one with its epoch, or else the
// only one with its transactional ID. Otherwise it returns that ID.
func (w *World) producerWith(transactionalID string, open *log.Producer) string {
	var names []string
	for _, p := range w.Producers {
		if p.Client.Config.TransactionalID != transactionalID {
			continue
		}
		if p.Client.ProducerID == (api.PIDEpoch{PID: open.ID, Epoch: open.Epoch}) {
			return p.Client.Name
		}
		names = append(names, p.Client.Name)
	}
	if len(names) == 1 {
		return names[0]
	}
	return transactionalID
}
