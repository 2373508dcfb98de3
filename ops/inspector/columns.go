package inspector

import (
	"fmt"
	"slices"

	"highwater/core/record"
	"highwater/ops/compare"
	"highwater/ops/survey"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// Sizes of the close view: a column, and a record in it.
const (
	columnWide = 96
	columnLess = 74 // where there is room for little
)

// columns draws what both copies hold around an offset, one above the other. above is where the
// ruler ends, from which two lines lead here.
func (p *pic) columns(r *ruler, above float32, b draw.Box) draw.Box {
	list := p.Match.Columns
	wide, high := float32(columnWide), min(max(b.H*0.12, 50), 84)
	if p.small {
		wide, high = columnLess, min(max((b.H-34)/2, 26), 46)
	}
	names, b := b.CutLeft(18, 0)
	list = list[:min(len(list), max(int(b.W/wide), 1))]
	if len(list) == 0 || b.H < 2*high+30 {
		return draw.B(names.X, b.Y, b.Right()-names.X, b.H)
	}
	wide = min(b.W/float32(len(list)), 1.5*wide)
	from, to := r.x(list[0].Offset), r.x(list[len(list)-1].Offset+1)
	p.At(draw.Back, func() {
		p.Poly(draw.Fill(p.T.Paper.Mix(p.T.Wait.Fill, 0.5)), draw.P(from, above),
			draw.P(max(to, from+2), above), draw.P(b.X+wide*float32(len(list)), b.Y),
			draw.P(b.X, b.Y))
	})
	head, b := b.CutTop(20, 2)
	var lanes [2]draw.Box
	lanes[0], b = b.CutTop(high, 6)
	lanes[1], b = b.CutTop(high, 14)
	for i, lane := range lanes {
		p.TextIn(draw.B(names.X, lane.Y, names.W, high), p.sideLabel(i),
			p.T.Words(theme.Body).Bold())
	}
	for i := range list {
		x := b.X + float32(i)*wide
		logview.Offset(p.Kit, draw.B(x, head.Y, wide, head.H), list[i].Offset, list[i].Offset+1,
			theme.Small)
		for side, lane := range lanes {
			p.slot(&list[i], side, draw.B(x+3, lane.Y, wide-6, lane.H))
		}
	}
	return draw.B(names.X, b.Y, b.Right()-names.X, b.H)
}

// differs reports whether a difference shows at an offset of a copy.
func (p *pic) differs(side int, offset int64) bool {
	return slices.ContainsFunc(p.Match.Report.Found, func(f compare.Divergence) bool {
		return f.Offset == offset && (f.Replica == side || f.Kind == compare.OtherRecord)
	})
}

// slot draws a record of a copy, or the place of one that only the other copy has.
func (p *pic) slot(column *survey.Column, side int, b draw.Box) {
	x, wrong := column.Cells[side], p.differs(side, column.Offset)
	if x == nil {
		p.hole(column, side, b, wrong)
		return
	}
	c, text := p.cellOf(x)
	if !x.Batch.Control() && p.Match.Report.Hidden(side, &x.Batch) {
		c.Marks |= logview.Open // a reader of committed records does not get it
	}
	if wrong {
		c.Marks |= logview.Wrong
	}
	if x.Batch.Control() && b.H >= 60 {
		rest, cell := b.CutBottom(15, 0)
		logview.Whole(p.Kit, rest, p.T.Words(theme.Small).In(p.T.Mute).At(draw.Middle),
			fmt.Sprint("pid ", x.Batch.ProducerID))
		c.Draw(p.Kit, cell)
	} else {
		c.Draw(p.Kit, b)
	}
	p.Hit(draw.Hit{Box: b, Line: fmt.Sprintf("cell %d %d", side, column.Offset),
		Say: p.sideLabel(side) + " " + i18n.Number(column.Offset) + " " + text})
}

// cellOf returns a record as a cell and in words.
func (p *pic) cellOf(x *survey.Cell) (c logview.Cell, text string) {
	c.Px = theme.Body
	if x.Batch.Control() {
		switch text = x.Batch.Marker.Type.String(); x.Batch.Marker.Type {
		case record.ControlCommit:
			c.Kind = logview.Commit
		case record.ControlAbort:
			c.Kind = logview.Abort
		default:
			c.Key, c.Tint = text, p.T.State
		}
		return c, text
	}
	if c.Key, c.Value = cellText(x.Key), cellText(x.Value); x.Key != nil {
		c.Tint = p.T.Key(p.Match.tints[string(x.Key)] % 8)
	}
	if x.Value == nil {
		c.Kind = logview.Tombstone
	}
	return c, c.Key + " " + c.Value
}

// hole is the place of a record that only the other copy has.
func (p *pic) hole(column *survey.Column, side int, b draw.Box, wrong bool) {
	x := column.Cells[1-side]
	c := logview.Cell{Key: cellText(x.Key), Px: theme.Body, Marks: logview.Removed,
		Note: p.say("same.cleaned")}
	if x.Batch.Control() {
		c.Key = x.Batch.Marker.Type.String()
	}
	switch {
	case wrong:
		c.Marks, c.Note = logview.Missed, p.say("same.missing")
	case column.Offset >= p.Match.Report.Sides[side].End: // nothing to strike out
		c.Key, c.Note = "", p.say("same.later")
	}
	c.Draw(p.Kit, b)
}
