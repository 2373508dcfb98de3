package logdir

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// Entry sizes of the three indexes.
const (
	offsetEntrySize = 8
	timeEntrySize   = 12
	txnEntrySize    = 34
)

// active returns a file of the active segment, or nil.
func (s *Snapshot) active(extension string) *inspect.File {
	for _, f := range slices.Backward(s.Files) {
		if isLog(f.Name) {
			return s.sibling(f.Name, extension)
		}
	}
	return nil
}

func disk(f *inspect.File) *diskFile { return f.Data.(*diskFile) }

// growing detects a broker whose lock is not visible, as over a network file system.
func (s *Snapshot) growing() bool {
	log := s.active(".log")
	return log != nil && inspect.Preallocated(s.active(".index")) && grows(log)
}

// grows waits briefly for the next append to a recently written log.
func grows(log *inspect.File) bool {
	return recentlyWritten(disk(log).info.ModTime()) &&
		await(quietPeriod, func() bool { return disk(log).size() > log.Size })
}

// freezeActiveSegment picks sizes for the active segment's files that agree with each other. A
// broker writes a batch before its index entries, so the sparse indexes are measured before the
// log. The transaction index must be complete, so it is measured afterwards.
func (s *Snapshot) freezeActiveSegment() {
	log := s.active(".log")
	if log == nil {
		return
	}
	trimIndex(s.active(".timeindex"), timeEntrySize)
	index := trimIndex(s.active(".index"), offsetEntrySize)
	log.Size = disk(log).size()
	position, valid := lastIndexedBatch(log, index)
	if valid < len(index) {
		// Keep two unused slots, so that entries left by a truncation do not decide the log end.
		f := s.active(".index")
		f.Size = min(f.Size+2*offsetEntrySize, disk(f).size())
	}
	next, marker := trimLog(log, position)
	disk(log).frozen = log.Size
	if marker {
		grows(log) // the next append proves that the marker has been indexed
	}
	txns := s.active(".txnindex")
	if txns == nil {
		path := disk(log).path
		if f := s.pin(path[:len(path)-len(".log")] + ".txnindex"); f.Data != nil {
			s.Files = append(s.Files, f)
			slices.SortFunc(s.Files, func(a, b inspect.File) int { // sibling needs the order
				return strings.Compare(a.Name, b.Name)
			})
			log, txns = s.active(".log"), s.active(".txnindex")
		}
	}
	if txns != nil {
		txns.Size = disk(txns).size()
		if disk(log).size() > log.Size {
			trimTxnIndex(txns, next)
		}
	}
}

// trimIndex drops an index's unused slots and returns its entries.
func trimIndex(f *inspect.File, entrySize int) []byte {
	if f == nil {
		return nil
	}
	var entries []byte
	for chunk := make([]byte, 4096*entrySize); ; {
		n, err := disk(f).read(chunk, int64(len(entries)))
		entries = append(entries, chunk[:n]...)
		if err != nil || bytes.Equal(chunk, zeroBlock[:n]) {
			break
		}
	}
	used := (len(bytes.TrimRight(entries, "\x00")) + entrySize - 1) / entrySize * entrySize
	f.Size = int64(min(used, len(entries)))
	return entries[:f.Size]
}

// headerAt parses a batch header. unused says that only zeros, or no bytes, are there.
func headerAt(log *inspect.File, position int64) (h record.Header, unused bool, err error) {
	var p [record.HeaderSize]byte
	n, _ := disk(log).read(p[:], position) // a short read fails to parse
	h, err = record.ParseHeader(p[:n])
	return h, bytes.Equal(p[:n], zeroBlock[:n]), err
}

// lastIndexedBatch returns the position of the last batch that the index points at correctly, and
// the size of the index up to that entry.
func lastIndexedBatch(log *inspect.File, index []byte) (int64, int) {
	base := inspect.BaseOffset(log.Name)
	for i := len(index)/offsetEntrySize - 1; i >= 0; i-- {
		entry := index[i*offsetEntrySize:]
		offset := base + int64(binary.BigEndian.Uint32(entry))
		position := int64(binary.BigEndian.Uint32(entry[4:]))
		if h, _, err := headerAt(log, position); err == nil && h.LastOffset() == offset {
			return position, (i + 1) * offsetEntrySize
		}
	}
	return 0, 0
}

// trimLog moves the end of the log to a batch boundary: past a write in progress, or before
// preallocated space. A batch that is never completed stays torn. It returns the next offset, and
// whether there was a transaction marker from position on.
func trimLog(log *inspect.File, position int64) (next int64, marker bool) {
	next = inspect.BaseOffset(log.Name)
	for position < log.Size {
		h, unused, err := headerAt(log, position)
		if unused && log.Size-position >= record.HeaderSize {
			if !preallocatedFrom(log, position) {
				return next, marker
			}
			break
		}
		if (err != nil || position+int64(h.Size()) > log.Size) && !await(patience, func() bool {
			h, _, err = headerAt(log, position)
			return err == nil && position+int64(h.Size()) <= disk(log).size()
		}) {
			return next, marker
		}
		position += int64(h.Size())
		next, marker = h.NextOffset(), marker || h.Control()
	}
	log.Size = position
	return next, marker
}

// preallocatedFrom tells unwritten space from a zeroed range that has data after it.
func preallocatedFrom(log *inspect.File, position int64) bool {
	p := make([]byte, blockSize)
	n, _ := disk(log).read(p, position) // a roll may have trimmed the file
	_, stillUnused, _ := headerAt(log, position)
	return bytes.Equal(p[:n], zeroBlock[:n]) || !stillUnused
}

// trimTxnIndex drops the entries of markers from offset next on.
func trimTxnIndex(f *inspect.File, next int64) {
	const markerOffsetAt = 18
	var entry [txnEntrySize]byte
	for f.Size -= f.Size % txnEntrySize; f.Size > 0; f.Size -= txnEntrySize {
		_, err := f.Data.ReadAt(entry[:], f.Size-txnEntrySize)
		if err != nil || int64(binary.BigEndian.Uint64(entry[markerOffsetAt:])) < next {
			return
		}
	}
}
