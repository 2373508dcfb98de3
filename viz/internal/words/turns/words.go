package turns

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/lesson"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/internal/base/subject"
	"highwater/internal/model/conversation"
	"highwater/internal/model/protocol"
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/internal/words/damage"
	"highwater/viz/internal/words/events"
	"highwater/viz/story"
)

// Told is one window of a conversation. Turns are worded on demand, so Lang may be changed.
type Told struct {
	*conversation.Conversation
	Focus conversation.Focus
	Lang  i18n.Lang

	run   *player.Run
	texts *i18n.Texts
	// closing, unless it is nil, gives the result the scene's own last words.
	closing *lesson.Stop
}

// Words are what is said of a turn, in the markup of lessons. Headline and Label are never empty.
type Words struct {
	Headline, Explanation string
	// Formula and Legend are those of the turn's test.
	Formula, Legend string
	// Label is for a sequence diagram, and Title for the card of a message.
	Label, Title string
	// Origin says whose a message or a rule is, unless it is Kafka's.
	// It is said once, and the card of each such message has a Badge.
	Origin, Badge string
	// WhatIf has a question for each of the turn's faults.
	WhatIf []string
}

// Tell reads a range. If the result ends before the range does, its Last is the next window's Read.
func Tell(texts *i18n.Texts, lang i18n.Lang, r *player.Run, steps Range) *Told {
	focus := focusOf(r, steps)
	first := max(steps.First, steps.Read+1)
	c := &Told{Conversation: conversation.Read(r.Timeline, first, steps.Last, focus),
		Focus: focus, Lang: lang, run: r, texts: r.Reworded(texts)}
	if c.Last == steps.Last && first <= c.Last && (len(c.Turns) > 0 || first > steps.First) {
		harm := conversation.HarmBetween(r.World(max(steps.First-1, 0)), r.World(c.Last))
		if c.closing = closingStop(r, steps); c.closing != nil {
			c.Conclude(nil)
		} else if len(harm) > 0 || r.Forked && !r.Live() {
			c.Conclude(damage.Groups(harm))
			c.ExplainSafety()
		}
	}
	return c
}

// Words describes one of the turns, or one that is folded.
func (c *Told) Words(t *conversation.Turn) (w Words) {
	args := c.args(t)
	text := func(part string) string { return c.textOf(t, part, args) }
	w = Words{Headline: text(""), Explanation: c.explanation(t, args), Label: text("-label"),
		Origin: c.origin(t)}
	switch {
	case t.Kind == conversation.Fold && len(t.Folded) > 0:
		w = c.fold(t)
	case t.Kind == conversation.Result && c.closing != nil:
		w.Headline = c.closing.Line.In(string(c.Lang))
		w.Explanation = c.closing.Say.In(string(c.Lang))
		return w
	case t.Harm != nil:
		w.Headline, w.Explanation = damage.Worst(c.texts, c.Lang, t.After, t.Harm)
		if text := c.account(t); text != "" {
			w.Headline, w.Explanation = text, w.Headline+" "+w.Explanation
		}
		return w // it may begin with a topic's name, which keeps its case
	case t.Kind == conversation.Message:
		w.Title = c.title(t.Message)
		if len(t.Records) == 1 && readable(t.Records[0].Key) && readable(t.Records[0].Value) {
			w.Label = cmp.Or(text("-record-label"), w.Label)
		}
		w.Label = cmp.Or(w.Label, w.Title)
		w.Headline = cmp.Or(w.Headline, c.say("turn.message", args...))
		if key := "turn.badge-" + string(t.Message.Origin); c.texts.Has(key) {
			w.Badge = c.say(key)
		}
	case t.Kind == conversation.Action && t.Event.Kind == event.None:
		w.Headline, w.Explanation = c.command(t)
	case w.Headline == "":
		w.Headline = story.Sentence(c.texts, c.Lang, t.After, t.Event)
	}
	w.Label = cmp.Or(w.Label, strings.TrimSuffix(w.Headline, "."))
	w.Headline, w.Explanation = events.Capital(w.Headline), events.Capital(w.Explanation)
	if key := c.logPrefix(t); key != "" {
		w.Headline = c.say(key, append(args, "text", w.Headline, "policy", policyOf(t))...)
	}
	if t.Test != nil {
		w.Formula, w.Legend = c.test(t.Test)
	}
	for _, f := range t.Faults {
		w.WhatIf = append(w.WhatIf, c.say("turn.if-"+f.Name, "actor", c.ownName(t, f.Node)))
	}
	return w
}

// account is what a level says of the accident that has broken a promise, at the last result.
func (c *Told) account(t *conversation.Turn) string {
	if !c.run.Lesson.IsLevel() || t.Address != c.Turns[len(c.Turns)-1].Address {
		return ""
	}
	game := c.run.Stops[len(c.run.Stops)-1].Game
	rows := game.Rows(t.After, c.run.Timeline, string(c.Lang))
	for _, p := range c.run.Home().Played.Round().Promises {
		if rows[p.Row].Tone == subject.Bad {
			return game.Cause(&p, t.After, c.run.Timeline, string(c.Lang)).Text
		}
	}
	return ""
}

// explanation prefers a case's words to a repeat's, and a repeat's to the general ones.
func (c *Told) explanation(t *conversation.Turn, args []any) (text string) {
	keys := []string{"-" + caseOf(t) + "-says", "-says"}
	if t.Repeats {
		keys = []string{"-" + caseOf(t) + "-repeats", keys[0], "-repeats", keys[1]}
	}
	if t.Repeats && t.Name == "append" && caseOf(t) == "plain" && !c.Focus.HidesSegments {
		keys = []string{"-position"}
	}
	if t.Repeats && t.Name == "produce-numbered" && t.Event.A == 0 {
		keys = []string{"-anew"}
	}
	if n := len(t.Folded); t.Name == "append" && t.Case == "plain" && n > 0 &&
		t.Folded[n-1].At == t.At && rollsUnseen(t)(t.Folded[n-1]) {
		return c.say("turn.fold-rolled")
	}
	for _, key := range keys {
		if key = "turn." + t.Name + key; text == "" && c.texts.Has(key) {
			text = c.say(key, args...)
		}
	}
	if text == "" && t.Event.Why != why.None {
		text, _ = story.Sourced(c.say("why."+t.Event.Why.Key(), args...))
	}
	if t.Name == "drop" && len(t.Others) > 0 {
		text += " " + c.say("turn.drop-others", args...)
	}
	if t.Kind == conversation.Result && t.Case != "" {
		text += " " + c.say("turn.result-says")
	}
	return text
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
		return strings.ToLower(t.Case)
	case t.Name == "produce-again" && e.A >= 0:
		return "numbered"
	case t.Kind == conversation.Time:
		return e.Group
	case e.Why == why.SequenceNext && t.Test == nil:
		return "none"
	case t.Name == "isr" && e.B == 0:
		return "empty"
	case t.Name == "describe-cluster-mirrors-response" && t.Field("lastMirrorEpoch") == "-1":
		return "never"
	case t.Name == "end-txn":
		return t.Field("committed")
	case t.Name == "append-marker" && t.Records[0].ProducerID < 0:
		return "mirror-forgets"
	case t.Name == "append-marker" && e.Why == why.MirrorEnded:
		return e.Why.Key()
	case t.Name == "leader" && e.Node.IsBroker() && e.To > 0 && !t.After.Broker(e.Node).Up:
		return "down"
	case t.Name == "lost" && slices.Contains(closings, t.Wire.Lost):
		return "closed"
	case t.Name == "lost" && !t.Message.Response && t.From.IsClient() && t.Records != nil &&
		t.Wire.Lost != why.BehindLost:
		return "write"
	case t.Name == "lost" && t.Wire.Lost == why.BehindLost:
		return "behind"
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
	args := []any{"records", c.records(t), "span", rounded(t.Span),
		"others", c.records(&conversation.Turn{Records: t.Others, After: t.After})}
	for _, n := range t.Numbers {
		args = append(args, n.Name, n.Value)
	}
	node, peer := t.Event.Node, t.Event.Peer
	args = append(args, "actor", c.name(t, node, ""), "actor-gen", c.name(t, node, "-gen"),
		"other", c.name(t, peer, ""), "other-gen", c.name(t, peer, "-gen"))
	if t.Message != nil {
		args = append(args, "title", c.title(t.Message), "code", t.Field("errorCode"),
			"mcco", t.Field("MCCO"), "mtro", t.Field("MTRO"), "last", t.Field("lastMirrorOffset"),
			"hw", t.Field("highWatermark"), "last-epoch", t.Field("lastFetchedEpoch"),
			"a", t.Event.A, "b", t.Event.B)
	}
	return append(args, story.LocalArgs(c.texts, c.Lang, t.After, t.Event)...)
}

func (c *Told) title(m *protocol.Message) string {
	if m.Response {
		return c.say("turn.response", "api", m.API)
	}
	return c.say("turn.request", "api", m.API)
}

// origin is empty if an earlier press has said the same.
func (c *Told) origin(t *conversation.Turn) string {
	text := c.whose(t)
	for i := 0; text != "" && i < c.Find(t.Address); i++ {
		if c.whose(&c.Turns[i]) == text {
			return ""
		}
	}
	return text
}

func (c *Told) whose(t *conversation.Turn) string {
	switch kind := t.Event.Kind; {
	case t.Message != nil && t.Message.Origin != protocol.Kafka:
		return c.say("turn.origin-"+string(t.Message.Origin),
			"apis", strings.Join(t.Message.StandsFor, ", "))
	case kind == event.CleanBelow, kind == event.LimitsRaised, kind == event.LimitHeld:
		return c.say("turn.origin-redpanda")
	case kind == event.MirrorState, t.Name == "epoch-raised", strings.HasSuffix(t.Name, "-mirror"):
		return c.say("turn.origin-kip-1279")
	case kind == event.Appended && c.scale(t) > 1:
		return c.say("turn.scale", "n", c.scale(t))
	}
	return ""
}
