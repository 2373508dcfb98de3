package group

import (
	"slices"

	"highwater/core/log"
	"highwater/core/record"
)

// Committed is what a group has committed for a partition, with offset and epoch -1 if it has
// nothing. stable is false while a transaction is open that commits another one
// (UNSTABLE_OFFSET_COMMIT).
func Committed(l *log.Log, group, topic string, partition int32) (last Offset, stable bool) {
	last, _, stable = Latest(l, group, topic, partition)
	return last, stable
}

// Latest is Committed with the timestamp of the commit, or of the tombstone that has removed it.
// The timestamp is 0 if the log has neither.
func Latest(l *log.Log, group, topic string, partition int32) (last Offset, timestamp int64,
	stable bool) {
	var x Ledger
	x.Replay(l, l.EndOffset)
	return x.Latest(group, topic, partition)
}

// Pending lists the offsets that open transactions have written to a partition of
// __consumer_offsets. They count only once those commit.
func Pending(l *log.Log) (commits []Commit) {
	if len(l.Producers.Ongoing) == 0 {
		return nil
	}
	x := Ledger{ReadTo: l.Producers.Ongoing[0].FirstOffset}
	x.Replay(l, l.EndOffset)
	for _, e := range x.entries {
		if e.producerID != record.NoProducerID {
			commits = append(commits, e.Commit)
		}
	}
	return commits
}

// Ledger is the offsets in a partition of __consumer_offsets up to some offset, so that its reader
// need not read them all again. Copies share the entries, which never change in place.
type Ledger struct {
	ReadTo  int64
	entries []entry
}

// entry is a commit and where its record lies. It has a producer while its transaction is open.
type entry struct {
	Commit
	at, timestamp, producerID int64
}

func (e *entry) isOf(group, topic string, partition int32) bool {
	return e.Group == group && e.Topic == topic && e.Partition == partition
}

// Replay reads on, up to an offset.
func (x *Ledger) Replay(l *log.Log, to int64) {
	if to <= x.ReadTo {
		return
	}
	x.entries = slices.Clone(x.entries)
	var scratch record.Scratch
	for i := max(l.SegmentIndex(x.ReadTo), 0); i < len(l.Segments); i++ {
		for _, b := range l.Segments[i].Batches[l.Segments[i].Find(x.ReadTo):] {
			if b.BaseOffset >= to {
				break
			}
			if b.Control() {
				c, err := record.ParseControl(b)
				x.endTransaction(b.ProducerID, err == nil && c.Type == record.ControlCommit)
				continue
			}
			// What cannot be read is no commit.
			_ = b.Walk(&scratch, func(r *record.Record) error {
				if g, o, err := parse(r); err == nil {
					x.put(entry{Commit: Commit{Group: g, Offset: o}, at: r.Offset,
						timestamp: r.Timestamp, producerID: b.ProducerID})
				}
				return nil
			})
		}
	}
	x.ReadTo = to
}

// put keeps the later record, so a commit of the group itself that lies behind a transaction's
// stands (OffsetMetadataManager.completeTransaction).
func (x *Ledger) put(e entry) {
	i := slices.IndexFunc(x.entries, func(old entry) bool {
		return old.producerID == e.producerID && old.isOf(e.Group, e.Topic, e.Partition)
	})
	if i < 0 {
		x.entries = append(x.entries, e)
	} else if x.entries[i].at < e.at {
		x.entries[i] = e
	}
}

func (x *Ledger) endTransaction(producerID int64, isCommitted bool) {
	for _, e := range x.entries {
		if e.producerID == producerID && isCommitted {
			e.producerID = record.NoProducerID
			x.put(e)
		}
	}
	x.entries = slices.DeleteFunc(x.entries,
		func(e entry) bool { return e.producerID == producerID })
}

// Latest is the function of that name, for what the ledger has read.
func (x *Ledger) Latest(group, topic string, partition int32) (last Offset, timestamp int64,
	stable bool) {
	last, stable = Offset{Topic: topic, Partition: partition, Offset: -1, Epoch: -1}, true
	for i := range x.entries {
		switch e := &x.entries[i]; {
		case !e.isOf(group, topic, partition):
		case e.producerID != record.NoProducerID:
			stable = false
		default:
			last, timestamp = e.Offset, e.timestamp
		}
	}
	return last, timestamp, stable
}

// Commit is an offset with the group that has committed it.
type Commit struct {
	Group string
	Offset
}

// All are the offsets that all groups have committed, in the order of their first records.
func All(l *log.Log) (all []Commit) {
	var x Ledger
	x.Replay(l, l.EndOffset)
	for _, e := range x.entries {
		if e.producerID == record.NoProducerID && e.Offset.Offset >= 0 {
			all = append(all, e.Commit)
		}
	}
	return all
}

// Tombstone is the record that removes a group's committed offset.
func Tombstone(group, topic string, partition int32, nowMS int64) record.Record {
	return record.Record{Timestamp: nowMS,
		Key: key(group, &Offset{Topic: topic, Partition: partition})}
}

// Forget are the tombstones for all that groups have committed for some topics.
func Forget(l *log.Log, topics []string, nowMS int64) []record.Record {
	var out []record.Record
	for _, c := range All(l) {
		if slices.Contains(topics, c.Topic) {
			out = append(out, record.Record{Offset: int64(len(out)), Timestamp: nowMS,
				Key: key(c.Group, &c.Offset)})
		}
	}
	return out
}
