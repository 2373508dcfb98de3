package world

import (
	"fmt"
	"strings"

	"highwater/core/coordinate"
	"highwater/core/event"
	"highwater/sim/network"

	"highwater/core/api"

	"highwater/core/errcode"
	"highwater/core/why"
)

// Lines prints events one a line, in the way traces and golden files show them. Runs of appended
// batches and of removed records are printed as one line with their number.
func (w *World) Lines(events []event.Event) []string {
	var out []string
	for i := 0; i < len(events); {
		n := run(events[i:])
		out = append(out, w.line(events[i:i+n]))
		i += n
	}
	return out
}

// run returns how many events from the first on are printed together.
func run(events []event.Event) int {
	n := 1
	for n < len(events) && follows(events[n-1], events[n]) {
		n++
	}
	return n
}

func follows(a, b event.Event) bool {
	if a.Kind != b.Kind || a.Node != b.Node || a.Topic != b.Topic || a.Part != b.Part ||
		a.Why != b.Why || a.Code != b.Code {
		return false
	}
	switch a.Kind {
	case event.Appended:
		return b.From == a.To+1 && b.C == a.C && a.Peer == b.Peer
	case event.RecordRemoved, event.HorizonSet:
		return true
	default:
		return false
	}
}

func (w *World) line(run []event.Event) string {
	e, last := run[0], run[len(run)-1]
	var b strings.Builder
	if e.Node != 0 {
		b.WriteString(w.Name(e.Node) + " ")
	}
	if e.Topic >= 0 {
		b.WriteString(w.PartName(e.Topic, e.Part) + " ")
	}
	b.WriteString(e.Kind.String())
	if e.Kind == event.Appended && len(run) > 1 {
		fmt.Fprintf(&b, " %s %d batches %d B", offsets(e.From, last.To), len(run), sum(run))
	} else if e.Kind == event.RecordRemoved && len(run) > 1 {
		fmt.Fprintf(&b, " %d records %s", len(run), list(run))
	} else if e.Kind == event.HorizonSet && len(run) > 1 {
		fmt.Fprintf(&b, " %d batches %s until %s", len(run), list(run), api.FromMS(e.A))
	} else if d := w.detail(e); d != "" {
		b.WriteString(" " + d)
	}
	if e.Code != errcode.None {
		b.WriteString(" " + e.Code.String())
	}
	if e.Why != why.None && e.Kind != event.Appended {
		b.WriteString(" " + e.Why.String())
		if n := w.numbers(e); n != "" && len(run) == 1 {
			b.WriteString(" " + n)
		}
	}
	return b.String()
}

// offset prints an offset, or that there is none.
func offset(n int64) string {
	if n < 0 {
		return "none"
	}
	return itoa(n)
}

func offsets(from, to int64) string {
	if from == to {
		return itoa(from)
	}
	return itoa(from) + ".." + itoa(to)
}

func sum(run []event.Event) int64 {
	var n int64
	for _, e := range run {
		n += e.A
	}
	return n
}

// list prints the offsets of a run, with .. for neighbours, and … after twelve of them.
func list(run []event.Event) string {
	var b strings.Builder
	for i, n := 0, 0; i < len(run); n++ {
		j := i
		for j+1 < len(run) && run[j+1].From == run[j].From+1 {
			j++
		}
		if i > 0 {
			b.WriteByte(',')
		}
		if n == 12 {
			b.WriteString("…")
			break
		}
		b.WriteString(offsets(run[i].From, run[j].From))
		i = j + 1
	}
	return b.String()
}

// detail prints what From, To, A, B and C of an event hold.
func (w *World) detail(e event.Event) string {
	switch e.Kind {
	case event.Appended,
		event.Duplicate,
		event.SegmentRemoved,
		event.FileGone,
		event.FileSettled,
		event.Rolled,
		event.LogStartMoved,
		event.HighWatermarkMoved,
		event.LastStableMoved,
		event.Truncated,
		event.Fetched,
		event.Refused:
		return storageDetail(e)
	case event.CleanStarted,
		event.MapBuilt,
		event.RecordRemoved,
		event.RecordKept,
		event.HorizonSet,
		event.BatchEmptied,
		event.GroupSwapped,
		event.CleanDone:
		return cleanerDetail(e)
	case event.Sent, event.Arrived, event.Lost, event.Connected, event.Disconnected, event.Faulted:
		return w.networkDetail(e)
	case event.ConfigSet, event.ConfigDeleted:
		return w.Setting(e)
	case event.ClusterMade:
		return fmt.Sprintf("brokers=%d", e.A)
	case event.ProducerExpired:
		return fmt.Sprintf("pid=%d idle=%s limit=%s", e.A, api.Span(e.B)*api.Millisecond,
			api.Span(e.C)*api.Millisecond)
	case event.TopicMade:
		return fmt.Sprintf("partitions=%d replicas=%d", e.A, e.B)
	case event.Waited:
		return fmt.Sprintf("%s now %s", api.Span(e.To-e.From), api.Time(e.To))
	case event.BrokerDown, event.BrokerUp:
		return fmt.Sprintf("mode=%d", e.A)
	case event.ConsumerRead:
		return fmt.Sprintf("%d..%d records=%d keys=%d tombstones=%d", e.From, e.To, e.A, e.B, e.C)
	case event.MetadataRefused:
		return fmt.Sprintf("of %s epoch=%d known=%d", e.Peer, e.A, e.B)
	case event.OffsetsListed:
		if e.A >= 0 {
			return fmt.Sprintf("earliest=%d local=%d tiered=%d latest=%d", e.From, e.A, e.B, e.To)
		}
		return fmt.Sprintf("earliest=%d latest=%d", e.From, e.To)
	case event.LookedUp:
		return fmt.Sprintf("%d found %d, read %d B from %d of %020d.log", e.From, e.To, e.A,
			e.B, e.C)
	case event.LeaderChanged:
		return fmt.Sprintf("%s -> %s epoch=%d", api.NodeID(e.From), api.NodeID(e.To), e.A)
	case event.Reassigned:
		return fmt.Sprintf("replicas=%d adding=%d removing=%d", e.A, e.B, e.C)
	case event.ISRChanged:
		return fmt.Sprintf("in-sync=%d", e.B)
	default:
		if e.Kind >= event.RemoteCopied && e.Kind <= event.StoreUp {
			return remoteDetail(e)
		}
		if e.Kind >= event.ClientAppended && e.Kind <= event.SendDone {
			return w.clientDetail(e)
		}
		if e.Kind >= event.TxnState && e.Kind <= event.OffsetCommitted {
			return w.txnDetail(e)
		}
		return w.clusterDetail(e)
	}
}

// clusterDetail prints what the controller says of brokers and partitions.
func (w *World) clusterDetail(e event.Event) string {
	switch e.Kind {
	case event.Registered:
		if e.Code != 0 {
			return fmt.Sprintf("session=%s", api.Span(e.A)*api.Millisecond)
		}
		return fmt.Sprintf("epoch=%d", e.A)
	case event.ShuttingDown:
		return fmt.Sprintf("leads=%d", e.A)
	case event.FetchRefused:
		return fmt.Sprintf("by %s epoch=%d asked=%d", e.Peer, e.A, e.B)
	case event.ISRRefused:
		return fmt.Sprintf("epoch=%d asked=%d", e.A, e.B)
	case event.CleanBelow:
		return fmt.Sprintf("MCCO %s MXFO %s", coordinate.Bound(e.A), coordinate.Bound(e.B))
	case event.MirrorState, event.MirrorFenced:
		was, is := States(e)
		return fmt.Sprintf("%s -> %s version=%d epoch=%d", was, is, e.A, e.B)
	case event.MirrorAsked:
		_, is := States(e)
		return is
	case event.ConfigWarning:
		return e.Group
	case event.MirrorConnected:
		return fmt.Sprintf("%s to cluster %d", e.Group, e.To)
	case event.MirrorEnds:
		return fmt.Sprintf("epoch=%d offset=%d", e.A, e.B)
	case event.ProducersForgotten:
		return fmt.Sprintf("%d", e.A)
	case event.TopicDeleted:
		return fmt.Sprintf("partitions=%d", e.A)
	case event.LogGone:
		return fmt.Sprintf("%d B", e.A)
	case event.MirrorThrottled:
		return fmt.Sprintf("%d B, waits %s", e.A, api.Span(e.B)*api.Millisecond)
	case event.AccessDenied, event.AccessAllowed:
		if e.Peer != 0 {
			return "by " + e.Peer.String()
		}
		return ""
	case event.GroupOffset, event.Translated:
		return fmt.Sprintf("%s %s -> %d", e.Group, offset(e.From), e.To)
	case event.Copied:
		return offsets(e.From, e.To) + " from " + offsets(e.A, e.B)
	case event.Synced, event.PartitionsAdded:
		return fmt.Sprintf("%d -> %d", e.From, e.To)
	case event.LimitsRaised:
		return fmt.Sprintf("MTRO %s MXRO %s", coordinate.Bound(e.A), coordinate.Bound(e.B))
	case event.LimitHeld:
		return fmt.Sprintf("by %s at %s", e.Peer, coordinate.Bound(e.A))
	default:
		return groupDetail(e)
	}
}

func storageDetail(e event.Event) string {
	switch e.Kind {
	case event.Appended:
		return fmt.Sprintf("%s %d B", offsets(e.From, e.To), e.A)
	case event.Duplicate:
		return fmt.Sprintf("of %s seq=%s", offsets(e.From, e.To), offsets(e.A, e.B))
	case event.SegmentRemoved:
		return fmt.Sprintf("%020d %s %d B", e.From, offsets(e.From, e.To), e.D)
	case event.FileGone:
		return fmt.Sprintf("%020d.log.deleted %d B", e.From, e.A)
	case event.FileSettled:
		return fmt.Sprintf("%020d", e.From)
	case event.Rolled:
		return fmt.Sprintf("%020d after %d B", e.From, e.D)
	case event.Fetched:
		return fmt.Sprintf("%s %d B", offsets(e.From, e.To), e.A)
	case event.Refused:
		if e.C <= 0 {
			return ""
		}
		return fmt.Sprintf("pid=%d epoch=%d seq=%s", e.C, e.D, offsets(e.From, e.To))
	default:
		return fmt.Sprintf("%d -> %d", e.From, e.To)
	}
}

func cleanerDetail(e event.Event) string {
	switch e.Kind {
	case event.CleanStarted:
		return fmt.Sprintf("dirty from %d up to %d, clean %d B, cleanable %d B, ratio %d.%06d",
			e.From, e.To, e.A, e.B, e.C/1_000_000, e.C%1_000_000)
	case event.MapBuilt:
		return fmt.Sprintf("%d..%d keys=%d of %d", e.From, e.To-1, e.A, e.B)
	case event.RecordRemoved, event.RecordKept:
		return itoa(e.From)
	case event.HorizonSet:
		return fmt.Sprintf("%s until %s", offsets(e.From, e.To), api.FromMS(e.A))
	case event.BatchEmptied:
		return offsets(e.From, e.To)
	case event.GroupSwapped:
		return fmt.Sprintf("%s %d segments %d B -> %d B", offsets(e.From, e.To), e.C, e.A, e.B)
	default:
		return fmt.Sprintf("checkpoint %d -> %d, %d B -> %d B, removed %d", e.From, e.To, e.A, e.B,
			e.C)
	}
}

func (w *World) networkDetail(e event.Event) string {
	switch e.Kind {
	case event.Sent:
		return fmt.Sprintf("%s to %s due %s", w.message(e), w.Name(e.Peer), api.Time(e.C))
	case event.Arrived:
		return fmt.Sprintf("%s from %s", w.message(e), w.Name(e.Peer))
	case event.Lost:
		return w.message(e)
	case event.Faulted:
		return faultDetail(e)
	default:
		return fmt.Sprintf("%d %s", e.A, w.Name(e.Peer))
	}
}

func faultDetail(e event.Event) string {
	switch {
	case e.Msg != 0 && e.Why == why.DelayedByCommand:
		return network.MessageName(e.Msg) + " " + api.Span(e.A).String()
	case e.Msg != 0:
		return network.MessageName(e.Msg)
	case (e.Why == why.RequestDropPending || e.Why == why.ResponseDropPending) && e.Peer != 0:
		return e.Peer.String()
	case e.Why == why.FollowerDelayed:
		return (api.Span(e.A) * api.Millisecond).String()
	case e.Why == why.ConnStalled:
		return fmt.Sprintf("%s %s", e.Peer, api.Span(e.A))
	}
	return ""
}

// numbers prints A and B where they belong to the reason.
func (w *World) numbers(e event.Event) string {
	switch e.Kind {
	case event.Refused, event.ConfigRefused:
		return fmt.Sprintf("(%d, %d)", e.A, e.B)
	case event.Rolled,
		event.SegmentRemoved,
		event.RemoteRemoved,
		event.RecordRemoved,
		event.RecordKept,
		event.CleanSkipped:
		return fmt.Sprintf("(%d, %d, %d)", e.A, e.B, e.C)
	default:
		return ""
	}
}
