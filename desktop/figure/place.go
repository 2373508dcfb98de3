package figure

// Place is a stop, and the command of the control's value there.
type Place struct{ stop, choice string }

// PlaceOf returns that of a stop with the present value.
func (p *Player) PlaceOf(stop string) Place { return Place{stop: stop, choice: p.choice()} }

// IsInUse reports whether the figure plays, waits for a decision or has been moved by the reader,
// unless it is at the place to which the text last led it.
func (p *Player) IsInUse(ledTo Place) bool {
	index := int(p.Position())
	if p.Report.Playing {
		index++
	}
	isLed := index == p.stopIndex(ledTo.stop) && ledTo == p.PlaceOf(ledTo.stop)
	isActive := func() bool { return p.touched || p.Report.Playing || p.waits() }
	return p.IsCovered() || !isLed && isActive()
}
