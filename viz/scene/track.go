package scene

import (
	"cmp"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// lanes draws under the timeline what lasts, each in a row of its own, as far as it has come: what
// lies ahead is not told. It takes the room for the names from the timeline.
func lanes(k ui.Kit, in *view.Input, axis *draw.Box, b draw.Box) {
	tr := in.Track
	if tr == nil || len(tr.Lanes) == 0 || tr.Total <= 0 {
		return
	}
	w := in.Theme.Words(theme.Small).In(in.Theme.Mute).At(draw.End)
	names := float32(0)
	for _, l := range tr.Lanes {
		names = max(names, w.Width(l.Name)+2)
	}
	names = min(names, axis.W*0.2)
	_, *axis = axis.CutLeft(names, 4)
	line := axis.Pad(10, 0)
	at := func(beat float32) float32 { return line.X + float32(line.W*min(beat, tr.Now)/tr.Total) }
	for i, l := range tr.Lanes {
		y := b.Y + transportHeight - 2 + (float32(i)+0.25)*laneHeight
		write(k, draw.B(axis.X-names-4, y-8, names, 16), l.Name, w)
		k.Line(draw.Edge(in.Theme.Line, 1), draw.P(line.X, y), draw.P(line.Right(), y))
		trackLane(k, in, l.Until(tr.Now), y, at)
	}
}

// trackLane draws the spans and marks of one lane. Marks that would share a point are joined.
func trackLane(k ui.Kit, in *view.Input, l view.TrackLane, y float32, at func(float32) float32) {
	for _, sp := range l.Spans {
		pair := in.Pair(sp.Tone)
		x0, x1 := at(sp.From), at(sp.To)
		b := draw.B(x0, y-7, max(x1-x0, 4), 14)
		k.At(draw.Boxes, func() { k.Rect(b, pair.Style(1, 4)) })
		w := in.Theme.Words(theme.Tiny).In(pair.Edge).At(draw.Middle)
		width := w.Width(sp.Label) + 8
		room := free(l.Marks, b, width, at)
		if sp.Label != "" && width <= room.W {
			write(k, room.Pad(3, 0), sp.Label, w)
		}
	}
	last := float32(-100)
	for _, m := range l.Marks {
		x := at(m.At)
		if x-last < 5 {
			continue
		}
		last = x
		k.At(draw.Boxes, func() {
			markShape(k, in, m.Tone, draw.P(x, y))
			k.Hit(draw.Hit{Box: draw.B(x-6, y-8, 12, 16), Line: m.Line, Tip: m.Tip, Say: m.Tip})
		})
	}
}

// free is where in a span a label of a width stands free of marks: in the middle, or else in the
// widest part between two of them.
func free(marks []view.Mark, span draw.Box, width float32, at func(float32) float32) draw.Box {
	const half = 6
	best, from, middle := draw.Box{}, span.X, true
	for _, m := range marks {
		x := at(m.At)
		if to := min(x-half, span.Right()); to-from > best.W {
			best = draw.B(from, span.Y, to-from, span.H)
		}
		from = max(from, x+half)
		middle = middle && max(x-span.Mid().X, span.Mid().X-x) > width/2+half
	}
	if middle {
		return span
	}
	if span.Right()-from > best.W {
		best = draw.B(from, span.Y, span.Right()-from, span.H)
	}
	return best
}

// markShape draws a mark: its shape says what its colour says.
func markShape(k ui.Kit, in *view.Input, tone view.Tone, c draw.Pt) {
	ink := in.Pair(tone).Edge
	const r = 5
	switch tone {
	case view.ToneFlight: // leaves
		k.Triangle(draw.P(c.X+r, c.Y), draw.Right, 9, draw.Fill(ink))
	case view.ToneWait: // comes back, or waits
		k.Diamond(c, r, draw.Fill(in.Theme.Card).Edged(ink, 1.8))
	case view.ToneGone: // refused, failed, gone
		k.Line(draw.Edge(ink, 2.4), draw.P(c.X-4, c.Y-4), draw.P(c.X+4, c.Y+4))
		k.Line(draw.Edge(ink, 2.4), draw.P(c.X+4, c.Y-4), draw.P(c.X-4, c.Y+4))
	case view.ToneLive:
		k.Diamond(c, r, draw.Fill(ink))
	default:
		k.Circle(c, 4, draw.Fill(ink))
	}
}

// chosen marks the moments at which something happens to the selected thing.
func chosen(k ui.Kit, in *view.Input, y float32, at func(float32) float32) {
	last := float32(-100)
	for _, beat := range in.Track.Chosen {
		x := at(beat)
		if x-last < 6 {
			continue
		}
		last = x
		k.Poly(draw.Fill(in.Theme.Focus), draw.P(x-4.5, y-14), draw.P(x+4.5, y-14), draw.P(x, y-7))
	}
}

// evenly is the playhead's share of a timeline whose stops stand at equal distances.
func evenly(tr *view.Track) float32 {
	var passed float32
	for i, to := range tr.Stops[1:] {
		if from := tr.Stops[i]; tr.Now > from.At {
			passed = float32(i) + min((tr.Now-from.At)/(to.At-from.At), 1)
		}
	}
	return passed / float32(len(tr.Stops)-1)
}

// slider is the timeline: a line with the stops as beads, and the playhead. For a reader the stops
// stand at equal distances, so that each is easy to hit.
func slider(k ui.Kit, in *view.Input, b draw.Box) {
	const reach, beadWidth = 14, 16 // of a stop's target
	tr, t, y := in.Track, in.Theme, b.Mid().Y
	if tr == nil || tr.Total <= 0 || hasDrawn(k, machine.BarID) {
		return
	}
	at := func(beat float32) float32 { return b.X + float32(b.W*beat/tr.Total) }
	x, even := at(tr.Now), in.Panel.Reading && len(tr.Stops) > 1
	if even {
		x = b.X + float32(b.W*evenly(tr))
	} else {
		k.Hit(draw.Hit{Box: b.Pad(-8, 0), Line: "seek beat=", Say: in.Say("ui.playhead"),
			Drag: draw.DragX, Lo: -8 / b.W * tr.Total, Hi: tr.Total + 8/b.W*tr.Total})
		chosen(k, in, y, at)
	}
	k.Rect(draw.B(b.X, y-1.5, b.W, 3), draw.Fill(t.Line).Round(1.5))
	k.Rect(draw.B(b.X, y-1.5, x-b.X, 3), draw.Fill(t.Wood).Round(1.5))
	k.At(draw.Fx, func() { k.Circle(draw.P(x, y), 8, draw.Fill(t.Ink).Edged(t.Panel, 2)) })
	if running(in) {
		return // its only stop is the beginning
	}
	for i, stop := range tr.Stops {
		bead, width := draw.P(at(stop.At), y), float32(beadWidth)
		if even {
			width = b.W / float32(len(tr.Stops)-1)
			bead.X = b.X + float32(width*float32(i))
		}
		style := draw.Fill(t.Card).Edged(t.Wood, 1.4)
		if stop.Passed {
			style = draw.Fill(t.Wood)
		}
		k.Circle(bead, 4.5, style)
		hit := draw.Hit{Box: draw.B(bead.X-width/2, y-reach, width, 2*reach).Meet(b.Inset(-reach)),
			Line: stop.Line, Tip: stop.Name, Say: cmp.Or(stop.Name, stop.Line)}
		k.At(draw.UI, func() { k.Hit(hit) })
	}
}
