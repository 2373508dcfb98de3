package turns

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/internal/model/conversation"
	"highwater/internal/model/protocol"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/internal/words/damage"
	"highwater/viz/internal/words/events"
	"highwater/viz/internal/words/verbs"
	"highwater/viz/story"
)

// Told is one window of a conversation. Turns are worded on demand, so Lang may be changed.
type Told struct {
	*conversation.Conversation
	Focus conversation.Focus
	Lang  i18n.Lang

	run   *player.Run
	texts *i18n.Texts
	// endsAccident makes the last turn name the harm, which is no message and no decision.
	endsAccident bool
}

// Words are what is said of a turn, in the markup of lessons. Headline and Label are never empty.
type Words struct {
	Headline, Explanation string
	// Formula and Legend are those of the turn's test.
	Formula, Legend string
	// Label is for a sequence diagram, and Title for the card of a message.
	Label, Title string
	// Origin says whose a message or a rule is, unless it is Kafka's.
	Origin string
	// WhatIf has a question for each of the turn's faults.
	WhatIf []string
}

// Tell reads a range. If the result ends before the range does, the next window begins at Last+1.
func Tell(texts *i18n.Texts, lang i18n.Lang, r *player.Run, steps Range) *Told {
	focus := focusOf(r, steps)
	c := &Told{Conversation: conversation.Read(r.Timeline, steps.First, steps.Last, focus),
		Focus: focus, Lang: lang, run: r, texts: texts.WithBrokers(r.ShownBrokers())}
	c.endsAccident = r.Live() && c.Last == steps.Last && len(harms(r.World(c.Last))) > 0
	return c
}

// Words describes one of the turns, or one that is folded.
func (c *Told) Words(t *conversation.Turn) (w Words) {
	args := c.args(t)
	text := func(part string) string { return c.textOf(t, part, args) }
	w = Words{Headline: text(""), Explanation: text("-says"), Label: text("-label"),
		Origin: c.origin(t)}
	if t.Repeats && t.Name == "append" && c.Focus.HidesSegments {
		w.Explanation = "" // the reason says more than a position in a file that is not drawn
	} else if t.Repeats {
		w.Explanation = cmp.Or(text("-repeats"), w.Explanation)
	}
	switch {
	case t.Kind == conversation.Fold && len(t.Folded) > 0:
		w = c.fold(t)
	case t.Kind == conversation.Message:
		w.Title = c.title(t.Message)
		w.Label = cmp.Or(w.Label, w.Title)
		w.Headline = cmp.Or(w.Headline, c.say("turn.message", args...))
	case t.Kind == conversation.Action && t.Event.Kind == event.None:
		w.Headline, w.Explanation = c.command(t)
	case w.Headline == "":
		w.Headline = story.Sentence(c.texts, c.Lang, t.After, t.Event)
	}
	if w.Explanation == "" && t.Event.Why != why.None {
		w.Explanation, _ = story.Sourced(c.say("why."+t.Event.Why.Key(), args...))
	}
	w.Label = cmp.Or(w.Label, strings.TrimSuffix(w.Headline, "."))
	w.Headline, w.Explanation = events.Capital(w.Headline), events.Capital(w.Explanation)
	if c.endsAccident && t == &c.Turns[len(c.Turns)-1] {
		w.Explanation = cmp.Or(damage.Headline(c.texts, c.Lang, t.After), w.Explanation)
	}
	if t.Test != nil {
		w.Formula, w.Legend = c.test(t.Test)
	}
	for _, f := range t.Faults {
		w.WhatIf = append(w.WhatIf, c.say("turn.if-"+f.Name, "actor", c.NodeName(t, f.Node)))
	}
	return w
}

// NodeName names a node of a turn with its noun.
func (c *Told) NodeName(t *conversation.Turn, id api.NodeID) string {
	return events.NodeName(c.texts, c.Lang, t.After, id, "", cluster.Clusters(t.After))
}

func (c *Told) say(key string, args ...any) string { return c.texts.Say(c.Lang, key, args...) }

// textOf finds a part of a turn's words: that of its case, or else that of its name, or else "".
func (c *Told) textOf(t *conversation.Turn, part string, args []any) string {
	for _, name := range []string{t.Name + "-" + caseOf(t), t.Name} {
		if key := "turn." + name + part; c.texts.Has(key) {
			return c.say(key, args...)
		}
	}
	return ""
}

// closings are the losses of which the sender knows, because they come with its connection's end.
var closings = []why.Why{why.BrokerIsDown, why.ConnClosed, why.ConnReset}

// caseOf is what tells apart the turns of one name. That is usually the reason, or "none".
func caseOf(t *conversation.Turn) string {
	e := &t.Event
	switch short := strings.TrimPrefix(events.Of(*e).Short(), "event."); {
	case t.Case != "":
		return t.Case
	case t.Name == "produce-again" && e.A >= 0:
		return "numbered"
	case t.Kind == conversation.Time:
		return e.Group
	case e.Why == why.SequenceNext && t.Test == nil:
		return "none"
	case t.Name == "isr" && e.B == 0:
		return "empty"
	case t.Name == "end-txn":
		return t.Field("committed")
	case t.Name == "append-marker" && t.Records[0].ProducerID < 0:
		return "mirror-forgets"
	case t.Name == "leader" && e.Node.IsBroker() && e.To > 0 && !t.After.Broker(e.Node).Up:
		return "down"
	case t.Name == "lost" && slices.Contains(closings, t.Wire.Lost):
		return "closed"
	case t.Name == "lost" && t.Message.Response:
		return "response"
	case e.Kind == event.MirrorState && e.Why == why.None:
		_, state := world.States(*e)
		return strings.ToLower(strings.ReplaceAll(state, "_", "-"))
	case short != e.Kind.String():
		return short
	}
	return e.Why.Key()
}

// args are the placeholders of events, and {records}, {span}, {title} and a few fields.
func (c *Told) args(t *conversation.Turn) []any {
	args := []any{"records", c.records(t), "span", rounded(t.Span)}
	if t.Message != nil {
		args = append(args, "title", c.title(t.Message), "code", t.Field("errorCode"),
			"hw", t.Field("highWatermark"), "a", t.Event.A, "b", t.Event.B)
	}
	return append(args, story.LocalArgs(c.texts, c.Lang, t.After, t.Event)...)
}

// rounded is a span in milliseconds, without the small change that latencies add.
func rounded(span api.Span) int64 {
	unit := api.Second
	if span >= api.Hour {
		unit = api.Minute
	}
	return ((span + unit/2) / unit * unit).MS()
}

func (c *Told) title(m *protocol.Message) string {
	if m.Response {
		return c.say("turn.response", "api", m.API)
	}
	return c.say("turn.request", "api", m.API)
}

func (c *Told) origin(t *conversation.Turn) string {
	switch kind := t.Event.Kind; {
	case t.Message != nil && t.Message.Origin != protocol.Kafka:
		return c.say("turn.origin-"+string(t.Message.Origin),
			"apis", strings.Join(t.Message.StandsFor, ", "))
	case kind == event.CleanBelow, kind == event.LimitsRaised, kind == event.LimitHeld:
		return c.say("turn.origin-redpanda")
	case kind == event.MirrorState, t.Name == "epoch-raised", strings.HasSuffix(t.Name, "-mirror"):
		return c.say("turn.origin-kip-1279")
	}
	return ""
}

func (c *Told) command(t *conversation.Turn) (headline, explanation string) {
	tl := c.run.Timeline
	narrator := verbs.Narrator{Texts: c.texts, Lang: c.Lang, Timeline: tl, World: c.run.World}
	headline, explanation = narrator.Sentence(t.Address.Step)
	verb, arguments, _ := strings.Cut(tl.Step(t.Address.Step).Cause.Line, " ")
	if verb == "restart" && strings.Contains(arguments+" ", " resend ") {
		return headline, c.say("turn.verb-resend")
	}
	if key := "turn.verb-" + verb; c.texts.Has(key) && (explanation == "" || verb == "send") {
		explanation = c.say(key)
	}
	return headline, explanation
}

func (c *Told) test(t *conversation.Test) (formula, legend string) {
	var set []string
	for _, n := range t.Set {
		set = append(set, strconv.FormatInt(n, 10))
	}
	args := []any{"set", strings.Join(set, ", ")}
	for i, n := range t.Operands {
		args = append(args, "xyz"[i:i+1], n)
	}
	return c.say("turn.test-"+t.Name, args...), c.say("turn.test-" + t.Name + "-legend")
}

// records names a turn's records if they are few. In Russian it is in the accusative.
func (c *Told) records(t *conversation.Turn) string {
	const namedMax = 8
	if kind := t.Event.Kind; (kind == event.ConsumerRead || kind == event.MemberFetched) &&
		(len(t.Records) == 0 || len(t.Records) > namedMax || !readable(t.Records[0].Key)) {
		return c.say("turn.records-counted", "n", t.Event.A)
	}
	if len(t.Records) == 0 || len(t.Records) > namedMax {
		return c.say("turn.records")
	}
	var names []string
	for _, r := range t.Records {
		key := "turn.record"
		switch {
		case r.Marker != "" && r.ProducerID < 0:
			key = "turn.record-control"
		case r.Marker != "":
			key, r.Key = "turn.record-marker", r.Marker
		case len(t.Records) > 1 && (!readable(r.Key) || !r.Tombstone && !readable(r.Value)):
			return c.say("turn.records")
		case !readable(r.Key):
			key = "turn.record-unnamed"
		case r.Tombstone:
			key = "turn.record-tombstone"
		case !readable(r.Value):
			key = "turn.record-key"
		}
		names = append(names, c.say(key, "key", r.Key, "value", r.Value))
	}
	return events.List(c.texts, c.Lang, names)
}

// readable reports whether a key or a value can stand in a sentence, and stays text there.
func readable(text string) bool {
	const lengthMax = 24
	letters := []rune(text)
	return text != "" && len(letters) <= lengthMax && strconv.CanBackquote(text) &&
		!slices.ContainsFunc(letters, func(r rune) bool { return !strconv.IsPrint(r) })
}
