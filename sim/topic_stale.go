package sim

import "highwater/core/api"

// keepStaleMetadata lets the producers go on with what they know of a topic that has been deleted.
func (s *step) keepStaleMetadata(topic int32) {
	for i, p := range s.w.Producers {
		if _, ok := p.Client.Topic(topic); ok && p.Cluster == s.at {
			s.w.EditProducer(i).Client.KeepDeleted(s.w.Now, topic)
		}
	}
}

// topicAsKnown is the topic among whose partitions a producer chooses: a deleted one of the same
// name, until it has new metadata. Its batches then follow the name, and those for a partition that
// the new topic lacks expire. With equal numbers of partitions, the choice is the same.
func (s *step) topicAsKnown(id api.NodeID, topic int32) int32 {
	p := s.client(id)
	isReplaced := s.replacedBy(p.Cluster, topic)
	partitions := int32(len(s.w.Clusters[p.Cluster].Image().Topics[topic].Parts))
	for old := range topic {
		stale := p.Client.StalePartitions(s.w.Now, old)
		if isReplaced(old) && stale > 0 && stale != partitions {
			return old
		}
	}
	return topic
}
