package desktop

import (
	"math"
	"slices"
	"strconv"

	"highwater/explain/subject"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// The picture draws its moves and the control of its parameter. These controls lie over them.

func (v figureView) offerMoves() {
	moves, grips := slices.DeleteFunc(slices.Clone(v.Report.Offer.Moves),
		func(m bare.Move) bool { return m.Unavailable }), 0
	if v.HasMovesAhead() {
		v.offerToKeyboard(pageStop{id: v.id("ahead"), label: v.say("embed.first-move"),
			box: v.picture, enter: v.GoToFirstMove, movesOf: v.id("")})
	}
	for _, move := range moves { // the objects, which repeat a move's button for the pointer
		for _, target := range move.Targets[:len(move.Targets)-1] {
			v.clickable(v.place(target), v.id("object/"+move.Line), "", func() { v.Move(move) })
		}
	}
	for i, move := range moves {
		sameGrip := func(m bare.Move) bool { return m.Grip != nil && *m.Grip == *move.Grip }
		if move.Grip != nil && slices.IndexFunc(moves, sameGrip) == i {
			grips++
			v.offerGrip(strconv.Itoa(grips), slices.DeleteFunc(slices.Clone(moves),
				func(m bare.Move) bool { return !sameGrip(m) }))
		}
	}
	for _, move := range moves {
		v.offerButton(pageStop{id: v.id(move.Line), label: move.Name,
			box: v.place(move.Targets[len(move.Targets)-1]), press: func() { v.Move(move) },
			movesOf: v.id(""), waits: !v.IsMachine})
	}
}

// offerButton is offer for what the picture has drawn, with a halo under the pointer.
func (v figureView) offerButton(stop pageStop) {
	const haloWidth, haloShare, radius = 3, 0.22, 12
	if v.offer(stop) {
		halo := draw.Edge(v.kit.T.Ink.Fade(haloShare), haloWidth)
		v.kit.Rect(stop.box.Inset(-1), halo.Round(radius).MayCross())
	}
}

// carried is the drag of an object, by the id of its grip.
type carried struct {
	id       string
	from, at draw.Pt
}

func (c carried) hasMoved() bool {
	const slack = 4
	return distance(c.from, c.at) > slack
}

func distance(a, b draw.Pt) float64 { return math.Hypot(float64(a.X-b.X), float64(a.Y-b.Y)) }

// offerGrip lets an object be dragged to the target of a move. A click makes its only move.
func (v figureView) offerGrip(name string, moves []bare.Move) {
	const radius, dash, gap = 10, 5, 4
	id, held, grip := v.id("grip/"+name), &v.page.hand.carried, v.place(*moves[0].Grip)
	v.register(grip, id, "", control{cursor: "grab",
		drag: func(at draw.Pt, first bool) {
			held.at = at
			if first {
				held.id, held.from = id, at
			}
		},
		drop: func(completed bool) {
			move, found := v.moveNear(moves, held.at)
			if !held.hasMoved() && len(moves) == 1 {
				move, found = moves[0], true
			}
			*held = (carried{})
			if found && completed {
				v.Move(move)
			}
		}})
	if held.id != id || !held.hasMoved() {
		return
	}
	if move, found := v.moveNear(moves, held.at); found {
		v.kit.Rect(v.place(move.Targets[0]).Inset(-2),
			draw.Edge(v.kit.T.Ink, 2).Dashed(dash, gap).Round(radius).MayCross())
	}
	dx, dy := held.at.X-grip.Mid().X, held.at.Y-grip.Mid().Y
	v.kit.Glow(grip.Shift(dx, dy), radius, radius, v.kit.T.Shade)
	v.kit.Rect(grip.Shift(dx, dy), draw.Fill(v.Frame.Ground).Round(radius).MayCross())
	v.embedScaled(v.Frame, v.picture.Shift(dx, dy), grip.Shift(dx, dy).Meet(v.view))
}

// moveNear returns the move whose target is nearer to a point than any other, and than the grip.
func (v figureView) moveNear(moves []bare.Move, at draw.Pt) (nearest bare.Move, found bool) {
	least := distance(v.place(*moves[0].Grip).Mid(), at)
	for _, move := range moves {
		for _, target := range move.Targets {
			if d := distance(v.place(target).Mid(), at); d < least {
				least, nearest, found = d, move, true
			}
		}
	}
	return nearest, found
}

func (v figureView) offerHandle() {
	h := v.Handle()
	if h == nil {
		return
	}
	control, rail := v.Report.Control, v.place(h.Rail)
	count := float32(len(control.Positions))
	switch subject.Form(h.Form) {
	case "":
		v.offerSlider(rail)
	case subject.Switch:
		other := 0
		if control.At == 0 {
			other = 1
		}
		v.offerButton(pageStop{id: v.id("switch"), label: control.Label, box: rail,
			press: func() { v.Choose(other) }})
	default:
		for i, position := range control.Positions {
			stop := pageStop{id: v.id("value/" + strconv.Itoa(i)), label: position.Label,
				box:   draw.B(rail.X+rail.W*float32(i)/count, rail.Y, rail.W/count, rail.H),
				press: func() { v.Choose(i) }}
			if subject.Form(h.Form) == subject.Arrows {
				stop.box = draw.B(rail.X, rail.Y+rail.H*float32(i)/count, rail.W, rail.H/count)
				stop.enter = func() { v.Preview(i) }
			}
			v.offerButton(stop)
		}
	}
}

func (v figureView) offerSlider(rail draw.Box) {
	const overhang, valueWidth, valueRise, radius = 12, 72, 8, 6
	control := v.Report.Control
	stop := pageStop{id: v.id("handle"), label: control.Label, box: rail.Pad(-overhang, 0),
		nudge: v.Nudge, drag: func(at draw.Pt, _ bool) { v.Slide((at.X - rail.X) / rail.W) }}
	if v.Typed == "" {
		v.offer(stop)
		return
	}
	stop.press = v.showTyping
	v.offer(stop)
	value := ui.Target(draw.B(rail.X+control.Handle.Share*rail.W-valueWidth/2,
		rail.Bottom()-valueRise, valueWidth, draw.TargetMin))
	if v.clickable(value, v.id("type"), v.say("embed.type-value"), v.showTyping) {
		v.kit.Rect(value, draw.Edge(v.kit.T.Mute, 1).Round(radius).MayCross())
	}
}
