package turns

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/internal/model/conversation"
	"highwater/viz/cluster"
	"highwater/viz/internal/words/events"
)

// summedUp are the kinds that a fold mentions last, in this order, since they follow from others.
var summedUp = []event.Kind{event.RecordRemoved, event.Appended, event.Fetched,
	event.MemberFetched, event.Rolled, event.CleanDone}

// fold says what the folded turns change in the picture, one sentence for each kind.
func (c *Told) fold(t *conversation.Turn) Words {
	const sentencesMax = 3
	var kinds []event.Kind
	groups := map[event.Kind][]*conversation.Turn{}
	for i := range t.Folded {
		if inner := &t.Folded[i]; inner.Shows() {
			kind := inner.Event.Kind
			if groups[kind] = append(groups[kind], inner); len(groups[kind]) == 1 {
				kinds = append(kinds, kind)
			}
		}
	}
	first := groups[kinds[0]][0]
	slices.SortStableFunc(kinds, func(a, b event.Kind) int {
		return slices.Index(summedUp, a) - slices.Index(summedUp, b)
	})
	kinds = kinds[:min(len(kinds), sentencesMax)]
	slices.SortFunc(kinds, func(a, b event.Kind) int {
		return groups[a][len(groups[a])-1].Address.Compare(groups[b][len(groups[b])-1].Address)
	})
	var sentences []string
	for _, kind := range kinds {
		sentences = append(sentences, events.Capital(c.sumUp(groups[kind])))
	}
	if len(sentences) == 1 {
		// An explanation with one turn's numbers would be false of the others.
		why := c.textOf(first, "-folded", nil)
		if why == "" && len(groups[kinds[0]]) == 1 {
			why = c.Words(first).Explanation
		}
		sentences = append(sentences, why)
	}
	if first.Event.Kind == event.Appended && slices.ContainsFunc(t.Folded, rollsUnseen(first)) {
		sentences = append(sentences, c.say("turn.fold-rolled"))
	}
	lasts := api.Span(t.At - first.At)
	if wait := t.Span - lasts; wait >= api.Minute {
		sentences[0] = c.say("turn.time", "span", rounded(wait)) + " " + sentences[0]
	}
	if lasts >= 5*api.Second {
		sentences = append(sentences, c.say("turn.lasts", "span", rounded(lasts)))
	}
	return Words{Headline: sentences[0], Label: c.say("turn.folded", "n", len(t.Folded)),
		Explanation: strings.TrimSpace(strings.Join(sentences[1:], " "))}
}

// rollsUnseen matches an undrawn roll of a write's compacted log, which explains the next pass.
func rollsUnseen(write *conversation.Turn) func(conversation.Turn) bool {
	return func(t conversation.Turn) bool {
		e := &t.Event
		topic := cluster.TopicIn(write.After, write.From.Cluster(), e.Topic)
		return t.Name == "roll" && !t.Shows() && e.Node == write.From &&
			e.Topic == write.Event.Topic && topic != nil && topic.Config.Compact
	}
}

// sumUp words turns of one kind. The same offsets on several replicas count once.
func (c *Told) sumUp(group []*conversation.Turn) string {
	last := group[len(group)-1]
	key := "turn.fold-" + last.Event.Kind.String()
	if len(group) == 1 || !c.texts.Has(key) {
		headline := c.Words(last).Headline
		if len(group) > 1 {
			headline += " " + c.say("turn.fold-alike", "n", len(group)-1)
		}
		return headline
	}
	var nodes []string
	var all conversation.Turn
	places := map[event.Event]bool{}
	for _, t := range group {
		e := &t.Event
		if name := c.NodeName(t, e.Node); !slices.Contains(nodes, name) {
			nodes = append(nodes, name)
		}
		if place := (event.Event{Topic: e.Topic, Part: e.Part, From: e.From}); !places[place] {
			places[place], all.Records = true, append(all.Records, t.Records...)
		}
	}
	if slices.Sort(nodes); len(nodes) > 1 {
		key += "-several"
	}
	return c.say(key, "nodes", events.List(c.texts, c.Lang, nodes), "n", len(places),
		"records", c.records(&all))
}
