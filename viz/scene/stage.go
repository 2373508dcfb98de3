package scene

import (
	"highwater/viz/draw"
	"highwater/viz/parts/callout"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/verdict"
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
	// A note's lane has one line, or two on a narrow stage.
	noteLane, noteLaneNarrow = 34, 50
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

// reserve is the room that a stage keeps for what its screen does not draw. It is the same at all
// stops of a scene.
type reserve struct {
	view.Placement
	outcome bool
	feet    *fit.Feet
	moveRow float32
}

// stage is where things stand throughout a scene.
type stage struct {
	reserve
	// rows has the screen, and then what stands in the box below.
	rows                    fit.Plan[moment]
	screen, callouts, below draw.Box
	// foot is the lowest edge that a centred stage has at any stop.
	foot float32
	// lacking, if set, is all that a figure should grow by for now. A squeezed picture reserves
	// more for its buttons than it will need when it is whole.
	lacking float32
}

// rehearsal is what drawing every stop of a scene has shown.
type rehearsal struct {
	picture, withNotes draw.Box
	noteCost, lacking  float32
	dropped, things    int
	crowded            bool
	looseOutcome       bool
	// unplaced counts the buttons that are not at their objects. feet and moveRow are for them.
	unplaced int
	feet     fit.Feet
	moveRow  float32
}

// draft is a stage in the making, with the rehearsal of that very stage.
type draft struct {
	stage
	seen rehearsal
	in   *view.Input
	area draw.Box
	form view.Form
}

// with rehearses the scene with another reserve.
func (d draft) with(r reserve) draft {
	lacking := d.lacking
	d.stage = divide(d.in, d.area, r)
	d.seen, d.lacking = d.rehearse(d.in, d.form), lacking
	if lacking == 0 && d.in.Bare && anyMoves(d.in) {
		d.lacking = max(d.seen.lacking, d.rows.Lacking)
	}
	return d
}

// setStage lays out and centres a scene, for all its stops.
func setStage(in *view.Input, area draw.Box, form view.Form) stage {
	d := draft{in: in, area: area, form: form}
	if in.Scene == nil || in.Cue.Subject == nil { // two runs, or a grid, take all that there is
		r := reserve{outcome: in.Cue.HasOutcome}
		if in.Scene == nil || !anyMoves(in) {
			return divide(in, area, r)
		}
		return d.with(r).withMoveRow().stage
	}
	d = d.with(reserve{outcome: anyUnowned(in)})
	if d.seen.looseOutcome && !d.outcome {
		d = d.with(reserve{outcome: true})
	}
	if d.lacking <= area.H { // or else the figure has less than half its height, and is growing
		d = d.withFeetOrLane().withMoveRow()
	}
	d.centre(area, &d.seen)
	return d.stage
}

// withLane adds a lane for the notes and buttons that find no place in the picture.
func (d draft) withLane() draft {
	lane := float32(noteLane)
	if d.area.W < figureWidth && d.seen.noteCost > 0 {
		lane = noteLaneNarrow
	} else if d.seen.unplaced > 0 {
		lane = callout.MoveLane
	}
	isLow := d.screen.H-lane < screenLeast && !anyMoves(d.in)
	best, r := d, d.reserve
	for _, r.Placement = range []view.Placement{{Above: lane}, {Below: lane}} {
		seen := best.seen
		if seen.unplaced == 0 && (seen.noteCost == 0 || isLow) {
			break
		}
		// A lane that is not needed must not cost the picture anything. A figure grows for it.
		other := d.with(r)
		with := other.seen
		affordable := d.in.Bare || with.lacking <= seen.lacking ||
			seen.crowded && with.dropped <= seen.dropped
		forNotes := with.noteCost < seen.noteCost && with.unplaced <= seen.unplaced && affordable
		forMoves := with.unplaced < seen.unplaced && best.affords(&other)
		if (forNotes || forMoves) && (d.outcome || !with.looseOutcome) {
			best = other
		}
	}
	return best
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
func divide(in *view.Input, area draw.Box, r reserve) stage {
	st := stage{reserve: r}
	st.rows = stageRows(in, area, r).Fit(area.H, fit.Demands{})
	st.below, area = area.CutBottom(st.rows.Table[1:].Total(), 0)
	st.callouts = area.Pad(calloutMargin, 0)
	st.screen = draw.B(area.X, area.Y+r.Above, area.W, area.H-r.Above-r.Below)
	return st
}

// stageRows is the table of a stage's parts, each as high as any stop needs it.
func stageRows(in *view.Input, area draw.Box, r reserve) fit.Table[moment] {
	screen := fit.Part[moment]{Size: screenUsual, Least: screenLeast, Priority: fit.Essential}
	outcome := fit.Part[moment]{Name: "outcome", Priority: 1, Draw: moment.outcomes}
	foot := fit.Part[moment]{Name: "control", Priority: 2, Draw: moment.foot}
	for _, stop := range in.Stops() {
		if r.outcome && stop.Cue.HasOutcome {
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
	rows := fit.Table[moment]{screen, {Name: rowMoves, Size: r.moveRow, Priority: fit.Essential}}
	for _, row := range []fit.Part[moment]{outcome, foot} {
		row.Named = true
		if row.Size > 0 {
			gap := fit.Part[moment]{Size: air, Least: airLeast, Priority: fit.Essential}
			// A machine has to fit a phone's screen, and a row of buttons is mostly air.
			if in.Machine != nil && area.W < figureWidth || r.moveRow > 0 {
				gap.Size = airLeast
			}
			rows = append(rows, gap, row)
		}
	}
	return rows
}

// controlsFrom is the lower edge of all that a stage tells: its screen, and any row of outcomes.
func (st *stage) controlsFrom() float32 {
	if outcome := st.rows.Table[1:].Row("outcome", st.below); !outcome.Empty() {
		return outcome.Bottom()
	}
	if st.moveRow > 0 {
		const glow = 3 // of a button, which reaches out of its row
		return st.below.Y - glow
	}
	return st.below.Y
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
	seen.feet = fit.Feet{}
	for _, shared := range in.Stops() {
		stop := *shared
		if in.View.Zoom > 1 { // the picture may have more parts
			stop.View = view.View{Zoom: 2}
		}
		stop.Room, stop.Dropped = view.Room{LegendRows: in.Room.LegendRows}, nil
		frame.Reset(in.W, in.H, in.Theme.Paper)
		k := ui.Kit{Pen: draw.On(&frame), T: in.Theme}
		st.drawScreen(k, &stop, form)
		picture := lengths{}.extent(&frame)
		seen.picture = seen.picture.Join(picture)
		seen.things += thingsIn(&frame)
		if len(stop.Moves) > 0 {
			seen.addButtons(&stop, st.drawMoves(k, &stop, picture), st.screen.W)
		}
		if len(stop.Callouts) > 0 {
			notes := callout.Draw(k, stop.Callouts, st.callouts)
			seen.noteCost += notes.NoteCost
			seen.crowded = seen.crowded || notes.Crowded
		}
		if len(stop.Callouts)+len(stop.Moves) > 0 {
			seen.withNotes = seen.withNotes.Join(lengths{}.extent(&frame))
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
	st.foot = used.Bottom() + st.Shift.Y
	if st.below.H > 0 {
		st.below.Y -= closer
		st.callouts.H -= closer
		st.foot = st.below.Bottom()
	}
}
