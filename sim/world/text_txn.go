package world

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/producer"
	"highwater/core/txn"
)

// States names the states between which an event tells that a transaction went: those of the
// coordinator (TransactionState) or of the client (TransactionManager.State).
func States(e event.Event) (was, is string) {
	switch e.Kind {
	case event.MirrorAsked:
		return "", mirror.Desired(e.To).String()
	case event.MirrorState, event.MirrorFenced:
		return mirror.State(e.From).String(), mirror.State(e.To).String()
	case event.TxnState:
		return txn.State(e.From).String(), txn.State(e.To).String()
	case event.ClientTxnState:
		return producer.TxnState(e.A).String(), producer.TxnState(e.B).String()
	}
	return "", ""
}

// Call names the transactional call that an event tells the end of.
func Call(e event.Event) string {
	if e.Kind != event.TxnCallDone {
		return ""
	}
	return producer.TxnOp(e.A).String()
}

// txnDetail prints what the numbers of an event about a transaction hold.
func (w *World) txnDetail(e event.Event) string {
	was, is := States(e)
	switch e.Kind {
	case event.TxnState:
		return fmt.Sprintf("%s -> %s pid=%d epoch=%d", was, is, e.A, e.B)
	case event.TxnLoaded:
		return fmt.Sprintf("partition=%d ids=%d", e.A, e.B)
	case event.ClientTxnState:
		return was + " -> " + is
	case event.ClientCoordinator:
		return w.Name(e.Peer)
	case event.ClientTxnAdded:
		return fmt.Sprintf("partitions=%d", e.B)
	case event.ClientTxnRetry:
		return fmt.Sprintf("%s in %s", api.RequestKind(e.A), api.Span(e.B)*api.Millisecond)
	case event.TxnCallDone:
		return Call(e)
	case event.OffsetCommitted:
		return fmt.Sprintf("position=%d", e.To)
	}
	return ""
}
