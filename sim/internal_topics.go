package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/txn"
	"highwater/core/why"
)

// internalTopic has what the brokers' configs say of a topic of their own. The names of the configs
// are there because a value that is set counts for more than a default.
type internalTopic struct {
	parts, factor, minISR int64
	// prefix begins the names of its configs.
	prefix string
}

func internalTopicOf(k *metadata.Config, name string) internalTopic {
	switch name {
	case metadata.ConsumerOffsets: // it inherits the brokers' min.insync.replicas
		return internalTopic{prefix: "offsets.topic.", parts: k.OffsetsPartitions,
			factor: k.OffsetsFactor}
	case mirror.Topic:
		return internalTopic{prefix: "mirror.state.topic.", parts: k.Mirror.Partitions,
			factor: k.Mirror.Factor, minISR: k.Mirror.MinISR}
	}
	return internalTopic{prefix: "transaction.state.log.", parts: k.TxnLogPartitions,
		factor: k.TxnLogFactor, minISR: k.TxnLogMinISR}
}

// findCoordinator is a client's first question for the coordinator of a group or a transactional
// id, and tells the user if the cluster cannot have one.
func (s *step) findCoordinator(name, key string) {
	if !s.useInternal(name, key) {
		s.warn(internalTopicOf(s.home().Config, name).prefix+"replication.factor",
			why.ConfigNeedsBrokers)
	}
}

// useInternal creates an internal topic (AutoTopicCreationManager), and the partition that a key
// hashes to. It reports false if the cluster has too few brokers for that topic.
func (s *step) useInternal(name, key string) (exists bool) {
	before := s.home().Image()
	if before.TopicIndex(name) < 0 && !s.createInternal(name, key) {
		return false
	}
	topic := s.home().Image().TopicIndex(name)
	part := txn.PartitionFor(key, int32(len(s.topics()[topic].Parts)))
	if s.home().Partition(topic, part) == nil {
		s.w.EditController(s.at).UsePartition(api.TP{Topic: topic, Partition: part})
		s.firstUses++
		s.atOnce(s.at)
	}
	if name == metadata.ConsumerOffsets && s.home().Image() != before {
		s.widenFetches(s.home().Partition(topic, part).Leader)
	}
	s.giveProducerIDs()
	return true
}

// widenFetches lets followers ask for a new partition at once. In a cluster that has been at work,
// they would have been fetching it all along.
func (s *step) widenFetches(leader api.NodeID) {
	for _, follower := range s.home().Brokers {
		if b := s.w.Broker(leader); b != nil && b.WaitingFetch(follower.ID) != nil {
			s.w.EditBroker(leader).EndFetchWait(s.w.Now, follower.ID)
			s.alarm(leader)
		}
	}
}

// createInternal takes as many replicas as a small cluster can hold, like Kafka's sample config,
// unless their number is set. Of the default 50 partitions, it makes only those that are in use.
func (s *step) createInternal(name, firstKey string) (isCreated bool) {
	k, brokers := s.home().Config, int64(len(s.home().Image().Brokers))
	t := internalTopicOf(k, name)
	if t.factor > brokers && k.IsSet(t.prefix+"replication.factor") {
		return false
	}
	t.factor = min(t.factor, brokers)
	if !k.IsSet(t.prefix + "min.isr") {
		t.minISR = min(t.minISR, t.factor)
	}
	settings := []metadata.Setting{{Key: "cleanup.policy", Value: "compact"}}
	if t.minISR > 0 {
		settings = append(settings,
			metadata.Setting{Key: "min.insync.replicas", Value: itoa(t.minISR)})
	}
	settings = append(settings, metadata.Setting{Key: "segment.bytes", Value: "104857600"})
	cfg, _, err := metadata.Give(s.home().ConfigOf(0).Log, settings)
	if err != nil {
		panic(err) // the settings above are legal
	}
	parts, factor := int32(t.parts), int32(t.factor)
	made := newTopic{index: s.home().Image().Place(name), factor: factor,
		topic: metadata.Topic{Name: name, Config: cfg.Frozen(), Settings: settings}}
	if name == mirror.Topic || k.IsSet(t.prefix+"num.partitions") {
		made.replicas = s.home().Controller.Place(parts, factor)
	} else {
		first := txn.PartitionFor(firstKey, parts)
		made.topic = s.home().Controller.Planned(made.topic, parts, factor, first)
		made.replicas, made.firstPartition = made.topic.PlannedReplicas(first), first
	}
	s.createTopic(made)
	return true
}

// giveProducerIDs gives each transaction coordinator a block of ids, as in a cluster that has been
// at work.
func (s *step) giveProducerIDs() {
	for _, b := range s.home().Brokers {
		if b.Txn == nil || b.Txn.HasPIDs() || !s.hasProducerIDs(b.ID) {
			continue
		}
		ids := s.w.EditController(s.at).AllocateProducerIDs()
		s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
			b.GiveProducerIDs(s.w.Now, ids.First, ids.Count, e)
		})
	}
}

// retryInternal is a later question of a client that has found no internal topic. Its cluster may
// have grown since.
func (s *step) retryInternal(cluster int, name, key string) {
	was := s.at
	s.at = cluster
	defer func() { s.at = was }()
	if !s.cannotCreate(name) && s.home().Controller.CanPlace() {
		s.useInternal(name, key)
	}
}
