package turns

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/viz/words/events"
)

// meanwhile accounts for what a press draws, though it has happened in its fold. Outside a scene,
// something always has, so only a pause does.
func (c *Told) meanwhile(t *conversation.Turn) string {
	scene := c.Question.Scene
	if scene == nil && t.Kind != conversation.Time || t.Kind == conversation.Fold ||
		t.Kind == conversation.Result {
		return ""
	}
	var written conversation.Records
	var rolls int64
	var cleaners, copiers []api.NodeID
	for _, inner := range t.Folded {
		switch {
		case !inner.Shows() || scene != nil && !scene.Casts(inner):
		case inner.Event.Kind == event.Appended && scene != nil && !scene.Subject.HasAll() &&
			!slices.ContainsFunc(inner.Records.Named,
				func(r conversation.Record) bool { return scene.Subject.HasRecord(r.Record) }):
		case inner.Event.Kind == event.Appended && inner.Case != conversation.ByMaker &&
			!inner.IsAbsorbed() && t.Kind != conversation.Message:
			written.Named = append(written.Named, inner.Records.Named...)
			written.Count += inner.Records.Count + inner.Omitted.Records
		case t.Name == conversation.Clean && inner.Name == conversation.Roll &&
			inner.From == t.From:
			rolls += 1 + inner.Omitted.Turns
		case scene != nil && isDropDuring(t, inner) && !slices.Contains(cleaners, inner.From):
			cleaners = append(cleaners, inner.From)
		case t.Name == conversation.OK && !c.NamesClusters() && isCopyBefore(t, inner):
			copiers = append(copiers, inner.From)
		}
	}
	var said []string
	if written.Count > 0 {
		said = append(said, c.say("turn.meanwhile-written", "records", c.counted(t, written)))
		if rolls > 0 && len(t.World.Clusters) == 1 {
			said = append(said, c.say("turn.fold-rolls", "n", rolls))
		}
	}
	if names := c.nodeNames(t, cleaners); len(names) > 0 {
		said = append(said, events.Capital(c.say("turn.meanwhile", "n", len(names),
			"nodes", events.List(c.texts, c.Lang, names))))
	}
	if names := c.nodeNames(t, copiers); len(names) > 0 {
		said = append(said, c.say("turn.meanwhile-copied", "n", len(names),
			"nodes", events.List(c.texts, c.Lang, names)))
	}
	return sentences(said...)
}

// isDropDuring reports whether a cleaner drops a record in the fold of a wait or of an offset map.
func isDropDuring(t, inner *conversation.Turn) bool {
	return inner.Name == conversation.Drop &&
		(t.Kind == conversation.Time || t.Name == conversation.Map)
}

// isCopyBefore reports whether a follower copies the records of a response before that is sent.
func isCopyBefore(response, inner *conversation.Turn) bool {
	return inner.Name == conversation.Copy && inner.At <= response.Wire.Sent &&
		inner.Records.Covers(response.Records)
}
