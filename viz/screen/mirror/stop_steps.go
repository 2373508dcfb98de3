package mirror

import (
	"fmt"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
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

func stopStepsPart() part {
	return part{Name: partStopSteps, Size: stopStepCount*stopStepPitch + partsApart,
		Priority: keepMachine, Draw: (*scene).drawStopSteps}
}

// latestStop finds the notes with which the latest stop began and saved its position. Either is nil
// until it is written.
func (s *scene) latestStop() (began, saved *view.Note) {
	for _, n := range s.notes(s.link) {
		switch state := mirror.State(n.To); {
		case n.Kind == event.MirrorEnds:
			saved = n.Note
		case n.Kind == event.MirrorState && state == mirror.Stopping:
			began, saved = n.Note, nil
		case n.Kind == event.MirrorState && state == mirror.LogAlignment:
			began, saved = nil, nil
		}
	}
	return began, saved
}

// stopSteps reads from the destination how far its stop has come.
func (s *scene) stopSteps() [stopStepCount]stopStep {
	const fetcher, position, epoch, abort, reset = 0, 1, 2, 3, 4
	say, l := s.in.Say, &s.lanes[s.link.To]
	steps := [...]stopStep{
		fetcher:  {title: say("sites.step-fetcher")},
		position: {title: say("sites.step-position")},
		epoch:    {title: say("sites.step-epoch")},
		abort:    {title: say("sites.step-abort")},
		reset:    {title: say("sites.step-reset")},
	}
	began, saved := s.latestStop()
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
	if int64(l.was) > firstEpoch {
		steps[epoch].result = fmt.Sprint(firstEpoch, " → ", l.was)
	}
	for offset := end.Offset; offset < l.Now.EndOffset && steps[reset].result == ""; offset++ {
		switch r := logrow.RecordAt(s.in, l.Now, offset); {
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
func (s *scene) drawStopSteps(b draw.Box) {
	const widest = 440
	if s.link == nil || !s.in.Cue.Parts.Names(partStopSteps) {
		return
	}
	_, b = b.Pad(max(b.W-widest, 0)/2, 0).CutTop(partsApart, 0)
	steps, latest := s.stopSteps(), -1
	for i, step := range steps {
		if step.result != "" && s.mirrorState() != mirror.Stopped {
			latest = i
		}
	}
	logview.Part(s.Kit, partStopSteps, b, func() {
		for i, step := range steps {
			row := draw.B(b.X, b.Y+float32(i*stopStepPitch), b.W, stopStepPitch).Pad(0, 1)
			style, words := s.progressLook(s.T.State, step.result != "", i == latest)
			s.At(draw.Boxes, func() { s.Rect(row, style) })
			result, title := row.Pad(sitePadding, 0).CutRight(words.Bold().Width(step.result)+1, 0)
			logview.Whole(s.Kit, title, words, fmt.Sprint(i+1, ". ", step.title))
			logview.Whole(s.Kit, result, words.Bold(), step.result)
		}
	})
}
