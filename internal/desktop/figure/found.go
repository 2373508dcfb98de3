package figure

import (
	"slices"

	"highwater/internal/ui/bare"
	"highwater/viz/draw"
)

// found is the stretch of the control's axis on which the reader has been. Its findings are shown.
type found struct {
	from, to     int
	begun, shown bool
}

// noteFound adds the present value. One that is pressed counts at its ending, and a handle's first
// once the handle has moved.
func (p *Player) noteFound() {
	h, f := p.Handle(), &p.found
	if h == nil || h.Form != "" && !(p.isWatched() && p.hasEnded()) {
		return
	}
	place := bare.PlaceOf(h.Share)
	if !f.begun {
		*f = found{from: place, to: place, begun: true}
	}
	f.from, f.to = min(f.from, place), max(f.to, place)
	f.shown = h.Form != "" || f.from < f.to
}

// hideOthers returns a frame without the findings that the reader has yet to make.
func (f found) hideOthers(frame *draw.Frame) *draw.Frame {
	isHidden := func(g draw.Group) bool {
		place, isFinding := bare.FindingPlace(g.ID)
		return isFinding && (!f.shown || place < f.from || place > f.to)
	}
	if !slices.ContainsFunc(frame.Groups, isHidden) {
		return frame
	}
	shown := *frame
	shown.Ops = slices.DeleteFunc(slices.Clone(frame.Ops), func(op draw.Op) bool {
		group := op.Group
		for group != 0 && !isHidden(frame.Groups[group]) {
			group = frame.Groups[group].Parent
		}
		return group != 0
	})
	return &shown
}
