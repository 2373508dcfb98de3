package clusteraudit

import (
	"context"

	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	// A leader would take a replica ID of 0 or more for that follower's progress.
	consumerReplicaID = -1
	// Followers answer ListOffsets only for this ID.
	debuggingReplicaID = -2

	readCommitted = 1

	earliestTimestamp      = -2
	earliestLocalTimestamp = -4
)

// startOffset returns a replica's log start offset, or that of its local segments.
func (a *Auditor) startOffset(ctx context.Context, p *Partition, broker int32, local bool,
) (offset int64, err error) {
	part := kmsg.NewListOffsetsRequestTopicPartition()
	part.Partition, part.Timestamp = p.Index, earliestTimestamp
	if local {
		part.Timestamp = earliestLocalTimestamp
	}
	req := kmsg.NewPtrListOffsetsRequest()
	req.ReplicaID = debuggingReplicaID
	req.Topics = []kmsg.ListOffsetsRequestTopic{{Topic: p.Topic,
		Partitions: []kmsg.ListOffsetsRequestTopicPartition{part}}}
	err = a.client.retry(ctx, func() error {
		resp, err := a.client.send(ctx, broker, req)
		if err != nil {
			return err
		}
		topics := resp.(*kmsg.ListOffsetsResponse).Topics
		if len(topics) != 1 || len(topics[0].Partitions) != 1 {
			return problem(brokerError, broker, "the ListOffsets response omits the partition")
		}
		offset = topics[0].Partitions[0].Offset
		return responseError(broker, topics[0].Partitions[0].ErrorCode, "Describe on the topic")
	})
	if err == nil && offset < 0 {
		err = problem(brokerError, broker, "the broker did not report a log start offset")
	}
	return offset, err
}

type fetched = kmsg.FetchResponseTopicPartition

// fetch reads from a replica's next offset, without a fetch session.
func (a *Auditor) fetch(ctx context.Context, p *Partition, r *replica, committed bool,
) (result *fetched, err error) {
	broker, size := r.broker, a.fetchSize
	// A broker fills a response with a piece of the next batch, which has to be fetched again. If
	// the first batch exceeds the limit, it sends exactly that batch.
	if r.batchSize > int(size/4) {
		size /= 4
	}
	part := kmsg.NewFetchRequestTopicPartition()
	part.Partition, part.FetchOffset, part.PartitionMaxBytes = p.Index, r.next, size
	req := kmsg.NewPtrFetchRequest()
	req.ReplicaID, req.SessionEpoch, req.MaxBytes = consumerReplicaID, -1, size
	if committed {
		req.IsolationLevel = readCommitted
	}
	req.Topics = []kmsg.FetchRequestTopic{{Topic: p.Topic,
		Partitions: []kmsg.FetchRequestTopicPartition{part}}}
	err = a.client.retry(ctx, func() (err error) {
		result, err = a.sendFetch(ctx, broker, req)
		return err
	})
	if err != nil {
		return nil, err
	}
	if other := result.PreferredReadReplica; other >= 0 && other != broker {
		return nil, problem(brokerError, broker, "replica.selector.class redirects consumers to "+
			"broker %d", other)
	}
	a.bytesRead.Add(int64(len(result.RecordBatches)))
	// A batch larger than the limit arrives whole, and is paid for in instalments.
	for n := len(result.RecordBatches); n > 0 && err == nil; n -= a.limiter.Burst() {
		err = a.limiter.WaitN(ctx, min(n, a.limiter.Burst()))
	}
	return result, err
}

func (a *Auditor) sendFetch(ctx context.Context, broker int32, req *kmsg.FetchRequest,
) (*fetched, error) {
	const acl = "Read on the topic"
	for {
		raw, err := a.client.send(ctx, broker, req)
		if err != nil {
			return nil, err
		}
		resp := raw.(*kmsg.FetchResponse)
		a.throttledMs.Add(int64(resp.ThrottleMillis))
		switch {
		case resp.ErrorCode != 0:
			return nil, responseError(broker, resp.ErrorCode, acl)
		case len(resp.Topics) == 1 && len(resp.Topics[0].Partitions) == 1:
			part := &resp.Topics[0].Partitions[0]
			return part, responseError(broker, part.ErrorCode, acl)
		case resp.ThrottleMillis <= 0: // Only a throttled response may be empty.
			return nil, problem(brokerError, broker, "the Fetch response omits the partition")
		}
	}
}
