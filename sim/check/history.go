package check

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
)

// Names of the invariants that need a memory.
const (
	// AcknowledgedKept: a record that was acknowledged with acks=all is in the log of every later
	// leader. exemption.go lists the legal ways to lose one.
	AcknowledgedKept = "acknowledged-kept"
	// ReadKept: a record below a high watermark, which a consumer may have read, is never replaced.
	ReadKept = "read-kept"
	// OneLeaderAnEpoch: of a partition, each leader epoch has one leader.
	OneLeaderAnEpoch = "one-leader-an-epoch"
	// EpochsNeverFall: a partition's leader epoch never falls, nor does that of the records in a
	// log; and no record has a higher one than the leader that it came from.
	EpochsNeverFall = "epochs-never-fall"
	// HWNeverFalls: the high watermark of a leader falls only when its log is cut.
	HWNeverFalls = "hw-never-falls"
	// EqualBelowHW: below both high watermarks, two replicas hold the same batches at the same
	// offsets.
	EqualBelowHW = "equal-below-hw"
)

// History remembers of a run what no world holds: who led when, what was acknowledged and what
// could be read. It is a fold over the steps; its slices only grow, so that clones share them.
type History struct {
	// AnyAck holds a cluster to every acknowledgement, not only to those for acks=all.
	AnyAck bool
	parts  []promise
}

// promise is what is remembered of one partition.
type promise struct {
	place
	// leaders are the epochs seen, ascending.
	leaders []reign
	// acked are the batches acknowledged with acks=all, read those below a high watermark, in
	// offset order. Both must stay.
	acked, read []seen
	// upTo is the highest high watermark of a leader so far.
	upTo int64
	// late says that the leader had not heard of its election when it was looked for last.
	late bool
	exemptions
	// committed is the highest high watermark that was told: a leader that was replaced in the same
	// step may have had it, and its successor not yet.
	committed int64
	// hw is the high watermark of the leader when it was looked at last; falls says that it may
	// have fallen since: there was an election, or a log was cut.
	hw    int64
	falls bool
	// copy is the course of a partition that is copied from another cluster.
	copy course
}

// place is a partition of a cluster: the same topic has the same number in all of them.
type place struct {
	cluster int
	tp      api.TP
}

// placeOf is the partition that an event is about.
func placeOf(w *world.World, e *event.Event) place {
	at := place{w.ClusterOf(e.Node), api.TP{Topic: e.Topic, Partition: e.Part}}
	if e.Kind == event.LeaderChanged && e.Node == 0 {
		at.cluster = api.NodeID(e.From).Cluster()
	}
	return at
}

type reign struct {
	epoch  int32
	leader api.NodeID
}

// seen is a batch as it was when it was promised.
type seen struct {
	base, last int64
	epoch      int32
	crc        uint32
	// rewritten and removed say what a cleaner has done to it on some replica.
	rewritten, removed bool
}

// Clone returns a history that goes on by itself.
func (h *History) Clone() History {
	c := *h
	c.parts = slices.Clone(h.parts)
	for i := range c.parts {
		p := &c.parts[i]
		p.leaders, p.lost = slices.Clip(p.leaders), slices.Clip(p.lost)
		p.acked, p.read = slices.Clip(p.acked), slices.Clip(p.read)
	}
	return c
}

// Mix hands the memory to a key. What counts of a promise is which replicas still keep it.
func (h *History) Mix(k *key.Key, w *world.World) {
	for i := range h.parts {
		p := &h.parts[i]
		k.Two(int64(p.cluster)<<56|int64(p.tp.Topic)<<32|int64(p.tp.Partition), p.upTo)
		k.Two(p.committed, key.Flag(p.falls)<<2|key.Flag(p.late)<<1)
		k.Int(int64(len(p.leaders)))
		p.exemptions.mix(k)
		p.copy.mix(k)
		for _, x := range p.leaders {
			k.Two(int64(x.epoch), int64(x.leader))
		}
		p.mixBatches(k, w, p.acked)
		p.mixBatches(k, w, p.read)
	}
}

func (p *promise) mixBatches(k *key.Key, w *world.World, batches []seen) {
	k.Int(int64(len(batches)))
	for i := range batches {
		x := &batches[i]
		held := key.Flag(x.rewritten) | key.Flag(x.removed)<<1
		for n, b := range w.Clusters[p.cluster].Brokers {
			if r := b.Replica(p.tp.Topic, p.tp.Partition); r != nil && x.in(r.Log) {
				held |= 4 << n
			}
		}
		k.Two(x.base, held)
	}
}

// in tells whether a log has the batch as it was promised, or as a cleaner has left it.
func (x *seen) in(l *log.Log) bool {
	b := batchAt(l, x.base)
	if b == nil {
		return x.removed && x.last < l.EndOffset
	}
	return b.BaseOffset == x.base && b.LeaderEpoch == x.epoch && (b.CRC == x.crc || x.rewritten)
}

// Step takes one step into the memory and says what it breaks: its events, and those that it hides
// from the viewer. The world is the one after the step, so everything that was promised or
// excused in it is noted before anything is compared.
func (h *History) Step(w *world.World, events, acks []event.Event) []event.Violation {
	var r report
	if len(acks) > 0 {
		events = append(slices.Clip(events), acks...)
	}
	var touched []place
	for i := range events {
		e := &events[i]
		if e.Kind == event.TopicDeleted {
			h.forget(w, w.ClusterOf(e.Node), e.Topic)
		}
		if e.Topic < 0 || !h.notes(e) || e.Kind == event.GroupOffset && logChanges(w, events[i:]) {
			continue
		}
		at := placeOf(w, e)
		if !slices.Contains(touched, at) {
			touched = append(touched, at)
		}
		r.about(at.tp, e.Node)
		h.takes(&r, w, at, e)
	}
	for i := range h.parts {
		if p := &h.parts[i]; p.late && !slices.Contains(touched, p.place) {
			touched = append(touched, p.place)
		}
	}
	for _, at := range touched {
		p := h.part(at)
		h.inheritCleaning(w, p)
		p.settleLoss(w)
		for i := range events {
			if e := &events[i]; e.Kind == event.ClientAcked && e.Topic >= 0 && placeOf(w, e) == at {
				r.about(at.tp, e.Node)
				p.acknowledged(w, e, h.AnyAck, &r)
			}
		}
		p.look(w, &r)
	}
	for i := range events {
		if e := &events[i]; e.Kind == event.Fetched && e.Peer.Cluster() != e.Node.Cluster() {
			r.about(api.TP{Topic: e.Topic, Partition: e.Part}, e.Node)
			h.asIs(&r, w, e)
		}
	}
	return r.broken
}

// logChanges reports whether the log that the first event is about loses records or its leader in
// the later ones. The world after the step then cannot be compared with that event.
func logChanges(w *world.World, events []event.Event) bool {
	return slices.ContainsFunc(events[1:], func(e event.Event) bool {
		return (e.Kind == event.LogStartMoved || e.Kind == event.Truncated ||
			e.Kind == event.LeaderChanged) && placeOf(w, &e) == placeOf(w, &events[0])
	})
}

// forget lets go of what was promised of a topic that was deleted: it may come back as the copy of
// another cluster's. A broker that has not heard of the deletion still holds the old records.
func (h *History) forget(w *world.World, cluster int, topic int32) {
	h.parts = slices.DeleteFunc(slices.Clone(h.parts), func(p promise) bool {
		return p.cluster == cluster && p.tp.Topic == topic
	})
	for _, b := range w.Clusters[cluster].Brokers {
		for _, replica := range b.Replicas {
			if replica.Topic == topic {
				h.part(place{cluster: cluster, tp: replica.TP()}).diverged.add(b.ID)
			}
		}
	}
}

// takes goes on with one event.
func (h *History) takes(r *report, w *world.World, at place, e *event.Event) {
	p := h.part(at)
	switch e.Kind {
	case event.LeaderChanged:
		p.reigns(r, e)
		p.falls = true
		p.noteElection(e)
	case event.CleanDone, event.CleanFailed, event.FileSettled:
		p.noteCleaning(w, e.Node)
	case event.Truncated:
		p.noteTruncation(w, e)
		if e.Why == why.PowerLost {
			h.doubts(at.cluster)
		}
		p.falls = true
	case event.HighWatermarkMoved:
		p.committed = max(p.committed, e.To)
		p.noteCommit(e)
	case event.Appended, event.Fetched:
		p.copy.admits(r, w, e)
	case event.GroupOffset:
		if e.Why == why.MirrorGroups && keeps(&w.Clusters[at.cluster], e.Node) {
			p.copy.within(r, w, at, e)
		}
	case event.MirrorState, event.MirrorEnds:
		if !keeps(&w.Clusters[at.cluster], e.Peer) {
			p.copy.keeper = 0 // it may stay, or not
			break
		}
		p.copy.takes(r, e)
		h.turns(r, w, at, e)
	}
}

// notes tells whether an event is about the log of a partition.
func (h *History) notes(e *event.Event) bool {
	switch e.Kind {
	case event.LeaderChanged:
		return e.Node != 0 || e.From != 0 // else nobody has led, and nobody leads
	case event.Truncated, event.ClientAcked, event.HighWatermarkMoved,
		event.Appended, event.Fetched, event.MirrorState, event.MirrorEnds,
		event.GroupOffset, event.CleanDone, event.CleanFailed, event.FileSettled:
		return true
	default:
		return false
	}
}

func (r *report) about(tp api.TP, node api.NodeID) {
	r.topic, r.part, r.node = tp.Topic, tp.Partition, node
}

// known is what is remembered of a partition, nil if nothing has happened to it.
func (h *History) known(at place) *promise {
	for i := range h.parts {
		if h.parts[i].place == at {
			return &h.parts[i]
		}
	}
	return nil
}

func (h *History) part(at place) *promise {
	if p := h.known(at); p != nil {
		return p
	}
	h.parts = append(h.parts, promise{place: at})
	return &h.parts[len(h.parts)-1]
}

// reigns notes who leads under an epoch.
func (p *promise) reigns(r *report, e *event.Event) {
	now := reign{epoch: int32(e.A), leader: api.NodeID(e.To)}
	for _, old := range p.leaders {
		if old.epoch == now.epoch && old.leader != now.leader {
			r.add(OneLeaderAnEpoch, int64(now.epoch), int64(old.leader))
		}
	}
	if n := len(p.leaders); n > 0 && now.epoch < p.leaders[n-1].epoch {
		r.add(EpochsNeverFall, int64(p.leaders[n-1].epoch), int64(now.epoch))
	}
	p.leaders = append(p.leaders, now)
}

// acknowledged notes the batch that a client was told is written, if that is a promise.
func (p *promise) acknowledged(w *world.World, e *event.Event, anyAck bool, r *report) {
	counts := anyAck || slices.ContainsFunc(w.Producers, func(c *world.Producer) bool {
		return c.ID == e.Node && c.Client.Config.Acks == -1
	})
	rep := w.Clusters[p.cluster].LeaderReplica(p.tp.Topic, p.tp.Partition)
	if !counts || e.A < 0 || rep == nil {
		return
	}
	l := rep.Log
	switch b := batchAt(l, e.A); {
	case e.A < p.staleAcksTo && e.A >= l.HW: // a late response from before a legal loss
	case b != nil:
		p.acked = append(p.acked, p.remember(b))
	case p.damaged.has(w.Clusters[p.cluster].Partition(p.tp.Topic, p.tp.Partition).Leader):
	case e.A >= l.LogStart && e.A >= min(p.cleanedTo, l.EndOffset):
		r.add(AcknowledgedKept, e.A, l.EndOffset)
	}
}

// remember describes a batch. If a cleaner got there first, replicas may have it in any form.
func (p *promise) remember(b *record.Batch) seen {
	cleaned := b.BaseOffset < p.cleanedTo
	return seen{base: b.BaseOffset, last: b.LastOffset(), epoch: b.LeaderEpoch, crc: b.CRC,
		rewritten: cleaned, removed: cleaned}
}

// leader is the elected leader's replica, or nil unless it is running and knows of its election.
func (p *promise) leader(w *world.World) (api.NodeID, *broker.Replica) {
	in := &w.Clusters[p.cluster]
	rep := in.LeaderReplica(p.tp.Topic, p.tp.Partition)
	if rep == nil || rep.Role != broker.Leader {
		return 0, nil
	}
	id := in.Partition(p.tp.Topic, p.tp.Partition).Leader
	if !w.Broker(id).Up {
		return 0, nil
	}
	return id, rep
}

// look compares the leader's log with what was promised, and replicas with each other.
func (p *promise) look(w *world.World, r *report) {
	id, rep := p.leader(w)
	if w.Clusters[p.cluster].Partition(p.tp.Topic, p.tp.Partition) == nil {
		p.late = false // its topic was deleted
		return
	}
	if p.late = rep == nil; p.late {
		return
	}
	r.about(p.tp, id)
	l, all := rep.Log, p.falls
	p.watermark(rep, r)
	p.expiredTo = max(p.expiredTo, l.LogStart)
	ackedKept := r.compare(AcknowledgedKept, p.unexpired(p.acked), l, all)
	readKept := r.compare(ReadKept, p.unexpired(p.read), l, all)
	if !ackedKept || !readKept {
		p.acceptLoss(rep) // report each loss once
	}
	for p.upTo = max(p.upTo, l.LogStart); p.upTo < l.HW; {
		b := batchFrom(l, p.upTo)
		if b == nil || b.BaseOffset >= l.HW {
			p.upTo = l.HW
			break
		}
		p.read = append(p.read, p.remember(b))
		p.upTo = b.NextOffset()
	}
	p.equal(w, rep, r)
}

// watermark holds a leader to the high watermark that it had in the step before.
func (p *promise) watermark(leader *broker.Replica, r *report) {
	if hw := leader.Log.HW; hw < p.hw && !p.falls {
		r.add(HWNeverFalls, p.hw, hw)
	}
	p.hw, p.falls = leader.Log.HW, false
}

// recentBatches is how many batches are compared after a step without election or truncation.
const recentBatches = 8

// compare reports the newest promised batch that a leader's log lacks.
func (r *report) compare(name string, batches []seen, l *log.Log, all bool) (kept bool) {
	if !all {
		batches = batches[max(len(batches)-recentBatches, 0):]
	}
	for _, x := range slices.Backward(batches) {
		if x.missing(l) {
			r.add(name, x.base, l.EndOffset)
			return false
		}
	}
	return true
}

// missing tells that a log lacks a batch which retention has not deleted.
func (x *seen) missing(l *log.Log) bool { return x.last >= l.LogStart && !x.in(l) }

// equal compares the newest batches of the replicas below their high watermarks.
func (p *promise) equal(w *world.World, leader *broker.Replica, r *report) {
	for _, b := range w.Clusters[p.cluster].Brokers {
		f := b.Replica(p.tp.Topic, p.tp.Partition)
		if f == nil || !b.Up {
			continue
		}
		inSync := slices.Contains(leader.ISR, b.ID)
		if inSync {
			p.noteInSync(b.ID, f, leader)
		}
		end := min(f.Log.HW, leader.Log.HW)
		if f == leader || p.diverged.has(b.ID) && !inSync ||
			end <= max(f.Log.LogStart, leader.Log.LogStart) {
			continue
		}
		if !p.sameAt(end-1, f.Log, leader.Log) {
			r.node = b.ID
			r.add(EqualBelowHW, end-1, leader.Log.HW)
		}
	}
}

// sameAt tells whether a follower has what its leader has at a committed offset.
func (p *promise) sameAt(offset int64, follower, leader *log.Log) bool {
	if offset < p.cleanedTo {
		x := p.committedAt(offset)
		return x == nil || x.in(follower)
	}
	x, y := batchAt(follower, offset), batchAt(leader, offset)
	return x != nil && y != nil && x.CRC == y.CRC && x.LeaderEpoch == y.LeaderEpoch
}

// committedAt finds the committed batch that holds an offset, nil if there is none.
func (p *promise) committedAt(offset int64) *seen {
	i := sort.Search(len(p.read), func(i int) bool { return p.read[i].last >= offset })
	if i == len(p.read) || p.read[i].base > offset {
		return nil
	}
	return &p.read[i]
}

// batchFrom finds the batch that holds an offset or, in a gap, the next one.
func batchFrom(l *log.Log, offset int64) *record.Batch {
	if b := batchAt(l, offset); b != nil {
		return b
	}
	for i := max(l.SegmentIndex(offset), 0); i < len(l.Segments); i++ {
		s := &l.Segments[i]
		if n := s.Find(offset); n < len(s.Batches) {
			return &s.Batches[n]
		}
	}
	return nil
}

// batchAt finds the batch that holds an offset, nil if there is none.
func batchAt(l *log.Log, offset int64) *record.Batch {
	s := l.Holding(offset)
	if s == nil || offset >= l.EndOffset {
		return nil
	}
	n := s.Find(offset)
	if n == len(s.Batches) || s.Batches[n].BaseOffset > offset {
		return nil
	}
	return &s.Batches[n]
}
