package lesson

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// historyScene is the name of the scene, unless the history gives one.
const historyScene = "history"

// usage is what a history has done outside Kafka's internal topics. It alone chooses the picture.
type usage struct {
	events     map[event.Kind]bool
	partitions map[api.TP]bool // that were written to
	firstLog   string          // of those, as focus= names it
	sites      int
	// isReplicated says that a topic has several replicas, and isCleaned that one is compacted.
	isReplicated, isCleaned      bool
	hasTransactions, rollsBySize bool
	// producers and consumers are the names of those that have acted.
	producers, consumers []string
}

func (r *runner) usage() usage {
	w := r.player.World()
	u := usage{events: map[event.Kind]bool{}, partitions: map[api.TP]bool{}, sites: len(w.Clusters)}
	topics := w.Topics()
	for _, step := range r.player.Last(0) {
		for _, e := range step.Events {
			u.hasTransactions = u.hasTransactions || e.Kind == event.TxnState
			u.noteClient(w, &e)
			if e.Topic >= 0 && int(e.Topic) < len(topics) && topics[e.Topic].Internal() {
				continue
			}
			u.events[e.Kind] = true
			if e.Kind == event.Appended {
				u.partitions[api.TP{Topic: e.Topic, Partition: e.Part}] = true
				if u.firstLog == "" {
					u.firstLog = e.Node.String() + "/" + w.PartName(e.Topic, e.Part)
				}
			}
			u.rollsBySize = u.rollsBySize || e.Why == why.SegmentFull
		}
	}
	// The first harm matters more than the first write.
	for _, d := range slices.Backward(w.Damage()) {
		if p := w.Clusters[0].Partition(d.TP.Topic, d.TP.Partition); p != nil &&
			u.partitions[d.TP] {
			u.firstLog = cmp.Or(p.Leader, p.Replicas[0]).String() + "/" +
				w.PartName(d.TP.Topic, d.TP.Partition)
		}
	}
	seen := map[api.TP]bool{}
	for b := range w.AllBrokers() {
		for _, replica := range b.Replicas {
			if tp := replica.TP(); u.partitions[tp] {
				u.isReplicated = u.isReplicated || seen[tp]
				u.isCleaned = u.isCleaned || replica.Log.Config.Compact
				seen[tp] = true
			}
		}
	}
	return u
}

func (u *usage) noteClient(w *world.World, e *event.Event) {
	id, list := e.Node, &u.producers
	switch e.Kind {
	case event.Appended: // a burst has no events of its producer
		id = e.Peer
	case event.ConsumerRead, event.MemberFetched, event.MemberJoined:
		list = &u.consumers
	case event.ClientAppended, event.SendDone, event.TxnCallDone:
	default:
		return
	}
	if id.IsClient() && !slices.Contains(*list, w.Name(id)) {
		*list = append(*list, w.Name(id))
	}
}

func (u usage) has(kinds ...event.Kind) bool {
	return slices.ContainsFunc(kinds, func(kind event.Kind) bool { return u.events[kind] })
}

func (u usage) screen() string {
	replicasDiffer := u.isReplicated &&
		u.has(event.BrokerDown, event.ISRChanged, event.Truncated, event.LimitsRaised)
	changesSegments := u.isCleaned || u.has(event.Rolled, event.SegmentRemoved)
	switch {
	case u.sites > 1:
		return "mirror"
	case len(u.partitions) != 1:
	case len(u.consumers) > 0, len(u.producers) > 1: // only a flow draws them all
	case replicasDiffer && changesSegments, u.hasTransactions && !changesSegments:
		return "replicas"
	case changesSegments:
		return "stage"
	case u.has(event.Duplicate, event.ClientRetry) && !replicasDiffer:
		return "producer"
	}
	return "cluster"
}

// parts are the optional parts that a screen shows for the history.
func (u usage) parts(screen string) (parts []string) {
	add := func(isUsed bool, name string) {
		if isUsed && slices.Contains(partsOf(screen), name) {
			parts = append(parts, name)
		}
	}
	add(true, "tiles")
	add(screen == "producer", "requests")
	add(u.isCleaned, "tombstones")
	add(u.isReplicated && screen == "cluster", "followers")
	add(u.isReplicated && screen == "cluster", "acks")
	add(u.hasTransactions, "transactions")
	add(u.rollsBySize, "sizes")
	add(u.has(event.Rolled), "segments")
	add(u.has(event.Duplicate), "producer-state")
	add(u.has(event.MemberFetched), "positions")
	add(u.has(event.MirrorState), "site-epochs")
	add(u.has(event.LimitHeld, event.LimitsRaised), "mtro")
	add(u.has(event.LimitHeld, event.LimitsRaised), "cleaner")
	return parts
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

// frameHistory gives a history that has been played its scene and its stops. The screen is known
// only now, so the run gets a copy of the lesson.
func (r *runner) frameHistory() {
	scene := subject.Scene{Name: historyScene}
	if len(r.scenes) > 0 {
		scene = r.scenes[0].Scene
	}
	used, framed := r.usage(), *r.Lesson
	framed.Screen = cmp.Or(scene.Screen, used.screen())
	scene.From = r.setUpSteps()
	start := Stop{ID: "start", Step: scene.From, Scene: scene, Say: framed.Title, Declares: true,
		Why:     []why.Why{},
		Picture: Picture{Subject: &subject.Subject{All: true}, Show: used.parts(framed.Screen)}}
	hasCast := len(r.scenes) > 0 && len(r.scenes[0].cast) > 0
	if framed.Screen != "cluster" && !hasCast { // the others draw one partition
		start.Focus = used.firstLog
	}
	end := start
	end.ID, end.Step = HistoryEnd, r.player.Len()
	start.Line = framed.Title
	r.Lesson, r.Stops = &framed, []Stop{start, end}
}
