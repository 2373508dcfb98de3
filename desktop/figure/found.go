package figure

import (
	"slices"

	"highwater/viz/bare"
	"highwater/viz/draw"
)

// found is the stretch of the control's axis on which the reader has been. Only the findings within
// it are shown, so that a picture gives away no outcome before its value was tried.
type found struct {
	// from and to are places on the axis, in thousandths of it. from is never above to.
	from, to int
	// begun is set once a value has counted, and shown once the reader has chosen one.
	begun, shown bool
}

// noteFound adds the present value. A control that is pressed counts once the picture has shown its
// outcome. A slider counts at once, but its findings show only after it has moved.
func (p *Player) noteFound() {
	h, f := p.Handle(), &p.found
	if h == nil {
		return
	}
	isPressed := h.Form != ""
	if isPressed && !(p.isWatched() && p.hasConcluded()) {
		return
	}
	place := bare.PlaceOf(h.Share)
	if !f.begun {
		*f = found{from: place, to: place, begun: true}
	}
	f.from, f.to = min(f.from, place), max(f.to, place)
	f.shown = isPressed || f.from < f.to
}

// hasConcluded reports whether the picture has come to the outcome of the present value.
func (p *Player) hasConcluded() bool {
	at := slices.IndexFunc(p.Report.Stops, func(stop bare.Stop) bool { return stop.Concludes })
	return p.hasEnded() || at >= 0 && p.Position() >= float32(at)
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
	isInHiddenGroup := func(op draw.Op) bool {
		const root = 0
		for group := op.Group; group != root; group = frame.Groups[group].Parent {
			if isHidden(frame.Groups[group]) {
				return true
			}
		}
		return false
	}
	shown := *frame
	shown.Ops = slices.DeleteFunc(slices.Clone(frame.Ops), isInHiddenGroup)
	return &shown
}
