package game

import (
	"slices"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
)

// After an attack that has failed, the ghost makes up to so many harmless moves, so far apart.
const endingMost, endingPause = 9, 2 * api.Second

// harmlessMove is one that every promise of the round survives without a limit, or "".
func (l *level) harmlessMove() string {
	for _, move := range l.promise(0).Moves {
		many := slices.Repeat([]string{move}, endingMost)
		limits := func(p lesson.Promise) bool { return !p.Covers(many) }
		if !slices.ContainsFunc(l.rules().Promises, limits) {
			return move
		}
	}
	return ""
}

// openRow is the row of a promise that does not look kept at a time, or -1.
func (l *level) openRow(at api.Span) (int, error) {
	moment, err := l.worlds[0].course.At(at)
	if err != nil {
		return -1, err
	}
	rows := l.worlds[0].stop().Game.Rows(moment.World, moment.Timeline, string(languages[0]))
	for _, p := range l.rules().Promises {
		if rows[p.Row].Tone != subject.Good {
			return p.Row, nil
		}
	}
	return -1, nil
}

// playOn lengthens a failed attack until every promise looks kept, if a harmless move leads there.
func (l *level) playOn(a *accident, script gameplay.Script) error {
	move := l.harmlessMove()
	awaited, err := l.openRow(a.end)
	if move == "" || err != nil {
		return err
	}
	if awaited < 0 { // the attack's own moves may have led there
		awaited, err = l.openRow(0)
		if awaited >= 0 {
			a.awaitedRow = &awaited
		}
		return err
	}
	longer, end := script, a.end+endingPause
	for range endingMost {
		longer = longer.With(gameplay.Press{At: end, Move: move})
		end += endingPause
		l.setScript(longer)
		if open, err := l.openRow(end); open < 0 {
			a.end, l.end, a.awaitedRow = end, end, &awaited
			return err
		}
	}
	l.setScript(script)
	l.end = a.end
	return nil
}
