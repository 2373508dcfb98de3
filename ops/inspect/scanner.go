package inspect

import (
	"errors"
	"fmt"
	"math"

	"highwater/core/record"
)

// Entry is one batch of a .log as the scanner meets it.
type Entry struct {
	// Header has the first offset and the record count of a compressed message set filled in.
	record.Header
	// Position is where the batch begins in the file.
	Position int64
	// Stored is the number of bytes of the records as they stand, Decoded when decompressed.
	Stored, Decoded int64
	// Records is how many records were decoded.
	Records int64
	// Marker is what a control batch says.
	Marker record.Control
	// Err is what a reader that checks and decodes the batch throws, nil if it is whole.
	Err *record.Error
	// Unread says why the records were not decoded although nothing is wrong with them.
	Unread string
	// Odd says what is strange about records that decode.
	Odd string
	// largest is the decompressed size of the largest record of a compressed batch.
	largest int64
	// badMarker is what reading a control batch throws when its CRC is not checked.
	badMarker *record.Error
}

// scanner walks over the batches of a .log, as FileLogInputStream does, and decodes them.
type scanner struct {
	w       window
	pos     int64
	scratch record.Scratch
	decode  bool
	// active is the scratch of the walk in progress. decoded and largest describe the last one.
	active           *record.Scratch
	decoded, largest int64
	// budget is how many bytes compressed batches may still decode to.
	budget int64
}

func newScanner(f *File, decode bool) *scanner {
	f = readable(f)
	s := &scanner{w: window{f: f}, decode: decode, budget: budgetBase + budgetFactor*f.Size}
	s.scratch.Limit, s.scratch.SkipHeaders, s.active = ordinaryMax, decode, &s.scratch
	return s
}

// end tells why the walk cannot go on.
type end struct {
	// tail is the number of bytes that are left, 0 at the end of the file.
	tail int64
	// err is set when the bytes cannot be a batch, io when the file cannot be read.
	err *record.Error
	io  error
	// header is what was read of the batch that passes the end, if a header was there.
	header record.Header
	seen   bool
}

// next reads the batch at the scanner's place and steps over it. ok is false at the end.
func (s *scanner) next() (e Entry, ok bool, stop end) {
	left := s.w.f.Size - s.pos
	if left <= record.MagicEnd { // Kafka wants a byte more than it reads
		return e, false, end{tail: left}
	}
	head, err := s.w.at(s.pos, record.HeaderSize)
	if err != nil {
		return e, false, end{tail: left, io: err}
	}
	h, err := record.ParseHeader(head)
	if h.BatchLength >= record.MinRecordSize && int64(h.Size()) > left {
		return e, false, end{tail: left, header: h, seen: true}
	}
	if err != nil {
		return e, false, end{tail: left, err: s.moved(err), header: h}
	}
	e = Entry{Header: h, Position: s.pos}
	if err := s.check(&e); err != nil {
		return e, false, end{tail: left, io: err}
	}
	s.pos += int64(h.Size())
	return e, true, end{}
}

func (s *scanner) moved(err error) *record.Error {
	if err == nil {
		return nil
	}
	var e *record.Error
	if !errors.As(err, &e) {
		return nil
	}
	return e.Moved(s.pos)
}

// check verifies the CRC and decodes the records. It returns errors of reading the file only.
func (s *scanner) check(e *Entry) error {
	e.Stored = int64(e.Size() - record.HeaderSize)
	if e.Legacy() {
		e.Stored = int64(e.BatchLength)
	}
	if err := s.checkCRC(e); err != nil {
		return err
	}
	if e.Size() > record.BatchLimit {
		e.Unread = storedOverLimit(e).Text
	}
	var err error
	switch {
	case e.Err != nil && e.Control():
		unchecked := Entry{Header: e.Header, Position: e.Position}
		e.badMarker, err = s.records(&unchecked)
	case e.Err == nil && (s.decode || e.Control() || e.messageSet()):
		e.Err, err = s.records(e)
	}
	return err
}

// messageSet reports a compressed message of format 0 or 1, whose header has only the last offset.
func (e *Entry) messageSet() bool { return e.Legacy() && e.Codec() != record.None }

// checkCRC reads an ordinary batch at once, and a larger one in pieces.
func (s *scanner) checkCRC(e *Entry) error {
	size, step := e.Size(), windowStep
	if size <= ordinaryMax {
		step = size
	}
	var sum uint32
	for at, skip := 0, e.CRCFrom(); at < size; at, skip = at+step, 0 {
		p, err := s.w.at(s.pos+int64(at), min(step, size-at))
		if err != nil {
			return err
		}
		sum = e.CRCUpdate(sum, p[skip:])
	}
	e.Err = s.moved(e.CompareCRC(sum))
	return nil
}

// records decodes all records and looks at their offsets. err is an error of reading the file.
func (s *scanner) records(e *Entry) (bad *record.Error, err error) {
	last, end, control, set := e.BaseOffset-1, e.LastOffset(), e.Control(), e.messageSet()
	err = s.walk(e, func(r *record.Record) error {
		e.Records++
		if set {
			if err := s.innerMessage(e, r); err != nil {
				return err
			}
			if e.Records == 1 {
				last = e.BaseOffset - 1
			}
		}
		if r.Offset <= last || r.Offset > end {
			e.odd("record %d of the batch has offset %d, outside %d..%d or out of order",
				e.Records, r.Offset, e.BaseOffset, end)
		}
		last = r.Offset
		if control && e.Records == 1 {
			var err error
			e.Marker, err = record.ParseControlRecord(r)
			return err
		}
		return nil
	})
	e.Decoded = e.Stored
	if e.Codec() != record.None {
		e.Decoded, e.largest = s.decoded, s.largest
	}
	if control && e.Records == 0 {
		e.Marker.Type = record.ControlNone
	}
	switch bad = s.moved(err); {
	case bad == nil:
		return nil, err
	case bad.Kind == record.TooLarge:
		e.Unread, e.Decoded = bad.Text, e.Stored
		return nil, nil
	}
	return bad, nil
}

// innerMessage completes the header of a message set, and checks a CRC that only consumers verify.
func (s *scanner) innerMessage(e *Entry, r *record.Record) error {
	if delta := e.BaseOffset - r.Offset; e.Records == 1 && delta > 0 && delta <= math.MaxInt32 {
		e.BaseOffset, e.LastOffsetDelta = r.Offset, int32(delta)
	}
	e.Count = int32(e.Records)
	if crc, valid := s.active.MessageCRC(); !valid {
		return &record.Error{Kind: record.InvalidRecord, Decoded: -1, Text: fmt.Sprintf(
			"the message at offset %d is corrupt (stored crc = %d)", r.Offset, crc)}
	}
	return nil
}

func (e *Entry) odd(format string, args ...any) {
	if e.Odd == "" {
		e.Odd = fmt.Sprintf(format, args...)
	}
}
