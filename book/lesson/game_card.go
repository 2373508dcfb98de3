package lesson

import (
	"cmp"
	"slices"

	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// cardRowsMax is how many outcomes a machine's card may have.
const cardRowsMax = 5

// Rows returns the rows of the game's card for w, the world at the end of a timeline. Each is an
// outcome, and its Note is the row's label.
func (g *Game) Rows(w *world.World, tl *trace.Timeline, lang string) (rows []subject.Outcome) {
	history := timelinePrefix{tl, tl.Len()}
	for i := range g.rows {
		rows = append(rows, g.rows[i].of("", w, history, lang))
	}
	return rows
}

// rowNames returns the outcomes that card= lists. It is empty if the run is no game.
func (r *Run) rowNames() (names []string) {
	if len(r.Stops) > 0 && r.Stops[0].Game != nil {
		for _, row := range r.Stops[0].Game.rows {
			names = append(names, row.name)
		}
	}
	return names
}

// RowOf returns the index of the first row that counts a fact which a dare asks for. If none does,
// it returns the first row, so that the dare has one to show.
func (g *Game) RowOf(dare *Task) int {
	counts := func(c outcomeCase) bool {
		return slices.ContainsFunc(dare.conditions, func(asked taskCondition) bool {
			if len(c.conditions) == 0 {
				return c.showsOnly(asked.subject)
			}
			isHarm := c.tone == subject.Bad || c.tone == subject.Warn
			return isHarm && asked.subject != "" && asked.subject == c.conditions[0].subject
		})
	}
	return max(0, slices.IndexFunc(g.rows,
		func(row outcome) bool { return slices.ContainsFunc(row.cases, counts) }))
}

// showsOnly reports whether a case's text is one fact, as in {total.lost}. That is the same in
// every language.
func (c *outcomeCase) showsOnly(fact string) bool { return c.text.In("en") == "{"+fact+"}" }

// labelRow copies the note of a row's first case, which is its label, to the cases without a note.
func (o *outcome) labelRow() {
	for i := range o.cases {
		o.cases[i].note = cmp.Or(o.cases[i].note, o.cases[0].note)
	}
}

// Harms measures each of the Rows by the last case whose conditions hold. Unlike Rows, it also
// takes a case whose text cannot be filled in: the harm has happened all the same.
func (g *Game) Harms(w *world.World, tl *trace.Timeline) []subject.Harm {
	history := timelinePrefix{tl, tl.Len()}
	harms := make([]subject.Harm, len(g.rows))
	for i, row := range g.rows {
		for _, c := range slices.Backward(row.cases) {
			if allHold(c.conditions, w, history, row.since) {
				harms[i] = c.harm(w, history)
				break
			}
		}
	}
	return harms
}

// harm measures a bad case by the fact of its first condition, or else as 1.
func (c *outcomeCase) harm(w *world.World, history timelinePrefix) subject.Harm {
	harm := subject.Harm{Tone: c.tone}
	if c.tone != subject.Bad {
		return harm
	}
	harm.Count = 1
	if len(c.conditions) == 0 {
		return harm
	}
	fact := c.conditions[0].subject
	// An event or an invariant is no fact.
	if v, err := find(w, history, fact); err == nil && !v.time && v.n > 0 {
		harm.Fact, harm.Count = fact, v.n
	}
	return harm
}
