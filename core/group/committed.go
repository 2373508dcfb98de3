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
	var scratch record.Scratch
	last = Offset{Topic: topic, Partition: partition, Offset: -1, Epoch: -1}
	at := int64(-1)                 // where the record lies that counts
	pending := map[int64]position{} // by producer id
	for i := range l.Segments {
		for _, b := range l.Segments[i].Batches {
			if b.Control() {
				c, err := record.ParseControl(b)
				p, ok := pending[b.ProducerID]
				// A commit of the group itself that lies behind the transaction's stands
				// (OffsetMetadataManager.completeTransaction).
				if ok && err == nil && c.Type == record.ControlCommit && p.at > at {
					last, at, timestamp = p.Offset, p.at, p.timestamp
				}
				delete(pending, b.ProducerID)
				continue
			}
			// What cannot be read is no commit of this group.
			_ = b.Walk(&scratch, func(r *record.Record) error {
				g, o, err := parse(r)
				if err != nil || g != group || o.Topic != topic || o.Partition != partition {
					return nil
				}
				if b.Transactional() {
					pending[b.ProducerID] = position{o, r.Offset, r.Timestamp}
				} else {
					last, at, timestamp = o, r.Offset, r.Timestamp
				}
				return nil
			})
		}
	}
	return last, timestamp, len(pending) == 0
}

// position is a committed offset and where its record lies.
type position struct {
	Offset
	at, timestamp int64
}

// Commit is an offset with the group that has committed it.
type Commit struct {
	Group string
	Offset
}

// All are the offsets that all groups have committed, in the order of their first records.
func All(l *log.Log) []Commit {
	var out []Commit
	var scratch record.Scratch
	for i := range l.Segments {
		for _, b := range l.Segments[i].Batches {
			// What cannot be read is no commit.
			_ = b.Walk(&scratch, func(r *record.Record) error {
				g, o, err := parse(r)
				known := func(c Commit) bool {
					return c.Group == g && c.Topic == o.Topic && c.Partition == o.Partition
				}
				if err == nil && !slices.ContainsFunc(out, known) {
					out = append(out, Commit{g, o})
				}
				return nil
			})
		}
	}
	for i := range out {
		c := &out[i]
		c.Offset, _ = Committed(l, c.Group, c.Topic, c.Partition)
	}
	return slices.DeleteFunc(out, func(c Commit) bool { return c.Offset.Offset < 0 })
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
