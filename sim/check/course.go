package check

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
)

// Names of the invariants that need to know how a copy has come to where it is.
const (
	// CopyStates: the states of a copy come one after the other, each with the next version, and
	// none is written under an older leader epoch than the one before.
	CopyStates = "copy-states"
	// CopyReadOnly: clients write to a copy only when it has been stopped, and nobody writes to one
	// that has failed or pauses.
	CopyReadOnly = "copy-read-only"
	// CopiedAsIs: what is copied was committed at the source, and has its offsets, its leader epoch
	// and its bytes.
	CopiedAsIs = "copied-as-is"
	// CopyConverges: a copy goes on only when no replica in sync has more than its leader.
	CopyConverges = "copy-converges"
	// LossHasCause: a copy finds that its source has lost records only if an election there was
	// unclean, or power was lost.
	LossHasCause = "loss-has-cause"
	// CopyEndsOnce: where a copy was stopped is never written again further on: there the log has
	// records of its own. It is less when the leader dies with records that no other replica had.
	CopyEndsOnce = "copy-ends-once"
	// CopyEndsClean: where a copy was stopped, the epochs of its source end, and the producers and
	// open transactions of its source are forgotten before anybody else writes.
	CopyEndsClean = "copy-ends-clean"
	// OneWay: two clusters never copy a partition from each other.
	OneWay = "one-way"
	// CopyRetries: a copy that has failed has a timer as long as it has attempts left, and none if
	// an operator has to decide.
	CopyRetries = "copy-retries"
	// GroupWithin: a group that a mirror takes over goes on within the log of a copy that is being
	// made.
	GroupWithin = "group-within"
)

// course is what is remembered of a copy: its newest state with its version, the leader epoch of
// that, and who has written it; and where it has ended, if that is written.
type course struct {
	state           mirror.State // if there is a version
	version, leader int64
	keeper          api.NodeID
	end             mirror.Position
	ended           bool
}

func (c *course) mix(k *key.Key) {
	k.Two(c.version<<8|int64(c.state), c.leader)
	k.Two(int64(c.keeper)<<2|key.Flag(c.ended)<<1, int64(c.end.Epoch))
	k.Int(c.end.Offset)
}

// writable tells that the partition is an ordinary one: no copy, or one that was stopped.
func (c *course) writable() bool { return c.version == 0 || c.state == mirror.Stopped }

// keeps tells that a broker leads __mirror_state. One that has been replaced and does not know it
// writes what will be cut from its log.
func keeps(in *world.Cluster, id api.NodeID) bool {
	topic := in.Image().TopicIndex(mirror.Topic)
	return topic >= 0 && slices.ContainsFunc(in.Image().Topics[topic].Parts,
		func(p metadata.Partition) bool { return p.Leader == id })
}

// takes goes on with a state or an end that has been written.
func (c *course) takes(r *report, e *event.Event) {
	if e.Kind == event.MirrorEnds {
		end := mirror.Position{Epoch: int32(e.A), Offset: e.B}
		if c.ended && (end.Offset > c.end.Offset || end.Epoch > c.end.Epoch) {
			r.add(CopyEndsOnce, e.A, e.B)
		}
		c.ended, c.end = true, end
		return
	}
	from, to := mirror.State(e.From), mirror.State(e.To)
	if from == mirror.Unknown {
		*c = course{leader: e.B} // a new copy, or one whose mirror was deleted
	}
	// Who keeps the states now may lack what the one before had not replicated yet, or have more
	// than was told of one that was being replaced.
	moved := e.Peer != c.keeper
	if e.A != c.version+1 && !moved || !from.May(to) {
		r.add(CopyStates, c.version, e.A)
	}
	if e.B < c.leader {
		r.add(CopyStates, c.leader, e.B)
	}
	c.state, c.version, c.leader, c.keeper = to, e.A, e.B, e.Peer
	if endsAlignment(from, to) {
		c.ended = false
	}
}

// doubts what is remembered of the copies of a cluster: its power has failed, and the newest of
// their states may be lost.
func (h *History) doubts(cluster int) {
	for i := range h.parts {
		if p := &h.parts[i]; p.cluster == cluster {
			p.copy.keeper, p.copy.ended = 0, false
		}
	}
}

// admits judges who has written to the log of a partition. Who has been replaced writes what will
// be cut.
func (c *course) admits(r *report, w *world.World, e *event.Event) {
	in := &w.Clusters[e.Node.Cluster()]
	leader := in.LeaderReplica(e.Topic, e.Part)
	if c.writable() || leader == nil || in.Partition(e.Topic, e.Part).Leader != e.Node {
		return
	}
	if leader.Mirror == nil && in.Image().Topics[e.Topic].Mirror == "" {
		return // the mirror was deleted, so its last state no longer applies
	}
	allowed := c.state == mirror.Stopping && e.Peer == 0 // markers, and the end of producers
	if e.Kind == event.Fetched {
		heard := e.D == c.version
		allowed = c.state == mirror.Mirroring || !heard
	}
	if !allowed {
		r.add(CopyReadOnly, e.From, int64(c.state))
	}
}

// turns judges a copy that has come to another state.
func (h *History) turns(r *report, w *world.World, at place, e *event.Event) {
	in, from, to := &w.Clusters[at.cluster], mirror.State(e.From), mirror.State(e.To)
	leader := in.LeaderReplica(e.Topic, e.Part)
	m := in.Image().Mirror(in.Image().Topics[e.Topic].Mirror)
	if from == to || m == nil || leader == nil || leader.Role != broker.Leader ||
		in.Partition(e.Topic, e.Part).Leader != e.Node {
		return
	}
	source := h.known(place{m.Source, at.tp})
	switch {
	case source == nil:
	case (to == mirror.ULERecovery || e.Why == why.MirrorDiverged) &&
		!source.explainsLoss(leader.Log):
		r.add(LossHasCause, leader.Log.EndOffset, int64(leader.Mirror.Epoch))
	case to == mirror.Mirroring && source.copy.version > 0 && source.copy.state == to:
		back := w.Clusters[m.Source].Image()
		if other := back.Mirror(back.Topics[e.Topic].Mirror); other != nil &&
			other.Source == at.cluster {
			r.add(OneWay, e.A, source.copy.version)
		}
	}
	if to == mirror.Stopped {
		h.known(at).copy.ends(r, leader.Log)
	}
	if endsAlignment(from, to) || from == mirror.ULERecovery &&
		to == mirror.Mirroring {
		r.converged(w, leader)
	}
}

// converged holds the replicas in sync against their leader.
func (r *report) converged(w *world.World, leader *broker.Replica) {
	for _, id := range leader.ISR {
		f := w.Broker(id).Replica(leader.Topic, leader.Part)
		if f != nil && f.Log.EndOffset > leader.Log.EndOffset {
			r.add(CopyConverges, f.Log.EndOffset, leader.Log.EndOffset)
		}
	}
}

// ends looks at what lies on both sides of the offset where a copy has ended: what comes first
// after it are the markers of the transactions that were open, and the end of all producers.
func (c *course) ends(r *report, l *log.Log) {
	if !c.ended || c.end.Offset <= l.LogStart {
		return
	}
	if b := batchAt(l, c.end.Offset-1); b != nil && b.LeaderEpoch > c.end.Epoch {
		r.add(CopyEndsClean, b.BaseOffset, int64(b.LeaderEpoch))
		return
	}
	for at := c.end.Offset; ; {
		b := batchAt(l, at)
		if b == nil || !b.Attributes.Control() || b.LeaderEpoch <= c.end.Epoch {
			r.add(CopyEndsClean, at, int64(c.end.Epoch))
			return
		}
		if x, err := record.ParseControl(*b); err == nil && !x.EndsTransaction() {
			return
		}
		at = b.NextOffset()
	}
}

// asIs holds batches that were copied against what was committed at the source. Who has been
// replaced may still get what the source has cut since, to copy back: it will be cut here, too.
func (h *History) asIs(r *report, w *world.World, e *event.Event) {
	from, to := w.Clusters[e.Peer.Cluster()], w.Broker(e.Node).Replica(e.Topic, e.Part)
	at := place{e.Peer.Cluster(), api.TP{Topic: e.Topic, Partition: e.Part}}
	leader, source := from.LeaderReplica(e.Topic, e.Part), h.known(at)
	replaced := to != w.Clusters[e.Node.Cluster()].LeaderReplica(e.Topic, e.Part)
	if leader == nil || source == nil || to == nil || replaced {
		return
	}
	cleanedTo := max(source.cleanedTo, h.known(placeOf(w, e)).cleanedTo)
	for next := max(e.From, to.Log.LogStart, leader.Log.LogStart); next <= e.To; {
		b := batchFrom(to.Log, next)
		if b == nil || b.BaseOffset > e.To {
			return // it has been cut since
		}
		x := source.remember(b)
		x.rewritten = x.base < cleanedTo
		committed := b.LastOffset() < max(source.upTo, source.committed)
		if !(committed && x.in(leader.Log)) && !source.had(&x) {
			r.add(CopiedAsIs, b.BaseOffset, source.upTo)
			return
		}
		next = b.NextOffset()
	}
}

// within judges where a group goes on in a copy.
func (c *course) within(r *report, w *world.World, at place, e *event.Event) {
	leader := w.Clusters[at.cluster].LeaderReplica(e.Topic, e.Part)
	l, state := leader.Log, c.state
	if c.version == 0 && leader.Mirror != nil { // the history began after its last change
		state = leader.Mirror.State
	}
	if state != mirror.Mirroring || e.To < l.LogStart || e.To > l.EndOffset {
		r.add(GroupWithin, e.To, l.EndOffset)
	}
}

// had tells whether a batch was ever committed.
func (p *promise) had(x *seen) bool {
	same := func(k seen) bool {
		return k.base == x.base && k.epoch == x.epoch && (k.crc == x.crc || x.rewritten)
	}
	return slices.ContainsFunc(p.read, same) || slices.ContainsFunc(p.lost, same)
}

// endsAlignment reports whether a change of state says that the log is aligned.
func endsAlignment(from, to mirror.State) bool {
	return from == mirror.LogAlignment && (to == mirror.EpochFencing || to == mirror.Mirroring)
}
