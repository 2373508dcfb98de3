package scene

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/callout"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// composed draws a screen with its callouts, in the middle of the stage's width. It stays where it
// is if a callout would find no room beside it there. The result is the box around all of it.
func composed(k ui.Kit, in *view.Input, stage draw.Box, form view.Form) draw.Box {
	start := lengthsOf(k.Frame)
	in.Screen.Draw(k, in, stage, form)
	end, shift := lengthsOf(k.Frame), centring(in, stage, extent(k.Frame, start.ops, false))
	hits := slices.Clone(k.Hits)
	start.shiftRest(k.Frame, shift)
	in.Room.Crowded = !callout.Draw(k, in.Callouts, stage.Pad(4, 0))
	if in.Room.Crowded && shift != 0 && !in.Room.Settled {
		k.Ops, k.Pts = k.Ops[:end.ops], k.Pts[:end.points]
		start.shiftRest(k.Frame, -shift)
		k.Hits, in.Room.Shift = hits, 0
		in.Room.Crowded = !callout.Draw(k, in.Callouts, stage.Pad(4, 0))
	}
	return extent(k.Frame, start.ops, true)
}

// centring is how far to move what is drawn. It never moves anything off the stage.
func centring(in *view.Input, stage, drawn draw.Box) float32 {
	if in.Cue.Subject == nil || in.Beside != nil || in.View.Zoom > 1 || drawn.Empty() {
		return 0
	}
	if !in.Room.Settled {
		in.Room.Shift = float32(int(stage.Mid().X - drawn.Mid().X))
	}
	shift := min(in.Room.Shift, max(stage.Right()-outcomeMargin-drawn.Right(), 0))
	return max(shift, min(stage.X+outcomeMargin-drawn.X, 0))
}

// lengths are those of a frame's lists at one point of drawing.
type lengths struct{ ops, hits, points, boxes int }

func lengthsOf(f *draw.Frame) lengths {
	return lengths{len(f.Ops), len(f.Hits), len(f.Pts), len(f.Boxes)}
}

// shiftRest moves sideways all that was drawn after that point.
func (l lengths) shiftRest(f *draw.Frame, by float32) {
	for i := l.ops; i < len(f.Ops); i++ {
		f.Ops[i].X += by
	}
	for i := l.hits; i < len(f.Hits); i++ {
		f.Hits[i].Box = f.Hits[i].Box.Shift(by, 0).Meet(f.Boxes[0])
	}
	for i := l.points; i < len(f.Pts); i++ {
		f.Pts[i].X += by
	}
	for i := l.boxes; i < len(f.Boxes); i++ {
		f.Boxes[i].X += by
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
