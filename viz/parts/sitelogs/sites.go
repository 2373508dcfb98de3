package sitelogs

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// The parts that more than one picture of sites asks about.
const (
	PartTiles      = "tiles"
	PartStates     = "mirror-states"
	PartStopSteps  = "stop-steps"
	PartReplicas   = "replicas"
	PartLifeCycle  = "life-cycle"
	PartMachine    = "state-graph"
	PartEpochRuler = "epoch-ruler"
	PartCosts      = "costs"
)

// Sites is one partition in all clusters at one moment. It lets the picture of the sites and the
// diagrams of a mirror read the world once, and in the same way.
type Sites struct {
	In          *view.Input
	Topic, Part int32
	// Lanes has the topic in each site, and Logs all that are drawn.
	Lanes []Lane
	Logs  []*Lane
	// Link is the copy that the picture is about: the one that goes on, else the last one. Nil if
	// nobody has ever copied.
	Link *cluster.Mirror
	// Relays are the MirrorMakers that copy the partition.
	Relays []cluster.Relay
	Ends   *End
	Play   strip.Play
}

// Read returns nil if there is no partition yet.
func Read(in *view.Input) *Sites {
	s := &Sites{In: in, Play: strip.Playing(in)}
	s.Topic, s.Part = s.chosen()
	made := false
	for i := range cluster.Clusters(in.After) {
		s.Lanes = append(s.Lanes, s.LaneOf(i, s.Topic))
		made = made || s.Lanes[i].IsMade
	}
	if !made {
		return nil
	}
	s.Link, s.Relays = s.linkOf(), s.relaysOf()
	s.listLogs()
	s.Ends = s.endOf()
	if s.Link != nil && s.Link.Copy != nil && !s.Lanes[s.Link.From].IsMade {
		from := &s.Lanes[s.Link.From] // what the copy knows is all that is left of the topic
		from.EpochBefore, from.Epoch = s.Link.Copy.Epoch, s.Link.Copy.Epoch
	}
	return s
}

// chosen is the partition that is looked at: that of what is selected, else the first one that is
// copied, else the first one.
func (s *Sites) chosen() (topic, part int32) {
	switch q := &s.In.Select; q.Kind {
	case view.SelectRecord, view.SelectSegment, view.SelectMirror:
		if t := cluster.Topic(s.In.After, q.Topic); t != nil && !t.Internal() &&
			(len(s.In.After.Makers) == 0 || cluster.IsRelayed(s.In.After, q.Topic)) {
			return q.Topic, q.Part
		}
	}
	if topic, ok := cluster.TopicNamed(s.In.After, cmp.Or(s.In.Cue.Scene.Cast.Topics...)); ok {
		return topic, 0
	}
	if topic, part, ok := s.In.Cue.Partition(s.In.After); ok &&
		cluster.TopicIn(s.In.After, 0, topic) != nil {
		return topic, part
	}
	for n := range int32(cluster.Topics(s.In.After)) {
		for i := range cluster.Clusters(s.In.After) {
			if cluster.MirrorIn(s.In.After, i, n, 0) != nil {
				return n, 0
			}
		}
	}
	return cluster.FirstTopic(s.In.After), 0
}

// linkOf is the copy that goes on, or else the one that ran last.
func (s *Sites) linkOf() *cluster.Mirror {
	var last *cluster.Mirror
	for i := range s.Lanes {
		m := s.Lanes[i].Copy
		if m == nil {
			continue
		}
		if !m.Ended() && (m.Copy != nil || m.Desired != mirror.Ended) {
			return m
		}
		isLatest := func(latest world.Mirroring) bool { return latest.Name == m.Name }
		if last == nil || slices.ContainsFunc(s.Account().Mirroring, isLatest) {
			last = m
		}
	}
	return last
}

// IsLive reports whether the clock runs by itself, so that only the present is known.
func (s *Sites) IsLive() bool { return s.In.Mirrors == nil }

// ClusterName is that of a site, in the reader's language.
func (s *Sites) ClusterName(index int) string {
	return s.In.Say("mirror.cluster", "n", cluster.Letter(index))
}

// ClusterObject is the name of a cluster in a select command, and the ID of its group.
func ClusterObject(index int) string { return fmt.Sprint("cluster:", index+1) }

// IsDark reports whether no broker of a site runs.
func (s *Sites) IsDark(site int) bool { return actor.ClusterIsDown(s.In.Current(), site) }

// ComparesTools reports whether a lesson has both a mirror and MirrorMaker 2.
func (s *Sites) ComparesTools() bool { return s.Link != nil && s.Relays != nil && !s.IsLive() }

// ShownEpoch is the number that all labels give for a site's epoch. It leaps, so it has no value in
// between.
func (s *Sites) ShownEpoch(l *Lane) int32 {
	const arrived = 0.5 // of the step
	if s.Play.T < arrived {
		return l.EpochBefore
	}
	return l.Epoch
}

// MirroredPartitions lists all that a command for the mirror applies to.
func (s *Sites) MirroredPartitions() (list []api.TP) {
	for n := range int32(cluster.Topics(s.In.After)) {
		if t := cluster.TopicIn(s.In.After, s.Link.To, n); t != nil && t.Mirror == s.Link.Name {
			for part := range int32(len(t.Parts)) {
				list = append(list, api.TP{Topic: n, Partition: part})
			}
		}
	}
	return list
}
