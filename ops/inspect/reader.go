package inspect

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
)

// Logs are the segments of a directory in the order of their offsets: its .log files, without
// those on their way in or out.
func Logs(files []File) []File {
	logs := slices.DeleteFunc(slices.Clone(files), func(f File) bool {
		n := parseName(f.Name)
		return n.kind != KindLog || n.stage != stagePlain
	})
	slices.SortFunc(logs, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return logs
}

// BaseOffset is the offset with which a file's name begins, -1 if it has none.
func BaseOffset(name string) int64 { return parseName(name).base }

// Reader gives the batches of one .log in order, with their CRC checked, and their records when it
// is asked for them. It holds one batch at a time.
type Reader struct{ s *scanner }

// NewReader begins at the first byte.
func NewReader(f File) *Reader { return &Reader{newScanner(&f, false)} }

// GoTo goes to a byte at which a batch begins.
func (r *Reader) GoTo(position int64) { r.s.pos = position }

// Next steps to the next batch. At the end ok is false; why is nil if every byte was read, and says
// otherwise what stopped the reader.
func (r *Reader) Next() (e Entry, ok bool, why error) {
	e, ok, stop := r.s.next()
	switch {
	case ok:
		return e, true, nil
	case stop.io != nil:
		return e, false, stop.io
	case stop.tail > 0 && stop.err == nil:
		return e, false, ErrTail
	case stop.tail > 0 && lastNonZero(r.s.w.f, r.s.pos) < 0:
		return e, false, fmt.Errorf("%w: %w", ErrTail, stop.err)
	case stop.err != nil:
		return e, false, stop.err
	}
	return e, false, nil
}

// ErrTail says that the bytes up to the end of the file are no whole batch: one that is just being
// written, or zeros that wait for it. In the last segment of a running broker that is usual.
var ErrTail = errors.New("the file ends inside a batch")

// Records walks over the records of the batch that Next has given last. They are valid during the
// call only. Past record.BatchLimit, the error is a *record.Error of kind TooLarge.
func (r *Reader) Records(e *Entry, f func(*record.Record) error) error { return r.s.walk(e, f) }

// MessageCRC is record.Scratch.MessageCRC for the record that Records is visiting.
func (r *Reader) MessageCRC() (crc uint32, valid bool) { return r.s.active.MessageCRC() }

// Aborted gives the entries of the transaction indexes of a directory in the order of the log.
func Aborted(files []File, visit func(log.AbortedTxn)) {
	indexes := slices.DeleteFunc(slices.Clone(files), func(f File) bool {
		n := parseName(f.Name)
		return n.kind != KindTxnIndex || n.stage != stagePlain
	})
	slices.SortFunc(indexes, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	for i := range indexes {
		for in := newEntries(&indexes[i], txnEntrySize); in.advance(); {
			number := func(at int) int64 { return int64(binary.BigEndian.Uint64(in.cur[at:])) }
			visit(log.AbortedTxn{ProducerID: number(2), FirstOffset: number(10),
				LastOffset: number(18), LastStableOffset: number(26)})
		}
	}
}
