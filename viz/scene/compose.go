package scene

import (
	"highwater/viz/draw"
	"highwater/viz/internal/parts/callout"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The height of a note's lane, with one line and with two, and what it leaves to the picture.
const noteLane, noteLaneNarrow, besideNoteLane = 34, 50, 140

// composed draws a screen with its callouts, in the middle of the stage. If its note finds no free
// place that touches its object, it gets a lane. The result is the box around all of it.
func composed(k ui.Kit, in *view.Input, stage draw.Box, form view.Form) draw.Box {
	start := lengthsOf(k.Frame)
	lane := float32(noteLane)
	if stage.W < figureWidth {
		lane = noteLaneNarrow
	}
	if !in.Room.Settled {
		in.Room.Placement = view.Placement{}
	}
	before := in.Room
	try := func(p view.Placement) float32 {
		start.rewind(k.Frame)
		in.Room = before
		in.Room.Placement = p
		return placed(k, in, stage, form)
	}
	best := before.Placement
	least, drawn := try(best), best
	lacking, needed := in.Room.Lacking, in.Room.Crowded || in.Bare // a figure grows for it
	for _, p := range []view.Placement{{Above: lane}, {Below: lane}} {
		if least == 0 || in.Room.Settled || stage.H-lane < besideNoteLane {
			break
		}
		// A lane that is not needed must not cost the picture a part.
		if cost := try(p); cost < least && (needed || in.Room.Lacking <= lacking) {
			best, least = p, cost
		}
		drawn = p
	}
	if drawn != best {
		try(best)
	}
	return extent(k.Frame, start.ops, true)
}

// placed draws a screen and its callouts, and returns the cost of its note's place.
func placed(k ui.Kit, in *view.Input, stage draw.Box, form view.Form) float32 {
	start, lanes := lengthsOf(k.Frame), in.Room.Placement
	area := draw.B(stage.X, stage.Y+lanes.Above, stage.W, stage.H-lanes.Above-lanes.Below)
	in.Screen.Draw(k, in, area, form)
	shift := centring(in, area, extent(k.Frame, start.ops, false))
	start.shiftRest(k.Frame, shift)
	if !in.Room.Outcome.Empty() {
		ownedOutcome(k, in.Outcome, in.Room.Outcome.Shift(shift.X, shift.Y))
	}
	result := callout.Draw(k, in.Callouts, stage.Pad(4, 0))
	in.Room.Crowded = result.Crowded
	return result.NoteCost
}

// centring is how far to move what is drawn. It never moves anything out of its area. Over a
// slider, whose values change the picture's height, and in a figure, it moves only sideways.
func centring(in *view.Input, area, drawn draw.Box) draw.Pt {
	if in.Cue.Subject == nil || in.Beside != nil || in.View.Zoom > 1 || drawn.Empty() {
		return draw.Pt{}
	}
	shift := &in.Room.Placement.Shift
	if !in.Room.Settled {
		shift.X = float32(int(area.Mid().X - drawn.Mid().X))
		if in.Chrome != view.Plate && (in.Strip == nil || in.Strip.Slider == nil) {
			shift.Y = float32(int(area.Mid().Y - drawn.Mid().Y))
		}
	}
	within := func(by, before, after float32) float32 {
		return max(min(by, max(after, 0)), -max(before, 0))
	}
	area = area.Pad(outcomeMargin, 0)
	return draw.P(within(shift.X, drawn.X-area.X, area.Right()-drawn.Right()),
		within(shift.Y, drawn.Y-area.Y, area.Bottom()-drawn.Bottom()))
}

// lengths are those of a frame's lists at one point of drawing.
type lengths struct{ ops, hits, points, boxes int }

func lengthsOf(f *draw.Frame) lengths {
	return lengths{len(f.Ops), len(f.Hits), len(f.Pts), len(f.Boxes)}
}

// rewind removes all that was drawn after that point.
func (l lengths) rewind(f *draw.Frame) {
	f.Ops, f.Hits = f.Ops[:l.ops], f.Hits[:l.hits]
	f.Pts, f.Boxes = f.Pts[:l.points], f.Boxes[:l.boxes]
}

// shiftRest moves all that was drawn after that point.
func (l lengths) shiftRest(f *draw.Frame, by draw.Pt) {
	for i := l.ops; i < len(f.Ops); i++ {
		f.Ops[i].X += by.X
		f.Ops[i].Y += by.Y
	}
	for i := l.hits; i < len(f.Hits); i++ {
		f.Hits[i].Box = f.Hits[i].Box.Shift(by.X, by.Y).Meet(f.Boxes[0])
	}
	for i := l.points; i < len(f.Pts); i++ {
		f.Pts[i] = draw.P(f.Pts[i].X+by.X, f.Pts[i].Y+by.Y)
	}
	for i := l.boxes; i < len(f.Boxes); i++ {
		f.Boxes[i] = f.Boxes[i].Shift(by.X, by.Y)
	}
}

// extent is the box around the ops from one on. Those that fade count only if all is set.
func extent(f *draw.Frame, firstOp int, all bool) (box draw.Box) {
	for i := firstOp; i < len(f.Ops); i++ {
		op := &f.Ops[i]
		b := op.Box().Inset(-1).Meet(f.Boxes[op.Clip])
		switch {
		case b.Empty(), !all && op.Flags&draw.Fading != 0:
		case box.Empty():
			box = b
		default:
			box = box.Join(b)
		}
	}
	return box
}
