package inspect

import (
	"highwater/core/log"
	"highwater/core/record"
)

// Outline gives the log without its batches: enough for core/cleaner to say how far it could be
// cleaned and why not, whatever the size of the files. Of each segment it has the first batch's
// header. hw and checkpoint are -1 if they are not known; then the high watermark is taken for the
// log end offset.
func (r *Report) Outline(c log.Config, start, hw, checkpoint int64) *log.Log {
	l := &log.Log{Name: r.Name, Config: c.Frozen(), CleanerCheckpoint: checkpoint,
		FirstUnstable: NoOffset}
	for i := range r.Segments {
		s := &r.Segments[i]
		x := log.NewSegment(s.Base, "", s.Modified)
		x.Size, x.MaxTimestamp = int32(min(s.Size, 1<<31-1)), s.Indexed
		if i == len(r.Segments)-1 {
			x.MaxTimestamp = s.MaxTimestamp
		}
		if s.Batches > 0 {
			first := record.Header{BaseOffset: s.First, MaxTimestamp: s.FirstTimestamp}
			x.Batches, x.Positions = []record.Batch{{Header: first}}, []int32{0}
		}
		l.Segments = append(l.Segments, x)
		l.EndOffset = max(l.EndOffset, s.next)
	}
	if len(l.Segments) == 0 {
		l.Segments = []log.Segment{log.NewSegment(start, "", 0)}
	}
	l.LogStart = max(start, l.Segments[0].BaseOffset)
	l.HW = l.EndOffset
	if hw >= 0 {
		l.HW = min(hw, l.EndOffset)
	}
	if p := r.oldestOpen(); p != nil {
		l.FirstUnstable = p.OpenFirst
	}
	return l
}

// oldestOpen is the producer whose transaction has been open for longest, nil if there is none.
func (r *Report) oldestOpen() *Producer {
	var oldest *Producer
	for i := range r.Producers {
		p := &r.Producers[i]
		if p.OpenFirst != NoOffset && (oldest == nil || p.OpenFirst < oldest.OpenFirst) {
			oldest = p
		}
	}
	return oldest
}

// Stable is the first offset of the oldest open transaction and its producer, -1 without one.
func (r *Report) Stable() (offset, producer int64) {
	if p := r.oldestOpen(); p != nil {
		return p.OpenFirst, p.ID
	}
	return NoOffset, NoOffset
}

// Deadly is the base of the first closed segment, from an offset on, at which a pass of the cleaner
// would die, -1 if there is none. A wrong CRC alone is nothing to it.
func (r *Report) Deadly(from int64) int64 {
	for i := range r.Findings {
		f := &r.Findings[i]
		n := parseName(f.File)
		last := len(r.Segments) - 1
		switch f.Key {
		case "log-records", "log-size", "log-zero-tail", "log-tail", "file-unreadable":
			if n.kind == KindLog && last >= 0 && n.base < r.Segments[last].Base &&
				r.Segments[r.segmentAt(n.base)].next > from {
				return n.base
			}
		}
	}
	return NoOffset
}

// segmentAt is the index of the segment with a base.
func (r *Report) segmentAt(base int64) int {
	for i := range r.Segments {
		if r.Segments[i].Base == base {
			return i
		}
	}
	return 0
}
