package producer

import (
	"slices"

	"highwater/core/api"
)

// UnfinishedTopics are those of the blocked calls and the batches. A Metadata request names them.
func (c *Client) UnfinishedTopics() (topics []int32) {
	for i := range c.Calls {
		topics = append(topics, c.Calls[i].TP.Topic)
	}
	for i := range c.Batches {
		topics = append(topics, c.Batches[i].TP.Topic)
	}
	slices.Sort(topics)
	return slices.Compact(topics)
}

// NextRefreshOf is the first periodic refresh after a time, if that still names a topic. A refresh
// drops a topic that has had no send for metadata.max.idle.ms (ProducerMetadata.retainTopic).
func (c *Client) NextRefreshOf(t *Topic, after api.Time) api.Time {
	age := api.Time(c.Config.MetadataMaxAgeMS) * millisecond
	if t.usedAt == 0 || age == 0 || c.Meta.UpdatedAt == 0 {
		return api.Never
	}
	first := max(c.Meta.UpdatedAt, t.askedAt)
	last := first + max(after-first, 0)/age*age
	if last >= t.usedAt+api.Time(c.Config.MetadataMaxIdleMS)*millisecond {
		return api.Never
	}
	return last + age
}

// ForgetIdleTopics drops the topics that the refreshes up to now have dropped, all of which must
// have been answered. The next send to one waits for metadata (KafkaProducer.waitOnMetadata).
func (c *Client) ForgetIdleTopics(now api.Time) {
	for i := range c.Topics {
		t := &c.Topics[i]
		if t.Known && t.usedAt != 0 && c.Config.MetadataMaxAgeMS > 0 &&
			c.NextRefreshOf(t, now) == api.Never &&
			!slices.Contains(c.UnfinishedTopics(), t.Index) {
			t.Known, t.Partitions = false, 0
		}
	}
}

// noteUse keeps a topic among those that the refreshes name. After a long pause, the phase of
// Kafka's refreshes is a matter of chance. Here the next one comes a whole period after the send.
func (c *Client) noteUse(t *Topic, now api.Time) {
	if c.NextRefreshOf(t, now) == api.Never {
		t.askedAt = now
	}
	t.usedAt = now
}
