package txn

import (
	"fmt"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/text/sorting"
)

// Metadata is what the coordinator holds for one transactional id (TransactionMetadata).
type Metadata struct {
	ID        string
	Pending   State // where an append in flight leads; NoState when there is none
	FailedBid bool  // hasFailedEpochFence: a fence raised the epoch and could not be written
	Values
}

// Values is the part of the metadata that a change of state replaces as a whole
// (TxnTransitMetadata).
type Values struct {
	State         State
	ProducerID    int64
	PrevID        int64 // producer id before the last change; see Config.PersistProducerIDs
	NextID        int64 // producer id after Complete…, when the epochs are used up
	Epoch         int16
	LastEpoch     int16 // the epoch before the last raise of the same producer; -1 after a fence
	TimeoutMS     int32
	Partitions    []api.TP // ordered
	StartMS       int64    // when the first partition was added; -1 in Empty
	UpdateMS      int64
	ClientVersion int16 // transaction version of the client that made the change
}

// exhausted is TransactionMetadata.isEpochExhausted: the last epoch is kept for a fence.
func exhausted(epoch int16) bool { return epoch >= math.MaxInt16-1 }

// bumps tells whether a transaction version raises the epoch at the end of each transaction.
func bumps(version int16) bool { return version >= 2 }

// prepare is TransactionMetadata.prepareTransitionTo: the change becomes pending.
func (m *Metadata) prepare(to State, v Values) Values {
	if m.Pending != NoState || !m.State.MayBecome(to) {
		panic(fmt.Sprintf("txn: %s: from %s (pending %s) to %s", m.ID, m.State, m.Pending, to))
	}
	v.State, v.PrevID = to, m.ProducerID
	m.Pending = to
	return v
}

// becomes is TransactionMetadata.completeTransitionTo: the record is in the log. A TV1 fence that
// could not be written has left its raised epoch behind, so an epoch may also stay.
func (m *Metadata) becomes(v Values) {
	same := v.ProducerID == m.ProducerID
	if m.Pending != v.State || same && v.Epoch < m.Epoch {
		panic(fmt.Sprintf("txn: %s: pending %s becomes %s", m.ID, m.Pending, v.State))
	}
	m.Values, m.Pending = v, NoState
}

// prepareFence is prepareFenceProducerEpoch; it gives the epoch that the abort is to have. The
// epoch is not raised again when a fence before could not be written, nor beyond the largest.
func (m *Metadata) prepareFence() int16 {
	m.prepare(PrepareEpochFence, m.Values)
	if m.FailedBid || m.Epoch == math.MaxInt16 {
		return m.Epoch
	}
	return m.Epoch + 1
}

// prepareEmpty is the part common to both ways into Empty.
func (m *Metadata) prepareEmpty(v Values, timeoutMS int32, nowMS int64) Values {
	v.TimeoutMS, v.Partitions, v.StartMS, v.UpdateMS = timeoutMS, nil, -1, nowMS
	return m.prepare(Empty, v)
}

// prepareIncrement is prepareIncrementProducerEpoch: false means PRODUCER_FENCED. expected is the
// epoch that the producer says it has, NoProducerEpoch when it says none.
func (m *Metadata) prepareIncrement(timeoutMS int32, expected int16, nowMS int64) (Values, bool) {
	v := m.Values
	switch {
	case expected == api.NoProducerEpoch:
		v.Epoch, v.LastEpoch = m.Epoch+1, api.NoProducerEpoch
	case m.Epoch == api.NoProducerEpoch || expected == m.Epoch:
		v.Epoch, v.LastEpoch = m.Epoch+1, m.Epoch
	case expected == m.LastEpoch:
		// The answer to a call that was carried out got lost: it is given again.
	default:
		return v, false
	}
	return m.prepareEmpty(v, timeoutMS, nowMS), true
}

// prepareRotation is prepareProducerIdRotation.
func (m *Metadata) prepareRotation(pid int64, timeoutMS int32, keepLast bool, nowMS int64) Values {
	v := m.Values
	v.ProducerID, v.Epoch, v.LastEpoch = pid, 0, api.NoProducerEpoch
	if keepLast {
		v.LastEpoch = m.Epoch
	}
	return m.prepareEmpty(v, timeoutMS, nowMS)
}

// prepareAdd is prepareAddPartitions.
func (m *Metadata) prepareAdd(parts []api.TP, version int16, nowMS int64) Values {
	v := m.Values
	if m.State.Resting() {
		v.StartMS = nowMS
	}
	v.Partitions = slices.Concat(m.Partitions, parts)
	sorting.Stable(v.Partitions, api.TP.Compare)
	v.Partitions = slices.Compact(v.Partitions)
	v.UpdateMS, v.ClientVersion = nowMS, version
	return m.prepare(Ongoing, v)
}

// prepareEnd is prepareAbortOrCommit. With transaction version 2 the markers have a higher epoch
// than the data (KIP-890 part 2); next is the producer id to go on with when epochs are used up.
func (m *Metadata) prepareEnd(to State, version int16, next, nowMS int64) Values {
	v := m.Values
	if bumps(version) {
		if m.Epoch != math.MaxInt16 || to != PrepareAbort {
			v.Epoch = m.Epoch + 1
		}
		v.LastEpoch = m.Epoch
	}
	if m.State != Ongoing {
		v.StartMS = nowMS // an abort of nothing has no start of its own
	}
	v.NextID, v.UpdateMS, v.ClientVersion = next, nowMS, version
	return m.prepare(to, v)
}

// prepareComplete is prepareComplete: all markers are written.
func (m *Metadata) prepareComplete(nowMS int64) Values {
	m.FailedBid = false
	v, to := m.Values, CompleteAbort
	if m.State == PrepareCommit {
		to = CompleteCommit
	}
	if bumps(m.ClientVersion) && m.NextID != api.NoProducerID {
		v.ProducerID, v.Epoch = m.NextID, 0
	}
	v.NextID, v.Partitions, v.UpdateMS = api.NoProducerID, nil, nowMS
	return m.prepare(to, v)
}

// entry is the record of a change (TransactionLog.valueToBytes).
func (v *Values) entry(id string, topics []string) Entry {
	return Entry{TransactionalID: id, ProducerID: v.ProducerID, ProducerEpoch: v.Epoch,
		TimeoutMS: v.TimeoutMS, State: v.State, Partitions: named(topics, v.Partitions),
		UpdateMS: v.UpdateMS, StartMS: v.StartMS, PrevProducerID: api.NoProducerID,
		NextProducerID: api.NoProducerID, NextProducerEpoch: api.NoProducerEpoch,
		ClientVersion: v.ClientVersion}
}

// restored is the metadata that a record gives (TransactionLog.readTxnRecordValue). The epoch
// before the last raise is not in the log.
func restored(e *Entry, topics []string) Metadata {
	return Metadata{ID: e.TransactionalID, Pending: NoState, Values: Values{State: e.State,
		ProducerID: e.ProducerID, PrevID: e.PrevProducerID, NextID: e.NextProducerID,
		Epoch: e.ProducerEpoch, LastEpoch: api.NoProducerEpoch, TimeoutMS: e.TimeoutMS,
		Partitions: numbered(topics, e.Partitions), StartMS: e.StartMS, UpdateMS: e.UpdateMS,
		ClientVersion: e.ClientVersion}}
}

func newMetadata(id string, pid int64, timeoutMS int32, nowMS int64) Metadata {
	return Metadata{ID: id, Pending: NoState, Values: Values{State: Empty, ProducerID: pid,
		PrevID: api.NoProducerID, NextID: api.NoProducerID, Epoch: api.NoProducerEpoch,
		LastEpoch: api.NoProducerEpoch, TimeoutMS: timeoutMS, StartMS: -1, UpdateMS: nowMS}}
}
