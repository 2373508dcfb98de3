package callout

import (
	"math"
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const (
	padding   = 5
	arrowSize = 7
)

// Result is what has gone wrong with the callouts of a picture.
type Result struct {
	Crowded bool // some words found no room
	// NoteCost is 0 if the note, if any, has a place of its own and a clear way to its object.
	NoteCost float32
}

// Draw adds the callouts whose objects are in the picture.
func Draw(k ui.Kit, callouts []view.Callout, stage draw.Box) (result Result) {
	if len(callouts) == 0 {
		return result
	}
	atRest := slices.ContainsFunc(callouts, func(c view.Callout) bool { return isNote(&c) })
	taken := occupiedIn(k.Frame, stage, atRest)
	for i := range callouts {
		c := &callouts[i]
		switch object, found := find(k.Frame, c.Objects); {
		case found && c.Highlight > 0:
			k.At(draw.Fx, func() {
				k.Rect(wholeLabel(k.Frame, object).Inset(-2-6*c.Highlight).Meet(stage),
					draw.Fill(k.T.Focus.Fade(0.2*(1-c.Highlight*c.Highlight))).Round(10).MayCross())
			})
		case found:
			k.At(draw.Over, func() {
				at, worded := drawOne(k, c, object, &taken, stage)
				result.Crowded = result.Crowded || !worded
				if isNote(c) {
					result.NoteCost += at.cost
				}
			})
		}
	}
	return result
}

func isNote(c *view.Callout) bool { return !c.Countdown && c.Highlight == 0 }

// find returns the click target of the first name that has one.
func find(f *draw.Frame, names []string) (draw.Box, bool) {
	for _, name := range names {
		if i := slices.IndexFunc(f.Hits, func(h draw.Hit) bool {
			selected, ok := strings.CutPrefix(h.Line, "select ")
			return ok && selected == name && h.Drag == draw.NoDrag
		}); i >= 0 {
			return f.Hits[i].Box, true
		}
	}
	return draw.Box{}, false
}

// wholeLabel widens a click target to the words that it cuts: brokers with one label divide it.
func wholeLabel(f *draw.Frame, target draw.Box) draw.Box {
	for i := range f.Ops {
		op := &f.Ops[i]
		if op.Kind == draw.KindText && f.Groups[op.Group].Role == draw.RoleBroker &&
			!op.Box().Meet(target.Inset(padding)).Empty() {
			target = target.Join(op.Box())
		}
	}
	return target
}

// drawOne returns the place of a callout, and whether that has room for any words. A note tries all
// its forms for a place of its own before it covers a line.
func drawOne(k ui.Kit, c *view.Callout, object draw.Box, taken *occupied,
	stage draw.Box) (spot, bool) {
	sizes := []float32{theme.Small, theme.Tiny}
	if stage.W >= 1000 && stage.H >= 400 {
		sizes = []float32{theme.Lead, theme.Small}
	}
	if k.T.Least > 0 && stage.W >= 700 {
		sizes = []float32{theme.Lead, k.T.Least}
	}
	tint, gap := k.T.Wait, float32(0)
	if object.W < 4*cellSize { // the line must show which of several cells is meant
		gap = 4
	}
	if !c.Countdown {
		tint, gap = theme.Pair{Fill: k.T.Card, Edge: k.T.Focus}, arrowSize+6
	}
	near := remembered(func(size draw.Pt) (spot, bool) {
		return taken.place(object, size, gap, stage)
	})
	searches := []func(size draw.Pt) (spot, bool){near}
	if !c.Countdown {
		own := func(size draw.Pt) (spot, bool) {
			at, ok := near(size)
			return at, ok && at.cost == 0
		}
		searches = []func(size draw.Pt) (spot, bool){own, near,
			func(size draw.Pt) (spot, bool) { return taken.anywhere(object, size, stage) }}
	}
	for _, search := range searches {
		for _, lines := range c.Forms {
			for _, px := range sizes {
				l := label{lines: lines, words: k.T.Words(px).In(tint.Edge), ring: c.Countdown}
				if at, ok := search(l.size()); ok {
					crosses := taken.crossing(at.from, at.to) > 0
					taken.texts = append(taken.texts, at.box.Inset(-margin))
					pointer(k, at, tint.Edge, !c.Countdown, crosses)
					l.draw(k, at.box, tint, c.Left)
					return at, len(lines) > 0
				}
			}
		}
	}
	return spot{cost: missing}, false
}

// remembered makes a search answer at once for a size that it was asked for before.
func remembered(search func(size draw.Pt) (spot, bool)) func(size draw.Pt) (spot, bool) {
	type answer struct {
		at    spot
		found bool
	}
	answers := map[draw.Pt]answer{}
	return func(size draw.Pt) (spot, bool) {
		a, known := answers[size]
		if !known {
			a.at, a.found = search(size)
			answers[size] = a
		}
		return a.at, a.found
	}
}

// label is a few lines, the first in bold, with a countdown's ring before them.
type label struct {
	lines []string
	words draw.Words
	ring  bool
}

func (l *label) leading() float32 { return l.words.Px + 3 }

func (l *label) radius() float32 { return min(l.leading()*float32(max(len(l.lines), 1))/2-1, 11) }

func (l *label) indent() float32 {
	if !l.ring {
		return padding
	}
	return 2*l.radius() + 2*padding
}

func (l *label) style(line int) draw.Words {
	if line == 0 || !l.ring {
		return l.words.Bold()
	}
	return l.words
}

// size counts every digit as the widest, so that a running countdown keeps its place.
func (l *label) size() draw.Pt {
	widest := func(r rune) rune {
		if r >= '0' && r <= '9' {
			return '4'
		}
		return r
	}
	width := float32(0)
	for i, text := range l.lines {
		w := l.style(i)
		width = max(width, w.Width(text)+padding, w.Width(strings.Map(widest, text))+padding)
	}
	return draw.P(l.indent()+width, l.leading()*float32(max(len(l.lines), 1))+padding)
}

func (l *label) draw(k ui.Kit, b draw.Box, tint theme.Pair, left float32) {
	k.Rect(b, draw.Fill(k.T.Card).Edged(tint.Edge, 1).Round(7))
	if l.ring {
		k.Countdown(draw.P(b.X+padding+l.radius(), b.Mid().Y), l.radius()-1, left, tint.Edge)
	}
	for i, text := range l.lines {
		row := draw.B(b.X+l.indent(), b.Y+padding/2+float32(i)*l.leading(), b.W-l.indent(),
			l.leading())
		k.TextIn(row.Pad(0, -1), text, l.style(i))
	}
}

// isOnDarkGround reports whether a pointer lies wholly on something that is switched off.
func isOnDarkGround(k ui.Kit, at spot) bool {
	dark := k.T.Off().Fill
	return slices.ContainsFunc(k.Ops, func(op draw.Op) bool {
		if op.Kind != draw.KindRect || op.Fill != dark {
			return false
		}
		ground := op.Box().Inset(-arrowSize / 2.0) // the tip may touch a neighbour
		return ground.Has(at.from) && ground.Has(at.to)
	})
}

// pointer draws the line from a label to its object, dashed if it crosses something.
func pointer(k ui.Kit, at spot, ink draw.RGBA, arrow, crosses bool) {
	dx, dy := at.to.X-at.from.X, at.to.Y-at.from.Y
	length := float32(math.Sqrt(float64(float32(dx*dx) + float32(dy*dy))))
	if length < 1 {
		return
	}
	if isOnDarkGround(k, at) {
		ink = k.T.Off().Edge
	}
	line := draw.Edge(ink, 1.5)
	if crosses {
		line = line.Dashed(3, 3).MayCross()
	}
	k.Line(line, at.from, at.to)
	if arrow {
		dx, dy = dx/length*arrowSize, dy/length*arrowSize
		head := draw.Style{Fill: ink, Flags: line.Flags}
		k.Poly(head, at.to, draw.P(at.to.X-dx-dy/2, at.to.Y-dy+dx/2),
			draw.P(at.to.X-dx+dy/2, at.to.Y-dy-dx/2))
	}
}
