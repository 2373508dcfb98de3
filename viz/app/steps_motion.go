package app

import (
	"highwater/viz/app/stepper"
	"highwater/viz/draw"
	"highwater/viz/parts/stepview"
	"highwater/viz/scene"
	"highwater/viz/ui"
)

// stagedPress is the motion of a press, with the menu of the step that it leads to.
type stagedPress struct {
	*stepview.Motion
	menu []ui.Say
}

// pressAhead says that the staged press is the one after a resting step. That holds only if the
// next change of the session is that press.
type pressAhead struct {
	steps   *stepper.Stepper
	from    int
	size    draw.Pt
	changes int
}

// studyPress stages the next press while the reader reads, and reports whether that is still to do.
func (s *Session) studyPress(pieces int) bool {
	st, at := &s.output.stage, int(s.steps.Position())
	wanted := pressAhead{steps: s.steps, from: at, size: s.output.size}
	if st.ahead == wanted || !s.output.built || !s.showsSteps() || !s.idle() {
		return false
	}
	next := s.snapshot
	next.steps = s.steps.RestingAt(at)
	next.steps.Next(s.display.reduced())
	if !next.steps.IsMoving() || pieces == 0 {
		return next.steps.IsMoving()
	}
	st.ahead, st.press = wanted, st.stagePress(&next, wanted.size)
	return false
}

// buildTurn draws a turn, at rest or on the way from a neighbouring one.
func (st *staging) buildTurn(f *draw.Frame, now *snapshot, size draw.Pt) {
	if !now.steps.IsMoving() {
		st.menu = now.build(f, shot{size: size}).Steps.Menu()
		return
	}
	if key := (stagedMoment{run: now.run(), size: size}); st.endsFor != key {
		wanted := pressAhead{steps: now.steps, from: int(now.steps.Position()), size: size,
			changes: 1}
		if st.ahead != wanted || now.steps.Way().IsReversed {
			st.press = st.stagePress(now, size)
		}
		st.endsFor, st.ahead, st.menu = key, pressAhead{}, st.press.menu
	}
	st.press.Draw(f, now.display.colours(), now.steps.Share())
}

// stagePress draws the pictures of a motion, each with the words of the press that it leads to.
func (st *staging) stagePress(now *snapshot, size draw.Pt) stagedPress {
	way, stills := now.steps.Way(), map[*stepper.Stepper]stepview.Still{}
	order := []*stepper.Stepper{way.To, way.From, way.Middle}
	if way.IsReversed {
		order[0], order[1] = way.From, way.To
	}
	for i, frame := range []*draw.Frame{&st.ends[0], &st.ends[1], &st.middle} {
		if _, isDrawn := stills[order[i]]; isDrawn {
			continue
		}
		end := *now
		end.steps = order[i]
		in := end.frameInput(shot{size: size})
		in.Steps.IsMoving = true
		if i > 0 {
			stepview.Behind(in.Steps, stills[order[0]].View)
		}
		scene.Build(frame, in)
		stills[order[i]] = stepview.Still{Frame: frame, View: in.Steps}
	}
	return stagedPress{menu: stills[order[0]].View.Menu(),
		Motion: stepview.NewMotion(stills[way.From], stills[way.Middle], stills[way.To], way.Pace)}
}
