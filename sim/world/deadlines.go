package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/mirror"
	"highwater/core/producer"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/sim/network"
)

// DeadlineKind says what happens at a Deadline.
type DeadlineKind string

// Waits that exist only after a fault.
const (
	BrokerFencing  DeadlineKind = "fencing"      // the controller fences broker Node
	ISRShrink      DeadlineKind = "isr"          // follower Node may be removed from the ISR
	SessionTimeout DeadlineKind = "session"      // the coordinator removes member Node
	PollTimeout    DeadlineKind = "poll"         // member Node leaves its group
	RequestTimeout DeadlineKind = "request"      // producer Node gives up a request
	MirrorRetry    DeadlineKind = "mirror-retry" // the mirror on leader Node tries again
	// RebalanceTimeout: a classic group stops waiting for member Node.
	RebalanceTimeout DeadlineKind = "rebalance"
	// MetadataRefresh: producer Node, or member Node of a classic group, notices new partitions.
	MetadataRefresh DeadlineKind = "metadata"
	// OffsetExpiry: the empty group of the stopped consumer Node loses committed offsets.
	OffsetExpiry DeadlineKind = "offsets"

	PreferredElection   DeadlineKind = "preferred"    // the preferred replica Node leads again
	RegistrationTimeout DeadlineKind = "registration" // starting broker Node gives up and exits
	UncleanElection     DeadlineKind = "unclean"      // Node leads from outside the ISR
)

// Waits that are always running in a healthy cluster.
const (
	DeliveryTimeout    DeadlineKind = "delivery"    // the oldest batch of producer Node fails
	TransactionTimeout DeadlineKind = "transaction" // the transaction of producer Node is aborted
	TombstoneRemoval   DeadlineKind = "tombstone"   // the cleaner may remove the record at Offset
	MarkerRemoval      DeadlineKind = "marker"      // likewise
	ProducerIDExpiry   DeadlineKind = "producer-id" // the replica may forget the producer of Offset
	SegmentRetention   DeadlineKind = "retention"   // the segment with base Offset may be deleted
)

// Deadline is a wait that a config limits. Where a periodic task acts on it, At is the earliest
// time and may have passed.
type Deadline struct {
	Kind DeadlineKind
	Node api.NodeID
	// TP is the partition, with topic -1 if the wait is not about one.
	TP     api.TP
	Offset int64
	At     api.Time
	// Length is the whole wait, and Config the name of the setting that determines it.
	Length api.Span
	Config string
}

var noPartition = api.TP{Topic: -1}

func millis(ms int64) api.Span { return api.Span(ms) * api.Millisecond }

// Deadlines returns the waits of brokers and clients, and the first of each kind in every log of a
// running broker. Internal topics are left out.
func (w *World) Deadlines() (list []Deadline) {
	for i := range w.Clusters {
		list = append(list, w.fencingDeadlines(&w.Clusters[i])...)
		list = append(list, w.Clusters[i].controllerDeadlines()...)
		list = append(list, w.Clusters[i].uncleanDeadlines()...)
	}
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			if b.Up && !w.Topics()[r.Topic].Internal() {
				list = append(list, w.replicaDeadlines(b, r)...)
				list = append(list, logDeadlines(b.ID, r)...)
			}
		}
	}
	for _, p := range w.Producers {
		list = append(list, w.producerDeadlines(p)...)
	}
	return append(list, w.memberDeadlines()...)
}

// silent reports whether nothing from a broker reaches another node.
func (w *World) silent(id, to api.NodeID) bool {
	b := w.Broker(id)
	return !b.Up || b.Paused || w.Net.IsCut(id, to)
}

func (w *World) fencingDeadlines(c *Cluster) (list []Deadline) {
	for _, s := range c.Controller.Sessions {
		b := w.Broker(s.Broker)
		restarted := b.Life.Incarnation != s.Incarnation
		if at := c.Controller.FencesAt(s.Broker); at != api.Never &&
			(restarted || w.silent(b.ID, c.Controller.ID)) {
			list = append(list, Deadline{Kind: BrokerFencing, Node: b.ID, TP: noPartition, At: at,
				Length: api.Span(at - s.Contact), Config: "broker.session.timeout.ms"})
		}
	}
	return list
}

// controllerDeadlines are the automatic elections of preferred leaders, and the ends of brokers
// that cannot register.
func (c *Cluster) controllerDeadlines() (list []Deadline) {
	for _, b := range c.Brokers {
		if b.Life.GiveUpAt != 0 && b.Life.Phase == broker.Starting {
			list = append(list, Deadline{Kind: RegistrationTimeout, Node: b.ID, TP: noPartition,
				At: b.Life.GiveUpAt, Length: api.Span(b.Life.GiveUpAt - b.Tasks.Started),
				Config: "initial.broker.registration.timeout.ms"})
		}
	}
	if !c.Controller.Imbalanced || c.Controller.NoQuorum {
		return list
	}
	for _, tp := range c.Controller.ImbalancedPartitions() {
		if !c.Image().Topics[tp.Topic].Internal() {
			list = append(list, Deadline{Kind: PreferredElection, TP: tp,
				Node: c.Image().Partition(tp).Replicas[0], At: c.Controller.RebalanceAt,
				Length: api.Span(c.Config.ImbalanceCheckSeconds) * api.Second,
				Config: "leader.imbalance.check.interval.seconds"})
		}
	}
	return list
}

// uncleanDeadlines are the elections of the controller's periodic check. They are for topics that
// allowed unclean elections only after a partition had lost its leader.
func (c *Cluster) uncleanDeadlines() (list []Deadline) {
	if c.Controller.UncleanAt == api.Never || c.Controller.NoQuorum {
		return nil
	}
	active := func(id api.NodeID) bool { return c.Image().Broker(id).Active() }
	for t, topic := range c.Image().Topics {
		for i, p := range topic.Parts {
			first := slices.IndexFunc(p.Replicas, active)
			if p.Leader == 0 && first >= 0 && topic.Config.UncleanLeaderElection &&
				!topic.Internal() {
				list = append(list, Deadline{Kind: UncleanElection, Node: p.Replicas[first],
					TP: api.TP{Topic: int32(t), Partition: int32(i)}, At: c.Controller.UncleanAt,
					Length: millis(c.Config.UncleanCheckMS),
					Config: "unclean.leader.election.interval.ms"})
			}
		}
	}
	return list
}

// hasLeftISR reports whether the controller has a partition, but not a broker in its ISR.
func (w *World) hasLeftISR(id api.NodeID, tp api.TP) bool {
	topics := w.Of(id).Image().Topics
	return int(tp.Topic) < len(topics) && int(tp.Partition) < len(topics[tp.Topic].Parts) &&
		!slices.Contains(topics[tp.Topic].Parts[tp.Partition].ISR, id)
}

func (w *World) replicaDeadlines(b *broker.Broker, r *broker.Replica) (list []Deadline) {
	if r.Role != broker.Leader || b.Paused {
		return nil
	}
	lag := millis(b.Config.ReplicaLagMS)
	for _, f := range r.Books {
		if w.hasLeftISR(f.ID, r.TP()) { // the leader has yet to hear of it
			continue
		}
		late := w.silent(f.ID, b.ID) || w.Broker(f.ID).FetchDelay > lag
		lagsInISR := f.LEO != r.Log.EndOffset && slices.Contains(r.ISR, f.ID) && late
		// A leader needs the controller to shrink its ISR.
		if lagsInISR && !w.silent(b.ID, b.Image.Controller) && !w.Of(b.ID).Controller.NoQuorum {
			list = append(list, Deadline{Kind: ISRShrink, Node: f.ID, TP: r.TP(),
				At: f.CaughtUpAt.Add(lag), Length: lag, Config: "replica.lag.time.max.ms"})
		}
	}
	if m := r.Mirror; m != nil && m.State == mirror.Failed && m.RetryAt != api.Never {
		d := Deadline{Kind: MirrorRetry, Node: b.ID, TP: r.TP(), At: m.RetryAt,
			Length: millis(mirror.Backoff(m.Attempt, &b.Config.Mirror)),
			Config: "mirror.failed.retry.initial.backoff.ms"}
		if d.Length == millis(b.Config.Mirror.RetryMaxMS) {
			d.Config = "mirror.failed.retry.max.backoff.ms"
		}
		list = append(list, d)
	}
	return list
}

func (w *World) producerDeadlines(p *Producer) (list []Deadline) {
	c := &p.Client
	add := func(kind DeadlineKind, start api.Time, ms int64, config string) {
		list = append(list, Deadline{Kind: kind, Node: p.ID, TP: noPartition,
			At: start.Add(millis(ms)), Length: millis(ms), Config: config})
	}
	for _, n := range c.Nodes {
		if len(n.InFlight) > 0 && w.unanswered(p.ID, &n.InFlight[0]) {
			add(RequestTimeout, n.InFlight[0].SentAt, int64(n.InFlight[0].TimeoutMS),
				"request.timeout.ms")
		}
	}
	if i := slices.IndexFunc(c.Batches, func(b producer.Batch) bool {
		return b.Final == producer.Pending
	}); i >= 0 {
		add(DeliveryTimeout, c.Batches[i].CreatedAt, int64(c.Config.DeliveryTimeoutMS),
			"delivery.timeout.ms")
	}
	if t := w.openTransaction(p); t != nil {
		add(TransactionTimeout, api.FromMS(t.StartMS), int64(t.TimeoutMS), "transaction.timeout.ms")
	}
	if w.missesPartitions(p) {
		add(MetadataRefresh, c.Meta.UpdatedAt, c.Config.MetadataMaxAgeMS, "metadata.max.age.ms")
	}
	return list
}

// missesPartitions reports whether a producer's background traffic would use partitions that it
// learns of only when its metadata has grown old.
func (w *World) missesPartitions(p *Producer) bool {
	if p.Client.Closed || p.Client.Meta.Wanted {
		return false
	}
	return slices.ContainsFunc(w.Traffic, func(t Traffic) bool {
		known, ok := p.Client.Topic(t.Topic)
		usesPartitioner := t.Producer == p.ID && t.Partition < 0
		return usesPartitioner && ok && known.Known &&
			w.Clusters[p.Cluster].Partition(t.Topic, known.Partitions) != nil
	})
}

// unanswered reports whether a request or its response is lost, or takes much longer than usual.
func (w *World) unanswered(client api.NodeID, r *api.Request) bool {
	return api.Span(w.Now-r.SentAt) > api.Second+10*w.Net.Latency ||
		!slices.ContainsFunc(w.Net.Messages, func(m *network.Message) bool {
			return (m.From == client || m.To == client) && m.Request.ID == r.ID &&
				m.Lost == why.None
		})
}

// openTransaction returns the coordinator's state of a producer's open transaction, or nil.
func (w *World) openTransaction(p *Producer) *txn.Metadata {
	for _, t := range w.transactions(p.Cluster) {
		if t.ID == p.Client.Config.TransactionalID && t.State == txn.Ongoing {
			return t
		}
	}
	return nil
}

// memberDeadlines leaves out the old sessions of members that have moved to another cluster.
func (w *World) memberDeadlines() (list []Deadline) {
	for _, g := range w.Groups {
		for _, s := range g.Sessions {
			if w.sessionEnd(&s) != api.Never && g.Coordinator != 0 &&
				w.ClusterOf(s.Client) == g.Cluster {
				list = append(list, Deadline{Kind: SessionTimeout, Node: s.Client, TP: noPartition,
					At: s.ExpiresAt, Length: s.SessionTimeout, Config: g.sessionConfig()})
			}
		}
		list = append(list, w.groupDeadlines(&g)...)
	}
	for i := range w.Members {
		m := &w.Members[i]
		if m.PollDeadline() != api.Never {
			list = append(list, Deadline{Kind: PollTimeout, Node: m.ID, TP: noPartition,
				At: m.PollDeadline(), Length: m.Config.MaxPollInterval,
				Config: "max.poll.interval.ms"})
		}
		if at := w.noticesPartitionsAt(m); at != 0 {
			list = append(list, Deadline{Kind: MetadataRefresh, Node: m.ID, TP: noPartition,
				At: at, Length: m.Config.MetadataMaxAge(), Config: "metadata.max.age.ms"})
		}
	}
	return list
}

// groupDeadlines has the rebalance timeout only for members that nothing removes or brings back
// before it.
func (w *World) groupDeadlines(g *Group) (list []Deadline) {
	if g.Coordinator == 0 {
		return nil
	}
	m := slices.IndexFunc(w.Members,
		func(m Member) bool { return m.Group == g.Name && m.Cluster == g.Cluster })
	if m >= 0 && w.awaitsExpiry(g) {
		list = append(list, Deadline{Kind: OffsetExpiry, Node: w.Members[m].ID, TP: noPartition,
			At: g.Expiry.At, Config: "offsets.retention.minutes",
			Length: w.Clusters[g.Cluster].Config.OffsetsRetention()})
	}
	if g.Classic.Deadline == 0 {
		return list
	}
	for _, s := range g.Awaited() {
		if w.sessionEnd(&s) != api.Never && s.ExpiresAt > g.Classic.Deadline &&
			w.ClusterOf(s.Client) == g.Cluster {
			list = append(list, Deadline{Kind: RebalanceTimeout, Node: s.Client, TP: noPartition,
				At: g.Classic.Deadline, Length: g.RebalanceTimeout(),
				Config: "max.poll.interval.ms"})
		}
	}
	return list
}
