package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
)

// turnsMax bounds the turns of a sender thread at one moment.
const turnsMax = 10_000

// produces tells a node that is a producer: that of an application, or one of a MirrorMaker.
func produces(id api.NodeID) bool { return id.IsClient() || id.IsMaker() }

// client finds a producer by id, so that it may be changed; it must exist.
func (s *step) client(id api.NodeID) *world.Producer {
	if i := s.w.MakerIndex(id); i >= 0 {
		return s.w.EditMaker(i).Client(id)
	}
	for i, p := range s.w.Producers {
		if p.ID == id {
			return s.w.EditProducer(i)
		}
	}
	panic("no client " + id.String())
}

// clientActs lets the sender thread turn until it has nothing to do at this moment, and notes the
// next time it will have.
func (s *step) clientActs(id api.NodeID) {
	p := s.client(id)
	for n := 0; n < turnsMax; n++ {
		e := p.Client.RunOnce(s.w.Now)
		if e.None() {
			break
		}
		s.apply(id, e)
	}
	s.commitForMaker(id)
	s.alarm(id)
}

// clientWakes is when a client has something to do by itself. An idle one would only refresh its
// metadata, which teaches nothing; it does so with its next record if it is due then.
func (s *step) clientWakes(id api.NodeID) api.Time {
	p := s.client(id)
	if p.Client.Closed || idle(&p.Client) {
		return api.Never
	}
	return p.Client.Wake(s.w.Now)
}

// idle says that a client holds nothing that is not final.
func idle(c *producer.Client) bool {
	return len(c.Batches) == 0 && len(c.Calls) == 0 && !c.InTxnCall()
}

// answered says that the application waits for nothing and that no batch is on the wire. Records of
// sends that were refused outside a transaction may still be queued.
func answered(c *producer.Client) bool {
	for i := range c.Batches {
		if c.Batches[i].Request != 0 {
			return false
		}
	}
	return c.Pending() == 0 && !c.InTxnCall()
}

// apply carries out what a client asks of the world, in its order.
func (s *step) apply(id api.NodeID, e producer.Effects) {
	for i := range e.Notes {
		s.note(id, &e.Notes[i])
	}
	for _, node := range e.Close {
		s.closeFromClient(id, node)
	}
	for _, node := range e.Connect {
		to, channel := s.server(id, node)
		s.w.Net.Connect(s.w.Now, id, to, channel)
	}
	for i := range e.Requests {
		s.request(id, e.Requests[i])
	}
	for i := range e.Outcomes {
		s.outcome(id, &e.Outcomes[i])
	}
	for i := range e.TxnOutcomes {
		o := &e.TxnOutcomes[i]
		x := plain(event.TxnCallDone, id)
		x.A, x.Code, x.Why = int64(o.Op), o.Code, o.Why
		s.emit(x)
		s.makerCalled(id, o)
	}
}

// server is the broker that a client means by a node id, and the channel to it.
func (s *step) server(client api.NodeID, node int32) (api.NodeID, api.Channel) {
	id, channel := api.Address(node)
	return api.Broker(s.w.ClusterOf(client), id), channel
}

// nodeOf is what a client calls the broker at the other end of a connection.
func nodeOf(c *network.Conn) int32 {
	switch c.Channel {
	case api.BootstrapChannel:
		return api.Bootstrap(c.Node.Local())
	case api.CoordinatorChannel:
		return api.Coordinator(c.Node.Local())
	}
	return c.Node.Local()
}

// request puts a request of a client on its connection.
func (s *step) request(id api.NodeID, r api.Request) {
	to, channel := s.server(id, r.Node)
	c := s.w.Net.Between(id, to, channel)
	if c == nil {
		e := plain(event.Lost, id)
		e.Peer, e.From, e.To, e.Why = to, -1, -1, why.ConnClosed
		e.A, e.B = int64(r.Kind), int64(r.ID)
		s.emit(e)
		s.countRequest(id, 0, &r)
		return
	}
	m := s.w.Net.Send(s.w.Now, c.ID, r)
	s.countRequest(id, m.ID, &r)
	s.noteMakerRequest(id, m.ID, &r)
	s.tellMessage(event.Sent, m.From, m.To, m)
	s.applyPending(m)
}

// closeFromClient closes what a client has with a broker because the client wants it.
func (s *step) closeFromClient(client api.NodeID, node int32) {
	for i := range s.w.Net.Conns {
		c := s.w.Net.Conns[i]
		if c.Client == client && nodeOf(c) == node && !c.Gone {
			s.lose(c, why.ConnClosedByClient)
			return
		}
	}
}

// noteKinds are the events that the notes of a client become.
var noteKinds = [...]event.Kind{
	producer.NoteAppended:   event.ClientAppended,
	producer.NoteBatchFull:  event.ClientBatchFull,
	producer.NoteBlocked:    event.ClientBlocked,
	producer.NotePartition:  event.ClientPartition,
	producer.NoteDrained:    event.ClientDrained,
	producer.NoteCompleted:  event.ClientAcked,
	producer.NoteRetry:      event.ClientRetry,
	producer.NoteFailed:     event.ClientFailed,
	producer.NoteSplit:      event.ClientSplit,
	producer.NoteExpired:    event.ClientExpired,
	producer.NoteUnresolved: event.ClientUnresolved,
	producer.NoteResolved:   event.ClientResolved,
	producer.NoteBumpWanted: event.ClientBumpWanted,
	producer.NoteEpoch:      event.ClientEpoch,
	producer.NoteRewritten:  event.ClientRewritten,
	producer.NoteMuted:      event.ClientMuted,
	producer.NoteLate:       event.ClientLate,
	producer.NoteConnect:    event.ClientConnecting,
	producer.NoteConnected:  event.ClientConnected,
	producer.NoteDisconnect: event.ClientDisconnected,
	producer.NoteTimeout:    event.ClientTimeout,
	producer.NoteMetadata:   event.ClientMetadata,
	producer.NoteTxnState:   event.ClientTxnState,
	producer.NoteTxnFound:   event.ClientCoordinator,
	producer.NoteTxnAdded:   event.ClientTxnAdded,
	producer.NoteTxnRetry:   event.ClientTxnRetry,
}

// note turns what happened inside a client into an event.
func (s *step) note(id api.NodeID, n *producer.Note) {
	e := plain(noteKinds[n.Kind], id)
	e.Topic, e.Part, e.Peer = n.TP.Topic, n.TP.Partition, api.NodeID(n.Node)
	if n.Node > 0 || n.Node < api.NoNode {
		e.Peer, _ = s.server(id, n.Node)
	}
	if n.Batch == 0 {
		e.Topic = -1
	}
	e.From, e.A, e.B, e.C = int64(n.Batch), n.A, n.B, n.C
	e.Why, e.Code = n.Why, n.Code
	s.sampleAck(id, n)
	s.emit(e)
}

func (s *step) outcome(id api.NodeID, o *producer.Outcome) {
	p := s.client(id)
	if o.Ok() {
		p.Acked++
	} else {
		p.Failed++
	}
	p.Sends.Settle(s.w.Now, o)
	e := plain(event.SendDone, id)
	e.Topic, e.Part, e.From = o.TP.Topic, max(o.TP.Partition, 0), int64(o.Batch)
	e.A, e.B, e.Code, e.Why = int64(o.Send), o.Offset, o.Code, o.Why
	eventview.NoRoomFields{Bytes: o.Bytes, LimitBytes: o.Limit}.Put(&e)
	s.emit(e)
	s.makerWrote(id, o)
}

// warm gives a client its metadata, connections and producer id, as if it had been at work for
// long, when it meets a topic for the first time. A cold client, or a new one that reaches no
// broker, gets only bootstrap.servers, which lists all brokers of the cluster.
func (s *step) warm(id api.NodeID, topic int32) {
	p := s.client(id)
	isNew := len(p.Client.Nodes) == 0
	bootstrapping := !isNew && p.Client.Meta.UpdatedAt == 0
	s.endIdling(p)
	s.followRecreated(p, topic)
	s.refreshIdle(p, topic)
	// A topic with partitions that is not known was forgotten in a rebootstrap.
	if t, ok := p.Client.Topic(topic); ok && t.Partitions > 0 || bootstrapping {
		return
	}
	// Batches that have followed a recreated topic go first, so the client asks for it by itself.
	hasFollowed := func(b producer.Batch) bool { return b.TP.Topic == topic }
	if slices.ContainsFunc(p.Client.Batches, hasFollowed) {
		return
	}
	topics, leaders, active := s.metadata(p.Cluster)
	var up []int32
	if !p.Client.Config.Cold && s.reachesBroker(p) {
		up = s.openConnections(id, active)
	}
	if isNew {
		var others []int32
		for _, b := range s.w.Clusters[p.Cluster].Brokers {
			if !slices.Contains(up, b.ID.Local()) {
				others = append(others, b.ID.Local())
			}
		}
		p.Client.Bootstrap(others)
	}
	if len(up) == 0 {
		return
	}
	p.Client.Warm(s.w.Now, topics, leaders, up)
	if !s.getsProducerID(id) {
		return
	}
	c := s.w.EditController(p.Cluster)
	if e := p.Client.Identify(c.NextProducerID); !e.None() {
		c.NextProducerID++
		s.apply(id, e)
	}
}

// loseCluster tells the applications' idle producers when the last broker of a cluster is down.
func (s *step) loseCluster(cluster int) {
	if !s.w.IsDark(cluster) {
		return
	}
	for i, p := range s.w.Producers {
		if p.Cluster == cluster && !p.Client.Closed && idle(&p.Client) {
			s.w.EditProducer(i).Client.LoseCluster(s.w.Now)
		}
	}
}

// loseLink tells an idle producer at one end of a link that it is about to be cut.
func (s *step) loseLink(x, y api.NodeID) {
	for i, p := range s.w.Producers {
		if (p.ID == x || p.ID == y) && !p.Client.Closed && idle(&p.Client) && s.reachesBroker(p) {
			s.w.EditProducer(i).Client.LoseLink(s.w.Now)
		}
	}
}

// endIdling comes before each use of a producer, which may have sat idle through an outage.
func (s *step) endIdling(p *world.Producer) {
	if idle(&p.Client) {
		p.Client.EndIdling(s.w.Now, p.ID.IsClient() && !s.reachesBroker(p))
	}
}

// reachesBroker reports whether any broker would answer a producer.
func (s *step) reachesBroker(p *world.Producer) bool {
	return slices.ContainsFunc(s.w.Clusters[p.Cluster].Brokers,
		func(b *broker.Broker) bool { return s.answers(b, p.ID) })
}

func (s *step) answers(b *broker.Broker, client api.NodeID) bool {
	return b.Up && !b.Paused && !s.w.Net.IsCut(client, b.ID)
}

// followRecreated lets a producer's unfinished sends go to a topic that has their topic's name now.
func (s *step) followRecreated(p *world.Producer, topic int32) {
	isReplaced := s.replacedBy(p.Cluster, topic)
	for old := range topic {
		if isReplaced(old) {
			p.Client.Follow(old, topic)
		}
	}
}

// openConnections connects a client to the brokers that it can reach, and returns them.
func (s *step) openConnections(client api.NodeID, brokers []int32) (connected []int32) {
	for _, node := range brokers {
		to, _ := s.server(client, node)
		c := s.w.Net.Between(client, to, api.ClientChannel)
		if c == nil && s.there(to) && !s.w.Net.IsCut(client, to) {
			c = s.w.Net.Open(client, to, api.ClientChannel)
		}
		if c != nil && c.Open {
			connected = append(connected, node)
		}
	}
	return connected
}

// metadata is what the newest of the brokers that are up would tell a client.
func (s *step) metadata(cluster int) ([]api.TopicMeta, []api.Leader, []int32) {
	best := s.w.Clusters[cluster].Brokers[0]
	for _, b := range s.w.Clusters[cluster].Brokers {
		if b.Up && (!best.Up || b.Image.Offset > best.Image.Offset) {
			best = b
		}
	}
	return best.Metadata()
}

// calm says that no message of a client is on the way and that no client holds anything that is not
// final.
func (s *step) calm() bool {
	for i := range s.w.Net.Messages {
		if !s.w.Net.Messages[i].Internal() {
			return false
		}
	}
	for _, p := range s.w.Producers {
		if !p.Client.Closed && !answered(&p.Client) {
			return false
		}
	}
	return s.makersCalm()
}

// refreshIdle makes up for the periodic refresh that an idle producer skips, if that changes where
// a record ends up: its topic has new partitions, or it cannot retry after a stale leader.
func (s *step) refreshIdle(p *world.Producer, topic int32) {
	c := &p.Client
	known, ok := c.Topic(topic)
	if !ok || !known.Known || api.Span(s.w.Now-c.Meta.UpdatedAt).MS() < c.Config.MetadataMaxAgeMS {
		return
	}
	hasGrown := s.w.Clusters[p.Cluster].Partition(topic, known.Partitions) != nil
	if !hasGrown && c.Config.Acks != 0 && c.Config.Retries != 0 {
		return
	}
	topics, leaders, active := s.metadata(p.Cluster)
	hasMoved := func(l api.Leader) bool { return l.Topic == topic && c.Leader(l.TP).Node != l.Node }
	if !hasGrown && !slices.ContainsFunc(leaders, hasMoved) {
		return
	}
	hasTraffic := func(t world.Traffic) bool { return t.Producer == p.ID } // so it asks by itself
	isIdle := idle(c) && !slices.ContainsFunc(s.w.Traffic, hasTraffic)
	if c.Meta.Wanted = c.Meta.Wanted || hasGrown; isIdle {
		if up := s.openConnections(p.ID, active); len(up) > 0 {
			c.Warm(s.w.Now, topics, leaders, up)
		}
	}
}
