package wire

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// label is words about a point of the diagram. Labels are placed after everything else, by rank,
// where they cover neither a shape nor an arrow. The groups that they label say the same in full.
type label struct {
	at    draw.Pt
	forms [][]string // the lines, from the fullest form to the shortest
	ink   draw.RGBA
	plain bool // its first line is not bold
	rank  int
	lanes []draw.Box // where it may stand
	// reasons, if set, is the leader whose row takes it when the lanes have no room.
	reasons *leaderBoxes
	card    bool   // it has a ground and an edge
	names   string // those of the thing that it is part of
	// mark, if it has a label, stands before the words, and says which batch they are about.
	mark logview.Marker
	// shuns is a place that it takes only if there is no other. It never does if isPassed says that
	// a batch is moving there.
	shuns    draw.Box
	isPassed bool
}

// The ranks of labels. A lower one chooses its place first.
const (
	rankVerdict = iota
	rankFault
	rankOlder
	rankDetail
)

// labelReach is how far from its point a label may begin, in points.
const labelReach = 46

// say labels a point of the network.
func (d *diagram) say(at draw.Pt, ink draw.RGBA, rank int, texts ...string) {
	var forms [][]string
	for _, text := range texts {
		forms = append(forms, oneOrTwoLines(text)...)
	}
	d.labels = append(d.labels, label{at: at, forms: forms, ink: ink, rank: rank,
		plain: ink == d.T.Mute, lanes: []draw.Box{d.layout.network.Pad(0, 1)}})
}

// tag labels something that the producer holds.
func (d *diagram) tag(b draw.Box, ink draw.RGBA, text string) {
	inside := d.sender.name.Join(d.sender.tags).Join(d.sender.cells).Pad(narrowMargin, -1)
	d.labels = append(d.labels, label{at: draw.P(b.Mid().X, b.Y), forms: oneOrTwoLines(text),
		ink: ink, rank: rankDetail, plain: ink != d.T.State.Edge,
		lanes: []draw.Box{inside, d.layout.network.Pad(0, 1)}})
}

func oneOrTwoLines(text string) [][]string {
	if i := strings.LastIndex(text, " "); i > 0 {
		return [][]string{{text}, {text[:i], text[i+1:]}}
	}
	return [][]string{{text}}
}

// freeStretches are the parts of a row, from left to right, that nothing is drawn in.
func (d *diagram) freeStretches(row draw.Box) (free []draw.Box) {
	const margin, arrowMargin, flatMargin = 5, 7, 3
	var blocked [][2]float32
	for _, b := range d.taken {
		if !b.Empty() && b.Y < row.Bottom() && row.Y < b.Bottom() {
			blocked = append(blocked, [2]float32{b.X - margin, b.Right() + margin})
		}
	}
	for _, arrow := range d.arrows {
		from, to := arrow[0], arrow[1]
		reach := row.Pad(0, -flatMargin) // a flat arrow's stroke and head are above and below it
		if min(from.Y, to.Y) < reach.Bottom() && reach.Y < max(from.Y, to.Y) {
			top := between(from, to, theme.Clamp((reach.Y-from.Y)/(to.Y-from.Y))).X
			bottom := between(from, to, theme.Clamp((reach.Bottom()-from.Y)/(to.Y-from.Y))).X
			blocked = append(blocked,
				[2]float32{min(top, bottom) - arrowMargin, max(top, bottom) + arrowMargin})
		}
	}
	sorting.Stable(blocked, func(a, b [2]float32) int { return cmp.Compare(a[0], b[0]) })
	x := row.X
	for _, span := range append(blocked, [2]float32{row.Right(), row.Right()}) {
		if end := min(span[0], row.Right()); end > x {
			free = append(free, draw.B(x, row.Y, end-x, row.H))
		}
		x = max(x, span[1])
	}
	return free
}

func (d *diagram) drawLabels() {
	sorting.Stable(d.labels, func(a, b label) int { return a.rank - b.rank })
	var homeless []*label
	for i := range d.labels {
		if l := &d.labels[i]; !d.fitClearOfWay(l) && l.reasons != nil {
			homeless = append(homeless, l)
		}
	}
	for _, l := range homeless {
		d.missing.reasons = true
		l.lanes = []draw.Box{l.reasons.reasons.Pad(logview.LogPadding, 0)}
		if len(homeless) > 1 { // each gets a line
			l.forms = l.forms[len(l.forms)-1:]
		}
		d.drawPointer(l, d.fitLabel(l, d.window.W))
	}
}

// fitClearOfWay reports whether a label has found a place near its point.
func (d *diagram) fitClearOfWay(l *label) bool {
	if !l.shuns.Empty() {
		way := len(d.taken)
		d.taken = append(d.taken, l.shuns)
		b := d.fitLabel(l, max(l.shuns.W/2+labelReach/2, labelReach))
		d.taken = slices.Delete(d.taken, way, way+1)
		if !b.Empty() || l.isPassed {
			return !b.Empty()
		}
	}
	return !d.fitLabel(l, labelReach).Empty()
}

// drawPointer leads from a label in the row of reasons up to its request, if the way is free.
func (d *diagram) drawPointer(l *label, b draw.Box) {
	top := l.reasons.log.Y + 1
	way := draw.B(l.at.X, top, 1, b.Y-top)
	if !b.Empty() && b.X < way.X && way.X < b.Right() && !d.covers(way) {
		d.At(draw.Links, func() {
			d.Line(draw.Edge(l.ink, 1).Dashed(2, 3), draw.P(way.X, top), draw.P(way.X, b.Y))
		})
	}
}

// hasArrowThrough reports whether an arrow passes the middle height of a box within it.
func (d *diagram) hasArrowThrough(b draw.Box) bool {
	return slices.ContainsFunc(d.arrows, func(arrow [2]draw.Pt) bool {
		share := (b.Mid().Y - arrow[0].Y) / (arrow[1].Y - arrow[0].Y)
		return 0 < share && share < 1 && b.Has(between(arrow[0], arrow[1], share))
	})
}

func (d *diagram) covers(b draw.Box) bool {
	return slices.ContainsFunc(d.taken, func(o draw.Box) bool { return !o.Meet(b).Empty() })
}

// fitLabel draws the first form of a label that finds a place, and returns that.
func (d *diagram) fitLabel(l *label, reach float32) draw.Box {
	for _, lines := range l.forms {
		if b := d.placeLabel(l, d.labelSize(l, lines), reach); !b.Empty() {
			d.drawLabel(l, lines, b)
			return b
		}
	}
	return draw.Box{}
}

func (d *diagram) labelWords(l *label, line int) draw.Words {
	words := d.T.Words(theme.Body).In(l.ink).At(draw.Middle)
	if l.plain || l.card && line > 0 {
		return words
	}
	if !l.card && !d.stacked && !d.layout.narrow {
		words = words.Size(theme.Lead)
	}
	return words.Bold()
}

func (d *diagram) labelSize(l *label, lines []string) (size draw.Pt) {
	const cardSides, cardEnds = 10, 3
	for i, text := range lines {
		size = draw.P(max(size.X, d.labelWords(l, i).Width(text)+1), size.Y+textLine)
	}
	return draw.P(size.X+when(l.card, cardSides)+d.markRoom(l), size.Y+when(l.card, cardEnds))
}

// markInset is the distance of a label's mark from its left edge, in points.
const markInset = 5

func (d *diagram) markRoom(l *label) float32 {
	return when(l.mark.Label != "", l.mark.Width(d.T)+markInset)
}

// placeLabel finds the free place that is nearest to a label's point, and rather at its right.
func (d *diagram) placeLabel(l *label, size draw.Pt, reach float32) (best draw.Box) {
	const step, leftCost = 2, 8
	least := float32(math.MaxFloat32)
	for _, lane := range l.lanes {
		for y := lane.Y; y+size.Y <= lane.Bottom(); y += step {
			rise := max(y+size.Y/2-l.at.Y, l.at.Y-y-size.Y/2)
			if rise >= least {
				continue
			}
			for _, free := range d.freeStretches(draw.B(lane.X, y, lane.W, size.Y)) {
				x := min(max(l.at.X-size.X/2, free.X), free.Right()-size.X)
				away := max(x-l.at.X, l.at.X-x-size.X, 0)
				cost := away + rise + when(x+size.X < l.at.X, leftCost)
				if free.W >= size.X && away <= reach && cost < least {
					best, least = draw.B(x, y, size.X, size.Y), cost
				}
			}
		}
	}
	return best
}

func (d *diagram) drawLabel(l *label, lines []string, b draw.Box) {
	const radius = 7
	d.taken = append(d.taken, b.Pad(0, -when(l.card, 1)))
	group := draw.Group{ID: "label " + l.forms[0][0], Role: draw.RoleMessage, Box: b,
		Names: l.names}
	d.Group(group, func() {
		d.At(draw.Labels, func() {
			if l.card {
				d.Rect(b, draw.Fill(d.T.Card.Mix(l.ink, 0.08)).Edged(l.ink, 1).Round(radius))
			}
			row := draw.B(b.X, b.Mid().Y-float32(len(lines))*textLine/2, b.W, textLine)
			if room := d.markRoom(l); room > 0 {
				at := draw.P(b.X+(room+markInset)/2, b.Mid().Y)
				d.silently(func() { l.mark.Badge(d.Kit, at) })
				_, row = row.CutLeft(room, 0)
			}
			for i, text := range lines {
				d.TextIn(row.Pad(0, -1), text, d.labelWords(l, i))
				row.Y += textLine
			}
		})
	})
}
