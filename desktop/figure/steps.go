package figure

// "Step by step" opens in the figure itself. Nothing that the reader does there counts as a use of
// the figure, so that closing the steps brings it back as it was, with its question unanswered.

// ShowsSteps reports whether the figure's stops are the steps of a conversation.
func (p *Player) ShowsSteps() bool { return p.IsStepped || p.Report.Offer.Steps != nil }

// HasOpenedSteps reports whether it shows steps that can be closed.
func (p *Player) HasOpenedSteps() bool {
	return p.Report.Offer.Steps != nil && p.Report.Offer.Steps.Closes
}

// IsGame reports whether it is a machine with cards, also while its steps are open.
func (p *Player) IsGame() bool {
	return p.own.Offer.Machine != nil && p.own.Offer.Machine.Game != nil
}

// ToggleSteps opens or closes them. A block of steps stays as it is.
func (p *Player) ToggleSteps() {
	p.Refusal = ""
	if p.ShowsSteps() {
		p.closeSteps()
	} else if !p.Report.Offer.HasNoSteps {
		// A cue's motion is cut short, but not its way.
		if p.IsCued() && p.Report.Playing && !p.HasTry() {
			p.reading.due = &request{cue: p.reading.cue}
		}
		p.run("steps on")
	}
}

func (p *Player) closeSteps() {
	if p.HasOpenedSteps() {
		p.run("steps off")
	}
}

// Escape closes a sheet of the steps, the steps or the panel, and reports whether one was open.
func (p *Player) Escape() bool {
	if p.Panel() != nil {
		p.TogglePanel()
		return true
	}
	steps := p.Report.Offer.Steps
	return steps != nil && steps.Escape != "" && p.run(steps.Escape)
}

// leavesBranch reports whether a press of "Back" returns from a "What if".
func (p *Player) leavesBranch(by int) bool {
	steps := p.Report.Offer.Steps
	return by == -1 && steps != nil && steps.IsBranch && p.ShownStep() == 0
}

// advanceSteps is Advance in steps. Those that the speaker has opened close after the last.
func (p *Player) advanceSteps() bool {
	switch {
	case p.CanStep(1):
		p.Step(1)
	case p.HasOpenedSteps():
		p.closeSteps()
	default:
		return false
	}
	return true
}
