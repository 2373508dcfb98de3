package app

import (
	"cmp"
	"math"
	"strconv"

	"highwater/core/line"
	"highwater/viz/internal/player"
	"highwater/viz/internal/stepper"
	"highwater/viz/internal/stepview"
)

// Package stepper has the reader's place in "Step by step". The session passes it commands and
// links. Any command that is not marked keepsSteps first leaves it.

// stepThrough performs steps. Without an argument it switches, and with any but off it begins.
func (s *Session) stepThrough(l line.Line) error {
	action := l.Value("action")
	if action == "off" || len(l.Args) == 0 && s.steps != nil {
		s.leaveSteps()
		return nil
	}
	to, err := strconv.ParseFloat(cmp.Or(l.Value("to"), "0"), 32) // a dragged bar has fractions
	if err != nil || !(to >= 0 && to <= math.MaxInt32) {
		return &line.Error{Key: line.ErrNumber, Got: l.Value("to")}
	}
	if l.Value("if") != "" {
		return s.tryFault(int(l.Number("if", 1)))
	}
	if s.steps == nil {
		if err := s.openSteps(stepper.Here); err != nil {
			return err
		}
	}
	if l.Value("to") != "" {
		s.steps.GoTo(int(math.Round(to)))
		s.steps.Toggle(stepview.NoSheet)
	}
	switch action {
	case "", "on":
	case "next":
		s.steps.Next(s.display.reduced())
	case "back":
		s.steps = s.steps.Previous()
		s.playhead = s.steps.Head
	case "why":
		s.steps.Why()
	case "unfold":
		s.steps.Unfold()
	default:
		s.steps.Toggle(stepview.Sheet(action))
	}
	return nil
}

// openSteps pauses, and shows a place in the conversation around the playhead.
func (s *Session) openSteps(place string) error {
	if s.figure.IsBare() {
		return s.refuse("steps.not-bare")
	}
	s.comparison.Close(&s.playhead, player.Variants, player.Cure, player.Replayed)
	s.playhead.Settle()
	s.playhead.Pause()
	s.followMachine()
	s.selectedName, s.menu.panel, s.reader.tuned, s.reader.topicShown = "", "", "", false
	s.steps = stepper.New(s.texts, s.playhead, s.figure)
	return s.steps.Open(place)
}

func (s *Session) leaveSteps() {
	if s.steps != nil {
		s.playhead.Beat, s.steps = s.steps.Exit(), nil
	}
}

// tryFault branches the history with a fault of the turn, and steps through what follows.
func (s *Session) tryFault(n int) error {
	parent := s.steps
	if parent == nil {
		return s.refuse("steps.no-fault")
	}
	step, commands := parent.WhatIf(n)
	if commands == nil {
		return s.refuse("steps.no-fault")
	}
	parent.Toggle(stepview.NoSheet)
	s.steps = nil
	s.playhead.Rest(s.run().Plan.Beat(step))
	s.followMachine()
	for i, command := range commands { // the fault may rule out a later one
		if err := s.perform(command, command); err != nil && i == 0 {
			s.steps, s.playhead = parent, parent.Head
			return err
		}
		s.playhead.Rest(s.run().Plan.Total)
	}
	err := s.openSteps(stepper.Start)
	s.steps.Parent, s.steps.FromText, s.notices.said = parent, parent.FromText, ""
	return err
}

// stepKey reports whether "Step by step" has taken a key.
func (s *Session) stepKey(chord string) bool {
	if s.steps == nil || s.menu.panel != "" || s.steps.KeyLine(chord) == "" {
		return false
	}
	return s.Do(s.steps.KeyLine(chord)) == nil
}

// stepsControl begins "Step by step".
func (s *snapshot) stepsControl() Control {
	return Control{ID: "steps", Label: s.say("page.steps"), Line: stepper.OnLine,
		Keys: keyOf("steps")}
}
