package player

import (
	"cmp"

	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/sim/trace"
)

// Following ties a run to the script that it follows, so that Undo brings both back.
type Following struct {
	// Script may go on after the end of the run.
	Script gameplay.Script
	// Made is the number of presses in the timeline.
	Made int
	// IsTyped is set after a typed command, until the run has been played from its script.
	IsTyped bool
	// First is the lesson's own run of the world in which the reader began.
	First *Run
}

// HasCards reports whether the run is that of a machine with cards.
func (r *Run) HasCards() bool { return r.IsMachine() && r.Home().Stops[0].Game != nil }

// FirstWorld is the run with which a machine starts, and for which it is laid out.
func (r *Run) FirstWorld() *Run { return cmp.Or(r.Following.First, r.Home()) }

// Clocked is how long the clock has run between a machine's start and the end of a step.
func (r *Run) Clocked(step int) (sum api.Span) {
	for n := r.Home().Timeline.Len() + 1; n <= step; n++ {
		sum += r.Timeline.ClockSpan(n)
	}
	return sum
}

// gameWithCommands adds to the script the commands of a timeline that leaves the run after a step.
func (r *Run) gameWithCommands(tl *trace.Timeline, step int) Following {
	g, at := r.Following, r.Clocked(step)
	g.IsTyped = true
	for _, entry := range tl.Journal().Lines {
		switch {
		case entry.At < step:
		case entry.IsClock():
			at += tl.ClockSpan(entry.At + 1)
		default:
			g.Script = g.Script.With(gameplay.Press{At: at, Move: gameplay.Typed,
				Object: entry.Command()})
		}
	}
	return g
}

// ShowGame goes to the end of a timeline that continues a machine's own. Playback and Undo go on
// as before.
func (p *Playhead) ShowGame(home *Run, tl *trace.Timeline, g Following) {
	r := home.continued(tl)
	if g.Made > 0 {
		r.Played, r.journal = nil, ""
		r.Forked, r.ForkStep = true, home.Timeline.Len()
		r.setOwnLines(len(home.Timeline.Journal().Lines), "")
	}
	r.Following = g
	r.Before, r.BeforeBeat = p.Run.Before, p.Run.BeforeBeat
	p.Run, p.Beat, p.aim = r, r.Plan.Total, aim{}
}
