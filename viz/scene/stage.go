package scene

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/fit"
	"highwater/viz/internal/parts/callout"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/internal/parts/verdict"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a stage, in points.
const (
	// A screen gets its usual height before the rows under it get air, and its least before they
	// get a place. The sandbox's grid needs more.
	screenUsual, screenLeast, gridLeast = 380, 150, 300
	// besideStrip is what the intervals of a time strip leave to the rest. A picture with all its
	// parts needs more.
	besideStrip, besideStripFull = 180, 220

	air, airLeast             = 18, 4
	outcomeMargin, outcomeGap = 14, 4
	outcomeLeast              = 24
	// A note's lane has one line, or two on a narrow stage. One for moves has a row of buttons.
	noteLane, noteLaneNarrow = 34, 50
	moveLane                 = invite.Height + 8
	calloutMargin            = 4
)

type stageKey struct {
	area       draw.Box
	form       view.Form
	legendRows int
	zoomed     bool
}

// Colourless tells view.Once that a stage has only places.
func (stageKey) Colourless() {}

// stage is where things stand throughout a scene.
type stage struct {
	view.Placement
	// rows has the screen, and then what stands in the box below.
	rows                    fit.Plan[moment]
	screen, callouts, below draw.Box
}

// rehearsal is what drawing every stop of a scene has shown.
type rehearsal struct {
	picture, withNotes draw.Box
	noteCost, lacking  float32
	dropped            int
	crowded            bool
	looseOutcome       bool
}

// setStage lays out and centres a scene, for all its stops.
func setStage(in *view.Input, area draw.Box, form view.Form) stage {
	if in.Scene == nil || in.Cue.Subject == nil { // two runs, or a grid, take all that there is
		return divide(in, area, in.Cue.HasOutcome, view.Placement{})
	}
	loose := anyUnowned(in)
	best := divide(in, area, loose, view.Placement{})
	seen := best.rehearse(in, form)
	if seen.looseOutcome && !loose {
		loose = true
		best = divide(in, area, loose, view.Placement{})
		seen = best.rehearse(in, form)
	}
	lane := laneFor(in, area.W)
	for _, lanes := range []view.Placement{{Above: lane}, {Below: lane}} {
		other := divide(in, area, loose, lanes)
		if seen.noteCost == 0 || other.screen.H < screenLeast && !anyMoves(in) {
			break
		}
		// A lane that is not needed must not cost the picture anything. A figure grows for it.
		with := other.rehearse(in, form)
		affordable := in.Bare || with.lacking <= seen.lacking ||
			seen.crowded && with.dropped <= seen.dropped
		if with.noteCost < seen.noteCost && affordable && (loose || !with.looseOutcome) {
			best, seen = other, with
		}
	}
	best.centre(area, &seen)
	return best
}

// laneFor is the height of a lane for the notes and moves that find no place in the picture.
func laneFor(in *view.Input, width float32) float32 {
	switch {
	case width < figureWidth:
		return noteLaneNarrow
	case anyMoves(in):
		return moveLane
	}
	return noteLane
}

func anyMoves(in *view.Input) bool {
	return slices.ContainsFunc(in.Stops(), func(s *view.Input) bool { return len(s.Moves) > 0 })
}

func anyUnowned(in *view.Input) bool {
	for _, stop := range in.Stops() {
		if len(stop.Outcomes) > 0 && stop.Outcomes[0].Owner == "" {
			return true
		}
	}
	return false
}

// divide gives the rows under the screen their room, and the screen the rest.
func divide(in *view.Input, area draw.Box, withOutcome bool, lanes view.Placement) stage {
	st := stage{Placement: lanes}
	st.rows = stageRows(in, area, withOutcome).Fit(area.H, fit.Demands{})
	st.below, area = area.CutBottom(st.rows.Table[1:].Total(), 0)
	st.callouts = area.Pad(calloutMargin, 0)
	st.screen = draw.B(area.X, area.Y+lanes.Above, area.W, area.H-lanes.Above-lanes.Below)
	return st
}

// stageRows is the table of a stage's parts, each as high as any stop needs it.
func stageRows(in *view.Input, area draw.Box, withOutcome bool) fit.Table[moment] {
	screen := fit.Part[moment]{Size: screenUsual, Least: screenLeast, Priority: fit.Essential}
	outcome := fit.Part[moment]{Name: "outcome", Priority: 1, Draw: moment.outcomes}
	foot := fit.Part[moment]{Name: "control", Priority: 2, Draw: moment.foot}
	for _, stop := range in.Stops() {
		if withOutcome && stop.Cue.HasOutcome {
			outcome.Size = max(outcome.Size, outcomeHeight(stop, area.W))
		}
		foot.Size = max(foot.Size, footOf(withBoardOf(in, stop), area.W, area.H).height())
	}
	if in.Beside == nil && area.H-foot.Size-outcome.Size < besideStrip {
		outcome.Least = outcomeLeast
	}
	if in.Bare { // the screen itself says what it lacks
		screen.Size = screenLeast / 2
	}
	rows := fit.Table[moment]{screen}
	for _, row := range []fit.Part[moment]{outcome, foot} {
		if row.Named = true; row.Size > 0 {
			gap := fit.Part[moment]{Size: air, Least: airLeast, Priority: fit.Essential}
			if in.Machine != nil && area.W < figureWidth { // it has to fit a phone's screen
				gap.Size = airLeast
			}
			rows = append(rows, gap, row)
		}
	}
	return rows
}

func outcomeHeight(in *view.Input, width float32) (height float32) {
	list := looseOutcomes(in)
	width = (width-2*outcomeMargin)/float32(len(list)) - 2*outcomeGap
	for _, o := range list {
		height = max(height, verdict.Size(in.Theme, o, width).Y)
	}
	return height
}

// rehearse draws every stop of the scene.
func (st *stage) rehearse(in *view.Input, form view.Form) (seen rehearsal) {
	var frame draw.Frame
	for _, shared := range in.Stops() {
		stop := *shared
		if in.View.Zoom > 1 { // the picture may have more parts
			stop.View = view.View{Zoom: 2}
		}
		stop.Room, stop.Dropped = view.Room{LegendRows: in.Room.LegendRows}, nil
		frame.Reset(in.W, in.H, in.Theme.Paper)
		k := ui.Kit{Pen: draw.On(&frame), T: in.Theme}
		stop.Screen.Draw(k, &stop, st.screen, form)
		seen.picture = seen.picture.Join(extent(&frame))
		if len(stop.Callouts) > 0 {
			notes := callout.Draw(k, stop.Callouts, st.callouts)
			seen.noteCost += notes.NoteCost
			seen.crowded = seen.crowded || notes.Crowded
		}
		seen.noteCost += callout.DrawMoves(k, stop.Moves, st.callouts)
		if len(stop.Callouts)+len(stop.Moves) > 0 {
			seen.withNotes = seen.withNotes.Join(extent(&frame))
		}
		seen.lacking = max(seen.lacking, stop.Room.Lacking)
		seen.dropped += len(stop.Dropped)
		seen.looseOutcome = seen.looseOutcome || hasLooseOutcome(&stop)
	}
	seen.withNotes = seen.withNotes.Join(seen.picture)
	return seen
}

// centre moves the rows up to the picture, and both to the middle of the area.
func (st *stage) centre(area draw.Box, seen *rehearsal) {
	used := seen.withNotes.Meet(st.callouts)
	if used.Empty() {
		return
	}
	spare := float32(int(st.callouts.H-used.H) / 2)
	st.Shift.X = float32(int(area.Mid().X - seen.picture.Mid().X))
	st.Shift.Y = float32(int(area.Y + spare - used.Y))
	closer := max(spare-calloutMargin, 0)
	if st.below.H > 0 {
		st.below.Y -= closer
		st.callouts.H -= closer
	}
}
