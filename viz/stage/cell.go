package stage

import (
	"cmp"
	"slices"
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Cell is what a log shows in a column. While a record replaces another, the column has two.
type Cell struct {
	Column
	Shape CellShape
	// Forms are the ways to draw it. The first whose words have room is drawn, or else the last.
	Forms []Form
	// Notes take the place of a form's note, the fullest first.
	Notes []string
	// Count is the number of records in a Pile.
	Count int
	// IsLost strikes them out.
	IsLost bool
	// Share is the part of its column that a Sheaf fills, if the log ends in it.
	Share float32

	// Selects are the commands that a click may give. The last one is on top.
	Selects []string
	Tip     string
	// HasDiamond marks a record of a transaction.
	HasDiamond bool
	Timer      Timer
	Motion     Motion
	// Tag stands on its lower edge, and says what has become of it.
	Tag Chip
	// Lines stand in a Sized cell. HasNeighbours keeps a Numbered one from swelling.
	Lines         []Text
	HasNeighbours bool
	// Loss takes the place of a pile's offsets, and counts the records that have left it.
	Loss Text
	// Trace is the colour of a removed record that the cleaner has yet to reach.
	Trace draw.RGBA
}

// Form is a cell with the words that must fit into it.
type Form struct {
	logview.Cell
	Needs []string
}

// CellShape is what a cell stands for.
type CellShape uint8

// The shapes of cells.
const (
	Record    CellShape = iota // or the gap of one
	Pile                       // of folded records, with their number
	QuietPile                  // the same outside the subject
	GamePile                   // the same where "×2" would look like a duplicate
	Sheaf                      // a large pile, which says what it holds
	Ellipsis                   // offsets that the picture leaves out
	Gap                        // the same, with their number
	Rumour                     // two lines on a record that has not reached this log
	Tile                       // a record without words, in the colour of its segment
	Hole                       // the outline of records that a file has lost, with their number
	Sized                      // a record without a key, as wide as its bytes
	Numbered                   // the same if it is singled out, with its offset as its Notes
)

// Timer is a ring on a cell that runs out. Without labels, there is none.
type Timer struct {
	// Labels are its words, the fullest first. The last is used even if it is wider than the cell.
	Labels []string
	// Title stands above it.
	Title string
	// Left is the share of its time that remains.
	Left float32
	// HasNoRing is set for words that take the place of one that has run out.
	HasNoRing bool
}

// Motion is how a cell comes or goes. The zero value rests.
type Motion struct {
	Kind MotionKind
	Done float32
	// From is the ID of the client or the host from which it Arrives, if the picture has that.
	From string
}

// MotionKind is a way to come or to go.
type MotionKind uint8

// The kinds of motion.
const (
	Rests MotionKind = iota
	Appears
	Arrives
	Falls   // off the end of a log that is truncated
	Shrinks // into its gap
)

// Slot is where a cell is drawn.
type Slot struct {
	// Box is the cell's own place in its Column.
	Column, Box draw.Box
	// Sender is the card from which it arrives. Without one, it comes from a log at the distance
	// Fall, or with 0 from above.
	Sender draw.Box
	Fall   float32
	// Px is the size of a pile's label.
	Px float32
	// IsOff is set on the dark ground of a broker that is offline.
	IsOff bool
}

// Draw draws something on its way to or from a slot.
func (m Motion) Draw(k ui.Kit, s Slot, paint func(draw.Box)) {
	const fall, shrink, drop = 0.7, 0.2, 30 // the first two are shares of the cell's size
	b, t := s.Box, m.Done
	switch {
	case m.Kind == Rests, m.Kind == Arrives && t >= 1:
		paint(b)
	case m.Kind == Appears:
		k.Faded(t, func() { paint(b) })
	case m.Kind == Falls:
		k.Faded(min(1-theme.In(t), 0.999), func() { paint(b.Shift(0, t*b.H*fall)) })
	case m.Kind == Shrinks:
		k.Faded(min(1-theme.In(t), 0.999), func() { paint(b.Pad(t*b.W*shrink, t*b.H*shrink)) })
	case t <= 0:
	case !s.Sender.Empty():
		from := b.Shift(s.Sender.Mid().X-b.Mid().X, s.Sender.Mid().Y-b.Mid().Y)
		nodeview.InFlight(k, func() { paint(from.Lerp(b, t)) })
	case s.Fall == 0:
		nodeview.InFlight(k, func() { k.Faded(t, func() { paint(b.Shift(0, (t-1)*drop)) }) })
	default:
		nodeview.InFlight(k, func() { paint(b.Shift(0, (1-t)*s.Fall)) })
	}
}

// CellIn is the box of a cell in its column. The margins give way before the words do.
func CellIn(column draw.Box, hasSubject, isCompact bool) draw.Box {
	const tight, roomy, long, low, high = 66, 90, 140, 44, 58
	const tileLeast, tileRoomy = 12, 33
	ease := theme.Phase(column.W, tight, roomy)
	if hasSubject && column.W < tileRoomy {
		ease = theme.Phase(column.W, tileLeast, tileRoomy)
	} else if column.W > long {
		ease = 0
	}
	above := draw.Lerp(logview.LogPaddingLeast, logview.LogPadding-1,
		theme.Phase(column.H, low, high))
	if isCompact {
		above = logview.LogPaddingLeast
	}
	return column.Pad(min(draw.Lerp(1.25, logview.RecordGap/2, ease), column.W/6), above)
}

// Draw draws the cell with its motion. extra adds to it wherever it is, and may be nil.
func (c *Cell) Draw(k ui.Kit, s Slot, extra func(draw.Box)) {
	switch c.Shape {
	case Pile, QuietPile, GamePile:
		c.drawPile(k, s)
	case Ellipsis:
		c.drawEllipsis(k, s.Column)
	case Sized, Numbered:
		c.drawSized(k, s)
	case Gap:
		words := k.T.Words(theme.Body)
		if s.IsOff {
			words = words.In(k.T.Off().Edge)
		}
		if s.Box.H > theme.Body {
			logview.Gap(k, s.Box, int64(c.Count), words)
		}
	default:
		c.Motion.Draw(k, s, func(b draw.Box) {
			c.drawAt(k, b, s.IsOff)
			if extra != nil {
				extra(b)
			}
		})
	}
}

// FormIn is the cell as a box has room for it.
func (c *Cell) FormIn(t *theme.Theme, b draw.Box) (cell logview.Cell) {
	const noteMargins = 7
	for i := range c.Forms {
		cell = c.Forms[i].Cell
		if !slices.ContainsFunc(c.Forms[i].Needs,
			func(word string) bool { return !logview.Holds(t, b, word) }) {
			break
		}
	}
	if c.Notes != nil {
		cell.Note = logview.FirstFitting(t.Words(theme.Body), b.W-noteMargins, c.Notes...)
	}
	return cell
}

func (c *Cell) drawAt(k ui.Kit, b draw.Box, isOff bool) {
	const diamondLeast = 38 // the height of a diamond with its name under it
	switch c.Shape {
	case Rumour:
		c.drawRumour(k, b)
		return
	case Sheaf:
		c.drawSheaf(k, b)
		return
	case Hole:
		c.drawHole(k, b)
		return
	}
	cell := c.FormIn(k.T, b)
	isThere := cell.Marks&(logview.Removed|logview.Missed) == 0 && c.Selects != nil
	switch word, _ := logview.Sign(k.T, cell.Kind); {
	case word == "" || cell.Quiet || !isThere:
	case b.H < diamondLeast && logview.Holds(k.T, b, word):
		cell.Relabel(word)
		cell.Kind, cell.Tint = logview.Value, theme.Pair{Fill: k.T.Card, Edge: k.T.Ink}
	case isOff:
		plate := draw.Fill(k.T.Paper).Round(logview.Radius(b)) // a marker's name has no ground
		k.At(draw.Boxes, func() { k.Rect(b, plate) })
	}
	if c.Shape == Tile {
		cell.Draw(k, logview.TileBox(b))
	} else {
		cell.Draw(k, b)
	}
	if c.Selects == nil && c.Tip != "" {
		k.Hit(draw.Hit{Box: b, Tip: c.Tip, Say: c.Tip})
	}
	for _, line := range c.Selects {
		k.Hit(draw.Hit{Box: ui.Target(b), Tip: c.Tip, Say: c.Tip, Line: line})
	}
	if c.HasDiamond {
		k.At(draw.Fx, func() {
			k.Diamond(draw.P(b.Right()-b.W/14, b.Bottom()-b.W/14), 4+b.W/50,
				draw.Fill(k.T.Ink).MayCross())
		})
	}
}

func (c *Cell) drawPile(k ui.Kit, s Slot) {
	b, style, px, stack := s.Column, k.T.Plain.Style(1, 5), s.Px, logview.Pile
	switch c.Shape {
	case QuietPile:
		b, px = b.Pad(0, b.H/12), theme.Body
		style = draw.Fill(k.T.Card.Mix(k.T.Mute, 0.25)).Edged(k.T.Card, 1).Round(5)
	case GamePile:
		stack = logview.MorePile
	}
	if c.Forms != nil { // it has the colour of its segment
		style = c.Forms[0].Tint.Style(1, 5)
	}
	if c.IsLost {
		style = logview.LostStyle(k.T).Round(logview.Radius(b))
	}
	if s.Box == s.Column { // it has no margins to spare
		k.Group(draw.Group{ID: "pile-" + strconv.FormatInt(c.From, 10), Role: draw.RoleNote, Box: b,
			Say: c.Tip}, func() { stack(k, b, c.Count, style.Round(logview.Radius(b)), px) })
		return
	}
	s.Box = b.Pad(2, min(8, b.H/9))
	if c.Forms != nil {
		k.Group(draw.Group{ID: c.Forms[0].ID, Role: draw.RoleRecord, Say: c.Forms[0].Say,
			Names: c.Forms[0].Names, Box: s.Box}, func() { stack(k, s.Box, c.Count, style, px) })
		k.Hit(draw.Hit{Box: s.Column, Tip: c.Tip, Say: c.Tip, Line: cmp.Or(c.Selects...)})
		return
	}
	c.Motion.Draw(k, s, func(b draw.Box) { stack(k, b, c.Count, style, px) })
	k.Hit(draw.Hit{Box: ui.Target(s.Box), Tip: c.Tip, Say: c.Tip})
}

// drawSheaf draws a cell on top of two more sheets.
func (c *Cell) drawSheaf(k ui.Kit, b draw.Box) {
	const sheets, step, margins = 2, 3, 10
	if c.Share > 0 {
		least := k.T.Words(theme.Body).Width(c.Forms[len(c.Forms)-2].Value) + margins
		b.W = max(b.W*c.Share, min(b.W, least))
	}
	cell := c.FormIn(k.T, b)
	_, b = b.CutTop(sheets*step, 0)
	k.At(draw.Boxes, func() {
		for rise := float32(sheets * step); rise > 0; rise -= step {
			k.Rect(b.Pad(rise, 0).Shift(0, -rise), cell.Tint.Style(1, logview.Radius(b)))
		}
	})
	cell.Draw(k, b)
}

func (c *Cell) drawHole(k ui.Kit, b draw.Box) {
	tile, style := logview.TileBox(b), draw.Edge(k.T.Card.Mix(k.T.Mute, 0.45), 1).Dashed(2, 3)
	if !c.Single() {
		tile.X, tile.W = b.X, b.W
	}
	if c.IsLost {
		style = logview.LostStyle(k.T)
	}
	k.At(draw.Boxes, func() { k.Rect(tile, style.Round(min(5, tile.W/4))) })
	logview.Whole(k, tile, k.T.Words(theme.Body).In(k.T.Mute).At(draw.Middle), c.Notes...)
}

func (c *Cell) drawEllipsis(k ui.Kit, b draw.Box) {
	const radius, apart = 1.1, 3.4
	k.At(draw.Boxes, func() {
		for _, dx := range []float32{-apart, 0, apart} {
			k.Circle(b.Shift(dx, 0).Mid(), radius, draw.Fill(k.T.Mute))
		}
	})
	k.Hit(draw.Hit{Box: b, Tip: c.Tip, Say: c.Tip})
}

// drawRumour writes the notes above the key, on the dark ground of a log that is offline.
func (c *Cell) drawRumour(k ui.Kit, b draw.Box) {
	const line = 15
	cell, words := &c.Forms[0], k.T.Words(theme.Body).In(k.T.Off().Edge).At(draw.Middle)
	if words.Width(cell.Key) > b.W || b.H < 2*line {
		return
	}
	first, second := b.Pad(0, b.H/2-line).CutTop(line, 0)
	logview.Note(k, cell.ID, b, func() {
		logview.Whole(k, first, words, c.Notes...)
		logview.Whole(k, second, words, cell.Key)
	})
}

// DrawToken draws a message in flight, centred on a point.
func DrawToken(k ui.Kit, at draw.Pt, text string, pair theme.Pair, px float32) {
	w := k.T.Words(px).Bold()
	width := w.Width(text) + 14
	x := max(min(at.X-width/2, k.W-width-8), 8)
	nodeview.InFlight(k, func() { k.Tag(x, at.Y-px/2-5, px+10, text, pair, w) })
}

// PointAt draws a request for the record in a column.
func PointAt(k ui.Kit, column draw.Box, text string, px float32) {
	const size = 14
	tip := draw.P(column.Mid().X, column.Y+size)
	nodeview.InFlight(k, func() { k.Triangle(tip, draw.Down, size, draw.Fill(k.T.Flight.Edge)) })
	DrawToken(k, draw.P(tip.X, tip.Y-size-px/2), text, k.T.Flight, px)
}
