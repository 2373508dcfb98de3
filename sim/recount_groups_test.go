package sim_test

import (
	"maps"
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/observe"
	"highwater/sim/world"
)

// groupPartition is a partition as one group reads it, in whichever cluster.
type groupPartition struct {
	group string
	tp    api.TP
}

// groupRecords is what a group has done with a partition's records.
type groupRecords struct {
	// The records below origin in the log that it first found precede the group.
	origin int64
	first  *decodedLog
	// done are the records that were processed or counted as skipped, and offsets their offsets.
	received, done map[recordAt]bool
	offsets        map[int64]bool
}

// batchItem is an offset that a member has fetched. Without a record for the application, it is
// done when the records before it are.
type batchItem struct {
	groupPartition
	recordAt
	cluster  int
	isRecord bool
}

// firstTopic is the topic that a group was first assigned.
type firstTopic struct{ topic, partitions int32 }

// groupRecount is the consumers' part of a recount.
type groupRecount struct {
	groups    map[groupPartition]*groupRecords
	first     map[string]firstTopic
	positions map[clientPartition]int64
	// lastCommit holds a committed offset until the group starts without one.
	lastCommit map[place]int64
	// setByHand holds an offset that no card shows, because no member has had its partition.
	setByHand map[place]int64
	// batches hold what each member has fetched and not finished, as of its last known Batch.
	batches map[api.NodeID][]batchItem
	members map[api.NodeID]world.Member
	// served has the responses with records that each member has got, the latest first.
	served map[clientPartition][]servedPart
}

// servedPart is a partition's share of a Fetch response, which a member may poll much later.
type servedPart struct {
	broker api.NodeID
	// The log has its records, of which those that a read_committed member must drop are aborted.
	decodedLog
}

func newGroupRecount() groupRecount {
	return groupRecount{groups: map[groupPartition]*groupRecords{}, first: map[string]firstTopic{},
		positions: map[clientPartition]int64{}, lastCommit: map[place]int64{},
		setByHand: map[place]int64{}, served: map[clientPartition][]servedPart{},
		batches: map[api.NodeID][]batchItem{}, members: map[api.NodeID]world.Member{}}
}

func (r *recount) assigned(e event.Event, tp api.TP) {
	delete(r.positions, clientPartition{e.Node, tp})
	if _, known := r.first[e.Group]; !known {
		topics := r.w.Clusters[r.w.ClusterOf(e.Node)].Image().Topics
		r.first[e.Group] = firstTopic{tp.Topic, int32(len(topics[tp.Topic].Parts))}
	}
}

// begin notes that a group was given an offset to read from.
func (r *recount) begin(at groupPartition, offset int64, l *decodedLog) *groupRecords {
	g := r.groups[at]
	if g == nil {
		g = &groupRecords{origin: offset, first: l, received: map[recordAt]bool{},
			done: map[recordAt]bool{}, offsets: map[int64]bool{}}
		r.groups[at] = g
		first, subscribed := r.first[at.group]
		if subscribed && (at.tp.Topic > first.topic || at.tp.Partition >= first.partitions) {
			g.origin = 0
		}
	}
	g.origin = min(g.origin, offset)
	return g
}

func (r *recount) inBatch(at groupPartition, is func(recordAt) bool) bool {
	for _, batch := range r.batches {
		if slices.ContainsFunc(batch,
			func(x batchItem) bool { return x.groupPartition == at && is(x.recordAt) }) {
			return true
		}
	}
	return false
}

func (r *recount) skip(at groupPartition, offset int64) {
	r.Skipped++
	r.damage("skipped", at.tp, offset, recordID{})
}

// reach counts what lies before a position and was not processed: deleted offsets, and records.
func (r *recount) reach(at groupPartition, position int64, l *decodedLog, readCommitted bool) {
	g := r.begin(at, position, l)
	end := min(position, max(l.visibleTo(readCommitted), l.start))
	for offset := g.origin; offset < min(end, l.start); offset++ {
		if !g.offsets[offset] &&
			!r.inBatch(at, func(x recordAt) bool { return x.offset == offset }) {
			g.offsets[offset] = true
			r.skip(at, offset)
		}
	}
	for _, x := range l.records {
		if x.offset >= end || g.done[x.recordAt] ||
			x.offset < g.origin && (x.offset < g.first.start || g.first.covers(x.recordAt)) ||
			r.inBatch(at, func(y recordAt) bool { return y == x.recordAt }) {
			continue
		}
		if slices.Contains(r.compacted[at.tp][x.id], x.recordAt) && (g.offsets[x.offset] ||
			r.inBatch(at, func(y recordAt) bool { return y.offset == x.offset })) {
			continue // the group read past it on a replica that had compacted it
		}
		g.done[x.recordAt], g.offsets[x.offset] = true, true
		if !readCommitted || !x.aborted {
			r.skip(at, x.offset)
		}
	}
	for offset := max(g.origin, l.start); offset < end; offset++ { // markers and gaps
		if !g.offsets[offset] &&
			!r.inBatch(at, func(x recordAt) bool { return x.offset == offset }) {
			g.offsets[offset] = true
		}
	}
}

func (r *recount) readsCommitted(id api.NodeID) bool {
	m := r.w.MemberByID(id)
	return m != nil && m.Config.ReadCommitted
}

// overhear notes the records in a Fetch response that reaches a member.
func (r *recount) overhear(h observe.Happening, _ *world.World) {
	m := h.Message
	if m == nil || !m.OfConsumer() || !m.Answer || m.Request.Kind != api.Fetch ||
		m.Lost != why.None {
		return
	}
	for i, part := range m.Response.Body.(*api.FetchResponse).Parts {
		got := servedPart{broker: m.From}
		got.start = m.Request.Body.(*api.FetchRequest).Parts[i].Offset
		visible := consumer.Visible(part.Batches, part.Aborted)
		for _, b := range part.Batches {
			got.end = b.NextOffset()
			if b.Control() {
				continue
			}
			for _, x := range decode(&b) {
				x.aborted = !slices.ContainsFunc(visible,
					func(v record.Batch) bool { return v.BaseOffset == b.BaseOffset })
				got.records = append(got.records, x)
			}
		}
		if got.end > got.start {
			key := clientPartition{m.To, part.TP}
			r.served[key] = slices.Insert(r.served[key], 0, got)
		}
	}
}

// polled takes a member's records from the response that brought them. Only a log that still has
// them says what lies before them.
func (r *recount) polled(e event.Event, tp api.TP, l *decodedLog) {
	served := r.served[clientPartition{e.Node, tp}]
	got := &served[slices.IndexFunc(served, func(p servedPart) bool {
		return p.broker == e.Peer && p.start <= e.From && e.To <= p.end
	})].decodedLog
	isGone := func(x storedRecord) bool {
		return e.From <= x.offset && x.offset < e.To && !l.covers(x.recordAt)
	}
	if l.start <= e.From && e.To <= l.end && !slices.ContainsFunc(got.records, isGone) {
		r.reach(groupPartition{e.Group, tp}, e.From, l, r.readsCommitted(e.Node))
	}
	r.read(e, tp, got)
}

// probed is the read of consume, which takes its records from the log.
func (r *recount) probed(e event.Event, tp api.TP, l *decodedLog) {
	if e.From < e.To || !r.refusedIn(e.Node) {
		r.reach(groupPartition{e.Group, tp}, e.From, l, false)
		r.read(e, tp, l)
	}
}

func (r *recount) read(e event.Event, tp api.TP, l *decodedLog) {
	at := groupPartition{e.Group, tp}
	g := r.begin(at, e.From, l)
	for offset := e.From; offset < e.To; offset++ {
		item := batchItem{groupPartition: at, recordAt: recordAt{offset: offset},
			cluster: e.Peer.Cluster()}
		if x, found := l.at(offset); found {
			item.recordAt, item.isRecord = x.recordAt, e.Kind == event.ConsumerRead || !x.aborted
		}
		r.batches[e.Node] = append(r.batches[e.Node], item)
		if !item.isRecord {
			continue
		}
		r.client(e.Node).received++
		if g.received[item.recordAt] {
			r.Reread++
			r.damage("reread", tp, offset, item.id)
		}
		g.received[item.recordAt] = true
	}
	r.positions[clientPartition{e.Node, tp}] = e.To
}

func (r *recount) refusedIn(consumer api.NodeID) bool {
	return slices.ContainsFunc(r.events, func(e event.Event) bool {
		return e.Kind == event.MetadataRefused && e.Node == consumer
	})
}

func (r *recount) reset(e event.Event, tp api.TP, l *decodedLog) {
	at := groupPartition{e.Group, tp}
	key := place{group: e.Group, cluster: e.Peer.Cluster(), tp: tp}
	if from, expired := r.lastCommit[key]; expired && e.Why == why.NoCommittedOffset {
		r.begin(at, from, l)
		delete(r.lastCommit, key)
	}
	if e.Why == why.PositionOutOfRange {
		r.begin(at, e.From, l)
	}
	r.reach(at, e.To, l, r.readsCommitted(e.Node))
	r.positions[clientPartition{e.Node, tp}] = e.To
}

// unfinished returns the items of a member's batches that are not done, given how many of the last
// records it has not processed.
func unfinished(batch []batchItem, records int64) []batchItem {
	i := len(batch)
	for records > 0 {
		i--
		if batch[i].isRecord {
			records--
		}
	}
	return batch[i:]
}

// recordsLeft is how many records of its batch a member has not processed by now.
func (r *recount) recordsLeft(m *world.Member) (n int64) {
	b := m.Batch
	for i := range b.Records {
		if b.Start+(b.End-b.Start)/api.Time(b.Records)*api.Time(i+1) > r.w.Now {
			n++
		}
	}
	return n
}

// process marks a consumer's items as done, except for its last records. It returns the rest.
func (r *recount) process(id api.NodeID, recordsLeft int64) []batchItem {
	batch := r.batches[id]
	left := unfinished(batch, recordsLeft)
	for _, x := range batch[:len(batch)-len(left)] {
		g := r.groups[x.groupPartition]
		g.done[x.recordAt], g.offsets[x.offset] = true, true
	}
	r.batches[id] = left
	return left
}

// ended takes the unprocessed records from a member whose process has ended.
func (r *recount) ended(id api.NodeID) []batchItem {
	before := r.members[id]
	left := r.process(id, r.recordsLeft(&before))
	delete(r.batches, id)
	return left
}

// finishGroups ends a step, in which members have abandoned some items.
func (r *recount) finishGroups(abandoned []batchItem) {
	for _, id := range slices.Collect(maps.Keys(r.batches)) {
		var left int64
		if m := r.w.MemberByID(id); m != nil {
			left = r.recordsLeft(m)
		}
		r.process(id, left)
	}
	for _, x := range abandoned {
		g := r.groups[x.groupPartition]
		if x.offset >= r.w.Group(x.cluster, x.group).Offset(x.tp).Committed {
			continue
		}
		g.offsets[x.offset] = true
		if x.isRecord && !g.done[x.recordAt] &&
			!r.inBatch(x.groupPartition, func(y recordAt) bool { return y == x.recordAt }) {
			g.done[x.recordAt] = true
			r.skip(x.groupPartition, x.offset)
		}
	}
	for _, m := range r.w.Members {
		r.members[m.ID] = m
		for _, p := range m.Owned {
			r.checkPosition(&m, p)
		}
	}
	r.followResets()
	for _, g := range r.w.DescribeGroups() {
		for _, p := range g.Partitions {
			if p.Committed >= 0 {
				delete(r.setByHand, place{group: g.Name, cluster: g.Cluster, tp: p.TP})
				r.lastCommit[place{group: g.Name, cluster: g.Cluster, tp: p.TP}] = p.Committed
			}
		}
	}
}

// followResets remembers an offset that expires before any member has used it.
func (r *recount) followResets() {
	for _, e := range r.events {
		key := place{group: e.Group, cluster: e.Node.Cluster(),
			tp: api.TP{Topic: e.Topic, Partition: e.Part}}
		switch offset, known := r.setByHand[key]; {
		case e.Kind == event.GroupOffset:
			r.setByHand[key] = e.To
		case e.Kind == event.OffsetExpired && known:
			r.lastCommit[key] = offset
			delete(r.setByHand, key)
		}
	}
}

// checkPosition covers positions that no event shows, such as a committed offset at the log's end.
func (r *recount) checkPosition(m *world.Member, p world.Position) {
	tp := m.TP(p.Partition)
	id, leader := r.w.ActiveLeader(m.Cluster, tp)
	if leader == nil || p.Epoch > leader.LeaderEpoch || !p.IsValid() {
		return
	}
	l := r.log(id, tp)
	_, reason := m.Config.Validate(&p, leader.Log)
	if reason == why.None && l.start <= p.Offset && p.Offset <= l.end {
		r.reach(groupPartition{m.Group, tp}, p.Offset, l, m.Config.ReadCommitted)
	}
}

// unprocessed counts the records in the members' batches that a row's lag leaves out.
func (r *recount) unprocessed(g *world.GroupDescription, row world.GroupPartition) (n int64) {
	counted := row.Committed
	if counted < 0 {
		counted = row.Position
	}
	for _, batch := range r.batches {
		for _, x := range batch {
			if x.isRecord && x.groupPartition == (groupPartition{g.Name, row.TP}) &&
				x.cluster == g.Cluster && x.offset < counted {
				n++
			}
		}
	}
	return n
}
