package figure

import (
	"highwater/viz/app"
	"highwater/viz/bare"
)

// A try covers the figure as its steps do: nothing that the reader does in it counts as a use of
// the figure, and closing it brings the scene back as it was.

// tryPanel is the reader's state of "Try it yourself".
type tryPanel struct {
	isOpen bool
	// left is the command of the try that a cue has closed, or empty.
	left string
}

// OffersTry reports whether it has the button that opens the panel.
func (p *Player) OffersTry() bool { return !p.IsMachine && p.Task == nil && !p.ShowsSteps() }

// Panel is nil while it is closed, or hidden by the steps.
func (p *Player) Panel() *bare.Try {
	if !p.panel.isOpen || !p.OffersTry() {
		return nil
	}
	return p.Report.Try
}

// HasTry reports whether the picture has a try, and not the scene as told.
func (p *Player) HasTry() bool { return p.Report.Try != nil && p.Report.Try.Result != nil }

// IsCovered reports whether it shows anything that the reader has opened over the figure itself.
func (p *Player) IsCovered() bool { return p.HasOpenedSteps() || p.HasTry() }

// CanReturnToTry reports whether the panel's button brings back a try that a cue has closed.
func (p *Player) CanReturnToTry() bool { return p.panel.left != "" }

// TogglePanel opens the panel, or closes it with its try.
func (p *Player) TogglePanel() {
	left := p.panel.left
	p.Refusal, p.panel = "", tryPanel{isOpen: !p.panel.isOpen}
	switch {
	case !p.panel.isOpen:
		p.CloseTry()
	case left != "":
		p.Try(left)
	case p.Report.Try == nil:
		p.run(app.TryOffersLine)
	}
}

// Try gives the command of a change, and reports whether it was accepted.
func (p *Player) Try(line string) bool {
	p.Refusal, p.panel = "", tryPanel{isOpen: true}
	// A cue's motion is cut short, but not its way.
	if p.IsCued() && p.Report.Playing && !p.IsCovered() {
		p.reading.due = &request{cue: p.reading.cue}
	}
	return p.run(line)
}

// CloseTry brings the scene back, and leaves the panel open.
func (p *Player) CloseTry() {
	if p.HasTry() {
		p.run(app.TryCloseLine)
	}
}

// uncover closes the steps and the try, for an action on the figure itself.
func (p *Player) uncover() {
	p.closeSteps()
	p.CloseTry()
}

// leaveTry closes the panel for a reader who has read on.
func (p *Player) leaveTry() {
	if p.HasTry() && !p.HasOpenedSteps() {
		p.panel = tryPanel{left: p.Report.Try.Result.Line}
		p.CloseTry()
	} else if !p.HasTry() {
		p.panel.isOpen = false
	}
}
