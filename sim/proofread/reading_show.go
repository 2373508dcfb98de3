package proofread

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/shown"
	"highwater/sim/world"
)

// replicaViews are the kinds of show that print something of one replica.
const replicaViews = "files batches records cleaner checklist retention state"

// shows reports whether a show is of one of some kinds.
func shows(l line.Line, kinds string) bool {
	return slices.Contains(strings.Fields(kinds), l.Value("what"))
}

func showsOtherThan(kinds string) func(*world.World, line.Line) bool {
	return func(_ *world.World, l line.Line) bool { return !shows(l, kinds) }
}

// readShow says which replica a show prints, where its line leaves that open and the choice may
// surprise.
func (g *reading) readShow() {
	chosen, err := shown.Choose(g.world, g.line)
	if !shows(g.line, replicaViews) || err != nil { // the command itself reports the error
		return
	}
	topic, withTopic := chosen.Topic, g.offer
	if !has(g.line, "subject") {
		withTopic = g.offer.plus(topic.Name)
		if slices.ContainsFunc(chosen.Cluster.Image().Topics, func(other metadata.Topic) bool {
			return other.Exists() && !other.Internal() && other.Name != topic.Name
		}) {
			g.note("The command shows only the first topic, %s.",
				"Команда показывает только первый топик, %s.", quoted(topic.Name))
			g.offer = withTopic
		}
	}
	hasOtherLeader := func(p *metadata.Partition) bool {
		return !has(g.line, "broker") && p.Leader != 0 && p.Leader != p.Replicas[0]
	}
	atLeader := func(command words, p *metadata.Partition) words {
		if hasOtherLeader(p) {
			return command.plus(p.Leader.String())
		}
		return command
	}
	if parts := len(topic.Parts); parts > 1 && topic.Plan == nil && !has(g.line, "partition") {
		g.note("The command shows only partition 0 of %d.",
			"Команда показывает только партицию 0 из %d.", parts)
		for part := 1; part < parts && !has(g.line, "broker"); part++ {
			other := withTopic.set("partition", strconv.Itoa(part))
			g.after = append(g.after, atLeader(other, &topic.Parts[part]).String())
		}
		withTopic = withTopic.set("partition", "0")
		g.offer = withTopic
	}
	if p := chosen.Partition; hasOtherLeader(p) && chosen.Broker != p.Leader {
		g.note("The command shows the first replica, on %s, but the leader is %s.",
			"Команда показывает первую реплику, на %s, но лидер — %s.",
			quoted(chosen.Broker.String()), quoted(p.Leader.String()))
		g.offer = atLeader(withTopic, p)
	}
}
