package disk

import (
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/view"
)

// showsCodecs reports whether the picture compares batches by their codecs. That replaces their
// records, so a stop has to ask for it.
func (s *shot) showsCodecs() bool { return s.asks("codecs") }

// largestSegment is the size that fills a row when codecs are compared. Each value of a
// control has its own scale, because its data may be a hundred times smaller.
func (s *shot) largestSegment() (size int64) {
	own := slices.DeleteFunc(slices.Clone(s.layout.stops),
		func(stop *shot) bool { return stop.in.Overview != s.in.Overview })
	for _, l := range append(logsOf(own), s.after) {
		for i := range l.Segments {
			size = max(size, int64(l.Segments[i].Size))
		}
	}
	return size + size/50 + 1
}

// codecBatches draws each batch of a file in the colour of its codec, with what it holds.
func (s *shot) codecBatches(f *file, label, row draw.Box, scale float32) {
	const dividedFrom = 6 // a narrower batch joins its neighbour
	if s.namedRecords(f.base, view.SegEnd(f.seg)) != nil {
		s.packedBatches(f, label, row, scale)
		return
	}
	codecs := s.codecs(f.seg)
	for i := 0; i < len(f.seg.Batches) && int64(f.seg.Positions[i]) < f.size; i++ {
		batch := &f.seg.Batches[i]
		at := draw.B(row.X+float32(f.seg.Positions[i])*scale, row.Y, float32(batch.Size())*scale,
			row.H)
		for at.W < dividedFrom && i+1 < len(f.seg.Batches) &&
			int64(f.seg.Positions[i+1]) < f.size && f.seg.Batches[i+1].Codec() == batch.Codec() {
			i++
			at.W += float32(f.seg.Batches[i].Size()) * scale
		}
		at.W = max(at.W-1.5, 3)
		tint, codec := s.T.Wait, s.in.Say("disk.uncompressed")
		if batch.Codec() != record.None {
			tint, codec = s.T.Flight, batch.Codec().String()
		}
		s.batchTarget(batch, at)
		if codec == codecs { // the segment's label says it
			codec = ""
		}
		var lines []word
		words := s.T.Words(s.px)
		if s.draws("batches") {
			lines = []word{{s.in.Say("disk.records", "n", int(batch.Count)), words.Bold()},
				{s.in.Say("disk.bytes", "n", batch.Size()), words}, {codec, words}}
		}
		s.block(batch.BaseOffset, subject.PartPrefix+"batch", at, tint, lines...)
	}
}

// codecs lists the codecs in a segment. "Uncompressed" alone is worth saying only if codecs are
// compared, or the log ends with a compressed batch.
func (s *shot) codecs(seg *log.Segment) string {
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
	if text == plain && s.lastCompressed(s.after.ActiveSegment()) == "" && !s.showsCodecs() {
		return ""
	}
	if text == plain || !s.showsCodecs() || len(seg.Batches) == 0 ||
		s.namedRecords(seg.BaseOffset, view.SegEnd(seg)) == nil {
		return text
	}
	if count := int(seg.Batches[0].Count); count > 1 { // rows may differ in nothing else
		return s.in.Say("disk.in-batches", "codec", text, "n", count)
	}
	return s.in.Say("disk.one-by-one", "codec", text)
}

// lastCompressed describes the last batch of a segment if it is compressed.
func (s *shot) lastCompressed(seg *log.Segment) string {
	n := len(seg.Batches)
	if n == 0 || !s.draws("codecs") || seg.Batches[n-1].Codec() == record.None {
		return ""
	}
	b := &seg.Batches[n-1]
	return s.in.Say("disk.last-batch", "codec", b.Codec().String(), "n", b.Size())
}
