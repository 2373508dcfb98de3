package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
)

// Proposal is a change of the ISR that a leader has asked for and not heard about
// (PendingPartitionChange).
type Proposal struct {
	ISR    []api.NodeID
	Reason why.Why
	// Sent says that the request is under way.
	Sent bool
}

func (p *Proposal) open() bool { return p.ISR != nil }

func (r *Replica) propose(isr []api.NodeID, reason why.Why) {
	r.Proposed = Proposal{ISR: isr, Reason: reason}
}

// maximal tells whether a replica is in the ISR or about to be: a leader counts a member that it
// has asked for, and keeps counting one that it has asked to go, until it is told (KIP-497).
func (r *Replica) maximal(id api.NodeID) bool {
	return slices.Contains(r.ISR, id) || slices.Contains(r.Proposed.ISR, id)
}

// minISR is the effective min.insync.replicas.
func (b *Broker) minISR(r *Replica) int {
	return b.Image.Partition(r.TP()).MinISR(r.config())
}

// mayJoin tells whether a broker may be in an ISR at all, as far as this one knows
// (Partition.isReplicaIsrEligible).
func (b *Broker) mayJoin(f *Book) bool {
	reg := b.Image.Broker(f.ID)
	return !f.Barred && reg.Active() && (f.Epoch < 0 || f.Epoch == reg.Epoch)
}

// expandISR asks for a follower that has caught up to join: it has reached the high watermark, and
// the offset at which this leader's epoch began, without which a record that was acknowledged
// before could be missing (Partition.maybeExpandIsr, KAFKA-7128).
func (b *Broker) expandISR(now api.Time, r *Replica, f *Book, e *effect.Effects) {
	if r.Proposed.open() || slices.Contains(r.ISR, f.ID) || f.LEO < r.Log.HW ||
		!b.reachesEpoch(r, f) || !b.mayJoin(f) {
		return
	}
	joined := append(slices.Clone(r.ISR), f.ID)
	slices.Sort(joined)
	r.propose(joined, why.FollowerCaughtUp)
	b.reportProposal(r, f, decision.ProposesJoin,
		decision.Test{Rule: decision.CaughtUp, Value: f.LEO, Limit: r.Log.HW}, e)
	b.alterISR(now, e)
}

// reachesEpoch tells that a follower has got to where this leader's epoch began. The leader of a
// copy begins none; there it must have got to the newest epoch that was copied.
func (b *Broker) reachesEpoch(r *Replica, f *Book) bool {
	if r.Mirror != nil && r.Mirror.ReadOnly() {
		return mirror.EpochBelow(r.Log, f.LEO) == mirror.EpochOf(r.Log)
	}
	return f.LEO >= r.EpochStart || b.Config.JoinFromEpochStart == 0
}

// shrinkISR asks for the followers to leave that have not had everything for
// replica.lag.time.max.ms (Partition.maybeShrinkIsr).
func (b *Broker) shrinkISR(now api.Time, r *Replica, e *effect.Effects) {
	if r.Proposed.open() {
		return
	}
	left := r.ISR
	for i := range r.Books {
		f := &r.Books[i]
		if !f.CaughtUp(r.Log.EndOffset, now, b.Config.ReplicaLagMS) {
			left = metadata.Without(left, f.ID)
			if slices.Contains(r.ISR, f.ID) {
				b.reportProposal(r, f, decision.ProposesRemoval,
					decision.Test{Rule: decision.Lagging, Value: now.MS() - f.CaughtUpAt.MS(),
						Limit: b.Config.ReplicaLagMS}, e)
			}
		}
	}
	if len(left) < len(r.ISR) {
		r.propose(left, why.FollowerLags)
		b.alterISR(now, e)
	}
}

// lagging tells whether a leader waits for a follower in its ISR, and may ask to remove it.
func (r *Replica) lagging() bool {
	lags := func(f Book) bool { return f.LEO != r.Log.EndOffset && slices.Contains(r.ISR, f.ID) }
	return r.Role == Leader && !r.Proposed.open() && slices.ContainsFunc(r.Books, lags)
}

// alterISR sends the next proposal, unless one is under way (AlterPartitionManager).
func (b *Broker) alterISR(now api.Time, e *effect.Effects) {
	if b.Alter.Out() || now < b.Alter.RetryAt || !b.Up {
		return
	}
	for i, r := range b.Replicas {
		if !r.Proposed.open() || r.Role != Leader {
			continue
		}
		r = b.Own(i)
		r.Proposed.Sent = true
		b.Alter = Call{ID: b.request(), Deadline: b.after(now, b.Config.SocketTimeoutMS)}
		e.Send(b.Image.Controller, api.PartitionChannel, api.Request{ID: b.Alter.ID,
			Kind: api.AlterPartition, SentAt: now, Body: b.proposal(r)})
		return
	}
}

func (b *Broker) proposal(r *Replica) *api.AlterPartitionRequest {
	q := &api.AlterPartitionRequest{TP: r.TP(), Broker: b.ID, BrokerEpoch: b.Life.Epoch,
		LeaderEpoch: r.LeaderEpoch, PartitionEpoch: r.PartitionEpoch, ISR: r.Proposed.ISR,
		Recovered: true, Reason: r.Proposed.Reason}
	for _, id := range q.ISR {
		epoch := int64(-1)
		if id == b.ID {
			epoch = b.Life.Epoch
		} else if f := r.book(id); f != nil {
			epoch = f.Epoch
		}
		q.Epochs = append(q.Epochs, epoch)
	}
	return q
}

// altered takes the controller's decision on a proposal.
func (b *Broker) altered(now api.Time, a *api.AlterPartitionResponse, e *effect.Effects) {
	r := b.own(a.TP)
	if r == nil || r.Role != Leader || !r.Proposed.Sent {
		return
	}
	r.Proposed = Proposal{}
	if a.Code == errcode.None && a.LeaderEpoch == r.LeaderEpoch &&
		a.PartitionEpoch > r.PartitionEpoch {
		b.setISR(now, r, a.ISR, a.PartitionEpoch, e)
	}
	b.wakeJoiners(now)
}

// setISR takes over an ISR that the controller has decided on.
func (b *Broker) setISR(now api.Time, r *Replica, isr []api.NodeID, epoch int32,
	e *effect.Effects) {
	r.ISR, r.PartitionEpoch, r.Proposed = isr, epoch, Proposal{}
	b.raiseHW(now, r, e)
	b.complete(now, r.TP(), e)
}

// raiseHW moves a leader's high watermark to what every replica has that is in the ISR, about to
// be, or has kept up and may join. Since Kafka 3.7 it stands still while the ISR is below its
// minimum (Partition.maybeIncrementLeaderHW, KAFKA-15583).
func (b *Broker) raiseHW(now api.Time, r *Replica, e *effect.Effects) {
	if r.Role != Leader {
		return
	}
	if b.HeldByMinISR(r) {
		b.reportHeld(r, e)
		return
	}
	hw, slowest := b.replicatedTo(now, r)
	before, stable := r.Log.HW, r.Log.LastStableOffset()
	if hw <= before || !r.log().RaiseHW(hw) {
		b.reportWait(r, slowest, e)
		return
	}
	if len(r.Books) > 0 {
		x := about(event.HighWatermarkMoved, b.ID, r)
		x.From, x.To = before, r.Log.HW
		x.A = int64(r.LeaderEpoch)
		e.Tell(x)
		b.reportWatermark(r, hw, slowest, e)
	}
	if now := r.Log.LastStableOffset(); now != stable && (stable != before || now != r.Log.HW) {
		x := about(event.LastStableMoved, b.ID, r)
		x.From, x.To = stable, now
		e.Tell(x)
	}
	b.wakeFetches(now, r.TP())
	b.serveOutsiders(now, r.TP(), e)
	b.completeDeferred(now, r.TP(), e)
}

// replicatedTo is how far a leader's followers allow its high watermark to go.
func (b *Broker) replicatedTo(now api.Time, r *Replica) (hw int64, slowest *Book) {
	hw = r.Log.EndOffset
	for i := range r.Books {
		f := &r.Books[i]
		if f.LEO < hw && (r.maximal(f.ID) ||
			f.CaughtUp(r.Log.EndOffset, now, b.Config.ReplicaLagMS) && b.mayJoin(f)) {
			hw, slowest = f.LEO, f
		}
	}
	return hw, slowest
}

// IsWatermarkIdle reports whether a leader would raise its high watermark, if anything made it
// compute that again. A change of min.insync.replicas does not.
func (b *Broker) IsWatermarkIdle(now api.Time, r *Replica) bool {
	hw, _ := b.replicatedTo(now, r)
	return hw > r.Log.HW && !b.HeldByMinISR(r)
}

// HeldByMinISR reports whether a leader's ISR is too small for its high watermark to advance.
func (b *Broker) HeldByMinISR(r *Replica) bool {
	return len(r.ISR) < b.minISR(r) && !r.config().Rules.OldMinISR
}

// about is an event about a replica.
func about(k event.Kind, node api.NodeID, r *Replica) event.Event {
	return event.Event{Kind: k, Node: node, Topic: r.Topic, Part: r.Part}
}

// ProposeISR is the request of a leader that lets a follower in or puts it out because somebody
// says so; nil if it does not lead, or if the follower, whose log ends at an offset, has to catch
// up first: then it joins by itself.
func (b *Broker) ProposeISR(tp api.TP, id api.NodeID, end int64, in bool,
	reason why.Why) *api.AlterPartitionRequest {
	r := b.own(tp)
	if r == nil || r.Role != Leader {
		return nil
	}
	isr := metadata.Without(r.ISR, id)
	if f := r.book(id); f != nil {
		f.Barred = !in
	}
	if in && end < r.Log.HW {
		return nil
	}
	if in {
		isr = append(isr, id)
		slices.Sort(isr)
	}
	r.propose(isr, reason)
	r.Proposed.Sent = true
	return b.proposal(r)
}

// AllowISRJoin lets a follower that was removed by command join the ISR once it catches up.
func (b *Broker) AllowISRJoin(tp api.TP, id api.NodeID) {
	if r := b.own(tp); r != nil && r.book(id) != nil {
		r.book(id).Barred = false
	}
}
