package epochruler

import (
	"math"

	"highwater/core/mirror"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
)

// The heights of the ruler, and of one in a scene that is about it, in points.
const Height, HeightLarge = 54, 80

// diagram gives a canvas the methods of this package.
type diagram struct{ *sitecanvas.Canvas }

// Draw needs a mirror.
func Draw(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.epochs(b) }

// scale is the ruler of leader epochs from its first to its last one.
type scale struct {
	draw.Box
	lo, hi float32
	line   float32 // y
	px     float32 // the size of its labels
	pole   float32 // from the line to what stands over it or under it
}

func (c *scale) at(epoch float32) float32 { return c.X + (epoch-c.lo)/(c.hi-c.lo)*c.W }

// race is how the epochs of a source and its copy stand to each other.
type race struct {
	source, own int32
	// raise is the epoch of the source at which that of the copy is raised; -1 if it is not.
	raise int32
}

func raceOf(link *cluster.Mirror, source, own int32) race {
	r := race{source: source, own: own, raise: -1}
	if !link.Fenced || link.Ended() {
		return r
	}
	r.raise = 0
	for !mirror.Near(r.raise, own) {
		r.raise++
	}
	return r
}

// reach is from where to where a ruler goes that shows a race.
func (r *race) reach() (lo, hi float32) {
	hi = float32((max(r.own, r.source, 14)/5 + 1) * 5)
	if hi > 60 {
		lo = float32(max(min(r.source, r.own)-5, 0) / 5 * 5)
	}
	return lo, hi
}

// epochs draws the leader epochs of the source and of the copy on one ruler: the source's above,
// the copy's below, and where the copy's is raised next, so that it stays ahead. The ruler has the
// reach that it needs at any stop of the scene.
func (s diagram) epochs(b draw.Box) {
	t := s.In.Theme
	from, to := &s.Lanes[s.Link.From], &s.Lanes[s.Link.To]
	was, now := raceOf(s.Link, from.EpochBefore, to.EpochBefore),
		raceOf(s.Link, from.Epoch, to.Epoch)
	told := now
	if s.Play.T < 1 {
		told = was
	}
	c := scale{Box: b.Pad(4, 0), line: b.Mid().Y, pole: 8, px: theme.Small}
	if b.H >= HeightLarge {
		c.pole, c.px = 14, theme.Lead
	} else if s.aboutEpochs() {
		c.pole, c.px = 6, theme.Lead
	}
	c.lo = math.MaxInt32
	for _, stop := range s.Stops {
		if link := stop.Link; link != nil {
			r := raceOf(link, stop.Lanes[link.From].Epoch, stop.Lanes[link.To].Epoch)
			lo, hi := r.reach()
			c.lo, c.hi = min(c.lo, lo), max(c.hi, hi)
		}
	}
	for _, r := range []race{was, now} { // an epoch may pass through a value outside it
		c.lo, c.hi = min(c.lo, float32(r.source), float32(r.own)), max(c.hi, float32(r.own))
	}
	source := c.at(draw.Lerp(float32(was.source), float32(now.source), s.Play.T))
	own := c.at(draw.Lerp(float32(was.own), float32(now.own), s.Play.T))
	s.ticks(&c)
	s.At(draw.Boxes, func() {
		if told.raise >= 0 {
			x := c.at(float32(told.raise))
			s.Rect(draw.B(x, c.line-5, max(c.at(float32(told.own))-x, 2), 10), t.Wait.Style(1.2, 2))
		}
		s.Line(draw.Edge(t.Wood, 3), draw.P(min(source, own), c.line),
			draw.P(max(source, own), c.line))
	})
	above := s.tag(&c, source, from.Site, int(s.ShownEpoch(from)), true)
	s.tag(&c, own, to.Site, int(s.ShownEpoch(to)), false)
	if told.raise >= 0 && (s.Link.Copy == nil || s.Link.Copy.State != mirror.Stopping) {
		s.next(&c, &told, above)
	}
}

// ticks draws the ruler itself, every fifth epoch longer.
func (s diagram) ticks(c *scale) {
	t := s.In.Theme
	s.At(draw.Links, func() {
		s.Line(draw.Edge(t.Line, 1.5), draw.P(c.X, c.line), draw.P(c.Right(), c.line))
		for e := int(c.lo); e <= int(c.hi); e++ {
			h := float32(3)
			if e%5 == 0 {
				h = 6
			} else if c.W/(c.hi-c.lo) < 5 {
				continue
			}
			x := c.at(float32(e))
			s.Line(draw.Edge(t.Line, 1.2), draw.P(x, c.line-h), draw.P(x, c.line+h))
		}
	})
}

// tag is the epoch of a cluster, over the ruler or under it.
func (s diagram) tag(c *scale, x float32, of, epoch int, above bool) draw.Box {
	pair := s.T.State
	if above {
		pair = s.T.Plain
	}
	w := s.T.Words(c.px).Bold().In(s.T.Pale)
	text := s.In.Say("mirror.epoch-of", "cluster", cluster.Letter(of), "n", epoch)
	if lead := epoch - int(s.ShownEpoch(&s.Lanes[s.Link.From])); lead > 0 && s.aboutEpochs() {
		text = s.In.Say("mirror.epoch-lead", "text", text, "n", lead)
	}
	width := w.Width(text) + 14
	b := draw.B(min(max(x-width/2, c.X-4), c.Right()+4-width), c.line+c.pole, width, w.Px+6)
	side, tip := draw.Up, draw.P(x, c.line+2)
	if above {
		b.Y, side, tip = c.line-c.pole-b.H, draw.Down, draw.P(x, c.line-2)
	}
	s.At(draw.Fx, func() {
		s.Triangle(tip, side, 10, draw.Fill(pair.Edge))
		s.Rect(b, draw.Fill(pair.Edge).Round(5))
		s.TextIn(b.Pad(6, 0), text, w)
	})
	say := s.In.Say("mirror.epoch-tip", "cluster", cluster.Letter(of), "n", epoch)
	hit := b.Pad(0, min((b.H-sitecanvas.Finger)/2, 0))
	hit.Y = min(hit.Y, c.Bottom()-hit.H) // what lies outside of the picture cannot be pressed
	s.Hit(draw.Hit{Box: hit, Line: "select " + s.Lanes[of].Node.String(), Tip: say, Say: say})
	return b
}

// next says at which epoch of the source that of the copy is raised.
func (s diagram) next(c *scale, r *race, above draw.Box) {
	t := s.In.Theme
	w := t.Words(min(c.px, theme.Lead)).In(t.Wait.Edge).Bold()
	text := s.In.Say("mirror.raise-at", "n", int(r.raise))
	width := w.Width(text) + 1
	at := draw.B(max(c.at(float32(r.raise))-4, above.Right()+8), above.Y, width, above.H)
	if at.Right() > c.Right()+4 {
		text = s.In.Say("mirror.raise-at-short", "n", int(r.raise))
		at.W = w.Width(text) + 1
	}
	if r.source <= r.raise && at.Right() <= c.Right()+4 {
		s.At(draw.Labels, func() { s.TextIn(at, text, w) })
	}
}

// aboutEpochs reports whether the lesson has asked for the ruler, which is then large.
func (s diagram) aboutEpochs() bool { return s.In.Cue.Parts.Names(sitelogs.PartEpochRuler) }
