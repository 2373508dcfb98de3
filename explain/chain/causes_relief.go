package chain

import (
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// relief finds what has ended the wait of a write that was retried, or of a high watermark that
// stood still.
func (f *finder) relief(e *event.Event) (Ref, bool) {
	var began Ref
	var hasWaited bool
	switch e.Kind {
	case event.Appended:
		began, hasWaited = f.firstFailure(e)
	case event.HighWatermarkMoved:
		began, hasWaited = f.write(e, e.From)
	}
	if !hasWaited || f.t.Step(f.at.Step).At < f.t.Step(began.Step).At.Add(copyTime) {
		return Ref{}, false
	}
	isOfISR := e.Kind == event.HighWatermarkMoved || f.event(began).Why == why.TooFewInSync
	r, ok := f.back(func(x *event.Event) bool {
		switch {
		case x.Kind == event.ISRChanged:
			return isOfISR && samePart(x, e) && x.Node.Cluster() == e.Node.Cluster()
		case x.Kind == event.LeaderChanged:
			return samePart(x, e) && x.Node == e.Node && x.From != x.To
		case x.Why == why.LinkHealed && isOfISR:
			return x.Node.IsBroker() && x.Peer.IsBroker() && (x.Node == e.Node || x.Peer == e.Node)
		}
		return x.Why == why.LinkHealed && between(x, e.Node, e.Peer)
	})
	return r, ok && began.before(r)
}

// firstFailure finds the earliest failed attempt since the previous write of the same producer.
func (f *finder) firstFailure(write *event.Event) (first Ref, isFound bool) {
	for g := *f; ; {
		r, ok := g.back(func(x *event.Event) bool {
			isRetry := x.Kind == event.ClientRetry && x.Node == write.Peer
			isVerdict := (x.Kind == event.Appended || x.Kind == event.Refused) &&
				x.Peer == write.Peer
			return samePart(x, write) && (isRetry || isVerdict)
		})
		if !ok || f.event(r).Kind == event.Appended {
			return first, isFound
		}
		g.at, first, isFound = r, r, true
	}
}

// release finds the first MTRO of a broker that has passed a tombstone's segment.
func (f *finder) release(removal *event.Event) (first Ref, isFound bool) {
	segmentEnd := eventview.LimitCheck(removal).SegmentEnd
	for g := *f; ; {
		r, ok := g.back(func(x *event.Event) bool {
			return x.Kind == event.LimitsRaised && x.Node == removal.Node && samePart(x, removal)
		})
		if !ok || eventview.LimitsRaised(f.event(r)).MTRO < segmentEnd {
			return first, isFound
		}
		g.at, first, isFound = r, r, true
	}
}
