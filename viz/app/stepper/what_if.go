package stepper

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/explain/conversation"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/player"
	"highwater/viz/parts/stepview"
	"highwater/viz/ui"
	"highwater/viz/words/turns"
)

// faultsMax is how many faults can be laid on top of each other. Each plays the history again.
const faultsMax = 3

// ErrNoFault says that a told turn does not offer a fault.
var ErrNoFault = errors.New("no such fault")

// addedFault is what sets a branch apart from its Parent, which may have moved on since.
type addedFault struct {
	conversation.Fault
	// turn is the Parent's turn at which the fault was chosen, and place is how a link names that
	// turn.
	turn  *conversation.Turn
	place string
}

// OfTry opens the conversation of a scene that has been played with a change. The playhead is in
// that run, and question names the change.
func OfTry(texts *i18n.Texts, head player.Playhead, steps turns.Range, question string) *Stepper {
	s := open(texts, head, steps)
	s.question = question
	return s
}

// Root is the conversation of the history without any "What if".
func (s *Stepper) Root() *Stepper {
	for s.Parent != nil {
		s = s.Parent
	}
	return s
}

// IsWritten reports whether the stepper tells a branch that the scene's author has written.
func (s *Stepper) IsWritten() bool { return s.steps.Written != nil }

// Faults lists the faults that lead from the Root to this branch, each in the form 21.4.1:kill. For
// a written branch, it returns only the branch's name.
func (s *Stepper) Faults() []string {
	if s.Parent == nil {
		return nil
	}
	if w := s.steps.Written; w != nil {
		return []string{w.Name}
	}
	return append(s.Parent.Faults(), s.fault.place+":"+s.fault.Name)
}

// WhatIfQuestion names all faults that lead from the Root to this branch.
func (s *Stepper) WhatIfQuestion(lang i18n.Lang) string {
	if w := s.steps.Written; w != nil {
		return w.Question.In(string(lang))
	}
	return s.texts.Say(lang, "whatif.question", "faults", s.faultClauses(lang))
}

// whatIfOpening stands under the question at the start of a branch.
func (s *Stepper) whatIfOpening(lang i18n.Lang) string {
	text := s.texts.Say(lang, "whatif.opening")
	if w := s.steps.Written; w != nil {
		text = w.Opening.In(string(lang))
	} else if s.steps.Branch.SkipsCommands {
		text += " " + s.texts.Say(lang, "whatif.skips")
	}
	return strings.TrimSpace(text + " " + s.texts.Say(lang, "whatif.way-back"))
}

// offers is the menu "What if" of the present told turn.
func (s *Stepper) offers(lang i18n.Lang) (menu []ui.Say) {
	if s.told == nil || s.at == 0 || len(s.Faults()) == faultsMax {
		return nil
	}
	s.told.Lang = lang
	for i, question := range s.told.Offers(s.current().Turn) {
		menu = append(menu,
			ui.Say{Line: fmt.Sprint("steps if=", i+1), Name: markup.Plain(question)})
	}
	return menu
}

// Written returns the conversation of a branch that the scene's author has written. The new branch
// replaces any branch that is open.
func (s *Stepper) Written(name string) (*Stepper, error) {
	s = s.Root()
	s.Finish()
	if s.told == nil || s.told.WhatIf(name) == nil {
		return nil, ErrNoFault
	}
	head, steps, err := s.told.WrittenBranch(s.Head, s.told.WhatIf(name))
	if err != nil {
		return nil, err
	}
	return s.branch(head, steps), nil
}

func (s *Stepper) branch(head player.Playhead, steps turns.Range) *Stepper {
	s.Toggle(stepview.NoSheet)
	other := open(s.texts, head, steps)
	other.Parent, other.FromText = s, s.FromText
	return other
}

func (s *Stepper) faultClauses(lang i18n.Lang) string {
	parent := s.Parent
	parent.told.Lang = lang
	clause := parent.told.FaultClause(s.fault.turn, s.fault.Fault)
	if parent.Parent == nil {
		return clause
	}
	return s.texts.Say(lang, "whatif.and",
		"earlier", parent.faultClauses(lang), "last", clause)
}

// WhatIf returns the conversation of the rest of the range with the turn's nth fault, counted from
// 1. The branch has a run of its own, in the same scene. The fault need not be on the menu, since
// released links have such faults in any lesson.
func (s *Stepper) WhatIf(n int) (*Stepper, error) {
	faults := s.current().Faults
	if n < 1 || n > len(faults) || len(s.Faults()) == faultsMax || s.IsWritten() {
		return nil, ErrNoFault
	}
	head, steps, err := s.told.Branch(s.Head, faults[n-1])
	if err != nil {
		return nil, err
	}
	other := s.branch(head, steps)
	other.fault = addedFault{Fault: faults[n-1], turn: s.current().Turn, place: s.Place()}
	return other, nil
}

// WithFault is WhatIf for one of the names of Faults. If the turn at its place does not offer that
// fault, the nearest that does is taken.
func (s *Stepper) WithFault(fault string) (*Stepper, error) {
	place, name, isGeneral := strings.Cut(fault, ":")
	if !isGeneral {
		s.Finish()
		s.GoTo(s.Count()) // where "Back" finds the question
		return s.Written(fault)
	}
	if err := s.Open(place); err != nil {
		return nil, err
	}
	isAsked := func(f conversation.Fault) bool { return f.Name == name }
	for distance := range s.toldTurns {
		for _, i := range [...]int{s.at + distance, s.at - distance} {
			if 0 < i && i <= s.Count() && slices.ContainsFunc(s.toldTurns[i].Faults, isAsked) {
				s.GoTo(i)
				return s.WhatIf(1 + slices.IndexFunc(s.current().Faults, isAsked))
			}
		}
	}
	return nil, ErrNoFault
}
