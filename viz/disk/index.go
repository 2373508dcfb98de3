package disk

import (
	"strconv"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Index draws the directory of a partition with the two indexes of one file, and the way that the
// last search took through them.
type Index struct{}

// Draw implements view.Screen.
func (Index) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	each(k, in, area, f, "segment.bytes", func(s *scene, b draw.Box) {
		s.indexed, s.search = true, s.searched()
		var tables draw.Box
		height := max(min(b.H*0.46, 9*(s.px+7)), 3*(s.px+8)+8)
		switch byTime, byOffset := s.draws("time-index"), s.draws("offset-index"); {
		case byTime && byOffset:
			tables, b = aside(b, 0.42, 320, 440, height)
		case byTime || byOffset:
			tables, b = aside(b, 0.21, 170, 220, height)
		}
		s.indexes(tables)
		if in.Need(b.H, 40); b.H >= 40 {
			s.tape(b, draw.Box{})
		}
	})
}

// search is a search for a record, and the way to it.
type search struct {
	log.Path
	e *event.Event
}

// searched is the search of the step that plays or has just been played, nil if it has none.
func (s *scene) searched() *search {
	for i := range s.in.Step.Events {
		e := &s.in.Step.Events[i]
		if e.Kind != event.LookedUp || !s.about(e) || e.To < 0 {
			continue
		}
		p, _ := s.after.PathTo(e.From)
		if e.From < 0 {
			p, _ = s.after.PathToTime(e.D)
		}
		return &search{Path: p, e: e}
	}
	return nil
}

// indexes writes the entries of both indexes of the file that was searched, or else of the first.
func (s *scene) indexes(b draw.Box) {
	seg := &s.now().Segments[0]
	at, timeAt := -1, -1
	if p := s.search; p != nil {
		seg = &s.after.Segments[s.after.SegmentIndex(p.Segment)]
		at, timeAt = p.Entry, p.Time
	}
	times := make([][2]string, len(seg.TimeIndex))
	for i, x := range seg.TimeIndex {
		times[i] = [2]string{s.in.Say("index.time", "ms", x.Timestamp-api.Start.MS()), strconv.
			FormatInt(x.Offset, 10)}
	}
	offsets := make([][2]string, len(seg.Index))
	for i, x := range seg.Index {
		offsets[i] = [2]string{strconv.FormatInt(x.Offset, 10), i18n.Number(int64(x.Position))}
	}
	left, right := b, b
	if s.draws("time-index") && s.draws("offset-index") {
		left, right = b.CutLeft((b.W-14)/2, 14)
	}
	if s.draws("time-index") {
		s.entries(left, ".timeindex", [2]string{s.in.Say("index.when"), "offset"}, times, timeAt)
	}
	if s.draws("offset-index") {
		s.entries(right, ".index", [2]string{"offset", s.in.Say("index.position")}, offsets, at)
	}
}

// scanned reports whether the search has read the batch at an offset by now.
func (s *scene) scanned(offset int64) bool {
	p := s.search
	if p == nil || offset > p.e.To || offset < p.Segment {
		return false
	}
	seg := &s.after.Segments[s.after.SegmentIndex(p.Segment)]
	position := int64(seg.Positions[view.BatchAt(seg, offset)])
	return position >= p.e.B && float32(position-p.e.B) < float32(p.e.A)*s.t
}

// entries is one index: as many of its entries as there is room for, with the one that was used.
func (s *scene) entries(b draw.Box, name string, head [2]string, rows [][2]string, at int) {
	t := s.in.Theme
	line := s.px + 8
	room := max(int((b.H-8)/line)-2, 1)
	first := 0
	if at >= room {
		first = min(at-room/2, len(rows)-room)
	}
	last := min(first+room, len(rows))
	box := draw.B(b.X, b.Y, b.W, float32(last-first+2)*line+8)
	s.At(draw.Boxes, func() { s.Rect(box, draw.Fill(t.Card).Edged(t.Line, 1.2).Round(8)) })
	in := box.Pad(10, 4)
	row := func(i int) draw.Box { return draw.B(in.X, in.Y+float32(i)*line, in.W, line) }
	if last-first == len(rows) {
		s.write(row(0), name, t.Data(s.px).Bold())
	} else {
		s.pair(row(0), [2]string{name, i18n.Number(int64(len(rows)))}, t.Data(s.px).Bold())
	}
	s.pair(row(1), head, t.Words(s.px).In(t.Mute))
	for i := first; i < last; i++ {
		r, w := row(i-first+2), t.Data(s.px)
		if i == at {
			w = w.Bold().In(t.Flight.Edge)
			s.At(draw.Boxes, func() { s.Rect(r.Pad(-5, 1), t.Flight.Style(1.2, 5)) })
		}
		s.pair(r, rows[i], w)
	}
}

// pair writes two texts at the ends of a line.
func (s *scene) pair(b draw.Box, text [2]string, w draw.Words) {
	w = fitting(text[0]+"  "+text[1], b.W, w)
	s.write(b, text[0], w)
	s.write(b, text[1], w.At(draw.End))
}

// indexMarks is the height of the index entries under a segment.
const indexMarks = 15

// trail marks where the entries of the offset index point, and what a search has read of a file:
// from where the index led it to the record.
func (s *scene) trail(tapes map[int64]draw.Box, k float32) {
	if !s.indexed {
		return
	}
	t := s.in.Theme
	for i := range s.now().Segments {
		seg := &s.now().Segments[i]
		tape, ok := tapes[seg.BaseOffset]
		ok = ok && (s.holdsSubject(seg) || s.search != nil && s.search.Segment == seg.BaseOffset)
		for j := 0; ok && j < len(seg.Index); j++ {
			at := draw.P(tape.X+float32(seg.Index[j].Position)*k, tape.Bottom()+4)
			s.At(draw.Boxes, func() { s.Triangle(at, draw.Up, 9, draw.Fill(t.Wood)) })
			end := tape.Right() + 10
			if j+1 < len(seg.Index) {
				end = tape.X + float32(seg.Index[j+1].Position)*k - 6
			}
			if s.marksFit {
				view.Whole(s.Kit, draw.B(at.X+6, at.Y-2, end-at.X-6, indexMarks),
					t.Data(theme.Tiny), strconv.FormatInt(seg.Index[j].Offset, 10))
			}
		}
	}
	p := s.search
	if p == nil {
		return
	}
	tape := tapes[p.Segment]
	b := draw.B(tape.X+float32(p.e.B)*k, tape.Y-3, float32(p.e.A)*k*s.t, tape.H+6)
	s.Faded(theme.Clamp(4*s.t)*0.99, func() {
		s.At(draw.Boxes, func() {
			s.Rect(b, draw.Edge(t.Flight.Edge, 3).Round(6).MayCross())
		})
	})
}
