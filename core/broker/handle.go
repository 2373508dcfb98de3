package broker

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/txn"
	"highwater/core/why"
)

// Incoming is a request that the broker has read from a connection.
type Incoming struct {
	Msg     int64
	From    api.NodeID
	Request *api.Request
}

// Handle is the one switch over the requests that a broker knows (KafkaApis.handle). The answer may
// come later.
func (b *Broker) Handle(now api.Time, in Incoming, e *effect.Effects) {
	r := in.Request
	answer := api.Response{Request: r.ID, Kind: r.Kind, Node: b.ID.Local()}
	if q, isOfGroup := r.Body.(*api.GroupRequest); isOfGroup {
		b.coordinateGroup(now, in, q, e)
		return
	}
	switch r.Kind {
	case api.Produce:
		b.produce(now, in, e)
		return
	case api.FetchMetadata:
		if q, namesTopics := r.Body.(*api.MetadataRequest); namesTopics {
			answer = b.MetadataFor(q)
		} else {
			answer.Topics, answer.Leaders, answer.Brokers = b.Metadata()
		}
		answer.OldFetch = b.Config.OldFetch
	case api.Fetch:
		b.handleFetch(now, in, e)
		b.mirror(now, e) // a copy may have waited for the follower
		return
	case api.OffsetForLeaderEpoch:
		answer.Body = b.epochEnds(r.Body.(*api.FetchRequest), e)
	case api.ListOffsets:
		if q, isConsumers := r.Body.(*api.FetchRequest); isConsumers {
			answer.Body = b.consumerOffsets(q, e)
		} else {
			answer.Body = b.listOffsets(r.Body.(*api.ListOffsetsRequest))
		}
	case api.FindCoordinator:
		answer.Body = b.findCoordinator(r.Body.(*api.FindCoordinatorRequest))
	case api.InitProducerID, api.AddPartitionsToTxn, api.AddOffsetsToTxn, api.EndTxn:
		b.coordinate(now, e, func(c *txn.Coordinator) txn.Effects {
			return c.Handle(now, txn.ReplyID(in.Msg), r.Body)
		})
		return
	case api.TxnOffsetCommit:
		b.commitInTransaction(now, in, e)
		return
	case api.WriteTxnMarkers:
		b.writeMarkers(now, in, answer, e)
		return
	case api.CollectCleanOffsets, api.AnnounceRemovableOffsets:
		answer.Body = b.answerLeader(now, in, e)
	case api.ReadMirrorStates, api.WriteMirrorStates:
		b.keepStates(now, in, answer, e)
		return
	case api.OffsetFetch:
		answer.Body = b.tellGroups(r.Body.(*mirror.GroupsRequest))
	case api.DescribeConfigs:
		answer.Body = b.Image
	case api.DescribeClusterMirrors:
		answer.Body, answer.Code = b.describe(r.Body.(*mirror.DescribeRequest))
	default:
		answer.Code = errcode.InvalidRequest
	}
	e.Reply(in.Msg, answer)
}

// Metadata is what a broker answers to a metadata request: what it has been told.
func (b *Broker) Metadata() (topics []api.TopicMeta, leaders []api.Leader, brokers []int32) {
	m := b.Image
	for i := range m.Topics {
		if !m.Topics[i].Exists() {
			continue
		}
		topics = append(topics, api.TopicMeta{Topic: int32(i),
			Partitions: int32(len(m.Topics[i].Parts))})
		for j, p := range m.Topics[i].Partitions() {
			l := api.Leader{TP: api.TP{Topic: int32(i), Partition: j},
				Node: p.Leader.Local(), Epoch: p.LeaderEpoch}
			if p.Leader == 0 {
				l.Node = api.NoNode
			}
			leaders = append(leaders, l)
		}
	}
	for i := range m.Brokers {
		if m.Brokers[i].Active() {
			brokers = append(brokers, m.Brokers[i].ID.Local())
		}
	}
	return topics, leaders, brokers
}

// OnResponse takes the answer to a request of the broker's own.
func (b *Broker) OnResponse(now api.Time, from api.NodeID, r *api.Response, e *effect.Effects) {
	switch r.Kind {
	case api.ReadMirrorStates, api.WriteMirrorStates, api.DescribeClusterMirrors, api.FetchMetadata:
		b.onMirror(now, from, r)
	case api.DescribeConfigs:
		b.onTopics(now, from, r.Body.(*metadata.Image), e)
	case api.OffsetFetch:
		b.onGroups(from, r.Body.(*mirror.GroupsResponse), e)
	case api.Fetch, api.OffsetForLeaderEpoch, api.ListOffsets:
		b.onFetched(now, from, r, e)
	case api.FetchMetadataLog:
		b.onNews(now, r, e)
	case api.AlterPartition:
		if r.Request == b.Alter.ID {
			b.Alter = Call{}
			b.altered(now, r.Body.(*api.AlterPartitionResponse), e)
			b.alterISR(now, e)
		}
	case api.RegisterBroker, api.BrokerHeartbeat:
		b.onLife(now, r, e)
	case api.AddPartitionsToTxn:
		b.onVerified(now, r, e)
	case api.WriteTxnMarkers:
		b.onMarkers(now, r.Request, r.Body.(*api.WriteTxnMarkersResponse), e)
	case api.CollectCleanOffsets, api.AnnounceRemovableOffsets:
		b.onReplica(now, from, r, e)
	case api.AllocateProducerIDs:
		b.Allocate = Call{}
		ids := r.Body.(*api.AllocateProducerIDsResponse)
		b.GiveProducerIDs(now, ids.First, ids.Count, e)
	}
	b.mirror(now, e)
}

// OnDisconnect tells that a connection which the broker had opened is gone, or could not be opened.
func (b *Broker) OnDisconnect(now api.Time, node api.NodeID, c api.Channel, e *effect.Effects) {
	switch c {
	case api.VerifyChannel:
		b.lostCoordinator(now, node)
	case api.MarkerChannel:
		b.lostLeader(now, node, e)
	case api.ProducerIDChannel:
		b.Allocate = Call{}
	case api.CompactionChannel:
		b.lostReplica(now, node, e)
	case api.MirrorChannel:
		b.lostMirror(now, node)
		b.mirror(now, e)
	case api.FetchChannel:
		b.lostSource(node, why.MirrorNoSource)
		b.mirror(now, e)
		if f := b.fetcher(node); f != nil && f.Call.Out() {
			f.fail(b.after(now, b.Config.FetchBackoffMS))
		}
	case api.MetadataChannel:
		b.News = Call{RetryAt: b.after(now, controllerBackoffMS)}
	case api.PartitionChannel:
		b.retryAlter(now)
	case api.HeartbeatChannel:
		b.Life.failed(b.after(now, controllerBackoffMS))
	}
}

// controllerBackoffMS is how long a broker waits after a request to the controller has failed
// (NodeToControllerChannelManager).
const controllerBackoffMS = 50

// retryAlter lets every proposal that was under way be sent again.
func (b *Broker) retryAlter(now api.Time) {
	b.Alter = Call{RetryAt: b.after(now, controllerBackoffMS)}
	for i, r := range b.Replicas {
		if r.Proposed.Sent {
			b.Own(i).Proposed.Sent = false
		}
	}
}

// Hangup forgets the fetch of a follower that waits: its connection is gone. It returns the
// message. Kafka keeps the fetch until it may be answered, and answers nobody.
func (b *Broker) Hangup(now api.Time, from api.NodeID) (msgs []int64) {
	for i := 0; i < len(b.Fetches); {
		f := &b.Fetches[i]
		if f.Replica != from {
			i++
			continue
		}
		msgs = append(msgs, f.Msg)
		b.stir(now, f)
		b.unsay(f)
		b.Fetches = append(b.Fetches[:i], b.Fetches[i+1:]...)
	}
	return msgs
}
