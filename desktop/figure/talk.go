package figure

import (
	"cmp"
	"slices"

	"highwater/publish/article"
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
	return p.waitsForAnswer() || p.Quiz != nil && p.Quiz.begun && p.momentsTold == 0
}

func (p *Player) waitsForAnswer() bool {
	return p.hold != "" && !p.Report.Playing && p.Position() == float32(p.stopIndex(p.hold))
}

// Advance does the next thing that a speaker would, and reports whether there was one. That is to
// finish the present stop, to make the usual move, to show the answer, and then to play the cues.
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
	case p.momentsTold > 0:
		return p.playNextMoment()
	case p.waitsForAnswer():
		p.Answer(p.Quiz.right())
		if !p.Report.Playing { // the question's stop has moves
			p.goOn()
		}
	case p.Position() < p.lastPosition():
		p.goOn()
	case p.Asks() && p.Quiz.ShowRight():
	default:
		return p.playNextMoment()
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

// playNextMoment plays one that the text shows, as a reader who scrolls would see it. Those before
// the first with another value are left out, since the figure has just played through them.
func (p *Player) playNextMoment() bool {
	moments := p.Moments()
	first := slices.IndexFunc(moments,
		func(m article.Moment) bool { return cmp.Or(m.Choice, p.usualChoice) != p.usualChoice })
	if first < 0 || first+p.momentsTold >= len(moments) {
		return false
	}
	m := moments[first+p.momentsTold]
	p.momentsTold++
	p.act()
	p.run(p.wayInto(&article.Cue{Stop: m.Stop, From: m.From, Choice: m.Choice}, !p.look.Reduced)...)
	return true
}
