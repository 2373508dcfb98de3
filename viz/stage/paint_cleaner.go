package stage

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
)

// poleClearance is the room between the cleaner and what stops it.
const poleClearance = 3

// The sizes of a record's timer, in points. It overlaps the edge of its record.
const timerHeight, timerOverlap = 18, 5

func (c Cleaner) paint(r *rowPainter) {
	r.box.H = cleanerHeight - 2
	if !c.HasLimit {
		c.paintSweep(r)
		return
	}
	c.group(r, r.box, func() {
		tip := r.x(c.Way)
		if c.IsLock {
			tip = r.paintLock(c.Way.Offset)
		} else if c.Label != "" {
			home := min(r.axis.X+sizeIf(r.Name == 0, cleanerLeast), r.axis.Left(c.Limit))
			tip = r.axis.Along(home, c.Way)
			left := r.place.Box.X + 2
			logview.Cleaner(r.Kit, draw.B(left, r.box.Y, tip-poleClearance-left, r.box.H), c.Label)
		}
		_, beyond := r.widened().CutLeft(tip-r.box.X, 0)
		c.paintBeyond(r, beyond)
	})
}

func (c *Cleaner) group(r *rowPainter, box draw.Box, paint func()) {
	r.Group(draw.Group{ID: "cleaner", Role: draw.RoleMessage, Box: box, Say: c.Say,
		Names: subject.NameCleaner}, paint)
}

// paintSweep draws a cleaner that rests at the start of its row, or is on its way from there.
func (c *Cleaner) paintSweep(r *rowPainter) {
	const stroke, below = 2, 8
	home := max(r.box.X, r.place.Box.X+poleClearance+cleanerWidth)
	tip := r.axis.Along(home, c.Way)
	if c.HitsLine && c.Way.Legs == nil && tip >= home {
		r.At(draw.Links, func() {
			r.Line(draw.Edge(r.T.Focus, stroke).MayCross(), draw.P(tip, r.box.Y),
				draw.P(tip, r.box.Bottom()+below))
		})
		_, beyond := r.box.CutLeft(tip-r.box.X+wordsIndent, 0)
		c.Beyond.write(r.Kit, beyond)
	}
	tip = max(tip-sizeIf(c.HitsLine, poleClearance), home)
	box := draw.B(tip-cleanerWidth, r.box.Y, cleanerWidth, r.box.H)
	c.group(r, box, func() { logview.Cleaner(r.Kit, box, c.Label) })
}

// wordsIndent is the room between a line and the words beyond it.
const wordsIndent = 9

// paintBeyond writes the verdict after the log while that room is free, or else the words in the
// cleaner's row.
func (c *Cleaner) paintBeyond(r *rowPainter, beyond draw.Box) {
	if c.Beyond.Forms == nil {
		return
	}
	aside := r.place.Aside
	aside.H = r.records().Bottom() - aside.Y
	size := verdict.Size(r.T, c.Verdict, aside.W)
	if r.Columns.Outcome > 0 && !r.hasChips && len(r.Axes) == 1 && size.X <= aside.W &&
		size.Y <= aside.H {
		verdict.Write(r.Kit, c.Verdict, aside)
		return
	}
	_, beyond = beyond.CutLeft(wordsIndent, 0)
	logview.Whole(r.Kit, beyond, c.Beyond.styled(r.T).Words.Size(theme.Lead), c.Beyond.Forms...)
}

// paintLock puts a padlock over a column, and returns its right edge.
func (r *rowPainter) paintLock(offset int64) float32 {
	const width, height, shackle, stroke, radius = 16, 12, 4, 2, 2
	column, ink := r.column(offset, r.box), r.T.State.Edge
	if column.W < width || offset >= r.axis.End() {
		return r.x(At(offset))
	}
	body := draw.B(column.Mid().X-width/2, r.box.Bottom()-height, width, height)
	r.At(draw.Links, func() {
		r.Rect(body.Pad(shackle-1, 0).Shift(0, -2*shackle),
			draw.Edge(ink, stroke).Round(shackle+1).MayCross())
		r.Rect(body, draw.Fill(ink).Round(radius).MayCross())
	})
	return body.Right()
}

// paintVisit draws a cleaner that has no row, over the records that it removes.
func (r *rowPainter) paintVisit(c *Cleaner) {
	width := float32(cleanerWidth)
	if r.Name == 0 { // its name would cover the broker's
		width = cleanerLeast
	}
	tip := r.axis.Along(r.axis.Left(c.First)+width/2, c.Way)
	box := draw.B(max(tip-width, r.place.Box.X), r.records().Y+timerOverlap-timerHeight, width,
		timerHeight)
	nodeview.InFlight(r.Kit, func() {
		c.group(r, box, func() { logview.Cleaner(r.Kit, box, c.Label) })
	})
}

// timerBox is the place of a timer of some width: over its record, or under it where the broker's
// name is in the way. If neither has room, it is a square on the record's corner.
func (r *rowPainter) timerBox(cell draw.Box, width float32) draw.Box {
	hasRow := func(side int) bool {
		return slices.ContainsFunc(r.logPlace.rows,
			func(row rowPlace) bool { return row.box.H > 0 && row.Rank*side > 0 })
	}
	hasFlags := slices.ContainsFunc(r.log.Rows,
		func(row Row) bool { return row.Shape == Flags && !row.IsForNarrow })
	x := cell.Right() - width
	switch {
	case width > cell.W || hasFlags:
	case r.Name > 0 || hasRow(-1):
		return draw.B(x, cell.Y+timerOverlap-timerHeight, width, timerHeight)
	case !hasRow(1):
		return draw.B(x, cell.Bottom()-timerOverlap, width, timerHeight)
	}
	return draw.B(cell.Right()-timerHeight, cell.Y-timerHeight/2, timerHeight, timerHeight)
}

// paintTimer puts a ring on a cell, with its words if those have room.
func (r *rowPainter) paintTimer(c *Cell, cell draw.Box) {
	const radius, margin, corner = 5.5, 6, 5
	if r.records().H < usualLogRow(r.isCompact) { // in a squeezed log, it would cover words
		return
	}
	timer, id := &c.Timer, fmt.Sprint("expiry ", c.From)
	text, tint := timer.Labels[len(timer.Labels)-1], r.T.Wait
	if timer.HasNoRing {
		r.paintTag(id, text, cell)
		return
	} else if timer.Left == 0 {
		tint = r.T.Gone
	}
	words := r.T.Words(theme.Body).Bold().In(tint.Edge)
	tag := r.timerBox(cell, timerHeight+words.Width(text)+margin)
	r.paintTimerTitle(timer.Title, tag)
	for _, long := range timer.Labels[:len(timer.Labels)-1] {
		wider := tag.Pad((words.Width(text)-words.Width(long))/2, 0)
		wider.X = cell.Mid().X - wider.W/2
		if tag.W > timerHeight && wider.W <= cell.W+2*margin {
			text, tag = long, wider
			break
		}
	}
	ring, label := tag.CutLeft(timerHeight, 0)
	logview.Note(r.Kit, id, tag, func() {
		r.At(draw.Fx, func() {
			if !label.Empty() {
				r.Rect(tag, tint.Style(1, corner))
				r.TextIn(label, text, words)
			}
			if timer.Left > 0 {
				r.Countdown(ring.Mid(), radius, timer.Left, tint.Edge)
			} else {
				r.Circle(ring.Mid(), radius, draw.Fill(tint.Edge))
			}
		})
	})
}

// paintTimerTitle writes above a timer, clear of a cleaner that rests there.
func (r *rowPainter) paintTimerTitle(title string, timer draw.Box) {
	if title == "" {
		return
	}
	left := max(r.axis.X, r.place.Box.X+cleanerWidth) + sideGap
	box := draw.B(left, timer.Y-timer.H, timer.Right()-left, timer.H)
	logview.Note(r.Kit, "timer-name", box, func() {
		logview.Whole(r.Kit, box, r.T.Data(theme.Body).In(r.T.Wait.Edge).At(draw.End), title)
	})
}

// paintTag writes on the upper edge of a cell.
func (r *rowPainter) paintTag(id, text string, cell draw.Box) {
	const margins, corner = 8, 5
	words := r.T.Words(theme.Body).In(r.T.Wait.Edge).At(draw.Middle)
	width := words.Width(text) + margins
	tag := draw.B(cell.Mid().X-width/2, cell.Y+timerOverlap-timerHeight, width, timerHeight)
	logview.Note(r.Kit, id, tag, func() {
		r.At(draw.Fx, func() {
			r.Rect(tag, r.T.Wait.Style(1, corner))
			r.TextIn(tag, text, words)
		})
	})
}
