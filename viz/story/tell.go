package story

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
)

// salience orders the kinds of events by how much a step is about them: of a step with many events
// the first two kinds of this list are told.
var salience = [...]event.Kind{
	event.ConfigWarning, event.ConfigRefused, event.MetadataRefused,
	event.RemoteUnread, event.RemoteFailed, event.RemoteRead,
	event.StoreDown, event.StoreUp,
	event.Refused, event.Duplicate, event.ClientFailed, event.Lost,
	event.ClientTimeout, event.ClientExpired, event.CleanFailed, event.CleanDone,
	event.CleanSkipped, event.RemoteCopied, event.RemoteRemoved, event.RemoteState,
	event.SegmentRemoved, event.FileGone, event.Truncated,
	event.FileSettled,
	event.LimitsRaised, event.LimitHeld, event.CleanBelow,
	event.MirrorEnds, event.MirrorState, event.MirrorAsked, event.MirrorConnected,
	event.ProducersForgotten,
	event.MirrorFenced,
	event.Translated, event.Copied, event.Synced, event.GroupOffset,
	event.Reassigned, event.LeaderChanged, event.ISRChanged, event.BrokerDown, event.BrokerUp,
	event.Appended,
	event.TxnState, event.Rolled, event.Fetched, event.ConsumerRead, event.OffsetsListed,
	event.LookedUp,
	event.ClientRetry,
	event.ClientRewritten, event.ClientEpoch, event.ClientAcked, event.Faulted,
	event.Disconnected, event.ClientDisconnected, event.Connected,
	event.ClientBlocked, event.ClientMuted, event.ClientLate, event.ClientSplit,
	event.ClientUnresolved, event.ClientResolved, event.ClientBumpWanted, event.Sent,
	event.Arrived, event.ClientDrained, event.ClientAppended, event.SendDone,
	event.ClientBatchFull, event.ClientPartition, event.ClientMetadata, event.ClientConnecting,
	event.ClientConnected, event.ProducerExpired, event.ConfigSet, event.TopicMade,
	event.PartitionsAdded, event.TopicDeleted, event.LogGone, event.AccessDenied,
	event.AccessAllowed, event.MirrorThrottled,
	event.ClientMade, event.ClientGone, event.ClientClosed, event.ClusterMade, event.LogStartMoved,
	event.HighWatermarkMoved, event.LastStableMoved, event.CleanStarted, event.MapBuilt,
	event.RecordRemoved, event.RecordKept, event.HorizonSet, event.BatchEmptied,
	event.GroupSwapped, event.OffsetCommitted, event.TxnCallDone, event.ClientTxnState,
	event.TxnLoaded,
	event.ClientTxnRetry, event.ClientTxnAdded, event.ClientCoordinator, event.Waited,
}

// Tell says what happened in a step, in one or two sentences. w is the world after the step.
func Tell(t *i18n.Texts, lang i18n.Lang, w *world.World, st event.Step) string {
	out, told := "", 0
	for _, k := range salience {
		first, n := -1, 0
		for i := range st.Events {
			if st.Events[i].Kind == k {
				if first < 0 {
					first = i
				}
				n++
			}
		}
		if n == 0 {
			continue
		}
		s := tellKind(t, lang, w, st, first, n)
		if out != "" {
			out += " "
		}
		out += s
		if told++; told == 2 {
			break
		}
	}
	if out == "" {
		return t.Say(lang, "event.nothing")
	}
	return out
}

// ofAnswer tells that an event of a message is about a response of a broker.
func ofAnswer(e event.Event) bool {
	switch e.Kind {
	case event.Sent, event.Lost:
		return !e.Node.IsClient()
	case event.Arrived:
		return e.Node >= api.FirstClient
	}
	return false
}

// tellKind tells n events of a kind, of which the first is at index i.
func tellKind(t *i18n.Texts, lang i18n.Lang, w *world.World, st event.Step, i, n int) string {
	e := st.Events[i]
	if e.Kind == event.ConfigWarning {
		return tellWarnings(t, lang, st.Events[i:])
	}
	last, sum := e, int64(0)
	for _, o := range st.Events[i:] {
		if o.Kind == e.Kind {
			last = o
			sum += o.A
		}
	}
	key := "event." + e.Kind.String()
	if ofAnswer(e) && t.Has(key+"-answer") {
		key += "-answer"
	}
	if e.Group != "" && t.Has(key+"-group") {
		key += "-group"
	}
	if n > 1 && t.Has(key+"-many") {
		key += "-many"
	}
	args := append(Args(w, e), "n", n, "last", last.To, "sum", sum)
	return t.Say(lang, key, args...)
}

// tellWarnings names every setting that a step warns about, each with its reason.
func tellWarnings(t *i18n.Texts, lang i18n.Lang, events []event.Event) string {
	var out []string
	for _, e := range events {
		if e.Kind != event.ConfigWarning {
			continue
		}
		out = append(out, t.Say(lang, "event.config-warning", "group", e.Group))
		if e.Why != why.None {
			out = append(out, t.Say(lang, "why."+e.Why.Key()))
		}
	}
	return strings.Join(out, " ")
}

// Args are the placeholders that a text about an event may use: its numbers by their letters, and
// names of what it is about.
func Args(w *world.World, e event.Event) []any {
	if t := cluster.Topic(w, e.Topic); t != nil && e.Kind == event.CleanStarted {
		// The reasons of a choice compare D with the topic's limit.
		c := t.Config
		e.A, e.B = e.D, c.MinCleanableDirtyPPM
		if e.Why == why.MaxCompactionLagPassed {
			e.B = c.MaxCompactionLagMs
		}
	}
	switch e.Why {
	case why.TombstoneWaits, why.TombstoneExpired, why.MarkerWaits, why.MarkerExpired:
		e.A, e.B = e.A-api.Start.MS(), e.B-api.Start.MS() // since the beginning
	case why.TombstoneGetsHorizon, why.MarkerGetsHorizon, why.BatchGetsHorizon:
		e.A -= api.Start.MS()
	}
	was, is := world.States(e)
	return []any{
		"was", was, "is", is, "call", world.Call(e),
		"from", e.From, "to", e.To, "a", e.A, "b", e.B, "c", e.C, "d", e.D,
		"base", fmt.Sprintf("%020d", e.From), "old", fmt.Sprintf("%020d", e.To),
		"topic", cluster.TopicName(w, e.Topic), "part", int(e.Part), "node", w.Name(e.Node),
		"peer", w.Name(e.Peer), "code", e.Code.String(), "why", e.Why.Key(), "msg", e.Msg,
		"setting", setting(w, e), "group", e.Group,
	}
}

func setting(w *world.World, e event.Event) string {
	if e.Kind != event.ConfigSet && e.Kind != event.ConfigDeleted {
		return ""
	}
	return w.Setting(e)
}
