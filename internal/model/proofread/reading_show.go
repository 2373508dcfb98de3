package proofread

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/line"
	"highwater/core/world"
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
// surprise. It takes the first topic, its partition 0 and that partition's first replica.
func (g *reading) readShow() {
	cluster, named := g.world.Home(), g.line.Value("broker")
	for b := range g.world.AllBrokers() {
		if b.ID.String() == named {
			cluster = g.world.Of(b.ID)
		}
	}
	image, index := cluster.Image(), int32(0)
	if has(g.line, "subject") {
		index = image.TopicIndex(g.line.Value("subject"))
	}
	shown := cluster.Partition(index, int32(g.line.Number("partition", 0)))
	if !shows(g.line, replicaViews) || shown == nil { // the command itself names what is missing
		return
	}
	topic := &image.Topics[index]
	withTopic := g.offer
	if !has(g.line, "subject") {
		withTopic = g.offer.plus(topic.Name)
	}
	if !has(g.line, "subject") && len(image.Topics) > 1 {
		g.note("It shows only the first topic, %s.", "Команда показывает только первый топик, %s.",
			quoted(topic.Name))
		g.offer = withTopic
	}
	if parts := len(topic.Parts); parts > 1 && !has(g.line, "partition") {
		g.note("It shows only partition 0 of %d.", "Команда показывает только партицию 0 из %d.",
			parts)
		for part := 1; part < parts && named == ""; part++ {
			other := withTopic.set("partition", strconv.Itoa(part))
			g.after = append(g.after, other.String())
		}
		g.offer = withTopic.set("partition", "0")
	} else if named == "" && shown.Leader != 0 && shown.Leader != shown.Replicas[0] {
		g.note("It shows the first replica, on %s. The leader is %s now.",
			"Команда показывает первую реплику, на %s. Лидер сейчас — %s.",
			quoted(shown.Replicas[0].String()), quoted(shown.Leader.String()))
		g.offer = withTopic.plus(shown.Leader.String())
	}
}
