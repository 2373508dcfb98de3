package incident

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// Words writes sentences in one language. World supplies the names of topics and clients.
type Words struct {
	Texts *i18n.Texts
	Lang  i18n.Lang
	World *world.World
}

func (w Words) say(key string, args ...any) string { return w.Texts.Say(w.Lang, key, args...) }

func (w Words) sentence(key string, args ...any) string {
	return events.Capital(w.say(key, args...))
}

func (w Words) node(id api.NodeID, form string, clusters int) string {
	return events.NodeName(w.Texts, w.Lang, w.World, id, form, clusters)
}

// Notable describes an event by the facts of its moment, so the sentence never changes.
func (w Words) Notable(n *world.Notable) (text, tone string) {
	e := events.Event{Event: n.Event, Limit: n.Limit, Last: n.Last, OnlyUnclean: n.OnlyUnclean}
	cut := w.say("noun.offsets", "from", e.To, "to", e.From-1)
	if e.From == e.To+1 {
		cut = w.say("noun.offset", "from", e.To)
	}
	parts := w.Partitions(n.Partitions)
	if e.Kind == event.LeaderChanged && e.NoLeader() && n.Clusters > 1 { // no broker is named
		parts = w.say("noun.in-cluster", "node", parts,
			"cluster", cluster.Letter(api.NodeID(e.From).Cluster()))
	}
	args := []any{"parts", parts, "cut", cut, "limit", n.Limit,
		"actor", w.node(e.Node, "", n.Clusters), "actor-gen", w.node(e.Node, "-gen", n.Clusters),
		"other", w.node(e.Peer, "", n.Clusters), "other-gen", w.node(e.Peer, "-gen", n.Clusters),
		"client-gen", w.node(n.Client, "-gen", n.Clusters),
		"cluster", cluster.Letter(e.Node.Cluster())}
	key, tone := e.Long(w.Texts)
	args = append(args, story.LocalArgs(w.Texts, w.Lang, w.World, n.Event)...)
	text = w.sentence(key, args...)
	if e.Kind == event.ISRChanged && e.ISRSize() < n.Limit {
		text += " " + w.say("event.under-min-isr", "limit", n.Limit)
	}
	if e.Kind == event.MemberBehind && n.Client != 0 {
		text += " " + w.say("event.hot-key", args...)
	}
	return text, tone
}

// Partitions names some.
func (w Words) Partitions(list []api.TP) string {
	var names []string
	for _, tp := range list {
		names = append(names, "`"+w.World.PartName(tp.Topic, tp.Partition)+"`")
	}
	return events.List(w.Texts, w.Lang, names)
}

// Clock writes a time since the start as minutes and seconds, with hours once there are any.
func Clock(at api.Time) string {
	s := int64(at.Since() / api.Second)
	if s >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
	}
	return fmt.Sprintf("%d:%02d", s/60, s%60)
}

// Time is Clock, with days once there are any.
func (w Words) Time(at api.Time) string {
	days := at.Since() / api.Day * api.Day
	if days == 0 {
		return Clock(at)
	}
	s := int64((at.Since() - days) / api.Second)
	return fmt.Sprintf("%s + %d:%02d:%02d", i18n.Duration(w.Lang, days.MS()), s/3600, s/60%60,
		s%60)
}
