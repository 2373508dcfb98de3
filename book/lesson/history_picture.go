package lesson

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/choice"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// historyScene is the name of the scene, unless the history gives one.
const historyScene = "history"

// historyCast is who has taken part in a history, outside Kafka's internal topics. It decides which
// arrangements can hold that.
type historyCast struct {
	choice.Decided
	// partitions are those that were written to, with the broker that took the first record.
	partitions []api.TP
	broker     api.NodeID
	// producers and consumers are the names of those that have acted.
	producers, consumers []string
	// hasFaults is set if a broker has gone down, or a replica has fallen behind.
	hasFaults bool
}

func castOf(w *world.World, steps []event.Step) (c historyCast) {
	topics := w.Topics()
	for _, step := range steps {
		c.Add(w, step.Events)
		for i := range step.Events {
			e := &step.Events[i]
			c.noteClient(w, e)
			if e.Topic >= 0 && int(e.Topic) < len(topics) && topics[e.Topic].Internal() {
				continue
			}
			c.hasFaults = c.hasFaults || slices.Contains(replicaFaults, e.Kind)
			if tp := (api.TP{Topic: e.Topic, Partition: e.Part}); e.Kind == event.Appended &&
				!slices.Contains(c.partitions, tp) {
				c.partitions, c.broker = append(c.partitions, tp), cmp.Or(c.broker, e.Node)
			}
		}
	}
	return c
}

var replicaFaults = []event.Kind{event.BrokerDown, event.ISRChanged, event.Truncated,
	event.LimitsRaised}

func (c *historyCast) noteClient(w *world.World, e *event.Event) {
	id, list := e.Node, &c.producers
	switch e.Kind {
	case event.Appended: // a burst has no events of its producer
		id = e.Peer
	case event.ConsumerRead, event.MemberFetched, event.MemberJoined:
		list = &c.consumers
	case event.ClientAppended, event.SendDone, event.TxnCallDone:
	default:
		return
	}
	if id.IsClient() && !slices.Contains(*list, w.Name(id)) {
		*list = append(*list, w.Name(id))
	}
}

// cause is that of the first harm, or else of the decision that says most. Without either, it is
// what the first log is set up to decide. isAnswer is false if it only takes part in the story.
func (c *historyCast) cause(w *world.World) (found *cause, isAnswer bool) {
	damage := w.Damage()
	for i := range damage {
		if harmed := causeOfHarm(w, &damage[i]); harmed != nil {
			return harmed, true
		}
	}
	found = &cause{Layer: choice.Replication, broker: c.broker}
	if c.partitions != nil {
		found.tp = c.partitions[0]
	}
	p := w.Clusters[0].Partition(found.tp.Topic, found.tp.Partition)
	switch e := c.Foremost(); {
	case len(w.Clusters) > 1:
		found.Layer = choice.Copy
	case e != nil && choice.OfReason(e.Why) != nil && e.Node.IsBroker():
		return causeOfDecision(e), true
	case e != nil:
		found.Layer = c.Layers()[0]
	case p != nil && w.Broker(p.Replicas[0]).Replica(found.tp.Topic, found.tp.Partition) != nil:
		own := w.Broker(p.Replicas[0]).Replica(found.tp.Topic, found.tp.Partition).Log
		if layer := choice.OfSetUp(w, own, 1); layer == choice.Cleaner {
			found.Layer = layer
		}
	}
	return found, false
}

// arrangementOf is the layer's best, if that can hold what else the picture must show.
func (c *historyCast) arrangementOf(found *cause, isAnswer bool) subject.Arrangement {
	isSmall := len(c.partitions) == 1 && len(c.consumers) == 0 && len(c.producers) <= 1
	switch best := found.Best; {
	case best == subject.Sites, isAnswer && best != subject.Requests:
		return best
	case best == subject.Requests && isSmall && !c.hasFaults:
		return best
	case best == subject.Requests && isAnswer:
		return subject.Logs
	case !isSmall || best == subject.Requests: // only a flow draws them all
		return subject.Flow
	default:
		return best
	}
}

// setUpSteps counts the first steps, in which clusters, topics and producers are only made.
func (r *runner) setUpSteps() (steps int) {
	made := []event.Kind{event.ClusterMade, event.TopicMade, event.ClientMade}
	for _, step := range r.player.Last(0) {
		if step.Words != "" || !slices.ContainsFunc(step.Events,
			func(e event.Event) bool { return slices.Contains(made, e.Kind) }) ||
			slices.ContainsFunc(step.Events,
				func(e event.Event) bool { return e.Kind == event.Appended }) {
			break
		}
		steps++
	}
	return steps
}

// frameHistory gives a history that has been played its scene and its stops, with the layers of its
// cause and of one more decision. Those are known only now, so the run gets a copy of the lesson.
func (r *runner) frameHistory() {
	const layersMost = 2
	scene := subject.Scene{Name: historyScene}
	if len(r.scenes) > 0 {
		scene = r.scenes[0].Scene
	}
	scene.From = r.setUpSteps()
	w, framed := r.player.World(), *r.Lesson
	start := Stop{ID: "start", Step: scene.From, Scene: scene, Say: framed.Title, Why: []why.Why{},
		Picture: Picture{Subject: &subject.Subject{All: true}}}
	framed.Screen = cmp.Or(scene.Screen, screenFor(subject.Flow, false))
	if len(w.Clusters) > 0 {
		cast := castOf(w, r.player.Last(0))
		found, isAnswer := cast.cause(w)
		framed.Screen = cmp.Or(scene.Screen,
			screenFor(cast.arrangementOf(found, isAnswer), cast.showsOneLog(w, found)))
		others := slices.DeleteFunc(cast.Layers(),
			func(l *choice.Layer) bool { return l == found.Layer })
		layers := append([]*choice.Layer{found.Layer}, others[:min(len(others), layersMost-1)]...)
		arrangement := ScreenParts(framed.Screen).Arrangement
		start.Picture = found.picture(arrangement, layers...)
		hasCast := len(r.scenes) > 0 && len(r.scenes[0].cast) > 0
		if arrangement != subject.Flow && !hasCast && found.broker != 0 {
			start.Focus = found.focus(w) // the others draw one partition
		}
	}
	end := start
	end.ID, end.Step = HistoryEnd, r.player.Len()
	start.Line = framed.Title
	r.Lesson, r.Stops = &framed, []Stop{start, end}
}

// showsOneLog reports whether the followers of a cause's partition would add nothing.
func (c *historyCast) showsOneLog(w *world.World, found *cause) bool {
	p := w.Clusters[0].Partition(found.tp.Topic, found.tp.Partition)
	return found.IsOfOneLog && (!c.hasFaults || p == nil || len(p.Replicas) == 1)
}
