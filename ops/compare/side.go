package compare

import (
	"encoding/binary"
	"errors"
	"slices"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// item is one record, or the marker of a transaction, without its bytes.
type item struct {
	offset     int64
	key, value uint64
	producer   int64
	epoch      int16
	state      state
	// null says that the record is a tombstone, keyless that it has no key. control is a marker.
	null, keyless, control, transactional bool
	// misindexed says that state contradicts the transaction's marker.
	misindexed bool
}

// visible tells that a reader of committed records gets it.
func (x *item) visible() bool { return !x.control && x.state == committed }

// piece are logs to be read from an offset on.
type piece struct {
	logs []inspect.File
	from int64
}

// side is one replica while it is read: its own logs, and behind its end those of the other.
type side struct {
	Side
	txns   txns
	pieces []piece
	// each says that no record takes the place of another one, as in a topic that is never cleaned.
	each bool
	// left are the pieces that are still to be read, in is the log at hand.
	left []piece
	in   *inspect.Reader
	// batch is the batch at hand, pending that its records are not decoded yet; items are those
	// that were and are left.
	batch   inspect.Entry
	pending bool
	items   []item
	buffer  []item
	// resume is how many records of the batch at hand have been turned into items.
	resume int
	// skipped counts the damaged batches and files since the first batch.
	skipped int64
	// misindexed counts towards Side.Misindexed since the first batch.
	misindexed int64
	// refused are the batches past a limit, by offset. after is the end of the previous batch.
	refused []refusal
	after   int64
}

// rewind goes back to the first batch.
func (s *side) rewind() {
	s.left, s.in = slices.Clone(s.pieces), nil
	s.pending, s.items, s.skipped, s.resume, s.misindexed = false, nil, 0, 0, 0
	s.batch.BaseOffset, s.batch.LastOffsetDelta = -1, 0
}

// advance steps to the next batch that can be trusted. Logs that end before the first offset that
// is wanted are not opened.
func (s *side) advance() bool {
	for len(s.left) > 0 {
		p := &s.left[0]
		if s.in == nil {
			for len(p.logs) > 1 && inspect.BaseOffset(p.logs[1].Name) <= p.from {
				p.logs = p.logs[1:]
			}
			if len(p.logs) == 0 {
				s.left = s.left[1:]
				continue
			}
			s.in = inspect.NewReader(p.logs[0])
			p.logs = p.logs[1:]
		}
		e, ok, why := s.in.Next()
		switch {
		case !ok:
			s.in = nil
			// The last batch of a running broker may be only half there.
			if why != nil && !(errors.Is(why, inspect.ErrTail) && len(p.logs) == 0) {
				s.skipped++
			}
		case e.Err != nil:
			s.skipped++
		case e.LastOffset() >= p.from:
			s.after, s.batch = s.batch.NextOffset(), e
			return true
		}
	}
	return false
}

// ready tells that there is a batch, or what is left of one.
func (s *side) ready() bool {
	if len(s.items) > 0 || s.pending || s.resume > 0 {
		return true
	}
	if s.pending = s.advance(); s.pending && s.txns.misindexed(&s.batch) {
		s.misindexed++
	}
	return s.pending
}

// itemsMax bounds the items of one side. A batch with more records is decoded several times.
const itemsMax = 1 << 20

var errItemsFull = errors.New("no room for more records")

// decode turns the batch at hand, or its next itemsMax records, into items.
func (s *side) decode() {
	if !s.pending && (s.resume == 0 || len(s.items) > 0) {
		return
	}
	e, done := &s.batch, s.resume
	s.pending, s.buffer, s.resume = false, s.buffer[:0], 0
	if len(s.refused) > 0 && s.refusalAt(e.LastOffset()) != nil {
		return
	}
	head := item{producer: e.ProducerID, epoch: e.ProducerEpoch, state: s.txns.state(e),
		control: e.Control(), transactional: e.Transactional(), misindexed: s.txns.misindexed(e)}
	from := s.left[0].from // a batch of the other replica may begin below this one's end
	seen := 0
	err := s.in.Records(e, func(r *record.Record) error {
		if len(s.buffer) == itemsMax {
			s.resume = seen
			return errItemsFull
		}
		if seen++; seen <= done || r.Offset < from {
			return nil
		}
		x := head
		x.offset, x.null, x.keyless = r.Offset, r.Value == nil, r.Key == nil
		x.key, x.value = hash(0, r.Key), hash(1, r.Value)
		if s.each {
			x.keyless, x.null, x.value = true, false, hash(x.key, r.Value)
		}
		if x.keyless {
			x.key = mix(uint64(r.Offset)) // each record stands for itself
		}
		for i := range r.Headers {
			x.value = hash(hash(x.value, r.Headers[i].Key), r.Headers[i].Value)
		}
		s.buffer = append(s.buffer, x)
		return nil
	})
	if bad, ok := errors.AsType[*record.Error](err); ok && bad.Kind == record.TooLarge {
		s.refuse(bad.Text)
		s.buffer = s.buffer[:0]
	} else if err != nil && err != errItemsFull {
		s.skipped++
	}
	s.items = s.buffer
}

var errFound = errors.New("found")

// recordAt returns the key of a record in the batch at hand, and what a consumer reads of it.
func (s *side) recordAt(offset int64) (key []byte, reading Reading) {
	// The batch has been decoded before, and any error has been counted.
	_ = s.in.Records(&s.batch, func(r *record.Record) error {
		if r.Offset != offset {
			return nil
		}
		key, reading = slices.Clone(r.Key), Reading{offset, clip(r.Value), len(r.Value)}
		return errFound
	})
	return key, reading
}

// skip leaves the batch at hand unread.
func (s *side) skip() { s.pending = false }

// hash takes bytes into a number, eight at a time.
func hash(h uint64, p []byte) uint64 {
	h = mix(h ^ uint64(len(p)))
	for ; len(p) >= 8; p = p[8:] {
		h = mix(h ^ binary.LittleEndian.Uint64(p))
	}
	var rest [8]byte
	copy(rest[:], p)
	return mix(h ^ binary.LittleEndian.Uint64(rest[:]))
}

// mix spreads every bit over the whole number (the finalizer of splitmix64).
func mix(h uint64) uint64 {
	h += 0x9e3779b97f4a7c15
	h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
	h = (h ^ h>>27) * 0x94d049bb133111eb
	return h ^ h>>31
}
