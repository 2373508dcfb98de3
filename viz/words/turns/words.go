package turns

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/conversation"
	"highwater/explain/protocol"
	"highwater/sim/world"
	"highwater/text/markup"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// Words are what is said of a turn, in the markup of lessons. Headline and Label are never empty.
type Words struct {
	Headline, Explanation string
	// Reached is the sentence of the stop that has come true with it, or empty.
	Reached string
	// Formula is its test.
	Formula string
	// Label is for a sequence diagram, and Title for the card of a message.
	Label, Title string
	// Origin says whose a message or a rule is, unless it is Kafka's.
	// It is said once, and the card of each such message has a Badge.
	Origin, Badge string
	// Folded says what the turn's fold holds.
	Folded string
	// IsAuthors says that the scene's author has worded it, so nothing is to be added.
	IsAuthors bool
}

// Words describes one of the turns, or one that is folded.
func (c *Told) Words(t *conversation.Turn) Words {
	args := c.args(t)
	w := Words{Reached: c.reached(t), Headline: c.textOf(t, "", args), Origin: c.origin(t),
		Explanation: c.explanation(t, args), Label: c.textOf(t, "-label", args), Folded: c.holds(t)}
	if t.Records.Count == 1 && len(t.Records.Named) == 1 && readable(t.Records.Named[0].Key) &&
		readable(t.Records.Named[0].Value) {
		w.Label = cmp.Or(c.textOf(t, "-record-label", args), w.Label)
	}
	if t.Repeats > 0 && t.Test.Rule == "" && c.hasSaid(t, w.Explanation) {
		w.Explanation = ""
	}
	switch {
	case t.Kind == conversation.Fold:
		c.fold(t, &w)
	case t.Kind == conversation.Time && t.Stay != nil: // that is the news of the pause
		headline, reason := c.stay(t.Stay)
		w.Headline, w.Explanation = sentences(w.Headline, headline), reason
	case t.Kind == conversation.Time:
		w.Explanation = c.pause(t)
	case t.Kind == conversation.Result:
		w.Headline, w.Explanation = c.result(t)
		w.Explanation = sentences(append(c.untold(t), w.Explanation)...)
	case t.Kind == conversation.Message:
		c.message(t, &w, args)
	case t.Kind == conversation.Action && t.Event.Kind == event.None &&
		t.Name != conversation.Resume:
		w.Headline, w.Explanation = c.command(t)
	case w.Headline == "":
		w.Headline = story.Sentence(c.texts, c.Lang, t.World, t.Event)
	case t.Name == conversation.Consume && c.Question.Scene != nil && repeatsKey(t.Records):
		w.Explanation = sentences(w.Explanation, c.say("turn.last-values"))
	case t.Name == conversation.RemoveSegment && c.Question.Scene == nil && t.Repeats == 0 &&
		policyOf(t) == "delete":
		w.Explanation = sentences(w.Explanation, c.say("turn.check-interval",
			"first", t.World.Broker(t.From).Config.InitialDelayMS,
			"span", t.World.Broker(t.From).Config.RetentionCheckMS))
	case t.Name == conversation.Drop && t.Others.Count > 0:
		w.Explanation = sentences(w.Explanation, c.say("turn.drop-others", args...))
	}
	if t.Likewise != nil && t.Others.Count == 0 && !c.NamesClusters() {
		w.Explanation = sentences(w.Explanation, events.Capital(c.say("turn.likewise",
			"n", len(t.Likewise), "nodes", events.List(c.texts, c.Lang,
				c.nodeNames(t, t.Likewise)))))
	}
	w.Explanation = sentences(w.Explanation, c.meanwhile(t))
	w.Label = cmp.Or(w.Label, strings.TrimSuffix(w.Headline, "."))
	if t.Kind != conversation.Result { // that may begin with a topic's name, which keeps its case
		w.Headline, w.Explanation = events.Capital(w.Headline), events.Capital(w.Explanation)
	}
	if key := c.logPrefix(t); key != "" && t.Kind != conversation.Result {
		w.Headline = c.say(key, append(args, "text", w.Headline, "policy", policyOf(t),
			"letter", cluster.Letter(t.From.Cluster()))...)
	}
	_ = c.reword(t, &w) // CheckEdits reports it to the author, and a reader gets the usual words
	w.Formula = c.test(t.Test)
	return w
}

// repeatsKey reports whether a key has several values among a few records.
func repeatsKey(all conversation.Records) bool {
	values := map[string]string{}
	for _, r := range all.Named {
		if old, has := values[r.Key]; has && old != r.Value && r.Key != "" {
			return all.Count <= recordsNamedMax
		}
		values[r.Key] = r.Value
	}
	return false
}

func sentences(list ...string) string {
	return strings.Join(slices.DeleteFunc(list, func(s string) bool { return s == "" }), " ")
}

// hasSaid reports whether an earlier press of the same name has had an explanation already.
func (c *Told) hasSaid(t *conversation.Turn, explanation string) bool {
	return slices.ContainsFunc(c.Turns[:c.Find(t.Address)], func(o *conversation.Turn) bool {
		return o.Name == t.Name && o.Repeats < t.Repeats &&
			c.explanation(o, c.args(o)) == explanation
	})
}

// message words the leg of a message. A request's own words are those of its departure, and a
// response's those of its arrival.
func (c *Told) message(t *conversation.Turn, w *Words, args []any) {
	w.Title = c.title(t.Message)
	if key := "turn.badge-" + string(t.Message.Origin); c.texts.Has(key) {
		w.Badge = c.say(key)
	}
	if w.Label == "" && t.Message.Response { // its request has named the API
		w.Label = markup.Escape(strings.TrimSpace(c.decidingFields(t)))
	}
	w.Label = cmp.Or(w.Label, w.Title)
	load, isResponse := "", t.Message.Response
	switch isWrite := t.Wire.Request.Kind == api.Produce; {
	case t.Records.Count == 0:
	case isWrite && isResponse:
		load = "-for"
	case isWrite || isResponse:
		load = "-with"
	}
	switch isReceived := t.Name == conversation.Announce || t.Name == conversation.AnnounceLate; {
	case t.Name == conversation.Lost && load == "-with" && t.Leg == conversation.Whole &&
		!isResponse:
		w.Headline = c.say("turn.lost-write", args...)
	case t.Name == conversation.Lost:
		w.Headline = c.say("turn.lost"+load, args...)
	case t.Leg == conversation.Departure && (isResponse || isReceived):
		w.Headline = cmp.Or(c.textOf(t, "-departs", args), c.say("turn.departs"+load, args...))
		w.Explanation = c.textOf(t, "-departs-because", args)
	case t.Leg == conversation.Arrival && !isResponse && !isReceived:
		w.Headline = c.say("turn.arrives"+load, args...)
		if t.Left != (conversation.Address{}) {
			w.Explanation = ""
		}
	case w.Headline == "" && t.Leg == conversation.Arrival:
		w.Headline = c.say("turn.arrives", args...)
	case w.Headline == "":
		w.Headline = c.say("turn.message", args...)
	}
	if delay := t.Number(conversation.Delay); delay > 0 && t.Name != conversation.Lost {
		w.Label = c.say("turn.delayed-label", "text", w.Label, "span", delay)
		w.Explanation = sentences(c.say("turn.delayed", "span", delay), w.Explanation)
	}
}

// pause says what is waited for in one.
func (c *Told) pause(t *conversation.Turn) string {
	for _, awaited := range append(conditionsOf(t.Awaited), string(t.Awaited.Name)) {
		if key := "turn.time-" + awaited + "-says"; c.texts.Has(key) {
			return c.say(key)
		}
	}
	return ""
}

func (c *Told) stay(t *conversation.Turn) (headline, explanation string) {
	args := c.args(t)
	return events.Capital(c.textOf(t, "", args)), c.explanation(t, args)
}

// explanation is the sentence whose condition holds: that of the turn's case or reason, a rule of
// all turns of its name, or what a caption says of the reason. Without one it is empty.
func (c *Told) explanation(t *conversation.Turn, args []any) string {
	if t.LacksSafeguard() {
		return c.say("turn.weakened",
			"rules", strings.Join(t.World.Of(t.From).Config.Dropped.Names(), ", "))
	} else if t.Case == conversation.Plain {
		return ""
	}
	var keys []string
	for _, condition := range conditionsOf(t) {
		if t.Repeats > 0 {
			keys = append(keys, condition+"-repeats")
		}
		keys = append(keys, condition+"-says")
	}
	for _, key := range append(keys, "rule") {
		key = "turn." + string(t.Name) + "-" + key
		if c.texts.Has(key) {
			return c.say(key, args...)
		}
	}
	if t.Event.Why == why.None {
		return ""
	}
	text, _ := story.Sourced(c.say("why."+t.Event.Why.Key(), args...))
	return text
}

func (c *Told) say(key string, args ...any) string { return c.texts.Say(c.Lang, key, args...) }

// textOf finds a headline or a label: that of a condition, or else that of the name, or else "".
func (c *Told) textOf(t *conversation.Turn, part string, args []any) string {
	for _, condition := range append(conditionsOf(t), "") {
		key := strings.TrimSuffix("turn."+string(t.Name)+"-"+condition, "-") + part
		if c.texts.Has(key) {
			return c.say(key, args...)
		}
	}
	return ""
}

// conditionsOf lists what is known to hold of a turn, the narrowest first, or else "none".
func conditionsOf(t *conversation.Turn) (list []string) {
	e := &t.Event
	if t.Case != "" {
		list = append(list, string(t.Case))
	}
	if e.Kind == event.MirrorState && e.Why == why.None {
		_, state := world.States(*e)
		list = append(list, strings.ToLower(strings.ReplaceAll(state, "_", "-")))
	} else if e.Kind != event.None {
		if short := strings.TrimPrefix(events.Of(*e).Short(), "event."); short != e.Kind.String() {
			list = append(list, short)
		}
	}
	if e.Why != why.None || list == nil {
		list = append(list, e.Why.Key())
	}
	return list
}

// args are the placeholders of events, with the turn's records, numbers, operands and a few fields.
func (c *Told) args(t *conversation.Turn) []any {
	args := []any{"records", c.records(t, t.Records), "others", c.records(t, t.Others),
		"span", rounded(t.Span), "value", t.Test.Value, "limit", t.Test.Limit, "added",
		t.Test.Added}
	for _, n := range t.Numbers {
		args = append(args, n.Name, n.Value)
	}
	node, peer := t.Event.Node, t.Event.Peer
	args = append(args, "actor", c.name(t, node, ""), "actor-gen", c.name(t, node, "-gen"),
		"other", c.name(t, peer, ""), "other-gen", c.name(t, peer, "-gen"),
		"other-dat", c.name(t, peer, "-dat"))
	if list := gappedOffsets(t.Records); list != nil && t.Event.Kind == event.Fetched {
		args = append(args, "offsets", c.say("damage.offsets", "list", strings.Join(list, ", ")))
	}
	if t.Message != nil {
		args = append(args, "title", c.title(t.Message), "code", t.Field("errorCode"),
			"mcco", t.Field("MCCO"), "mtro", t.Field("MTRO"), "last", t.Field("lastMirrorOffset"),
			"hw", t.Field("highWatermark"), "last-epoch", t.Field("lastFetchedEpoch"))
	}
	if t.Coordinator() != 0 && t.Message != nil {
		args = append(args, c.groupArgs(t)...)
	}
	return append(args, story.LocalArgs(c.texts, c.Lang, t.World, t.Event)...)
}

// groupArgs are the fields of a message between a member and its coordinator.
func (c *Told) groupArgs(t *conversation.Turn) []any {
	generation := c.say("turn.generation", "n", t.Event.From)
	if m := t.World.MemberByID(t.Wire.Request.Body.(*api.GroupRequest).Client); !m.Config.Classic {
		generation = c.say("turn.member-epoch", "n", t.Event.From)
	}
	return []any{"api", t.Message.API, "generation", generation,
		"committed", t.Field("committedOffset"), "members", t.Field("members"),
		"assigned", t.Field("assignment") + t.Field("assignments") + t.Field("topicPartitions")}
}

// gappedOffsets lists those of a few records, if a range would hide a gap between them.
func gappedOffsets(all conversation.Records) (list []string) {
	if !all.IsWhole() || all.Count > recordsNamedMax ||
		all.Named[all.Count-1].Offset-all.Named[0].Offset < all.Count {
		return nil
	}
	for _, r := range all.Named {
		list = append(list, strconv.FormatInt(r.Offset, 10))
	}
	return list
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
		if c.whose(c.Turns[i]) == text {
			return ""
		}
	}
	return text
}

func (c *Told) whose(t *conversation.Turn) string {
	if t.Message != nil && t.Message.Origin != protocol.Kafka {
		return c.say("turn.origin-"+string(t.Message.Origin),
			"apis", strings.Join(t.Message.StandsFor, ", "))
	}
	switch t.Name {
	case conversation.CleanBelow, conversation.Limits, conversation.LimitHeld,
		conversation.LastReport:
		if t.World.Of(t.From).Config.Compaction == coordinate.Proposed {
			return c.say("turn.origin-proposed")
		}
		return c.say("turn.origin-redpanda")
	case conversation.MirrorState, conversation.MirrorFailed, conversation.MirrorEnds,
		conversation.EpochRaised, conversation.FetchMirror, conversation.FetchedMirror,
		conversation.CopyMirror:
		return c.say("turn.origin-kip-1279")
	case conversation.Append:
		if c.scale(t) > 1 {
			return c.say("turn.scale", "n", c.scale(t))
		}
	}
	return ""
}
