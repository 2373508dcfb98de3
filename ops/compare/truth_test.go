package compare_test

import (
	"maps"
	"slices"

	"github.com/stretchr/testify/require"

	"highwater/core/record"
)

// table is what a read_committed consumer ends up with: by key, the latest value, or every value
// of a topic that is not compacted.
type table map[string][]string

func (c *cluster) put(t table, key, value string) {
	switch {
	case value == "":
		delete(t, key)
	case c.compacted:
		t[key] = []string{value}
	default:
		t[key] = append(t[key], value)
	}
}

// committedBelow reports whether a write was committed before the log reached an offset.
func (w write) committedBelow(end int64) bool {
	if w.txn == nil {
		return w.offset < end
	}
	return w.txn.committed && w.txn.marker < end
}

// truth is what the producers had committed when the log reached an offset.
func (c *cluster) truth(end int64) table {
	t := table{}
	for _, w := range c.writes {
		if c.forked || w.committedBelow(end) {
			c.put(t, w.key, w.value)
		}
	}
	return t
}

// held returns the records of a replica, each with the transaction that the replica puts it in.
func (c *cluster) held(replica int) (records []write) {
	open := map[int64]*transaction{}
	for _, s := range c.logs[replica].Segments {
		for _, b := range s.Batches {
			if open[b.ProducerID] == nil && b.Transactional() {
				open[b.ProducerID] = &transaction{}
			}
			if b.Count == 0 && b.Transactional() && !b.Control() { // It keeps a transaction open.
				records = append(records, write{offset: b.BaseOffset, txn: open[b.ProducerID]})
			}
			require.NoError(c.t, b.Walk(nil, func(r *record.Record) error {
				txn := open[b.ProducerID]
				if !b.Control() {
					records = append(records, write{r.Offset, string(r.Key), string(r.Value), txn})
					return nil
				}
				marker, err := record.ParseControlRecord(r)
				*txn = transaction{r.Offset, marker.Type == record.ControlCommit}
				delete(open, b.ProducerID)
				return err
			}))
		}
	}
	return records
}

// reads is a replica's table, including records that its last stable offset holds back.
func (c *cluster) reads(replica int) table {
	t := table{}
	for _, w := range c.held(replica) {
		if w.committedBelow(c.logs[replica].EndOffset) {
			c.put(t, w.key, w.value)
		}
	}
	return t
}

// mismatched returns the keys of the records for which a replica has another transaction than the
// producer had, as far as differ tells them apart.
func (c *cluster) mismatched(replica int, differ func(held, actual transaction) bool) []string {
	var keys []string
	for _, h := range c.held(replica) {
		i := slices.IndexFunc(c.writes, func(w write) bool { return w.offset == h.offset })
		if h.txn != nil && c.writes[i].txn.marker < c.logs[replica].EndOffset &&
			differ(*h.txn, *c.writes[i].txn) {
			keys = append(keys, h.key)
		}
	}
	return keys
}

func otherMarker(held, actual transaction) bool  { return held.marker != actual.marker }
func otherOutcome(held, actual transaction) bool { return held.committed != actual.committed }
func stillOpen(held, actual transaction) bool    { return held.marker == 0 && actual.marker > 0 }

// intact reports that a replica returns what was committed and lacks no marker that it needs.
func (c *cluster) intact(replica int) bool {
	return len(c.mismatched(replica, otherMarker)) == 0 &&
		maps.EqualFunc(c.reads(replica), c.truth(c.logs[replica].EndOffset), slices.Equal)
}

// readable returns the values that a consumer ends up with from at least one replica.
func (c *cluster) readable() map[string]bool {
	values := map[string]bool{}
	for i := range c.logs {
		for _, list := range c.reads(i) {
			for _, value := range list {
				values[value] = true
			}
		}
	}
	return values
}

// live holds the newest surviving committed value of each key that was not deleted since. Without
// compaction, every surviving committed value is live.
func (c *cluster) live() table {
	readable, live := c.readable(), table{}
	for _, w := range c.writes {
		if (w.txn == nil || w.txn.committed) && (w.value == "" || readable[w.value]) {
			c.put(live, w.key, w.value)
		}
	}
	return live
}
