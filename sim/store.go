package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/decision"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/tier"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// stored tells every broker of a cluster what the object store is now. They learn it from
// __remote_log_metadata, which all of them read at once here.
func (s *step) stored(cluster int, store *tier.Store) {
	for _, b := range s.w.Clusters[cluster].Brokers {
		s.w.EditBroker(b.ID).SeeStore(s.w.Now, store)
		s.alarm(b.ID)
	}
}

// setStore makes the object store fail or work, or another one.
func (s *step) setStore(c *world.Command) error {
	old := s.home().Brokers[0].Store
	if old == nil {
		return &line.Error{Key: line.ErrNoStore,
			Want: "cluster remote.log.storage.system.enable=true"}
	}
	s.rearm()
	store := *old
	store.Down = c.How == "fails"
	if c.Span > 0 {
		store.Latency = c.Span
	}
	if c.Count > 0 {
		store.Rate = c.Count
	}
	e := plain(event.StoreUp, s.speaker())
	e.A, e.B = store.Latency.MS(), store.Rate
	if store.Down {
		e = plain(event.StoreDown, s.speaker())
	}
	s.emit(e)
	s.stored(s.at, &store)
	return nil
}

// fromStore returns the time in which a broker gets for a reader what only the object store has,
// and tells its price. Nothing comes when the store fails, or when one request takes longer than
// the broker lets the reader wait: it is answered without records, and the next one begins anew
// (DelayedRemoteFetch).
func (s *step) fromStore(reader api.NodeID, b *broker.Broker, r *broker.Replica,
	got *world.Reading) (served bool, took api.Span) {
	store, limit := b.Store, b.Config.RemoteWaitMS
	e := event.Event{Kind: event.RemoteUnread, Node: reader, Peer: b.ID, Topic: r.Topic,
		Part: r.Part, From: got.From, To: got.From - 1, B: limit}
	one := store.Takes(1, min(got.RemoteBytes, consumer.FetchBytes))
	took = store.Takes(got.RemoteFetches, got.RemoteBytes)
	switch {
	case store.Down:
		e.Code, e.Why, took = errcode.UnknownServerError, why.StoreFails, 0
	case one > api.Span(limit)*api.Millisecond:
		e.Why, e.A, took = why.StoreTooSlow, one.MS(), api.Span(limit)*api.Millisecond
	default:
		e.Kind, e.To = event.RemoteRead, min(got.Next, r.Log.LocalStart())-1
		e.A, e.B, e.C = got.RemoteBytes, took.MS(), got.RemoteFetches
	}
	s.emit(e)
	s.reportTest(&e, decision.LocalStart, got.From, r.Log.LocalStart())
	return e.Kind == event.RemoteRead, took
}

// remoteWait returns the event for a position at which remote storage gives a member nothing.
func (s *step) remoteWait(m *world.Member, p world.Position) (e event.Event, waits bool) {
	leader, r := s.w.ActiveLeader(m.Cluster, m.TP(p.Partition))
	if r == nil || m.Denied || !r.Log.OnlyRemote(p.Offset) {
		return e, false
	}
	e = event.Event{Kind: event.RemoteUnread, Node: m.ID, Peer: leader, Topic: r.Topic,
		Part: r.Part, From: p.Offset, To: p.Offset - 1, B: s.w.Broker(leader).Config.RemoteWaitMS}
	switch s.w.PositionWait(m, p) {
	case consumer.NoRemoteStorage:
		e.Code, e.Why = errcode.UnknownServerError, why.StoreFails
	case consumer.SlowRemoteStorage:
		takes, _ := s.w.Broker(leader).RemoteRead(r.Log, p.Offset, consumer.FetchBytes)
		e.Why, e.A = why.StoreTooSlow, takes.MS()
	}
	return e, e.Why != why.None
}
