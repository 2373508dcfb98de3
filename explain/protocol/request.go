package protocol

import (
	"highwater/core/api"
	"highwater/core/record"
)

// metadataTopic has no offsets here, because the simulator writes fewer records to it than Kafka.
const metadataTopic = "__cluster_metadata"

func (d *describer) request(r *api.Request) {
	switch b := r.Body.(type) {
	case *api.FetchRequest:
		d.fetchRequest(b)
	case *api.GroupRequest:
		d.groupRequest(b)
	case *api.MetadataRequest:
		d.add(field("allowAutoTopicCreation", b.AllowsCreation))
	case *api.ListOffsetsRequest:
		d.partition(b.TP, field("currentLeaderEpoch", b.LeaderEpoch),
			deciding("timestamp", timestamp(b)))
	case *api.MetadataLogRequest:
		d.add(field("replicaId", d.nodeID(b.Broker)), deciding("topic", metadataTopic))
	case *api.RegisterBrokerRequest:
		d.add(field("brokerId", d.nodeID(b.Broker)),
			deciding("previousBrokerEpoch", b.PreviousEpoch))
	case *api.HeartbeatRequest:
		d.add(field("brokerId", d.nodeID(b.Broker)), field("brokerEpoch", b.Epoch),
			field("wantFence", b.WantFence).decidesIf(!b.WantShutDown),
			field("wantShutDown", b.WantShutDown).decidesIf(b.WantShutDown))
	case *api.AlterPartitionRequest:
		d.add(field("brokerId", d.nodeID(b.Broker)), field("brokerEpoch", b.BrokerEpoch))
		d.partition(b.TP, field("leaderEpoch", b.LeaderEpoch),
			field("newIsrWithEpochs", d.members(b.ISR, b.Epochs)),
			field("leaderRecoveryState", 0).onlyIf(b.Recovered),
			field("partitionEpoch", b.PartitionEpoch))
	case *api.AllocateProducerIDsRequest:
		d.add(field("brokerId", d.nodeID(b.Broker)), field("brokerEpoch", b.Epoch))
	case *api.CollectCleanOffsetsRequest:
		d.partition(b.TP)
	case *api.AnnounceRemovableOffsetsRequest:
		d.partition(b.TP, bound("MTRO", b.MTRO), d.ofMarkers(bound("MXRO", b.MXRO)))
	default:
		d.transactionRequest(b)
		d.mirrorBody(b)
	}
	if r.Kind == api.Produce {
		d.add(deciding("acks", r.Acks), field("timeoutMs", r.TimeoutMS))
		for _, p := range r.Parts {
			numbered := p.Data.BaseSequence >= 0
			d.partition(p.TP, field("producerId", p.Data.ProducerID).decidesIf(numbered),
				field("producerEpoch", p.Data.ProducerEpoch),
				field("baseSequence", p.Data.BaseSequence).decidesIf(numbered),
			).Batches = []record.Batch{p.Data}
		}
	}
}

// timestamp is how ListOffsets names an end of the log.
func timestamp(b *api.ListOffsetsRequest) int {
	const latest, earliest, earliestLocal = -1, -2, -4
	switch {
	case b.Local:
		return earliestLocal
	case b.Earliest:
		return earliest
	}
	return latest
}

func (d *describer) transactionRequest(body api.Body) {
	switch b := body.(type) {
	case *api.ProduceTxn:
		d.add(field("transactionalId", b.TransactionalID))
	case *api.FindCoordinatorRequest:
		d.add(field("keyType", b.KeyType), deciding("coordinatorKeys", b.Key))
	case *api.InitProducerIDRequest:
		d.add(deciding("transactionalId", b.TransactionalID),
			field("transactionTimeoutMs", b.TransactionTimeoutMS),
			field("producerId", b.ProducerID), field("producerEpoch", b.ProducerEpoch))
	case *api.AddPartitionsToTxnRequest:
		d.producer(b.TransactionalID, b.ProducerID, b.ProducerEpoch)
		d.add(field("verifyOnly", b.VerifyOnly).decidesIf(b.VerifyOnly).onlyIf(d.m.From.IsBroker()))
		for _, tp := range b.Partitions {
			d.partition(tp)
		}
	case *api.AddOffsetsToTxnRequest:
		d.producer(b.TransactionalID, b.ProducerID, b.ProducerEpoch)
		d.add(deciding("groupId", b.GroupID))
	case *api.TxnOffsetCommitRequest:
		d.producer(b.TransactionalID, b.ProducerID, b.ProducerEpoch)
		d.add(deciding("groupId", b.GroupID),
			field("generationId", b.GenerationID).decidesIf(b.GenerationID >= 0),
			field("memberId", d.memberID(b.MemberID)))
		for _, o := range b.Offsets {
			d.partition(o.TP, deciding("committedOffset", o.CommittedOffset))
		}
	case *api.EndTxnRequest:
		d.producer(b.TransactionalID, b.ProducerID, b.ProducerEpoch)
		d.add(deciding("committed", b.Committed))
	case *api.WriteTxnMarkersRequest:
		for _, m := range b.Markers {
			for _, tp := range m.Partitions {
				d.partition(tp, field("producerId", m.ProducerID),
					deciding("producerEpoch", m.ProducerEpoch),
					deciding("transactionResult", m.TransactionResult),
					field("coordinatorEpoch", m.CoordinatorEpoch),
					field("transactionVersion", m.TransactionVersion).
						onlyIf(m.TransactionVersion > 1))
			}
		}
	}
}

func (d *describer) producer(transactionalID string, id int64, epoch int16) {
	d.add(field("transactionalId", transactionalID), field("producerId", id),
		deciding("producerEpoch", epoch))
}
