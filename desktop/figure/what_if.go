package figure

import (
	"cmp"
	"slices"

	"highwater/viz/bare"
)

// OffersWhatIf reports whether the question of its written branch stands under the figure. Any
// earlier than at its end, or at its last cue, that could give the story away.
func (p *Player) OffersWhatIf() bool {
	cue := p.LastCue
	switch {
	case p.WhatIf == nil || p.ShowsSteps() || p.Report.Playing:
		return false
	case !p.IsCued():
		return p.isWatched() && p.hasEnded()
	default:
		return cue != nil && p.Position() == float32(p.stopIndex(cue.Stop)) &&
			p.choice() == cmp.Or(cue.Choice, p.usualChoice)
	}
}

// WhatIfValue is the value with which that branch opens, or nil if the present one has it.
func (p *Player) WhatIfValue() *bare.Position {
	control, choices := p.Report.Control, p.WhatIf.Choices
	if control == nil || len(choices) == 0 || slices.Contains(choices, control.Choice) {
		return nil
	}
	for _, position := range control.Positions {
		if position.Line == choices[0] {
			return &position
		}
	}
	return nil
}

// OpenWhatIf opens the steps at the start of the branch. A value that it needs is set in them, so
// closing them brings the reader's back.
func (p *Player) OpenWhatIf() {
	commands := []string{"steps on"}
	if value := p.WhatIfValue(); value != nil {
		commands = append(commands, value.Line)
	}
	p.Refusal, p.openedInBranch = "", true
	p.run(append(commands, "steps whatif="+p.WhatIf.Name)...)
}

// leaveBranch returns to where the reader has entered it: the figure, or its steps.
func (p *Player) leaveBranch() {
	if p.openedInBranch {
		p.closeSteps()
	} else {
		p.run("steps back")
	}
}
