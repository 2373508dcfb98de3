package disk

import (
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// sending is a batch that a step's producer is about to compress, and that will begin a file. The
// producer's box takes the row of that file, so the broker's box has to end above it.
type sending struct {
	seg   *log.Segment
	box   draw.Box
	scale float32 // that of the files
}

// producerGap is the space between the broker and the producer under it, in points.
const producerGap = 12

// sent returns what the step's producer sends, or nil if the picture does not show that.
func (s *shot) sent(broker draw.Box) *sending {
	turn := s.in.Steps
	hasCard := turn != nil && turn.Card != nil
	if !hasCard || !s.showsCodecs() || turn.Partition != s.dir() || s.form() != asBytes {
		return nil
	}
	_, end := s.ends()
	base := s.after.EndOffset
	seg := &end.Segments[max(end.SegmentIndex(base), 0)]
	if seg.BaseOffset != base || s.namedRecords(base, view.SegEnd(seg)) == nil {
		return nil
	}
	batch, files := &seg.Batches[0], s.shelve(end, s.tapeArea(s.logBox()), lying)
	if int(batch.Count) != turn.Card.RecordCount || batch.Codec() == record.None || files.many {
		return nil
	}
	row, _ := files.of(key{base, closed})
	box := draw.B(broker.X, row.Y+producerGap, broker.W, row.H+s.layout.padding+lineGap)
	return &sending{seg: seg, box: box.Meet(broker), scale: files.scale}
}

// drawProducer draws the producer with its batch as it is before the codec. The next press then
// shows what the codec has left of it.
func (s *shot) drawProducer(sent *sending) {
	turn, batch := s.in.Steps, &sent.seg.Batches[0]
	sender := turn.Rows[turn.At].From.Name
	title, frame := sent.box.Pad(s.layout.padding+tapePadding, lineGap).
		CutTop(nodeview.NameHeight, 0)
	shares, size := s.uncompressedShares(sent.seg)[0], 0
	for _, part := range shares {
		size += part.common + part.own
	}
	frame.W = min(float32(size)*sent.scale, frame.W)
	actor.Producer(s.in, s.in.After, sender).Draw(s.Kit, sent.box, title, func(ui.Kit) {
		s.row(nodeview.Client.Before(s.Kit, title, nodeview.NameSize), columnGap,
			word{s.in.Say("disk.producer", "name", sender), s.nameWords()},
			word{s.in.Say("disk.before-codec"), s.T.Words(s.px).In(s.T.Flight.Edge)})
		group := draw.Group{ID: name(&file{base: batch.BaseOffset}), Role: draw.RoleNote,
			Box: frame}
		s.Group(group, func() {
			s.At(draw.Boxes, func() {
				s.batchFrame(batch, frame, draw.Edge(s.T.Flight.Edge, frameEdge).Dashed(5, 3))
				s.packedRecords(batch, shares, frame.Pad(frameEdge, cellInset))
			})
		})
	})
}

// withoutCodec is a batch as it would be uncompressed. A corrupt or empty one stays as it is.
func withoutCodec(batch record.Batch) record.Batch {
	if records, err := batch.Records(); err == nil && len(records) > 0 {
		return record.Build(record.NewSpec(record.None), records)
	}
	return batch
}

// uncompressedShares is sharesOf for a segment's batches without their codec.
func (s *shot) uncompressedShares(seg *log.Segment) [][]share {
	type key struct{ first *record.Batch }
	return view.Memo(s.in.Cache, key{first: &seg.Batches[0]}, func() [][]share {
		plain := slices.Clone(seg.Batches)
		for i := range plain {
			plain[i] = withoutCodec(plain[i])
		}
		return sharesOf(plain)
	})
}

// uncompressedSize is the bytes that the batches written so far would take without their codecs.
// It is 0 if none has a codec.
func (s *shot) uncompressedSize() (size int64) {
	type key struct {
		first *record.Batch
		count int
	}
	hasCodec := func(b record.Batch) bool { return b.Codec() != record.None }
	if !slices.ContainsFunc(s.after.Segments,
		func(seg log.Segment) bool { return slices.ContainsFunc(seg.Batches, hasCodec) }) {
		return 0
	}
	for i := range s.after.Segments {
		seg := &s.after.Segments[i]
		if len(seg.Batches) == 0 {
			continue
		}
		sizes := view.Memo(s.in.Cache, key{first: &seg.Batches[0], count: len(seg.Batches)},
			func() (sizes []int64) {
				for _, batch := range seg.Batches {
					plain := withoutCodec(batch)
					sizes = append(sizes, int64(plain.Size()))
				}
				return sizes
			})
		for _, own := range sizes[:view.BatchAt(seg, s.upTo)] {
			size += own
		}
	}
	return size
}

// The room of a log's uncompressed length: in lines, in rows of files, and in points.
const (
	uncompressedLinesMost, uncompressedRows = 4, 2
	uncompressedHeight, uncompressedLeast   = 148, 120
)

// comparesUncompressed reports whether a stop sets sizes against segment.bytes, and a codec has
// saved some bytes. A length of many segments is left out, and so is one that would part a file
// from its magnified end.
func (s *shot) comparesUncompressed() bool {
	if !s.asks("size-limit") || !s.asks("sizes") || s.showsCodecs() || s.zoomPart().Size > 0 {
		return false
	}
	size := s.uncompressedSize()
	return size > s.after.SizeInBytes() &&
		size <= uncompressedLinesMost*s.after.Config.SegmentSize()
}

// drawUncompressed draws under the files how long they would be without their codec. That length
// wraps at segment.bytes, and an outcome counts its lines.
func (s *shot) drawUncompressed(area draw.Box, files *shelf) {
	const pitchLeast, pitchMost, radius = 20, 40, 4
	if files.many || !s.comparesUncompressed() {
		return
	}
	size := s.uncompressedSize()
	_, room := area.CutTop(files.rows[len(files.rows)-1].Bottom()-area.Y, rowGap)
	title, bars := room.CutTop(labelHeight, lineGap)
	lines := (size + files.limit - 1) / files.limit
	pitch := min(bars.H/float32(lines), pitchMost)
	if pitch < pitchLeast {
		return
	}
	_, isDecided := s.in.OutcomeTone(s.owners()...)
	tint := s.T.Wait
	words := s.T.Words(s.px).Bold().In(tint.Edge)
	logview.Note(s.Kit, "uncompressed", title, func() {
		logview.Whole(s.Kit, title, words, s.in.Say("disk.records-without-codec", "n", size),
			s.in.Say("disk.without-codec", "n", size))
	})
	for line := range lines {
		bar := draw.B(bars.X, bars.Y+float32(float32(line)*pitch),
			max(float32(min(size-line*files.limit, files.limit))*files.scale, 3), pitch-lineGap)
		logview.Note(s.Kit, fmt.Sprint("uncompressed ", line), bar, func() {
			style := draw.Edge(tint.Edge, 1.3).Dashed(5, 4).Round(min(radius, bar.W/2))
			if isDecided {
				style = style.Filled(tint.Fill)
				wall := draw.B(bar.X+float32(float32(files.limit)*files.scale), bar.Y, 3, bar.H)
				s.At(draw.Boxes, func() { s.Rect(wall, draw.Fill(s.T.Ink)) })
				logview.Whole(s.Kit, bar, s.T.Words(s.px).At(draw.Middle),
					s.in.Say("disk.would-fill", "n", line+1))
			} else {
				style = style.Filled(s.T.Panel.Mix(tint.Fill, 0.5))
			}
			s.At(draw.Boxes, func() { s.Rect(bar, style) })
		})
	}
}
