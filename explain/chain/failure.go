package chain

import (
	"highwater/core/event"
	"highwater/core/why"
)

// failure explains an operator's work, and what follows from a slow follower or a lost quorum.
func (f *finder) failure(e *event.Event) (Ref, bool) {
	switch {
	case e.Kind == event.Maintenance && e.Why != why.RestartBegan && e.Why != why.RemovalBegan:
		if r, ok := f.obstacle(e); ok {
			return r, true
		}
		return f.latest(e, why.RestartBegan, why.RemovalBegan)
	case e.Kind == event.ShuttingDown, e.Kind == event.BrokerUp, e.Why == why.ShutdownGranted:
		r, ok := f.back(func(x *event.Event) bool {
			return x.Node == e.Node &&
				(x.Kind == event.Maintenance || x.Kind == event.ShuttingDown || comesOrGoes(x))
		})
		if !ok {
			break
		}
		reason := f.event(r).Why
		return r, reason == why.RestartStopsBroker || reason == why.RemovalStopsBroker ||
			reason == why.RestartStartsBroker
	case e.Kind == event.QuorumMissed, e.Why == why.ReplicasTooSlow:
		r, ok := f.latest(e, why.QuorumLost, why.QuorumRegained)
		return r, ok && f.event(r).Why == why.QuorumLost
	case e.Why == why.FollowerLags:
		r, ok := f.back(func(x *event.Event) bool {
			return x.Why == why.FollowerDelayed && x.Node == e.Node
		})
		return r, ok && slowsFollower(f.event(r))
	}
	return Ref{}, false
}

// obstacle finds the lasting fault of the node that an abandoned task waited for.
func (f *finder) obstacle(e *event.Event) (Ref, bool) {
	if e.Peer == 0 {
		return Ref{}, false
	}
	if !e.Peer.IsBroker() {
		return f.latest(e, why.QuorumLost, why.QuorumLost)
	}
	r, ok := f.back(func(x *event.Event) bool {
		return x.Node == e.Peer &&
			(comesOrGoes(x) || x.Kind == event.BrokerPaused || x.Kind == event.BrokerResumed)
	})
	if ok && (f.event(r).Kind == event.BrokerDown || f.event(r).Kind == event.BrokerPaused) {
		return r, true
	}
	r, ok = f.back(func(x *event.Event) bool {
		return x.Why == why.FollowerDelayed && x.Node == e.Peer
	})
	if ok && slowsFollower(f.event(r)) {
		return r, true
	}
	r, ok = f.back(func(x *event.Event) bool {
		changesLink := cutsOrHeals(x) && x.Kind == event.Faulted
		touchesPeer := x.Node == e.Peer || x.Peer == e.Peer
		return changesLink && touchesPeer && !x.Node.IsClient() && !x.Peer.IsClient()
	})
	return r, ok && f.event(r).Why == why.LinkCutByCommand
}

// latest finds the latest event with either reason in the cluster of an event.
func (f *finder) latest(e *event.Event, one, other why.Why) (Ref, bool) {
	return f.back(func(x *event.Event) bool {
		return (x.Why == one || x.Why == other) && x.Node.Cluster() == e.Node.Cluster()
	})
}
