package inspect

import (
	"errors"
	"fmt"
	"io"

	"highwater/core/record"
)

// ordinaryMax is the size, stored or decoded, up to which a scanner uses its own buffers.
const ordinaryMax = 8 << 20

// The compressed batches of a file may decode to budgetFactor times its size, which only zstd can
// exceed, and budgetBase more. Later ones are checked by their CRC only.
const (
	budgetBase   = 4 << 30
	budgetFactor = 1024
)

// LargeBuffers hold one batch above 8 MiB, stored or decoded. The zero value is ready.
type LargeBuffers struct {
	stored  []byte
	scratch record.Scratch
}

// Lender lets the readers of many files take turns with one set of LargeBuffers.
type Lender interface {
	// Lend returns buffers that nobody else uses until giveBack is called. wait is false if the
	// caller may be running inside a callback of their current user.
	Lend(wait bool) (buffers *LargeBuffers, giveBack func())
}

func overLimit(format string, args ...any) *record.Error {
	return &record.Error{Kind: record.TooLarge, Decoded: -1, Text: fmt.Sprintf(format, args...)}
}

func storedOverLimit(e *Entry) *record.Error {
	return overLimit("the batch has %d bytes, more than Highwater's limit of %d MiB per batch",
		e.Size(), record.BatchLimit>>20)
}

// walk goes over the records of a batch. Past a limit it returns an error of kind TooLarge.
func (s *scanner) walk(e *Entry, f func(r *record.Record) error) error {
	s.decoded, s.largest = 0, 0
	compressed := e.Codec() != record.None
	switch {
	case e.Size() > record.BatchLimit:
		return storedOverLimit(e)
	case compressed && s.budget < 0:
		return overLimit("the file decodes to more than Highwater's limit of %d GiB plus %d "+
			"times its size", budgetBase>>30, budgetFactor)
	case e.Size() > ordinaryMax:
		return s.walkLarge(e, f)
	}
	p, err := s.w.at(e.Position, e.Size())
	if err != nil {
		return err
	}
	err = s.walkBytes(p, &s.scratch, f)
	if err == nil || !record.IsOverLimit(err) || s.scratch.LargestRecord() > 0 || !compressed {
		return err
	}
	return s.walkLarge(e, f) // no record has been visited yet
}

func (s *scanner) walkLarge(e *Entry, f func(r *record.Record) error) error {
	b := new(LargeBuffers)
	if lender := s.w.f.Lender; lender != nil {
		var giveBack func()
		b, giveBack = lender.Lend(s.decode)
		defer giveBack()
	}
	if size := e.Size(); cap(b.stored) < size {
		b.stored = make([]byte, min(size+size/4, record.BatchLimit))
	}
	p := b.stored[:e.Size()]
	if n, err := s.w.f.Data.ReadAt(p, e.Position); n < len(p) {
		if err == nil || errors.Is(err, io.EOF) {
			err = errShort
		}
		return err
	}
	b.scratch.Limit, b.scratch.SkipHeaders = record.BatchLimit, s.decode
	return s.walkBytes(p, &b.scratch, f)
}

func (s *scanner) walkBytes(p []byte, scratch *record.Scratch, f func(*record.Record) error) error {
	b, err := record.Parse(p)
	if err != nil {
		return err
	}
	s.active = scratch
	err = scratch.Walk(&b, f)
	s.active = &s.scratch
	s.decoded, s.largest = int64(scratch.Decoded()), int64(scratch.LargestRecord())
	s.budget -= s.decoded
	return err
}
