package protocol

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/coordinate"
	"highwater/core/errcode"
)

// mirrors reports whether the message is between two clusters. The source takes a mirror for a
// consumer, so the fields that identify a replica are not shown.
func (d *describer) mirrors() bool { return d.m.From.Cluster() != d.m.To.Cluster() }

// follows reports whether the message is between two replicas of one cluster.
func (d *describer) follows() bool { return !d.m.OfConsumer() && !d.mirrors() }

// asksOffset tells a member's ListOffsets from Fetch, whose bodies it borrows in the simulator.
func (d *describer) asksOffset() bool { return d.m.Request.Kind == api.ListOffsets }

// asksEpoch tells OffsetForLeaderEpoch from Fetch, whose bodies it borrows in the simulator.
func (d *describer) asksEpoch() bool { return d.m.Request.Kind == api.OffsetForLeaderEpoch }

func (d *describer) fetchRequest(q *api.FetchRequest) {
	follows := d.follows()
	if follows {
		d.add(field("replicaId", d.nodeID(q.Replica)))
	}
	d.add(field("isolationLevel", 1).onlyIf(q.ReadCommitted && !d.asksEpoch()))
	if d.asksEpoch() || d.asksOffset() {
		for _, p := range q.Parts {
			d.partition(p.TP, field("currentLeaderEpoch", p.LeaderEpoch),
				deciding("leaderEpoch", p.LastEpoch).onlyIf(d.asksEpoch()),
				deciding("timestamp", p.Offset).onlyIf(d.asksOffset()))
		}
		return
	}
	modern := !d.w.Broker(d.m.To).Config.OldFetch && !d.m.OfConsumer()
	d.add(field("replicaEpoch", q.Epoch).onlyIf(follows && modern),
		field("maxWaitMs", q.MaxWaitMS).onlyIf(follows))
	for _, p := range q.Parts {
		part := d.partition(p.TP, field("currentLeaderEpoch", p.LeaderEpoch),
			deciding("fetchOffset", p.Offset),
			field("lastFetchedEpoch", p.LastEpoch).onlyIf(modern),
			field("logStartOffset", p.LogStart).onlyIf(follows),
			field("partitionMaxBytes", p.MaxBytes).onlyIf(follows),
			d.proposed(p.TP, "MCCO", p.MCCO), d.ofMarkers(d.proposed(p.TP, "MXFO", p.MXFO)))
		part.Idle = d.repeatsFetch(q, &p)
	}
}

func (d *describer) fetched(p *api.FetchedPart) {
	switch {
	case d.asksEpoch():
		d.partition(p.TP, unlessFailed(p.Code, deciding("leaderEpoch", p.Epoch),
			deciding("endOffset", p.EndOffset))...)
	case d.asksOffset():
		d.partition(p.TP, unlessFailed(p.Code, deciding("offset", p.EndOffset))...)
	case p.Code != errcode.None:
		hints := p.Leader != 0 && // KafkaApis.handleFetchRequest
			(p.Code == errcode.NotLeaderOrFollower || p.Code == errcode.FencedLeaderEpoch)
		d.partition(p.TP, failure(p.Code),
			field("currentLeader.leaderId", d.nodeID(p.Leader)).onlyIf(hints),
			field("currentLeader.leaderEpoch", p.LeaderEpoch).onlyIf(hints))
	default:
		part := d.partition(p.TP, field("highWatermark", p.HW).decidesIf(!p.Diverges),
			field("lastStableOffset", p.LastStable).decidesIf(p.LastStable < p.HW && !p.Diverges),
			field("logStartOffset", p.LogStart),
			deciding("divergingEpoch.epoch", p.Epoch).onlyIf(p.Diverges),
			deciding("divergingEpoch.endOffset", p.EndOffset).onlyIf(p.Diverges),
			d.proposed(p.TP, "MTRO", p.MTRO), d.ofMarkers(d.proposed(p.TP, "MXRO", p.MXRO)))
		part.Batches, part.Idle = p.Batches, d.bringsNoNews(p)
	}
}

// bound is an offset of coordinated compaction, which is absent until it has been measured.
func bound(name string, offset int64) Field {
	return deciding(name, offset).onlyIf(coordinate.Bound(offset) != coordinate.Unset)
}

// ofMarkers lets a bound of transaction markers decide nothing in a world without transactions.
func (d *describer) ofMarkers(f Field) Field {
	for b := range d.w.AllBrokers() {
		if b.Txn != nil && len(b.Txn.Shards) > 0 {
			return f
		}
	}
	f.Deciding = false
	return f
}

func (d *describer) proposed(tp api.TP, name string, offset int64) Field {
	return bound(name, offset).onlyIf(d.carriesBounds(tp))
}

// carriesBounds reports whether the fetches of a partition follow compaction=proposed.
func (d *describer) carriesBounds(tp api.TP) bool {
	if !d.follows() {
		return false
	}
	r := d.replica(d.m.From, tp)
	return r != nil && r.Coordinator != nil && r.Coordinator.Config.Carried
}

func (d *describer) replica(id api.NodeID, tp api.TP) *broker.Replica {
	return d.w.Broker(id).Replica(tp.Topic, tp.Partition)
}
