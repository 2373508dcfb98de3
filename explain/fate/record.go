package fate

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// ID is the call of send that a record comes from.
type ID = world.SendCall

// Record is one record, as some node has it. Its key and value are whole.
type Record struct {
	subject.Record
	ID                  ID
	Tombstone, LacksKey bool
	// Marker is the type of a control record, such as COMMIT.
	Marker    string
	Timestamp int64
}

// TP is its partition, whose number is -1 until its producer has chosen one.
func (r *Record) TP() api.TP {
	return api.TP{Topic: r.Partition.Topic, Partition: r.Partition.Index}
}

// Text is a record as a reader names it: alice=100, or alice=null for a tombstone.
func (r *Record) Text() string {
	if r.Tombstone {
		return r.Key + "=null"
	}
	return r.Key + "=" + r.Value
}

// Walker reads records with their IDs, in any world up to the one that it was made for.
type Walker struct {
	world.Origins
	// texts keeps one copy of each long key or value, however often that is read.
	texts map[string]string
}

// NewWalker takes time in proportion to the batches that were written.
func NewWalker(last *world.World) *Walker {
	return &Walker{Origins: last.Origins(), texts: map[string]string{}}
}

func (k *Walker) text(bytes []byte) string {
	const longFrom = 64
	if len(bytes) < longFrom {
		return string(bytes)
	}
	text, isKnown := k.texts[string(bytes)]
	if !isKnown {
		text = string(bytes)
		k.texts[text] = text
	}
	return text
}

// unwritten is a record that has no offset yet.
func (k *Walker) unwritten(id ID, tp api.TP, r *record.Record) Record {
	return Record{ID: id, Timestamp: r.Timestamp, Tombstone: r.Value == nil, LacksKey: r.Key == nil,
		Record: subject.Record{Key: k.text(r.Key), Value: k.text(r.Value), Offset: -1,
			ProducerID: -1, Partition: subject.Partition{Topic: tp.Topic, Index: tp.Partition}}}
}

func (k *Walker) inBatch(id ID, tp api.TP, b *record.Batch, r *record.Record) Record {
	named := k.unwritten(id, tp, r)
	if b.Transactional() {
		named.ProducerID = b.ProducerID
	}
	if b.Control() {
		named.Key, named.Value, named.Marker = "", "", "?"
		if control, err := record.ParseControlRecord(r); err == nil {
			named.Marker = control.Type.String()
		}
	}
	return named
}

// Place is a partition of one cluster.
type Place struct {
	Cluster int
	api.TP
}

// Batch visits a stored batch's records at offsets from to last.
func (k *Walker) Batch(at Place, b *record.Batch, from, last int64, visit func(Record)) {
	// A batch that cannot be decoded gives a consumer no records either.
	_ = b.Walk(&record.Scratch{}, func(r *record.Record) error {
		if from <= r.Offset && r.Offset <= last {
			named := k.inBatch(k.InLog(at.Cluster, at.TP, b, r), at.TP, b, r)
			named.Offset = r.Offset
			visit(named)
		}
		return nil
	})
}

// Log visits offsets from to last of a log, which may be nil, and of its remote storage.
func (k *Walker) Log(at Place, l *log.Log, from, last int64, visit func(Record)) {
	if l == nil {
		return
	}
	walk := func(s *log.Segment, from, last int64) {
		for n := s.Find(from); n < len(s.Batches) && s.Batches[n].BaseOffset <= last; n++ {
			k.Batch(at, &s.Batches[n], from, last, func(r Record) {
				if !l.OnlyRemote(r.Offset) || l.Holding(r.Offset) == s {
					visit(r)
				}
			})
		}
	}
	for i := range l.Remote {
		walk(&l.Remote[i].Segment, max(from, l.LogStart), min(last, l.LocalStart()-1))
	}
	for i := max(l.SegmentIndex(from), 0); i < len(l.Segments) &&
		l.Segments[i].BaseOffset <= last; i++ {
		walk(&l.Segments[i], from, last)
	}
}

// Request visits the records of a batch in a request, which is on its way in a world.
func (k *Walker) Request(w *world.World, m *network.Message, part *api.RequestPart,
	visit func(Record)) {
	records, _ := part.Data.Records() // a corrupt batch has none
	calls := k.InRequest(w, m, part)
	for i := range min(len(records), len(calls)) {
		visit(k.inBatch(calls[i], part.TP, &part.Data, &records[i]))
	}
}

// Unsent visits the records of a batch in its producer's memory.
func (k *Walker) Unsent(w *world.World, id api.NodeID, b *producer.Batch, visit func(Record)) {
	for i := range b.Records {
		r := &b.Records[i]
		visit(k.unwritten(k.InProducer(w, id, int64(r.Send)), b.TP, &r.Record))
	}
}

// Sent is the record of a decision.Sends, which has been made in a world.
func (k *Walker) Sent(w *world.World, d *trace.Decision) Record {
	e := &d.Event
	return k.unwritten(k.InProducer(w, e.Node, eventview.Send(e).Number), partitionOf(e), d.Record)
}

func partitionOf(e *event.Event) api.TP { return api.TP{Topic: e.Topic, Partition: e.Part} }

// Pending visits the records for which a running producer has no result yet.
func (k *Walker) Pending(w *world.World, id api.NodeID, visit func(Record)) {
	p := w.Producer(w.Name(id))
	if p == nil || p.Client.Closed {
		return
	}
	for i := range p.Client.Batches {
		if b := &p.Client.Batches[i]; b.Final == producer.Pending {
			k.Unsent(w, id, b, visit)
		}
	}
	for _, call := range p.Client.Calls {
		visit(k.unwritten(k.InProducer(w, id, int64(call.Send)), call.TP, &call.Record))
	}
}

// IsInternal reports whether a topic is one of Kafka's own. It may be -1.
func IsInternal(w *world.World, topic int32) bool {
	return topic >= 0 && int(topic) < len(w.Topics()) && w.Topics()[topic].Internal()
}
