package game

import (
	"slices"

	"highwater/book/lesson"
)

// Dare is a task of either world. Once it is won it stays so, whatever is rewound.
type Dare struct {
	*lesson.Task
	Won bool
	// Result is empty if the moves that won it have been taken back since a link was made.
	Result lesson.Say

	world int // the first that has it
	// isUntold is set for one that was won while something else headed the picture.
	isUntold bool
}

func (g *scripted) Dares() []Dare { return g.dares }

// listDares opens all dares, and goes to the first.
func (g *scripted) listDares() {
	g.dares, g.current = nil, 0
	for i, w := range g.worlds {
		tasks := w.stop().Tasks
		for j := range tasks {
			if g.dareIndex(tasks[j].ID) < 0 {
				g.dares = append(g.dares, Dare{Task: &tasks[j], world: i})
			}
		}
	}
}

func (g *scripted) dareIndex(id string) int {
	return slices.IndexFunc(g.dares, func(d Dare) bool { return d.ID == id })
}

func (g *scripted) hasWonCurrent() bool { return len(g.dares) > 0 && g.dares[g.current].Won }

// noteWins ticks the dares that an open world has met by now. One that the reader has just won
// heads the picture, and the clock then waits on it.
func (g *scripted) noteWins() {
	mayName := g.show == noShow
	for j := range g.dares {
		dare := &g.dares[j]
		for i, w := range g.worlds {
			met := w.course.Met(dare.ID)
			if met == nil || met.At > g.now || !g.isOpen(i) {
				continue
			}
			if !dare.Won && mayName {
				g.current, g.restsAt = j, met.At+settling
				mayName = false
			}
			dare.isUntold = (dare.isUntold || !dare.Won) && j != g.current
			dare.Won, dare.Result = true, met.Result
		}
	}
}

// comingDare is the index of the one that a press leads to, or -1. The comparison comes first.
func (g *scripted) comingDare() int {
	if !g.hasWonCurrent() || g.hasUnseenWorld() && g.hasMoves() || g.show != noShow {
		return -1
	}
	return slices.IndexFunc(g.dares, func(d Dare) bool { return !d.Won || d.isUntold })
}

// takeNextDare begins afresh in its world, unless these moves have already won it.
func (g *scripted) takeNextDare() error {
	next := g.comingDare()
	switch {
	case next < 0:
		return ErrNothingToShow
	case g.dares[next].Won:
		g.current, g.dares[next].isUntold = next, false
		g.comparison, g.view = nil, nil
		return nil
	}
	return g.beginDare(next)
}

func (g *scripted) beginDare(index int) error {
	g.shelve()
	g.current = index
	g.clear(g.dares[index].world)
	g.head.Playing = !g.head.Reduced
	return g.goTo(0)
}

// Restart ends a failed attempt at a later dare, and otherwise the whole game.
func (g *scripted) Restart() error {
	if g.current > 0 && !g.hasWonCurrent() && g.hasMoves() {
		return g.beginDare(g.current)
	}
	g.shelve()
	g.listDares()
	g.clear(g.first)
	g.compares = false
	g.head.Open(g.worlds[g.first].home)
	g.followed, g.followedAt = g.head.Run, g.head.Told()
	return g.reach(0)
}
