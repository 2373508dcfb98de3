package verbs

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// Narrator describes the commands of a history in one language.
type Narrator struct {
	Texts    *i18n.Texts
	Lang     i18n.Lang
	Timeline *trace.Timeline
	// World returns the world after a step.
	World func(step int) *world.World
}

// Sentence says what the command of step n did, without its consequences. The hint, if there is
// one, adds a detail, Kafka's reason for a rejection, or what to do next. Neither depends on later
// steps. Both are empty if step n is not the first step of a command.
func (nr Narrator) Sentence(n int) (sentence, hint string) {
	a := nr.action(n)
	if a == nil {
		return "", ""
	}
	sentence = a.rejection()
	if sentence == "" {
		sentence = table[a.verb].sentence(a)
	}
	return sentence, join(a.tell(event.ConfigWarning), a.hint)
}

// Caption is the sentence of step n followed by its hint.
func (nr Narrator) Caption(n int) string { return join(nr.Sentence(n)) }

// Rejection is the Caption of a command that Kafka has rejected, and empty for any other step.
func (nr Narrator) Rejection(n int) string {
	hasError := func(e event.Event) bool { return e.Code != errcode.None }
	if !slices.ContainsFunc(nr.Timeline.Step(n).Events, hasError) { // it needs no world
		return ""
	}
	a := nr.action(n)
	if a == nil || a.rejection() == "" {
		return ""
	}
	return nr.Caption(n)
}

// action is a command with its own step.
type action struct {
	Narrator
	verb          string
	command       world.Command
	before, after *world.World
	step          event.Step
	// in is the cluster that the command is about.
	in int
	// subject fills the placeholders of story.LocalArgs. At first it is what the command names.
	subject event.Event
	hint    string
}

func (nr Narrator) action(n int) *action {
	parsed, err := line.Parse(commandAt(nr.Timeline, n))
	if err != nil {
		return nil
	}
	c, err := parsed.Command()
	if err != nil {
		return nil
	}
	a := &action{Narrator: nr, verb: parsed.Verb, command: c, before: nr.World(n - 1),
		after: nr.World(n), step: nr.Timeline.Step(n)}
	a.subject = event.Event{Node: c.Node, Topic: -1, Part: max(c.Part, 0), Group: c.Group}
	if client := clientNamed(a.after, c.Who); client != 0 {
		a.subject.Node, a.subject.Peer = client, c.Node
	}
	a.in = max(c.On-1, 0)
	if c.On == 0 && a.subject.Node != 0 {
		a.in = a.after.ClusterOf(a.subject.Node)
	}
	return a
}

// commandAt returns the text of the command that begins with step n, or "".
func commandAt(tl *trace.Timeline, n int) string {
	entries := tl.Journal().Lines
	i, _ := slices.BinarySearchFunc(entries, n-1,
		func(e trace.Entry, at int) int { return e.At - at })
	for ; i < len(entries) && entries[i].At == n-1; i++ {
		if !entries[i].RunOn {
			return entries[i].Text
		}
	}
	return ""
}

func clientNamed(w *world.World, name string) api.NodeID {
	switch {
	case w.Producer(name) != nil:
		return w.Producer(name).ID
	case w.Member(name) != nil:
		return w.Member(name).ID
	case w.Consumer(name) != nil:
		return w.Consumer(name).ID
	case w.Maker(name) != nil:
		return w.Maker(name).ID
	}
	return 0
}

// text is a sentence that needs only the common placeholders.
func text(key string) func(*action) string {
	return func(a *action) string { return a.format(key) }
}

// textAbout is the sentence acted.VERB about the step's first event of a kind. A step without one
// gets acted.VERB-none, if there is such a text.
func textAbout(kind event.Kind) func(*action) string {
	return func(a *action) string {
		key := "acted." + a.verb
		if !a.about(kind) && a.Texts.Has(key+"-none") {
			key += "-none"
		}
		return a.format(key)
	}
}

// textByChoice is the sentence acted.VERB-CHOICE, for a verb whose argument selects what it does.
func textByChoice(a *action) string { return a.format(a.choiceKey()) }

func (a *action) choiceKey() string { return "acted." + a.verb + "-" + a.command.How }

// format is a phrase that begins with a capital letter.
func (a *action) format(key string, args ...any) string {
	return events.Capital(a.phrase(key, args...))
}

// phrase fills in a text. Besides args and the placeholders of story.LocalArgs, it may use {topic},
// {partition}, {name} (of the client or mirror), {ms} (the command's duration), {settings} and
// {where}, which names the cluster if there are several.
func (a *action) phrase(key string, args ...any) string {
	topic, where := cmp.Or(cluster.TopicName(a.after, a.subject.Topic), a.command.Topic), ""
	if cluster.Clusters(a.after) > 1 {
		where = " " + a.Texts.Say(a.Lang, "acted.where", "letter", cluster.Letter(a.in))
	}
	common := []any{"topic", topic, "partition", a.partitionName(topic, a.subject.Part),
		"name", a.command.Who, "ms", a.command.Span.MS(), "where", where,
		"settings", listSettings(a.command.Settings)}
	return a.Texts.Say(a.Lang, key,
		slices.Concat(args, common, story.LocalArgs(a.Texts, a.Lang, a.after, a.subject))...)
}

func (a *action) partitionName(topic string, part int32) string {
	return topic + "-" + strconv.Itoa(a.after.PartNumber(a.after.TopicIndex(topic), part))
}

// nodeName names a node with its noun. The form "-gen" is the genitive case.
func (a *action) nodeName(id api.NodeID, form string) string {
	return events.NodeName(a.Texts, a.Lang, a.after, id, form, cluster.Clusters(a.after))
}

// listSettings shows the first few settings, or the keys of removed ones.
func listSettings(settings []metadata.Setting) string {
	const shownMax = 3
	var items []string
	for i, s := range settings {
		if i == shownMax {
			return strings.Join(items, ", ") + ", …"
		}
		if s.Gone {
			items = append(items, "`"+s.Key+"`")
		} else {
			items = append(items, "`"+s.Key+"="+s.Value+"`")
		}
	}
	return strings.Join(items, ", ")
}

// events returns the step's events of the given kinds.
func (a *action) events(kinds ...event.Kind) []event.Event {
	return slices.DeleteFunc(slices.Clone(a.step.Events),
		func(e event.Event) bool { return !slices.Contains(kinds, e.Kind) })
}

// ownEvents returns the events of a kind on the node that the command names.
func (a *action) ownEvents(kind event.Kind) []event.Event {
	return slices.DeleteFunc(a.events(kind),
		func(e event.Event) bool { return e.Node != a.subject.Node })
}

// about makes the first event of a kind the subject, and reports whether there is one.
func (a *action) about(kind event.Kind) bool {
	found := a.events(kind)
	if len(found) > 0 {
		a.subject = found[0]
	}
	return len(found) > 0
}

// tell describes the events of the given kinds as a lesson's step would, or returns "".
func (a *action) tell(kinds ...event.Kind) string {
	step := event.Step{Events: a.events(kinds...)}
	if len(step.Events) == 0 {
		return ""
	}
	return story.Tell(a.Texts, a.Lang, a.after, step)
}

// reason is the answer to "Why?" for an event, or "".
func (a *action) reason(e event.Event) string {
	if e.Why == why.None {
		return ""
	}
	return a.Texts.Say(a.Lang, "why."+e.Why.Key(), story.LocalArgs(a.Texts, a.Lang, a.after, e)...)
}

// rejection is the sentence acted.VERB-rejected if Kafka rejected the command, and otherwise "".
// Other clients' requests that fail in the same step do not count.
func (a *action) rejection() string {
	key := "acted." + a.verb + "-rejected"
	for _, e := range a.events(event.ConfigRefused, event.Refused, event.OffsetCommitted) {
		foreign := e.Peer.IsClient() || e.Node.IsClient() && e.Node != a.subject.Node
		if e.Code == errcode.None || foreign || !a.Texts.Has(key) {
			continue
		}
		a.hint = cmp.Or(a.step.Words, a.reason(e))
		if a.verb == "alter" && e.Kind == event.Refused {
			key = "acted.partitions-rejected"
		}
		a.subject.Topic = e.Topic
		if e.Kind == event.OffsetCommitted {
			a.subject.Part = e.Part
		}
		return a.format(key, "code", eventview.ErrorName(e.Code, e.Why), "how", a.command.How)
	}
	return ""
}

// join puts sentences together, leaving out empty ones.
func join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}

func itoa(n int32) string { return strconv.Itoa(int(n)) }
