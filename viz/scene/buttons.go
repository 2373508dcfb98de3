package scene

import (
	"cmp"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/callout"
	"highwater/viz/parts/invite"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// rowMoves is the row under the screen for waiting, and for moves without a place at their object.
const rowMoves = "moves"

func anyMoves(in *view.Input) bool {
	return slices.ContainsFunc(in.Stops(), func(s *view.Input) bool { return len(s.Moves) > 0 })
}

// addButtons notes what the buttons of a stop lack on a stage of some width.
func (seen *rehearsal) addButtons(stop *view.Input, left callout.Unplaced, width float32) {
	seen.unplaced += len(left.Moves)
	seen.moveRow = max(seen.moveRow, inRow(stop, left.Moves).RowHeight(stop.Theme, width))
	for name, height := range left.Feet {
		seen.feet[name] = max(seen.feet[name], height)
	}
}

// thingsIn counts the objects and the labels of a picture.
func thingsIn(f *draw.Frame) int {
	count := len(f.Groups)
	for i := range f.Ops {
		if f.Ops[i].Kind == draw.KindText {
			count++
		}
	}
	return count
}

// affords reports whether buttons may have the room that another draft gives them. A figure grows
// for it. On a lesson's page the picture may shrink, but must lose nothing.
func (d *draft) affords(other *draft) bool {
	was, is := &d.seen, &other.seen
	isLow := is.lacking > 0 && other.screen.H-other.feet.Highest() < screenLeast
	if d.in.Bare {
		return true
	}
	keepsThings := is.things >= was.things && is.dropped <= was.dropped &&
		len(other.rows.Dropped) <= len(d.rows.Dropped)
	keepsTexts := is.noteCost <= was.noteCost && is.looseOutcome == was.looseOutcome
	return !isLow && keepsThings && keepsTexts
}

// withFeetOrLane makes the actors as much higher as their buttons need, unless a lane alone takes
// less room.
func (d draft) withFeetOrLane() draft {
	if len(d.seen.feet) == 0 {
		return d.withLane()
	}
	r := d.reserve
	r.feet = new(d.seen.feet)
	higher := d.with(r)
	if !d.affords(&higher) {
		return d.withLane()
	}
	if higher.seen.unplaced > 0 || r.feet.Highest() > callout.MoveLane {
		if other := d.withLane(); other.seen.unplaced == 0 {
			return other
		}
	}
	return higher.withLane()
}

// withMoveRow adds the row under the screen, if some stop has buttons for it.
func (d draft) withMoveRow() draft {
	r := d.reserve
	if d.seen.moveRow > 0 {
		r.moveRow = d.seen.moveRow
		if other := d.with(r); d.affords(&other) {
			return other
		}
	}
	return d
}

// drawScreen draws the screen, whose actors keep the stage's room for their buttons.
func (st *stage) drawScreen(k ui.Kit, in *view.Input, form view.Form) {
	if in.Scene != nil {
		in.Scene.Feet = st.feet
		defer func() { in.Scene.Feet = nil }()
	}
	in.Screen.Draw(k, in, st.screen, form)
}

// drawMoves draws the buttons at their objects. They stay within the picture and its lanes, so that
// their places do not depend on spare room.
func (st *stage) drawMoves(k ui.Kit, in *view.Input, picture draw.Box) callout.Unplaced {
	const haloMargin = 2
	picture.Y -= st.Above
	picture.H += st.Above + st.Below
	bounds := picture.Meet(st.callouts.Pad(haloMargin, 0))
	return callout.DrawMoves(k, in.Moves, callout.Room{Bounds: bounds, Runs: in.Machine != nil})
}

// inRow lists the buttons of the row under the screen. One that has an object names it. A machine
// has those without an object in its own panel, and can do without a grip's label.
func inRow(in *view.Input, unplaced invite.Moves) invite.Moves {
	row := in.Moves.Where(func(m *invite.Move) bool { return m.Object == "" && in.Machine == nil })
	for _, m := range unplaced {
		m.Label = m.Name
		if m.From == "" || in.Machine == nil {
			row = append(row, m)
		}
	}
	return row
}

// drawWithMoves draws the screen and its buttons, before they are shifted. If the row is too low
// for those that are left over, a lesson's page draws none: it also has Next. Elsewhere that is a
// moment which no rehearsal has seen, and the row takes what it needs from the screen.
func (st *stage) drawWithMoves(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	start := lengthsOf(k.Frame)
	in.Room.Placement, in.Room.Outcome, in.Dropped = st.Placement, draw.Box{}, nil
	st.drawScreen(k, in, form)
	if len(in.Moves) == 0 {
		return
	}
	withoutMoves := lengthsOf(k.Frame)
	row := inRow(in, st.drawMoves(k, in, start.extent(k.Frame)).Moves)
	switch height := row.RowHeight(k.T, area.W); {
	case height <= st.moveRow:
		row.DrawRow(k, st.below.Shift(-st.Shift.X, -st.Shift.Y))
	case in.Bare || in.Machine != nil:
		start.rewind(k.Frame)
		higher := st.reserve
		higher.moveRow, higher.Shift.Y = height, 0
		lacking := cmp.Or(st.lacking, max(in.Room.Lacking, st.rows.Lacking))
		*st = divide(in, area, higher)
		st.lacking = lacking
		st.drawWithMoves(k, in, area, form)
	default:
		withoutMoves.rewind(k.Frame)
	}
}
