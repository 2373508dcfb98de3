package survey

import (
	"errors"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// Cell is a record as one copy of a partition holds it.
type Cell struct {
	Offset     int64
	Key, Value []byte
	// Segment and Batch are where it lies, Record its place in the batch.
	Segment int
	Batch   inspect.Entry
	Record  int
}

// Column is an offset with what each copy has there, nil for nothing.
type Column struct {
	Offset int64
	Cells  [2]*Cell
}

// cellMax is how much of a key or a value is kept.
const cellMax = 200

// errEnough ends a walk over records.
var errEnough = errors.New("enough")

// Columns lays two copies beside each other: up to n offsets at which one of them has something.
func Columns(a, b *Map, from int64, n int) []Column {
	cells := [2][]Cell{a.cells(from, n), b.cells(from, n)}
	var list []Column
	for len(list) < n && len(cells[0])+len(cells[1]) > 0 {
		c := Column{Offset: -1}
		for _, x := range cells {
			if len(x) > 0 && (c.Offset < 0 || x[0].Offset < c.Offset) {
				c.Offset = x[0].Offset
			}
		}
		for i, x := range cells {
			if len(x) > 0 && x[0].Offset == c.Offset {
				c.Cells[i], cells[i] = &x[0], x[1:]
			}
		}
		list = append(list, c)
	}
	return list
}

// cells reads up to n records from an offset on.
func (m *Map) cells(from int64, n int) []Cell {
	var list []Cell
	q := Any()
	q.Offset = from
	for i := max(m.Of(from), 0); i < len(m.Segments) && len(list) < n; i++ {
		r := inspect.NewReader(m.Segments[i].File)
		for r.GoTo(m.Segments[i].skip(&q, 0)); len(list) < n; {
			e, ok, _ := r.Next()
			if !ok {
				break
			}
			if e.LastOffset() < from || e.Err != nil {
				continue
			}
			at := -1
			// What can be read of a damaged batch is shown.
			_ = r.Records(&e, func(x *record.Record) error {
				if at++; x.Offset < from {
					return nil
				}
				list = append(list, Cell{Offset: x.Offset, Key: clip(x.Key), Value: clip(x.Value),
					Segment: i, Batch: e, Record: at})
				if len(list) == n {
					return errEnough
				}
				return nil
			})
		}
	}
	return list
}

// clip copies the first bytes of a key or a value.
func clip(p []byte) []byte {
	if p == nil {
		return nil
	}
	return append([]byte{}, p[:min(len(p), cellMax)]...)
}
