package protocol

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
)

// groupRequest takes its names from Kafka's message schemas. An assignment is bytes there, and is
// shown as the numbers of its partitions.
func (d *describer) groupRequest(q *api.GroupRequest) {
	kind := d.m.Request.Kind
	d.add(field("groupId", q.Group))
	if kind == api.OffsetFetch {
		for _, o := range q.Offsets {
			d.partition(o.TP)
		}
		return
	}
	isStatic, isClassic := q.InstanceID != "", kind != api.ConsumerGroupHeartbeat
	d.add(field("memberId", d.memberID(q.MemberID)),
		field("groupInstanceId", q.InstanceID).onlyIf(isStatic && isClassic),
		field("instanceId", q.InstanceID).onlyIf(isStatic && !isClassic))
	switch kind {
	case api.JoinGroup:
		d.add(field("sessionTimeoutMs", q.Subscription.SessionTimeout.MS()),
			field("rebalanceTimeoutMs", q.Subscription.RebalanceTimeout.MS()))
	case api.SyncGroup, api.Heartbeat:
		var shares []string
		for _, m := range q.Members {
			shares = append(shares, m.Name+" "+partitions(m.Assigned))
		}
		d.add(deciding("generationId", q.Generation),
			deciding("assignments", strings.Join(shares, ", ")).onlyIf(shares != nil))
	case api.ConsumerGroupHeartbeat:
		d.add(deciding("memberEpoch", q.Generation),
			deciding("topicPartitions", partitions(q.Subscription.Owned)).onlyIf(q.Generation > 0))
	case api.OffsetCommit:
		d.add(deciding("generationIdOrMemberEpoch", q.Generation))
		for _, o := range q.Offsets {
			d.partition(o.TP, deciding("committedOffset", o.CommittedOffset),
				field("committedLeaderEpoch", o.CommittedLeaderEpoch)).Idle = d.isCommitted(q, o)
		}
	}
}

func (d *describer) groupResponse(a *api.GroupResponse) {
	q := d.m.Request.Body.(*api.GroupRequest)
	switch kind := d.m.Request.Kind; {
	case kind == api.OffsetCommit:
		for _, o := range q.Offsets {
			d.partition(o.TP, failure(a.Code)).Idle = d.isCommitted(q, o)
		}
	case a.Code != errcode.None:
		d.add(failure(a.Code), field("memberId", d.memberID(a.Member.MemberID)).
			onlyIf(a.Code == errcode.MemberIDRequired))
	case kind == api.JoinGroup:
		var names []string
		for _, m := range a.Members {
			names = append(names, m.Name)
		}
		d.add(deciding("generationId", a.Member.Generation),
			field("memberId", d.memberID(a.Member.MemberID)),
			deciding("members", strings.Join(names, ", ")).onlyIf(names != nil),
			deciding("skipAssignment", true).onlyIf(a.SkipsAssignment))
	case kind == api.SyncGroup:
		d.add(deciding("assignment", partitions(a.Assigned)))
	case kind == api.ConsumerGroupHeartbeat:
		d.add(deciding("memberEpoch", a.Member.Generation),
			deciding("assignment", partitions(a.Assigned)).onlyIf(reassigns(q, a)))
	}
	for _, o := range a.Offsets {
		d.partition(o.TP, deciding("committedOffset", o.CommittedOffset),
			field("committedLeaderEpoch", o.CommittedLeaderEpoch))
	}
}

// reassigns reports whether a response of KIP-848 has an assignment: the first, or a changed one.
func reassigns(q *api.GroupRequest, a *api.GroupResponse) bool {
	return q.Generation == api.JoinEpoch || q.Generation > 0 && a.Assigned != q.Subscription.Owned
}

// memberID stands for Kafka's random ID. It is empty while a member has none.
func (d *describer) memberID(id api.MemberID) string {
	if id.Number == 0 {
		return ""
	}
	return fmt.Sprintf("%s-%02x%02x", d.w.Name(id.Client), uint8(id.Incarnation), uint8(id.Number))
}

// partitions prints a set as [0,2].
func partitions(set assignor.Set) string {
	var list []string
	for n := int32(0); set>>n != 0; n++ {
		if set.Has(n) {
			list = append(list, fmt.Sprint(n))
		}
	}
	return "[" + strings.Join(list, ",") + "]"
}

// isCommitted reports whether a group has an offset already.
func (d *describer) isCommitted(q *api.GroupRequest, o api.TxnOffset) bool {
	g := d.w.Group(d.w.MemberByID(q.Client).Cluster, q.Group)
	return g != nil && g.Offset(o.TP) != nil && g.Offset(o.TP).Committed == o.CommittedOffset
}

// onlyKeepsSession reports whether a request is a heartbeat that neither joins, leaves nor releases
// a partition.
func (d *describer) onlyKeepsSession(q *api.GroupRequest) bool {
	if d.m.Request.Kind != api.ConsumerGroupHeartbeat || q.Generation <= 0 {
		return d.m.Request.Kind == api.Heartbeat
	}
	shard := d.w.Broker(d.m.To).ShardOf(q.Group)
	if shard == nil {
		return true
	}
	s := shard.Group(q.Group).Session(q.MemberID)
	return s == nil || s.Revoking == 0 || s.Revoking&q.Subscription.Owned != 0
}

// onlyConfirmsSession reports whether a response is that to a heartbeat, and has no news.
func (d *describer) onlyConfirmsSession(a *api.GroupResponse) bool {
	q, kind := d.m.Request.Body.(*api.GroupRequest), d.m.Request.Kind
	isSettled := kind == api.ConsumerGroupHeartbeat && a.Member.Generation == q.Generation &&
		!reassigns(q, a)
	return a.Code == errcode.None && (kind == api.Heartbeat || isSettled)
}
