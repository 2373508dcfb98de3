package wire

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// DiagramPartitions is how many partitions a request diagram has room for. It has one producer.
const DiagramPartitions = 2

// Scope is who sends the subject's records in a scene, and where to.
type Scope struct {
	// Producers begin with those that the subject names.
	Producers []api.NodeID
	// Main is the first of them, or else the first that sends, or else the first of all.
	Main api.NodeID
	// Partitions begin with the one in focus. Others get only other records, or stand in for none.
	Partitions, Others []api.TP
	// End is the world at the scene's last stop, which has the names of all these.
	End *cluster.World

	asksForDiagram bool
}

// FitsDiagram reports whether one request diagram can tell all of it, or a stop asks for one.
func (s Scope) FitsDiagram() bool {
	return s.asksForDiagram || len(s.Producers) <= 1 && len(s.Partitions) <= DiagramPartitions
}

// ScopeOf returns the scope of the scene that a moment belongs to.
func ScopeOf(in *view.Input) Scope {
	return view.Once(in, struct{}{}, func() (s Scope) {
		stops := in.Stops()
		for _, stop := range stops {
			s.addNamed(stop)
			s.addSends(stop)
			s.asksForDiagram = s.asksForDiagram || slices.ContainsFunc(
				[]string{"requests", "round-trips", "in-flight"}, stop.Cue.Parts.Names)
		}
		s.complete(stops[len(stops)-1])
		return s
	})
}

func (s *Scope) addNamed(stop *view.Input) {
	for _, p := range cluster.Producers(stop.After) {
		if stop.Cue.Subject.HasClient(p.Client.Name) {
			s.addProducer(stop, p.ID)
		}
	}
	if topic, part, ok := stop.Cue.Partition(stop.After); ok && stop.Cue.Focus.Node.IsBroker() &&
		stop.Cue.Focus.Topic == topic {
		addPartition(&s.Partitions, stop, topic, part)
	}
}

// addSends looks at what has been sent by a stop. ScopeOf earlier scenes, only named records count.
func (s *Scope) addSends(stop *view.Input) {
	cue, deliveries := &stop.Cue, stop.Overview.Deliveries
	for i := range deliveries.Sends {
		send := &deliveries.Sends[i]
		earlier := send.Step <= cue.Scene.From
		if cue.End != nil && send.Step > cue.To || earlier && cue.Subject.HasAll() {
			continue
		}
		record := view.Record{Key: send.Record.Key, Value: send.Record.Value, Offset: -1}
		about := cue.About(send.Topic, send.Part, &record)
		if about {
			addPartition(&s.Partitions, stop, send.Topic, send.Part)
		} else if !earlier {
			addPartition(&s.Others, stop, send.Topic, send.Part)
		}
		// The produce command has no requests to draw.
		if about && !earlier && deliveries.Pending(send, send.Step) {
			s.addProducer(stop, send.Client)
		}
	}
	if !deliveries.Told() {
		s.addWriters(stop, stop.After)
	}
}

// complete chooses the main producer, and adds the topics of the cast. A scene without any
// partition gets the one last in focus, or else the first.
func (s *Scope) complete(last *view.Input) {
	s.End = last.After
	all := Scope{Producers: slices.Clone(s.Producers)}
	for _, b := range last.Overview.Deliveries.Batches {
		all.addProducer(last, b.Client)
	}
	for _, p := range cluster.Producers(s.End) {
		all.addProducer(last, p.ID)
	}
	s.Main = cmp.Or(all.Producers...)
	for _, name := range last.Cue.Scene.Cast.Topics {
		if topic, exists := cluster.TopicNamed(s.End, name); exists {
			addPartition(&s.Others, last, topic, 0)
		}
	}
	if len(s.Partitions)+len(s.Others) > 0 {
		return
	}
	if topic, part, ok := last.Cue.Partition(s.End); ok {
		addPartition(&s.Others, last, topic, part)
	}
	if len(s.Others) == 0 {
		addPartition(&s.Others, last, cluster.FirstTopic(s.End), 0)
	}
}

// addWriters serves a run without requests, in which records only appear in the logs.
func (s *Scope) addWriters(in *view.Input, end *cluster.World) {
	for i := range in.Cue.Actions {
		a := &in.Cue.Actions[i]
		if a.Kind == view.Wrote && a.Step > in.Cue.Scene.From &&
			(in.Cue.Subject.HasAll() || wroteSubject(in, end, a)) {
			s.addProducer(in, a.Client)
			addPartition(&s.Partitions, in, a.Topic, a.Part)
		}
	}
}

func wroteSubject(in *view.Input, end *cluster.World, a *view.Action) (found bool) {
	l := cluster.Log(end, a.Broker, a.Topic, a.Part)
	for i := 0; l != nil && i < len(l.Segments); i++ {
		in.Cache.Each(&l.Segments[i], a.First, a.Last+1, func(r *view.Record) {
			found = found || in.Cue.About(a.Topic, a.Part, r)
		})
	}
	return found
}

func (s *Scope) addProducer(stop *view.Input, id api.NodeID) {
	p := cluster.Producer(stop.After, id)
	if p != nil && !slices.Contains(s.Producers, id) &&
		stop.Cue.Scene.Cast.Clients.Allows(p.Client.Name) {
		s.Producers = append(s.Producers, id)
	}
}

func addPartition(list *[]api.TP, stop *view.Input, topic, part int32) {
	w, tp := stop.After, api.TP{Topic: topic, Partition: part}
	if !slices.Contains(*list, tp) && cluster.PartitionOf(w, topic, part) != nil &&
		!cluster.Topic(w, topic).Internal() &&
		stop.Cue.Scene.Cast.Topics.Allows(cluster.TopicName(w, topic)) {
		*list = append(*list, tp)
	}
}
