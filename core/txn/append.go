package txn

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// then is what follows when a record is in the log.
type then uint8

const (
	thenAnswer   then = iota // the caller is answered
	thenMark                 // the caller is answered and markers go out
	thenComplete             // the transaction is over
	thenForget               // the transactional id is forgotten
)

// pending is a record given out, and what it is for.
type pending struct {
	request
	id        AppendID
	txn       string
	partition int32
	epoch     int32
	values    Values
	then      then
	fence     bool
	again     bool // to be given out once more with RunOnce: the last try failed
	why       why.Why
}

// append is TransactionStateManager.appendTransactionToLog.
func (c *Coordinator) append(
	s *Shard, m *Metadata, v Values, p pending, reason why.Why, e *Effects,
) {
	p.txn, p.partition, p.epoch, p.values, p.why = m.ID, s.Partition, s.Epoch, v, reason
	e.note(Note{Kind: NotePrepared, From: m.State, To: v.State, Why: reason})
	c.put(p, e)
}

// put gives a record out under a new name.
func (c *Coordinator) put(p pending, e *Effects) {
	p.id, p.again = c.NextAppend, false
	c.NextAppend++
	c.Appends = append(c.Appends, p)
	a := Append{ID: p.id, Partition: p.partition, Epoch: p.epoch, Key: EncodeKey(p.txn)}
	a.Entry = p.values.entry(p.txn, c.Topics)
	if c.Config.PersistProducerIDs {
		a.Entry.PrevProducerID, a.Entry.NextProducerID = p.values.PrevID, p.values.NextID
	}
	if p.then != thenForget {
		a.Value = EncodeValue(&a.Entry)
	}
	e.Appends = append(e.Appends, a)
}

// OnAppended tells that a record has been replicated, or why it has not.
func (c *Coordinator) OnAppended(now api.Time, id AppendID, code errcode.Code) Effects {
	var e Effects
	i := slices.IndexFunc(c.Appends, func(p pending) bool { return p.id == id && !p.again })
	if i < 0 {
		return e // it was given out before the partition was lost
	}
	p := c.Appends[i]
	c.Appends = slices.Delete(c.Appends, i, i+1)
	s := c.Shard(p.partition)
	if s == nil || s.Epoch != p.epoch {
		p.refuse(errcode.NotCoordinator, why.TxnNotCoordinator, &e)
		return e
	}
	m := s.txn(p.txn)
	if code = appendError(code); code != errcode.None {
		c.notAppended(now, m, p, code, &e)
		return e
	}
	from := m.State
	if p.then == thenForget {
		s.drop(p.txn)
	} else {
		m.becomes(p.values)
	}
	e.note(Note{Kind: NoteState, From: from, To: p.values.State,
		A: p.values.ProducerID, B: int64(p.values.Epoch), Why: p.why})
	switch p.then {
	case thenAnswer:
		p.answer(errcode.None, api.PIDEpoch{PID: m.ProducerID, Epoch: m.Epoch}, why.TxnDone, &e)
	case thenMark:
		c.endWritten(now, s, m, p, &e)
	}
	return e
}

// appendError is the translation in TransactionStateManager.appendTransactionToLog.
func appendError(code errcode.Code) errcode.Code {
	switch code {
	case errcode.UnknownTopicOrPartition, errcode.NotEnoughReplicas,
		errcode.NotEnoughReplicasAfterAppend, errcode.RequestTimedOut:
		return errcode.CoordinatorNotAvailable
	case errcode.NotLeaderOrFollower, errcode.KafkaStorageError:
		return errcode.NotCoordinator
	case errcode.MessageTooLarge, errcode.RecordListTooLarge:
		return errcode.UnknownServerError
	}
	return code
}

// notAppended takes a change of state back. Only Complete… is tried again, since the markers are
// written (TransactionMarkerChannelManager.tryAppendToLog); a fence remembers that it failed.
func (c *Coordinator) notAppended(
	now api.Time, m *Metadata, p pending, code errcode.Code, e *Effects,
) {
	if p.then == thenComplete && code == errcode.CoordinatorNotAvailable {
		p.again = true
		c.Appends = append(c.Appends, p)
		c.RetryAt = min(c.RetryAt, now+retryMarkersMS*millisecond)
		return
	}
	m.Pending = NoState
	m.FailedBid = m.FailedBid || p.fence
	p.refuse(code, why.TxnAppendFailed, e)
}

// endWritten answers as soon as the outcome is in the log, before the markers are written. A new
// instance that fenced the old one is sent away once more.
func (c *Coordinator) endWritten(now api.Time, s *Shard, m *Metadata, p pending, e *Effects) {
	if p.fence {
		p.refuse(errcode.ConcurrentTransactions, why.TxnCompleting, e)
	} else {
		p.answer(errcode.None, p.values.given(), why.TxnDone, e)
	}
	c.mark(now, s, m, e)
}
