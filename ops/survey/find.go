package survey

import (
	"bytes"
	"errors"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// Query is what is looked for. The first record fits that has the offset or a later one, the time
// or a later one, the key, or the producer; what is not asked for is -1 or nil.
type Query struct {
	Offset, Time, Producer int64
	Key                    []byte
}

// Any asks for nothing yet.
func Any() Query {
	return Query{Offset: inspect.NoOffset, Time: record.NoTimestamp, Producer: record.NoProducerID}
}

// Place is where a record lies.
type Place struct {
	Segment int
	// At is where its batch begins, Record its place in the batch, -1 if only the batch is meant.
	At     int64
	Record int
	Offset int64
}

// errFound ends a walk over records.
var errFound = errors.New("found")

// Find looks for a record from a place on, which itself does not count. It reads what the map
// cannot rule out.
func (m *Map) Find(q Query, after Place) (Place, bool) {
	for i := after.Segment; i < len(m.Segments); i++ {
		s := &m.Segments[i]
		if i+1 < len(m.Segments) && q.Offset >= 0 && m.Segments[i+1].Base <= q.Offset {
			continue
		}
		at := int64(0)
		if i == after.Segment {
			at = after.At
		}
		r := inspect.NewReader(s.File)
		for r.GoTo(s.skip(&q, at)); ; {
			e, ok, _ := r.Next()
			if !ok {
				break
			}
			p := Place{Segment: i, At: e.Position, Record: -1, Offset: e.BaseOffset}
			if q.rules(&e) || !q.in(r, &e, after, &p) {
				continue
			}
			return p, true
		}
	}
	return Place{}, false
}

// skip passes over strips in which nothing can fit. What is not on the map yet is read.
func (s *Segment) skip(q *Query, at int64) int64 {
	for i := range s.Strips {
		x := &s.Strips[i]
		end := s.end(i)
		if x.Batches == 0 || end <= at {
			continue
		}
		if x.Traits&Damaged != 0 || x.Last >= q.Offset && x.MaxTimestamp >= q.Time {
			return max(at, x.At)
		}
		at = end
	}
	return at
}

// end is where the first batch begins that does not belong to a strip any more.
func (s *Segment) end(i int) int64 {
	for i++; i < len(s.Strips); i++ {
		if s.Strips[i].At >= 0 {
			return s.Strips[i].At
		}
	}
	return s.Read
}

// rules tells that nothing in a batch fits, by its header.
func (q *Query) rules(e *inspect.Entry) bool {
	return q.Offset > e.LastOffset() || q.Time > e.MaxTimestamp ||
		q.Producer >= 0 && e.ProducerID != q.Producer
}

// in looks through the records of a batch. An offset that has no record any more is found as the
// next one that has, as a fetch finds it.
func (q *Query) in(r *inspect.Reader, e *inspect.Entry, after Place, p *Place) bool {
	n := -1
	err := r.Records(e, func(x *record.Record) error {
		n++
		same := p.Segment == after.Segment && p.At == after.At && n <= after.Record
		if same || x.Offset < q.Offset || x.Timestamp < q.Time ||
			q.Key != nil && !bytes.Equal(x.Key, q.Key) {
			return nil
		}
		p.Record, p.Offset = n, x.Offset
		return errFound
	})
	return errors.Is(err, errFound)
}
