package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/errcode"
	"highwater/core/group"
	"highwater/core/key"
	"highwater/sim/world"
)

// A member's heartbeats, commits, fetches and refreshes go on for ever. Each rests while the world
// shows that it would arrive and change nothing. A member whose retries have all failed alike for
// long falls asleep, until something changes that could let them succeed.

// membersRest is false only in the test that compares both ways.
var membersRest = true

// restMember decides which of a member's exchanges rest.
func (s *step) restMember(m *world.Member) {
	if !m.Running || !membersRest {
		return
	}
	if m.IsAsleep() && s.situation(m) != m.Situation {
		m.Rouse(s.w.Now)
		s.memberActs(m)
	}
	var routines consumer.Routines
	coordinator := s.idleCoordinator(m)
	if coordinator != nil {
		routines |= consumer.Heartbeats
	}
	if m.Config.AutoCommit && m.InPoll() && s.repeatsCommit(m, coordinator) {
		routines |= consumer.Commits
	}
	image := s.w.Clusters[m.Cluster].Image()
	if !m.WantsMetadata() && m.Informed == image.Offset &&
		!s.w.Net.Awaits(m.ID, api.FetchMetadata) {
		routines |= consumer.Refreshes
	}
	if m.Rests(consumer.Commits) && routines&consumer.Commits == 0 {
		s.dateOffsets(m)
	}
	m.Rest(s.w.Now, routines)
	m.RestFetches(s.w.Now, func(id int32) bool { return s.repeatsFetch(m, id) })
}

// carries reports whether a member's request of a kind, and its response, would arrive in time.
func (s *step) carries(m *world.Member, b *broker.Broker, channel api.Channel,
	kind api.RequestKind) bool {
	c := s.w.Net.Between(m.ID, b.ID, channel)
	return c != nil && s.answers(b, m.ID) && !c.BrokenUp && !c.BrokenDown &&
		max(c.LastUp, c.LastDown) <= s.w.Now.Add(s.w.Net.Latency) && !s.w.Net.Awaits(m.ID, kind)
}

// idleCoordinator returns the broker that a member sends its heartbeats to, if they bring no news.
func (s *step) idleCoordinator(m *world.Member) *broker.Broker {
	q, assigned, isSent := m.NextHeartbeat()
	if !isSent {
		return nil
	}
	b := s.w.Broker(api.Broker(m.Cluster, m.Coordinator()))
	shard, kind := b.ShardOf(m.Group), api.ConsumerGroupHeartbeat
	if m.Config.Classic {
		kind = api.Heartbeat
	}
	if shard == nil || !s.carries(m, b, api.CoordinatorChannel, kind) {
		return nil
	}
	g, l := shard.Group(m.Group), b.Replica(shard.Topic, shard.Partition).Log
	isSettled := m.Config.Classic && g.CheckHeartbeat(&q.Member) == errcode.None ||
		!m.Config.Classic && g.IsSettled(&q, assigned, b.TopicNow(m.Topic))
	if !isSettled || l.HW < l.EndOffset && !s.replicates(b, shard.TP) {
		return nil
	}
	return b
}

// replicates reports whether what a leader writes to a partition would soon be committed.
func (s *step) replicates(b *broker.Broker, tp api.TP) bool {
	r, p := b.Replica(tp.Topic, tp.Partition), s.w.Of(b.ID).Partition(tp.Topic, tp.Partition)
	return p.LeaderEpoch == r.LeaderEpoch && !b.HeldByMinISR(r) &&
		!slices.ContainsFunc(r.ISR, func(id api.NodeID) bool {
			follower := s.w.Broker(id)
			return id != b.ID && (!s.answers(follower, b.ID) || follower.FetchDelay > 0)
		})
}

// repeatsCommit reports whether an auto commit would be empty, or only repeat the group's offsets.
func (s *step) repeatsCommit(m *world.Member, coordinator *broker.Broker) bool {
	g, isEmpty := s.groupOf(m), true
	for i := range m.Owned {
		p := &m.Owned[i]
		if p.IsValid() {
			o := g.Offset(m.TP(p.Partition))
			if o == nil || o.Committed != p.Offset || o.Pending {
				return false
			}
			isEmpty = false
		}
	}
	return isEmpty || coordinator != nil && !s.w.Net.Awaits(m.ID, api.OffsetCommit) &&
		s.replicates(coordinator, coordinator.ShardOf(m.Group).TP)
}

// repeatsFetch reports whether a member's fetch waits at a broker in vain, as the next would.
func (s *step) repeatsFetch(m *world.Member, id int32) bool {
	b := s.w.Broker(api.Broker(m.Cluster, id))
	d := b.WaitingFetch(m.ID)
	return d != nil && m.RepeatsFetch(id, d.Request) &&
		s.carries(m, b, api.ClientChannel, api.Fetch) && (d.Steady() || !b.HasNews(d))
}

// restBrokers lets the fetches and sessions of resting members go on without a deadline, and gives
// the others theirs back.
func (s *step) restBrokers() {
	for b := range s.w.AllBrokers() {
		isChanged := false
		for i := range b.Fetches {
			d := b.Fetches[i]
			if m := s.w.MemberByID(d.Replica); m != nil && m.FetchRests(d.Request) != d.Steady() {
				s.w.EditBroker(b.ID).RestFetch(s.w.Now, m.ID, !d.Steady())
				isChanged = true
			}
		}
		for i := range b.GroupShards {
			for _, g := range b.GroupShards[i].Groups {
				if s.restSessions(b.ID, g) {
					s.refreshGroup(s.w.Group(b.ID.Cluster(), g.Name))
					isChanged = true
				}
			}
		}
		if isChanged {
			s.alarm(b.ID)
		}
	}
}

// restSessions reports whether it has changed a group. A rebalance waits for a member that sleeps.
func (s *step) restSessions(coordinator api.NodeID, g *group.Group) (isChanged bool) {
	edit := func() *group.Group {
		isChanged = true
		return s.w.EditBroker(coordinator).ShardOf(g.Name).Edit(g.Name)
	}
	hasSleeper := false
	for i := range g.Sessions {
		session := &g.Sessions[i]
		m := s.w.MemberByID(session.Client)
		isOwn := m.Running && m.MemberID() == session.MemberID && m.Cluster == coordinator.Cluster()
		hasSleeper = hasSleeper || isOwn && m.IsAsleep()
		rests := isOwn && (m.IsAsleep() ||
			m.Rests(consumer.Heartbeats) && m.Coordinator() == coordinator.Local())
		switch hasRested := session.RestInterval != 0; {
		case rests && !hasRested:
			edit().Sessions[i].Rest(m.HeartbeatAt(), m.Config.HeartbeatInterval())
		case hasRested && !rests:
			edit().Sessions[i].EndRest(s.w.Now)
		}
	}
	switch deadline := g.Classic.Deadline; {
	case hasSleeper && isSet(deadline):
		edit().Classic.Deadline = api.Never
	case !hasSleeper && deadline == api.Never:
		edit().Classic.Deadline = s.w.Now.Add(g.RebalanceTimeout())
	}
	return isChanged
}

// countAttempt lets a member fall asleep if it asks again and again in one situation, even after
// its session and its requests would have timed out, and its metadata is as new as it gets.
func (s *step) countAttempt(m *world.Member) {
	const attemptsMin = 4
	if situation := s.situation(m); situation != m.Situation {
		m.Situation, m.Since, m.Attempts = situation, s.w.Now, 0
	}
	lastRefresh, _ := m.Refresh()
	isInformed := m.Rests(consumer.Refreshes) || m.WantsMetadata() || lastRefresh >= m.Since
	isLong := s.w.Now >= m.Since.Add(m.Config.SessionTimeout()+consumer.APITimeout)
	if isLong && isInformed && m.MaySleep(s.w.Now) && membersRest {
		m.Attempts++
	}
	if m.Attempts > attemptsMin {
		m.Sleep(s.w.Now)
	}
}

// situation sums up what decides the responses that a member gets.
func (s *step) situation(m *world.Member) uint64 {
	var sum api.Rand
	add := func(values ...int64) {
		for _, v := range values {
			sum = api.Rand(sum.Next() ^ uint64(v))
		}
	}
	c, g := &s.w.Clusters[m.Cluster], s.groupOf(m)
	add(c.Image().Offset, m.Records, int64(m.Partitions()), int64(len(s.w.Net.Pending())))
	for _, cut := range s.w.Net.Cuts {
		add(int64(cut.A), int64(cut.B))
	}
	for _, b := range c.Brokers {
		add(key.Flag(b.Up), key.Flag(b.Paused), b.Image.Offset, int64(b.FetchDelay))
		if b.Store != nil {
			add(key.Flag(b.Store.Down), int64(b.Store.Latency), b.Store.Rate)
		}
		for _, r := range b.Replicas {
			if r.Topic == m.Topic && r.Role == broker.Leader {
				add(r.Log.LogStart, r.Log.LastStableOffset(), r.Log.HW)
			}
		}
	}
	add(key.Flag(g.State() == "Stable"))
	for i := range g.Sessions {
		add(int64(g.Sessions[i].Client), int64(g.Sessions[i].Incarnation),
			int64(g.Sessions[i].Assigned))
	}
	for _, o := range g.Offsets {
		add(o.Committed, key.Flag(o.Pending))
	}
	return uint64(sum)
}
