package inspector

import (
	"fmt"

	"highwater/ops/compare"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// matching tells that the stage shows two copies.
func (p *pic) matching() bool {
	return !p.overview.visible && p.Care.Tab == Copies && p.Batch == nil && p.Match.Report != nil
}

// ruler lays offsets along a width.
type ruler struct {
	draw.Box
	from, end int64
}

// x is where an offset begins.
func (r *ruler) x(offset int64) float32 {
	part := float32(offset-r.from) / float32(max(r.end-r.from, 1))
	return r.X + r.W*min(max(part, 0), 1)
}

// copies draws two copies on one ruler of offsets, and under it what both hold where one looks.
func (p *pic) copies(b draw.Box) {
	high, gap, label := min(max(b.H*0.1, 46), 84), float32(30), float32(20)
	if p.small {
		high, gap, label = 20, 24, 18
	}
	m := p.Match.Report
	r := ruler{b, m.Ruler.From, max(m.Sides[0].End, m.Sides[1].End, m.Ruler.From+1)}
	for _, pair := range p.Match.group.Pairs {
		r.end = max(r.end, pair.Sides[0].End, pair.Sides[1].End)
	}
	b = p.otherReplicas(&r, b)
	var lanes [2]draw.Box
	name, b := b.CutTop(label, 2)
	p.copyName(name, 0)
	lanes[0], b = b.CutTop(high, gap)
	lanes[1], b = b.CutTop(high, 2)
	for i := range lanes {
		p.lane(&r, lanes[i], m, i)
	}
	p.flags(&r, draw.B(b.X, lanes[0].Bottom(), b.W, gap))
	name, b = b.CutTop(label, 0)
	p.copyName(name, 1)
	for _, lane := range lanes { // half an offset less, since a place is rounded to an offset
		p.Hit(draw.Hit{Box: ui.Target(lane), Line: "offset", Say: p.say("same.ruler"),
			Drag: draw.DragX, Lo: float32(r.from) - 0.5, Hi: float32(r.end) - 0.5})
	}
	_, b = b.CutTop(0, 8)
	p.signs(&b, []sign{{p.T.Plain, p.say("same.both")}, {p.T.Wait, p.say("same.one")},
		{p.T.Gone, p.say("same.differs")}})
	b = p.columns(&r, lanes[1].Bottom(), b)
	p.differences(b)
}

// copyName is the name of a copy, which opens it by itself.
func (p *pic) copyName(b draw.Box, i int) {
	c := p.Copies[p.Match.sides[i]]
	w := p.T.Data(theme.Small).In(p.T.Mute)
	x := b.X + p.TextIn(draw.B(b.X, b.Y, 20, b.H), p.sideLabel(i),
		p.T.Words(theme.Body).Bold())
	text := shown(c.Path) + " · " + i18n.Size(p.Lang, c.Map.Size)
	wide := min(w.Width(text)+1, b.Right()-x-8)
	at := draw.B(x+8, b.Y, wide, b.H)
	p.TextHead(at, text, w)
	p.Hit(draw.Hit{Box: ui.Target(draw.B(b.X, b.Y, wide+24, b.H)),
		Line: fmt.Sprint("copy ", p.Match.sides[i]),
		Say:  p.say("same.open", "copy", p.sideLabel(i))})
}

// lane draws what a copy holds: from below what both have, on it what only this one has. Where the
// other one has more, it is lower.
func (p *pic) lane(r *ruler, b draw.Box, m *compare.Report, i int) {
	side := &m.Sides[i]
	end := r.x(side.End)
	p.At(draw.Boxes, func() {
		p.Rect(draw.B(b.X, b.Y, max(end-b.X, 2), b.H),
			draw.Fill(p.T.Card).Edged(p.T.Plain.Edge, 1.2).Round(4))
		if end < b.Right()-4 {
			p.Rect(draw.B(end+2, b.Y, b.Right()-end-2, b.H),
				draw.Edge(p.T.Mute, 1).Dashed(4, 4).Round(4))
		}
		for from := 0; from < len(m.Ruler.Stretches); {
			x, to := r.x(m.Ruler.From+int64(from)*m.Ruler.Step), from+1
			next := func() float32 { return r.x(m.Ruler.From + int64(to)*m.Ruler.Step) }
			for to < len(m.Ruler.Stretches) && next() < x+barMin {
				to++
			}
			if at := draw.B(x, b.Y+2, min(next(), end)-x, b.H-4); at.W > 0 {
				if at.W >= 5 {
					at = at.Pad(0.75, 0)
				}
				p.held(m.Ruler.Stretches[from:to], at, i)
			}
			from = to
		}
		if x := r.x(side.Stable); side.Stable < side.End {
			p.Hatch(draw.B(x, b.Y+1, end-x, b.H-2), 3, p.T.State.Edge)
		}
	})
}

// held fills a bar by what lies in some stretches.
func (p *pic) held(list []compare.Stretch, at draw.Box, i int) {
	var all, only, both int64
	for j := range list {
		x := &list[j]
		both += x.Held[i] - x.Only[i]
		only += x.Only[i]
		all += x.Held[i] + x.Only[1-i]
	}
	if all == 0 {
		return
	}
	part := func(n int64) float32 { return at.H * float32(n) / float32(all) }
	below, _ := at.CutBottom(part(both), 0)
	p.Rect(below, draw.Fill(p.T.Plain.Fill))
	if only > 0 {
		own := draw.B(at.X, below.Y-max(part(only), 2), at.W, max(part(only), 2))
		p.Rect(own, draw.Fill(p.T.Wait.Fill))
		p.Rect(draw.B(own.X, own.Y, own.W, 2), draw.Fill(p.T.Wait.Edge))
	}
}

// flags mark the differences between the lanes, those that would cover each other with one flag.
func (p *pic) flags(r *ruler, b draw.Box) {
	found := p.Match.Report.Found
	w := p.T.Data(theme.Small).Bold()
	wide := w.Width("00–00") + 12
	free, half := b.X, r.W/float32(r.end-r.from)/2
	for i := 0; i < len(found); {
		to := i + 1
		x := r.x(found[i].Offset) + half
		for to < len(found) && r.x(found[to].Offset)+half < x+wide &&
			r.x(found[to].Offset)+half >= x {
			to++
		}
		text, line := fmt.Sprint(i+1), fmt.Sprint("differ ", i)
		on := p.Match.Chosen >= i && p.Match.Chosen < to
		if to > i+1 {
			text = fmt.Sprint(i+1, "–", to)
			if on && p.Match.Chosen+1 < to { // another click goes on to the next one
				line = fmt.Sprint("differ ", p.Match.Chosen+1)
			}
		}
		width := max(w.Width(text)+12, 24)
		at := draw.B(min(max(x-width/2, free), b.Right()-width), b.Mid().Y-10, width, 20)
		style, ink := p.T.Gone.Style(1.6, 10), p.T.Gone.Edge
		if on {
			style, ink = draw.Fill(p.T.Gone.Edge).Round(10), p.T.Pale
		}
		p.At(draw.Fx, func() {
			p.Line(draw.Edge(p.T.Gone.Edge, 2).MayCross(), draw.P(x, b.Y-8), draw.P(x, at.Y))
			p.Line(draw.Edge(p.T.Gone.Edge, 2).MayCross(), draw.P(x, at.Bottom()),
				draw.P(x, b.Bottom()+8))
			p.Rect(at, style)
			p.TextIn(at, text, w.In(ink).At(draw.Middle))
		})
		p.Hit(draw.Hit{Box: ui.Target(at), Line: line, Say: p.say(differenceKey(&found[i]))})
		free, i = at.Right()+2, to
	}
}
