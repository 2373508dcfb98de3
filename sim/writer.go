package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/sim/world"
)

// The producers of a MirrorMaker, by what they write. Each counts from the id of the process.
const (
	copies api.NodeID = iota + 1
	sourceOffsets
	syncs
	checkpoints
)

// awaited stands for the offset of a record whose send has had no result yet.
const awaited = -1

// forEver stands for Long.MAX_VALUE ms. It is a hundred years.
const forEver = "3153600000000"

// writes tells which producer writes the records of a request.
func writes(c *mirrormaker.Config, b *mirrormaker.Produce) api.NodeID {
	switch {
	case b.TransactionalID != "" || len(b.Records) == 0:
		return copies
	case b.Records[0].Topic == c.OffsetsTopic():
		return sourceOffsets
	case b.Records[0].Topic == c.SyncsTopic():
		return syncs
	case b.Records[0].Topic == c.CheckpointsTopic():
		return checkpoints
	}
	return copies
}

// write hands records to a producer, in a transaction if they are to be one.
func (s *step) write(m *world.MirrorMaker, e *world.Errand) {
	e.At, e.Client = api.Never, m.ID+copies
	if b, ok := e.Body.(*mirrormaker.InitTransactions); ok {
		// A task that was replaced while it waited for its epoch loses its producer here.
		isEarlier := func(other *world.Errand) bool { return other.ID < e.ID }
		if old := s.errandOf(e.Client, isEarlier); old != nil {
			s.answer(m, old)
		}
		s.findCoordinator(metadata.TransactionState, b.TransactionalID)
		id := s.makersProducer(m, copies, metadata.Setting{Key: "transactional.id",
			Value: b.TransactionalID})
		s.warm(id, s.home().Image().TopicIndex(metadata.TransactionState))
		s.makerCalls(id, "init")
		return
	}
	b := e.Body.(*mirrormaker.Produce)
	e.Offsets = slices.Repeat([]int64{mirrormaker.NotWritten}, len(b.Records))
	if len(b.Records) == 0 || m.Worker.Abandons(e.ID) {
		e.Answer, e.Back, e.At = &mirrormaker.Produced{Offsets: e.Offsets}, true, s.w.Now
		return
	}
	id := m.ID + writes(&m.Worker.Config, b)
	if p := m.Client(id); p == nil || p.Client.Closed {
		s.makersProducer(m, id-m.ID)
	}
	e.Client, e.First = id, int64(m.Client(id).Client.NextSend)
	if b.TransactionalID != "" {
		s.makerCalls(id, "begin")
	}
	for i, r := range b.Records {
		if m.Worker.Abandons(e.ID) { // the producer itself has refused the last one
			break
		}
		e.Offsets[i], e.Back = awaited, false
		tp := api.TP{Topic: s.home().Image().TopicIndex(r.Topic), Partition: r.Number}
		s.warm(id, tp.Topic)
		s.call(id, tp, record.Record{Timestamp: r.Timestamp, Key: r.Key, Value: r.Value})
	}
	e.OwesCommit = b.TransactionalID != ""
	s.commitForMaker(id)
	s.answerIfSettled(m, e)
}

// commitForMaker commits a task's transaction once its sends have returned. A task is one thread,
// and a send blocks, for example, until its producer has heard of a new partition.
func (s *step) commitForMaker(id api.NodeID) {
	if !id.IsMaker() || len(s.client(id).Client.Calls) > 0 {
		return
	}
	e := s.errandOf(id, func(e *world.Errand) bool { return e.OwesCommit })
	if e == nil {
		return
	}
	e.OwesCommit = false
	if !s.w.MakerOf(id).Worker.Abandons(e.ID) {
		s.makerCalls(id, "commit")
	}
}

// makersProducer makes a producer as Connect does: patient, in order, and idempotent only if it is
// transactional.
func (s *step) makersProducer(m *world.MirrorMaker, which api.NodeID,
	settings ...metadata.Setting) api.NodeID {
	id := m.ID + which
	if len(settings) == 0 {
		settings = []metadata.Setting{{Key: "enable.idempotence", Value: "false"}}
	}
	if which == copies || which == checkpoints { // Connect makes the producers of its tasks
		settings = append(settings,
			metadata.Setting{Key: "compression.type", Value: m.Worker.Config.Compression.String()},
			metadata.Setting{Key: "max.request.size", Value: itoa(m.Worker.Config.MaxRequestSize)})
	}
	config, err := clientConfig(append(settings,
		metadata.Setting{Key: "delivery.timeout.ms", Value: "2147483647"},
		metadata.Setting{Key: "max.block.ms", Value: forEver},
		metadata.Setting{Key: "max.in.flight.requests.per.connection", Value: "1"},
		metadata.Setting{Key: "highwater.jitter", Value: "false"}))
	if err != nil {
		panic(err) // the settings above are legal
	}
	p := world.Producer{ID: id, Cluster: s.at,
		Client: producer.New(m.Name, config, s.w.Rand.Next())}
	if old := m.Client(id); old != nil {
		*old = p
	} else {
		m.Clients = append(m.Clients, p)
	}
	return id
}

// makerCalls is a transactional call that a MirrorMaker makes.
func (s *step) makerCalls(id api.NodeID, how string) {
	_, e := txnCalls[how](&s.client(id).Client, s.w.Now)
	s.apply(id, e)
	s.clientActs(id)
}

// errandOf finds what a producer of a MirrorMaker works on, nil if that is none.
func (s *step) errandOf(id api.NodeID, is func(*world.Errand) bool) *world.Errand {
	i := s.w.MakerIndex(id)
	if i < 0 {
		return nil
	}
	m := s.w.EditMaker(i)
	for j := range m.Errands {
		if e := &m.Errands[j]; e.Client == id && !e.Back && is(e) {
			return e
		}
	}
	return nil
}

// makerWrote notes where a record of a MirrorMaker has got to, or that it was refused for good.
func (s *step) makerWrote(id api.NodeID, o *producer.Outcome) {
	e := s.errandOf(id, func(e *world.Errand) bool {
		i := int64(o.Send) - e.First
		return 0 <= i && i < int64(len(e.Offsets)) && e.Offsets[i] == awaited
	})
	if e == nil {
		return
	}
	m, i := s.w.EditMaker(s.w.MakerIndex(id)), int(int64(o.Send)-e.First)
	e.Offsets[i] = o.Offset
	if !o.Ok() {
		e.Offsets[i] = mirrormaker.NotWritten
		refusal := event.Event{Topic: o.TP.Topic, Part: o.TP.Partition, Code: o.Code, Why: o.Why}
		eventview.NoRoomFields{Bytes: o.Bytes}.Put(&refusal)
		s.failTask(m, e, i, refusal)
	}
	s.answerIfSettled(m, e)
}

// makerCalled goes on when a transaction has been committed or refused, or the producer has its
// epoch.
func (s *step) makerCalled(id api.NodeID, o *producer.TxnOutcome) {
	if !id.IsMaker() || o.Op == producer.AbortTransaction {
		return
	}
	e := s.errandOf(id, func(*world.Errand) bool { return true })
	if e == nil {
		return
	}
	m := s.w.EditMaker(s.w.MakerIndex(id))
	switch {
	case !o.Ok():
		s.failTask(m, e, -1, event.Event{Topic: -1, Code: o.Code, Why: o.Why})
		s.answerIfSettled(m, e)
	case o.Op != producer.BeginTransaction:
		s.answer(m, e)
	}
}

// failTask tells a MirrorMaker that a record of an errand, or with -1 its transaction, was refused.
func (s *step) failTask(m *world.MirrorMaker, e *world.Errand, record int, refusal event.Event) {
	if !m.Worker.Fail(e.ID, record, eventview.Exception(refusal.Code, refusal.Why)) {
		return
	}
	refusal.Node, refusal.From = m.ID, -1
	fields := eventview.TaskFailedFields{OfCheckpoints: e.Client == m.ID+checkpoints}
	if record >= 0 && !fields.OfCheckpoints {
		r, config := &e.Body.(*mirrormaker.Produce).Records[record], &m.Worker.Config
		if r.Topic != config.OffsetsTopic() {
			refusal.From = r.Offset
		}
		original := config.Original(r.Topic)
		fields.SourceTopic = int64(s.place(m, mirrormaker.Source, original))
		fields.HasStaleConfigs = m.Worker.HasStaleConfigs(original)
	}
	refusal.To = refusal.From
	s.emit(fields.Event(refusal))
}

// answerIfSettled answers an errand whose sends all have their results, unless it waits for the end
// of its transaction.
func (s *step) answerIfSettled(m *world.MirrorMaker, e *world.Errand) {
	client := &m.Client(e.Client).Client
	isTransaction := client.Config.TransactionalID != ""
	awaitsCommit := isTransaction && (client.InTxnCall() || !m.Worker.Abandons(e.ID))
	if e.Back || awaitsCommit || slices.Contains(e.Offsets, awaited) {
		return
	}
	if isTransaction {
		e.Offsets = slices.Repeat([]int64{mirrormaker.NotWritten}, len(e.Offsets))
	}
	s.answer(m, e)
}

func (s *step) answer(m *world.MirrorMaker, e *world.Errand) {
	e.Answer, e.Back, e.At = &mirrormaker.Produced{Offsets: e.Offsets}, true, s.w.Now
	s.alarm(m.ID)
}

// abortLeftovers ends the transaction of a task that has not committed it, as closing its producer
// does.
func (s *step) abortLeftovers(m *world.MirrorMaker, done *world.Errand) {
	p := m.Client(done.Client)
	if p == nil || p.Client.InTxnCall() {
		return
	}
	if state := p.Client.Txn.State; state == producer.InTransaction ||
		state == producer.AbortableError {
		s.makerCalls(done.Client, "abort")
	}
}

// tellDone tells what a MirrorMaker has written, when it knows that.
func (s *step) tellDone(m *world.MirrorMaker, e *world.Errand) {
	b, ok := e.Body.(*mirrormaker.Produce)
	if !ok {
		return
	}
	c := &m.Worker.Config
	for i, r := range b.Records {
		if e.Offsets[i] == mirrormaker.NotWritten {
			continue
		}
		switch r.Topic {
		case c.OffsetsTopic():
		case c.SyncsTopic():
			if x, err := mirrormaker.DecodeSync(r.Key, r.Value); err == nil {
				s.emit(event.Event{Kind: event.Synced, Node: m.ID, From: x.Upstream,
					Topic: s.place(m, mirrormaker.Source, x.Topic), Part: x.Number,
					To: x.Downstream})
			}
		case c.CheckpointsTopic():
			if x, err := mirrormaker.DecodeCheckpoint(r.Key, r.Value); err == nil {
				s.emit(event.Event{Kind: event.Translated, Node: m.ID, Group: x.Group,
					Topic: s.place(m, mirrormaker.Target, x.Topic), Part: x.Number,
					From: x.Upstream, To: x.Downstream})
				s.reportTranslation(m, &x)
			}
		default:
			s.tellCopied(m, &r, e.Offsets[i])
			if i == 0 || r.Partition != b.Records[i-1].Partition {
				s.reportSkipped(m, &r)
			}
		}
	}
}

// place is the number in the world of a topic at one end of a MirrorMaker.
func (s *step) place(m *world.MirrorMaker, side mirrormaker.Side, topic string) int32 {
	i := s.w.Clusters[m.Ends[side]].Image().TopicIndex(topic)
	if i >= 0 && m.Worker.Config.Remote(topic) == topic { // both ends have a topic of this name
		return i
	}
	return s.home().Image().Place(topic)
}

// tellCopied tells of a copied record, together with those before it.
func (s *step) tellCopied(m *world.MirrorMaker, r *mirrormaker.Record, offset int64) {
	x := event.Event{Kind: event.Copied, Node: m.ID, Part: r.Number,
		Topic: s.place(m, mirrormaker.Target, r.Topic),
		From:  offset, To: offset, A: r.Offset, B: r.Offset,
		C: int64(s.place(m, mirrormaker.Source, m.Worker.Config.Original(r.Topic)))}
	if n := len(s.events); n > 0 {
		last := &s.events[n-1]
		if last.Kind == x.Kind && last.Node == x.Node && last.Topic == x.Topic &&
			last.Part == x.Part && last.To+1 == offset {
			last.To, last.B = offset, r.Offset
			s.observer.Emitted(&x)
			return
		}
	}
	s.emit(x)
}
