package app

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
	"highwater/viz/view"
	"highwater/viz/words/incident"
)

// The lesson page of a machine with cards shows as much of its board as the stage has room for.
// The page's own words, buttons and timeline stand in for the rest.

// board is nil unless a machine with cards judges what is on display.
func (s *snapshot) board() *machine.Board {
	if s.machine == nil || s.replaying() {
		return nil
	}
	return s.machineView().Panel.Board
}

// hasBoardOnStage reports whether a lesson's page shows the picture of such a machine.
func (s *snapshot) hasBoardOnStage() bool {
	return !s.figure.IsBare() && s.showsMachine() && s.board() != nil
}

// noteBoard remembers which parts of a board a frame has.
func (s *Session) noteBoard(f *draw.Frame) {
	var drawn bare.Board
	_, drawn.HasBar = invite.Find(f, machine.BarID)
	_, drawn.HasLine = invite.Find(f, machine.LineID)
	if o := &s.output; drawn != o.board {
		o.board, o.fresh = drawn, false
		s.version++
	}
}

// offeredGoals leaves out the dares that wait for a press on the board.
func (s *snapshot) offeredGoals() (goals []Goal) {
	if !s.hasBoardOnStage() {
		return s.goals()
	}
	for i, goal := range s.goals() {
		if goal.Done || s.board().Dares[i].Next {
			goals = append(goals, goal)
		}
	}
	return goals
}

// reportBoard gives a page the board's title and all buttons of the picture.
func (s *Session) reportBoard(st *Status) {
	if !s.hasBoardOnStage() {
		return
	}
	board := s.board()
	st.Board = new(s.output.board)
	for _, goal := range s.offeredGoals() {
		if !goal.Done {
			st.Board.Dare = goal.ID
		}
	}
	st.Board.Game, st.Heading = s.machineView().Report, plain(board.Title)
	in := &view.Input{After: s.playhead.World(), Theme: s.display.colours()}
	places := []string{board.Action.Line, board.Why.Line, board.Restore.Line}
	if l := board.Level; l != nil {
		places = append(places, l.Main.Line, l.Other.Line, l.Help.Line)
	}
	for _, m := range board.Around(s.machineMoves(in, s.run().State(s.playhead.Told()), false)) {
		c := Control{ID: m.Line, Label: m.Name, Line: m.Line, On: m.Chosen && board.Level != nil}
		if i := slices.Index(places, m.Line); i >= 0 { // the focus outlives a new command
			c.ID = "board-" + itoa(i)
		}
		st.TaskActions = append(st.TaskActions, c)
	}
}

// withVerdict gives an incident the result on a board's cards. Its damage only explains a harm.
func withVerdict(p incident.Panel, board *machine.Board) *incident.Panel {
	p.Outcome = &incident.Card{Causes: []string{board.Line}}
	for _, card := range board.Cards {
		if card.Press.Chosen {
			rows := card.Ordered()
			gravest := rows[subject.Gravest(rows)]
			p.Outcome.Headline = card.Title + " — " + plain(gravest.Labelled())
			p.Outcome.Tone, p.Outcome.Totals = string(card.Tone()), card.Press.Name+"."
		} else if !card.Closed {
			p.Outcome.Causes = append(p.Outcome.Causes, card.Press.Name+".")
		}
	}
	if board.Level != nil {
		addPromises(p.Outcome, board.Level.Promises)
	}
	if p.Outcome.Tone != string(subject.Bad) {
		p.Damage = nil
	}
	return &p
}

// addPromises heads an outcome with a broken promise, or else with the first.
func addPromises(outcome *incident.Card, promises []machine.Promise) {
	isBroken := func(p machine.Promise) bool { return p.Tone == subject.Bad }
	lead := max(slices.IndexFunc(promises, isBroken), 0)
	for i, promise := range promises {
		if i == lead {
			outcome.Headline, outcome.Tone = promise.Press.Name, string(promise.Tone)
		} else {
			outcome.Causes = append(outcome.Causes, promise.Press.Name+".")
		}
	}
}
