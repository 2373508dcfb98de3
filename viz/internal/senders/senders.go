package senders

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// DiagramPartitions is how many partitions a request diagram has room for. It has one producer.
const DiagramPartitions = 2

// Scope is who sends the subject's records, and where to. It looks at the whole run, so that the
// picture changes only with the subject, or when a producer or a partition is created.
type Scope struct {
	// Producers begin with those that the subject names.
	Producers []api.NodeID
	// Partitions begin with the one in focus.
	Partitions []api.TP
}

// FitsDiagram reports whether one request diagram can tell all of it.
func (s Scope) FitsDiagram() bool {
	return len(s.Producers) <= 1 && len(s.Partitions) <= DiagramPartitions
}

// Of returns the scope of the stop that a moment is heading for.
func Of(in *view.Input) (s Scope) {
	end := in.AtStop().After
	for _, p := range cluster.Producers(end) {
		if in.Cue.Subject.HasClient(p.Client.Name) {
			s.addProducer(end, p.ID)
		}
	}
	if topic, part, ok := in.Cue.Partition(end); ok {
		s.addPartition(end, topic, part)
	}
	deliveries := in.Overview.Deliveries
	for i := range deliveries.Sends {
		send := &deliveries.Sends[i]
		record := view.Record{Key: send.Record.Key, Value: send.Record.Value, Offset: -1}
		if !in.Cue.About(send.Topic, send.Part, &record) {
			continue
		}
		s.addPartition(end, send.Topic, send.Part)
		if deliveries.Pending(send, send.Step) { // the produce command has no requests to draw
			s.addProducer(end, send.Client)
		}
	}
	if !deliveries.Told() {
		s.addWriters(in, end)
	}
	return s
}

// addWriters serves a run without requests, in which records only appear in the logs.
func (s *Scope) addWriters(in *view.Input, end *cluster.World) {
	for i := range in.Cue.Actions {
		a := &in.Cue.Actions[i]
		if a.Kind == view.Wrote && (in.Cue.Subject.HasAll() || wroteSubject(in, end, a)) {
			s.addProducer(end, a.Client)
			s.addPartition(end, a.Topic, a.Part)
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

func (s *Scope) addProducer(end *cluster.World, id api.NodeID) {
	if !slices.Contains(s.Producers, id) && cluster.Producer(end, id) != nil {
		s.Producers = append(s.Producers, id)
	}
}

func (s *Scope) addPartition(end *cluster.World, topic, part int32) {
	tp := api.TP{Topic: topic, Partition: part}
	if !slices.Contains(s.Partitions, tp) && cluster.PartitionOf(end, topic, part) != nil &&
		!cluster.Topic(end, topic).Internal() {
		s.Partitions = append(s.Partitions, tp)
	}
}
