package clusteraudit

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// metadataMaxAge keeps a long audit up to date without one request per partition.
const metadataMaxAge = 2 * time.Second

// assignment sorts a partition's replicas by their state.
type assignment struct {
	leader                               int32
	replicas, inSync, outOfSync, offline []int32
	// order is the assignment as Kafka has it, with the preferred leader first.
	order []int32
}

func newAssignment(m *kmsg.MetadataResponse, p *kmsg.MetadataResponseTopicPartition) assignment {
	s := assignment{leader: p.Leader, replicas: slices.Sorted(slices.Values(p.Replicas)),
		outOfSync: []int32{}, offline: []int32{}, order: p.Replicas}
	for _, id := range s.replicas {
		alive := slices.ContainsFunc(m.Brokers, func(b kmsg.MetadataResponseBroker) bool {
			return b.NodeID == id
		})
		switch {
		case !alive || slices.Contains(p.OfflineReplicas, id):
			s.offline = append(s.offline, id)
		case !slices.Contains(p.ISR, id):
			s.outOfSync = append(s.outOfSync, id)
		default:
			s.inSync = append(s.inSync, id)
		}
	}
	return s
}

func (s assignment) problems() (list []*Problem) {
	for _, id := range s.offline {
		list = append(list, problem(offline, id, "the replica is offline"))
	}
	for _, id := range s.outOfSync {
		list = append(list, problem(outOfSync, id, "the replica is not in the ISR"))
	}
	if len(s.replicas) < 2 {
		list = append(list, problem(singleReplica, noBroker, "there is no second replica"))
	}
	return list
}

// metadata describes the given topics, or all topics.
func (c *client) metadata(ctx context.Context, topics ...string) (*kmsg.MetadataResponse, error) {
	req := kmsg.NewMetadataRequest()
	req.AllowAutoTopicCreation = false
	for _, topic := range topics {
		req.Topics = append(req.Topics, kmsg.MetadataRequestTopic{Topic: &topic})
	}
	resp, err := askAny(ctx, c, req)
	if err != nil {
		return nil, err
	}
	m := resp.(*kmsg.MetadataResponse)
	c.learn(m.Brokers)
	return m, nil
}

// metadataCache holds the last answer about one topic. Partitions are audited in topic order.
type metadataCache struct {
	sync.Mutex
	topic    string
	at       time.Time
	response *kmsg.MetadataResponse
	err      error
}

// assignment returns a partition's replicas from metadata no older than maxAge.
func (a *Auditor) assignment(ctx context.Context, p *Partition, maxAge time.Duration,
) (assignment, error) {
	c := &a.cache
	c.Lock()
	defer c.Unlock()
	if c.topic != p.Topic && c.err == nil || time.Since(c.at) >= maxAge {
		for began := time.Now(); ; pause(ctx, retryPause) {
			c.response, c.err = a.client.metadata(ctx, p.Topic)
			if c.err == nil || ctx.Err() != nil || time.Since(began) > a.opt.Timeout {
				break
			}
		}
		c.topic, c.at = p.Topic, time.Now()
	}
	if c.err != nil {
		return assignment{}, c.err
	}
	for _, topic := range c.response.Topics {
		if err := responseError(noBroker, topic.ErrorCode, "Describe on the topic"); err != nil {
			return assignment{}, err
		}
		for i := range topic.Partitions {
			if topic.Partitions[i].Partition == p.Index {
				return newAssignment(c.response, &topic.Partitions[i]), nil
			}
		}
	}
	return assignment{}, problem(brokerError, noBroker, "the partition no longer exists")
}
