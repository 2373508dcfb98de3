package disk

import (
	"fmt"
	"strings"

	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// cells draws the batches of a file, each as long as it is and with what it says. One that is too
// short for that hangs under the file by a thread.
func (s *scene) cells(f *file, b, under draw.Box, k float32) {
	t := s.in.Theme
	edge := t.Line
	if f.state == staged {
		edge = t.State.Edge
	}
	if f.state != active && !f.fresh && f.size > 0 {
		s.Rect(draw.B(b.X, b.Y, float32(f.size)*k, b.H),
			draw.Fill(t.Card).Edged(edge, 1.2).Round(7))
	}
	if s.indexed { // that is where the entries of the index stand
		under = draw.Box{}
	}
	pins := b.X - 20
	var widened []span
	if under.Empty() && !s.indexed {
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
		do := func() { pins = s.batch(batch, at, under, pins, f.old) }
		switch {
		case way <= 0:
		case way < 1:
			s.Faded(way, do)
		default:
			do()
		}
	}
}

// least is the width of a cell that can be told from others, pinLeast the room for a record that
// has too few bytes for one.
const (
	least    = 14
	pinLeast = 80
)

// batch draws the records of a batch side by side, and returns how far the threads under the file
// reach.
func (s *scene) batch(b *record.Batch, at, under draw.Box, pins float32, old bool) float32 {
	list := s.in.Cache.Batch(b).Records
	n := float32(len(list))
	switch {
	case n == 0:
	case at.W < least && !under.Empty() && n <= 4:
		for i := range list {
			pins = s.pin(&list[i], at, under, pins)
		}
	case at.W/n >= least:
		w := at.W / n
		for i := range list {
			s.cell(&list[i], draw.B(at.X+float32(i)*w, at.Y, w, at.H).Pad(min(2, w/10), 3), old, b)
		}
	default:
		s.Rect(at.Pad(min(1, at.W/10), 3), s.in.Theme.Plain.Style(1, min(4, at.W/3)))
	}
	return pins
}

// cell is a record: its shape tells its kind, its colour the key.
func (s *scene) cell(r *view.Record, b draw.Box, old bool, of *record.Batch) {
	t := s.in.Theme
	pair, sign := s.tint(r), ""
	if old && s.sweep != nil && s.sweep.drops(r.Offset) && s.passed(r.Offset) > 0 {
		pair = t.Gone
	}
	style := pair.Style(1.6, min(7, b.W/4))
	switch r.Kind {
	case view.KindTombstone:
		style = draw.Fill(t.Card).Edged(pair.Edge, 1.8).Round(min(7, b.W/4)).Dashed(5, 4)
		sign = "∅"
	case view.KindCommit:
		style, sign = t.Live.Style(1.6, 3), "COMMIT"
	case view.KindAbort:
		style, sign = t.Gone.Style(1.6, 3), "ABORT"
	case view.KindReset:
		style, sign = t.State.Style(1.6, 3), "RESET"
	case view.KindEmpty:
		style = draw.Edge(t.Mute, 1.2).Dashed(3, 3).Round(5)
	}
	s.At(draw.Boxes, func() { s.Rect(b, style) })
	clip := s.Boxes[0]
	line := fmt.Sprintf("select %s/%s/%d", s.dir(), s.node, r.Offset)
	s.Hit(draw.Hit{Box: b.Meet(clip), Line: line, Tip: s.in.TipOf(r), Say: s.in.TipOf(r)})
	s.mark(view.SelectRecord, r.Offset, b)
	if s.indexed && t.Data(theme.Tiny).Bold().Width(fmt.Sprint(s.after.EndOffset-1)) > b.W-6 {
		return // number all cells or none; the index entries below give the scale
	}
	value := r.Value
	if r.Size > 40 {
		value = ""
	}
	if value == "" && r.NoKey && of.Count == 1 {
		value = i18n.Bytes(s.in.Lang, int64(of.Size()))
	}
	words, px := t.Words(s.px), s.px
	if px == theme.Lead && b.H >= 60 {
		px = theme.Head
	}
	offset := t.Data(px).In(t.Ink)
	if r.NoKey {
		offset = offset.Bold()
	}
	if b.H < 2*(s.px+6) && b.H >= 13 && r.Key != "" { // one line holds offset, key and sign
		name := strings.TrimSpace(r.Key + " " + sign)
		w := words.Size(min(px, b.H-3)).Bold().In(pair.Edge).At(draw.Middle)
		view.Whole(s.Kit, b.Pad(1.5, 0), w, fmt.Sprint(r.Offset, ": ", name), name,
			strings.TrimSpace(fmt.Sprint(r.Offset, " ", sign)))
		return
	}
	if b.H < s.px+6 && b.H >= 13 {
		view.Whole(s.Kit, b.Pad(2, 0), offset.Size(min(px, b.H-3)).At(draw.Middle),
			strings.TrimSpace(fmt.Sprint(r.Offset, " ", sign)), sign)
		return
	}
	s.stack(b, word{r.Key, words.Size(px).Bold().In(pair.Edge)}, word{sign, words.In(t.Ink)},
		word{fmt.Sprint(r.Offset), offset}, word{value, words.In(t.Ink)})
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
	s.At(draw.Labels, func() {
		for i, x := range fit {
			s.TextIn(draw.B(b.X+2, y+float32(i)*line, b.W-4, line), x.text, x.w)
		}
	})
}

// pin hangs a record that has too few bytes to be seen under its place in the file, or sets it over
// it, behind the last one that is there.
func (s *scene) pin(r *view.Record, at, under draw.Box, last float32) float32 {
	t, pair := s.in.Theme, s.tint(r)
	w := t.Words(s.px).Bold().In(pair.Edge)
	text := fmt.Sprintf("%d %s", r.Offset, r.Key)
	switch {
	case r.Kind == view.KindTombstone:
		text += " ∅"
	case r.Kind == view.KindCommit:
		text += "COMMIT"
	case r.Kind == view.KindAbort:
		text += "ABORT"
	case r.Size <= 12:
		text += " " + r.Value
	}
	b := draw.B(max(at.X-12, last+8, under.X), under.Y, w.Width(text)+16, under.H)
	if b.Right() > under.Right() {
		return last
	}
	s.At(draw.Boxes, func() {
		x := at.X + at.W/2
		thread := draw.Edge(pair.Edge, 1.8)
		foot := draw.P(max(b.X+7, min(at.X, b.Right()-7)), b.Y)
		switch {
		case under.Bottom() <= at.Y:
			s.Line(thread, draw.P(x, at.Bottom()-2), draw.P(x, at.Y), draw.P(foot.X, b.Bottom()))
		case under.Y >= at.Bottom():
			s.Line(thread, draw.P(x, at.Y+2), draw.P(x, at.Bottom()), foot)
		}
		style := draw.Fill(t.Card).Edged(pair.Edge, 1.5).Round(7)
		if r.Kind == view.KindTombstone {
			style = style.Dashed(4, 3)
		}
		s.Rect(b, style)
	})
	s.At(draw.Labels, func() { s.TextIn(b.Pad(7, 0), text, w) })
	line := fmt.Sprintf("select %s/%s/%d", s.dir(), s.node, r.Offset)
	s.Hit(draw.Hit{Box: b, Line: line, Tip: s.in.TipOf(r), Say: s.in.TipOf(r)})
	s.mark(view.SelectRecord, r.Offset, b)
	return b.Right()
}

func (s *scene) tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.plain
	}
	s.in.Explain(view.SymbolRecord)
	s.in.ExplainKind(r.Kind)
	return s.in.Theme.Key(s.in.Overview.Tint(r.Key))
}
