package stepview

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a diagram, in points.
const headRow, rowHeight, labelHeight, columnLeast = 28, 36, 20, 48

// diagram has one lifeline for each node, at equal distances.
type diagram struct {
	ui.Kit
	box   draw.Box
	nodes []Node
	// spread is the room that each row has besides its own height.
	spread float32
	// slantsAt is the x of the middle of an arrow across the row that is being drawn, or 0.
	slantsAt float32
}

// Diagram draws a conversation up to its current row: as many of the latest rows as a box holds. If
// some rows do not fit, the first row stands for them, and is labelled with the text earlier.
func Diagram(k ui.Kit, b draw.Box, rows []Row, current int, earlier string) {
	drawUpTo(k, b, rows, current, current, earlier)
}

// drawAround draws the rows before and after the current one, as many as the box holds.
func (v *View) drawAround(k ui.Kit, b draw.Box) {
	rows, held := v.Rows, max(int((b.H-headRow)/rowHeight), 1)
	last := min(max(v.At+held/3, held-1), len(rows)-1)
	if v.At < last && last < len(rows)-1 {
		rows = slices.Clone(rows)
		rows[last] = Row{ID: "later", Label: v.Say("steps.later"), Press: rows[last].Press}
	}
	drawUpTo(k, b, rows, v.At, last, v.earlier())
}

func drawUpTo(k ui.Kit, b draw.Box, rows []Row, current, last int, earlier string) {
	head, body := b.CutTop(headRow, 0)
	first := max(last+1-max(int(body.H/rowHeight), 1), 0)
	d := diagram{Kit: k, box: b, nodes: nodesOf(rows)}
	if most := int(b.W / columnLeast); len(d.nodes) > most {
		for first < current && len(nodesOf(rows[first:last+1])) > most {
			first++
		}
		shown := nodesOf(rows[first : last+1])
		d.nodes = slices.DeleteFunc(d.nodes,
			func(n Node) bool { return !slices.Contains(shown, n) })
	}
	for _, n := range d.nodes {
		d.lifeline(n, head)
	}
	if 0 < first && first < current {
		rows = slices.Clone(rows)
		rows[first] = Row{ID: "earlier", Label: earlier, Press: rows[first].Press}
	}
	d.rows(body, rows, first, last, current)
}

// rows draws rows first to last, over the arrows that slant across them. lit may be -1.
func (d diagram) rows(body draw.Box, rows []Row, first, last, lit int) {
	placeOf := func(i int) draw.Box {
		top := float32(float32(i-first)*(rowHeight+d.spread)) + d.spread/2
		return draw.B(body.X, body.Y+top, body.W, rowHeight)
	}
	if lit >= 0 {
		named(d.Kit, "light "+rows[lit].ID, placeOf(lit),
			func() { d.Rect(placeOf(lit), draw.Fill(d.T.Flight.Fill).Round(radius/2)) })
	}
	crossed := map[int]float32{} // the middle of an arrow that slants across a row
	for index, r := range rows {
		left, i := index-r.Flight, index
		if r.Departs {
			left, i = index, index+r.Flight
		}
		if r.Flight == 0 || i < first || left > last || !d.hasEnds(&r) {
			continue
		}
		ink := cmp.Or(r.Colour, d.T.Mute)
		r.Lost = r.Lost && i <= last
		// A record's colour tells its arrow from the others, so the light does not replace it.
		isLit := r.Colour.A == 0 && (i == lit || left == lit)
		if r.Lost || r.Rejects || isLit {
			ink = r.ink(d.T)
		}
		from := draw.P(d.x(r.From), max(placeOf(left).Mid().Y, body.Y)) // always at its sender
		to := draw.P(d.end(&rows[index]), placeOf(i).Mid().Y)
		if r.Departs { // that row is about what follows
			to.Y = placeOf(i).Y + gap/2
		}
		for j := max(left, first); j <= min(i, last); j++ {
			crossed[j] = (from.X + to.X) / 2
		}
		named(d.Kit, "flight "+strconv.Itoa(index), body, func() {
			d.slant(&r, ink, from, to, placeOf(last).Bottom())
		})
	}
	for i := first; i <= last; i++ {
		d.slantsAt = crossed[i]
		named(d.Kit, "row "+rows[i].ID, placeOf(i),
			func() { d.row(&rows[i], placeOf(i), i == lit) })
	}
}

// hasEnds reports whether both nodes of a message have a lifeline. A narrow diagram lacks some.
func (d diagram) hasEnds(r *Row) bool {
	return slices.Contains(d.nodes, r.From) && slices.Contains(d.nodes, r.To)
}

// end returns where an arrow ends. The arrow of a lost message ends in the last gap before its
// receiver, so that it does not end on another node's lifeline.
func (d diagram) end(r *Row) float32 {
	from, to := d.x(r.From), d.x(r.To)
	if r.Lost {
		return to - float32(math.Copysign(float64(d.pitch()), float64(to-from)))/2
	}
	return to
}

// slant draws an arrow down to a height. A message that is on its way ends in a dot.
func (d diagram) slant(r *Row, ink draw.RGBA, from, to draw.Pt, bottom float32) {
	at := func(y float32) draw.Pt {
		return draw.P(from.X+float32((to.X-from.X)*((y-from.Y)/(to.Y-from.Y))), y)
	}
	start, tip := from, at(min(to.Y, bottom))
	if to.Y <= bottom {
		r.arrow(d.Kit, ink, start, tip)
		return
	}
	r.line(d.Kit, ink, start, tip)
	d.Circle(tip, headSize/2, draw.Fill(ink).MayCross())
}

func nodesOf(rows []Row) (nodes []Node) {
	for i := range rows {
		for _, n := range [...]Node{rows[i].From, rows[i].To} {
			if rows[i].Shape != Band && n.Name != "" && !slices.Contains(nodes, n) {
				nodes = append(nodes, n)
			}
		}
	}
	sorting.Stable(nodes, func(a, b Node) int { return cmp.Compare(a.Rank, b.Rank) })
	return nodes
}

func (d diagram) pitch() float32 { return d.box.W / float32(len(d.nodes)) }

func (d diagram) x(n Node) float32 {
	return d.box.X + float32(d.pitch()*float32(slices.Index(d.nodes, n))) + d.pitch()/2
}

func (d diagram) lifeline(n Node, head draw.Box) {
	x := d.x(n)
	head.X, head.W = x-d.pitch()/2+1, d.pitch()-2
	title, words := head, d.T.Words(theme.Body).Bold().At(draw.Middle)
	const oneRowFrom = 72
	if d.pitch() < oneRowFrom { // the names take two rows in turn, and a role replaces its name
		title.Y += float32(slices.Index(d.nodes, n) % 2 * headRow / 2)
		n.Title, n.Role = cmp.Or(n.Role, n.Title), ""
		words.Px, title.H = theme.Tiny, headRow/2
		title.W = min(words.Width(n.Title)+1, 2*d.pitch()-margin)
		title.X = min(max(x-title.W/2, d.box.X), d.box.Right()-title.W)
	}
	named(d.Kit, "lifeline "+n.Name, head, func() {
		if n.Role != "" {
			var below draw.Box
			below, title = title.CutBottom(headRow/2, 0)
			words.Px = theme.Tiny
			d.TextIn(below, n.Role, d.T.Words(theme.Tiny).At(draw.Middle))
		}
		d.TextIn(title, n.Title, fitted(n.Title, words, title.W))
		d.At(draw.Links, func() {
			d.Line(draw.Edge(d.T.Line, 1).MayCross(), draw.P(x, head.Bottom()),
				draw.P(x, d.box.Bottom()))
		})
	})
}

func (d diagram) row(r *Row, b draw.Box, isCurrent bool) {
	words, paper, ink := d.T.Words(theme.Body), d.T.Card, d.T.Mute
	if isCurrent || r.Lost || r.Rejects {
		ink = r.ink(d.T)
	}
	if isCurrent {
		words, paper = words.Bold(), d.T.Flight.Fill
	}
	switch {
	case r.Label == "":
	case r.Departs:
		d.beside(r.Label, draw.P(d.x(r.From), b.Mid().Y), draw.P(d.x(r.To), b.Bottom()), words,
			draw.Fill(paper))
	case r.Flight > 0:
		d.beside(r.Label, draw.P(d.end(r), b.Mid().Y), draw.P(d.x(r.From), b.Y), words,
			draw.Fill(paper))
	case r.isMessage():
		from, to, y := d.x(r.From), d.x(r.To), b.Bottom()-gap
		d.label(r.Label, draw.P((from+to)/2, b.Y+labelHeight/2+1), words, draw.Fill(paper))
		if from == to {
			top, turn := y-gap/2, from+2*margin
			y += gap / 2
			r.arrow(d.Kit, ink, draw.P(from, top), draw.P(turn, top), draw.P(turn, y),
				draw.P(to, y))
		} else {
			r.arrow(d.Kit, ink, draw.P(from, y), draw.P(d.end(r), y))
		}
	case r.Shape == Note && d.slantsAt > 0:
		d.beside(r.Label, draw.P(d.x(r.From), b.Mid().Y), draw.P(d.slantsAt, b.Mid().Y), words,
			draw.Fill(d.T.Panel).Edged(ink, 1))
	case r.Shape == Note:
		d.note(r.Label, draw.P(d.x(r.From), b.Mid().Y), words, draw.Fill(d.T.Panel).Edged(ink, 1))
	case isCurrent:
		d.note(r.Label, b.Mid(), words, draw.Fill(paper))
	default:
		if d.slantsAt == 0 {
			d.Rect(b.Pad(0, gap/2), draw.Fill(d.T.Paper))
		}
		d.note(r.Label, b.Mid(), words.In(d.T.Mute), draw.Fill(d.T.Paper))
	}
	press(d.Kit, b, r.Press)
}

// beside writes next to a point, on the side away from an arrow, in up to two lines. If
// that side is too narrow, the words give way upwards or downwards.
func (d diagram) beside(text string, at, arrow draw.Pt, words draw.Words, style draw.Style) {
	side, room := float32(1), d.box.Right()-at.X
	if arrow.X > at.X {
		side, room = -1, at.X-d.box.X
	}
	lines := []string{text}
	room -= margin
	if words.Width(text) > room {
		lines, words.Px = halves(text, words), theme.Tiny
	}
	width := max(words.Width(lines[0]), words.Width(lines[len(lines)-1]))
	at.X += float32(side * (width/2 + radius))
	if width > room {
		at.Y -= min(max(arrow.Y-at.Y, -radius), radius)
		d.note(text, at, words, style)
		return
	}
	d.plate(lines, at, width, words, style)
}

// plate writes lines of some width around a point, on a ground of their own.
func (d diagram) plate(lines []string, at draw.Pt, width float32, words draw.Words,
	style draw.Style) {
	const lineHeight = 14
	b := draw.B(at.X, at.Y, 0, 0).Pad(-width/2-gap/2, -float32(len(lines)*lineHeight)/2)
	d.Rect(b.Pad(0, -lineWidth), style.Round(radius/2))
	for i, line := range lines {
		d.TextIn(draw.B(b.X, b.Y+float32(i*lineHeight), b.W, lineHeight).Pad(0, -lineWidth), line,
			words.At(draw.Middle))
	}
}

// halves breaks a text at the space that leaves it narrowest, if it has one.
func halves(text string, words draw.Words) []string {
	best, least := []string{text}, words.Width(text)
	for i, letter := range text {
		if letter != ' ' {
			continue
		}
		if width := max(words.Width(text[:i]), words.Width(text[i+1:])); width < least {
			best, least = []string{text[:i], text[i+1:]}, width
		}
	}
	return best
}

// note works like label, but for words that have a row to themselves, and so may take two lines.
func (d diagram) note(text string, at draw.Pt, words draw.Words, style draw.Style) {
	room := d.box.W - 2*gap
	if words.Width(text) <= room {
		d.label(text, at, words, style)
		return
	}
	words.Px = theme.Tiny
	lines := halves(text, words)
	width := min(max(words.Width(lines[0]), words.Width(lines[len(lines)-1])), room)
	at.X = min(max(at.X, d.box.X+width/2+gap), d.box.Right()-width/2-gap)
	d.plate(lines, at, width, words, style)
}

// label writes on a ground of its own, as near to a point as the diagram's edges allow.
func (d diagram) label(text string, at draw.Pt, words draw.Words, style draw.Style) {
	words = fitted(text, words, d.box.W-2*gap)
	width := min(words.Width(text)+2*gap, d.box.W)
	x := min(max(at.X-width/2, d.box.X), d.box.Right()-width)
	b := draw.B(x, at.Y-labelHeight/2, width, labelHeight)
	d.Rect(b, style.Round(radius/2))
	d.TextIn(b.Pad(gap/2, 0), text, words.At(draw.Middle))
}
