package wire

import (
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
)

// diagram has the producer on one side, the leader's log on the other, and between them every
// request and response so far. Time runs to the right or, on a narrow stage, down.
type diagram struct {
	*plot
	cell     draw.Pt // the size of a record
	margin   float32 // the room for tags and offsets beside the cells
	area     draw.Box
	sender   draw.Box // the producer's band
	bands    map[partID]draw.Box
	window   draw.Box // the part of the area that the time axis runs through
	origin   float32  // where position 0 of the plot is on the stage
	stretch  float32
	taken    []draw.Box // what labels must not cover
	arrows   []draw.Pt  // points on the arrows, which labels avoid
	labels   []label
	tags     []func()
	recordAt map[recordID]draw.Box
}

type recordID struct {
	part   partID
	offset int64
}

// The sizes of a diagram, in points.
const (
	headWidth, headHeight = 140, 38
	bandPadding           = 4
	tagHeight             = 17
	tallCell, lowCell     = 40, 24
	tightCell             = 32 // still has two lines
	wireLeast, wireMost   = 56, 150
	cellText              = 14
	scrollFade            = 8    // how far something is out of the window when it has faded
	stretchLeast          = 0.94 // cells would touch
	stretchMost           = 2
	// acrossHeight and downHeight are the heights in which a diagram is whole.
	acrossHeight, downHeight = 244, 330
	// acrossLeast and downLeast are those under which only the logs are drawn.
	acrossLeast, downLeast = 104, 168
)

// drawRequests fills an area with the diagram and the rows under it.
func (s *scene) drawRequests(area draw.Box) {
	d := &diagram{area: area, bands: map[partID]draw.Box{},
		recordAt: map[recordID]draw.Box{}, plot: &plot{scene: s}}
	s.up = area.W < phoneWidth
	s.findRepeats()
	whole, least := float32(acrossHeight), float32(acrossLeast)
	if d.up {
		whole, least = downHeight, downLeast
	}
	s.in.Need(area.H, whole+unnamedHeight(s.in))
	alone := area.H < least || s.hides("producer")
	rows, rowHeight := d.footerRows(alone), d.footerRowHeight()
	count := len(rows)
	if s.in.Name == "" && !alone { // one row is always kept free, so that the log stays where it is
		count = max(count, 1)
	}
	d.area.H -= float32(count) * rowHeight
	if alone {
		d.logsAlone()
	} else {
		d.drawDiagram()
	}
	for i, row := range rows {
		row.draw(draw.B(area.X, d.area.Bottom()+float32(i)*rowHeight, area.W, rowHeight))
	}
}

func (d *diagram) drawDiagram() {
	if d.up {
		d.plot = d.newPlot(d.layDown())
	} else {
		d.plot = d.newPlot(d.layAcross())
	}
	d.aim()
	d.drawBands()
	d.Clipped(d.window, d.drawPlot)
	d.drawEarlier()
	d.drawLabels()
}

// cellWidth is the width in which every record that is sent can be read.
func (s *scene) cellWidth(oneLine bool) float32 {
	const least, most = 60, 112
	width, words := float32(least), s.T.Words(theme.Body).Bold()
	for i := range s.in.Overview.Deliveries.Sends {
		send := &s.in.Overview.Deliveries.Sends[i]
		r, needed := &send.Record, float32(0)
		if oneLine {
			needed = words.Width(r.Key+" "+r.Value) + 8
		} else {
			needed = logview.Cell{Key: r.Key, Value: r.Value}.Width(s.T, cellText)
		}
		// Another producer's filler would not fit anyway.
		if needed <= most || send.Client == s.client {
			width = max(width, needed)
		}
	}
	return min(width, most)
}

// layAcross stands the bands above each other. A low stage gets lower cells, and then loses the
// tags and offsets.
func (d *diagram) layAcross() spacing {
	bands := float32(len(d.parts) + 1)
	height := func() float32 { return d.cell.Y + d.margin + 2*bandPadding }
	wire := func() float32 { return d.area.H - bands*height() - (bands-2)*bandPadding }
	d.cell.Y, d.margin = tallCell, tagHeight
	if wire() < wireLeast {
		d.cell.Y, d.margin = tightCell, tagHeight-2
	}
	if wire() < wireLeast/2*(bands-1) {
		d.cell.Y = lowCell
	}
	if wire() < wireLeast/2 {
		d.margin = 0
	}
	d.cell.X = d.cellWidth(d.cell.Y == lowCell)
	d.sender = draw.B(d.area.X, d.area.Y, d.area.W, height())
	band := d.sender.Shift(0, height()+min(max(wire(), 0), wireMost))
	for _, id := range d.parts {
		d.bands[id] = band
		d.area.H = band.Bottom() - d.area.Y
		band.Y += height() + bandPadding
	}
	_, d.window = d.area.CutLeft(headWidth, 0)
	return spacing{pitch: d.cell.X + 7, slope: 24, tick: 9, pause: 52, tile: 8}
}

// layDown stands the bands side by side. Two logs leave room only for cells of two lines.
func (d *diagram) layDown() spacing {
	const tagWidth, offsetWidth = 48, 22
	d.cell = draw.P(d.cellWidth(true), lowCell)
	if len(d.parts) > 1 {
		d.cell = draw.P(d.cellWidth(false)-6, tallCell-6)
	}
	width := d.cell.X + offsetWidth + 2*bandPadding
	rest := d.area
	for i := len(d.parts) - 1; i >= 0; i-- {
		d.bands[d.parts[i]], rest = rest.CutRight(width, bandPadding)
	}
	if rest.W-d.cell.X-tagWidth-2*bandPadding >= wireLeast*2/3 {
		d.margin = tagWidth
	}
	d.sender, _ = rest.CutLeft(d.cell.X+d.margin+2*bandPadding, 0)
	_, d.window = d.area.CutTop(headHeight, 0)
	return spacing{pitch: d.cell.Y + 4, slope: 10, tick: 4, pause: 20, tile: 3}
}

// aim spreads a short plot over the window, and scrolls a long one so that its end is in view.
func (d *diagram) aim() {
	start, length := d.window.X, d.window.W
	if d.up {
		start, length = d.window.Y, d.window.H
	}
	tail := func(step int) float32 {
		if d.pendingAfter(step) {
			return d.pitch // for the sign that the producer waits
		}
		return bandPadding
	}
	length -= draw.Lerp(tail(d.step-1), tail(d.step), d.play.T) + 2*bandPadding
	if n := len(d.trips); n > 0 && d.up && d.trips[n-1].Verdict.Kind == event.Refused {
		last := d.trips[n-1]
		spare := (d.extent - last.arrives) + max(tail(d.step)-d.pitch/2, 0)
		length -= max(d.pitch+labelLine-spare, 0) * d.progressOf(last).handled // for its error code
	}
	d.stretch = min(max(length/max(d.extent, 1), stretchLeast), stretchMost)
	d.origin = start + min(length-d.extent*d.stretch, 0)
}

// along is where a position of the plot is on the stage.
func (d *diagram) along(at float32) float32 { return d.origin + at*d.stretch }

// point is a position of the plot at a distance across the time axis.
func (d *diagram) point(at, across float32) draw.Pt {
	if d.up {
		return draw.P(across, d.along(at))
	}
	return draw.P(d.along(at), across)
}

// senderEdge is the side of the producer's band that faces the network.
func (d *diagram) senderEdge() float32 {
	if d.up {
		return d.sender.Right()
	}
	return d.sender.Bottom()
}

// leaderEdge is the side of a leader's band that faces the network.
func (d *diagram) leaderEdge(id partID) float32 {
	if d.up {
		return d.bands[id].X
	}
	return d.bands[id].Y
}

// depth is the size of a cell across the time axis.
func (d *diagram) depth() float32 {
	if d.up {
		return d.cell.X
	}
	return d.cell.Y
}

// cellBox is cell i of n around a position of the plot.
func (d *diagram) cellBox(at, across float32, i, n int) draw.Box {
	shift := (float32(i) - float32(n-1)/2) * d.pitch
	return around(d.point(at+shift/max(d.stretch, 1), across), d.cell)
}

func (d *diagram) senderCell(at float32, i, n int) draw.Box {
	return d.cellBox(at, d.senderEdge()-bandPadding-d.depth()/2, i, n)
}

func (d *diagram) leaderCell(id partID, at float32, i, n int) draw.Box {
	return d.cellBox(at, d.leaderEdge(id)+bandPadding+d.depth()/2, i, n)
}

// wire is the stretch of the network between two positions of the plot.
func (d *diagram) wire(from, to float32) draw.Box {
	a, b := d.point(from, d.senderEdge()), d.point(to, d.leaderEdge(d.parts[0]))
	return draw.B(a.X, a.Y, b.X-a.X, b.Y-a.Y)
}

// wholeWire is the part of the network that is in view.
func (d *diagram) wholeWire() draw.Box {
	return d.wire(-d.pitch, d.extent+d.area.W+d.area.H).Meet(d.window)
}

// inView draws something unless it has scrolled out of the window, and keeps labels off it.
func (d *diagram) inView(b draw.Box, shown float32, paint func()) {
	out := max(d.window.X-b.X, b.Right()-d.window.Right())
	if d.up {
		out = max(d.window.Y-b.Y, b.Bottom()-d.window.Bottom())
	}
	inside := theme.Clamp(1 - out/scrollFade)
	if d.in.Phase >= 1 { // at rest nothing is half there
		inside = float32(int(inside + 0.5))
	}
	if alpha := shown * inside; alpha > 0 {
		d.taken = append(d.taken, b)
		d.Faded(alpha, paint)
	}
}

func around(mid, size draw.Pt) draw.Box {
	return draw.B(mid.X-size.X/2, mid.Y-size.Y/2, size.X, size.Y)
}

func between(a, b draw.Pt, t float32) draw.Pt {
	return draw.P(draw.Lerp(a.X, b.X, t), draw.Lerp(a.Y, b.Y, t))
}
