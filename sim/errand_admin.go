package sim

// What a MirrorMaker's admin clients ask of a cluster: its topics and its groups' offsets.

import (
	"slices"

	"highwater/core/api"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/sim/world"
)

func listTopics(c *world.Cluster) *mirrormaker.Topics {
	got := &mirrormaker.Topics{}
	for _, t := range c.Image().Topics {
		if t.Exists() {
			got.Topics = append(got.Topics, mirrormaker.Topic{Name: t.Name,
				Partitions: int32(len(t.Parts)), Settings: metadata.InForce(t.Settings)})
		}
	}
	return got
}

// createFor makes a topic, or adds the partitions that one of that name lacks. A connector only
// logs a refusal (MirrorSourceConnector.createNewTopics, Scheduler.run).
func (s *step) createFor(m *world.MirrorMaker, side mirrormaker.Side, t *mirrormaker.CreateTopic) {
	if s.noQuorum(s.at) {
		return
	}
	if i := s.home().Image().TopicIndex(t.Name); i >= 0 {
		if int(t.Partitions) > len(s.topics()[i].Parts) {
			_ = s.addPartitions(i, t.Partitions) // it gets more, which is all that could be wrong
		}
		return
	}
	factor := m.Worker.Config.FactorOf(side, t.Name)
	replicas, fits := s.replicasIn(s.at, factor)
	if !fits {
		s.warn(factor.Setting, why.ConfigMakerNeedsBrokers)
		return
	}
	index := s.home().Image().Place(t.Name)
	if m.Worker.Config.Remote(t.Name) == t.Name { // it shares only its name, not its ID or offsets
		index = int32(len(s.topics()))
	}
	if len(s.topics()) >= topicsMax {
		s.warn(t.Name, why.TopicLimit)
		return
	}
	// A connector only logs a refusal, and tries again at its next refresh.
	_ = s.makeTopicAt(&world.Command{Topic: t.Name, Parts: t.Partitions, Settings: t.Settings,
		Factor: replicas}, index)
}

// groups are the consumer groups of the cluster with what they have committed.
func (s *step) groups() []mirrormaker.Group {
	var out []mirrormaker.Group
	for _, l := range s.ledgers(s.at) {
		for _, c := range group.All(l) {
			i := slices.IndexFunc(out, func(g mirrormaker.Group) bool { return g.Name == c.Group })
			if i < 0 {
				i = len(out)
				out = append(out, mirrormaker.Group{Name: c.Group})
			}
			out[i].Committed = append(out[i].Committed, mirrormaker.Position{
				Partition: mirrormaker.Partition{Topic: c.Topic, Number: c.Partition},
				Offset:    c.Offset.Offset})
		}
	}
	return out
}

func (s *step) group(name string) *mirrormaker.Group {
	for _, g := range s.groups() {
		if g.Name == name {
			return &g
		}
	}
	return &mirrormaker.Group{Name: name}
}

// setOffsets is Admin.alterConsumerGroupOffsets. MirrorMaker leaves groups alone that have members
// (MirrorCheckpointTask.refreshIdleConsumerGroupOffset).
func (s *step) setOffsets(who api.NodeID, g *mirrormaker.Group) {
	if s.w.HasMembers(s.at, g.Name) || s.cannotCreate(metadata.ConsumerOffsets) {
		return
	}
	s.useInternal(metadata.ConsumerOffsets, g.Name)
	for _, p := range g.Committed {
		tp := api.TP{Topic: s.home().Image().TopicIndex(p.Topic), Partition: p.Number}
		if s.home().Partition(tp.Topic, tp.Partition) == nil { // its copy has been deleted
			continue
		}
		before := len(s.events)
		s.setOffset(who, g.Name, api.TxnOffset{TP: tp, CommittedOffset: p.Offset,
			CommittedLeaderEpoch: -1}, why.None)
		s.reportCheckpoint(s.offsetSetSince(before), p.Partition)
	}
}
