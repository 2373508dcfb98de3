package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Pass is the latest one of a replica's cleaner. At is 0 before the first.
type Pass struct {
	At api.Time
	// Removed counts the records that it has removed, and Tombstones the expired ones among them.
	Removed, Tombstones int64

	broker  api.NodeID
	tp      api.TP
	offsets [MaxRecords]int64 // of the last records that it has removed
	history removals
}

// removals are the last offsets that any pass has removed from a replica, in a ring.
type removals struct {
	offsets [removalsKept]int64
	count   int
}

const removalsKept = 32

// Offsets lists the last MaxRecords records that the pass has removed, in no order.
func (p *Pass) Offsets() []int64 { return p.offsets[:min(p.Removed, MaxRecords)] }

func (a *Audit) passOf(broker api.NodeID, tp api.TP) *Pass {
	for i := range a.passes {
		if p := &a.passes[i]; p.broker == broker && p.tp == tp {
			return p
		}
	}
	return nil
}

// PassStarted notes that a cleaner has begun a pass.
func (a *Audit) PassStarted(now api.Time, broker api.NodeID, tp api.TP) {
	pass := Pass{At: now, broker: broker, tp: tp}
	if earlier := a.passOf(broker, tp); earlier != nil {
		pass.history = earlier.history
		*earlier = pass
	} else {
		a.passes = append(a.passes, pass)
	}
}

// Cleaned notes a record that the latest pass has removed. They come in the order of the log.
func (a *Audit) Cleaned(broker api.NodeID, tp api.TP, offset int64, isExpiredTombstone bool) {
	if !isExpiredTombstone { // a group that comes too late for one has missed a delete
		a.history(broker.Cluster(), tp).noteCompacted(offset)
	}
	p := a.passOf(broker, tp)
	if p == nil {
		return
	}
	p.offsets[p.Removed%MaxRecords] = offset
	p.Removed++
	p.history.offsets[p.history.count%removalsKept] = offset
	p.history.count++
	if !isExpiredTombstone {
		return
	}
	p.Tombstones++
	if p.Tombstones > 1 { // the first one is the oldest
		return
	}
	if w := a.writeAt(broker.Cluster(), tp, offset); w != nil {
		h := a.history(broker.Cluster(), tp)
		life := api.Span(p.At - api.FromMS(parse(w.Data).MaxTimestamp))
		h.longestTombstone = max(h.longestTombstone, life)
	}
}

// RaisedMTRO notes a replica's new limit for tombstones.
func (a *Audit) RaisedMTRO(cluster int, tp api.TP, mtro int64) {
	h := a.history(cluster, tp)
	h.highestMTRO = max(h.highestMTRO, mtro)
}

// Cleanup is what retention and compaction have done to a replica.
type Cleanup struct {
	Pass Pass
	// LongestTombstone is the greatest age at which any replica has removed an expired tombstone.
	LongestTombstone api.Span
	// HighestMTRO is the highest that any replica has had, or 0. It stays true when a broker that
	// restarts forgets it.
	HighestMTRO int64

	audit   *Audit
	cluster int
	tp      api.TP
	log     *log.Log
	read    Reader
}

// CleanupOf takes a replica's log, and a reader of it.
func (a *Audit) CleanupOf(broker api.NodeID, tp api.TP, l *log.Log, read Reader) Cleanup {
	c := Cleanup{audit: a, cluster: broker.Cluster(), tp: tp, log: l, read: read}
	if p := a.passOf(broker, tp); p != nil {
		c.Pass = *p
	}
	h := a.pastOf(c.cluster, tp)
	c.LongestTombstone, c.HighestMTRO = h.longestTombstone, h.highestMTRO
	return c
}

// Written returns what a producer has written at an offset, even if no log has it any more.
func (c Cleanup) Written(offset int64) (r Record, known bool) {
	if w := c.audit.writeAt(c.cluster, c.tp, offset); w != nil {
		return w.records(offset, 1)[0], true
	}
	return r, false
}

// HasRemoved reports whether an offset is before the log's start, or among the last that the
// replica's own cleaner has removed. A gap that it has copied from the leader is neither.
func (c Cleanup) HasRemoved(offset int64) bool {
	removed := c.Pass.history
	return offset < c.log.LogStart ||
		slices.Contains(removed.offsets[:min(removed.count, removalsKept)], offset)
}

// Forgotten lists the last values of the keys that nobody has deleted, and that now lie before the
// log start offset, oldest first.
func (c Cleanup) Forgotten() (list []Record) {
	if c.log.LogStart == 0 {
		return nil
	}
	seen := map[string]bool{}
	for _, w := range slices.Backward(c.audit.writesIn(c.tp, 0, c.log.EndOffset)) {
		for i, r := range slices.Backward(decode(w.Data)) {
			if w.Cluster != c.cluster || r.Key == nil || seen[string(r.Key)] {
				continue
			}
			seen[string(r.Key)] = true
			r.Offset = w.From + int64(i)
			if r.Value != nil && r.Offset < c.log.LogStart {
				list = append(list, Describe(&r, w.Epoch))
			}
		}
	}
	slices.Reverse(list)
	return list
}

// Revived lists the deleted values that a consumer would get from the replica, because that has
// gone past their tombstones without receiving them. Related is the tombstone's offset.
func (c Cleanup) Revived() (list []Record) {
	if c.LongestTombstone == 0 {
		return nil
	}
	return c.deletedBefore(c.log.LastStableOffset())
}

// DeletedAmong lists the values in a consumer's table whose tombstones lie before its position.
func (a *Audit) DeletedAmong(cluster int, tp api.TP, table Reader, position int64) []Record {
	return Cleanup{audit: a, cluster: cluster, tp: tp, read: table}.deletedBefore(position)
}

func (c Cleanup) deletedBefore(end int64) []Record {
	return slices.DeleteFunc(c.audit.deleted(c.tp, lastValues(c.read)), func(r Record) bool {
		last, _ := c.Written(r.Related) // a later leader may have replaced the tombstone
		return r.Related >= end || !last.Tombstone
	})
}
