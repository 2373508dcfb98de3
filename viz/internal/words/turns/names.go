package turns

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/event"
	"highwater/core/world"
	"highwater/internal/model/conversation"
	"highwater/viz/cluster"
	"highwater/viz/internal/words/events"
)

// NamesClusters reports whether a cluster stands for its brokers, as it does in the picture.
func (c *Told) NamesClusters() bool { return c.Focus.ShowsSites && c.Focus.HidesFollowers }

// NodeName names a node of a turn with its noun.
func (c *Told) NodeName(t *conversation.Turn, id api.NodeID) string { return c.name(t, id, "") }

// name calls a broker as the picture does. form is "" or, for the genitive, "-gen".
func (c *Told) name(t *conversation.Turn, id api.NodeID, form string) string {
	w := t.After
	isAboutBroker := slices.Contains([]string{"leader", "down", "up", "fenced", "shutting-down"},
		t.Name)
	switch {
	case !id.IsBroker():
	case c.NamesClusters() && !isAboutBroker:
		return c.say("noun.cluster"+form, "letter", cluster.Letter(id.Cluster()))
	case System(w, id) != "":
		key := "turn.of-" + strings.ToLower(System(w, id))
		return c.say(key, "node", events.NodeName(c.texts, c.Lang, w, id, form, 1))
	}
	return events.NodeName(c.texts, c.Lang, w, id, form, cluster.Clusters(w))
}

// System is Kafka or Redpanda for a broker of a world that compares them, and otherwise empty.
func System(w *world.World, id api.NodeID) string {
	switch {
	case len(w.Clusters) != 2 || w.Clusters[0].Config.Compaction == w.Clusters[1].Config.Compaction:
		return ""
	case w.Of(id).Config.Compaction == coordinate.Kafka:
		return "Kafka"
	}
	return "Redpanda"
}

func (c *Told) ownName(t *conversation.Turn, id api.NodeID) string {
	return events.NodeName(c.texts, c.Lang, t.After, id, "", cluster.Clusters(t.After))
}

// inOneLog are the turns whose words name an offset, but no partition.
var inOneLog = []string{"append", "append-first", "append-txn", "drop", "keep", "cleaned", "clean",
	"remove-segment", "lso"}

// logPrefix is the key of the words that name a turn's log, if its headline could be taken for
// another's. Logs of different cleanup policies are known by those.
func (c *Told) logPrefix(t *conversation.Turn) (key string) {
	for i := 0; i < len(c.Turns) && slices.Contains(inOneLog, t.Name); i++ {
		switch o := &c.Turns[i]; {
		case !slices.Contains(inOneLog, o.Name) || o.From != t.From:
		case o.Event.Topic != t.Event.Topic && policyOf(o) != policyOf(t):
			return "turn.in-policy"
		case o.Event.Topic != t.Event.Topic || o.Event.Part != t.Event.Part:
			key = "turn.in-partition"
		}
	}
	return key
}

func policyOf(t *conversation.Turn) string {
	switch topic := cluster.TopicIn(t.After, t.From.Cluster(), t.Event.Topic); {
	case topic == nil || !topic.Config.Compact:
		return "delete"
	case topic.Config.Delete:
		return "compact,delete"
	}
	return "compact"
}

// scale is how many records the picture counts for each that is simulated.
func (c *Told) scale(t *conversation.Turn) int64 {
	if !c.Focus.ShowsSites {
		return 1
	}
	return t.After.Link.Real(1)
}

// Meaning explains a field of a message in a few words.
func (c *Told) Meaning(field string) string {
	return c.say("meaning." + strings.ToLower(strings.ReplaceAll(field, ".", "-")))
}

// records names a turn's records if they are few. In Russian it is in the accusative.
func (c *Told) records(t *conversation.Turn) string {
	const namedMax, listedMax = 8, 4
	if kind := t.Event.Kind; (kind == event.ConsumerRead || kind == event.MemberFetched) &&
		(len(t.Records) == 0 || len(t.Records) > namedMax || !readable(t.Records[0].Key)) {
		return c.say("turn.records-counted", "n", t.Event.A)
	}
	isValue := func(r conversation.Record) bool { return !r.Tombstone }
	if len(t.Records) > listedMax && !slices.ContainsFunc(t.Records, isValue) {
		return c.say("turn.records-tombstones")
	}
	if len(t.Records) == 0 || len(t.Records) > namedMax {
		return c.say("turn.records")
	}
	var names []string
	for _, r := range t.Records {
		key := "turn.record"
		if c.scale(t) > 1 { // it stands for many keys
			r.Key = ""
		}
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
	if last := len(names) - 1; last > 0 && last < listedMax {
		names = []string{strings.Join(names[:last], ", "), names[last]}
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
