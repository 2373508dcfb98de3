package audit

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// Call identifies a call of send. Two calls may have the same key and value, so it has neither.
type Call struct {
	Producer api.NodeID
	// Life counts the producer's processes from 1. Send and Batch start again in each.
	Life  int32
	Send  int64
	Batch api.BatchID
	// A call without a Batch is known to an Order only by where it was written. So is a marker or a
	// hand-built batch to an Index, whose Producer is then the controller of that cluster.
	Offset int64
	Epoch  int32
	Log    api.TP
}

// Order holds a log against the calls that wrote it. A record has a Harm exactly if the totals
// count it, so whatever shows an Order agrees with them.
type Order struct {
	// Read are the data records below the high watermark, by offset.
	Read []Entry
	// Presence has one element for each call.
	Presence []Presence
}

// Presence says what a log has of a call. Kept stays set after retention and compaction.
type Presence struct{ Kept, Readable bool }

// Entry is a record of a log, with what the audit knows of it.
type Entry struct {
	Offset int64
	// Harm is Duplicated, Reordered or empty. Overtaker is set for a reordered record.
	Harm      Kind
	Overtaker *Record
	// Repeats is set if an earlier entry has the same key and value from another call, which is no
	// harm to Kafka. Restarted is set if another process of the same producer made that call.
	Repeats, Restarted bool
}

// OrderOf reads a broker's log from an offset on. The calls are the partition's, oldest first.
func (a *Audit) OrderOf(broker api.NodeID, tp api.TP, l *log.Log, from int64, calls []Call) Order {
	writes := slices.DeleteFunc(a.writesIn(tp, 0, math.MaxInt64),
		func(w *Write) bool { return w.Cluster != broker.Cluster() || !a.keptIn(w, l) })
	o := Order{Read: entriesOf(broker.Cluster(), l, from, writes),
		Presence: make([]Presence, len(calls))}
	readable, runs := map[int64]bool{}, a.Runs(tp)
	for i := range o.Read {
		e := &o.Read[i]
		readable[e.Offset] = true
		for _, run := range runs {
			isOfWrite := run.Kind == Duplicated || run.Kind == Reordered
			if isOfWrite && run.Covers(broker, l, e.Offset) {
				e.Harm, e.Repeats, e.Restarted = run.Kind, false, false
			}
		}
		if w := latestAt(writes, broker.Cluster(), e.Offset); w != nil && e.Harm == Reordered {
			e.Overtaker = &a.lastWritten(w.Cluster, tp, w.related, 1)[0]
		}
	}
	keep := func(call int, offset int64) {
		p := &o.Presence[call]
		p.Kept, p.Readable = true, p.Readable || readable[offset]
	}
	indexes := map[Call]int{}
	for i, c := range calls {
		if c.Batch != 0 {
			indexes[Call{Producer: c.Producer, Life: c.Life, Send: c.Send}] = i
		}
	}
	for _, w := range writes {
		for offset := w.From; offset < w.To; offset++ {
			if call, isAsked := indexes[w.callAt(offset)]; isAsked {
				keep(call, offset)
			}
		}
	}
	for i, c := range calls {
		place := Range{From: c.Offset, To: c.Offset + 1, Epoch: c.Epoch}
		if c.Batch == 0 && place.keptTo(l) == place.To {
			keep(i, c.Offset)
		}
	}
	return o
}

// HarmOfWrite tells whether the latest write at an offset repeats an earlier one of its process or
// was overtaken by one, and where that one begins. The kind is empty otherwise.
func (a *Audit) HarmOfWrite(cluster int, tp api.TP, offset int64) (kind Kind, earlier int64) {
	if w := a.writeAt(cluster, tp, offset); w != nil {
		return w.harm, w.related
	}
	return "", 0
}

// entriesOf lists the readable records, and finds those that repeat another.
func entriesOf(cluster int, l *log.Log, from int64, writes []*Write) (list []Entry) {
	senders := map[content]process{}
	for r := range dataIn(l, max(from, l.LogStart), l.HW) {
		e := Entry{Offset: r.Offset}
		if w := latestAt(writes, cluster, r.Offset); w != nil {
			c := contentOf(r)
			earlier, repeats := senders[c]
			e.Repeats = repeats
			e.Restarted = repeats && earlier.producer == w.process.producer && earlier != w.process
			senders[c] = w.process
		}
		list = append(list, e)
	}
	return list
}

// content is all that an application has put into a record, in a form that can be compared.
type content struct {
	key, value       string
	noKey, tombstone bool
}

func contentOf(r *record.Record) content {
	return content{key: string(r.Key), value: string(r.Value), noKey: r.Key == nil,
		tombstone: r.Value == nil}
}

// Diverge reports whether two logs each have a record at an offset, and not the same one. A retry
// that a new leader has written at its old offset is the same one.
func Diverge(a, b *log.Log, offset int64) bool {
	for x := range batchesIn(a, offset, offset+1) {
		for y := range batchesIn(b, offset, offset+1) {
			if x.Header == y.Header {
				return false
			}
			r, other := recordAt(x, offset), recordAt(y, offset)
			if r == nil || other == nil {
				return false
			}
			return r.Timestamp != other.Timestamp || x.ProducerID != y.ProducerID ||
				contentOf(r) != contentOf(other)
		}
	}
	return false
}
