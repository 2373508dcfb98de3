package wire

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// diagram draws a plot in a layout: the producer, the leaders under it, and between them every
// request and response so far.
type diagram struct {
	*plot
	needs
	layout *layout
	sender *senderBoxes
	window draw.Box
	// origin is where position 0 of the plot is on the stage, and logOrigin that of the logs.
	origin, logOrigin float32

	taken     []draw.Box   // what labels must not cover
	arrows    [][2]draw.Pt // likewise
	labels    []label
	errors    []errorCard
	missing   overflow
	rehearsal bool // it is drawn only to find what is missing
	recordAt  map[recordID]draw.Box
}

type recordID struct {
	part   partID
	offset int64
}

// scrollFade is how far something is out of the window when it has faded, in points.
const scrollFade = 8

// drawRequests draws the diagram and the rows under it.
func (s *scene) drawRequests(area draw.Box) {
	type key struct {
		area       draw.Box
		partitions int
	}
	l := view.Once(s.in, key{area: area, partitions: len(s.parts)},
		func() *layout { return s.layOut(area) })
	s.in.Report(l.rows.Shortage)
	d := s.newDiagram(l)
	d.drawActors()
	d.drawOutbox(l.sender.outbox)
	footer := slices.IndexFunc(l.rows.Table, func(p part) bool { return p.Draw != nil })
	l.rows.Table[footer:].Draw(d, l.area.Shift(0, l.window.H))
}

// newDiagram plots the moment, and scrolls a long plot so that its end is in view.
func (s *scene) newDiagram(l *layout) *diagram {
	d := &diagram{plot: s.newPlot(l.spacing), needs: l.needs, layout: l, sender: &l.sender,
		window: l.window, recordAt: map[recordID]draw.Box{}}
	begun := slices.ContainsFunc(d.history.Requests,
		func(r requestlog.Request) bool { return d.onStage(&r) && r.Sent.Step <= s.in.Cue.To })
	d.origin = l.window.X - max(when(begun, l.skipped), d.extent-l.window.W)
	d.logOrigin = l.window.X - max(when(begun, l.skipped), d.logExtent-l.window.W)
	return d
}

func (d *diagram) drawActors() {
	if !d.logsAlone && !d.hides("producer") {
		d.drawProducer()
		d.drawNetwork()
	}
	for _, id := range d.parts {
		d.drawLeader(id)
	}
	d.drawLabels()
}

// crowded reports whether a narrow diagram also has an outbox. It then does without the labels
// that repeat another.
func (d *diagram) crowded() bool { return d.layout.narrow && !d.sender.outbox.Empty() }

func (d *diagram) leader(id partID) *leaderBoxes {
	return &d.layout.leaders[slices.Index(d.parts, id)]
}

// box is where a column crosses a row of the producer.
func (d *diagram) box(c column, row draw.Box) draw.Box {
	return draw.B(d.origin+c.from, row.Y, c.width, row.H)
}

// leaderBox is where a column crosses a row of a leader.
func (d *diagram) leaderBox(c column, row draw.Box) draw.Box {
	return d.box(c, row).Shift(d.slope, 0)
}

// cellOf is the box of a record within that of its batch.
func (d *diagram) cellOf(batch draw.Box, i int) draw.Box {
	return draw.B(batch.X+float32(i)*(d.cell+d.gap), batch.Y, d.cell, batch.H)
}

// visible is 1 for a box in the window, and 0 once it has scrolled out.
func (d *diagram) visible(b draw.Box) float32 {
	const slack = 0.5
	out := max(d.window.X-b.X, b.Right()-d.window.Right()) - slack
	if out > 0 && d.in.Phase >= 1 { // at rest nothing is half there
		return 0
	}
	return theme.Clamp(1 - out/scrollFade)
}

// inView draws something unless it has scrolled out of the window, and keeps labels off it.
func (d *diagram) inView(b draw.Box, shown float32, paint func()) {
	if alpha := shown * d.visible(b); alpha > 0 {
		d.taken = append(d.taken, b)
		d.Faded(alpha, paint)
	}
}

// heading is the name of an actor, and the lines that follow it.
type heading struct {
	nodeview.Target
	name  string
	shape nodeview.Shape
	state []string // the forms of a tag
	tint  theme.Pair
	lines []nodeview.Text
}

// drawHeading writes a heading in an actor's row for it or, if it has none, in its top left corner.
// It returns the box of the words.
func (d *diagram) drawHeading(k ui.Kit, h heading, whole, row draw.Box) draw.Box {
	const gap, nameLine = 8, 18
	b := row.Pad(nodeview.Padding, 0)
	if row.Empty() {
		top := min(max(whole.H-nameLine-textLine, 0)/4, gap)
		b = draw.B(whole.X+gap, whole.Y+top, d.window.X-whole.X-2*gap, min(nameLine, whole.H))
	}
	name := nodeview.Text{Forms: []string{h.name}, Shape: h.shape,
		Words: k.T.Words(nodeview.NameSize).Bold()}
	if short, _ := logview.Shorten(name.Words.Size(theme.Body), h.name, "", b.W); short != h.name {
		name.Forms = []string{short}
	}
	used := draw.B(b.X, b.Y, name.Write(k, b), b.H)
	add := func(write func(draw.Box) float32) {
		next := draw.B(b.X, used.Bottom(), b.W, textLine)
		if !row.Empty() {
			_, next = b.CutLeft(used.W, gap)
		}
		if next.Bottom() <= whole.Bottom() {
			next.W = write(next)
			used = used.Join(next)
		}
	}
	add(func(b draw.Box) float32 { return d.drawState(h, b) })
	for _, line := range h.lines {
		add(func(b draw.Box) float32 { return line.Write(k, b) })
	}
	h.Mark(k, ui.Target(used.Pad(-4, 0)))
	d.taken = append(d.taken, used)
	return used
}

// drawState draws the tag of a heading if it fits a box, and returns its width.
func (d *diagram) drawState(h heading, b draw.Box) (width float32) {
	const margins = 10
	words := d.T.Words(theme.Body).Bold().In(h.tint.Edge).At(draw.Middle)
	text := logview.FirstFitting(words, b.W-margins, h.state...)
	width = words.Width(text) + margins
	if text == "" || width > b.W+margins/2 {
		return 0
	}
	b.W = width
	d.At(draw.Boxes, func() { d.Rect(b, draw.Fill(h.tint.Fill).Round(margins/2)) })
	logview.Whole(d.Kit, b.Pad(0, -1), words, text)
	return width
}

// remark is a line of a heading.
func remark(k ui.Kit, ink draw.RGBA, forms ...string) nodeview.Text {
	return nodeview.Text{Forms: forms, Words: k.T.Words(theme.Body).In(ink)}
}

// drawOutcome draws an actor's outcome in its row for it, or else in the last free stretch of one
// of some lanes. It reports whether that needs a row.
func (d *diagram) drawOutcome(k ui.Kit, names []string, row draw.Box, lanes ...draw.Box) bool {
	const twoLines = 50
	owns := false
	for _, o := range d.in.Outcomes {
		owns = owns || slices.Contains(names, o.Owner)
	}
	if !owns || !row.Empty() {
		d.in.DrawOutcome(k, row.Pad(nodeview.Padding, 0), names...)
		return false
	}
	for _, lane := range lanes {
		for _, b := range slices.Backward(d.freeStretches(lane.Meet(d.window))) {
			size := d.in.OutcomeRoom(b.W, names...)
			if size.X <= b.W && size.Y <= min(b.H, twoLines) {
				b = around(b.Mid(), size)
				d.in.DrawOutcome(k, b, names...)
				d.taken = append(d.taken, b)
				return false
			}
		}
	}
	return true
}

func around(mid, size draw.Pt) draw.Box {
	return draw.B(mid.X-size.X/2, mid.Y-size.Y/2, size.X, size.Y)
}

func between(a, b draw.Pt, t float32) draw.Pt {
	return draw.P(draw.Lerp(a.X, b.X, t), draw.Lerp(a.Y, b.Y, t))
}
