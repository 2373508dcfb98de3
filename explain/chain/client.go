package chain

import (
	"highwater/core/event"
	"highwater/core/why"
)

// answer explains how a client takes an answer.
func (f *finder) answer(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.RetryError, why.RetryPredecessor, why.RetryReopened, why.RetryLost,
		why.RetryUnresolved, why.RetryStartUnknown, why.RetryDeleted, why.FailRetries,
		why.SplitTooLarge:
		return f.judged(e)
	case why.FailDefinite, why.FailBesideInvalid, why.FailSeveralInvalid:
		if e.Kind == event.SendDone {
			return f.of(event.ClientFailed, e.Node, e.From)
		}
		return f.judged(e)
	case why.RetryTimeout:
		if r, ok := f.judged(e); ok {
			return r, true
		}
		return f.here(func(x *event.Event) bool {
			return x.Kind == event.ClientTimeout && x.Node == e.Node
		})
	case why.RetryDisconnect:
		return f.here(func(x *event.Event) bool {
			return x.Kind == event.ClientDisconnected && x.Node == e.Node
		})
	case why.SequenceKept:
		return f.of(event.ClientRetry, e.Node, e.From)
	case why.DoneOffset, why.DoneDuplicate:
		if e.Kind == event.SendDone {
			return f.of(event.ClientAcked, e.Node, e.From)
		}
		return f.judged(e)
	}
	return Ref{}, false
}

// judged finds the broker's verdict that a client has just been told.
func (f *finder) judged(e *event.Event) (Ref, bool) {
	msg, ok := f.asked(e)
	if !ok {
		return Ref{}, false
	}
	return f.back(func(x *event.Event) bool {
		switch x.Kind {
		case event.Refused, event.Appended, event.Duplicate:
			return x.Msg == msg && samePart(x, e)
		}
		return false
	})
}

// deadline explains what delivery.timeout.ms led to.
func (f *finder) deadline(e *event.Event) (Ref, bool) {
	switch {
	case e.Why == why.FailDeadline && e.Kind == event.SendDone:
		return f.of(event.ClientFailed, e.Node, e.From)
	case e.Why == why.FailDeadline && e.Kind == event.ClientFailed,
		e.Kind == event.ClientUnresolved:
		return f.of(event.ClientExpired, e.Node, e.From)
	case e.Kind == event.ClientExpired:
		if r, ok := f.of(event.ClientRetry, e.Node, e.From); ok {
			return r, true
		}
		return f.lostFlight(e)
	case e.Kind == event.ClientResolved:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientUnresolved && x.Node == e.Node
		})
	case e.Why == why.LateAnswer:
		return f.of(event.ClientFailed, e.Node, e.From)
	}
	return Ref{}, false
}

// lostFlight finds the loss of the one request that carried a batch, or of its answer; or else why
// there was no connection to send it on.
func (f *finder) lostFlight(e *event.Event) (Ref, bool) {
	if _, ok := f.of(event.ClientDrained, e.Node, e.From); ok {
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Lost && samePart(x, e) &&
				(x.Node == e.Node || x.Peer == e.Node)
		})
	}
	return f.back(func(x *event.Event) bool {
		return x.Kind == event.Disconnected && x.Node == e.Node ||
			x.Kind == event.Faulted && x.Why == why.LinkCutByCommand && x.Node == e.Node
	})
}

// identity explains epochs and new sequences.
func (f *finder) identity(e *event.Event) (Ref, bool) {
	switch {
	case e.Kind == event.ClientBumpWanted && e.Why == why.BumpUnresolved:
		if r, ok := f.tried(e); ok {
			return r, true
		}
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientUnresolved && x.Node == e.Node
		})
	case e.Kind == event.ClientBumpWanted:
		return f.tried(e)
	case e.Why == why.EpochRaised, e.Why == why.EpochExhausted:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientBumpWanted && x.Node == e.Node
		})
	case e.Why == why.PartitionRestarts:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientEpoch && x.Node == e.Node
		})
	case e.Why == why.ForgetSequences:
		return f.of(event.ClientFailed, e.Node, e.From)
	}
	return Ref{}, false
}

// tried finds what became of a batch just before.
func (f *finder) tried(e *event.Event) (Ref, bool) {
	return f.here(func(x *event.Event) bool {
		return (x.Kind == event.ClientRetry || x.Kind == event.ClientFailed) && x.Node == e.Node &&
			x.From == e.From
	})
}

// waiting explains why a batch is not sent.
func (f *finder) waiting(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.HoldBackoff:
		return f.of(event.ClientRetry, e.Node, e.From)
	case why.HoldLowerSequence:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientRetry && x.Node == e.Node && samePart(x, e)
		})
	case why.HoldUnresolved:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientUnresolved && x.Node == e.Node
		})
	case why.HoldNoLeader:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LeaderChanged && samePart(x, e)
		})
	case why.HoldConnection:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Disconnected && x.Node == e.Node ||
				x.Kind == event.Faulted && x.Why == why.LinkCutByCommand &&
					(x.Node == e.Node || x.Peer == e.Node)
		})
	case why.HoldOldEpoch:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientEpoch && x.Node == e.Node
		})
	}
	return Ref{}, false
}
