package dump

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"path"

	"highwater/core/log"
	"highwater/ops/inspect"
)

// Sizes of the entries of indexes (OffsetIndex, TimeIndex, AbortedTxn).
const (
	offsetEntry = 8
	timeEntry   = 12
	txnEntry    = 34
)

// snapshotMax bounds a producer snapshot, which is held in memory.
const snapshotMax = 256 << 20

// Known tells that the tool prints files of that name.
func Known(name string) bool {
	switch path.Ext(name) {
	case ".log", ".index", ".timeindex", ".txnindex", ".snapshot":
		return inspect.BaseOffset(name) >= 0
	}
	return false
}

// File prints a file. place is its path as the reader gave it. An error is what ends the tool, too.
func File(w io.Writer, f inspect.File, place string) error {
	fmt.Fprintf(w, "Dumping %s\n", place)
	base := inspect.BaseOffset(f.Name)
	switch path.Ext(f.Name) {
	case ".log":
		fmt.Fprintf(w, "Log starting offset: %d\n", base)
		return batches(w, f)
	case ".snapshot":
		return snapshot(w, f)
	case ".txnindex":
		return entries(f, txnEntry, func(_ int64, p []byte) bool { return aborted(w, p) })
	case ".timeindex":
		return entries(f, timeEntry, func(i int64, p []byte) bool {
			offset := base + int64(binary.BigEndian.Uint32(p[8:]))
			if offset == base && i > 0 {
				return false // a crash leaves zeros behind the last entry
			}
			_, err := fmt.Fprintf(w, "timestamp: %d offset: %d\n",
				int64(binary.BigEndian.Uint64(p)), offset)
			return err == nil
		})
	}
	if f.Size < offsetEntry {
		_, err := fmt.Fprintf(w, "%s is empty.\n", place)
		return err
	}
	return entries(f, offsetEntry, func(i int64, p []byte) bool {
		offset := base + int64(binary.BigEndian.Uint32(p))
		if offset == base && i > 0 {
			return false
		}
		_, err := fmt.Fprintf(w, "offset: %d position: %d\n", offset,
			binary.BigEndian.Uint32(p[4:]))
		return err == nil
	})
}

// entries reads a file in pieces of one size until visit has enough.
func entries(f inspect.File, size int, visit func(i int64, p []byte) bool) error {
	in := bufio.NewReader(io.NewSectionReader(f.Data, 0, f.Size))
	p := make([]byte, size)
	for i := range f.Size / int64(size) {
		if _, err := io.ReadFull(in, p); err != nil {
			return err
		}
		if !visit(i, p) {
			break
		}
	}
	return nil
}

func aborted(w io.Writer, p []byte) bool {
	number := func(at int) int64 { return int64(binary.BigEndian.Uint64(p[at:])) }
	_, err := fmt.Fprintf(w, "version: %d producerId: %d firstOffset: %d lastOffset: %d "+
		"lastStableOffset: %d\n", int16(binary.BigEndian.Uint16(p)), number(2), number(10),
		number(18), number(26))
	return err == nil
}

func snapshot(w io.Writer, f inspect.File) error {
	if f.Size > snapshotMax {
		return fmt.Errorf("%s has %d bytes, at most %d are read", f.Name, f.Size, snapshotMax)
	}
	p := make([]byte, f.Size)
	if n, err := f.Data.ReadAt(p, 0); n < len(p) && !errors.Is(err, io.EOF) {
		return err
	}
	s := log.Snapshot{Offset: inspect.BaseOffset(f.Name), Data: p}
	return s.Each(func(e *log.Producer) error {
		fmt.Fprintf(w, "producerId: %d producerEpoch: %d coordinatorEpoch: %d "+
			"currentTxnFirstOffset: %s lastTimestamp: %d ", e.ID, e.Epoch, e.CoordinatorEpoch,
			optional(e.TxnFirstOffset, e.TxnFirstOffset >= 0), e.LastTimestamp)
		for _, c := range e.Cached() {
			fmt.Fprintf(w, "firstSequence: %d lastSequence: %d lastOffset: %d offsetDelta: %d "+
				"timestamp: %d", c.FirstSequence(), c.LastSequence, c.LastOffset, c.OffsetDelta,
				c.Timestamp)
		}
		_, err := fmt.Fprintln(w)
		return err
	})
}

// optional writes a number as Java's OptionalLong prints itself.
func optional(n int64, has bool) string {
	if !has {
		return "OptionalLong.empty"
	}
	return fmt.Sprintf("OptionalLong[%d]", n)
}
