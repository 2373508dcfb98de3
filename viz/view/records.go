package view

import (
	"hash/crc32"
	"sort"

	"highwater/core/log"
	"highwater/core/record"
)

// RecordKind is what a record is, and so which shape it gets.
type RecordKind uint8

const (
	KindValue RecordKind = iota
	KindTombstone
	KindCommit
	KindAbort
	KindEmpty // a batch without records
	KindReset // the record after which a log that was a copy forgets its producers
)

// Record is what the picture needs of one record. Its Key is whole, and its Value clipped.
type Record struct {
	Offset     int64
	Key, Value string
	NoKey      bool
	Kind       RecordKind
	Pid        int64
	Txn        bool
	Size       int // bytes of the value

	restSum uint32 // the checksum of what Value leaves out
}

// HasValue compares a text with the record's whole value.
func (r *Record) HasValue(value string) bool {
	return r.Value == Clip([]byte(value)) && r.restSum == restSum([]byte(value))
}

// Records is a decoded batch.
type Records struct{ Records []Record }

// decodeMax bounds what is decoded for one picture: above it a log is drawn as bars only.
const decodeMax = 40_000

// Cache keeps decoded batches between frames, by their headers, which hold offset and CRC. A
// picture does not depend on what is in it.
type Cache struct {
	batches map[record.Header]*Records
	records int
	derived map[any]any // see Memo
}

// NewCache makes an empty cache.
func NewCache() *Cache { return &Cache{batches: map[record.Header]*Records{}} }

// Batch decodes a batch, or finds it decoded.
func (c *Cache) Batch(b *record.Batch) *Records {
	if d, ok := c.batches[b.Header]; ok {
		return d
	}
	if c.records > 2*decodeMax {
		c.batches, c.records = map[record.Header]*Records{}, 0
	}
	d := decode(b)
	c.batches[b.Header] = d
	c.records += len(d.Records) + 1
	return d
}

func decode(b *record.Batch) *Records {
	whole := Record{Offset: b.LastOffset(), Kind: KindEmpty, Pid: b.ProducerID, Txn: b.Control()}
	if b.Control() {
		switch ctl, _ := record.ParseControl(*b); {
		case ctl.Type == record.ControlCommit:
			whole.Kind = KindCommit
		case ctl.Type == record.ControlAbort:
			whole.Kind = KindAbort
		case b.ResetsProducers():
			whole.Kind, whole.NoKey, whole.Txn = KindReset, true, false
		}
		return &Records{Records: []Record{whole}}
	}
	recs, err := b.Records()
	if err != nil || len(recs) == 0 {
		return &Records{Records: []Record{whole}}
	}
	d := &Records{Records: make([]Record, 0, len(recs))}
	for _, r := range recs {
		v := Record{Offset: r.Offset, Key: string(r.Key), Value: Clip(r.Value), NoKey: r.Key == nil,
			Pid: b.ProducerID, Txn: b.Transactional(), Size: len(r.Value),
			restSum: restSum(r.Value)}
		if r.Value == nil {
			v.Kind = KindTombstone
		}
		d.Records = append(d.Records, v)
	}
	return d
}

// labelBytes is how much of a value a label can show.
const labelBytes = 64

// Clip keeps what a label can show of a value. It does not identify the value.
func Clip(p []byte) string { return string(p[:min(len(p), labelBytes)]) }

func restSum(p []byte) uint32 { return crc32.ChecksumIEEE(p[min(len(p), labelBytes):]) }

// BatchAt finds the index of the first batch of a segment that ends at or behind offset o.
func BatchAt(s *log.Segment, o int64) int {
	return sort.Search(len(s.Batches), func(i int) bool { return s.Batches[i].LastOffset() >= o })
}

// Each calls f for every record of a segment with from ≤ offset < to, in order.
func (c *Cache) Each(s *log.Segment, from, to int64, f func(r *Record)) {
	for i := BatchAt(s, from); i < len(s.Batches) && s.Batches[i].BaseOffset < to; i++ {
		d := c.Batch(&s.Batches[i])
		for j := range d.Records {
			if r := &d.Records[j]; r.Offset >= from && r.Offset < to {
				f(r)
			}
		}
	}
}

// EachIn is Each for all segments of a log, which may be nil.
func (c *Cache) EachIn(l *log.Log, from, to int64, f func(r *Record)) {
	for i := 0; l != nil && i < len(l.Segments); i++ {
		c.Each(&l.Segments[i], from, to, f)
	}
}

// SegEnd is the first offset behind a segment's batches.
func SegEnd(s *log.Segment) int64 {
	if n := len(s.Batches); n > 0 {
		return s.Batches[n-1].NextOffset()
	}
	return s.BaseOffset
}

// SameSegment tells that b is the file a, perhaps longer: the batches of a are its first ones.
func SameSegment(a, b *log.Segment) bool {
	n := len(a.Batches)
	if a.BaseOffset != b.BaseOffset || a.Suffix != b.Suffix || n > len(b.Batches) {
		return false
	}
	return n == 0 || a.Batches[0].Header == b.Batches[0].Header &&
		a.Batches[n-1].Header == b.Batches[n-1].Header
}
