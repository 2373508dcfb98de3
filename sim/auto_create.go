package sim

import (
	"errors"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// clientTopic returns the number of the topic that a client names, or the number that it will have
// once the client has asked for it. It changes nothing, so the command can still be refused.
func (s *step) clientTopic(name string, part int32, mayCreate bool) (int32, error) {
	topic, err := s.topic(name)
	if err == nil {
		return topic, s.partition(topic, part)
	}
	parts := s.topicDefault(defaultPartitions, 1)
	switch {
	case metadata.IsInternal(name):
		return -1, err
	case !s.home().Config.AutoCreateTopics || !mayCreate:
		if e, isLine := errors.AsType[*line.Error](err); isLine && e.Key == line.ErrNoTopic {
			e.Form = line.FormCreated
		}
		return -1, err
	case part >= parts:
		return -1, &line.Error{Key: line.ErrNoPartition, Got: name + "-" + itoa(int64(part))}
	case parts > line.PartitionsMax:
		return -1, &line.Error{Key: line.ErrRange, Form: line.FormMost, High: line.PartitionsMax,
			Got: defaultPartitions + "=" + itoa(int64(parts))}
	}
	return s.nextPlace(name), s.checkNewTopic(name)
}

// nextPlace is the number for a topic that a client has asked for. It is not that of another
// cluster's topic, with which it shares only the name. And clients follow a name only to a higher
// number than that of the deleted topic.
func (s *step) nextPlace(name string) int32 {
	place, fresh := s.home().Image().Place(name), int32(len(s.topics()))
	wasDeleted := func(t metadata.Topic) bool { return t.Gone && t.Name == name }
	isTaken := func(c world.Cluster) bool {
		return c.Image().Topics[place].Exists() || c.Image().Topics[place].Gone
	}
	if place == fresh || slices.ContainsFunc(s.topics()[place:], wasDeleted) ||
		slices.ContainsFunc(s.w.Clusters, isTaken) {
		return fresh
	}
	return place
}

// askForTopic is a client's first Metadata request for the topic that clientTopic has numbered. If
// no broker can create that now, it gets only its number, and the client waits for it.
func (s *step) askForTopic(client api.NodeID, name string, topic int32) {
	s.autoCreate(client, s.at, name)
	s.reserveTopic(name, topic)
}

// reserveTopic lets the number from clientTopic stand for its name in all clusters.
func (s *step) reserveTopic(name string, topic int32) {
	if int(topic) == len(s.topics()) {
		config := s.home().ConfigOf(0).Log.Frozen()
		s.sharePlaces(append(slices.Clip(s.topics()), metadata.Topic{Name: name, Config: config}))
	}
}

// autoCreate is what a broker does for a Metadata request that names a missing topic
// (DefaultAutoTopicCreationManager). Only the broker's log tells of a creation that fails.
func (s *step) autoCreate(client api.NodeID, cluster int, name string) {
	c := &s.w.Clusters[cluster]
	isReached := func(b *broker.Broker) bool {
		return b.Life.Phase == broker.Running && s.answers(b, client)
	}
	if !c.Config.AutoCreateTopics || c.Image().TopicIndex(name) >= 0 || s.noQuorum(cluster) ||
		!slices.ContainsFunc(c.Brokers, isReached) || !c.Controller.CanPlace() {
		return
	}
	was := s.at
	s.at = cluster
	defer func() { s.at = was }()
	parts, factor := s.topicDefault(defaultPartitions, 1), s.topicDefault(defaultFactor, 1)
	if s.checkNewTopic(name) != nil || parts > line.PartitionsMax ||
		int(factor) > len(c.InService()) {
		return
	}
	s.createTopic(newTopic{index: s.nextPlace(name), factor: factor,
		replicas: c.Controller.Place(parts, factor),
		topic:    metadata.Topic{Name: name, Config: c.ConfigOf(0).Log.Frozen()},
		event:    event.Event{Peer: client.Process(), Why: why.TopicAutoCreated}})
}

// isMissing reports whether a cluster has neither a topic nor another one of its name.
func (s *step) isMissing(cluster int, topic int32) bool {
	return !s.w.Clusters[cluster].Image().Topics[s.currentTopic(cluster, topic)].Exists()
}

// createForSends serves the Metadata request of a producer that holds records for missing topics.
func (s *step) createForSends(id api.NodeID, cluster int) {
	for _, topic := range s.client(id).Client.UnfinishedTopics() {
		if s.isMissing(cluster, topic) {
			s.autoCreate(id, cluster, s.w.Topics()[topic].Name)
		}
	}
}

// nextIdleCreation is when an idle producer's periodic refresh, which is otherwise skipped, will
// name a missing topic. The time is later than a given one.
func (s *step) nextIdleCreation(id api.NodeID, after api.Time) (at api.Time, topic int32) {
	at, p := api.Never, s.client(id)
	if p.Client.Closed || !s.w.Clusters[p.Cluster].Config.AutoCreateTopics {
		return at, -1
	}
	for i := range p.Client.Topics {
		t := &p.Client.Topics[i]
		if next := p.Client.NextRefreshOf(t, after); next < at && s.isMissing(p.Cluster, t.Index) {
			at, topic = next, t.Index
		}
	}
	return at, topic
}

// createForIdle lets such a refresh happen, if it is due now.
func (s *step) createForIdle(id api.NodeID) {
	if at, topic := s.nextIdleCreation(id, s.w.Now-1); at == s.w.Now {
		s.autoCreate(id, s.client(id).Cluster, s.w.Topics()[topic].Name)
	}
}

// createForMakers runs after every change of the world. The consumer and the producer of a
// MirrorMaker ask for a topic all the time while that is missing.
func (s *step) createForMakers() {
	isGone := func(t metadata.Topic) bool { return t.Gone }
	for _, m := range s.w.Makers {
		for i := range m.Errands {
			e := &m.Errands[i]
			if at := m.Ends[e.Side]; m.Up && e.IsWaiting() &&
				slices.ContainsFunc(s.w.Clusters[at].Image().Topics, isGone) {
				for _, name := range topicsOf(e) {
					s.autoCreate(m.ID, at, name)
				}
			}
		}
	}
}

// topicsOf names the topics that an errand reads or writes.
func topicsOf(e *world.Errand) (names []string) {
	switch body := e.Body.(type) {
	case *mirrormaker.Fetch:
		for _, from := range body.From {
			names = append(names, from.Topic)
		}
	case *mirrormaker.Produce:
		for i := range body.Records {
			names = append(names, body.Records[i].Topic)
		}
	}
	return slices.Compact(names)
}
