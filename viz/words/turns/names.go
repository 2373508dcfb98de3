package turns

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
	"highwater/viz/words/fates"
)

// NamesClusters reports whether a cluster stands for its brokers, as it does in the picture.
func (c *Told) NamesClusters() bool { return c.namesClusters }

// NodeName names a node of a turn with its noun.
func (c *Told) NodeName(t *conversation.Turn, id api.NodeID) string { return c.name(t, id, "") }

// aboutBroker are the turns that would be false of a whole cluster.
var aboutBroker = []conversation.Name{conversation.Leader, conversation.Down, conversation.Up,
	conversation.Fenced, conversation.ShuttingDown, conversation.LeavesISR, conversation.JoinsISR,
	conversation.NotRegistered}

// name calls a broker as the picture does. form is "", "-gen" or "-dat".
func (c *Told) name(t *conversation.Turn, id api.NodeID, form string) string {
	node, peer := t.Event.Node, t.Event.Peer
	isWithinCluster := node.IsBroker() && peer.IsBroker() && node.Cluster() == peer.Cluster()
	isAboutMirror := t.Event.Kind == event.MirrorState || t.Event.Kind == event.MirrorEnds
	isAboutBroker := slices.Contains(aboutBroker, t.Name) || isWithinCluster && !isAboutMirror
	return c.noun(t.World, id, form, isAboutBroker)
}

func (c *Told) noun(w *world.World, id api.NodeID, form string, isAboutBroker bool) string {
	switch {
	case !id.IsBroker():
	case c.NamesClusters() && !isAboutBroker:
		return c.say("steps.site"+form, "letter", cluster.Letter(id.Cluster()))
	case c.drawsSites:
		return c.say("steps.of-site", "node", events.NodeName(c.texts, c.Lang, w, id, form, 1),
			"letter", cluster.Letter(id.Cluster()))
	case c.namesKafka(w):
		return c.say("steps.kafka" + form)
	case System(w, id) != "":
		key := "turn.of-" + strings.ToLower(System(w, id))
		return c.say(key, "node", events.NodeName(c.texts, c.Lang, w, id, form, 1))
	}
	return events.NodeName(c.texts, c.Lang, w, id, form, cluster.Clusters(w))
}

// namesKafka reports whether the picture has a single broker, in a box that is called Kafka.
func (c *Told) namesKafka(w *world.World) bool {
	r := c.run
	stop := stopAt(r, c.Last)
	hasOneBroker := len(w.Clusters) == 1 && len(cluster.Brokers(w)) == 1
	drawsOneBroker := hasOneBroker && len(r.Stops) > 0 && r.ArrangementAt(stop) == subject.Flow
	if !drawsOneBroker || r.Live() && !r.IsMachine() {
		return false
	}
	return !slices.ContainsFunc(r.Home().StopsOf(r.SceneAt(stop).Name), func(i int) bool {
		parts := new(player.Figure).Parts(r.Home(), r.Home().StopBeat(i))
		return parts.Shows("followers")
	})
}

// Title is the name on a node's box, for the diagram.
func (c *Told) Title(w *world.World, id api.NodeID, lang i18n.Lang) string {
	switch {
	case id.IsMaker():
		return "MirrorMaker"
	case id.IsClient():
		return w.Name(id)
	case !id.IsBroker() && len(w.Clusters) > 1:
		return c.texts.Say(lang, "cluster.controller") + " " + cluster.Letter(id.Cluster())
	case !id.IsBroker():
		return c.texts.Say(lang, "cluster.controller")
	case c.NamesClusters():
		return c.texts.Say(lang, "sites.name", "site", cluster.Letter(id.Cluster()))
	case c.namesKafka(w):
		return "Kafka"
	case System(w, id) != "":
		return fmt.Sprint(System(w, id), " ", id.Local())
	}
	return c.texts.Say(lang, "stage.broker", "n", cluster.Number(id))
}

// System is Kafka or Redpanda for a broker of a world that compares them, and otherwise empty.
func System(w *world.World, id api.NodeID) string {
	switch {
	case len(w.Clusters) != 2 || w.Clusters[0].Config.Compaction == w.Clusters[1].Config.Compaction:
		return ""
	case w.Of(id).Config.Compaction == coordinate.Kafka:
		return "Kafka"
	case w.Of(id).Config.Compaction == coordinate.Proposed:
		return ""
	}
	return "Redpanda"
}

func (c *Told) ownName(t *conversation.Turn, id api.NodeID) string {
	return c.noun(t.World, id, "", true)
}

// inOneLog are the turns whose words name an offset, but no partition.
var inOneLog = []conversation.Name{conversation.Append, conversation.AppendTxn, conversation.Drop,
	conversation.Keep, conversation.Cleaned, conversation.Clean, conversation.RemoveSegment,
	conversation.StableOffset, conversation.Poll, conversation.Commit}

// logPrefix is the key of the words that name a turn's log, if its headline could be taken for
// another's. Logs of different cleanup policies are known by those.
func (c *Told) logPrefix(t *conversation.Turn) (key string) {
	if t.Name == conversation.Leader && t.Event.To == 0 && len(t.World.Clusters) > 1 {
		return "turn.in-cluster"
	}
	for i := 0; i < len(c.Turns) && slices.Contains(inOneLog, t.Name); i++ {
		switch o := c.Turns[i]; {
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
	switch topic := cluster.TopicIn(t.World, t.From.Cluster(), t.Event.Topic); {
	case topic == nil || !topic.Config.Compact:
		return "delete"
	case topic.Config.Delete:
		return "compact,delete"
	}
	return "compact"
}

// scale is how many records the picture counts for each that is simulated.
func (c *Told) scale(t *conversation.Turn) int64 {
	if !c.drawsSites {
		return 1
	}
	return t.World.Link.Real(1)
}

// Meaning explains a field of a message in a few words.
func (c *Told) Meaning(field string) string {
	return c.say("meaning." + strings.ToLower(strings.ReplaceAll(field, ".", "-")))
}

const recordsNamedMax = 4

// records names some records of a turn if they are few, and otherwise counts them. The followed one
// is always named. In Russian it is in the accusative.
func (c *Told) records(t *conversation.Turn, all conversation.Records) string {
	var names []string
	for _, r := range all.Named {
		isFollowed := c.Followed != nil && r.ID == c.Followed.ID && names == nil
		isBrief := all.Count == 1 || r.Marker != "" || r.Tombstone || readable(r.Value)
		if name := c.record(t, r); name != "" &&
			(all.Count <= recordsNamedMax && isBrief || isFollowed) {
			names = append(names, name)
		}
	}
	switch last := len(names) - 1; {
	case all.Count == 0 && !t.IsInternal() && fetchesBatches(t):
		return c.say("turn.record-empty")
	case all.Count == 0 && t.Name != conversation.Consume && t.Name != conversation.Poll &&
		t.Kind != conversation.Result:
		return c.say("turn.records")
	case names == nil && all.Count == 1:
		return c.say("turn.record-unnamed")
	case names == nil:
		return c.say("turn.records-counted", "n", all.Count)
	case int64(len(names)) < all.Count:
		return c.say("turn.records-more", "list", strings.Join(names, ", "),
			"n", all.Count-int64(len(names)))
	case last > 0:
		names = []string{strings.Join(names[:last], ", "), names[last]}
	}
	return events.List(c.texts, c.Lang, names)
}

func fetchesBatches(t *conversation.Turn) bool {
	return t.Event.Kind == event.Fetched || t.Batches() != nil && t.Wire.Request.Kind == api.Fetch
}

// record is empty for one that has no key, or that stands for many.
func (c *Told) record(t *conversation.Turn, r conversation.Record) string {
	key := markup.Code(fates.Label(r.Key))
	switch {
	case r.Marker != "" && r.ProducerID < 0:
		return c.say("turn.record-control")
	case r.Marker != "":
		return c.say("turn.record-marker", "key", r.Marker)
	case r.Key == "" || c.scale(t) > 1:
		return ""
	case r.Tombstone:
		return c.say("turn.record-tombstone", "key", key)
	case !readable(r.Value):
		return c.say("turn.record-key", "key", key)
	}
	return fates.Name(&r)
}

// Offsets lists those of the records in a Fetch response, as 3–4, 7. It is empty for other turns.
func Offsets(t *conversation.Turn) string {
	const runsMax = 3
	if t.Message == nil || !t.Message.Response || t.Wire.Request.Kind != api.Fetch {
		return ""
	}
	var runs []string
	for i, run := range t.Runs() {
		switch {
		case i == runsMax:
			return strings.Join(append(runs, "…"), ",")
		case run.First == run.Last:
			runs = append(runs, fmt.Sprint(run.First))
		default:
			runs = append(runs, fmt.Sprint(run.First, "–", run.Last))
		}
	}
	return strings.Join(runs, ",")
}

// readable reports whether a key or a value can stand in a sentence, and stays text there.
func readable(text string) bool {
	return text != "" && fates.Label(text) == text
}
