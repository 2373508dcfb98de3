package producer

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/tests/support/tally"
)

// txnErrors are answers that coordinators and leaders may give.
var txnErrors = []errcode.Code{
	errcode.None, errcode.None, errcode.None, errcode.None, errcode.NotCoordinator,
	errcode.CoordinatorLoadInProgress, errcode.ConcurrentTransactions,
	errcode.TransactionAbortable, errcode.UnknownProducerID, errcode.InvalidTxnState,
	errcode.OutOfOrderSequenceNumber, errcode.NotEnoughReplicas, errcode.InvalidRecord,
	errcode.InvalidProducerEpoch, errcode.RequestTimedOut, errcode.MessageTooLarge,
	errcode.TopicAuthorizationFailed, errcode.DuplicateSequenceNumber,
}

// stumbling is a transactional client to which anything may happen. Its broker is honest about
// one thing only: what it has acknowledged it has written.
type stumbling struct {
	*txnRig
	written map[number]SendID
}

func (r *stumbling) step(t *rapid.T) {
	switch rapid.IntRange(0, 9).Draw(t, "action") {
	case 0, 1:
		r.write(int32(rapid.IntRange(0, 1).Draw(t, "partition")))
	case 2, 3:
		ops := []TxnOp{InitTransactions, BeginTransaction, BeginTransaction, CommitTransaction,
			AbortTransaction, SendOffsetsToTransaction}
		r.do(rapid.SampledFrom(ops).Draw(t, "op"))
	case 4, 5, 6:
		if len(r.wire) > 0 {
			r.reply(t, rapid.SampledFrom(txnErrors).Draw(t, "code"))
		}
	case 7, 8:
		r.wait(rapid.Int64Range(0, 700).Draw(t, "ms"))
	case 9:
		node := int32(rapid.IntRange(1, 2).Draw(t, "node"))
		if n, _ := r.c.Node(node); n.Link == connection.Connected {
			r.cut(node)
		}
	}
}

func (r *stumbling) cut(node int32) {
	var rest []api.Request
	for _, q := range r.wire {
		if q.Node != node {
			rest = append(rest, q)
		}
	}
	r.wire = rest
	r.eat(r.c.OnDisconnect(r.now, node))
	r.turn()
}

// reply answers the oldest request, and holds what is acknowledged to the rule that a number
// belongs to one record for ever.
func (r *stumbling) reply(t *rapid.T, code errcode.Code) {
	if code == errcode.None {
		for _, part := range r.wire[0].Parts {
			h := part.Data.Header
			b := r.c.Batch(part.Batch)
			if b == nil || b.Reopened || b.Final != Pending {
				continue
			}
			seq := h.BaseSequence
			for _, s := range b.Records {
				n := number{part.TP, api.PIDEpoch{PID: h.ProducerID, Epoch: h.ProducerEpoch}, seq}
				if was, ok := r.written[n]; ok && was != s.Send {
					t.Fatalf("%+v was record %d, is now %d", n, was, s.Send)
				}
				r.written[n] = s.Send
				seq = record.IncrementSequence(seq, 1)
			}
		}
	}
	r.say(code)
}

// deadEnd names the states that Kafka's client never leaves although they are not fatal:
// initTransactions timed out and then failed, or a transaction's end has no request left.
func deadEnd(x *Txn) bool {
	if x.Transition.Op == InitTransactions {
		return x.State == AbortableError
	}
	return x.Transition.Op == NoTxnOp && len(x.Queue) == 0 &&
		(x.State == Initializing || x.State == AbortingTransaction)
}

// recover is what an application does after errors: it repeats what timed out, and aborts.
func (r *stumbling) recover(t *rapid.T) {
	for range 2000 {
		x := &r.c.Txn
		switch {
		case len(r.wire) > 0:
			r.reply(t, errcode.None)
		case x.Call.Op != NoTxnOp || x.InFlight != 0 || x.Waiting:
			r.now = max(r.c.Wake(r.now), r.now+1)
			require.NotEqual(t, api.Never, r.now, "asleep in %s", x.State)
			r.turn()
		case x.State == FatalError || x.State == Ready && x.Transition.Op == NoTxnOp || deadEnd(x):
			return
		case x.Transition.Op != NoTxnOp:
			r.do(x.Transition.Op)
		case x.State == Uninitialized:
			r.do(InitTransactions)
		default:
			r.do(AbortTransaction)
		}
	}
	t.Fatalf("neither ready nor fatal: %+v", r.c.Txn)
}

// TestTheApplicationFindsItsWay: whatever goes wrong, it gets to READY, FATAL_ERROR or one of
// Kafka's dead ends by legal steps, and every send and call has one outcome.
func TestTheApplicationFindsItsWay(t *testing.T) {
	ready := tally.AtLeast(t, 30, "producers that recovered")
	rapid.Check(t, func(rt *rapid.T) {
		r := &stumbling{written: map[number]SendID{}, txnRig: newTxnRig(t,
			int16(rapid.IntRange(1, 2).Draw(rt, "version")), "delivery.timeout.ms=3000",
			"request.timeout.ms=1000", "max.block.ms=2000", "linger.ms=5", "batch.size=120")}
		r.do(InitTransactions)
		for range rapid.IntRange(1, 60).Draw(rt, "steps") {
			r.step(rt)
			if rapid.IntRange(0, 9).Draw(rt, "upgrade") == 0 {
				r.version = 2
				r.c.LearnTransactionVersion(2)
			}
		}
		r.recover(rt)
		seen := map[TxnCallID]bool{}
		for _, o := range r.calls {
			require.False(rt, seen[o.Call], "call %d has two outcomes", o.Call)
			seen[o.Call] = true
		}
		require.Len(rt, seen, int(r.c.Txn.NextCall))
		if ready.If(r.c.Txn.State == Ready) {
			// Only the records of refused sends may be left, for the next transaction.
			require.Zero(rt, r.c.Pending())
			var held int64
			for _, b := range r.c.Batches {
				require.Equal(rt, Pending, b.Final)
				held += b.Memory
			}
			require.Equal(rt, held, r.c.BufferUsed)
			require.Len(rt, r.outcomes, int(r.c.NextSend-1))
		}
	})
}

// TestTransactionalClonesGoTheirOwnWay: what is done to a client is not seen in its clone.
func TestTransactionalClonesGoTheirOwnWay(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		r := &stumbling{written: map[number]SendID{},
			txnRig: openRig(t, int16(rapid.IntRange(1, 2).Draw(rt, "version")), "linger.ms=5")}
		for range rapid.IntRange(1, 30).Draw(rt, "steps") {
			r.step(rt)
		}
		before, copied := r.c.Clone(), r.c.Clone()
		for range 10 {
			r.step(rt)
		}
		require.Equal(rt, before, copied)
	})
}
