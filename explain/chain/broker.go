package chain

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
)

// verdict explains what a broker decided about a batch.
func (f *finder) verdict(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.SequenceGap, why.SequenceNotZero, why.SequenceUnknownNotZero:
		return f.missing(e, e.A)
	case why.SequenceBehind:
		if r, ok := f.expected(e); ok {
			return r, true
		}
		if r, ok := f.again(e); ok {
			return r, true
		}
		return f.byHand(e)
	case why.SequenceFirst:
		if r, ok := f.again(e); ok {
			return r, true
		}
		return f.unknown(e)
	case why.SequenceDuplicate, why.SequenceNext, why.SequenceNewEpoch, why.NoProducer:
		return f.again(e)
	case why.EpochStale:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ClientEpoch && x.Node == e.Peer && x.Why == why.EpochRaised ||
				handmade(x, e)
		})
	case why.HighWatermarkBehind:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LeaderChanged && samePart(x, e)
		})
	case why.NotAuthorized:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.AccessDenied && x.Topic == e.Topic &&
				(x.Node == e.Peer || x.Node == e.Node)
		})
	}
	return Ref{}, false
}

// missing finds what became of the batch with the sequence that a broker waits for: it was refused,
// lost, held up on its way, cut off a log, or left behind by an unclean election.
func (f *finder) missing(e *event.Event, want int64) (Ref, bool) {
	return f.back(func(x *event.Event) bool {
		switch x.Kind {
		case event.Truncated:
			return x.Node == e.Node && samePart(x, e)
		case event.LeaderChanged:
			return x.Why == why.ElectedUnclean && samePart(x, e)
		case event.Refused:
			return x.Peer == e.Peer && samePart(x, e) && !written(x.Why) && f.holds(x, want)
		case event.Lost, event.Faulted:
			return x.Msg != 0 && x.D == 0 && x.Node == e.Peer && samePart(x, e) &&
				x.From <= want && want <= x.To
		}
		return false
	})
}

// unknown finds why a broker knows nothing of a producer that does not begin with 0: the batch
// before did not get in, or the producer was forgotten.
func (f *finder) unknown(e *event.Event) (Ref, bool) {
	if e.D <= 0 {
		return Ref{}, false
	}
	if r, ok := f.back(func(x *event.Event) bool {
		return x.Kind == event.ProducerExpired && x.Node == e.Node && samePart(x, e)
	}); ok {
		return r, true
	}
	return f.missing(e, e.D-1)
}

// written tells refusals of batches that are in the log all the same.
func written(w why.Why) bool {
	return w == why.TooFewAfterAppend || w == why.ReplicasTooSlow || w == why.HeldByMinISR
}

// holds tells whether a refused batch held a sequence. A refusal before the log was asked does not
// say; its request does.
func (f *finder) holds(x *event.Event, seq int64) bool {
	if x.C > 0 {
		return x.From <= seq && seq <= x.To
	}
	r, ok := f.request(x.Msg)
	return ok && f.event(r).From <= seq && seq <= f.event(r).To
}

// expected finds, for a batch that was never written, the append after which the broker expects a
// higher sequence; or, around the wrap at 2^31, what became of the one that it does expect.
func (f *finder) expected(e *event.Event) (Ref, bool) {
	has := func(seq int64) match {
		return func(x *event.Event) bool {
			return x.Kind == event.Appended && x.Node == e.Node && x.Peer == e.Peer &&
				samePart(x, e) && x.D >= 0 && x.D <= seq && seq <= x.D+x.To-x.From
		}
	}
	if _, ok := f.back(has(e.B)); ok {
		return Ref{}, false
	}
	r, ok := f.back(has(e.A - 1))
	if m, lost := f.missing(e, e.A); lost && r.before(m) {
		return m, true
	}
	return r, ok
}

// again finds why a batch came to the broker once more: its client repeats it, or it was held up on
// its way.
func (f *finder) again(e *event.Event) (Ref, bool) {
	r, ok := f.flight(e.Msg, e)
	if !ok {
		return Ref{}, false
	}
	if drained := f.event(r); drained.C > 0 {
		g := finder{t: f.t, at: r}
		return g.of(event.ClientRetry, drained.Node, drained.From)
	}
	return f.back(func(x *event.Event) bool {
		return x.Kind == event.Faulted && (x.Msg == e.Msg && x.Why == why.DelayedByCommand ||
			x.Why == why.ConnStalled && between(x, e.Node, e.Peer))
	})
}

// byHand finds the latest batch that no client made: it may have taken a client's sequences.
func (f *finder) byHand(e *event.Event) (Ref, bool) {
	return f.back(func(x *event.Event) bool { return e.Peer != 0 && handmade(x, e) })
}

func handmade(x, e *event.Event) bool {
	return x.Kind == event.Appended && x.Peer == 0 && samePart(x, e)
}

// replicas explains what the state of replicas and leaders led to.
func (f *finder) replicas(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.TooFewInSync, why.TooFewAfterAppend, why.HeldByMinISR:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ISRChanged && x.A == 0 && samePart(x, e)
		})
	case why.ReplicasTooSlow, why.FollowerLags:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Faulted && (x.Why == why.FollowerSlowed && samePart(x, e) ||
				x.Why == why.LinkCutByCommand && !isClient(x.Node) && !isClient(x.Peer)) ||
				x.Kind == event.BrokerPaused && x.Node.Cluster() == e.Node.Cluster()
		})
	case why.NotTheLeader, why.LeaderMoved, why.Diverged, why.AboveLeaderEnd:
		return f.back(func(x *event.Event) bool {
			cut := e.Why == why.AboveLeaderEnd && x.Kind == event.Truncated && x.Node != e.Node
			return (cut || x.Kind == event.LeaderChanged) && samePart(x, e)
		})
	case why.PowerLost, why.StartNotCheckpointed:
		return f.down(e.Node)
	case why.BelowLeaderStart, why.LeaderStartMoved:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LogStartMoved && samePart(x, e) && x.Node != e.Node
		})
	case why.FollowerCaughtUp:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.ISRChanged && x.Node == e.Node && samePart(x, e) ||
				x.Kind == event.Unfenced && x.Node == e.Node ||
				x.Kind == event.Reassigned && x.B > 0 && samePart(x, e) ||
				x.Kind == event.Faulted && x.Why == why.LinkHealed &&
					(x.Node == e.Node || x.Peer == e.Node)
		})
	}
	return Ref{}, false
}

// down finds when a broker went.
func (f *finder) down(id api.NodeID) (Ref, bool) {
	return f.back(func(x *event.Event) bool {
		return x.Kind == event.BrokerDown && x.Node == id
	})
}
