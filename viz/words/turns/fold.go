package turns

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/viz/words/events"
)

// subjects are what a fold can hold, in the order in which it names them.
var subjects = []string{"moves", "errors", "writes", "cleanup", "roles", "reads", "copies", "rest"}

func subjectOf(t *conversation.Turn) string {
	switch kind := t.Event.Kind; {
	case t.IsInternal():
	case t.IsMove():
		return "moves"
	case kind == event.Appended:
		return "writes"
	case kind == event.Fetched, t.Name == conversation.FetchedGap:
		return "copies"
	case kind == event.MemberFetched, kind == event.OffsetCommitted,
		kind == event.PartitionAssigned:
		return "reads"
	case kind == event.Refused, kind == event.ClientRetry, t.Name == conversation.MirrorFailed:
		return "errors"
	case kind == event.RecordRemoved, kind == event.SegmentRemoved:
		return "cleanup"
	case kind == event.LeaderChanged, kind == event.ISRChanged:
		return "roles"
	}
	return "rest"
}

// holds names the two weightiest subjects of a turn's fold.
func (c *Told) holds(t *conversation.Turn) string {
	const namedMax = 2
	counts := map[string]int{}
	for _, inner := range t.Folded {
		counts[subjectOf(inner)]++
	}
	var named []string
	for _, s := range subjects {
		if counts[s] > 0 && len(named) < namedMax && (s != "rest" || named == nil) {
			named = append(named, c.say("turn.holds-"+s, "n", counts[s]))
		}
	}
	return strings.Join(named, ", ")
}

// action is what one node does to records within a fold.
type action struct {
	first   *conversation.Turn
	records conversation.Records
}

// isAside reports whether a folded turn is outside the scene, or a follower's own cleanup.
func (c *Told) isAside(t *conversation.Turn) bool {
	scene := c.Question.Scene
	return scene != nil && !scene.Casts(t) || t.From.IsBroker() && !t.IsAtLeader()
}

// fold says what the first nodes of a fold do to records, or else only what it holds.
func (c *Told) fold(t *conversation.Turn, w *Words) {
	const sentencesMax = 3
	var actions []*action
	var omitted int64
	for _, inner := range t.Folded {
		omitted += inner.Omitted.Turns
		movesRecords := inner.Shows() && inner.Records.Count != 0 && inner.Name != conversation.Copy
		if !movesRecords || inner.IsAbsorbed() || c.isAside(inner) ||
			!c.texts.Has("turn.fold-"+inner.Event.Kind.String()) {
			continue
		}
		i := slices.IndexFunc(actions, func(d *action) bool {
			return d.first.Event.Kind == inner.Event.Kind && d.first.From == inner.From
		})
		if i < 0 {
			i, actions = len(actions), append(actions, &action{first: inner})
		}
		all := &actions[i].records
		all.Named = append(all.Named, inner.Records.Named...)
		all.Count += inner.Records.Count + inner.Omitted.Records
	}
	var said []string
	for _, d := range actions[:min(len(actions), sentencesMax)] {
		if d.records.Count == d.first.Records.Count && d.first.Name == conversation.Append &&
			c.scale(t) == 1 {
			headline, reason := c.stay(d.first)
			said = append(said, headline)
			if d.first.Case == conversation.ByMaker {
				said = append(said, reason)
			}
			continue
		}
		records := c.counted(d.first, d.records)
		said = append(said, events.Capital(c.say("turn.fold-"+d.first.Event.Kind.String(),
			"nodes", c.NodeName(d.first, d.first.From), "records", records)))
	}
	said = slices.Compact(said)
	if said == nil {
		said = []string{c.say("turn.folded", "what", w.Folded)}
	}
	said = append(said, c.foldedWrites(t)...)
	if all := t.World.Mirroring(); len(all) == 1 && !all[0].Stopped && all[0].OnlyInSource > 0 {
		said = append(said, c.say("turn.fold-lag", "n", all[0].OnlyInSource*c.scale(t)))
	}
	if t.Span >= api.Minute {
		said = append(said, c.say("turn.time", "span", rounded(t.Span)))
	}
	if omitted > 0 && actions == nil {
		said = append(said, c.say("turn.fold-omitted", "n", omitted))
	}
	w.Headline, w.Explanation, w.Label = said[0], sentences(said[1:]...), w.Folded
	if len(actions) == 1 {
		w.Label = strings.TrimSuffix(w.Headline, ".")
	}
}

// counted is records for a sentence without offsets, which can count as the picture does.
func (c *Told) counted(t *conversation.Turn, all conversation.Records) string {
	all.Count *= c.scale(t)
	return c.records(t, all)
}

// foldedWrites says what a count of records would hide: their batches, deletes and new segments.
func (c *Told) foldedWrites(t *conversation.Turn) (said []string) {
	var batches, rolls int64
	var hasDeletes bool
	for _, inner := range t.Folded {
		switch {
		case !inner.Shows() || c.isAside(inner):
		case inner.Event.Kind == event.Appended:
			batches += 1 + inner.Omitted.Turns
			hasDeletes = hasDeletes || inner.Records.Count > 1 && slices.ContainsFunc(
				inner.Records.Named, func(r conversation.Record) bool { return r.Tombstone })
		case inner.Name == conversation.Roll:
			rolls += 1 + inner.Omitted.Turns
		}
	}
	if hasDeletes {
		said = append(said, c.say("turn.fold-deletes"))
	}
	if len(t.World.Clusters) > 1 { // a sum over both would be true of neither
		return said
	}
	if batches > 1 && t.Span < api.Minute {
		said = append(said, c.say("turn.fold-batches", "n", batches, "ms", max(t.Span.MS(), 1)))
	}
	if rolls > 0 {
		said = append(said, c.say("turn.fold-rolls", "n", rolls))
	}
	return said
}
