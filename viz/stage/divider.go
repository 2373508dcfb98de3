package stage

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Divider is a line above a host that begins a part of the cluster, or separates two. It lets
// sites, zones and splits share the hosts' one column.
type Divider struct {
	Kind DividerKind
	Text Text
	// Columns has a Heading's words for each column of partitions, and End those at its right.
	Columns []Caption
	End     Text
	// Hosts is how many a Zone holds.
	Hosts int
}

// Caption stands above the logs of a partition.
type Caption struct {
	Name, Note Text
	// Zoom has the command of a magnifier, and its tip.
	Zoom Text
}

// DividerKind is how a divider is drawn.
type DividerKind uint8

// The kinds of dividers.
const (
	Heading DividerKind = iota // of a site, with the site's name as a button
	Zone                       // a frame behind some hosts
	Break                      // a dashed line with a cross: links are down
	Banner
	Downward // an arrow from the site above to the one below
	Upward
)

// height is that of a divider. A heading has a line for each line of partitions, and one for its
// title, unless the hosts' names have a column.
func (d *Divider) height(abreast int, hasNames bool, line float32) float32 {
	switch {
	case d.Kind == Zone:
		return denseLine + 1
	case d.Kind != Heading:
		return flagRow + 2
	case d.Text.Forms == nil:
		return line
	}
	lines := max((len(d.Columns)+abreast-1)/abreast, 1)
	return float32(draw.TargetMin*float32(lines)) + sizeIf(!hasNames, draw.TargetMin)
}

// paintDividers draws those of a host, from the nearest upwards: either its Zone, which lies behind
// it, or all others.
func (p *painter) paintDividers(host int, kind DividerKind) {
	place, all := &p.hosts[host], p.model.Hosts[host].Above
	gap := draw.B(p.Body.X, place.Box.Y-place.GapAbove, p.Body.W, place.GapAbove)
	for i := len(all) - 1; i >= 0; i-- {
		var row draw.Box
		d := &all[i]
		row, gap = gap.CutBottom(min(d.height(p.abreast, p.Name > 0, flagRow), gap.H), 0)
		switch {
		case row.H < theme.Body, (d.Kind == Zone) != (kind == Zone):
		case d.Kind == Heading:
			p.paintHeading(d, row)
		case d.Kind == Zone:
			p.paintZone(d, row, &p.hosts[host+d.Hosts-1])
		case d.Kind == Banner:
			p.At(draw.Boxes, func() { p.Rect(row.Pad(0, 1), d.Text.Tone.Pair(p.T).Style(1.2, 8)) })
			d.Text.write(p.Kit, row.Pad(sideGap, 0))
		default:
			p.paintCrossing(d, row)
		}
	}
}

func (p *painter) paintHeading(d *Divider, row draw.Box) {
	const arrow, titleMost = 14, 104
	if d.Text.Forms != nil {
		title := draw.B(row.X, row.Y, min(p.rowsBox.X-row.X-cellGap, titleMost), draw.TargetMin)
		if p.Name == 0 {
			title, row = row.CutTop(min(draw.TargetMin, row.H/2), 0)
			title.W = titleMost
		}
		title.H = min(title.H, row.H)
		button := title.Pad(0, 1)
		p.At(draw.Boxes, func() { p.Rect(button, draw.Fill(p.T.Card).Edged(p.T.Wood, 1).Round(6)) })
		text := d.Text.styled(p.T)
		if text.Words.Width(text.Forms[0])+2*arrow <= button.W { // as on the toolbar's menus
			at := draw.P(button.X+arrow-2, button.Mid().Y)
			p.At(draw.Boxes, func() { p.Icon(ui.Down, at, 9, p.T.Ink) })
			_, button = button.CutLeft(arrow, 0)
		}
		text.Words = text.Words.At(draw.Middle)
		text.Write(p.Kit, button.Pad(2, 0))
		d.Text.offer(p.Kit, title)
	}
	lines := max((len(d.Columns)+p.abreast-1)/p.abreast, 1)
	row.H /= float32(lines)
	for i := range d.Columns {
		b := row.Shift(0, row.H*float32(i/p.abreast))
		if p.abreast > 1 || d.Text.Forms != nil {
			b.X, b.W = p.rowsBox.X, p.rowsBox.W
			b = columnOf(b, i, p.abreast)
		} else {
			b = b.Pad(filedGap, 0)
		}
		p.paintCaption(&d.Columns[i], p.besideLosses(b))
	}
	end, _ := row.Pad(filedGap, 0).CutRight(row.W/3, 0)
	d.End.write(p.Kit, p.besideLosses(end))
}

func (p *painter) paintCaption(c *Caption, b draw.Box) {
	const zoomWidth, zoomFrom = 26, 110
	if c.Zoom.Line != "" && b.W > zoomFrom && b.H >= draw.TargetMin {
		var button draw.Box
		button, b = b.CutRight(zoomWidth, 2)
		at, ink := button.Mid(), draw.Edge(p.T.Wood, 1.6)
		p.Circle(draw.P(at.X-1, at.Y-1), 6.5, ink)
		p.Line(ink, draw.P(at.X+3.5, at.Y+3.5), draw.P(at.X+8, at.Y+8))
		p.Icon(ui.Plus, draw.P(at.X-1, at.Y-1), 7, p.T.Wood)
		c.Zoom.offer(p.Kit, button)
	}
	_, rest := b.CutLeft(c.Name.write(p.Kit, b), sideGap)
	c.Note.write(p.Kit, rest)
}

func (p *painter) paintZone(d *Divider, row draw.Box, last *hostPlace) {
	const margin, radius = 2, 10
	frame := row.Join(last.Box).Inset(-margin)
	frame.Y, frame.H = frame.Y+margin, frame.H-margin
	fill := draw.Fill(p.T.Paper.Mix(d.Text.Tone.Pair(p.T).Fill, 0.7)).Round(radius)
	p.At(draw.Back, func() { p.Rect(frame, fill) })
	d.Text.write(p.Kit, row.Pad(sideGap, 0))
}

// paintCrossing draws a sign with the words after it. A break goes on to both edges.
func (p *painter) paintCrossing(d *Divider, row draw.Box) {
	const indent, signWidth, head = 24, 24, 12
	_, rest := row.CutLeft(indent, 0)
	sign, rest := rest.CutLeft(signWidth, cellGap)
	at, ink := sign.Mid(), d.Text.Tone.Pair(p.T).Edge
	width := d.Text.write(p.Kit, rest)
	if d.Kind == Break {
		logview.CutLink(p.Kit, draw.P(sign.X, at.Y), draw.P(sign.Right(), at.Y))
		p.At(draw.Links, func() {
			pen := draw.Edge(ink, 2).Dashed(8, 5).MayCross()
			p.Line(pen, draw.P(row.X, at.Y), draw.P(sign.X, at.Y))
			p.Line(pen, draw.P(min(rest.X+width+sideGap, row.Right()), at.Y),
				draw.P(row.Right(), at.Y))
		})
		return
	}
	tail, tip := draw.P(at.X, row.Y+1), draw.P(at.X, row.Bottom()-1)
	if d.Kind == Upward {
		tail, tip = tip, tail
	}
	p.At(draw.Boxes, func() {
		p.Line(draw.Edge(ink, 4).MayCross(), tail, at)
		logview.Arrowhead(p.Kit, tail, tip, head, draw.Fill(ink).MayCross())
	})
}
