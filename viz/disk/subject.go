package disk

import (
	"fmt"
	"math"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// hasSubject reports whether the stop declares a subject. Without one, this is the full picture.
func (s *scene) hasSubject() bool { return s.in.Cue.Subject != nil }

// draws reports whether to draw a part that the full picture has by default.
func (s *scene) draws(part string) bool { return s.in.Cue.Parts.Shows(part) }

// follows reports whether a record has its colour and its labels.
func (s *scene) follows(r *view.Record) bool { return s.in.Cue.About(s.topic, s.part, r) }

// followsSegment reports whether a segment as a whole is part of the subject.
func (s *scene) followsSegment(base int64) bool {
	declared := s.in.Cue.Subject
	return declared != nil && (declared.All || declared.HasSegment(base))
}

// namedOffsets returns the ranges of this partition's offsets that the subject names.
func (s *scene) namedOffsets() (list []view.Offsets) {
	if !s.hasSubject() {
		return nil
	}
	for _, o := range s.in.Cue.Subject.Offsets {
		if p := o.Partition; p == nil || p.Topic == s.topic && p.Index == s.part {
			list = append(list, view.Offsets{From: o.First, To: o.Last + 1})
		}
	}
	return list
}

// namesOffsetIn reports whether the subject names an offset in [from, to).
func (s *scene) namesOffsetIn(from, to int64) bool {
	return slices.ContainsFunc(s.namedOffsets(),
		func(o view.Offsets) bool { return o.From < to && from < o.To })
}

// holdsSubject reports whether a segment is the subject, or has one of its offsets.
func (s *scene) holdsSubject(seg *log.Segment) bool {
	return s.followsSegment(seg.BaseOffset) || s.namesOffsetIn(seg.BaseOffset, view.SegEnd(seg))
}

// followsClient reports whether a consumer or a group is drawn: any, unless the subject names some.
func (s *scene) followsClient(name string) bool {
	declared := s.in.Cue.Subject
	return declared == nil || len(declared.Clients) == 0 || declared.HasClient(name)
}

// quietTint is the colour of whatever is not the subject.
func (s *scene) quietTint() theme.Pair {
	quiet := theme.Pair{Fill: s.T.Card.Mix(s.T.Mute, 0.2), Edge: s.T.Card.Mix(s.T.Mute, 0.45)}
	if s.T.High {
		quiet.Edge = s.T.Mute
	}
	return quiet
}

// segmentTint is the colour of a segment in a picture with a subject.
func (s *scene) segmentTint(base int64) theme.Pair {
	if s.followsSegment(base) {
		return s.T.Flight
	}
	return s.quietTint()
}

// tintAt is the colour of the segment that holds an offset.
func (s *scene) tintAt(offset int64) theme.Pair {
	for _, l := range []*log.Log{s.now(), s.after, s.before} {
		if i := l.SegmentIndex(offset); i >= 0 && offset < l.EndOffset {
			return s.segmentTint(l.Segments[i].BaseOffset)
		}
	}
	return s.quietTint()
}

// plainLabel names a segment in words, and adds the parts that are drawn.
func (s *scene) plainLabel(f *file, room float32, withOffsets bool) []word {
	words := s.T.Words(s.px)
	note, noteWords := s.note(f), words.In(s.T.Flight.Edge)
	var list []word
	green := words.Bold().In(s.T.Live.Edge)
	switch {
	case s.showsCodecs():
		noteWords, withOffsets = words.Bold(), false
	case s.draws("file-names"):
		data := s.T.Data(s.px).Bold()
		if s.byOffset() { // the digits that tell files apart are enough
			room = min(room, data.Width("…0000.log.cleaned")+9)
		}
		list = append(list, word{named(f, data, min(room, max(room*0.45, 170))), data})
		if f.state == active {
			list = append(list, word{s.in.Say("stage.active"), green})
		}
	case f.state == active:
		list = append(list, fittingWord(room-noteWords.Width(note)-12, green,
			s.in.Say("disk.active-segment"), s.in.Say("stage.active")))
	default:
		list = append(list, fittingWord(room-noteWords.Width(note)-12, words.In(s.T.Mute),
			s.in.Say("disk.rolled-segment"), s.in.Say("disk.rolled")))
	}
	list = append(list, word{note, noteWords})
	if s.draws("sizes") {
		size := i18n.Bytes(s.in.Lang, f.size)
		if s.byOffset() {
			size = i18n.Size(s.in.Lang, f.size)
		}
		list = append(list, word{size, words})
	}
	if withOffsets {
		list = append(list, word{s.offsets(f), words.In(s.T.Mute)})
	}
	return list
}

// fittingWord is the first text that fits a width, or else the last one.
func fittingWord(room float32, w draw.Words, texts ...string) word {
	for _, text := range texts {
		if w.Width(text) <= room {
			return word{text, w}
		}
	}
	return word{texts[len(texts)-1], w}
}

// plainRecord draws a record as wide as its bytes, in a picture with a subject. A marker, or one
// without a key, is labelled with its offset, and so are those in a segment of the subject.
func (s *scene) plainRecord(r *view.Record, b draw.Box) {
	switch {
	case s.follows(r) && !r.NoKey && r.Kind <= view.KindTombstone:
		s.record(s.cellOf(r, b.W), r, b)
		return
	case s.follows(r):
		s.offsetCell(r.Offset, b, !s.followsNeighbour(r))
	default:
		tint := s.tintAt(r.Offset)
		if s.scanned(r.Offset) {
			tint = s.T.Flight
		}
		s.At(draw.Boxes, func() { s.Rect(b, tint.Style(1, min(6, b.W/4))) })
		if tint == s.T.Flight && !s.indexed && b.H >= s.px+4 {
			view.Whole(s.Kit, b.Pad(2, 0), s.T.Words(s.px).At(draw.Middle), fmt.Sprint(r.Offset))
		}
	}
	s.mark(view.SelectRecord, r.Offset, b)
	s.logRow().Target(r, b, "")
}

// followsNeighbour reports whether a record like this one is of the subject at the next offset or
// the previous one.
func (s *scene) followsNeighbour(r *view.Record) bool {
	before, after := *r, *r
	before.Offset--
	after.Offset++
	return r.Kind == view.KindValue && (s.follows(&before) || s.follows(&after))
}

// offsetCell draws a record that is known by its offset. A narrow cell that stands alone swells
// around the number.
func (s *scene) offsetCell(offset int64, b draw.Box, alone bool) {
	const narrowest = 7 // that has a number; shorter records may lie too close together
	fill, number := draw.Fill(s.T.Flight.Edge), fmt.Sprint(offset)
	s.At(draw.Boxes, func() { s.Rect(b, fill.Round(min(6, b.W/4))) })
	if b.H < s.px+4 || b.W < narrowest {
		return
	}
	words := s.T.Words(s.px).Bold().In(s.T.Pale).At(draw.Middle)
	if lacking := words.Width(number) + 8 - b.W; lacking > 0 && alone {
		b = b.Pad(-lacking/2, (b.H-s.px-4)/2)
		s.At(draw.Labels, func() { s.Rect(b, fill.Round(6)) })
	}
	view.Whole(s.Kit, b.Pad(3, 0), words, s.in.Say("disk.offset", "n", offset), number)
}

// markNamedBatches draws the subject's batches in a bar whose batches are too short to be seen.
func (s *scene) markNamedBatches(f *file, bar draw.Box, scale float32) {
	const leastWidth = 7
	for _, named := range s.namedOffsets() {
		i := view.BatchAt(f.seg, named.From)
		if i >= len(f.seg.Batches) || f.seg.Batches[i].BaseOffset > named.From ||
			int64(f.seg.Positions[i]) >= f.size {
			continue
		}
		batch := &f.seg.Batches[i]
		at := draw.B(bar.X+float32(f.seg.Positions[i])*scale, bar.Y,
			max(float32(batch.Size())*scale, leastWidth), bar.H)
		if i == 0 { // the segment's label has its offset
			s.Rect(at, draw.Fill(s.T.Flight.Edge).Round(3))
		} else {
			s.offsetCell(named.From, at, true)
		}
		s.batchTarget(batch, at)
	}
}

// batchTarget lets a batch's first record be selected in a box.
func (s *scene) batchTarget(batch *record.Batch, b draw.Box) {
	if records := s.in.Cache.Batch(batch).Records; len(records) > 0 {
		s.logRow().Target(&records[0], b, "")
	}
}

// showsCodecs reports whether the picture compares batches by their codecs.
func (s *scene) showsCodecs() bool { return s.hasSubject() && s.draws("codecs") }

// largestSegment is the size that fills a row when codecs are compared.
func (s *scene) largestSegment() (size int64) {
	_, end := s.ends()
	for _, l := range []*log.Log{end, s.after} {
		for i := range l.Segments {
			size = max(size, int64(l.Segments[i].Size))
		}
	}
	return size + size/50 + 1
}

// codecBatches draws each batch of a file in the colour of its codec, with what it holds.
func (s *scene) codecBatches(f *file, row draw.Box, scale float32) {
	const dividedFrom = 6 // a narrower batch joins its neighbour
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
		s.Rect(at, tint.Style(1.2, min(6, at.W/3)))
		s.batchTarget(batch, at)
		if codec == codecs { // the segment's label says it
			codec = ""
		}
		if s.draws("batches") {
			words := s.T.Words(s.px)
			s.stack(at, word{s.in.Say("disk.records", "n", int(batch.Count)), words.Bold()},
				word{s.in.Say("disk.bytes", "n", batch.Size()), words}, word{codec, words})
		}
	}
}

// segmentEnd is the base offset of the segment after the one at a base, or the largest offset.
func segmentEnd(l *log.Log, base int64) int64 {
	for i := range l.Segments {
		if next := l.Segments[i].BaseOffset; next > base {
			return next
		}
	}
	return math.MaxInt64
}
