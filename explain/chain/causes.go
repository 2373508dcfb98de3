package chain

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/world"
)

// history is a timeline, or the happenings of one.
type history interface {
	Step(n int) event.Step
	World(n int) *world.World
}

// happenings are steps with the events that a trace hides. One world names their settings.
type happenings struct {
	steps []event.Step
	world *world.World
}

func (h happenings) Step(n int) event.Step  { return h.steps[n-1] }
func (h happenings) World(int) *world.World { return h.world }

// Causes returns all the earlier events on which one rests directly, the nearest first. Each of the
// steps is an observed happening, and counts from 1. Beside its events it may have decisions that
// emit none, whose Kind is None. w is the world after the last step.
//
// The message that has brought an event about is left out, because the observer knows it.
func Causes(steps []event.Step, w *world.World, at Ref) []Ref {
	f := finder{t: happenings{steps: steps, world: w}, at: at}
	e := f.event(at)
	var found refs
	found.add(f.relief(e))
	if f.ofReplicas(e, &found) || f.ofLog(e, &found) || f.ofClients(e, &found) {
		return found
	}
	if e.Kind != event.None || e.Why != why.None {
		found.add(f.cause(e))
	}
	f.addOutage(e, &found)
	return found
}

// refs are the causes found so far.
type refs []Ref

func (list *refs) add(r Ref, ok bool) bool {
	if ok {
		*list = append(*list, r)
	}
	return ok
}

// inLog finds the latest matching event of the same partition, in the cluster of a broker.
func (f *finder) inLog(e *event.Event, broker api.NodeID, m match) (Ref, bool) {
	return f.back(func(x *event.Event) bool {
		at := x.Node
		if x.Kind == event.LeaderChanged && at == 0 {
			at = api.NodeID(x.From)
		}
		return samePart(x, e) && at.Cluster() == broker.Cluster() && m(x)
	})
}

func (f *finder) write(e *event.Event, offset int64) (Ref, bool) {
	return f.inLog(e, e.Node, func(x *event.Event) bool {
		return x.Kind == event.Appended && x.From <= offset && offset <= x.To
	})
}

func (f *finder) election(e *event.Event, leader api.NodeID) (Ref, bool) {
	return f.inLog(e, leader, func(x *event.Event) bool {
		return x.Kind == event.LeaderChanged && x.Node == leader && x.From != x.To
	})
}

// hindrance finds the standing fault that keeps a follower from copying its leader.
func (f *finder) hindrance(e *event.Event, leader, follower api.NodeID) (Ref, bool) {
	if r, ok := f.obstacle(&event.Event{Node: leader, Peer: follower}); ok &&
		f.event(r).Why != why.LinkCutByCommand {
		return r, true
	}
	r, ok := f.back(func(x *event.Event) bool {
		changesPace := x.Why == why.FollowerSlowed || x.Why == why.OutOfISRByCommand ||
			x.Why == why.IntoISRByCommand
		changesLink := x.Kind == event.Faulted && cutsOrHeals(x) && between(x, leader, follower)
		return changesLink || changesPace && x.Node == follower && samePart(x, e)
	})
	return r, ok && f.event(r).Why != why.LinkHealed && f.event(r).Why != why.IntoISRByCommand
}

func cutsOrHeals(e *event.Event) bool {
	return e.Why == why.LinkCutByCommand || e.Why == why.LinkHealed
}

// cutsBetween reports whether a command cuts the link between two nodes.
func cutsBetween(e *event.Event, a, b api.NodeID) bool {
	return e.Why == why.LinkCutByCommand && between(e, a, b)
}

func stopsOrSlows(e *event.Event, follower api.NodeID) bool {
	return e.Node == follower && (e.Kind == event.BrokerDown || slowsFollower(e))
}

// copyTime is more than a follower without a fault takes to copy a record.
const copyTime = api.Second

// missed finds what kept a broker from the write of an offset. A follower that had only just
// returned has missed it because of its absence.
func (f *finder) missed(e *event.Event, follower api.NodeID) (Ref, bool) {
	written, ok := f.inLog(e, follower, func(x *event.Event) bool {
		return x.Kind == event.Appended && x.Node != follower && x.From <= e.From && e.From <= x.To
	})
	if !ok {
		return Ref{}, false
	}
	then := finder{t: f.t, at: written}
	if r, ok := then.hindrance(e, f.event(written).Node, follower); ok {
		return r, true
	}
	if r, ok := f.back(func(x *event.Event) bool { // it was still on its way
		return stopsOrSlows(x, follower) || cutsBetween(x, follower, f.event(written).Node)
	}); ok && written.before(r) && f.t.Step(r.Step).At < f.t.Step(written.Step).At.Add(copyTime) {
		return r, true
	}
	r, ok := then.back(func(x *event.Event) bool {
		fetches := x.Node == follower && x.Kind == event.Fetched && samePart(x, e)
		return stopsOrSlows(x, follower) || fetches
	})
	return r, ok && f.event(r).Kind != event.Fetched
}

// slowsFollower reports whether an event gives a follower a delay, rather than ends one.
func slowsFollower(e *event.Event) bool {
	return e.Why == why.FollowerDelayed && eventview.FollowerDelay(e).DelayMS > 0
}

// addAbsent adds the departures from the ISR of the replicas that are still outside it.
func (f *finder) addAbsent(e *event.Event, found *refs) {
	seen := map[api.NodeID]bool{}
	for g := *f; ; {
		r, ok := g.inLog(e, e.Node,
			func(x *event.Event) bool { return x.Kind == event.ISRChanged && !seen[x.Node] })
		if !ok {
			return
		}
		g.at, seen[f.event(r).Node] = r, true
		found.add(r, !eventview.ISRChanged(f.event(r)).Joined)
	}
}

// ofReplicas explains why a replica lacks records, and what its leader makes of that.
func (f *finder) ofReplicas(e *event.Event, found *refs) (applies bool) {
	switch silent := e.Kind == event.None; {
	case silent && (e.Why == why.ReplicasTooSlow || e.Why == why.FollowerLags):
		found.add(f.hindrance(e, e.Node, e.Peer))
	case e.Why == why.ReplicasTooSlow, e.Why == why.FollowerLags:
		found.add(f.inLog(e, e.Node, func(x *event.Event) bool {
			return x.Kind == event.None && x.Why == e.Why && (x.Node == e.Node || x.Peer == e.Node)
		}))
	case e.Why == why.TooFewInSync, e.Why == why.TooFewAfterAppend, e.Why == why.HeldByMinISR,
		e.Why == why.LastInSync && silent:
		f.addAbsent(e, found)
	case silent && e.Why == why.HoldNoLeader: // a record at Node does not get to leader Peer
		if e.Peer == 0 {
			found.add(f.back(
				func(x *event.Event) bool {
					return x.Kind == event.LeaderChanged &&
						samePart(x, e)
				}))
		} else {
			found.add(f.hindrance(e, e.Node, e.Peer))
		}
	case silent && e.Why == why.Diverged: // a leader lacks acknowledged records
		found.add(f.election(e, e.Node))
		if !found.add(f.inLog(e, e.Node, func(x *event.Event) bool {
			return x.Kind == event.Truncated && x.Node == e.Node && x.To <= e.To && e.From < x.From
		})) {
			found.add(f.missed(e, e.Node))
		}
	case silent && e.Why == why.AboveLeaderEnd: // leader Node responds that the logs have diverged
		found.add(f.inLog(e, e.Node, func(x *event.Event) bool {
			return x.Node == e.Node &&
				(x.Kind == event.Truncated || x.Kind == event.LeaderChanged && x.From != x.To)
		}))
	case e.Why == why.Diverged, e.Why == why.AboveLeaderEnd: // a truncation rests on that response
	case e.Why == why.NotTheLeader, e.Why == why.LeaderMoved:
		found.add(f.inLog(e, e.Node,
			func(x *event.Event) bool { return x.Kind == event.LeaderChanged && x.From != x.To }))
	case e.Why == why.FollowerCaughtUp: // or, without an event, begins to
		r, ok := f.back(func(x *event.Event) bool {
			returns := x.Node == e.Node &&
				(x.Kind == event.BrokerUp || x.Kind == event.BrokerResumed)
			reconnects := x.Why == why.LinkHealed && (x.Node == e.Node || x.Peer == e.Node)
			changesISR := x.Kind == event.ISRChanged && x.Node == e.Node && samePart(x, e) &&
				!silent
			addsReplica := x.Kind == event.Reassigned && eventview.Reassigned(x).Adding > 0 &&
				samePart(x, e)
			return returns || reconnects || changesISR || addsReplica
		})
		found.add(r, ok && f.event(r).Kind != event.ISRChanged)
	case e.Kind == event.LeaderChanged && e.Why != why.MirrorRaised:
		found.add(f.cause(e))
		f.addVacancy(e, found)
	case e.Why == why.AssignedToOthers && f.line() == "":
		found.add(f.back(func(x *event.Event) bool {
			moved := eventview.Reassigned(x)
			isUnderWay := moved.Adding+moved.Removing > 0
			reassigns := x.Kind == event.Reassigned && isUnderWay
			changesISR := x.Why == e.Why && x.Kind == event.ISRChanged && x.Node == e.Node
			return (reassigns || changesISR) && samePart(x, e)
		}))
	default:
		return e.Kind == event.BrokerDown || e.Why == why.AssignedToOthers
	}
	return true
}

// addVacancy adds what has left a partition without a leader, or without a replica in sync.
func (f *finder) addVacancy(e *event.Event, found *refs) {
	switch {
	case e.To == 0:
		vacant := *e
		vacant.Node = api.NodeID(e.From)
		f.addAbsent(&vacant, found)
	case e.From == 0:
		found.add(f.inLog(e, e.Node,
			func(x *event.Event) bool { return x.Kind == event.LeaderChanged && x.To == 0 }))
		found.add(f.back(
			func(x *event.Event) bool { return x.Kind == event.BrokerUp && x.Node == e.Node }))
	}
}

// ofLog explains the verdicts of a cleaner, and the gaps that they leave in a Fetch response.
func (f *finder) ofLog(e *event.Event, found *refs) (applies bool) {
	switch {
	case isMissedEvidence(e):
		found.add(f.inLog(e, e.Node, func(x *event.Event) bool {
			return x.Kind == event.RecordRemoved && x.Node == e.Node && x.From == e.From
		}))
		found.add(f.missed(e, e.Peer))
	case e.Why == why.RecordSuperseded:
		found.add(f.write(e, eventview.RecordSuperseded(e).Successor))
	case e.Why == why.CleanEverywhere: // a replica that is removed holds nothing back any more
		r, ok := f.inLog(e, e.Node, func(x *event.Event) bool {
			return x.Kind == event.LeaderChanged || x.Why == e.Why
		})
		return found.add(r, ok && f.event(r).Kind == event.LeaderChanged &&
			f.event(r).From == f.event(r).To)
	case e.Why == why.MirrorAligned, e.Kind == event.MirrorEnds:
		found.add(f.back(
			func(x *event.Event) bool { return x.Kind == event.MirrorAsked && x.Topic == e.Topic }))
		f.addOutage(e, found)
	case e.Why == why.TombstoneAgreed:
		return found.add(f.release(e))
	case e.Why == why.RecordAborted:
		found.add(f.write(e, eventview.RecordAborted(e).AbortMarker))
	case e.Why == why.TombstoneGetsHorizon, e.Why == why.MarkerGetsHorizon:
		found.add(f.write(e, e.From))
	case e.Why == why.LeaderStartMoved, e.Why == why.PositionOutOfRange:
		found.add(f.back(func(x *event.Event) bool {
			return x.Kind == event.LogStartMoved && samePart(x, e) && x.To > e.From &&
				x.Why != why.LeaderStartMoved
		}))
		f.addPosition(e, found)
	default: // a write rests on its request
		return e.Kind == event.Appended && e.Why != why.MirrorEnded
	}
	return true
}

// isMissedEvidence matches a response of leader Node to follower Peer that lacks offset From.
func isMissedEvidence(e *event.Event) bool {
	hasExpired := e.Why == why.TombstoneExpired || e.Why == why.MarkerExpired
	wasAgreed := e.Why == why.TombstoneAgreed || e.Why == why.MarkerAgreed
	return e.Kind == event.None && (hasExpired || wasAgreed)
}

// addOutage adds what stands between a mirror and its source when it fails or stops.
func (f *finder) addOutage(e *event.Event, found *refs) {
	if e.Kind != event.MirrorEnds && e.Why != why.MirrorNoSource && e.Why != why.MirrorSilent {
		return
	}
	r, ok := f.back(func(x *event.Event) bool {
		return cutsOrHeals(x) && isOnMirrorLink(x)
	})
	found.add(r, ok && f.event(r).Why == why.LinkCutByCommand)
	r, ok = f.back(func(x *event.Event) bool {
		// A decision without an event is about a record at Node, in the source.
		return comesOrGoes(x) && (x.Node.Cluster() != e.Node.Cluster() || e.Kind == event.None)
	})
	found.add(r, ok && f.event(r).Kind == event.BrokerDown)
	r, ok = f.back(func(x *event.Event) bool {
		return e.Kind != event.MirrorState && x.Kind == event.MirrorState && samePart(x, e) &&
			slices.Contains([]mirror.State{mirror.Mirroring, mirror.Failed, mirror.Paused},
				mirror.State(x.To))
	})
	found.add(r, ok && mirror.State(f.event(r).To) != mirror.Mirroring)
}

// isOnMirrorLink reports whether an event is between a broker and either a MirrorMaker or a broker
// of another cluster.
func isOnMirrorLink(e *event.Event) bool {
	return e.Peer.IsBroker() &&
		(e.Node.IsMaker() || e.Node.IsBroker() && e.Node.Cluster() != e.Peer.Cluster())
}
