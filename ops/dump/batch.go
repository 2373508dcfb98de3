package dump

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// batches prints a .log. It goes on after a batch that exceeds one of Highwater's limits.
func batches(w io.Writer, f inspect.File) (err error) {
	var first error
	skipped := 0
	defer func() {
		if skipped > 1 {
			first = fmt.Errorf("%w; %d later batches were left out too", first, skipped-1)
		}
		if skipped > 0 {
			err = errors.Join(first, err)
		}
	}()
	r, read := inspect.NewReader(f), int64(0)
	for {
		e, ok, why := r.Next()
		if !ok {
			var exception *record.Error
			if errors.As(why, &exception) {
				return exception
			}
			if errors.Is(why, inspect.ErrTail) {
				_, why = fmt.Fprintf(w, "Found %d invalid bytes at the end of %s\n", f.Size-read,
					f.Name)
			}
			return why
		}
		if err := head(w, &e); err != nil {
			return err
		}
		err := r.Records(&e, func(rec *record.Record) error { return line(w, r, &e.Header, rec) })
		if bad, ok := errors.AsType[*record.Error](err); ok && bad.Kind == record.TooLarge {
			if skipped++; skipped == 1 {
				first = fmt.Errorf("records were left out of the batch that ends at offset %d: %s",
					e.LastOffset(), bad.Text)
			}
		} else if err != nil {
			return err
		}
		read += int64(e.Size())
	}
}

// head prints what the header of a batch says. The tool dies over a codec that nobody knows.
func head(w io.Writer, e *inspect.Entry) error {
	if e.Legacy() {
		fmt.Fprintf(w, "offset: %d", e.LastOffset())
	} else {
		fmt.Fprintf(w, "baseOffset: %d lastOffset: %d count: %d baseSequence: %d lastSequence: %d "+
			"producerId: %d producerEpoch: %d partitionLeaderEpoch: %d isTransactional: %t "+
			"isControl: %t deleteHorizonMs: %s", e.BaseOffset, e.LastOffset(), e.Count,
			e.BaseSequence, e.LastSequence(), e.ProducerID, e.ProducerEpoch, e.LeaderEpoch,
			e.Transactional(), e.Control(), optional(e.DeleteHorizon()))
	}
	if !e.Codec().Known() {
		return fmt.Errorf("IllegalArgumentException: Unknown compression type id: %d", e.Codec())
	}
	whole := e.Err == nil || e.Err.Kind != record.CorruptRecord
	_, err := fmt.Fprintf(w, " position: %d %s: %d size: %d magic: %d compresscodec: %s crc: %d "+
		"isvalid: %t\n", e.Position, timestampType(&e.Header), e.MaxTimestamp, e.Size(), e.Magic,
		e.Codec(), e.CRC, whole)
	return err
}

func timestampType(h *record.Header) string {
	switch {
	case h.Magic < 1:
		return "NoTimestampType"
	case h.LogAppendTime():
		return "LogAppendTime"
	}
	return "CreateTime"
}

// line prints a record.
func line(w io.Writer, in *inspect.Reader, h *record.Header, r *record.Record) error {
	fmt.Fprintf(w, "| offset: %d %s: %d keySize: %d valueSize: %d", r.Offset, timestampType(h),
		r.Timestamp, size(r.Key), size(r.Value))
	if h.Legacy() {
		crc, valid := in.MessageCRC()
		fmt.Fprintf(w, " isValid: %t crc: %d}", valid, crc)
	} else {
		sequence := h.BaseSequence
		if sequence >= 0 {
			sequence = record.IncrementSequence(sequence, int32(r.Offset-h.BaseOffset))
		}
		keys := make([]string, len(r.Headers))
		for i := range r.Headers {
			keys[i] = text(r.Headers[i].Key)
		}
		fmt.Fprintf(w, " sequence: %d headerKeys: [%s]", sequence, strings.Join(keys, ","))
	}
	if h.Control() {
		c, err := record.ParseControlRecord(r)
		if err != nil {
			return err
		}
		control(w, c, r.Key)
		_, err = fmt.Fprintln(w)
		return err
	}
	field(w, " key: ", r.Key)
	field(w, " payload: ", r.Value)
	_, err := fmt.Fprintln(w)
	return err
}

// pieceMax is how much of a key or value is converted to text at once.
const pieceMax = 64 << 10

// field prints a key or a value, unless it is null.
func field(w io.Writer, label string, p []byte) {
	if p != nil {
		fmt.Fprint(w, label)
	}
	for len(p) > 0 {
		piece := p[:pieceEnd(p, pieceMax)]
		if p = p[len(piece):]; !utf8.Valid(piece) {
			piece = []byte(text(piece))
		}
		_, _ = w.Write(piece) // the end of the line reports a broken writer
	}
}

func control(w io.Writer, c record.Control, key []byte) {
	if c.EndsTransaction() {
		fmt.Fprintf(w, " endTxnMarker: %s coordinatorEpoch: %d", c.Type, c.CoordinatorEpoch)
		return
	}
	fmt.Fprintf(w, " controlType: %s(%d)", c.Type, key[3])
}

// size is the length of a field, -1 for null.
func size(field []byte) int {
	if field == nil {
		return -1
	}
	return len(field)
}
