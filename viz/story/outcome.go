package story

import (
	"highwater/core/event"
	"highwater/core/why"
)

// outcomeKey returns the text for an event whose outcome differs from the one that its kind's
// sentence describes, or "" if that sentence applies.
func outcomeKey(e event.Event) string {
	failed := e.Code != 0
	switch {
	case e.Kind == event.Faulted:
		return faultKey(e.Why)
	case e.Kind == event.PollChanged && e.Why == why.ConsumerClosed:
		return "outcome.consumer-closed"
	case e.Kind == event.PollChanged && e.Why == why.ConsumerCrashed:
		return "outcome.consumer-crashed"
	case e.Kind == event.PollChanged && e.Why == why.ConsumerPaused:
		return "outcome.consumer-paused"
	case e.Kind == event.PollChanged && e.Why == why.ConsumerHung:
		return "outcome.consumer-hung"
	case e.Kind == event.PollChanged && e.Why == why.ConsumerResumed:
		return "outcome.consumer-resumed"
	case e.Kind == event.PositionReset && e.B > 0 && e.C > 0:
		return "outcome.deleted-and-skipped"
	case e.Kind == event.PositionReset && e.B > 0:
		return "outcome.deleted-unread"
	case e.Kind == event.PositionReset && e.C > 0:
		return "outcome.skipped"
	case e.Kind == event.Refused && e.Why == why.OffsetsUnstable:
		return "outcome.offsets-unstable"
	case e.Why == why.TrafficNeedsTransaction:
		return "outcome.traffic-in-transaction"
	case e.Kind == event.FileSettled &&
		(e.Why == why.FileSwapReplaced || e.Why == why.FileSwapFinished):
		return "outcome.swap-finished"
	case e.Kind == event.CleanStarted && e.From == e.To:
		return "outcome.clean-again"
	case e.Kind == event.BrokerDown && e.A == 1:
		return "outcome.killed"
	case e.Kind == event.BrokerUp && e.A == 0:
		return "outcome.recovered"
	case e.Kind == event.LeaderChanged && e.To <= 0:
		return "outcome.no-leader"
	case e.Kind == event.LeaderChanged && e.To == e.From:
		return "outcome.same-leader"
	case e.Kind == event.ISRChanged && e.A == 1:
		return "outcome.joined"
	case e.Kind == event.Registered && failed:
		return "outcome.not-registered"
	case e.Kind == event.LookedUp && e.To < 0:
		return "outcome.not-found"
	case e.Kind == event.Truncated && e.To > e.From:
		return "outcome.log-restarted"
	case e.Kind == event.Truncated && e.To == e.From:
		return "outcome.not-truncated"
	case e.Kind == event.Disconnected && e.Why == why.ConnNotMade:
		return "outcome.not-connected"
	case e.Kind == event.ClientDisconnected && e.Why == why.ConnectionRefused:
		return "outcome.not-connected"
	case e.Kind == event.Reassigned && e.B+e.C == 0:
		return "outcome.reassigned"
	case e.Kind == event.ClientTxnRetry && !failed:
		return "outcome.txn-request-waits"
	case e.Kind == event.TxnCallDone && failed:
		return "outcome.call-failed"
	case e.Kind == event.ClientEpoch && e.A < 0:
		return "outcome.no-producer-id"
	case e.Kind == event.SendDone && failed:
		return "outcome.send-failed"
	case e.Why == why.DoneNoResponse:
		return "outcome.unacknowledged"
	case e.Kind == event.SendDone && e.B < 0, e.Kind == event.ClientAcked && e.A < 0:
		return "outcome.no-offset"
	}
	return ""
}

func faultKey(reason why.Why) string {
	switch reason {
	case why.LinkCutByCommand:
		return "event.fault"
	case why.LinkHealed:
		return "outcome.healed"
	case why.DroppedByCommand:
		return "outcome.dropped"
	case why.ResponseDropPending:
		return "outcome.drop-pending"
	case why.DelayedByCommand:
		return "outcome.delayed"
	case why.ConnStalled:
		return "outcome.stalled"
	case why.FollowerDelayed:
		return "outcome.fetch-delayed"
	case why.FollowerSlowed:
		return "outcome.slowed"
	}
	return "outcome.broken"
}
