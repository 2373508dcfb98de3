package world

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/group"
	"highwater/core/mirror"
	"highwater/core/producer"
	"highwater/sim/audit"
)

// The obstacles that several rules name.
const (
	watermarkIdle audit.Reason = "watermark-idle"
	initialDelay  audit.Reason = "initial-delay"
)

// SampleStalls notes which clients wait, and for what.
//
// The simulator takes a sample whenever its clock enters a new second, before anything happens at
// the new time. from is the start of the second that the clock has left, and to is the start of the
// one that it has entered. Nothing has happened in the seconds between them, so one sample stands
// for the whole period.
//
// For example, if the clock jumps from 3.2 s to 7.5 s, from is 3 s and to is 7 s. The world last
// changed at some time before 4 s, so a group's progress, or the start of its wait, is dated 4 s.
func (w *World) SampleStalls(from, to api.Time) {
	span, firstSecondEnd := api.Span(to-from), from.Add(api.Second)
	for _, p := range w.Producers {
		var seen []api.TP
		for i := range p.Client.Batches {
			b := &p.Client.Batches[i]
			if b.Final == producer.Pending && !slices.Contains(seen, b.TP) && p.Pending() > 0 {
				seen = append(seen, b.TP)
				w.sampleBatch(p, b, Period{From: from, To: to})
			}
		}
		w.sampleBlockedSend(p, Period{From: from, To: to}, seen)
	}
	for i := range w.Groups {
		g := &w.Groups[i]
		for _, o := range g.Offsets {
			if !w.subscribes(g, o.TP) {
				continue
			}
			flow := audit.Flow{Reads: true, Client: g.Name, TP: o.TP}
			position, obstacle := w.readObstacle(g, o)
			w.EditAudit().Reading(firstSecondEnd, flow, position, obstacle.Reason != "")
			if obstacle.Reason != "" {
				w.EditAudit().Waiting(flow, firstSecondEnd, to, span, obstacle)
			}
			if obstacle.Reason != "" && !w.hasChosenToWait(g, o.TP) {
				w.EditAudit().Held(flow, Period{From: from, To: to}, obstacle)
			}
		}
	}
}

// sampleBatch notes what has held a producer's oldest batch for a partition.
func (w *World) sampleBatch(p *Producer, b *producer.Batch, sampled Period) {
	flow := audit.Flow{Client: p.Client.Name, TP: b.TP}
	linger := api.Span(p.Client.Config.LingerMS) * api.Millisecond
	isUnsent := b.Attempts == 0 && b.Request == 0
	// Samples are a second apart, so a linger.ms below one second is within their precision.
	if linger >= api.Second && isUnsent && sampled.To <= b.CreatedAt.Add(linger) {
		w.EditAudit().Lingered(flow, sampled.To)
		return
	}
	obstacle := cmp.Or(w.writeObstacle(p, b.TP), w.staleLeader(p, b.TP), w.producerObstacle(p, b))
	span := api.Span(sampled.To - sampled.From)
	w.EditAudit().Waiting(flow, b.CreatedAt, sampled.To, span, obstacle)
	sampled.From = max(sampled.From, b.CreatedAt)
	w.EditAudit().Held(flow, sampled, obstacle)
}

// hasChosenToWait reports whether a group's application has paused a partition, or has closed all
// the members that would read it.
func (w *World) hasChosenToWait(g *Group, tp api.TP) bool {
	if m, position := w.reader(g, tp); m != nil {
		return position.Paused
	}
	return !slices.ContainsFunc(w.Members, func(m Member) bool {
		return isSubscriber(&m, g, tp) && (m.Running || !w.observed.audit.WasClosed(m.ID))
	})
}

// isSubscriber reports whether a member belongs to a group and subscribes to a partition's topic.
func isSubscriber(m *Member, g *Group, tp api.TP) bool {
	return m.Cluster == g.Cluster && m.Group == g.Name && m.Topic == tp.Topic
}

// subscribes reports whether a group has a member, running or not, for a partition that exists,
// and has not left it for the other cluster.
func (w *World) subscribes(g *Group, tp api.TP) bool {
	return w.Clusters[g.Cluster].Partition(tp.Topic, tp.Partition) != nil &&
		slices.ContainsFunc(w.Members, func(m Member) bool { return isSubscriber(&m, g, tp) }) &&
		!w.hasMoved(g, tp)
}

// hindered reports whether a running producer could not write, were it to try.
func (w *World) hindered(f audit.Flow) bool {
	p := w.Producer(f.Client)
	return !f.Reads && p != nil && !p.Client.Closed && w.writeObstacle(p, f.TP).Reason != ""
}

func (w *World) writeObstacle(p *Producer, tp api.TP) Obstacle {
	if o := w.leaderObstacle(p.Cluster, tp); o.Reason != "" {
		return o
	}
	leader, r := w.ActiveLeader(p.Cluster, tp)
	switch {
	case w.Net.IsCut(p.ID, leader):
		return Obstacle{Reason: "cut"}
	case r.Mirror != nil && r.Mirror.State != mirror.Stopped:
		return Obstacle{Reason: "read-only"}
	}
	if o := w.replicationObstacle(leader, r); o.Reason != "" && p.Client.Config.Acks < 0 {
		return o
	}
	for _, n := range p.Client.Nodes {
		servesPartition := n.ID == leader.Local() || carries(&n, tp)
		if len(n.InFlight) == 0 || !servesPartition {
			continue
		}
		switch {
		case w.awaitsFollowers(p, &n):
			if w.Broker(leader).IsWatermarkIdle(w.Now, r) {
				return Obstacle{Reason: watermarkIdle}
			}
			// Every acks=all request waits briefly for the followers, so only a long wait counts.
			if api.Span(w.Now-n.InFlight[0].SentAt) > api.Second+2*w.Net.Latency {
				return Obstacle{Reason: "followers-late"}
			}
		case w.unanswered(p.ID, &n.InFlight[0]):
			return Obstacle{Reason: "no-response", Config: "request.timeout.ms",
				Value: p.Client.Config.RequestTimeoutMS}
		}
	}
	return Obstacle{}
}

// carries reports whether a request that a broker has not answered has a batch for a partition.
func carries(n *producer.Node, tp api.TP) bool {
	return slices.ContainsFunc(n.InFlight, func(q api.Request) bool {
		return slices.ContainsFunc(q.Parts, func(p api.RequestPart) bool { return p.TP == tp })
	})
}

// awaitsFollowers reports whether a producer's oldest request to a broker is in that leader's log,
// and above its high watermark.
func (w *World) awaitsFollowers(p *Producer, n *producer.Node) bool {
	request := &n.InFlight[0]
	for i := range request.Parts {
		leader, r := w.ActiveLeader(p.Cluster, request.Parts[i].TP)
		if r != nil && leader.Local() == n.ID && request.Acks < 0 &&
			w.hasUncommittedSince(r, request.SentAt) {
			return true
		}
	}
	return false
}

// hasUncommittedSince reports whether the first batch above a replica's high watermark dates from
// the given time or earlier.
func (w *World) hasUncommittedSince(r *broker.Replica, since api.Time) bool {
	// ageFrom returns 0 if there is no such batch. That must not pass the test when since is now.
	const ageMin = api.Microsecond
	return w.ageFrom(r.Log, r.Log.HW) >= max(api.Span(w.Now-since), ageMin)
}

// staleLeader is the obstacle of a producer that has not heard of a partition's new leader.
func (w *World) staleLeader(p *Producer, tp api.TP) Obstacle {
	leader, _ := w.ActiveLeader(p.Cluster, tp)
	if known := p.Client.Leader(tp).Node; known != leader.Local() {
		return Obstacle{Reason: "leader-moving"}
	}
	return Obstacle{}
}

// leaderObstacle is zero if a partition has a leader that works and is in touch with the
// controller.
func (w *World) leaderObstacle(cluster int, tp api.TP) Obstacle {
	c := &w.Clusters[cluster]
	p := c.Partition(tp.Topic, tp.Partition)
	if p == nil {
		return Obstacle{Reason: "no-topic"}
	}
	if p.Leader != 0 && !w.IsDark(cluster) { // with no broker up, fencing would not help
		if w.silent(p.Leader, c.Controller.ID) || w.awaitsOwnSession(c, p.Leader) {
			return c.unfenced(p.Leader)
		}
		if _, r := w.ActiveLeader(cluster, tp); r == nil {
			return Obstacle{Reason: "leader-moving"}
		}
		return Obstacle{}
	}
	reachable := func(id api.NodeID) bool { return !w.silent(id, c.Controller.ID) }
	isUp := func(id api.NodeID) bool { return w.Broker(id).Up }
	switch {
	case w.IsDark(cluster):
		return Obstacle{Reason: "no-broker"}
	case !slices.ContainsFunc(p.Replicas, reachable) && slices.ContainsFunc(p.Replicas, isUp):
		return Obstacle{Reason: "replicas-silent"}
	case !slices.ContainsFunc(p.Replicas, reachable):
		return Obstacle{Reason: "no-replica", Config: "replication.factor",
			Value: int64(len(p.Replicas))}
	case c.Controller.NoQuorum:
		return Obstacle{Reason: "no-election"}
	case slices.ContainsFunc(slices.Concat(p.ISR, p.ELR), reachable):
		return Obstacle{Reason: "leader-moving"}
	case c.Image().Topics[tp.Topic].Config.UncleanLeaderElection:
		return Obstacle{Reason: "unclean-due", Config: "unclean.leader.election.interval.ms",
			Value: c.Config.UncleanCheckMS}
	}
	return Obstacle{Reason: "no-clean-replica"}
}

// awaitsOwnSession reports whether a broker has restarted, and cannot register while the session of
// its former life lasts.
func (w *World) awaitsOwnSession(c *Cluster, id api.NodeID) bool {
	for _, s := range c.Controller.Sessions {
		if s.Broker == id && s.Incarnation != w.Broker(id).Life.Incarnation &&
			c.Controller.FencesAt(id) != api.Never {
			return true
		}
	}
	return false
}

// unfenced is the obstacle of a broker that is gone, and that the controller has not yet fenced.
func (c *Cluster) unfenced(id api.NodeID) Obstacle {
	if c.Controller.NoQuorum {
		return Obstacle{Reason: "no-quorum", Broker: id}
	}
	return Obstacle{Reason: "unfenced", Broker: id, Config: "broker.session.timeout.ms",
		Value: c.Config.SessionMS}
}

// replicationObstacle is what holds a leader's high watermark back.
func (w *World) replicationObstacle(leader api.NodeID, r *broker.Replica) Obstacle {
	c := w.Of(leader)
	p := c.Image().Partition(r.TP())
	if config := c.Image().Topics[r.Topic].Config; len(p.ISR) < p.MinISR(config) {
		return Obstacle{Reason: "min-isr", Config: "min.insync.replicas",
			Value: config.MinInSyncReplicas}
	}
	lagging := Obstacle{Config: "replica.lag.time.max.ms", Value: c.Config.ReplicaLagMS}
	for _, id := range p.ISR {
		if id == leader {
			continue
		}
		switch {
		case w.silent(id, c.Controller.ID), w.silent(id, leader) && c.Controller.NoQuorum:
			return c.unfenced(id)
		case w.silent(id, leader):
			lagging.Reason, lagging.Broker = "follower-cut", id
			return lagging
		case w.Broker(id).FetchDelay > 0:
			lagging.Reason, lagging.Broker = "follower-slow", id
		}
	}
	if lagging.Reason == "" {
		return Obstacle{}
	}
	return lagging
}

// readObstacle returns a group's position in a partition, and what keeps it from reading on. A
// group that has read everything from a working leader has no obstacle, even without members.
func (w *World) readObstacle(g *Group, o GroupOffset) (int64, Obstacle) {
	leader, r := w.ActiveLeader(g.Cluster, o.TP)
	m, position := w.reader(g, o.TP)
	offset := o.Committed
	if m != nil && position.Offset >= 0 {
		offset = position.Offset
	}
	switch {
	case r == nil:
		return offset, w.leaderObstacle(g.Cluster, o.TP)
	case hasNothingToRead(r, offset):
		if w.observed.audit.WrittenFrom(g.Cluster, o.TP, max(offset, r.Log.HW)) > 0 {
			return offset, w.watermarkObstacle(leader, r)
		}
		return offset, Obstacle{}
	case m == nil:
		return offset, w.ownerObstacle(g, o.TP)
	case m.Hung:
		return offset, Obstacle{Reason: "hung", Client: m.Name, Config: "max.poll.interval.ms",
			Value: m.Config.MaxPollInterval.MS()}
	case isOverdue(m):
		return offset, overdue(m)
	case m.Throws():
		return offset, Obstacle{Reason: "poll-throws", Client: m.Name}
	case m.Denied:
		return offset, Obstacle{Reason: "not-authorized", Client: m.Name}
	}
	wait := w.PositionWait(m, position)
	switch wait {
	case "":
		return offset, Obstacle{}
	case consumer.NoLeader:
		return offset, Obstacle{Reason: "cut"}
	case consumer.OpenTransaction:
		return offset, w.transactionObstacle(g.Cluster, r.Log)
	case consumer.UnstableOffset:
		return offset, w.unstableOffset(m)
	}
	return offset, Obstacle{Reason: audit.Reason(wait), Client: m.Name}
}

// hasNothingToRead reports whether a replica has no committed records from a group's offset on. A
// group without an offset (a negative one) could read at most from the log start offset, because
// the records before that have been deleted.
func hasNothingToRead(r *broker.Replica, offset int64) bool {
	return offset >= r.Log.HW || offset < 0 && r.Log.LogStart >= r.Log.HW
}

// isOverdue reports whether a member has left its group, and is still busy with its batch.
func isOverdue(m *Member) bool { return m.Busy() && m.Epoch == 0 }

func overdue(m *Member) Obstacle {
	return Obstacle{Reason: "overdue", Config: "max.poll.interval.ms",
		Value: m.Config.MaxPollInterval.MS()}
}

// CommitObstacle is what holds a partition's high watermark back, or zero if nothing does.
func (w *World) CommitObstacle(cluster int, tp api.TP) Obstacle {
	leader, r := w.ActiveLeader(cluster, tp)
	if r == nil {
		return w.leaderObstacle(cluster, tp)
	}
	return w.watermarkObstacle(leader, r)
}

// watermarkObstacle is why records that a leader has acknowledged cannot be read yet.
func (w *World) watermarkObstacle(leader api.NodeID, r *broker.Replica) Obstacle {
	if o := w.leaderObstacle(leader.Cluster(), r.TP()); o.Reason != "" {
		return o
	}
	o := w.replicationObstacle(leader, r)
	if o.Reason == "" && w.Broker(leader).IsWatermarkIdle(w.Now, r) {
		return Obstacle{Reason: watermarkIdle}
	}
	return o
}

// reader returns the running member of a group that has a partition, or nil.
//
// Two members can both list the partition as their own: one that has lost its session and has not
// noticed yet, and the one that has taken over. The member with a session wins, because it is the
// one that the coordinator still counts as part of the group.
func (w *World) reader(g *Group, tp api.TP) (found *Member, position Position) {
	for i := range w.Members {
		m := &w.Members[i]
		if !isSubscriber(m, g, tp) || !m.Running {
			continue
		}
		for _, p := range m.Owned {
			if p.Partition != tp.Partition {
				continue
			}
			isFirstOwner, hasSession := found == nil, g.Session(m) != nil
			if isFirstOwner || hasSession {
				found, position = m, p
			}
		}
	}
	return found, position
}

// ownerObstacle is why no running member of a group has a partition.
func (w *World) ownerObstacle(g *Group, tp api.TP) Obstacle {
	var running, rejected *Member
	areAllBusy := true
	for i := range w.Members {
		m := &w.Members[i]
		if !isSubscriber(m, g, tp) || !m.Polling() {
			continue
		}
		if m.Rejected {
			rejected = m
		} else {
			running, areAllBusy = m, areAllBusy && m.Busy()
		}
	}
	switch {
	case running == nil && rejected != nil:
		return Obstacle{Reason: audit.Reason(consumer.InstanceInUse), Client: rejected.Name}
	case running == nil:
		return Obstacle{Reason: "no-members"}
	case isOverdue(running):
		return overdue(running)
	case !w.ReachesCoordinator(running):
		return Obstacle{Reason: "no-coordinator", Client: running.Name}
	}
	for _, s := range g.Sessions {
		holds := s.Topic == tp.Topic && (s.Assigned | s.Revoking | s.Target).Has(tp.Partition)
		isExpiring := w.sessionEnd(&s) != api.Never
		// A classic rebalance waits for every session, whichever partitions it holds.
		delaysRebalance := g.Classic.On && running.Rejoining()
		if isExpiring && (holds || delaysRebalance) {
			return w.sessionObstacle(g, &s)
		}
	}
	isRebalancing := running.Rejoining() || g.Classic.Phase == group.Preparing ||
		g.Classic.Phase == group.Completing
	leader := w.MemberByID(g.Classic.Leader.Client)
	switch wait := w.MemberWait(running); {
	case areAllBusy:
		return Obstacle{Reason: "busy", Client: running.Name}
	case wait == consumer.NotAllowed, wait == consumer.OtherProtocol:
		return Obstacle{Reason: audit.Reason(wait), Client: running.Name}
	case g.Classic.Initial && g.Classic.Phase == group.Preparing:
		return Obstacle{Reason: initialDelay}
	case leader != nil && w.noticesPartitionsAt(leader) != 0:
		return Obstacle{Reason: "old-metadata", Client: leader.Name,
			Config: "metadata.max.age.ms", Value: leader.Config.MetadataMaxAge().MS()}
	case g.Classic.On && !isRebalancing:
		return Obstacle{Reason: "unassigned"}
	}
	return Obstacle{Reason: audit.Reason("rebalance-" + running.Config.Protocol())}
}

// sessionObstacle is that of a session which gets no heartbeats, and has yet to expire.
func (w *World) sessionObstacle(g *Group, s *group.Session) Obstacle {
	m := w.MemberByID(s.Client)
	o := Obstacle{Reason: "session", Client: m.Name, Config: g.sessionConfig(),
		Value: s.SessionTimeout.MS()}
	wasClosed := (!m.Running || s.Incarnation != m.Incarnation) && w.observed.audit.WasClosed(m.ID)
	if s.InstanceID != "" && (s.Away || wasClosed) {
		o.Reason = "static-session"
	}
	return o
}
