package disk

import (
	"cmp"
	"fmt"
	"sort"

	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/view"
)

// fileLabel writes a segment's label in a row, after the shape of a file if that costs no word.
// It returns the rest of the row.
func (s *shot) fileLabel(f *file, row draw.Box, gap float32, withOffsets bool) draw.Box {
	list := s.label(f, row.W, withOffsets)
	room := row.W - nodeview.File.Width(s.px)
	last := &list[len(list)-1]
	offsetsOverflow := withOffsets && rowWidth(list, gap) > room && last.text == s.offsets(f)
	if offsetsOverflow && f.size == int64(f.seg.Size) && len(f.seg.Batches) > 1 {
		last.text = fmt.Sprint(f.seg.Batches[0].BaseOffset, "–", view.SegEnd(f.seg)-1)
	}
	if rowWidth(list, gap) <= room && row.H >= s.px {
		row = nodeview.File.Before(s.Kit, row, s.px)
	}
	_, rest := row.CutLeft(min(s.row(row, gap, list...)-row.X, row.W), 0)
	return rest
}

func rowWidth(list []word, gap float32) float32 {
	width := -gap
	for _, w := range list {
		if w.text != "" {
			width += w.w.Width(w.text) + gap
		}
	}
	return width
}

// label names a segment, and adds the parts that are drawn. What does not fit is dropped from the
// end.
func (s *shot) label(f *file, room float32, withOffsets bool) (list []word) {
	words := s.T.Words(s.px)
	bold := words.Bold()
	note := word{s.note(f), words.In(s.T.Flight.Edge)}
	if s.showsCodecs() {
		note.w, withOffsets = words.Bold(), false
	}
	spare := room - note.w.Width(note.text) - 12
	switch {
	case s.draws("file-names"):
		data := s.T.Data(s.px).Bold()
		short := data.Width("…0000.log.cleaned") + 9
		if s.form() == asCells { // the digits that tell files apart are enough
			room = min(room, short)
		}
		list = append(list, word{named(f, data, min(room, max(room*0.45, 170, short))), data})
		if f.state == active {
			list = append(list, word{s.in.Say("stage.active"), bold})
		}
	case s.showsCodecs():
	case f.state == active:
		list = append(list, fittingWord(spare, bold, s.in.Say("disk.active-segment"),
			s.in.Say("stage.active")))
	case f.here < 0.5: // it is being created, and not active yet
	case s.comparesSegments():
		list = append(list, fittingWord(spare, words, s.compaction(f), s.in.Say("disk.rolled")))
	default:
		list = append(list, fittingWord(spare, words.In(s.T.Mute), s.in.Say("disk.rolled-segment"),
			s.in.Say("disk.rolled")))
	}
	list = append(list, note)
	if isArriving := f.size == 0 && len(f.seg.Batches) > 0; s.draws("sizes") && !isArriving {
		size := i18n.Bytes(s.in.Lang, f.size)
		if s.form() == asCells {
			size = i18n.Size(s.in.Lang, f.size)
		}
		list = append(list, word{size, words})
	}
	if withOffsets {
		list = append(list, word{s.offsets(f), words.In(s.T.Mute)})
	}
	if age := s.firstAge(f); age != note.text {
		list = append(list, word{age, words.In(s.T.Mute)})
	}
	return list
}

// fittingWord is the first text that fits a width, or else the last one.
func fittingWord(room float32, w draw.Words, texts ...string) word {
	return word{logview.FirstFitting(w, room, texts...), w}
}

// note is the highlighted part of a segment's label: the offsets that a lookup scanned, its side of
// the recovery point, the delete horizon, the age that segment.ms is compared with, or the codecs.
func (s *shot) note(f *file) string {
	if f.size == 0 || len(f.seg.Batches) == 0 {
		return ""
	}
	if p := s.search; p != nil && p.Segment == f.base && s.scan() >= 1 {
		for i, at := range f.seg.Positions {
			if int64(at) == eventview.LookedUp(p.e).Position {
				return s.in.Say("disk.scanned", "from", f.seg.Batches[i].BaseOffset, "to", p.e.To)
			}
		}
	}
	var age string
	if s.asks("ages") {
		age = s.firstAge(f)
	}
	return cmp.Or(s.flushNote(f), s.deleteHorizon(f.seg), age, s.codecs(f.seg))
}

// firstAge tells the age of a segment's first record, where ages are drawn.
func (s *shot) firstAge(f *file) string {
	if f.size == 0 || len(f.seg.Batches) == 0 || !s.draws("ages") || s.after.Config.Compact {
		return ""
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

// deleteHorizon says when the segment's first stamped batch expires, where that is drawn.
func (s *shot) deleteHorizon(seg *log.Segment) string {
	if !s.in.Cue.Parts.ShowsHere("horizon") {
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

// name is what ls calls a file.
func name(f *file) string {
	out := fmt.Sprintf("%020d.log", f.base)
	switch {
	case f.state == deleted:
		out += log.SuffixDeleted
	case f.fresh:
		out += log.SuffixCleaned
	case f.state == staged:
		out += f.seg.Suffix
	}
	return out
}

// named is a file's name, or as much of it as tells it apart in a width.
func named(f *file, w draw.Words, room float32) string {
	full := name(f)
	base := fmt.Sprintf("…%04d", f.base)
	return logview.FirstFitting(w, room, full, base+full[20:], base, fmt.Sprint(f.base), "")
}

// offsets tells the first and the last offset of a file.
func (s *shot) offsets(f *file) string {
	i := sort.Search(len(f.seg.Positions), func(i int) bool {
		return int64(f.seg.Positions[i]) >= f.size
	})
	if i == 0 {
		return s.in.Say("disk.empty")
	}
	return s.offsetsWords(f.seg.Batches[0].BaseOffset, f.seg.Batches[i-1].LastOffset())
}

func (s *shot) offsetsWords(from, to int64) string {
	if from == to {
		return s.in.Say("disk.offset", "n", from)
	}
	return s.in.Say("disk.offsets", "from", from, "to", to)
}
