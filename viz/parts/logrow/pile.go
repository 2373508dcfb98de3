package logrow

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// NamesPile reports whether a folded column says what it holds: a large one does, in a picture
// about the removal of tombstones.
func (r *Row) NamesPile(c strip.Column) bool {
	const large = 100 // offsets
	return c.To-c.From >= large && r.Coordinated && !r.In.Cue.Subject.HasAll()
}

// drawNamedPile draws such a column as it arrives, stays or is removed.
func (r *Row) drawNamedPile(c strip.Column, b draw.Box) {
	l := r.Log
	switch had, has := l.Had.Within(c), l.Has.Within(c); {
	case had == 0:
		strip.Arrive(r.Kit, b, r.Fall, r.Play.Comes(l, min(c.To, l.After.EndOffset)-1),
			func(b draw.Box) { r.paintPile(l.Has, c, b) })
	case has == 0:
		r.Faded(1-r.Play.Goes(l, c.From), func() { r.paintPile(l.Had, c, b) })
	case l.Now == l.Before:
		r.paintPile(l.Had, c, b)
	default:
		r.paintPile(l.Has, c, b)
	}
}

// paintPile draws a cell with the number of a column's records, on top of two more sheets.
func (r *Row) paintPile(content strip.Content, c strip.Column, b draw.Box) {
	const sheets, step, margins = 2, 3, 5
	records := slices.DeleteFunc(slices.Clone(content), func(x *view.Record) bool {
		return x.Offset < c.From || x.Offset >= c.To || x.Kind == view.KindEmpty
	})
	count := len(records)
	if count == 0 {
		r.Absent(nil, logview.Removed, b, r.In.Say("replicas.cleaned"))
		return
	}
	cell, word := logview.Cell{ID: fmt.Sprint(c.From), Key: fmt.Sprint(count)}, "cell.records"
	cell.Tint, cell.Names = r.T.Plain, subject.NamePile
	short := r.In.Say("cell.records-short")
	var age string
	isOther := func(x *view.Record) bool { return x.Kind != view.KindTombstone }
	if !slices.ContainsFunc(records, isOther) {
		cell.Tint, word, short = r.T.Flight, "cell.tombstones", "∅"
		cell.Names += " " + subject.NameTombstone
		switch {
		case r.Expired == nil:
		case r.Expired(records[count-1].Offset):
			cell.Tint, age = r.T.Wait, r.In.Say("cell.pile-expired", "n", count)
		case !r.Expired(records[0].Offset):
			age = r.In.Say("cell.pile-young", "n", count)
		}
	}
	word = r.In.Say(word, "n", count)
	if end := r.Log.After.EndOffset; end < c.To { // the log ends within the column
		least := r.T.Words(theme.Body).Width(word) + 2*margins
		b.W = max(b.W*float32(end-c.From)/float32(c.To-c.From), min(b.W, least))
	}
	cell.Say, cell.Px = cell.Key+" "+word, theme.Body
	cell.Value = logview.FirstFitting(r.T.Words(theme.Body), b.W-margins, word, short)
	if age != "" && r.T.Words(theme.Body).Width(age) <= b.W-margins {
		cell.Relabel(cell.Key + " " + short)
		cell.Value = age
	}
	_, b = b.CutTop(sheets*step, 0)
	r.At(draw.Boxes, func() {
		for rise := float32(sheets * step); rise > 0; rise -= step {
			r.Rect(b.Pad(rise, 0).Shift(0, -rise), cell.Tint.Style(1, logview.Radius(b)))
		}
	})
	r.In.DrawCell(r.Kit, cell, b)
}

// drawEllipsis stands for offsets that the picture leaves out, once the log has reached them.
func (r *Row) drawEllipsis(c strip.Column, b draw.Box) {
	const radius, apart = 1.1, 3.4
	if r.Log.Now.EndOffset <= c.From {
		return
	}
	r.At(draw.Boxes, func() {
		for _, dx := range []float32{-apart, 0, apart} {
			r.Circle(b.Shift(dx, 0).Mid(), radius, draw.Fill(r.T.Mute))
		}
	})
	tip := r.In.Say("replicas.folded", "n", r.Log.Has.Within(c), "from", c.From, "to", c.To-1)
	r.Hit(draw.Hit{Box: b, Tip: tip, Say: tip})
}
