package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
)

// stirKeepers lets mirrors look again, for something has happened in a cluster at one of their
// ends.
func (s *step) stirKeepers(cluster int) {
	s.stirTopics(cluster)
	s.stirGroups(cluster)
}

// stirTopics lets mirrors look what topics are like, if copies lack anything that their topics
// have.
func (s *step) stirTopics(cluster int) {
	s.keepers(cluster, func(b *broker.Broker, name string, source *metadata.Image) {
		if b.Tasks.Topics == api.Never && len(b.Image.Behind(name, source)) > 0 {
			s.w.EditBroker(b.ID).StirTopics(s.w.Now)
			s.alarm(b.ID)
		}
	})
}

// stirGroups lets mirrors look where groups are, if any group has ever committed.
func (s *step) stirGroups(cluster int) {
	s.keepers(cluster, func(b *broker.Broker, _ string, source *metadata.Image) {
		if b.Tasks.Groups == api.Never && source.TopicIndex(metadata.ConsumerOffsets) >= 0 {
			s.w.EditBroker(b.ID).StirGroups(s.w.Now)
			s.alarm(b.ID)
		}
	})
}

// keepers calls f for whoever keeps a mirror that begins or ends in a cluster.
func (s *step) keepers(cluster int, f func(b *broker.Broker, mirror string,
	source *metadata.Image)) {
	for i := range s.w.Clusters {
		c := &s.w.Clusters[i]
		for _, m := range c.Image().Mirrors {
			if i != cluster && m.At() != cluster {
				continue
			}
			for _, b := range c.Brokers {
				if b.KeepsMirror(m.Name) {
					f(b, m.Name, s.w.Clusters[m.At()].Image())
				}
			}
		}
	}
}

// placeGroups lets groups go on in copies where they are at the source.
func (s *step) placeGroups(who api.NodeID, groups []mirror.GroupOffset) {
	was := s.at
	s.at = who.Cluster()
	defer func() { s.at = was }()
	for i := range groups {
		o := &groups[i]
		r := s.home().LeaderReplica(o.Topic, o.Partition)
		if r == nil || s.cannotCreate(metadata.ConsumerOffsets) {
			continue
		}
		s.useInternal(metadata.ConsumerOffsets, o.Group)
		to := o.Within(r.Log)
		epoch := o.Epoch
		if to != o.Offset {
			epoch = -1 // it is about another record
		}
		// After a failback, the same offset may follow another record.
		at, _ := s.committed(o.Group, o.TP)
		if at.Offset != to || at.Epoch < epoch && at.Epoch >= 0 {
			s.reportClamp(who, o, to)
			before := len(s.events)
			s.setOffset(who, o.Group, api.TxnOffset{TP: o.TP, CommittedOffset: to,
				CommittedLeaderEpoch: epoch}, why.MirrorGroups)
			s.reportCopiedEpoch(s.offsetSetSince(before), epoch)
		}
	}
}
