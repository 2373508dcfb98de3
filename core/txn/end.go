package txn

import (
	"math"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// ask is a wish to end a transaction: of a client, of a new instance, or of the clock.
type ask struct {
	request
	id      string
	who     api.PIDEpoch
	commit  bool
	version int16 // transaction version
	fence   bool  // the pending state is PrepareEpochFence
	why     why.Why
}

// fence aborts the open transaction with a raised epoch: prepareFenceProducerEpoch and
// endTransaction with isFromClient = false.
func (c *Coordinator) fence(
	now api.Time, s *Shard, m *Metadata, q request, reason why.Why, e *Effects,
) {
	epoch := m.prepareFence()
	c.endIn(now, s, m, &ask{request: q, id: m.ID, why: reason, version: m.ClientVersion,
		who: api.PIDEpoch{PID: m.ProducerID, Epoch: epoch}, fence: true}, e)
}

// end is TransactionCoordinator.handleEndTransaction.
func (c *Coordinator) end(now api.Time, a *ask, e *Effects) {
	if a.id == "" {
		a.refuse(errcode.InvalidRequest, why.TxnInvalid, e)
		return
	}
	s, code, reason := c.lookup(a.id)
	if s == nil {
		a.refuse(code, reason, e)
		return
	}
	m := s.txn(a.id)
	if m == nil {
		a.refuse(errcode.InvalidProducerIDMapping, why.TxnForeignPID, e)
		return
	}
	if bumps(a.version) {
		c.endV2(now, s, m, a, e)
		return
	}
	switch {
	case m.ProducerID != a.who.PID:
		a.refuse(errcode.InvalidProducerIDMapping, why.TxnForeignPID, e)
	case m.Epoch != a.who.Epoch:
		a.refuse(errcode.ProducerFenced, why.TxnFenced, e)
	case m.Pending != NoState:
		a.refuse(errcode.ConcurrentTransactions, why.TxnPending, e)
	case m.State == Ongoing:
		c.endIn(now, s, m, a, e)
	case m.State == prepared(a.commit):
		a.refuse(errcode.ConcurrentTransactions, why.TxnCompleting, e)
	case m.State == completed(a.commit):
		a.answer(errcode.None, a.who, why.TxnAlreadyDone, e)
	default:
		a.refuse(errcode.InvalidTxnState, why.TxnStateForbids, e)
	}
}

func prepared(commit bool) State {
	if commit {
		return PrepareCommit
	}
	return PrepareAbort
}

func completed(commit bool) State {
	if commit {
		return CompleteCommit
	}
	return CompleteAbort
}

// endV2 is TransactionCoordinator.endTransaction with transaction version 2 (KIP-890 part 2).
// There an equal epoch means the next end, and an epoch one lower a repeated one.
func (c *Coordinator) endV2(now api.Time, s *Shard, m *Metadata, a *ask, e *Effects) {
	rotated := a.who.PID == m.PrevID && a.who.Epoch == math.MaxInt16-1 && m.Epoch == 0
	current := a.who.Epoch == m.Epoch && a.who.PID == m.ProducerID
	again := rotated || int32(m.Epoch) == int32(a.who.Epoch)+1
	valid := current
	switch {
	case m.State.Preparing():
		valid = again && !rotated
	case m.State == CompleteCommit || m.State == CompleteAbort:
		valid = current || again
	}
	switch {
	case m.Pending != NoState:
		a.refuse(errcode.ConcurrentTransactions, why.TxnPending, e)
	case m.ProducerID != a.who.PID && !rotated:
		a.refuse(errcode.InvalidProducerIDMapping, why.TxnForeignPID, e)
	case !valid:
		a.refuse(errcode.ProducerFenced, why.TxnFenced, e)
	case m.State == Ongoing:
		c.endIn(now, s, m, a, e)
	case m.State == prepared(a.commit):
		a.refuse(errcode.ConcurrentTransactions, why.TxnCompleting, e)
	case m.State == completed(a.commit) && again:
		id := api.PIDEpoch{PID: m.ProducerID, Epoch: m.Epoch}
		a.answer(errcode.None, id, why.TxnAlreadyDone, e)
	case m.State.Resting() && !a.commit && !again:
		// An abort of a transaction without partitions is allowed, and raises the epoch too.
		c.endIn(now, s, m, a, e)
	default:
		a.refuse(errcode.InvalidTxnState, why.TxnStateForbids, e)
	}
}

// endIn begins the end of a transaction: the outcome is written down first.
func (c *Coordinator) endIn(now api.Time, s *Shard, m *Metadata, a *ask, e *Effects) {
	next := api.NoProducerID
	if bumps(a.version) && !a.fence && exhausted(m.Epoch) {
		var ok bool
		if next, ok = c.pid(e); !ok {
			a.refuse(errcode.CoordinatorLoadInProgress, why.TxnNoProducerIDs, e)
			return
		}
	}
	if a.fence {
		m.Pending = NoState
		if !bumps(a.version) {
			// With version 1 the epoch is raised here, and stays so if the append fails.
			m.Epoch, m.LastEpoch = a.who.Epoch, api.NoProducerEpoch
		}
	}
	v := m.prepareEnd(prepared(a.commit), a.version, next, now.MS())
	c.append(s, m, v, pending{request: a.request, then: thenMark, fence: a.fence}, a.why, e)
}

// given is the identity that a client goes on with after the end of its transaction.
func (v *Values) given() api.PIDEpoch {
	if bumps(v.ClientVersion) && v.NextID != api.NoProducerID {
		return api.PIDEpoch{PID: v.NextID}
	}
	return api.PIDEpoch{PID: v.ProducerID, Epoch: v.Epoch}
}
