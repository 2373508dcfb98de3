package clusteraudit

import (
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	// A leader would take a replica ID of 0 or more for that follower's progress.
	consumerReplicaID = -1
	// Followers answer ListOffsets only for this ID. From Kafka 4.5, it needs ClusterAction.
	debuggingReplicaID = -2

	readCommitted = 1

	latestTimestamp        = -1
	earliestTimestamp      = -2
	earliestLocalTimestamp = -4
)

// startOffset returns a replica's log start offset, or that of its local segments.
func (a *Auditor) startOffset(ctx context.Context, p *Partition, broker int32, local bool,
) (int64, error) {
	query := offsetQuery{broker: broker, replicaID: debuggingReplicaID,
		timestamp: earliestTimestamp}
	if local {
		query.timestamp = earliestLocalTimestamp
	}
	offset, err := a.listOffset(ctx, p, query)
	if refusal, ok := errors.AsType[*Problem](err); local || !ok || refusal.Reason != unauthorized {
		return offset, err
	}
	// A Fetch response has the log start too, but only for an offset that the replica holds.
	for _, timestamp := range []int64{latestTimestamp, earliestTimestamp} {
		query = offsetQuery{broker: p.Leader, replicaID: consumerReplicaID, timestamp: timestamp}
		offset, err = a.listOffset(ctx, p, query)
		if err != nil {
			return 0, err
		}
		var response *fetched
		response, err = a.fetch(ctx, p, &replica{broker: broker, next: offset}, false)
		if err == nil {
			return response.LogStartOffset, nil
		}
	}
	return 0, err
}

// offsetQuery is a ListOffsets request, whose replica ID decides who answers it and with which ACL.
type offsetQuery struct {
	broker, replicaID int32
	timestamp         int64
}

func (a *Auditor) listOffset(ctx context.Context, p *Partition, q offsetQuery,
) (offset int64, err error) {
	broker, acl := q.broker, "Describe on the topic"
	if q.replicaID == debuggingReplicaID {
		acl += " and, for a tiered topic from Kafka 4.5, ClusterAction on the cluster"
	}
	part := kmsg.NewListOffsetsRequestTopicPartition()
	part.Partition, part.Timestamp = p.Index, q.timestamp
	req := kmsg.NewPtrListOffsetsRequest()
	req.ReplicaID = q.replicaID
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
		return responseError(broker, topics[0].Partitions[0].ErrorCode, acl)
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
