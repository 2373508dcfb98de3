package disk

import (
	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// cells draws the batches of a file, each as long as it is and with what it says. One that is too
// short to see is widened.
func (s *scene) cells(f *file, b, ruler draw.Box, k float32) {
	t := s.in.Theme
	edge := t.Line
	if f.state == staged {
		edge = t.State.Edge
	}
	if f.state != active && !f.fresh && f.size > 0 && !s.hasSubject() {
		s.Rect(draw.B(b.X, b.Y, float32(f.size)*k, b.H),
			draw.Fill(t.Card).Edged(edge, 1.2).Round(7))
	}
	var widened []span
	if !s.indexed {
		widened = s.widened(f.seg, b, k)
	}
	for i := range f.seg.Batches {
		batch := &f.seg.Batches[i]
		at := draw.B(b.X+float32(f.seg.Positions[i])*k, b.Y, float32(batch.Size())*k, b.H)
		if widened != nil {
			at.X, at.W = widened[i].x, widened[i].w
		}
		way := float32(1)
		switch {
		case f.old:
			s.spots[batch.BaseOffset] = at
			way = 1 - 0.75*s.passed(batch.BaseOffset)
		case f.fresh:
			way = s.passed(batch.BaseOffset)
			if from, ok := s.spots[batch.BaseOffset]; ok && way < 1 {
				at = from.Lerp(at, theme.InOut(way))
			}
		default:
			way = s.fallen(batch.BaseOffset)
			at.Y -= (1 - theme.Out(way)) * 30
		}
		if way > 0 {
			s.Faded(way, func() { s.batch(batch, at, ruler) })
		}
	}
}

// least is the width of a cell that can be told from others.
const least = 14

// batch draws the records of a batch side by side, and their offsets into the row of a ruler.
func (s *scene) batch(b *record.Batch, at, ruler draw.Box) {
	list := s.in.Cache.Batch(b).Records
	w := at.W / float32(len(list))
	if w < least && (!s.hasSubject() || len(list) != 1) {
		tint := s.T.Plain
		if s.hasSubject() {
			tint = s.tintAt(b.BaseOffset)
		}
		s.Rect(at.Pad(min(1, at.W/10), 3), tint.Style(1, min(4, at.W/3)))
		return
	}
	for i := range list {
		s.sized(b, &list[i], draw.B(at.X+float32(i)*w, at.Y, w, at.H), ruler)
	}
}

// sized draws a record in a column that is as wide as its bytes. A batch of one record without a
// key is labelled with its size.
func (s *scene) sized(of *record.Batch, r *view.Record, column, ruler draw.Box) {
	b := column.Pad(min(2, column.W/10), min(3, column.H/10))
	if s.hasSubject() {
		s.plainRecord(r, b)
		return
	}
	c, size := s.cellOf(r, b.W), i18n.Bytes(s.in.Lang, int64(of.Size()))
	if r.NoKey && of.Count == 1 && r.Size > valueMax && s.draws("sizes") &&
		s.T.Words(theme.Tiny).Width(size) < b.W-5 {
		c.Value = size
	}
	s.record(c, r, b)
	if !ruler.Empty() {
		logview.Offset(s.Kit, draw.B(column.X, ruler.Y, column.W, ruler.H), r.Offset, r.Offset+1,
			s.px)
	}
}

// stack writes words under each other in the middle of a box, the first ones first where there is
// no room for all.
func (s *scene) stack(b draw.Box, list ...word) {
	line := s.px + 6
	var fit []word
	for _, x := range list {
		x.w = fitting(x.text, b.W-6, x.w).At(draw.Middle)
		if x.text != "" && x.w.Width(x.text) <= b.W-5 && float32(len(fit)+1)*line <= b.H {
			fit = append(fit, x)
		}
	}
	y := b.Mid().Y - float32(len(fit))*line/2
	for i, x := range fit {
		s.write(draw.B(b.X+2, y+float32(i)*line, b.W-4, line), x.text, x.w)
	}
}

// write sets one line on the layer of labels.
func (s *scene) write(b draw.Box, text string, w draw.Words) {
	s.At(draw.Labels, func() { s.TextIn(b, text, w) })
}

func (s *scene) tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.plain
	}
	s.in.ExplainKind(r.Kind)
	return s.in.Cell(s.topic, r).Tint
}
