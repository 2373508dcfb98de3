package counterpart

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/sim/world"
)

// State is what has become of a record.
type State uint8

// The states.
const (
	Unknown    State = iota // it cannot be told from another record, or the partition has no log
	SameDamage              // the other run has damaged it in the same way
	Absent                  // neither the log nor a producer has it
	Pending                 // its producer still waits for an acknowledgement
	Written                 // the log has it, but that does not rule the damage out
	Intact                  // it has escaped the damage
)

// Fate is a damaged record in the other run.
type Fate struct {
	State State
	// Record has the offset and the leader epoch of the other run; the offset is -1 if its log
	// lacks the record. A resurrected record keeps both, and Related is the offset of its tombstone
	// on the broker that had missed it, or -1.
	Record world.DamagedRecord
	// Overtaker is the record that had overtaken a reordered one, if both were found.
	Overtaker *world.DamagedRecord
	// Leaderless is set if the partition has no leader, so that the log is that of any replica.
	Leaderless bool
}

// searchRange is how far from its offset in one run a record is looked for.
const searchRange = 1000

// Runs is a moment of two runs. It keeps what it has decoded, so ask one value about many records.
type Runs struct {
	original, other *world.World
	otherDamage     []world.Damage
	decoded         map[*record.Batch][]record.Record
}

// Between compares the world that has the damage with that of another run.
func Between(original, other *world.World) *Runs {
	return &Runs{original: original, other: other, otherDamage: other.Damage(),
		decoded: map[*record.Batch][]record.Record{}}
}

// FateOf returns what has become of one of a damage's records.
func (c *Runs) FateOf(d *world.Damage, r world.DamagedRecord) Fate {
	l, leads := logOf(c.other, d)
	fate := Fate{Record: r, Leaderless: !leads}
	switch {
	case l == nil:
		return fate
	case c.suffersToo(d, r):
		fate.State = SameDamage
		return fate
	case d.Kind == "resurrected": // compaction has removed both records, or will
		fate.State, fate.Record.Related = Intact, c.tombstoneOf(d, r)
		return fate
	}
	var unique bool
	fate.Record, unique = c.locate(l, r)
	if !unique || c.hasLookalike(d, r) {
		return Fate{Record: r, Leaderless: !leads}
	}
	switch offset := fate.Record.Offset; {
	case (offset < 0 || offset >= l.HW) && c.awaitsAck(d.TP, r):
		fate.State = Pending
	case offset < 0:
		fate.State = Absent
	default:
		fate.State = Written
		if d.Kind == "reordered" {
			fate.Overtaker = c.overtakerOf(d, r, l)
		}
		if hasEscaped(d, &fate, l) {
			fate.State = Intact
		}
	}
	return fate
}

// hasEscaped reports whether the place of a record that is written once rules its damage out.
func hasEscaped(d *world.Damage, fate *Fate, l *log.Log) bool {
	switch d.Kind {
	case "duplicated":
		return true
	case "reordered":
		return fate.Overtaker != nil && fate.Record.Offset < fate.Overtaker.Offset
	case "lost", "blocked":
		return fate.Record.Offset < l.LastStableOffset()
	}
	return false // whether it is skipped or read again is up to a consumer
}

func (c *Runs) suffersToo(d *world.Damage, r world.DamagedRecord) bool {
	key, value := r.Whole()
	alike := func(x world.DamagedRecord) bool {
		otherKey, otherValue := x.Whole()
		return otherKey == key && otherValue == value && x.Tombstone == r.Tombstone
	}
	return slices.ContainsFunc(c.otherDamage, func(other world.Damage) bool {
		return other.Kind == d.Kind && other.TP == d.TP && slices.ContainsFunc(other.Records, alike)
	})
}

// locate gives a record its place in a log. unique is false if the log has it more than once.
func (c *Runs) locate(l *log.Log, r world.DamagedRecord) (found world.DamagedRecord, unique bool) {
	offsets := c.offsetsOf(l, r)
	r.Offset, r.Epoch = -1, log.UndefinedEpoch
	if len(offsets) == 1 {
		r.Offset = offsets[0]
		r.Epoch, _ = l.Epochs.EpochAt(r.Offset)
	}
	return r, len(offsets) <= 1
}

// hasLookalike reports whether the original log has a record's key and value at an offset that the
// damage does not account for.
func (c *Runs) hasLookalike(d *world.Damage, r world.DamagedRecord) bool {
	l, _ := logOf(c.original, d)
	return slices.ContainsFunc(c.offsetsOf(l, r), func(offset int64) bool {
		if d.Kind == "duplicated" {
			return !slices.ContainsFunc(d.Records, func(x world.DamagedRecord) bool {
				return x.Related == r.Related && (offset == x.Offset || offset == x.Related)
			})
		}
		epoch, _ := l.Epochs.EpochAt(offset)
		return offset != r.Offset || d.Kind == "lost" && epoch != r.Epoch
	})
}

// overtakerOf finds in a log the record that had overtaken a reordered one, or returns nil.
func (c *Runs) overtakerOf(d *world.Damage, r world.DamagedRecord,
	l *log.Log) (overtaker *world.DamagedRecord) {
	original, _ := logOf(c.original, d)
	c.each(original, r.Related, r.Related+1, func(x *record.Record) {
		wanted := world.DamagedRecord{At: r.At, Offset: x.Offset, Related: r.Related,
			Key: string(x.Key), Value: string(x.Value), Tombstone: x.Value == nil}
		if found, _ := c.locate(l, wanted); found.Offset >= 0 {
			found.Key, found.Value = text(x.Key), text(x.Value)
			overtaker = &found
		}
	})
	return overtaker
}

// tombstoneOf returns where the broker that had missed a key's tombstone has it, or -1.
func (c *Runs) tombstoneOf(d *world.Damage, r world.DamagedRecord) int64 {
	key, _ := r.Whole()
	tombstone := world.DamagedRecord{Key: key, Tombstone: true, Offset: r.Related}
	offsets := c.offsetsOf(replicaLog(c.other, d.Cause.Broker, d.TP), tombstone)
	if len(offsets) == 0 {
		return -1
	}
	return offsets[len(offsets)-1]
}

// awaitsAck reports whether a producer still has a record, and will send it again if it must.
func (c *Runs) awaitsAck(tp api.TP, r world.DamagedRecord) bool {
	same := func(sent producer.Sent) bool { return matches(r, &sent.Record) }
	return slices.ContainsFunc(c.other.Producers, func(p *world.Producer) bool {
		return slices.ContainsFunc(p.Client.Batches, func(b producer.Batch) bool {
			return b.TP == tp && b.Final == producer.Pending && slices.ContainsFunc(b.Records, same)
		})
	})
}

// offsetsOf returns where a log has a record's key and value: near its offset or, if it has none,
// anywhere.
func (c *Runs) offsetsOf(l *log.Log, r world.DamagedRecord) (offsets []int64) {
	from, to := r.Offset-searchRange, r.Offset+searchRange
	if r.Offset < 0 && l != nil {
		to = l.EndOffset
	}
	c.each(l, from, to, func(x *record.Record) {
		if matches(r, x) {
			offsets = append(offsets, x.Offset)
		}
	})
	return offsets
}

// each visits the data records of a log, which may be nil, from one offset up to another.
func (c *Runs) each(l *log.Log, from, to int64, visit func(*record.Record)) {
	if l == nil {
		return
	}
	for i := max(l.SegmentIndex(from), 0); i < len(l.Segments); i++ {
		s := &l.Segments[i]
		for j := s.Find(max(from, s.BaseOffset)); j < len(s.Batches); j++ {
			if s.Batches[j].BaseOffset >= to {
				return
			}
			records := c.recordsOf(&s.Batches[j])
			for k := range records {
				if x := &records[k]; from <= x.Offset && x.Offset < to {
					visit(x)
				}
			}
		}
	}
}

func (c *Runs) recordsOf(b *record.Batch) []record.Record {
	records, known := c.decoded[b]
	if !known && !b.Control() {
		records, _ = b.Records() // a corrupt batch has no record to compare
		c.decoded[b] = records
	}
	return records
}

// logOf returns the log of a damaged partition's leader or, without one, of any replica, or nil.
func logOf(w *world.World, d *world.Damage) (l *log.Log, leads bool) {
	if d.Cluster >= len(w.Clusters) {
		return nil, false
	}
	p := w.Clusters[d.Cluster].Partition(d.Topic, d.Partition)
	if p == nil {
		return nil, false
	}
	for _, id := range append([]api.NodeID{p.Leader}, p.Replicas...) {
		if l := replicaLog(w, id, d.TP); l != nil {
			return l, id == p.Leader
		}
	}
	return nil, false
}

func replicaLog(w *world.World, id api.NodeID, tp api.TP) *log.Log {
	if b := w.Broker(id); b != nil {
		if r := b.Replica(tp.Topic, tp.Partition); r != nil {
			return r.Log
		}
	}
	return nil
}

func matches(r world.DamagedRecord, x *record.Record) bool {
	key, value := r.Whole()
	return r.Tombstone == (x.Value == nil) && value == string(x.Value) && key == string(x.Key)
}

// text replaces the bytes that are not UTF-8, as the shortened form of a key or value does.
func text(b []byte) string { return string([]rune(string(b))) }
