package check

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/sim/world"
)

// Names of the invariants.
const (
	// Watermarks: LogStart <= LSO <= HW <= LEO on every replica.
	Watermarks = "watermarks"
	// LeaderBelowFollowers: the leader's HW is at most the smallest LEO of the ISR.
	LeaderBelowFollowers = "hw-below-isr"
	// Ascending: batches ascend, each within its segment, segments ascend.
	Ascending = "ascending"
	// IndexPoints: index entries ascend and point to batches.
	IndexPoints = "index-points"
	// BytesRead: every batch has its CRC and decodes to as many records as it says.
	BytesRead = "bytes-read"
	// Reencodes: an uncompressed batch that is decoded and encoded again has the same bytes.
	Reencodes = "reencodes"
	// ProducersMatch: the producer state is what the log says, as long as nothing was removed.
	ProducersMatch = "producers-match"
	// OnlyRemoves: a pass changes nothing of a record that it keeps, and adds none.
	OnlyRemoves = "only-removes"
	// NewestSurvives: the newest value of a key below the cleaned point survives a pass.
	NewestSurvives = "newest-survives"
	// NothingBelowTombstone: no older value stays below a tombstone that a pass has seen.
	NothingBelowTombstone = "nothing-below-tombstone"
	// MarkerStays: a transaction that still has a record still has its marker.
	MarkerStays = "marker-stays"
	// CheckpointWithin: the cleaner's checkpoint lies between log start and active segment.
	CheckpointWithin = "checkpoint-within"
	// OneConnRequest: a broker works on one request of a connection at a time.
	OneConnRequest = "one-conn-request"
	// InFlightLimit: a client has at most max.in.flight.requests.per.connection requests out on a
	// connection, each with at most one batch of a partition.
	InFlightLimit = "in-flight-limit"
	// TrackedCovers: a client tracks every batch that has a sequence and is not final.
	TrackedCovers = "tracked-covers"
)

// Names returns the names of all invariants.
func Names() []string {
	return []string{Watermarks, LeaderBelowFollowers, Ascending, IndexPoints, BytesRead,
		Reencodes, ProducersMatch, OnlyRemoves, NewestSurvives, NothingBelowTombstone, MarkerStays,
		CheckpointWithin, OneConnRequest, InFlightLimit, TrackedCovers,
		AcknowledgedKept, ReadKept, OneLeaderAnEpoch, EqualBelowHW, SameTable, SameLSO,
		AbortedStays, CommittedStays, EpochsNeverFall, HWNeverFalls,
		CopyStates, CopyReadOnly, CopiedAsIs, CopyConverges, LossHasCause, CopyEndsOnce,
		CopyEndsClean, OneWay, CopyRetries, GroupWithin, SameCopy}
}

// report collects violations of one replica.
type report struct {
	broken []event.Violation
	node   api.NodeID
	topic  int32
	part   int32
	// read are batches whose records have been read, by where their bytes lie: replicas share them.
	read map[*byte]record.Header
}

func (r *report) add(name string, a, b int64) {
	r.broken = append(r.broken, event.Violation{Name: name, Node: r.node, Topic: r.topic,
		Part: r.part, A: a, B: b})
}

// After checks, without reading records, the replicas that the events are about.
func After(w *world.World, events []event.Event) []event.Violation {
	var broken []event.Violation
	for b := range w.AllBrokers() {
		for _, rep := range b.Replicas {
			if !touched(events, rep) {
				continue
			}
			r := report{node: b.ID, topic: rep.Topic, part: rep.Part}
			r.quick(w, b, rep)
			broken = append(broken, r.broken...)
		}
	}
	return append(append(broken, conns(w)...), clients(w)...)
}

func touched(events []event.Event, r *broker.Replica) bool {
	for i := range events {
		if events[i].Topic == r.Topic && events[i].Part == r.Part {
			return true
		}
	}
	return false
}

// All checks everything.
func All(w *world.World) []event.Violation {
	var broken []event.Violation
	read := make(map[*byte]record.Header)
	for b := range w.AllBrokers() {
		for _, rep := range b.Replicas {
			r := report{node: b.ID, topic: rep.Topic, part: rep.Part, read: read}
			r.quick(w, b, rep)
			r.full(rep.Log)
			broken = append(broken, r.broken...)
		}
	}
	return slices.Concat(broken, tables(w), stable(w), copies(w), conns(w), clients(w))
}

// Look checks one invariant by itself, if it can be seen in a world and After does not see it.
func Look(w *world.World, name string) []event.Violation {
	switch name {
	case SameTable:
		return tables(w)
	case SameLSO:
		return stable(w)
	case SameCopy:
		return copies(w)
	case IndexPoints, BytesRead, Reencodes, ProducersMatch, MarkerStays:
		return slices.DeleteFunc(All(w), func(v event.Violation) bool { return v.Name != name })
	default:
		return nil
	}
}

// quick is what costs no more than a look at the ends of segments.
func (r *report) quick(w *world.World, b *broker.Broker, rep *broker.Replica) {
	l := rep.Log
	lso := l.LastStableOffset()
	switch {
	case l.LogStart > lso && !startsInBatchAt(l, lso):
		r.add(Watermarks, l.LogStart, lso)
	case lso > l.HW:
		r.add(Watermarks, lso, l.HW)
	case l.HW > l.EndOffset:
		r.add(Watermarks, l.HW, l.EndOffset)
	}
	r.leader(w, b, rep)
	r.epochs(rep)
	r.retries(b, rep)
	for i := range l.Segments {
		s := &l.Segments[i]
		if i > 0 && s.BaseOffset <= l.Segments[i-1].BaseOffset {
			r.add(Ascending, l.Segments[i-1].BaseOffset, s.BaseOffset)
		}
		if n := len(s.Batches); n > 0 {
			first, last := &s.Batches[0], &s.Batches[n-1]
			if first.BaseOffset < s.BaseOffset || last.NextOffset() > l.NextBase(i) {
				r.add(Ascending, s.BaseOffset, last.LastOffset())
			}
			if end := int64(s.Positions[n-1]) + int64(last.Size()); end != int64(s.Size) &&
				len(s.Tail) == 0 {
				r.add(Ascending, end, int64(s.Size))
			}
		}
	}
	if c := l.CleanerCheckpoint; c > l.ActiveSegment().BaseOffset {
		r.add(CheckpointWithin, c, l.ActiveSegment().BaseOffset)
	}
}

// epochs looks at the newest records: all others were the newest once.
func (r *report) epochs(rep *broker.Replica) {
	s := rep.Log.ActiveSegment()
	n := len(s.Batches)
	if n == 0 {
		return
	}
	last := s.Batches[n-1].LeaderEpoch
	if rep.Role != broker.NoRole && last > rep.LeaderEpoch {
		r.add(EpochsNeverFall, int64(last), int64(rep.LeaderEpoch))
	}
	if n > 1 && s.Batches[n-2].LeaderEpoch > last {
		r.add(EpochsNeverFall, int64(s.Batches[n-2].LeaderEpoch), int64(last))
	}
}

// retries holds a copy that has failed to its timer.
func (r *report) retries(b *broker.Broker, rep *broker.Replica) {
	p := rep.Mirror
	if p == nil || !b.Up || !p.Written || p.State != mirror.Failed || p.Out != 0 {
		return
	}
	left := p.Attempt > 0 && int64(p.Attempt) < b.Config.Mirror.Attempts
	if left != (p.RetryAt != api.Never) || p.Previous == mirror.Failed {
		r.add(CopyRetries, int64(p.Attempt), int64(p.Previous))
	}
}

func (r *report) leader(w *world.World, b *broker.Broker, rep *broker.Replica) {
	p := w.Clusters[b.ID.Cluster()].Partition(rep.Topic, rep.Part)
	if p == nil || p.Leader != b.ID || rep.Role != broker.Leader || rep.PartitionEpoch != p.Epoch {
		return
	}
	if rep.Mirror != nil && rep.Log.HW == rep.Log.LogStart {
		return // a copy that begins anew where its source does now has nothing to read below that
	}
	if m := rep.Mirror; m != nil && (!m.Known || m.State == mirror.LogAlignment ||
		m.State == mirror.Failed && m.Previous == mirror.LogAlignment) {
		return // the previous leader may have truncated its log already; this one will too
	}
	for _, id := range p.ISR {
		other := w.Broker(id)
		if other == nil || !other.Up || other.Life.Phase == broker.Starting {
			continue // its power may have failed; the controller takes it out when it registers
		}
		if f := other.Replica(rep.Topic, rep.Part); f != nil && f.Log.EndOffset < rep.Log.HW {
			r.add(LeaderBelowFollowers, f.Log.EndOffset, rep.Log.HW)
		}
	}
}

// full reads every batch, index entry and record.
func (r *report) full(l *log.Log) {
	for i := range l.Segments {
		s := &l.Segments[i]
		next := s.BaseOffset
		for j := range s.Batches {
			b := &s.Batches[j]
			if b.BaseOffset < next || b.LastOffset() < b.BaseOffset {
				r.add(Ascending, next, b.BaseOffset)
			}
			next = b.NextOffset()
			if at := &b.Bytes[0]; r.read[at] != b.Header {
				r.bytes(b)
				r.read[at] = b.Header
			}
		}
		r.index(s, l.Config.Rules.IndexPerBatch)
	}
	r.producers(l)
	r.markers(l)
}

// index checks the offset and the time index. An entry is about one batch or, where entries are
// made append by append, about the first of several: then its offset is that of the last one.
func (r *report) index(s *log.Segment, perBatch bool) {
	at := 0
	for i, e := range s.Index {
		if i > 0 && (e.Offset <= s.Index[i-1].Offset || e.Position <= s.Index[i-1].Position) {
			r.add(IndexPoints, s.Index[i-1].Offset, e.Offset)
		}
		for at < len(s.Positions) && s.Positions[at] < e.Position {
			at++
		}
		last := at
		for !perBatch && last < len(s.Batches) && s.Batches[last].LastOffset() < e.Offset {
			last++
		}
		if last >= len(s.Positions) || s.Positions[at] != e.Position ||
			s.Batches[last].LastOffset() != e.Offset {
			r.add(IndexPoints, e.Offset, int64(e.Position))
			return
		}
	}
	for i, e := range s.TimeIndex {
		if i > 0 && (e.Timestamp <= s.TimeIndex[i-1].Timestamp ||
			e.Offset < s.TimeIndex[i-1].Offset) {
			r.add(IndexPoints, s.TimeIndex[i-1].Offset, e.Offset)
		}
	}
}

// conns checks that a server works on one request of a connection at a time: what it has in hand is
// one message that has arrived, and everything else that has arrived waits in the buffer.
func conns(w *world.World) []event.Violation {
	var broken []event.Violation
	for i := range w.Net.Conns {
		c := w.Net.Conns[i]
		inHand := 0
		for j := range w.Net.Messages {
			m := w.Net.Messages[j]
			if m.Conn == c.ID && m.Arrived && !slices.Contains(c.Queue, m.ID) {
				inHand++
			}
		}
		if inHand > 1 || c.Busy != 0 && inHand != 1 {
			broken = append(broken, event.Violation{Name: OneConnRequest, Node: c.Node, Topic: -1,
				A: c.ID, B: c.Busy})
		}
	}
	return broken
}

// startsInBatchAt reports whether the log start offset lies inside the batch with a base offset.
// The last stable offset is then that base offset, in Kafka too (KAFKA-17803).
func startsInBatchAt(l *log.Log, base int64) bool {
	b := batchAt(l, l.LogStart)
	return b != nil && b.BaseOffset == base
}
