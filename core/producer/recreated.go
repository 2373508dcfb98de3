package producer

import (
	"slices"

	"highwater/core/api"
)

// KeepDeleted lets the metadata of a topic outlive its deletion. Nobody tells Kafka's producer.
func (c *Client) KeepDeleted(now api.Time, topic int32) {
	if t, ok := c.Topic(topic); ok && c.NextRefreshOf(t, now) != api.Never {
		t.staleUntil = c.NextRefreshOf(t, now)
	}
}

// StalePartitions is how many partitions a deleted topic has in the client's metadata. It is 0
// once a refresh has come.
func (c *Client) StalePartitions(now api.Time, deleted int32) int32 {
	t, ok := c.Topic(deleted)
	hasLeader := func(l api.Leader) bool { return l.TP.Topic == deleted }
	if !ok || now >= t.staleUntil || !slices.ContainsFunc(c.Meta.Leaders, hasLeader) {
		return 0
	}
	return t.Partitions
}

// Follow tells the client that a new topic has the name of a deleted one. Kafka's producer queues
// records by name, so what it has not finished for the old topic is now for the new one, and keeps
// its sequence numbers.
func (c *Client) Follow(deleted, topic int32) {
	for i := range c.Calls {
		if call := &c.Calls[i]; call.TP.Topic == deleted {
			call.TP.Topic = topic
		}
	}
	for i := range c.Batches {
		if from := c.Batches[i].TP; from.Topic == deleted {
			usedAt := c.topic(deleted).usedAt
			c.topic(topic).usedAt = usedAt
			c.move(from, api.TP{Topic: topic, Partition: from.Partition})
		}
	}
}

// move gives a partition's queue, batches and sequence numbers to another, which has none yet.
func (c *Client) move(from, to api.TP) {
	isOld := func(tp api.TP) bool { return tp == from }
	moved := *c.partition(from)
	moved.TP = to
	c.Partitions = slices.DeleteFunc(c.Partitions, func(p Partition) bool { return isOld(p.TP) })
	*c.partition(to) = moved
	for i := range c.Batches {
		if b := &c.Batches[i]; isOld(b.TP) {
			b.TP = to
		}
	}
	if i := slices.Index(c.Rewrite, from); i >= 0 {
		c.Rewrite[i] = to
	}
	x := &c.Txn
	if contains(x.New, from) || contains(x.Pending, from) || contains(x.Added, from) {
		x.New, x.Pending = slices.DeleteFunc(x.New, isOld), slices.DeleteFunc(x.Pending, isOld)
		x.Current.leaveOut(from)
		for i := range x.Queue {
			x.Queue[i].leaveOut(from)
		}
		c.joins(to)
	}
}

// leaveOut takes a partition out of an AddPartitionsToTxn request, whose body others may share.
func (q *TxnRequest) leaveOut(tp api.TP) {
	if body, ok := q.Body.(*api.AddPartitionsToTxnRequest); ok {
		shorter := *body
		shorter.Partitions = slices.DeleteFunc(slices.Clone(body.Partitions),
			func(p api.TP) bool { return p == tp })
		q.Body = &shorter
	}
}
