package states

import (
	"fmt"

	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/view"
)

// stopStep is one of the things that a stop does to a partition.
type stopStep struct {
	title string
	// result is empty until the step is done.
	result string
}

// The number of a stop's steps, and the height of each with its gap, in points.
const stopStepCount, stopStepPitch = 5, 23

// stopSteps reads from the destination how far its stop has come.
func (s diagram) stopSteps() [stopStepCount]stopStep {
	const fetcher, position, epoch, abort, reset = 0, 1, 2, 3, 4
	say, l := s.In.Say, &s.Lanes[s.Link.To]
	steps := [...]stopStep{
		fetcher:  {title: say("sites.step-fetcher")},
		position: {title: say("sites.step-position")},
		epoch:    {title: say("sites.step-epoch")},
		abort:    {title: say("sites.step-abort")},
		reset:    {title: say("sites.step-reset")},
	}
	began, saved := s.LatestStop()
	if began == nil {
		return steps
	}
	steps[fetcher].result = mirror.Stopping.String()
	if saved == nil {
		return steps
	}
	end := eventview.MirrorEnds(&saved.Event)
	firstEpoch := eventview.MirrorState(&began.Event).LeaderEpoch
	steps[position].result = say("mirror.ends", "n", end.Offset, "epoch", end.LeaderEpoch)
	if int64(l.EpochBefore) > firstEpoch {
		steps[epoch].result = fmt.Sprint(firstEpoch, " → ", l.EpochBefore)
	}
	for offset := end.Offset; offset < l.Now.EndOffset && steps[reset].result == ""; offset++ {
		switch r := logrow.RecordAt(s.In, l.Now, offset); {
		case r == nil:
		case r.Kind == view.KindAbort:
			steps[abort].result = say("table.abort")
		case r.Kind == view.KindReset:
			steps[reset].result = say("table.reset")
		}
	}
	return steps
}

// drawStopSteps lists the steps of a stop, each with what it has left behind.
func (s diagram) drawStopSteps(b draw.Box) {
	const widest = 440
	if s.Link == nil || !s.In.Cue.Parts.Names(sitelogs.PartStopSteps) {
		return
	}
	_, b = b.Pad(max(b.W-widest, 0)/2, 0).CutTop(sitecanvas.PartsApart, 0)
	steps, latest := s.stopSteps(), -1
	for i, step := range steps {
		if step.result != "" && s.MirrorState() != mirror.Stopped {
			latest = i
		}
	}
	logview.Part(s.Kit, sitelogs.PartStopSteps, b, func() {
		for i, step := range steps {
			row := draw.B(b.X, b.Y+float32(i*stopStepPitch), b.W, stopStepPitch).Pad(0, 1)
			style, words := s.progressLook(s.T.State, step.result != "", i == latest)
			s.At(draw.Boxes, func() { s.Rect(row, style) })
			result, title := row.Pad(sitecanvas.SitePadding,
				0).CutRight(words.Bold().Width(step.result)+1, 0)
			logview.Whole(s.Kit, title, words, fmt.Sprint(i+1, ". ", step.title))
			logview.Whole(s.Kit, result, words.Bold(), step.result)
		}
	})
}

// StopStepsHeight is what their list needs, in points.
const StopStepsHeight = stopStepCount*stopStepPitch + sitecanvas.PartsApart

// DrawStopSteps lists them, if the stop names that part.
func DrawStopSteps(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.drawStopSteps(b) }
