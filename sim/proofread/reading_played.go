package proofread

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Played is a command together with its effects, so that a remark need not predict them.
type Played struct {
	// At is its line's number, and Command its text as it was typed.
	At      int
	Command string
	Line    line.Line
	// Steps are the steps that the command has caused, and World is the world after them.
	Steps []event.Step
	World *world.World
}

// LineRemark is a remark with the number of the line that it is about. An effect can show long
// after the command that has caused it.
type LineRemark struct {
	At int
	*Remark
}

// newcomer is a member that has Kafka's default for auto.offset.reset, and no position yet.
type newcomer struct {
	name    string
	at      int
	command string
}

// ReadPlayed says what may surprise in the steps of a command.
func (r *Reader) ReadPlayed(p Played) []LineRemark {
	g := reading{Reader: r, world: p.World, line: p.Line, offer: split(p.Command)}
	name := p.Line.Value("client")
	switch p.Line.Verb {
	case "topic":
		g.readReplicas(p.Steps)
	case "consume":
		g.readConsume(p.Steps)
	case "commit", "reset-offsets", "txn":
		r.reads = slices.DeleteFunc(r.reads, func(e event.Event) bool { return e.Group != "" })
	case "consumer", "restart":
		if has(p.Line, "auto.offset.reset") {
			r.forgetNewcomer(name)
		} else if p.Line.Verb == "consumer" {
			r.newcomers = append(r.newcomers, newcomer{name: name, at: p.At, command: p.Command})
		}
	}
	g.readCreation(p.Steps)
	remarks := r.readStarts(p)
	if remark := g.remark(p.Command); remark != nil {
		remarks = append(remarks, LineRemark{At: p.At, Remark: remark})
	}
	return remarks
}

func (r *Reader) forgetNewcomer(name string) {
	r.newcomers = slices.DeleteFunc(r.newcomers, func(n newcomer) bool { return n.name == name })
}

// eventsIn returns the wanted events of the first step that has any.
func eventsIn(steps []event.Step, isWanted func(*event.Event) bool) (found []event.Event) {
	for i := 0; i < len(steps) && found == nil; i++ {
		for j := range steps[i].Events {
			if e := &steps[i].Events[j]; isWanted(e) {
				found = append(found, *e)
			}
		}
	}
	return found
}

// readStarts remarks on each newcomer that found no committed offset, and so started past offset 0.
// It forgets every newcomer that has found its first position.
func (r *Reader) readStarts(p Played) (remarks []LineRemark) {
	for _, n := range slices.Clone(r.newcomers) {
		member := p.World.Member(n.name)
		starts := eventsIn(p.Steps, func(e *event.Event) bool {
			hasPosition := e.Kind == event.PositionReset || e.Kind == event.MemberFetched
			return hasPosition && member != nil && e.Node == member.ID
		})
		if starts != nil {
			r.forgetNewcomer(n.name)
		}
		late := slices.IndexFunc(starts, func(e event.Event) bool {
			return e.Why == why.NoCommittedOffset && e.To > 0
		})
		if late < 0 {
			continue
		}
		e := starts[late]
		topic := p.World.Of(e.Peer).Image().Topics[e.Topic].Name
		text := say("%s found no committed offset. With Kafka's default, "+
			"`auto.offset.reset=latest`, it started at offset %d of %s.",
			"%s не нашёл закоммиченного offset. В Kafka по умолчанию действует "+
				"`auto.offset.reset=latest`, поэтому он начал с offset %d в %s.",
			quoted(n.name), e.To, quoted(topic+"-"+strconv.Itoa(int(e.Part))))
		offer := split(n.command).set("auto.offset.reset", "earliest").String()
		remarks = append(remarks,
			LineRemark{At: n.at, Remark: &Remark{Text: text, Offer: []string{offer}}})
	}
	return remarks
}

// readReplicas remarks on a new topic that got one replica by default, although there are brokers
// for more.
func (g *reading) readReplicas(steps []event.Step) {
	const usualReplicas = 3
	isRefused := func(e *event.Event) bool { return e.Kind == event.ConfigRefused }
	if has(g.line, "replicas") || has(g.line, "assignment") || eventsIn(steps, isRefused) != nil {
		return
	}
	name, cluster := g.line.Value("topic"), &g.world.Clusters[g.line.Number("on", 1)-1]
	topic, brokers := cluster.Image().TopicIndex(name), len(cluster.Brokers)
	if topic < 0 || brokers == 1 || len(cluster.Image().Topics[topic].Parts[0].Replicas) > 1 {
		return
	}
	g.note("As in Kafka, the default is one replica, so each record of %s is stored on only one "+
		"of the %d brokers.", "Как и в Kafka, по умолчанию реплика одна, поэтому каждая запись "+
		"%s хранится только на одном брокере из %d.", quoted(name), brokers)
	g.offer = g.offer.set("replication.factor", strconv.Itoa(min(brokers, usualReplicas)))
}

// readCreation remarks on a topic that a client has created, if it may have meant another one.
func (g *reading) readCreation(steps []event.Step) {
	made := eventsIn(steps, func(e *event.Event) bool { return e.Why == why.TopicAutoCreated })
	name := g.line.Value("topic")
	if made == nil || g.offer.at(2) != name {
		return
	}
	const second = 1
	isInSecond := len(g.world.Clusters) > second && made[0].Node.Cluster() != second &&
		g.world.Clusters[second].Image().TopicIndex(name) >= 0
	switch similar := SimilarTopic(g.world.Of(made[0].Node), name); {
	case isInSecond && !sends(g.line.Verb) && !has(g.line, "on"):
		g.offer = g.offer.set("on", "2")
	case similar != "":
		g.offer = g.offer.replace(2, similar)
	default:
		return
	}
	g.note("The cluster had no topic %s, so a broker has created it, as in Kafka.",
		"В кластере не было топика %s, и брокер создал его, как и в Kafka.", quoted(name))
}

// SimilarTopic is another of the users' topics, for which a name may be a typo. It may be empty.
func SimilarTopic(c *world.Cluster, name string) string {
	var others []string
	for _, t := range c.Image().Topics {
		if t.Exists() && !t.Internal() && t.Name != name {
			others = append(others, t.Name)
		}
	}
	return line.Nearest(name, others)
}

func (g *reading) readConsume(steps []event.Step) {
	reads := eventsIn(steps, func(e *event.Event) bool { return e.Kind == event.ConsumerRead })
	if reads == nil {
		return
	}
	read := reads[0]
	cluster := g.world.Of(read.Peer)
	parts := len(cluster.Image().Topics[read.Topic].Parts)
	if parts > 1 && !has(g.line, "partition") {
		g.note("It reads only partition 0 of %d.", "Команда читает только партицию 0 из %d.", parts)
		for part := 1; part < parts; part++ {
			g.after = append(g.after, g.offer.set("partition", strconv.Itoa(part)).String())
		}
		g.offer = g.offer.set("partition", "0")
	}
	if awaitsMarker(cluster, api.TP{Topic: read.Topic, Partition: read.Part}) {
		g.note("A transaction has ended, but its marker is not yet committed in this partition.",
			"Транзакция завершена, но её маркер в этой партиции ещё не закоммичен.")
		g.before = []string{"wait 1s"}
	}
	if eventview.Read(&read).Records > 0 {
		g.readRepetition(read)
		g.reads = append(g.reads, read)
	}
}

// awaitsMarker reports whether a coordinator has yet to end a transaction that holds back the last
// stable offset of a partition.
func awaitsMarker(cluster *world.Cluster, tp api.TP) bool {
	leader := cluster.LeaderReplica(tp.Topic, tp.Partition)
	if leader == nil || leader.Log.FirstUnstable < 0 {
		return false
	}
	for _, b := range cluster.Brokers {
		if b.Txn == nil {
			continue
		}
		for _, end := range b.Txn.Ends {
			for _, marker := range end.Todo {
				if marker.TP == tp {
					return true
				}
			}
		}
	}
	return false
}

// readRepetition remarks on a consume command that has read offsets which an earlier one had read.
func (g *reading) readRepetition(read event.Event) {
	var isOwn, isOfGroup bool
	for _, e := range g.reads {
		isSameLog := e.Peer.Cluster() == read.Peer.Cluster() && e.Topic == read.Topic &&
			e.Part == read.Part
		if isSameLog && e.Group == read.Group && read.From < e.To {
			isOwn, isOfGroup = isOwn || e.Node == read.Node, read.Group != ""
		}
	}
	name := g.line.Value("client")
	switch {
	case isOwn && isOfGroup:
		g.note("`consume` commits nothing, so %s has read from offset %d again.",
			"`consume` ничего не коммитит, поэтому %s снова прочитал с offset %d.",
			quoted(name), read.From)
		g.before = append(g.before, "commit "+name)
	case isOwn:
		g.note("%s has no group here, so it has read from the beginning again.",
			"Здесь у %s нет группы, поэтому он снова прочитал всё с начала.", quoted(name))
	case isOfGroup:
		g.note("`consume` joins no group, like `assign` in Kafka, so its readers do not share "+
			"out partitions.", "`consume` не вступает в группу, как `assign` в Kafka, поэтому "+
			"такие консьюмеры не делят партиции.")
	}
}
