package disk

import (
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/view"
)

// note is the highlighted part of a segment's label: the offsets that a lookup scanned, the age
// that segment.ms is compared with, the delete horizon, or the codecs.
func (s *scene) note(f *file) string {
	if f.size == 0 || len(f.seg.Batches) == 0 {
		return ""
	}
	if p := s.search; p != nil && p.Segment == f.base {
		for i, at := range f.seg.Positions {
			if int64(at) == p.e.B {
				return s.in.Say("disk.scanned", "from", f.seg.Batches[i].BaseOffset, "to", p.e.To)
			}
		}
	}
	if text := s.flushNote(f); text != "" {
		return text
	}
	if text := s.deleteHorizon(f.seg); text != "" {
		return text
	}
	if s.in.Cue.End == nil || !s.in.Cue.Shows(view.SegmentAges) || s.after.Config.Compact {
		return s.codecs(f.seg)
	}
	age, key := s.clockMS()-f.seg.Batches[0].MaxTimestamp, "disk.first-ago"
	if age < 0 {
		age, key = -age, "disk.first-ahead"
	}
	if age < 1000 {
		return s.in.Say("disk.first-now")
	}
	if age >= 60_000 {
		age = (age + 30_000) / 60_000 * 60_000
	}
	return s.in.Say(key, "ms", calm(age))
}

// deleteHorizon says when the segment's first stamped batch expires, at stops that mention it.
func (s *scene) deleteHorizon(seg *log.Segment) string {
	if s.in.Cue.Details&view.DeleteHorizon == 0 {
		return ""
	}
	for i := range seg.Batches {
		switch horizon, ok := seg.Batches[i].DeleteHorizon(); {
		case ok && horizon <= s.clockMS():
			return s.in.Say("disk.horizon-passed")
		case ok:
			return s.in.Say("disk.horizon-in", "ms", calm(horizon-s.clockMS()))
		}
	}
	return ""
}

// codecs lists the codecs in a segment. "Uncompressed" alone is worth saying only if the log ends
// with a compressed batch.
func (s *scene) codecs(seg *log.Segment) string {
	if !s.draws("codecs") {
		return ""
	}
	var names []string
	plain := s.in.Say("disk.uncompressed")
	for i := range seg.Batches {
		name := plain
		if c := seg.Batches[i].Codec(); c != record.None {
			name = c.String()
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	text := strings.Join(names, " + ")
	if text == plain && s.lastCompressed(s.after.ActiveSegment()) == "" && !s.hasSubject() {
		return ""
	}
	return text
}

// lastCompressed describes the last batch of a segment if it is compressed.
func (s *scene) lastCompressed(seg *log.Segment) string {
	n := len(seg.Batches)
	if n == 0 || !s.draws("codecs") || seg.Batches[n-1].Codec() == record.None {
		return ""
	}
	b := &seg.Batches[n-1]
	return s.in.Say("disk.last-batch", "codec", b.Codec().String(), "n", b.Size())
}

// lost counts the records that the cluster has lost.
func (s *scene) lost() (n int64) {
	for _, run := range logrow.Lost(s.in, s.topic, s.part) {
		if run.Cluster == s.node.Cluster() {
			n += run.Count
		}
	}
	return n
}

// warn writes a warning in the free part of a segment's row, from x on.
func (s *scene) warn(row draw.Box, x float32, text string) {
	view.Whole(s.Kit, draw.B(x+8, row.Y, row.Right()-x-16, row.H),
		s.T.Words(s.px).Bold().In(s.T.Gone.Edge), text)
}
