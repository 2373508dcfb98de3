package figure

import (
	"cmp"
	"slices"

	"highwater/viz/bare"
)

// Begin readies the figure for a talk, in which it starts at its first stop whatever the motion.
func (p *Player) Begin() error {
	err := p.Restart()
	if p.Quiz != nil {
		p.Quiz.InView = true
	}
	if err == nil && !p.IsMachine && p.Task == nil {
		p.seek(0)
		p.found = found{}
		p.update()
		p.playFirst(false) // the speaker makes the moves
	}
	return err
}

// Enter is Begin for a slide that comes on screen. A machine keeps a prepared game.
func (p *Player) Enter() error {
	if p.IsMachine && p.touched {
		return nil
	}
	return p.Begin()
}

// HasBegun reports whether anybody has operated the figure.
func (p *Player) HasBegun() bool { return p.touched || p.HasOpenedSteps() }

// Asks reports whether a talk shows the figure's question now: while the room answers, and after.
func (p *Player) Asks() bool {
	if p.ShowsSteps() {
		return false
	}
	return p.waitsForAnswer() || p.Quiz != nil && p.Quiz.begun && !p.contrasted
}

func (p *Player) waitsForAnswer() bool {
	return p.hold != "" && !p.Report.Playing && p.Position() == float32(p.stopIndex(p.hold))
}

// Advance does the next thing that a speaker would, and reports whether there was one. That is to
// finish the present stop, to make the usual move, to show the answer, and then the other outcome.
// A game plays one stop.
func (p *Player) Advance() bool {
	switch {
	case p.ShowsSteps():
		return p.advanceSteps()
	case p.Game() != nil && (p.Game().HasNext || p.Game().IsUnderWay):
		p.act()
		return p.run("machine advance")
	case p.IsMachine || p.Task != nil:
		return false
	case p.Report.Playing:
		p.Hurry()
	case p.waitsForAnswer():
		p.Answer(p.Quiz.right())
		if !p.Report.Playing { // the question's stop has moves
			p.goOn()
		}
	case p.Position() < p.lastPosition():
		p.goOn()
	case p.Asks() && p.Quiz.ShowRight():
	default:
		return p.contrast()
	}
	return true
}

// Retreat goes one stop back in a game or in steps. From their start, opened steps close. In any
// other case it is Begin.
func (p *Player) Retreat() error {
	switch {
	case (p.Game() != nil || p.ShowsSteps()) && p.CanStep(-1):
		p.Step(-1)
	case p.HasOpenedSteps():
		p.closeSteps()
	default:
		return p.Begin()
	}
	return nil
}

func (p *Player) goOn() {
	moves := p.Report.Offer.Moves
	usual := slices.IndexFunc(moves,
		func(m bare.Move) bool { return cmp.Or(m.Choice, p.usualChoice) == p.usualChoice })
	p.played, p.touched = true, true
	switch {
	case len(moves) > 0:
		p.Move(moves[max(usual, 0)])
	case p.waits():
		p.run("play")
	default:
		p.run(untilMove)
	}
}

// contrast shows, once, the nearest value of the control that ends differently.
func (p *Player) contrast() bool {
	control := p.Report.Control
	if p.contrasted || control == nil || control.At < 0 {
		return false
	}
	p.contrasted = true
	other := otherOutcome(control.Positions, control.At)
	switch {
	case other < 0:
		return false
	case control.ByMoves:
		p.act()
		p.run(control.Positions[other].Line,
			"seek stop="+cmp.Or(p.chosenAt, p.Report.Stops[0].ID), "play")
	default:
		p.Choose(other)
	}
	return true
}

// otherOutcome returns the nearest position with another tone, or else with other words, or -1.
func otherOutcome(positions []bare.Position, at int) int {
	own, worded := positions[at], -1
	for distance := 1; distance < len(positions); distance++ {
		for _, i := range []int{at - distance, at + distance} {
			switch {
			case i < 0 || i >= len(positions):
			case positions[i].Tone != own.Tone:
				return i
			case positions[i].Outcome != own.Outcome && worded < 0:
				worded = i
			}
		}
	}
	return worded
}
