package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/ledger"
	"highwater/core/record"
	"highwater/core/why"
)

// Debts lists the records that producers with keep= have taken for a member's topic, and for which
// its ledger has no result.
func (w *World) Debts(m *Member) (debts []ledger.Debt) {
	for _, p := range w.Producers {
		for i := range p.Sends.List {
			send := &p.Sends.List[i]
			if p.Cluster != m.Cluster || send.TP.Topic != m.Topic || !m.Results.Lacks(send) {
				continue
			}
			debt, id := ledger.Debt{Send: send}, send.ID
			isOwn := func(r ledger.Result) bool { return r.ID == id }
			if !send.IsOpen() && !slices.ContainsFunc(m.Results.InWork, isOwn) {
				isWritten, isAhead := w.findAhead(m, id)
				debt.IsWritten, debt.IsMissed = isWritten, !isAhead && !w.isInFlight(id)
			}
			debts = append(debts, debt)
		}
	}
	return debts
}

// findAhead reports whether some replica has a record, and whether it lies where a member or its
// next process has yet to read.
func (w *World) findAhead(m *Member, id ledger.ID) (isWritten, isAhead bool) {
	c := &w.Clusters[m.Cluster]
	for part := int32(0); c.Partition(m.Topic, part) != nil; part++ {
		for _, b := range c.Brokers {
			r := b.Replica(m.Topic, part)
			if r == nil {
				continue
			}
			for _, segment := range r.Log.Segments {
				for i := range segment.Batches {
					if offset, found := offsetIn(&segment.Batches[i], id); found {
						isWritten = true
						isAhead = isAhead || offset >= w.nextRead(m, part)
					}
				}
			}
		}
	}
	return isWritten, isAhead
}

// nextRead is a member's position, or else its group's committed offset, or else -1.
func (w *World) nextRead(m *Member, partition int32) int64 {
	for _, p := range m.Owned {
		if p.Partition == partition && p.Offset >= 0 {
			return m.NextRead(&p)
		}
	}
	for _, o := range w.Group(m.Cluster, m.Group).Offsets {
		if o.TP == m.TP(partition) {
			return o.Committed
		}
	}
	return -1
}

// isInFlight reports whether a request carries a record. It may have outlived its producer.
func (w *World) isInFlight(id ledger.ID) bool {
	for _, m := range w.Net.Messages {
		if m.Request.Kind != api.Produce || m.Answer || m.Lost != why.None {
			continue
		}
		for i := range m.Request.Parts {
			if _, found := offsetIn(&m.Request.Parts[i].Data, id); found {
				return true
			}
		}
	}
	return false
}

func offsetIn(batch *record.Batch, id ledger.ID) (offset int64, found bool) {
	records, _ := batch.Records() // a damaged batch delivers none
	for _, r := range slices.Backward(records) {
		if ledger.IDOf(&r) == id {
			return r.Offset, true
		}
	}
	return 0, false
}
