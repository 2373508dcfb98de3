package scene

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/callout"
	"highwater/viz/parts/verdict"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// picture draws the screen, and under it an outcome without an owner, the strip and a task's
// buttons.
func picture(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	switch {
	case in.Topic != nil:
		answers(k, in, area)
	case hasBoard(in):
		withBoard(k, in, area, form)
	default:
		staged(k, in, area, form)
	}
}

// staged draws the screen and its rows where they stand throughout the scene.
func staged(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	st := view.Once(in, stageKey{area, form, in.Room.LegendRows, in.View.Zoom > 1},
		func() stage { return setStage(in, area, form) })
	start, lacking := lengthsOf(k.Frame), in.Room.Lacking
	if in.View.Zoom > 1 { // it takes the whole width
		st.Shift.X = 0
	}
	st.drawWithMoves(k, in, area, form)
	start.shiftRest(k.Frame, st.Shift)
	in.Room.Crowded = callout.Draw(k, in.Callouts, st.callouts).Crowded
	in.Report(st.rows.Shortage)
	if st.lacking > 0 {
		in.Room.Lacking = max(lacking, st.lacking)
	}
	if footOf(in, area.W, area.H).lacksTime {
		in.Dropped = append(in.Dropped, "time")
	}
	st.rows.Table[1:].Draw(moment{k, in, area.H}, st.below)
	in.Room.ControlsFrom = st.controlsFrom()
	if in.Steps != nil {
		in.Steps.EndsAt(k, max(st.foot, start.extent(k.Frame).Bottom()))
	}
}

// moment is what the rows under a screen draw.
type moment struct {
	ui.Kit
	in          *view.Input
	stageHeight float32
}

// hasLooseOutcome reports whether a moment that has been drawn has an outcome that no actor took.
func hasLooseOutcome(in *view.Input) bool {
	return in.Cue.HasOutcome && in.Room.Outcome.Empty() &&
		!slices.Contains(in.Cue.Parts.Hidden, "outcome")
}

// outcomes draws the outcomes that no actor took, side by side.
func (m moment) outcomes(row draw.Box) {
	if !hasLooseOutcome(m.in) {
		return
	}
	list := looseOutcomes(m.in)
	row = row.Pad(outcomeMargin, 0)
	row.W /= float32(max(len(list), 1))
	for _, o := range list {
		verdict.Draw(m.Kit, o, row.Pad(outcomeGap, 0))
		row.X += row.W
	}
}

// looseOutcomes are the outcomes of a moment. Where there are several, each says whose it is.
func looseOutcomes(in *view.Input) []subject.Outcome {
	if in.Beside != nil {
		list := []subject.Outcome{in.Outcome, in.Beside.Outcome}
		list[0].Note, list[1].Note = in.Name, in.Beside.Name
		return list
	}
	if len(in.Outcomes) < 2 {
		return []subject.Outcome{in.Outcome}
	}
	list := slices.Clone(in.Outcomes)
	for i := range list {
		list[i].Note = list[i].Owner
	}
	return list
}
