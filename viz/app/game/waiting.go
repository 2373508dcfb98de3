package game

import (
	"slices"

	"highwater/book/gameplay"
)

// waiting lists the presses whose message the world on screen has yet to send.
func (g *scripted) waiting() (presses []gameplay.Press) {
	past := g.script.Until(g.now)
	isOver := make([]bool, len(g.script))
	for _, n := range g.worlds[g.shown].course.Notes() {
		if (n.Kind == gameplay.Made || n.Kind == gameplay.Missed) && n.At <= g.now {
			isOver[n.Press] = true
		}
	}
	for i, p := range past {
		if !isOver[i] {
			presses = append(presses, p)
		}
	}
	return presses
}

// awaits reports whether a move has been pressed, and waits for its message.
func (g *scripted) awaits(move string) bool {
	return slices.ContainsFunc(g.waiting(), func(p gameplay.Press) bool { return p.Move == move })
}
