package ledger

import (
	"slices"
	"strings"

	"highwater/core/key"
	"highwater/core/record"
)

// tableMax is how many keys of a table are remembered, as for a single read.
const tableMax = 64

// Row is the last value that a consumer has read for a key.
type Row struct {
	ID
	Partition int32
	Offset    int64
}

// Table is the state that a consumer's application builds from a topic. Only the records that poll
// returns change it, so it can differ from what its leader's log would give now. The zero value
// keeps none.
type Table struct {
	// IsPartial is set once a key has found no room.
	IsKept, IsPartial bool
	// Rows are sorted by key.
	Rows []Row
}

// Apply stores a record's value, or removes its key if it is a tombstone.
func (t *Table) Apply(partition int32, r *record.Record) {
	row := Row{ID: IDOf(r), Partition: partition, Offset: r.Offset}
	i, isKnown := slices.BinarySearchFunc(t.Rows, row,
		func(a, b Row) int { return strings.Compare(a.Key, b.Key) })
	switch {
	case r.Key == nil, r.Value == nil && !isKnown:
	case r.Value == nil:
		t.Rows = slices.Delete(t.Rows, i, i+1)
	case isKnown:
		t.Rows[i] = row
	case len(t.Rows) == tableMax:
		t.IsPartial = true
	default:
		t.Rows = slices.Insert(t.Rows, i, row)
	}
}

// Clear empties the table, so that it can be built again.
func (t *Table) Clear() { *t = Table{IsKept: t.IsKept} }

// Mix adds nothing for the zero value.
func (t *Table) Mix(k *key.Key) {
	if t.IsKept || t.IsPartial {
		k.Two(-(key.Flag(t.IsKept)<<1 | key.Flag(t.IsPartial)), int64(len(t.Rows)))
	}
	for _, row := range t.Rows {
		k.Text(row.Key)
		k.Text(row.Value)
		k.Two(int64(row.Partition), row.Offset)
	}
}
