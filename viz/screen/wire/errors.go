package wire

import (
	"fmt"
	"slices"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
)

// errorCard is an error code under a leader's log. Each request that got it has a line to it,
// unless the log has grown into its way. The card also has the mark of the first of them.
type errorCard struct {
	part partID
	code errcode.Code
	box  draw.Box
}

// The sizes of error cards, in points.
const (
	errorRow      = 2*textLine + 8
	errorOverhang = 36 // to the right of its line, short of the next column's
	errorMargin   = 6
	errorRowsMost = 2
)

// pinError hangs the error of a rejected request under the point at which it was stopped. The place
// depends only on earlier requests, so it never changes. It reports whether there was one.
func (d *diagram) pinError(t *trip, v *verdict, stopped draw.Pt) bool {
	hasLine := !d.isOverAnother(t)
	for id, b := range d.recordAt {
		hasLine = hasLine && !(id.part == t.part && b.X < stopped.X && stopped.X < b.Right())
	}
	earlier := d.errorsOf(t.part)
	if n := len(earlier); n > 0 && earlier[n-1].code == t.Verdict.Code {
		if hasLine {
			d.drawErrorLine(wayToCard(stopped, earlier[n-1].box)...)
		}
		return true
	}
	lines := slices.Compact([]string{t.Verdict.Code.String(), v.text})
	l := &label{forms: [][]string{lines}, ink: v.pair.Edge, card: true, names: verdictPart}
	l.mark = d.markOf(fmt.Sprint("error ", t.index), t)
	l.mark.Tint, l.mark.Hollow, l.mark.Names = d.T.Gone, true, ""
	room := d.leader(t.part).reasons
	if d.labelSize(l, lines).X > room.W-2*errorMargin {
		l.mark = logview.Marker{}
	}
	x := stopped.X
	for _, c := range earlier { // the line passes them on the right
		x = max(x, c.box.Right()+2*errorMargin)
	}
	b, rows := placeError(room, x, d.labelSize(l, lines), earlier)
	if rows == 0 || hasLine && x > b.Right() || !d.claimErrorRows(rows) {
		return false
	}
	d.errors = append(d.errors, errorCard{part: t.part, code: t.Verdict.Code, box: b})
	level := room.Y - errorMargin/2 // between the log's offsets and the cards
	if hasLine {
		d.drawErrorLine(slices.Compact([]draw.Pt{stopped,
			draw.P(stopped.X, d.leader(t.part).log.Bottom()),
			draw.P(min(x, stopped.X+errorOverhang), level), draw.P(x, level), draw.P(x, b.Y)})...)
	}
	d.drawLabel(l, lines, b)
	return true
}

// keepError keeps the error of an attempt whose column a retry has taken over. It has no line,
// which would lead to the retry.
func (d *diagram) keepError(t *trip) {
	earlier := d.errorsOf(t.part)
	if !d.pinsErrors || t.Verdict.Kind != event.Refused ||
		slices.ContainsFunc(earlier, func(c errorCard) bool { return c.code == t.Verdict.Code }) {
		return
	}
	lines := []string{t.Verdict.Code.String(), d.in.Say("requests.rejected-earlier")}
	l := &label{forms: [][]string{lines}, ink: d.T.Gone.Edge, card: true, names: verdictPart}
	b, rows := placeError(d.leader(t.part).reasons, d.door(t).X, d.labelSize(l, lines), earlier)
	if rows > 0 && d.claimErrorRows(rows) {
		d.errors = append(d.errors, errorCard{part: t.part, code: t.Verdict.Code, box: b})
		d.drawLabel(l, lines, b)
	}
}

func (d *diagram) errorsOf(id partID) []errorCard {
	return slices.DeleteFunc(slices.Clone(d.errors), func(c errorCard) bool { return c.part != id })
}

// claimErrorRows notes that some rows of errors are needed, and reports whether they are there.
func (d *diagram) claimErrorRows(rows int) bool {
	d.missing.errorRows = max(d.missing.errorRows, rows)
	return rows <= d.errorRows || d.rehearsal
}

// placeError puts a card under x, beside the earlier ones or else below them. It returns how many
// rows that takes, or 0 if there is no room.
func placeError(room draw.Box, x float32, size draw.Pt, earlier []errorCard) (draw.Box, int) {
	for row := range errorRowsMost {
		y := room.Y + float32(row)*errorRow + 2
		left, right := room.X+errorMargin, room.Right()-errorMargin
		for _, c := range earlier {
			if c.box.Y == y {
				left = max(left, c.box.Right()+errorMargin)
			}
		}
		if left+size.X <= right {
			return draw.B(max(min(x+errorOverhang, right)-size.X, left), y, size.X, size.Y), row + 1
		}
	}
	return draw.Box{}, 0
}

// wayToCard leads from a stopped request to the top of a card, or round a corner to its side.
func wayToCard(from draw.Pt, card draw.Box) []draw.Pt {
	if x := min(max(from.X, card.X), card.Right()); x != from.X {
		return []draw.Pt{from, draw.P(from.X, card.Mid().Y), draw.P(x, card.Mid().Y)}
	}
	return []draw.Pt{from, draw.P(from.X, card.Y)}
}

func (d *diagram) drawErrorLine(way ...draw.Pt) {
	for i, to := range way[1:] {
		if to.Y != way[i].Y {
			d.arrows = append(d.arrows, [2]draw.Pt{way[i], to})
		}
	}
	d.At(draw.Links, func() { d.Line(draw.Edge(d.T.Gone.Edge, 1.4).Dashed(2, 3), way...) })
}
