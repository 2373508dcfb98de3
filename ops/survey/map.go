package survey

import (
	"slices"
	"sort"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// Traits are what the batches of a strip have about them.
type Traits uint8

// The traits.
const (
	Data Traits = 1 << iota
	Transactional
	Control
	Horizon
	Empty
	Damaged
)

// Strip is a stretch of a segment: the batches that begin in it.
type Strip struct {
	// At is where the first of them begins, -1 if there is none, Offset its first offset.
	At, Offset int64
	// Last is the last offset, MaxTimestamp the latest time.
	Last, MaxTimestamp int64
	Batches, Records   int64
	Traits             Traits
}

// Segment is one .log on the map.
type Segment struct {
	File inspect.File
	Base int64
	// Read is how many of its bytes are on the map.
	Read   int64
	Strips []Strip
	// step is the number of bytes of a strip.
	step int64
}

// Map is a partition at a glance.
type Map struct {
	Segments []Segment
	// Size is the number of bytes of all segments.
	Size int64
	// last is the segment that was written to last: batches come in order.
	last int
}

// The most strips of one segment, and of all of them.
const (
	stripsOfOne = 256
	stripsOfAll = 1 << 16
	stripMin    = 64 // bytes: less than a batch
)

// New knows the segments by their names and sizes only.
func New(files []inspect.File) *Map {
	m := &Map{}
	logs := inspect.Logs(files)
	most := min(stripsOfOne, max(stripsOfAll/max(len(logs), 1), 4))
	for _, f := range logs {
		n := min(max(f.Size/stripMin, 1), int64(most))
		s := Segment{File: f, Base: inspect.BaseOffset(f.Name), step: max((f.Size+n-1)/n, 1)}
		s.Strips = make([]Strip, n)
		for i := range s.Strips {
			s.Strips[i] = Strip{At: -1, Offset: -1, Last: -1, MaxTimestamp: record.NoTimestamp}
		}
		m.Segments = append(m.Segments, s)
		m.Size += f.Size
	}
	return m
}

// Take enters a batch of a file. Those of a segment come in order.
func (m *Map) Take(file string, e *inspect.Entry) {
	if m.last >= len(m.Segments) || m.Segments[m.last].File.Name != file {
		m.last = slices.IndexFunc(m.Segments, func(s Segment) bool { return s.File.Name == file })
		if m.last < 0 {
			m.last = 0
			return
		}
	}
	s := &m.Segments[m.last]
	s.Read = e.Position + int64(e.Size())
	x := &s.Strips[min(e.Position/s.step, int64(len(s.Strips)-1))]
	if x.At < 0 {
		x.At, x.Offset = e.Position, e.BaseOffset
	}
	x.Last, x.MaxTimestamp = max(x.Last, e.LastOffset()), max(x.MaxTimestamp, e.MaxTimestamp)
	x.Batches++
	x.Records += e.Records
	x.Traits |= TraitsOf(e)
}

// TraitsOf are the traits of one batch.
func TraitsOf(e *inspect.Entry) Traits {
	var t Traits
	for _, x := range [...]struct {
		is  bool
		bit Traits
	}{
		{!e.Control(), Data}, {e.Transactional(), Transactional}, {e.Control(), Control},
		{e.Attributes.HasDeleteHorizon() && !e.Legacy(), Horizon}, {e.Count == 0, Empty},
		{e.Err != nil, Damaged},
	} {
		if x.is {
			t |= x.bit
		}
	}
	return t
}

// Near is where a batch begins at or before a byte of the segment, as far as the map knows: at the
// beginning of the file if it knows nothing.
func (s *Segment) Near(at int64) int64 {
	for i := min(at/s.step, int64(len(s.Strips)-1)); i >= 0; i-- {
		if x := &s.Strips[i]; x.At >= 0 && x.At <= at {
			return x.At
		}
	}
	return 0
}

// Page gives up to n batches of the segment, from the one that begins at a byte.
func (s *Segment) Page(at int64, n int) []inspect.Entry {
	var list []inspect.Entry
	r := inspect.NewReader(s.File)
	for r.GoTo(at); len(list) < n; {
		e, ok, _ := r.Next()
		if !ok {
			break
		}
		list = append(list, e)
	}
	return list
}

// Back is where the batch begins that lies n batches before the one at a byte.
func (s *Segment) Back(at int64, n int) int64 {
	if at <= 0 {
		return 0
	}
	var before []int64
	for from := at; len(before) < n && from > 0; {
		to := from
		from = s.Near(max(from-1, 0))
		var found []int64
		r := inspect.NewReader(s.File)
		for r.GoTo(from); ; {
			e, ok, _ := r.Next()
			if !ok || e.Position >= to {
				break
			}
			found = append(found, e.Position)
		}
		before = append(found, before...)
	}
	if len(before) == 0 {
		return 0
	}
	return before[max(len(before)-n, 0)]
}

// Of is the segment that holds an offset, -1 if it lies before all of them.
func (m *Map) Of(offset int64) int {
	return sort.Search(len(m.Segments), func(i int) bool {
		return m.Segments[i].Base > offset
	}) - 1
}

// With is the same map over the same files, read in another way.
func (m *Map) With(files []inspect.File) *Map {
	other := &Map{Segments: slices.Clone(m.Segments), Size: m.Size}
	for i, f := range inspect.Logs(files) {
		other.Segments[i].File = f
	}
	return other
}
