package sim_test

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
)

// recount derives the counters of a randomSandbox from the records in the logs and the clients'
// results. It shares nothing with the simulator's audit, which compares offsets and leader epochs.
type recount struct {
	world.Counters
	groupRecount
	w *world.World
	// inconclusive is set if a log lost records within the step that wrote or read them, or
	// if a jump hid acknowledgements.
	inconclusive bool
	// events are those of the current step.
	events []event.Event

	clients map[api.NodeID]*clientResults
	// before holds the logs as they were after the previous step.
	logs, before map[clientPartition]*decodedLog
	// written are the records that were reported as written, until they are lost or expired.
	written map[recordID]place
	// sources has the cluster that each record was in before a failover. missed are those that
	// count as lost because that cluster has no leader.
	sources map[recordID]int
	missed  map[recordID]place
	// expired are the records that retention removed.
	expired map[recordID]place
	// compacted are the records that a cleaner removed.
	compacted map[api.TP]map[recordID][]recordAt
	// stored are the records that have been in any log.
	stored map[recordID]bool
	// damaged counts how often each record suffered each kind of damage.
	damaged map[damagedRecord]int
}

// damagedRecord is a record's ID at an offset. That of a skipped record is not compared.
type damagedRecord struct {
	kind   string
	tp     api.TP
	offset int64
	value  string
}

func (r *recount) damage(kind string, tp api.TP, offset int64, id recordID) {
	r.damaged[damagedRecord{kind, tp, offset, id.String()}]++
}

// recordID is record number n of a producer.
type recordID struct {
	producer string
	n        int64
}

type clientPartition struct {
	node api.NodeID
	tp   api.TP
}

// place is an offset in a cluster's partition, or a group's view of that partition.
type place struct {
	group   string
	cluster int
	tp      api.TP
	offset  int64
}

type clientResults struct {
	succeeded, failed, received int64
	// sentBefore counts the records of earlier processes, results the callbacks of this one.
	sentBefore, results int64
}

// recordAt is one write of a record.
type recordAt struct {
	id     recordID
	offset int64
	epoch  int32
}

type storedRecord struct {
	recordAt
	aborted bool
}

type decodedLog struct {
	start, end, highWatermark, lastStable int64

	epochs  []log.EpochEntry
	records []storedRecord
	has     map[recordID]bool
}

func (l *decodedLog) visibleTo(readCommitted bool) int64 {
	if readCommitted {
		return l.lastStable
	}
	return l.highWatermark
}

func (l *decodedLog) at(offset int64) (storedRecord, bool) {
	i := slices.IndexFunc(l.records, func(x storedRecord) bool { return x.offset == offset })
	if i < 0 {
		return storedRecord{}, false
	}
	return l.records[i], true
}

func newRecount(w *world.World) *recount {
	return &recount{w: w, groupRecount: newGroupRecount(), clients: map[api.NodeID]*clientResults{},
		logs: map[clientPartition]*decodedLog{}, written: map[recordID]place{},
		expired: map[recordID]place{}, compacted: map[api.TP]map[recordID][]recordAt{},
		stored: map[recordID]bool{}, damaged: map[damagedRecord]int{},
		sources: map[recordID]int{}, missed: map[recordID]place{}}
}

func (r *recount) client(id api.NodeID) *clientResults {
	if r.clients[id] == nil {
		r.clients[id] = &clientResults{}
	}
	return r.clients[id]
}

func (r *recount) step(step event.Step) {
	r.events, r.before = step.Events, maps.Clone(r.logs)
	for _, e := range step.Events {
		r.noteRemoval(e, api.TP{Topic: e.Topic, Partition: e.Part})
	}
	r.decodeLogs()
	var abandoned []batchItem
	for i, e := range step.Events {
		if r.inconclusive {
			return
		}
		tp := api.TP{Topic: e.Topic, Partition: e.Part}
		switch e.Kind {
		case event.ClientMade:
			if p := r.w.Producer(r.w.Name(e.Node)); p != nil {
				c := r.client(e.Node)
				c.sentBefore, c.results = p.Sent, 0
			}
		case event.SendDone:
			r.result(e, tp)
		case event.Appended:
			if e.Peer.IsClient() {
				r.appended(e, tp, r.logAt(i, e.Node, tp))
			}
		case event.MemberFetched:
			r.polled(e, tp, r.logAt(i, e.Peer, tp))
		case event.ConsumerRead:
			r.probed(e, tp, r.logAt(i, e.Peer, tp))
		case event.PositionReset:
			r.reset(e, tp, r.logAt(i, e.Peer, tp))
		case event.PartitionAssigned:
			r.assigned(e, tp)
		case event.PollChanged:
			switch e.Why {
			case why.ConsumerCrashed:
				abandoned = append(abandoned, r.ended(e.Node)...)
			case why.ConsumerClosed:
				r.process(e.Node, 0)
				delete(r.batches, e.Node)
			}
		case event.MirrorState, event.TopicDeleted:
			r.handOver(e, tp)
		}
	}
	if strings.HasPrefix(step.Cause.Line, "jump") {
		r.inconclusive = r.inconclusive || slices.ContainsFunc(r.w.Producers,
			func(p *world.Producer) bool { return p.Acked != r.client(p.ID).succeeded })
	}
	if !r.inconclusive {
		r.findLosses()
		r.finishGroups(abandoned)
	}
}

// handOver follows who has to keep the written records: after a failover the destination, and
// nobody once their topic is deleted.
func (r *recount) handOver(e event.Event, tp api.TP) {
	for id, at := range r.written {
		switch {
		case !r.stored[id]:
		case e.Kind == event.TopicDeleted:
			if at.tp.Topic == e.Topic && at.cluster == e.Node.Cluster() {
				delete(r.written, id)
			}
		case at.tp == tp && e.From != e.To && mirror.State(e.To) == mirror.Stopped:
			if at.cluster != e.Peer.Cluster() {
				r.sources[id] = at.cluster
			}
			at.cluster = e.Peer.Cluster()
			r.written[id] = at
		}
	}
}

func (r *recount) result(e event.Event, tp api.TP) {
	c, p := r.client(e.Node), r.w.Producer(r.w.Name(e.Node))
	c.results++
	if e.Code != errcode.None {
		c.failed++
		return
	}
	c.succeeded++
	if p.Client.Config.Acks != 0 {
		r.Acknowledged++
	}
	done := eventview.SendDone(&e)
	r.written[recordID{p.Client.Name, c.sentBefore + done.Send}] = place{cluster: p.Cluster,
		tp: tp, offset: done.Offset}
}

// logAt returns a broker's log as event number i of the step found it. If it has since lost records
// and had changed before, they are unknown.
func (r *recount) logAt(i int, broker api.NodeID, tp api.TP) *decodedLog {
	happens := func(events []event.Event, kinds ...event.Kind) bool {
		return slices.ContainsFunc(events, func(e event.Event) bool {
			return e.Node == broker && e.Topic == tp.Topic && e.Part == tp.Partition &&
				slices.Contains(kinds, e.Kind)
		})
	}
	removals := []event.Kind{event.Truncated, event.LogStartMoved, event.RecordRemoved}
	changes := append(removals, event.Appended, event.Fetched, event.HighWatermarkMoved)
	before := r.before[clientPartition{broker, tp}]
	switch {
	case r.w.Topics()[tp.Topic].Internal():
	case !happens(r.events[i+1:], removals...) &&
		r.w.Broker(broker).Replica(tp.Topic, tp.Partition) != nil:
		return r.log(broker, tp)
	case before != nil && !happens(r.events[:i+1], changes...):
		return before
	default:
		r.inconclusive = true
	}
	return &decodedLog{}
}

// covers reports whether a log has a record, or had it before it was compacted. A replica that
// copied a compacted log can lack the record's whole epoch. After a failover, another record can
// have the same offset and epoch.
func (l *decodedLog) covers(x recordAt) bool {
	if y, taken := l.at(x.offset); taken && y.id != x.id {
		return false
	}
	epochs := log.EpochCache{Entries: l.epochs}
	epoch, _ := epochs.EpochAt(x.offset)
	latest, _ := epochs.Latest()
	if epoch < x.epoch && x.epoch < latest.Epoch {
		_, taken := l.at(x.offset)
		return x.offset < l.end && !taken
	}
	return x.offset < l.end && epoch == x.epoch
}

func (r *recount) appended(e event.Event, tp api.TP, l *decodedLog) {
	records := l.records
	for i, x := range records {
		if x.offset < e.From || x.offset > e.To {
			continue
		}
		var earlier []recordID
		for _, y := range records[:i] {
			earlier = append(earlier, y.id)
		}
		for id, where := range r.expired {
			if where.tp == tp && where.offset < l.start {
				earlier = append(earlier, id)
			}
		}
		for id, writes := range r.compacted[tp] {
			if slices.ContainsFunc(writes,
				func(y recordAt) bool { return y.offset < x.offset && l.covers(y) }) {
				earlier = append(earlier, id)
			}
		}
		sentLater := func(y recordID) bool { return y.producer == x.id.producer && y.n > x.id.n }
		if slices.Contains(earlier, x.id) {
			r.Duplicated++
			r.damage("duplicated", tp, x.offset, x.id)
		} else if slices.ContainsFunc(earlier, sentLater) {
			r.Reordered++
			r.damage("reordered", tp, x.offset, x.id)
		}
	}
}

// noteRemoval notes what retention or a cleaner has taken from a replica.
func (r *recount) noteRemoval(e event.Event, tp api.TP) {
	key := clientPartition{e.Node, tp}
	before := r.before[key]
	switch {
	case before == nil:
	case e.Kind == event.RecordRemoved:
		delete(r.logs, key)
		if x, found := before.at(e.From); found {
			if r.compacted[tp] == nil {
				r.compacted[tp] = map[recordID][]recordAt{}
			}
			r.compacted[tp][x.id] = append(r.compacted[tp][x.id], x.recordAt)
		}
	case e.Kind == event.LogStartMoved:
		for _, x := range before.records {
			if first, known := r.expired[x.id]; x.offset < e.To &&
				(!known || x.offset < first.offset) {
				r.expired[x.id] = place{tp: tp, offset: x.offset}
			}
		}
	}
}

func (r *recount) decodeLogs() {
	for b := range r.w.AllBrokers() {
		for _, replica := range b.Replicas {
			if !r.w.Topics()[replica.Topic].Internal() {
				r.log(b.ID, replica.TP())
			}
		}
	}
}

// returnToSource makes a record's source keep it again, if that serves it. It reports whether the
// source has a leader, and whether it has the record.
func (r *recount) returnToSource(id recordID, at place) (isLed, isServed bool) {
	at.cluster = r.sources[id]
	leader, _ := r.w.ActiveLeader(at.cluster, at.tp)
	if leader == 0 || !r.log(leader, at.tp).has[id] {
		return leader != 0, false
	}
	r.written[id] = at
	delete(r.sources, id)
	return true, true
}

func (r *recount) findLosses() {
	for id, at := range r.missed {
		isLed, isServed := r.returnToSource(id, at)
		if isServed {
			r.Lost--
			r.damaged[damagedRecord{"lost", at.tp, at.offset, id.String()}]--
		}
		if isLed {
			delete(r.missed, id)
		}
	}
	for id, acked := range r.written {
		gone, expired := r.expired[id]
		missing, start := !r.stored[id], int64(0)
		if leader, _ := r.w.ActiveLeader(acked.cluster, acked.tp); leader != 0 {
			l := r.log(leader, acked.tp)
			start = l.start
			missing = !l.has[id] && !slices.ContainsFunc(r.compacted[acked.tp][id], l.covers)
			if !missing {
				delete(r.sources, id)
			}
		}
		if expired && gone.offset < start && (missing || acked.offset < start) {
			delete(r.written, id)
		} else if missing && !r.onItsWay(id) {
			if _, hasFailedOver := r.sources[id]; hasFailedOver {
				isLed, isServed := r.returnToSource(id, acked)
				if isServed {
					continue
				} else if !isLed {
					r.missed[id] = acked
				}
			}
			r.Lost++
			r.damage("lost", acked.tp, acked.offset, id)
			delete(r.written, id)
		}
	}
}

// onItsWay reports whether a request with acks=0 still carries a record.
func (r *recount) onItsWay(id recordID) bool {
	wanted := func(x storedRecord) bool { return x.id == id }
	for _, m := range r.w.Net.Messages {
		for _, part := range m.Request.Parts {
			if m.Request.Kind == api.Produce && m.Request.Acks == 0 &&
				slices.ContainsFunc(decode(&part.Data), wanted) {
				return true
			}
		}
	}
	return false
}

// log decodes a replica, or returns the earlier result if it has not changed.
func (r *recount) log(broker api.NodeID, tp api.TP) *decodedLog {
	replica, key := r.w.Broker(broker).Replica(tp.Topic, tp.Partition), clientPartition{broker, tp}
	l, d := replica.Log, r.logs[key]
	if d == nil || d.start != l.LogStart || d.end != l.EndOffset ||
		!slices.Equal(d.epochs, l.Epochs.Entries) {
		d = decodeLog(l)
		maps.Copy(r.stored, d.has)
		r.logs[key] = d
	}
	if d.highWatermark != l.HW || d.lastStable != l.LastStableOffset() {
		moved := *d
		moved.highWatermark, moved.lastStable = l.HW, l.LastStableOffset()
		d, r.logs[key] = &moved, &moved
	}
	return d
}

func decodeLog(l *log.Log) *decodedLog {
	d := &decodedLog{start: l.LogStart, end: l.EndOffset, epochs: slices.Clone(l.Epochs.Entries),
		has: map[recordID]bool{}}
	open := map[int64][]int{} // by producer ID, the records of its open transaction
	for _, segment := range l.Segments {
		for _, b := range segment.Batches {
			if marker, err := record.ParseControl(b); b.Control() && err == nil {
				for _, i := range open[b.ProducerID] {
					d.records[i].aborted = marker.Type == record.ControlAbort
				}
				delete(open, b.ProducerID)
				continue
			}
			for _, x := range decode(&b) {
				if x.offset < l.LogStart {
					continue
				}
				if b.Transactional() {
					open[b.ProducerID] = append(open[b.ProducerID], len(d.records))
				}
				d.records, d.has[x.id] = append(d.records, x), true
			}
		}
	}
	return d
}

func recordIDOf(key, value []byte) recordID {
	n, err := strconv.ParseInt(string(value[1:]), 10, 64)
	if err != nil {
		panic(err)
	}
	if key[0] == 'k' || key[0] == 'h' {
		return recordID{"p", n}
	}
	return recordID{string(key[:1]), n}
}

func decode(b *record.Batch) (out []storedRecord) {
	records, err := b.Records()
	if err != nil {
		panic(err)
	}
	for _, x := range records {
		id := recordIDOf(x.Key, x.Value)
		out = append(out, storedRecord{recordAt: recordAt{id, x.Offset, b.LeaderEpoch}})
	}
	return out
}
