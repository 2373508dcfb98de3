package story

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
)

// Tell describes the two most salient kinds of events in a step, in the order they happened. w is
// the world after the step.
func Tell(t *i18n.Texts, lang i18n.Lang, w *world.World, st event.Step) string {
	var picked []int
	for _, k := range events.Told {
		if i := pick(st.Events, k); i >= 0 {
			picked = append(picked, i)
		}
		if len(picked) == 2 {
			break
		}
	}
	if len(picked) == 0 {
		return t.Say(lang, "event.nothing")
	}
	slices.Sort(picked)
	var out []string
	for _, i := range picked {
		out = append(out, tellKind(t, lang, w, st.Events[i:]))
	}
	return strings.Join(slices.Compact(out), " ")
}

// pick returns the index of the event that represents a kind, or -1. That is the first one, unless
// a later event of the step supersedes it.
func pick(list []event.Event, kind event.Kind) int {
	at := slices.IndexFunc(list, func(e event.Event) bool { return e.Kind == kind })
	if at < 0 || kind != event.LeaderChanged && kind != event.ISRChanged {
		return at
	}
	first := list[at]
	for i, e := range list {
		sameSubject := e.Node == first.Node ||
			kind == event.LeaderChanged && e.From == list[at].To
		if e.Kind == kind && samePartition(e, first) && sameSubject {
			at = i
		}
	}
	return at
}

func samePartition(a, b event.Event) bool { return a.Topic == b.Topic && a.Part == b.Part }

// Sentence describes a single event. w is the world after its step.
func Sentence(t *i18n.Texts, lang i18n.Lang, w *world.World, e event.Event) string {
	return tellKind(t, lang, w, []event.Event{e})
}

// tellKind describes the first event together with the later ones of its kind on the same node.
func tellKind(t *i18n.Texts, lang i18n.Lang, w *world.World, list []event.Event) string {
	e := list[0]
	if e.Kind == event.ConfigWarning {
		return tellWarnings(t, lang, list)
	}
	last, sum, n, oneLog := e, int64(0), 0, true
	for _, o := range list {
		if o.Kind == e.Kind && (o.Node == e.Node || e.Kind == event.Appended) {
			last, sum, n = o, sum+o.A, n+1
			oneLog = oneLog && o.Node == e.Node && samePartition(o, e)
		}
	}
	key := events.Of(e).Short()
	if e.Kind == event.Appended && !oneLog {
		key = "event.append-several-logs"
	}
	if n > 1 && t.Has(key+"-many") {
		key += "-many"
	}
	args := append(LocalArgs(t, lang, w, e), "n", n, "last", last.To, "sum", sum)
	return events.Capital(t.Say(lang, key, args...))
}

// tellWarnings names every setting that a step warns about. Neighbours share their reason.
func tellWarnings(t *i18n.Texts, lang i18n.Lang, list []event.Event) string {
	var out, names []string
	for i, e := range list {
		if e.Kind != event.ConfigWarning {
			continue
		}
		names = append(names, e.Group)
		if i+1 < len(list) && list[i+1].Kind == e.Kind && list[i+1].Why == e.Why {
			continue
		}
		key := "event.config-warning"
		if len(names) > 1 {
			key += "-many"
		}
		out, names = append(out, t.Say(lang, key, "group", strings.Join(names, "`, `"))), nil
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
	case why.RecordOverRequestSize:
		if e.Kind == event.TaskFailed { // it has no field left for the limit
			e.C = int64(w.MakerOf(e.Node).Worker.Config.MaxRequestSize)
		}
	}
	was, is := world.States(e)
	return []any{
		"was", was, "is", is, "call", world.Call(e),
		"from", e.From, "to", e.To, "a", e.A, "b", e.B, "c", e.C, "d", e.D,
		"base", fmt.Sprintf("%020d", e.From), "old", fmt.Sprintf("%020d", e.To),
		"topic", cluster.TopicName(w, e.Topic), "part", fmt.Sprint(w.PartNumber(e.Topic, e.Part)),
		"node", w.Name(e.Node), "peer", w.Name(e.Peer),
		"code", e.Code.String(), "why", e.Why.Key(), "msg", e.Msg,
		"setting", setting(w, e), "group", e.Group, "exception", exception(e),
		"error", eventview.ErrorName(e.Code, e.Why), "earlier", earlierError(e.Code),
	}
}

// earlierError names one of which a producer has kept only the code. For its own errors it borrows
// two codes, which no broker need have sent.
func earlierError(c errcode.Code) string {
	if c == errcode.RequestTimedOut || c == errcode.MessageTooLarge {
		return c.Exception()
	}
	return c.String()
}

func exception(e event.Event) string {
	if e.Kind != event.TaskFailed {
		return ""
	}
	return eventview.Exception(e.Code, e.Why)
}

// LocalArgs returns Args plus the placeholders that depend on the language. {actor} and {other}
// are the event's node and peer with their nouns; the -gen forms are in the genitive case.
func LocalArgs(t *i18n.Texts, lang i18n.Lang, w *world.World, e event.Event) []any {
	offsets := t.Say(lang, "noun.offset", "from", e.From)
	if e.To != e.From {
		offsets = t.Say(lang, "noun.offsets", "from", e.From, "to", e.To)
	}
	source := ""
	if e.Kind == event.MirrorConnected {
		source = cluster.Letter(int(e.To) - 1)
	}
	name := func(id api.NodeID, form string) string {
		return events.NodeName(t, lang, w, id, form, cluster.Clusters(w))
	}
	return append(Args(w, e), "offsets", offsets, "cluster", source,
		"parts", fmt.Sprintf("`%s-%d`", cluster.TopicName(w, e.Topic),
			w.PartNumber(e.Topic, e.Part)),
		"actor", name(e.Node, ""), "actor-gen", name(e.Node, "-gen"),
		"other", name(e.Peer, ""), "other-gen", name(e.Peer, "-gen"))
}

func setting(w *world.World, e event.Event) string {
	if e.Kind != event.ConfigSet && e.Kind != event.ConfigDeleted {
		return ""
	}
	return w.Setting(e)
}
