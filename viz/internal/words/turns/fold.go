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
	event.MemberFetched, event.Rolled, event.OffsetCommitted, event.CleanDone}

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
	if len(kinds) > 1 { // the removals say more than the swap
		kinds = slices.DeleteFunc(kinds, func(k event.Kind) bool { return k == event.CleanDone })
	}
	kinds = kinds[:min(len(kinds), sentencesMax)]
	slices.SortFunc(kinds, func(a, b event.Kind) int {
		return groups[a][0].Address.Compare(groups[b][0].Address)
	})
	write := slices.Index(kinds, event.Appended)
	if write > 0 && (kinds[0] == event.Fetched || kinds[0] == event.MemberFetched) {
		kinds[0], kinds[write] = kinds[write], kinds[0] // nothing is copied before it is written
	}
	var sentences []string
	for _, kind := range kinds {
		sentences = append(sentences, events.Capital(c.sumUp(groups[kind])))
	}
	label := c.foldLabel(groups[kinds[0]])
	if first.Event.Kind == event.Appended && write >= 0 &&
		slices.ContainsFunc(t.Folded, rollsUnseen(first)) {
		after := slices.Index(kinds, event.Appended) + 1 // it is the write that closes the segment
		sentences = slices.Insert(sentences, after, c.say("turn.fold-rolled"))
	}
	sentences = append(sentences, c.lag(t)...)
	if len(sentences) == 1 {
		// An explanation with one turn's numbers would be false of the others.
		why := c.textOf(first, "-folded", c.args(first))
		if (why == "" || kinds[0] == event.Appended) && len(groups[kinds[0]]) == 1 {
			why = c.Words(first).Explanation
		}
		sentences = append(sentences, why)
	}
	lasts := api.Span(t.At - first.At)
	if wait := t.Span - lasts; wait >= api.Minute {
		sentences[0] = c.say("turn.time", "span", rounded(wait)) + " " + sentences[0]
		label = c.say("turn.time-label", "span", rounded(wait)) + ": " + label
	}
	if lasts >= api.Minute {
		sentences = append(sentences, c.say("turn.lasts", "span", rounded(lasts)))
	}
	return Words{Headline: sentences[0], Label: label,
		Explanation: strings.TrimSpace(strings.Join(sentences[1:], " "))}
}

// lag says how far the only mirror of a picture of sites is behind, if it is.
func (c *Told) lag(t *conversation.Turn) []string {
	if all := t.After.Mirroring(); c.Focus.ShowsSites && len(all) == 1 && !all[0].Stopped &&
		all[0].Lag > 0 {
		return []string{c.say("turn.fold-lag", "n", all[0].Lag*c.scale(t))}
	}
	return nil
}

// foldLabel says in the diagram what a fold begins with.
func (c *Told) foldLabel(group []*conversation.Turn) string {
	if key := "turn.fold-" + group[0].Event.Kind.String() + "-label"; c.texts.Has(key) {
		return c.say(key)
	}
	return c.Words(group[len(group)-1]).Label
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
		if len(group) == 2 && c.Words(group[0]).Headline != headline {
			headline = c.Words(group[0]).Headline + " " + headline
		} else if len(group) > 2 {
			headline += " " + c.say("turn.fold-alike", "n", len(group)-1)
		}
		return headline
	}
	if last.Name == "leader" {
		return c.say(key, append(c.args(last), "n", len(group))...)
	}
	var nodes []string
	all := conversation.Turn{After: last.After}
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
	if last.Event.Kind == event.Fetched && len(nodes) > 1 && !copyTheSame(group) {
		return c.say("turn.fold-fetch-unequal", "nodes", events.List(c.texts, c.Lang, nodes))
	}
	if slices.Sort(nodes); len(nodes) > 1 {
		key += "-several"
	}
	return c.say(key, "nodes", events.List(c.texts, c.Lang, nodes), "n", len(places),
		"records", c.records(&all))
}

// copyTheSame reports whether all followers of some turns get the same offsets.
func copyTheSame(group []*conversation.Turn) bool {
	spans := map[api.NodeID][2]int64{}
	for _, t := range group {
		span, seen := spans[t.From]
		if !seen {
			span[0] = t.Event.From
		}
		spans[t.From] = [2]int64{span[0], t.Event.To}
	}
	return !slices.ContainsFunc(group,
		func(t *conversation.Turn) bool { return spans[t.From] != spans[group[0].From] })
}
