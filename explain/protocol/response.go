package protocol

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
)

func (d *describer) response(r *api.Response) {
	switch {
	case r.Kind == api.Produce:
		for _, p := range r.Parts {
			d.produced(p, r.Leaders)
		}
	case r.Kind == api.InitProducerID:
		d.add(unlessFailed(r.Code, deciding("producerId", r.ProducerID.PID),
			deciding("producerEpoch", r.ProducerID.Epoch))...)
	case r.Kind == api.FetchMetadata:
		d.add(deciding("clusterId", d.m.From.Cluster()+1).onlyIf(d.m.To.IsBroker() && d.mirrors()))
		for _, l := range r.Leaders {
			if !d.w.Topics()[l.Topic].Internal() { // Kafka's clients do not ask for those
				leader := field("leaderId", d.localID(l.Node)).decidesIf(!d.m.To.IsBroker())
				d.partition(l.TP, leader, field("leaderEpoch", l.Epoch))
			}
		}
	case r.Kind == api.FetchMetadataLog:
		d.add(deciding("topic", metadataTopic))
	case r.Body == nil:
		d.add(failure(r.Code))
	default:
		d.responseBody(r.Body)
	}
}

// withoutLogStart are errors of an append for which Kafka does not look up the log start offset
// (ReplicaManager.appendToLocalLog).
var withoutLogStart = []errcode.Code{errcode.MessageTooLarge, errcode.RecordListTooLarge,
	errcode.CorruptMessage}

func (d *describer) produced(p api.ResponsePart, hints []api.Leader) {
	fields := []Field{failure(p.Code),
		field("baseOffset", p.BaseOffset).decidesIf(p.Code == errcode.None),
		field("logStartOffset", p.LogStartOffset).onlyIf(!slices.Contains(withoutLogStart, p.Code))}
	if i := slices.IndexFunc(hints, func(l api.Leader) bool { return l.TP == p.TP }); i >= 0 {
		fields = append(fields, deciding("currentLeader.leaderId", d.localID(hints[i].Node)),
			field("currentLeader.leaderEpoch", hints[i].Epoch))
	}
	d.partition(p.TP, fields...)
}

// unlessFailed returns the fields, or only the error, beside which they would be placeholders.
func unlessFailed(code errcode.Code, fields ...Field) []Field {
	if code != errcode.None {
		return []Field{failure(code)}
	}
	return fields
}

func (d *describer) responseBody(body api.Body) {
	switch b := body.(type) {
	case *api.FetchResponse:
		for i := range b.Parts {
			d.fetched(&b.Parts[i])
		}
	case *api.GroupResponse:
		d.groupResponse(b)
	case *api.ListOffsetsResponse:
		d.partition(b.TP, unlessFailed(b.Code, deciding("offset", b.Offset))...)
	case *api.RegisterBrokerResponse:
		d.add(unlessFailed(b.Code, deciding("brokerEpoch", b.Epoch))...)
	case *api.HeartbeatResponse:
		d.add(unlessFailed(b.Code, deciding("isFenced", b.Fenced),
			field("shouldShutDown", b.ShouldShutDown).decidesIf(b.ShouldShutDown))...)
	case *api.AlterPartitionResponse:
		d.partition(b.TP, unlessFailed(b.Code, field("leaderId", d.nodeID(b.Leader)),
			field("leaderEpoch", b.LeaderEpoch), deciding("isr", d.members(b.ISR, nil)),
			field("partitionEpoch", b.PartitionEpoch))...)
	case *api.CollectCleanOffsetsResponse:
		d.partition(b.TP, bound("MCCO", b.MCCO).onlyIf(b.Known),
			d.ofMarkers(bound("MXFO", b.MXFO)).onlyIf(b.Known))
	case *api.AnnounceRemovableOffsetsResponse:
		d.partition(b.TP)
	default:
		d.transactionResponse(b)
		d.mirrorBody(b)
	}
}

// endTxnWithEpoch is the first version of EndTxn that returns the next epoch (KIP-890).
const endTxnWithEpoch = 5

func (d *describer) transactionResponse(body api.Body) {
	switch b := body.(type) {
	case *api.FindCoordinatorResponse:
		d.add(unlessFailed(b.ErrorCode, deciding("nodeId", d.localID(b.NodeID)))...)
	case *api.AddPartitionsToTxnResponse:
		d.add(failure(b.ErrorCode),
			field("transactionalId", b.TransactionalID).onlyIf(d.m.To.IsBroker()))
		for _, p := range b.Results {
			d.partition(p.TP,
				deciding("partitionErrorCode", p.ErrorCode).onlyIf(p.ErrorCode != errcode.None))
		}
	case *api.AddOffsetsToTxnResponse:
		d.add(failure(b.ErrorCode))
	case *api.TxnOffsetCommitResponse:
		for _, p := range b.Results {
			d.partition(p.TP, failure(p.ErrorCode))
		}
	case *api.EndTxnResponse:
		bumps := d.m.Request.Body.(*api.EndTxnRequest).Version >= endTxnWithEpoch
		d.add(unlessFailed(b.ErrorCode, field("producerId", b.ProducerID).onlyIf(bumps),
			deciding("producerEpoch", b.ProducerEpoch).onlyIf(bumps))...)
	case *api.WriteTxnMarkersResponse:
		for _, m := range b.Markers {
			for _, p := range m.Results {
				d.partition(p.TP, field("producerId", m.ProducerID), failure(p.ErrorCode))
			}
		}
	}
}
