package logdir

import (
	"errors"
	"slices"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// keySample is how many bytes of records are searched for one without a key.
const keySample = 1 << 20

var errSampled = errors.New("enough records were read")

// Keyless returns the offset of a record without a key near the start of the newest segment with
// records, or -1. A compacted topic rejects such records. Damage ends the search: it is reported
// by the checks that read the whole log.
func Keyless(files []inspect.File) int64 {
	offset, read := inspect.NoOffset, 0
	visit := func(r *record.Record) error {
		if r.Key == nil {
			offset = r.Offset
		}
		read += 1 + len(r.Key) + len(r.Value)
		if offset >= 0 || read > keySample {
			return errSampled
		}
		return nil
	}
	for _, f := range slices.Backward(inspect.Logs(files)) {
		if f.Data == nil || read > 0 {
			break
		}
		r := inspect.NewReader(f)
		for e, ok, _ := r.Next(); ok && e.Position < keySample; e, ok, _ = r.Next() {
			if e.Err != nil || !e.Control() && r.Records(&e, visit) != nil {
				return offset
			}
		}
	}
	return offset
}
