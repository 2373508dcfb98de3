package chain

import (
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// ofClients explains what producers, their transactions and consumers meet.
func (f *finder) ofClients(e *event.Event, found *refs) (applies bool) {
	switch {
	case e.Kind == event.ConsumerRead, e.Kind == event.MemberFetched:
		f.addMissedEvidence(e, found)
		found.add(f.here(func(x *event.Event) bool { return x.Kind == event.RemoteRead }))
		if e.Why == why.RecordsReread {
			f.addPosition(e, found)
		} else if e.Kind == event.ConsumerRead && e.From > 0 {
			found.add(f.back(func(x *event.Event) bool {
				return x.Kind == event.GroupOffset && samePart(x, e) && inGroup(x, e) &&
					x.To == e.From
			}))
		}
	case e.Kind == event.Duplicate:
		if found.add(f.inLog(e, e.Node, func(x *event.Event) bool {
			return x.Kind == event.Fetched && x.Node == e.Node && x.From <= e.From && e.From <= x.To
		})) {
			found.add(f.election(e, e.Node))
		}
		found.add(f.write(e, e.From))
	case e.Kind == event.ClientTimeout:
		if !found.add(f.cause(e)) {
			found.add(f.away(e))
		}
	case e.Kind == event.TxnState:
		f.addEnding(e, found)
	case e.Kind == event.Translated, e.Why == why.MirrorGroups:
		found.add(f.back(func(x *event.Event) bool {
			if x.Kind != event.OffsetCommitted || x.Part != e.Part || !inGroup(x, e) {
				return false
			}
			if e.Kind == event.Translated {
				return x.To == e.From
			}
			return x.Topic == e.Topic && x.To >= e.To
		}))
	case e.Why == why.MetadataOlder:
		found.add(f.back(func(x *event.Event) bool {
			return x.Kind == event.GroupOffset && samePart(x, e) && inGroup(x, e)
		}))
		found.add(f.cause(e))
	case e.Why == why.NoCommittedOffset, e.Why == why.RecordsReread:
		f.addPosition(e, found)
	default:
		return false
	}
	return true
}

// inGroup is false only for events that name different groups.
func inGroup(x, e *event.Event) bool { return x.Group == e.Group || x.Group == "" || e.Group == "" }

// addMissedEvidence adds how a read comes to be served by a replica that lacks a tombstone or a
// marker of what it returns.
func (f *finder) addMissedEvidence(e *event.Event, found *refs) {
	if found.add(f.inLog(e, e.Peer, func(x *event.Event) bool {
		return isMissedEvidence(x) && x.Peer == e.Peer && e.From < x.From
	})) {
		found.add(f.election(e, e.Peer))
		found.add(f.inLog(e, e.Peer, func(x *event.Event) bool {
			return x.Kind == event.ISRChanged && x.Node == e.Peer && eventview.ISRChanged(x).Joined
		}))
	}
}

// addPosition adds what has set the offset at which a consumer goes on, and what has interrupted
// its group's reading.
func (f *finder) addPosition(e *event.Event, found *refs) {
	if !e.Node.IsClient() {
		return
	}
	found.add(f.back(func(x *event.Event) bool {
		sets := x.Kind == event.OffsetCommitted || x.Kind == event.GroupOffset ||
			x.Kind == event.PositionReset
		explainsOffset := sets && x.To == e.From || x.Kind == event.OffsetExpired && e.From < 0
		return explainsOffset && samePart(x, e) && inGroup(x, e)
	}))
	read, ok := f.back(func(x *event.Event) bool {
		return x.Kind == event.MemberFetched && x.Part == e.Part && x.Group == e.Group
	})
	if !ok {
		return
	}
	for _, interrupts := range []match{
		func(x *event.Event) bool { return x.Kind == event.PollChanged },
		func(x *event.Event) bool { return x.Kind == event.MemberLeft },
		func(x *event.Event) bool { return x.Kind == event.ClientMade },
	} {
		r, ok := f.back(
			func(x *event.Event) bool { return x.Node == f.event(read).Node && interrupts(x) })
		found.add(r, ok && read.before(r))
	}
}

// addEnding adds the request that ends a transaction or, if it times out, its producer's crash.
func (f *finder) addEnding(e *event.Event, found *refs) {
	if e.Why == why.TxnFencing {
		found.add(f.transaction(e))
		return
	}
	owner, isKnown := f.back(func(x *event.Event) bool {
		return x.Kind == event.ClientEpoch &&
			eventview.ClientEpoch(x).ProducerID == eventview.TxnState(e).ProducerID
	})
	found.add(f.back(func(x *event.Event) bool {
		if e.Why == why.TxnTimedOut {
			return isKnown && x.Kind == event.ClientGone && x.Node == f.event(owner).Node
		}
		isEndingRequest := x.Kind == event.Arrived && x.Node == e.Node && decides(x)
		return isEndingRequest && (!isKnown || x.Peer == f.event(owner).Node)
	}))
}
