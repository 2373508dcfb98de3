package group

import (
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/why"
)

// consumerHeartbeat is GroupMetadataManager.consumerGroupHeartbeat, the only request of KIP-848
// about membership.
func (c *Call) consumerHeartbeat(msg int64, q *api.GroupRequest) {
	s, code := c.validate(&q.Member)
	switch {
	case !c.Accepts(false, 0):
		s, code = nil, errcode.InconsistentGroupProtocol
	case q.Generation == api.JoinEpoch:
		s, code = c.joinConsumer(q)
	case s == nil || q.Generation < 0 || q.Generation == s.Epoch:
	case q.Generation != s.PreviousEpoch || q.Subscription.Owned&^s.Assigned != 0:
		s, code = nil, errcode.FencedMemberEpoch // otherwise it has only missed a response
	}
	if s == nil {
		c.refuse(msg, code)
		return
	}
	r := Reply{Msg: msg, GroupResponse: api.GroupResponse{Member: q.Member}}
	switch q.Generation {
	case api.LeaveEpoch:
		c.remove(*s, q.Reason)
	case api.StaticLeaveEpoch:
		s.Away, s.Revoking, s.RevokeBy, c.Stores = true, 0, 0, true
	default:
		c.follow(s, q.Subscription.Owned)
		r.Member.Generation, r.Assigned = s.Epoch, s.Assigned
	}
	c.Deferred = append(c.Deferred, r)
}

// joinConsumer gives a member its session. A static member takes over that of its instance.
func (c *Call) joinConsumer(q *api.GroupRequest) (*Session, errcode.Code) {
	s, holder, reason := c.Session(q.MemberID), c.instance(q.InstanceID), why.StaticReturned
	switch {
	case s != nil && !s.Away:
		return s, errcode.None
	case holder != nil && !holder.Away:
		return nil, errcode.UnreleasedInstanceID
	case holder != nil:
		s, c.Stores = holder, true
		former := s.Topic
		s.MemberID, s.Away, s.Subscription = q.MemberID, false, q.Subscription
		s.Topic, s.SessionTimeout = c.Topic(s.Topic).Topic, SessionTimeout
		if s.Topic != former {
			s.Target, s.Assigned = 0, 0
			c.assign(former)
			c.rebalance(s.Topic)
		}
	default:
		if c.Classic.On || c.Epoch == 0 {
			c.Epoch, c.Classic = c.FirstEpoch, Classic{}
		}
		s, reason = c.add(q.MemberID, q), why.MemberSubscribed
		s.Topic, s.SessionTimeout = c.Topic(s.Topic).Topic, SessionTimeout
		c.rebalance(s.Topic)
	}
	c.tellJoined(s.Client, c.Epoch, reason)
	return s, errcode.None
}

// follow takes a session one step towards its target, after a change of its topic if there was one.
func (c *Call) follow(s *Session, owned assignor.Set) {
	if topic := c.Topic(s.Topic); topic.Topic != s.Topic {
		s.Topic, s.Target, s.Assigned, s.Revoking = topic.Topic, 0, 0, 0
		c.rebalance(s.Topic)
	} else if s.Partitions != topic.Partitions {
		c.rebalance(s.Topic)
	}
	next := c.reconcile(*s, owned)
	if next.Revoking == 0 {
		next.RevokeBy = 0
	} else if s.Revoking == 0 {
		next.RevokeBy = c.Now.Add(s.RebalanceTimeout)
	}
	c.Stores, *s = c.Stores || next != *s, next
	s.Hear(c.Now)
}

// IsSettled reports whether a heartbeat of KIP-848 would change nothing, and bring no news to a
// member that knows of an assignment. The topic is the member's, as the coordinator knows it.
func (g *Group) IsSettled(q *api.GroupRequest, known assignor.Set, topic api.TopicMeta) bool {
	s := g.Session(q.MemberID)
	return s != nil && s.Epoch == q.Generation && s.Assigned == known && s.Topic == topic.Topic &&
		s.Partitions == topic.Partitions && g.reconcile(*s, q.Subscription.Owned) == *s
}

// rebalance starts a new group epoch with a new target assignment for a topic.
func (c *Call) rebalance(topic int32) {
	c.Epoch++
	c.Stores = true
	c.assign(topic)
}

func (c *Call) assign(topic int32) {
	var members []*assignor.Member
	var sessions []*Session
	for i := range c.Sessions {
		if s := &c.Sessions[i]; s.Topic == topic {
			members = append(members, &assignor.Member{Target: s.Target})
			sessions = append(sessions, s)
		}
	}
	if len(members) == 0 {
		return
	}
	partitions := c.Topic(topic).Partitions
	assignor.Uniform(members, int(partitions))
	for i, s := range sessions {
		s.Partitions, s.Target = partitions, members[i].Target
	}
}

// reconcile returns a session after a heartbeat that reports the owned partitions
// (CurrentAssignmentBuilder). A member keeps its epoch until it has revoked what it must, and gets
// a partition only after the previous owner has released it.
func (g *Group) reconcile(s Session, owned assignor.Set) Session {
	if s.Revoking&owned != 0 {
		return s
	}
	s.Revoking = s.Assigned &^ s.Target & owned
	s.Assigned &= s.Target
	if s.Revoking != 0 {
		return s
	}
	free := s.Target
	for _, other := range g.Sessions {
		if other.Topic == s.Topic {
			free &^= other.Assigned | other.Revoking
		}
	}
	if s.Epoch != g.Epoch {
		s.PreviousEpoch, s.Epoch = s.Epoch, g.Epoch
	}
	s.Assigned |= free
	return s
}

// FirstEpoch is the epoch of a new group, which is 1 from Kafka 4.3 on.
func FirstEpoch(version log.Version) int32 {
	if slices.Contains([]log.Version{log.V39, log.V40, log.V41, log.V42}, version) {
		return 0
	}
	return 1
}
