package stepper

import (
	"errors"
	"slices"
	"strings"

	"highwater/internal/model/conversation"
	"highwater/viz/i18n"
	"highwater/viz/internal/stepview"
)

// faultsMax is how many faults can be laid on top of each other. Each plays the history again.
const faultsMax = 3

// ErrNoFault says that a press does not offer a fault.
var ErrNoFault = errors.New("no such fault")

// addedFault is what sets a branch apart from its Parent, which may have moved on since.
type addedFault struct {
	conversation.Fault
	// turn is the Parent's at which it was chosen, and place is how a link names that turn.
	turn  *conversation.Turn
	place string
}

// Root is the conversation of the history without any "What if".
func (s *Stepper) Root() *Stepper {
	for s.Parent != nil {
		s = s.Parent
	}
	return s
}

// Faults names those that lead here from the Root, each as 21.4.1:kill.
func (s *Stepper) Faults() []string {
	if s.Parent == nil {
		return nil
	}
	return append(s.Parent.Faults(), s.fault.place+":"+s.fault.Name)
}

// whatIfQuestion names all faults that lead here from the Root. It is empty for the Root.
func (s *Stepper) whatIfQuestion(lang i18n.Lang) string {
	if s.Parent == nil {
		return ""
	}
	return s.texts.Say(lang, "steps.branch", "faults", s.faultClauses(lang))
}

func (s *Stepper) faultClauses(lang i18n.Lang) string {
	parent := s.Parent
	parent.told.Lang = lang
	clause := parent.told.FaultClause(s.fault.turn, s.fault.Fault)
	if parent.Parent == nil {
		return clause
	}
	return s.texts.Say(lang, "steps.branch-and",
		"earlier", parent.faultClauses(lang), "last", clause)
}

// WhatIf returns the conversation of the rest of the range with one of the turn's faults, counted
// from 1. That has a run of its own, in the same scene.
func (s *Stepper) WhatIf(n int) (*Stepper, error) {
	faults := s.current().Faults
	if n < 1 || n > len(faults) || len(s.Faults()) == faultsMax {
		return nil, ErrNoFault
	}
	head, steps, err := s.told.Branch(s.Head, faults[n-1])
	if err != nil {
		return nil, err
	}
	s.Toggle(stepview.NoSheet)
	other := open(s.texts, head, steps)
	other.Parent, other.FromText = s, s.FromText
	other.fault = addedFault{Fault: faults[n-1], turn: s.current().Turn, place: s.Place()}
	return other, nil
}

// WithFault is WhatIf for one of the names of Faults.
func (s *Stepper) WithFault(fault string) (*Stepper, error) {
	place, name, _ := strings.Cut(fault, ":")
	if err := s.Open(place); err != nil {
		return nil, err
	}
	return s.WhatIf(1 + slices.IndexFunc(s.current().Faults,
		func(f conversation.Fault) bool { return f.Name == name }))
}
