package codecs

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// commonSign marks the bytes that records have in common.
const commonSign = "{ }"

// The sizes of a batch's frame and of a common part, in points.
const frameEdge, commonRadius = 1.4, 4

// mergesFrom is the share of a batch's arrival from which its common parts merge.
const mergesFrom = 0.35

// signHeight is the least height of a sign or an initial.
const signHeight = 16

// share is the bytes that a record adds to its batch: those that another record would need too,
// such as field names and the batch header, and its own.
type share struct{ common, own int }

// sharesOf divides each batch among its records by encoding them again, one more at a time. A
// record's own bytes are those that it adds to a compressed batch that holds its neighbour.
func sharesOf(batches []record.Batch) [][]share {
	var all []record.Record
	shares := make([][]share, len(batches))
	for i := range batches {
		records, err := batches[i].Records()
		if err != nil { // a corrupt batch is drawn as an empty frame
			continue
		}
		all = append(all, records...)
		shares[i] = make([]share, len(records))
	}
	first := 0
	for i := range batches {
		codec, before := batches[i].Codec(), 0
		for n := range shares[i] {
			size := encodedSize(codec, all[first:first+n+1]...)
			added := max(size-before, 0)
			own := added
			if len(all) > 1 && (n == 0 || codec == record.None) {
				own = min(addedBytes(codec, all[(first+n+1)%len(all)], all[first+n]), added)
			}
			shares[i][n] = share{common: added - own, own: own}
			before = size
		}
		first += len(shares[i])
	}
	return shares
}

// addedBytes is what a record takes after another one. Without a codec, lz4 finds what repeats.
func addedBytes(codec record.Codec, other, r record.Record) int {
	if codec == record.None {
		codec = record.LZ4
	}
	return max(encodedSize(codec, other, r)-encodedSize(codec, other), 0)
}

func encodedSize(codec record.Codec, records ...record.Record) int {
	numbered := make([]record.Record, len(records))
	for i, r := range records {
		r.Offset = int64(i)
		numbered[i] = r
	}
	batch := record.Build(record.NewSpec(codec), numbered)
	return int(batch.Size())
}

// sharesIn is sharesOf for a file. It measures the file as the stop leaves it, so that a batch
// keeps its look while the next ones arrive.
func sharesIn(s *inset.Canvas, f *logfiles.File) [][]share {
	type key struct {
		first *record.Batch
		count int
	}
	batches := f.Seg.Batches
	_, end := s.Ends()
	if i := logfiles.SameFile(end, f.Seg); i >= 0 && len(end.Segments[i].Batches) > len(batches) {
		batches = end.Segments[i].Batches
	}
	return view.Memo(s.In.Cache, key{first: &batches[0], count: len(batches)},
		func() [][]share { return sharesOf(batches) })
}

// packedBatches draws each batch as a frame that is as long as its bytes. Where the common part
// is too small for its name, the first file's label explains its sign.
func packedBatches(s *inset.Canvas, f *logfiles.File, label, row draw.Box, scale float32) {
	shares, hasSign := sharesIn(s, f), false
	for i := range f.Seg.Batches {
		batch := &f.Seg.Batches[i]
		way := s.Fallen(batch.BaseOffset)
		parts, extra := merging(shares[i], batch.Codec(), theme.Phase(way, mergesFrom, 1))
		frame := draw.B(row.X+float32(f.Seg.Positions[i])*scale, row.Y,
			float32(int(batch.Size())+extra)*scale, row.H).Meet(row).Pad(1, 0)
		s.Shown(theme.Phase(way, 0, logfiles.AppearsBy), func() {
			batchFrame(s, batch, frame, draw.Edge(s.T.Ink, frameEdge))
			isNamed := packedRecords(s, batch, parts, frame.Pad(frameEdge, inset.CellInset))
			hasSign = hasSign || !isNamed
			batchTarget(s, batch, frame)
		})
	}
	if hasSign && f.Base == s.After.Segments[0].BaseOffset && !label.Empty() {
		explainCommon(s, label)
	}
}

// merging returns the shares of a batch on their way from a common part each, at 0, to one for all,
// at 1. extra is the bytes that have yet to go.
func merging(shares []share, codec record.Codec, way float32) (parts []share, extra int) {
	if way >= 1 || codec == record.None {
		return shares, 0
	}
	parts = slices.Clone(shares)
	for n := 1; n < len(parts); n++ {
		left := int(float32(parts[0].common) * (1 - theme.InOut(way)))
		parts[n].common += left
		extra += left
	}
	return parts, extra
}

// packedRecords draws the shares of a batch's records to scale, each with its initial. It
// reports whether the common part has its name on it.
func packedRecords(s *inset.Canvas, batch *record.Batch, shares []share,
	b draw.Box) (isNamed bool) {
	records, words := s.In.Cache.Batch(batch).Records, s.T.Words(s.Px).At(draw.Middle)
	total := 0
	for _, part := range shares {
		total += part.common + part.own
	}
	sign, isPlain := commonSign, len(records) == 1 && batch.Codec() == record.None
	if b.H >= 2*inset.LabelHeight {
		var title draw.Box
		title, b = b.CutTop(inset.LabelHeight, 0)
		texts := []string{s.In.Say("disk.batch-of", "n", len(records)), view.Times(len(records))}
		if len(records) == 1 {
			texts = []string{records[0].Key}
		}
		logview.Whole(s.Kit, title, words, texts...)
	} else if isPlain { // it has no other place for its name
		sign = records[0].Key
	}
	scale := b.W / float32(max(total, 1))
	var kept draw.Box
	owns := make([]draw.Box, len(shares))
	for n, part := range shares {
		var common draw.Box
		common, b = b.CutLeft(float32(part.common)*scale, 0)
		owns[n], b = b.CutLeft(float32(part.own)*scale, 0)
		r := &records[n]
		if part.common > 0 {
			kept = common.Pad(0.5, 0)
			commonOf(s, r, kept, func() { isNamed = commonPart(s, kept, sign) })
		} else if s.In.Steps != nil { // so a press slides its own copy into the one that is kept
			commonOf(s, r, kept, func() { commonGround(s, kept) })
		}
	}
	for n, own := range owns { // above the common parts, which pass under them as they merge
		ownPart(s, &records[n], own)
	}
	return isNamed
}

// ownPart draws the bytes that only one record has, with its initial.
func ownPart(s *inset.Canvas, r *view.Record, b draw.Box) {
	block(s, r.Offset, b.Pad(min(0.5, b.W/4), 0), s.Tint(r))
	if b.H < signHeight {
		return
	}
	s.Group(draw.Group{ID: fmt.Sprint("initial ", r.Offset), Role: draw.RoleNote, Box: b}, func() {
		logview.Whole(s.Kit, b, s.T.Words(s.Px).At(draw.Middle).Bold(), fmt.Sprintf("%.1s", r.Key))
	})
}

// commonOf groups the common part of a record.
func commonOf(s *inset.Canvas, r *view.Record, b draw.Box, paint func()) {
	s.Group(draw.Group{ID: fmt.Sprint("common ", r.Offset), Role: draw.RoleNote, Box: b}, paint)
}

func commonGround(s *inset.Canvas, b draw.Box) {
	s.Rect(b, draw.Fill(s.T.Card.Mix(s.T.Mute, 0.25)).Round(commonRadius))
}

func batchFrame(s *inset.Canvas, batch *record.Batch, b draw.Box, edge draw.Style) {
	const radius = 7
	s.Group(draw.Group{ID: fmt.Sprint("batch ", batch.BaseOffset), Role: draw.RoleNote, Box: b},
		func() { s.Rect(b, edge.Filled(s.T.Card).Round(radius)) })
}

// commonPart has its name, a word to a line, or else a shorter text.
func commonPart(s *inset.Canvas, b draw.Box, text string) (isNamed bool) {
	const line = 17
	commonGround(s, b)
	words := s.T.Words(theme.Body).At(draw.Middle)
	first, second, _ := strings.Cut(s.In.Say("disk.common"), " ")
	if b.H >= 2*line && max(words.Width(first), words.Width(second))+commonRadius <= b.W {
		upper := draw.B(b.X, b.Mid().Y-line, b.W, line)
		logview.Whole(s.Kit, upper, words, first)
		logview.Whole(s.Kit, upper.Shift(0, line), words, second)
		return true
	}
	if b.H > theme.Body+2 {
		logview.Whole(s.Kit, b, words, text, commonSign)
	}
	return false
}

// explainCommon explains the common part's sign in what a label leaves free.
func explainCommon(s *inset.Canvas, label draw.Box) {
	const signWidth, columnMost, widthLeast = 22, 210, 116
	whole := s.Body
	_, b := label.CutLeft(max(whole.X+min(whole.W/2, columnMost)-label.X, 0), 0)
	if b.W < widthLeast {
		return
	}
	logview.Note(s.Kit, "common", b, func() {
		sign, rest := b.CutLeft(signWidth, inset.Gap)
		commonPart(s, sign.Pad(0, max(sign.H-signHeight, 0)/2), commonSign)
		logview.Whole(s.Kit, rest, s.T.Words(s.Px), s.In.Say("disk.common"))
	})
}
