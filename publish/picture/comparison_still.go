package picture

import (
	"cmp"

	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// The room under a value's title, and between the pictures of two values, in points.
const titleGap, panelGap = 6, 20

// heading is the bar that names a value above its picture. Cards need none.
func (c *Comparison) heading(position int, width float32, t *theme.Theme) *draw.Frame {
	if c.hasCards {
		return blank(width, 0)
	}
	band := lineBand{words: t.Words(theme.Head).Bold()}
	band.words.Colour = t.Paper
	for _, i := range c.shown {
		band.fit(markup.Escape(c.title(i)), width)
	}
	bar := blank(width, (lineBelow-lineAbove)/2)
	height := band.height
	band.height += titleGap - bar.H
	draw.On(bar).Rect(draw.B(0, 0, width, height), draw.Fill(t.Ink))
	return band.under(bar, markup.Escape(c.title(position)))
}

// panels draws the figure's still for each value, with its line, one under another.
func (c *Comparison) panels(s *app.Session, o Options) (*draw.Frame, error) {
	all, colours := blank(o.Width, 0), coloursOf(s)
	for n, position := range c.shown {
		if err := c.choose(s, position); err != nil {
			return nil, err
		}
		if err := s.Do("seek stop=" + s.FigureReport().Still); err != nil {
			return nil, err
		}
		if n > 0 {
			all.H += panelGap
		}
		beat := s.Status().Beat
		band := newLineBand(s, o, []keyframe{{beat: beat}}, colours)
		all = stack(all, c.heading(position, o.Width, colours),
			band.under(o.frame(s), band.lineAt(beat)))
	}
	return all, nil
}

func blank(width, height float32) *draw.Frame {
	return &draw.Frame{W: width, H: height, Boxes: []draw.Box{draw.B(0, 0, width, height)},
		Groups: []draw.Group{{}}}
}

// stack copies what some frames paint, one under another, on their common ground.
func stack(frames ...*draw.Frame) *draw.Frame {
	out := blank(frames[0].W, 0)
	for _, f := range frames {
		for _, op := range f.Ops {
			op.Y += out.H
			op.From += int32(len(out.Pts))
			op.Clip += uint16(len(out.Boxes))
			op.In, op.Group = 0, 0
			out.Ops = append(out.Ops, op)
		}
		for _, p := range f.Pts {
			out.Pts = append(out.Pts, draw.P(p.X, p.Y+out.H))
		}
		for _, b := range f.Boxes {
			out.Boxes = append(out.Boxes, draw.B(b.X, b.Y+out.H, b.W, b.H))
		}
		out.H += f.H
		out.Ground = cmp.Or(out.Ground, f.Ground)
	}
	out.Boxes[0].H = out.H
	return out
}
