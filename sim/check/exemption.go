package check

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/world"
)

// exemptions track the legal ways, besides retention, in which a partition loses committed records:
//
//   - A cleaner rewrites or removes a batch. Pass checks its choice record by record.
//   - An unclean election, or the election of a replica that lost data on disk and has not caught
//     up, loses what the new leader lacks.
//   - A mirror truncates the log to match its source.
//
// Only the affected batches are exempt. All others, and all later ones, are still checked.
type exemptions struct {
	// cleanedTo is the offset below which a cleaner has run on some replica.
	cleanedTo int64
	// expiredTo is the highest log start of a leader. A later leader may begin below it, with
	// records of its own: the epochs that would have truncated those were deleted too.
	expiredTo int64
	// damaged are the replicas that lost data on disk and have not caught up since.
	damaged brokerSet
	// lossPending is set from an election that may lose records until the new leader runs.
	lossPending bool
	// lossEpoch and lossOffset are the leader's epoch and log end at the latest loss.
	lossEpoch  int32
	lossOffset int64
	// diverged are the replicas that may still hold lost records.
	diverged brokerSet
	// staleAcksTo is the offset below which a late acknowledgement may be for a lost record.
	staleAcksTo int64
	// lost are the lost batches that were committed: a mirror may have fetched them.
	lost []seen
}

// brokerSet is a set of brokers of one cluster.
type brokerSet uint64

const allBrokers = ^brokerSet(0)

func (s *brokerSet) has(id api.NodeID) bool { return *s&(1<<id.Local()) != 0 }
func (s *brokerSet) add(id api.NodeID)      { *s |= 1 << id.Local() }
func (s *brokerSet) remove(id api.NodeID)   { *s &^= 1 << id.Local() }

func (x *exemptions) mix(k *key.Key) {
	k.Two(x.cleanedTo, x.staleAcksTo)
	k.Two(int64(x.damaged), int64(x.diverged))
	k.Two(int64(x.lossEpoch)<<1|key.Flag(x.lossPending), x.lossOffset)
	k.Two(int64(len(x.lost)), x.expiredTo)
}

// noteCleaning marks the batches that a broker's cleaner has rewritten or removed.
func (p *promise) noteCleaning(w *world.World, node api.NodeID) {
	rep := w.Broker(node).Replica(p.tp.Topic, p.tp.Partition)
	if rep == nil || !rep.Log.Config.Compact {
		return
	}
	// Not the checkpoint: an interrupted pass swaps segments without advancing it.
	end := rep.Log.ActiveSegment().BaseOffset
	p.cleanedTo = max(p.cleanedTo, min(end, max(p.committed, rep.Log.HW)))
	p.acked, p.read = markCleaned(p.acked, rep.Log, end), markCleaned(p.read, rep.Log, end)
}

func markCleaned(batches []seen, l *log.Log, end int64) []seen {
	batches = slices.Clone(batches)
	for i := range batches {
		if x := &batches[i]; x.last < end && x.last >= l.LogStart {
			b := batchAt(l, x.base)
			x.removed = x.removed || b == nil
			// One step can hold several passes, so a removed batch may have been rewritten first.
			x.rewritten = x.rewritten || b == nil || b.CRC != x.crc
		}
	}
	return batches
}

// inheritCleaning accounts for a mirror that fetches what its source's cleaner has left.
func (h *History) inheritCleaning(w *world.World, p *promise) {
	image := w.Clusters[p.cluster].Image()
	t := &image.Topics[p.tp.Topic]
	if m := image.Mirror(t.Mirror); m != nil && !p.copy.writable() {
		if source := h.known(place{m.Source, p.tp}); source != nil {
			p.cleanedTo = max(p.cleanedTo, source.cleanedTo)
		}
	}
}

func (p *promise) noteElection(e *event.Event) {
	if e.Why == why.ElectedUnclean || e.Why == why.ElectedLastKnown || p.damaged.has(e.Node) {
		p.lossPending, p.staleAcksTo = true, p.committed
		p.lossEpoch = eventview.LeaderChanged(e).LeaderEpoch
	}
}

func (p *promise) noteTruncation(w *world.World, e *event.Event) {
	switch e.Why {
	case why.PowerLost, why.DirectoryDeleted:
		p.damaged.add(e.Node)
	case why.MirrorAligned, why.MirrorDiverged, why.MirrorOvertaken:
		p.copy.ended = p.copy.ended && p.copy.end.Offset <= e.To
		p.release(e.To, func(x seen) bool { return x.last >= e.To })
		if rep := w.Broker(e.Node).Replica(e.Topic, e.Part); rep != nil {
			p.lossEpoch = max(p.lossEpoch, rep.LeaderEpoch)
		}
	}
}

// noteCommit accounts for a leader that does not know yet that an unclean election has replaced it.
// The epoch is the event's, because the replica may learn the new one later in the same step.
func (p *promise) noteCommit(e *event.Event) {
	if eventview.HighWatermarkMoved(e).LeaderEpoch < p.lossEpoch {
		p.staleAcksTo = max(p.staleAcksTo, e.To)
	}
}

// noteInSync ends the exemptions of an ISR member that has caught up.
func (p *promise) noteInSync(id api.NodeID, member, leader *broker.Replica) {
	if member.Role == broker.NoRole || member.LeaderEpoch != leader.LeaderEpoch {
		return
	}
	if member.Log.EndOffset >= max(p.upTo, leader.Log.HW) {
		p.damaged.remove(id)
	}
	if leader.Log.HW > p.lossOffset {
		p.diverged.remove(id)
	}
}

// settleLoss ends the exemption of an election once it is known what the new leader lacks.
func (p *promise) settleLoss(w *world.World) {
	if id, rep := p.leader(w); rep != nil && (p.lossPending || p.damaged.has(id)) {
		p.acceptLoss(rep)
		p.lossPending = false
		p.damaged.remove(id)
	}
}

// acceptLoss makes a leader's log the new reference.
func (p *promise) acceptLoss(leader *broker.Replica) {
	l := leader.Log
	from := l.EndOffset
	if i := slices.IndexFunc(p.read, func(x seen) bool { return x.missing(l) }); i >= 0 {
		from = min(from, p.read[i].base)
	}
	p.release(from, func(x seen) bool { return x.last >= from || x.missing(l) })
	p.lossEpoch, p.lossOffset = max(p.lossEpoch, leader.LeaderEpoch), l.EndOffset
}

// release drops the promises for batches lost from an offset on.
func (p *promise) release(from int64, lost func(seen) bool) {
	for _, x := range p.read {
		if lost(x) {
			p.lost = append(p.lost, x)
		}
	}
	p.acked = slices.DeleteFunc(slices.Clone(p.acked), lost)
	p.read = slices.DeleteFunc(slices.Clone(p.read), lost)
	p.staleAcksTo = max(p.staleAcksTo, p.committed, p.upTo)
	p.upTo, p.lossOffset, p.diverged = min(p.upTo, from), from, allBrokers
	p.expiredTo = min(p.expiredTo, from)
}

// unexpired leaves out the batches that retention has deleted.
func (p *promise) unexpired(batches []seen) []seen {
	return batches[sort.Search(len(batches), func(i int) bool {
		return batches[i].last >= p.expiredTo
	}):]
}

// explainsLoss tells whether the partition's latest loss can be why a mirror's log has diverged. It
// cannot once the mirror holds records of a later leader.
func (p *promise) explainsLoss(mirrored *log.Log) bool {
	newest := batchAt(mirrored, mirrored.EndOffset-1)
	return (p.lossPending || p.diverged != 0) &&
		(newest == nil || newest.LeaderEpoch <= p.lossEpoch)
}
