package inspect

import (
	"encoding/binary"
	"errors"
	"math"
	"slices"

	"highwater/core/log"
)

// Preallocated reports whether an index ends in unused slots, as it does until its segment rolls
// or the broker shuts down cleanly.
func Preallocated(index *File) bool {
	const tail = 2 * timeEntrySize
	return index != nil && index.Data != nil && index.Size >= tail &&
		lastNonZero(index, index.Size-tail) < 0
}

// inUse reports whether a broker had the segment open for writing when it was read or copied.
func (p *parts) inUse() bool {
	return p.nextBase == NoOffset && (p.log.Live || Preallocated(p.index) || Preallocated(p.time))
}

// leftovers describes the harmless mismatches in the indexes of a segment in use. Entries may be
// newer than the log that was read. And a truncation only lowers the entry count in the broker's
// memory: the old entries stay in the file until they are overwritten.
type leftovers struct {
	possible bool
	// from is the segment's first leader change, below which nothing was truncated.
	from int64
}

func (p *parts) leftovers(epochs []log.EpochEntry) leftovers {
	l := leftovers{possible: p.inUse(), from: math.MaxInt64}
	if i := slices.IndexFunc(epochs, func(e log.EpochEntry) bool {
		return e.Epoch > 0 && e.StartOffset >= p.base
	}); i >= 0 {
		l.from = epochs[i].StartOffset
	}
	return l
}

// leftover reports whether the current entry's mismatch is harmless, and notes the first such one.
func (c *check) leftover(key string) bool {
	if !c.leftovers.possible {
		return false
	}
	relative := c.in.cur
	if c.in.size == timeEntrySize {
		relative = relative[8:]
	}
	offset := c.base + int64(int32(binary.BigEndian.Uint32(relative)))
	if key != "index-beyond" && key != "time-index-beyond" && offset < c.leftovers.from {
		return false
	}
	if !c.leftoverNoted {
		c.leftoverNoted = true
		c.found.file(Note, "index-in-use", c.in.f.Name, c.in.at,
			"the active segment's index has entries for batches that are not in the log",
			"This is normal after a truncation, and in a copy made during writes. Crash recovery "+
				"rebuilds the index.")
	}
	return true
}

// vanished reports whether a read failed because the file is gone, and notes that.
func (f *findings) vanished(name string, err error) bool {
	if !errors.Is(err, ErrGone) {
		return false
	}
	f.incomplete = true
	f.file(Note, "file-gone", name, NoOffset, ErrGone.Error(),
		"Retention and compaction delete files on a running broker. Run the command again.")
	return true
}

// cleanedLevel is the level of a .cleaned file, which is expected while a broker runs.
func (d *directory) cleanedLevel() Level {
	if n := len(d.segments); n > 0 && d.segments[n-1].inUse() {
		return Note
	}
	return Warning
}
