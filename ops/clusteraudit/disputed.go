package clusteraudit

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/record"
	"highwater/ops/compare"
	"highwater/ops/inspect"
)

// disputedTransaction locates the first batch that is committed on one replica and aborted on the
// other. Once their keys are overwritten, ops/compare only counts such records.
func disputedTransaction(report *compare.Report, sides [2]*batchCursor) []compare.Divergence {
	a, b := sides[0], sides[1]
	for more := b.next(); more && a.next(); {
		for more && b.BaseOffset < a.BaseOffset {
			more = b.next()
		}
		bothHaveRecords := more && a.BaseOffset == b.BaseOffset && a.Count != 0 && b.Count != 0
		if !bothHaveRecords || report.Hidden(0, &a.Entry) == report.Hidden(1, &b.Entry) {
			continue
		}
		d := compare.Divergence{Kind: compare.CommittedBecomesAborted, Offset: a.BaseOffset,
			Producer: a.ProducerID, Overwritten: true,
			Readings: [2]compare.Reading{{Offset: -1}, {Offset: -1}}}
		visible := 0
		if report.Hidden(0, &a.Entry) {
			visible = 1
		}
		if sides[visible].firstRecord(&d.Key, &d.Readings[visible]) != nil {
			return nil
		}
		// The replica that ends the transaction later has missed its marker.
		var ends [2]int64
		var gaps [2]bool
		for i, side := range sides {
			ends[i], gaps[i] = side.nextMarker(d.Producer)
		}
		if ends[0] < ends[1] {
			d.Replica = 1
		}
		otherwise := compare.AbortedBecomesCommitted
		if d.Replica == visible {
			d.Kind, otherwise = otherwise, d.Kind
		}
		// After a gap, the earlier marker may belong to a later transaction too.
		if gaps[1-d.Replica] || ends[0] == ends[1] {
			d.Doubt(otherwise)
		}
		return []compare.Divergence{d}
	}
	return nil
}

// batchCursor steps through segments. ops/compare reports any read errors in them.
type batchCursor struct {
	inspect.Entry
	files  []inspect.File
	reader *inspect.Reader
}

func (c *batchCursor) next() (ok bool) {
	for {
		if c.reader != nil {
			c.Entry, ok, _ = c.reader.Next()
		}
		if ok || len(c.files) == 0 {
			return ok
		}
		c.reader, c.files = inspect.NewReader(c.files[0]), c.files[1:]
	}
}

// nextMarker finds a producer's next marker, and reports whether an earlier one may be missing.
func (c *batchCursor) nextMarker(producer int64) (offset int64, gap bool) {
	for expected := c.NextOffset(); c.next(); expected = c.NextOffset() {
		gap = gap || c.BaseOffset > expected
		if c.Control() && c.ProducerID == producer {
			if c.Marker.EndsTransaction() {
				return c.BaseOffset, gap
			}
			gap = true
		}
	}
	return math.MaxInt64, gap
}

func (c *batchCursor) firstRecord(key *[]byte, reading *compare.Reading) error {
	return c.reader.Records(&c.Entry, func(r *record.Record) error {
		if reading.Offset < 0 {
			*key = slices.Clone(r.Key)
			*reading = compare.Reading{Offset: r.Offset, Size: len(r.Value),
				Value: slices.Clone(r.Value[:min(len(r.Value), compare.ValueMax)])}
		}
		return nil
	})
}

// addListConflicts names each replica whose aborted list contradicts its own markers, unless a
// finding says so already. All replicas can have this fault at once.
func (s *scan) addListConflicts(found findings) {
	named := map[int32]bool{}
	for _, f := range found {
		named[f.Broker] = named[f.Broker] || f.WrongIndex
	}
	for _, r := range s.replicas {
		conflict := r.aborted.conflict
		if conflict == nil || named[r.broker] {
			continue
		}
		f := &Finding{Kind: compare.CommittedBecomesAborted, Broker: r.broker,
			Offset: conflict.offset, Producer: conflict.producer, Overwritten: true,
			WrongIndex: true}
		reading := compare.Reading{Offset: noOffset}
		var c batchCursor
		c.files, _ = s.spool.files(r)
		for c.next() && c.BaseOffset < conflict.offset {
		}
		f.Unconfirmed = c.firstRecord(&f.Key, &reading) != nil
		if conflict.served {
			f.Kind = compare.AbortedBecomesCommitted
		} else {
			reading = compare.Reading{Offset: noOffset}
		}
		f.Returns = map[int32]compare.Reading{r.broker: reading}
		for _, other := range s.replicas {
			if other.aborted.conflict == nil || *other.aborted.conflict != *conflict {
				f.disagreeing = append(f.disagreeing, [2]int32{r.broker, other.broker})
			}
		}
		found[f.id()] = cmp.Or(found[f.id()], f)
	}
}
