package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/tier"
	"highwater/core/why"
)

// Copying is the way of one closed segment to the object store (RLMCopyTask.copyLogSegment).
type Copying struct {
	// Base is the segment, Until the last stable offset with which the run began, Epoch the
	// leader's.
	Base, Until int64
	Epoch       int32
	// Began and Due are when its first and its last byte go; Due is 0 while nothing is copied.
	Began, Due api.Time
	// Refused says that the store has refused a segment, which is told once.
	Refused bool
}

// SeeStore tells a broker what the object store is like and what lies in it.
func (b *Broker) SeeStore(now api.Time, s *tier.Store) {
	b.Store = s
	for i, r := range b.Replicas {
		if copies := s.Of(r.TP()); len(copies) > 0 || len(r.Log.Remote) > 0 {
			b.Own(i).log().Remote = copies
		}
	}
	b.Tasks.rearm(now, b)
}

// keep puts what the store has of a partition from now on into the store.
func (b *Broker) keep(r *Replica, copies []log.RemoteSegment, e *effect.Effects) {
	b.Store = b.Store.With(r.TP(), copies)
	r.log().Remote = copies
	e.Store = b.Store
}

// manageRemote is one turn of RemoteLogManager: leaders copy and clear up, followers look how far
// the copies reach. It returns the earliest moment at which time alone gives it something to do.
func (b *Broker) manageRemote(now api.Time, e *effect.Effects) (quiet api.Time) {
	quiet = api.Never
	for i := range b.Replicas {
		if b.Store == nil || !b.Replicas[i].config().Tiered() {
			continue
		}
		r := b.Own(i)
		before := r.Log.HighestRemote
		if r.log().SeeRemote(); r.Log.HighestRemote > before {
			b.Tasks.rearm(now, b) // retention may go on
		}
		if r.Role == Leader {
			quiet = min(quiet, b.manageCopies(now, r, e))
		}
	}
	return quiet
}

// manageCopies is what a leader does at its turn: it copies, and deletes copies.
func (b *Broker) manageCopies(now api.Time, r *Replica, e *effect.Effects) (quiet api.Time) {
	if r.config().Copies() {
		// Kafka looks once, when a leader begins to copy: only then is there anything to find
		// (RLMCopyTask.maybeUpdateLogStartOffsetOnBecomingLeader).
		at := tier.Start(r.Log)
		lost := log.Removal{Why: why.LostBetweenTiers, A: at - 1, B: r.Log.HighestRemote}
		b.startAt(now, r, at, &lost, e)
		if r.Copying.Due == 0 {
			b.copyNext(now, r, r.Log.LastStableOffset(), e)
		}
	}
	b.expireRemote(now, r, e)
	if b.Store.Down {
		return api.Never
	}
	return ahead(now, later(tier.ExpiresAt(r.Log), 0))
}

// copyNext begins with the next segment of a run, if there is one.
func (b *Broker) copyNext(now api.Time, r *Replica, until int64, e *effect.Effects) {
	i := tier.Next(r.Log, until)
	if i < 0 {
		return
	}
	s := &r.Log.Segments[i]
	if b.Store.Down {
		b.refuseCopy(r, s.BaseOffset, e)
		return
	}
	r.Copying = Copying{Base: s.BaseOffset, Until: until, Epoch: r.LeaderEpoch, Began: now,
		Due: now.Add(b.Store.Takes(1, int64(s.Size)))}
}

// refuseCopy ends a run: the store fails. The next turn tries again.
func (b *Broker) refuseCopy(r *Replica, base int64, e *effect.Effects) {
	if !r.Copying.Refused {
		x := about(event.RemoteFailed, b.ID, r)
		x.From, x.Why = base, why.StoreFails
		e.Tell(x)
	}
	r.Copying = Copying{Refused: true}
}

// finishCopies ends the copies whose last byte has gone, and goes on with the next ones. One whose
// leader has changed meanwhile was given up.
func (b *Broker) finishCopies(now api.Time, e *effect.Effects) {
	for i := range b.Replicas {
		c := b.Replicas[i].Copying
		if c.Due == 0 || c.Due > now {
			continue
		}
		r := b.Own(i)
		r.Copying = Copying{}
		at := r.Log.SegmentIndex(c.Base)
		if r.Role != Leader || r.LeaderEpoch != c.Epoch || !r.config().Copies() ||
			at < 0 || r.Log.Segments[at].BaseOffset != c.Base {
			continue
		}
		if b.Store.Down {
			b.refuseCopy(r, c.Base, e)
			continue
		}
		copied := r.Log.ToRemote(at)
		b.keep(r, tier.With(r.Log.Remote, copied), e)
		r.log().SeeRemote()
		x := about(event.RemoteCopied, b.ID, r)
		x.From, x.To, x.A, x.B = c.Base, copied.Next-1, int64(copied.Size), (now - c.Began).MS()
		e.Tell(x)
		b.copyNext(now, r, c.Until, e)
	}
}

// expireRemote lets the retention of the whole log take copies. The log start moves first, so that
// nobody reads what is about to go. The first copy that the store does not delete ends the turn.
func (b *Broker) expireRemote(now api.Time, r *Replica, e *effect.Effects) {
	going := tier.Expired(r.Log, now.MS())
	if len(going) == 0 {
		return
	}
	for i := len(going) - 1; i >= 0; i-- {
		if g := &going[i].Removal; g.Why != why.CopyOfAnotherHistory {
			b.startAt(now, r, g.Next, g, e)
			break
		}
	}
	if b.Store.Down {
		copies := slices.Clone(r.Log.Remote)
		copies[going[0].At].Leaving = true
		b.keep(r, copies, e)
	} else {
		b.removeRemote(r, going, e)
	}
}

// removeRemote deletes copies.
func (b *Broker) removeRemote(r *Replica, going []tier.Expiry, e *effect.Effects) {
	gone := make([]bool, len(r.Log.Remote))
	for _, g := range going {
		gone[g.At] = true
		x := about(event.RemoteRemoved, b.ID, r)
		x.From, x.To, x.Why = g.Base, g.Next-1, g.Why
		x.A, x.B, x.C, x.D = g.A, g.B, g.C, g.Size
		e.Tell(x)
	}
	var left []log.RemoteSegment
	for i := range gone {
		if !gone[i] {
			left = append(left, r.Log.Remote[i])
		}
	}
	b.keep(r, left, e)
}

// startAt moves the log start forwards, for the reason of a removal.
func (b *Broker) startAt(now api.Time, r *Replica, offset int64, g *log.Removal,
	e *effect.Effects) {
	before := r.Log.LogStart
	if offset <= before {
		return
	}
	r.log().RaiseLogStart(offset)
	x := about(event.LogStartMoved, b.ID, r)
	x.From, x.To, x.Why, x.A, x.B, x.C = before, r.Log.LogStart, g.Why, g.A, g.B, g.C
	e.Tell(x)
	b.wakeFetches(now, r.TP())
}

// leaveStore ends tiered storage for a partition whose topic has turned it off: what lay in the
// store alone cannot be read any more, and its leader deletes all copies
// (TopicConfigHandler.maybeUpdateRemoteLogComponents).
func (b *Broker) leaveStore(now api.Time, r *Replica, was *log.Config, e *effect.Effects) {
	if !was.Tiered() || r.config().Tiered() {
		return
	}
	r.Copying = Copying{}
	if r.Role != Leader {
		return // it hears from its leader where the log begins
	}
	off := log.Removal{Why: why.TieringTurnedOff}
	b.startAt(now, r, r.Log.LocalStart(), &off, e)
	if b.Store.Down {
		return // what a store does not delete now stays there: nobody tries again
	}
	b.removeRemote(r, tier.All(r.Log, why.TieringTurnedOff), e)
}

// beginBehindStore lets a follower begin where its leader's own part of the log does: what lies
// before is in the object store already, with all that the follower needs to know of it
// (TierStateMachine.start).
func (b *Broker) beginBehindStore(now api.Time, r *Replica, a *api.ListOffsetsResponse,
	e *effect.Effects) {
	r.Moved = false
	if a.Code != errcode.None || b.Store == nil || b.Store.Down {
		r.DelayedTo = b.after(now, b.Config.FetchBackoffMS)
		return
	}
	end := r.Log.EndOffset
	if _, ok := r.log().BeginBehind(a.Offset, now.MS()); !ok {
		r.DelayedTo = b.after(now, b.Config.FetchBackoffMS)
		return
	}
	x := about(event.RemoteState, b.ID, r)
	x.Peer, x.From, x.To = r.Leader, end, r.Log.EndOffset
	e.Tell(x)
	b.Tasks.files(r)
}
