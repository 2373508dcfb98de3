package world

import (
	"fmt"

	"highwater/core/event"
	"highwater/sim/network"

	"highwater/core/api"
)

// clientDetail prints what From, To and A to C of a client's event hold.
func (w *World) clientDetail(e event.Event) string {
	batch := fmt.Sprintf("B%d", e.From)
	switch e.Kind {
	case event.ClientAppended:
		return fmt.Sprintf("%s send=%d records=%d %d B", batch, e.A, e.B, e.C)
	case event.ClientBatchFull:
		return fmt.Sprintf("%s records=%d %d B", batch, e.A, e.B)
	case event.ClientBlocked:
		return fmt.Sprintf("send=%d", e.A)
	case event.ClientPartition:
		return fmt.Sprintf("after %d B", e.A)
	case event.ClientDrained:
		return fmt.Sprintf("%s seq=%d records=%d attempts=%d", batch, e.A, e.B, e.C)
	case event.ClientAcked:
		return fmt.Sprintf("%s offset=%d seq=%d", batch, e.A, e.B)
	case event.ClientRetry:
		return fmt.Sprintf("%s place=%d in %s attempts=%d", batch, e.A,
			api.Span(e.B)*api.Millisecond, e.C)
	case event.ClientFailed:
		return fmt.Sprintf("%s seq=%d attempts=%d", batch, e.A, e.B)
	case event.ClientSplit:
		return fmt.Sprintf("%s pieces=%d", batch, e.A)
	case event.ClientExpired:
		return fmt.Sprintf("%s age=%s", batch, api.Span(e.A)*api.Millisecond)
	case event.ClientBumpWanted:
		return fmt.Sprintf("%s seq=%d acked=%d", batch, e.A, e.B)
	case event.ClientRewritten:
		return fmt.Sprintf("%s seq=%d was %d epoch=%d", batch, e.A, e.B, e.C)
	case event.ClientMuted, event.ClientLate:
		return batch
	case event.SendDone:
		return fmt.Sprintf("send=%d offset=%d", e.A, e.B)
	default:
		return w.clientState(e)
	}
}

// clientState is the detail of events that are not about a batch.
func (w *World) clientState(e event.Event) string {
	switch e.Kind {
	case event.ClientUnresolved:
		return fmt.Sprintf("next=%d", e.A)
	case event.ClientResolved:
		return fmt.Sprintf("next=%d acked=%d", e.A, e.B)
	case event.ClientEpoch:
		return fmt.Sprintf("pid=%d epoch=%d was %d", e.A, e.B, e.C)
	case event.ClientConnecting, event.ClientConnected:
		return w.Name(e.Peer)
	case event.ClientDisconnected:
		return fmt.Sprintf("%s requests=%d", w.Name(e.Peer), e.A)
	case event.ClientTimeout:
		return fmt.Sprintf(
			"%s request=%d age=%s",
			w.Name(e.Peer),
			e.A,
			api.Span(e.B)*api.Millisecond,
		)
	case event.ClientMetadata:
		return fmt.Sprintf("changed=%d", e.A)
	default:
		return ""
	}
}

// message says what a message carries: its API, whether it is the answer, its sequences.
func (w *World) message(e event.Event) string {
	s := api.RequestKind(e.A).String()
	if e.Msg != 0 {
		s = network.MessageName(e.Msg) + " " + s
	}
	if e.D == 1 {
		s += " answer"
	}
	if e.From >= 0 && e.D == 0 && e.Topic >= 0 {
		s += " seq=" + offsets(e.From, e.To)
	}
	return s
}
