package recovery

import (
	"math"

	"highwater/core/record"
)

// Fits reports whether a segment can hold an offset (LogSegment.canConvertToRelativeOffset).
func Fits(base, offset int64) bool { return offset >= base && offset-base <= math.MaxInt32 }

// Overflows reports whether a segment that ends before next may be split (LogSegment.hasOverflow).
func Overflows(base, next int64) bool { return next > base && !Fits(base, next-1) }

// CorruptTxnEntry reports whether a transaction index entry forces the recovery of its segment,
// even after a clean shutdown (TransactionIndex.sanityCheck).
func CorruptTxnEntry(base, lastOffset int64) bool { return lastOffset < base }

// EndScan finds the end of a segment as LogSegment.readNextOffset does: it trusts the offset
// index, and reads batch headers from the last indexed offset on.
type EndScan struct {
	// Position is where the next header is expected.
	Position int64

	base, target, last int64
	started, passed    bool
}

// warmEntries is the number of trailing index entries that Kafka searches first.
const warmEntries = 1024

// NewEndScan looks up the last indexed offset. It follows AbstractIndex's search step by step,
// because on a damaged index the result depends on the order of the comparisons.
func NewEndScan(base int64, entries int, entry func(i int) (offset, position int64)) EndScan {
	s := EndScan{base: base, target: base}
	if entries == 0 {
		return s
	}
	s.target, _ = entry(entries - 1)
	low, high := max(entries-1-warmEntries, 0), entries-1
	if warm, _ := entry(low); warm >= s.target {
		if first, _ := entry(0); first > s.target {
			return s
		}
		low, high = 0, low
	}
	for low < high {
		middle := (low + high + 1) / 2
		switch offset, _ := entry(middle); {
		case offset > s.target:
			high = middle - 1
		case offset < s.target:
			low = middle
		default:
			low, high = middle, middle
		}
	}
	_, position := entry(low)
	s.Position = max(position, 0)
	return s
}

// Add consumes a batch if it starts at s.Position.
func (s *EndScan) Add(position int64, h *record.Header) {
	if position != s.Position {
		return
	}
	s.started, s.passed = true, s.passed || h.BaseOffset >= s.target
	s.last = h.LastOffset()
	s.Position += int64(h.Size())
}

// Finish scans what Add has not consumed and returns the segment's next offset. read returns up to
// record.HeaderSize bytes. Like Kafka, it parses whatever a damaged index entry points at.
func (s *EndScan) Finish(size int64, read func(position int64) []byte) (int64, *record.Error) {
	for size-s.Position > record.MagicEnd {
		h, err := record.ParseHeader(read(s.Position))
		if h.BatchLength >= record.MinRecordSize && int64(h.Size()) > size-s.Position {
			break
		}
		if damage, ok := err.(*record.Error); ok {
			if damage.Kind == record.Incomplete {
				break
			}
			return s.NextOffset(), damage
		}
		s.Add(s.Position, &h)
	}
	return s.NextOffset(), nil
}

// NextOffset is the result so far: the base offset until the indexed offset has been found.
func (s *EndScan) NextOffset() int64 {
	if s.passed || s.started && s.last >= s.target {
		return s.last + 1
	}
	return s.base
}
