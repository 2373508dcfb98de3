package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Edit is a tell or a fold: an author's correction of the steps that a scene would get. It picks
// turns by what they are, because an address would not survive the scene's control.
type Edit struct {
	// Line is its number in the file.
	Line  int
	Folds bool
	// WhatIf names the written branch whose steps it corrects, or is empty for the story's.
	WhatIf string
	// A turn has one of the Kinds, the Record and the Node, and leads to one of the Stops. Whatever
	// is empty allows all. Nth, unless it is 0, counts such turns from 1, or from -1 backwards.
	Kinds, Stops []string
	Record, Node string
	Nth          int
	// Saves, unless it is nil, keeps it for a game that has avoided the harm in one of these rows.
	Saves []string
	// Test names the comparison to show, or is "none" or empty.
	Test string
	// IsMeant says that it was written for the run's values. Only then must it match something, and
	// only then has it any texts. Their facts are not filled in yet.
	IsMeant                      bool
	Headline, Explanation, Label Say

	// facts are the conditions of if= that a turn's own world has to meet.
	facts []string
}

// HoldsIn reports whether the facts in its if= are so in w, a world within or after a step.
func (e *Edit) HoldsIn(w *world.World, tl *trace.Timeline, step int) (bool, error) {
	history := timelinePrefix{tl, step}
	list, err := parseConditions(e.facts)
	if err == nil {
		err = bindAll(list, w, history)
	}
	return err == nil && allHold(list, w, history, step), err
}

// editConditions parts an edit's if=. Only a fact has a dot before its comparison.
func editConditions(ln line.Line) (params []Condition, facts []string, err error) {
	var others []string
	for _, text := range listIn(ln, "if") {
		if name, _, _ := strings.Cut(text, "="); strings.Contains(name, ".") {
			facts = append(facts, text)
		} else {
			others = append(others, text)
		}
	}
	params, err = conditions(others)
	return params, facts, err
}

func (b *Block) isEdit() bool { return b.Verb == "tell" || b.Verb == "fold" }

func listIn(ln line.Line, name string) []string {
	list, _ := ln.Get(name)
	return list.Vals
}

// isOpening reports whether a line words what stands before the first step.
func isOpening(ln line.Line) bool { return slices.Contains(listIn(ln, "kind"), "start") }

// hasOnlyText reports whether a block has a text, and no because or note in any of its cases.
func (b *Block) hasOnlyText() bool {
	return len(b.Says) > 0 && !slices.ContainsFunc(b.Says,
		func(c CaseSay) bool { return c.Because != (Say{}) || c.Note != (Say{}) })
}

// checkMeantValues validates what says for which values a block was written: the conditions of its
// if=, its when, and its for=.
func (l *Lesson) checkMeantValues(b *Block, ln line.Line, shownIf []Condition) error {
	var names []string
	for _, p := range l.Params {
		names = append(names, p.Name)
	}
	for _, v := range l.Variants {
		names = append(names, v.ID)
	}
	tested := slices.Clone(shownIf)
	for _, c := range b.Says {
		tested = append(tested, c.When...)
	}
	for _, c := range tested {
		if name, _ := c.parts(); l.param(name) == nil {
			return fmt.Errorf("%s: a condition of %s needs a param that is declared above", name,
				b.Verb)
		}
	}
	return cmp.Or(l.checkIf(b, shownIf), l.known(b, ln),
		allAmong(listIn(ln, "for"), names, "for=: there is no param or variant"))
}

// checkEdit finds the mistakes that need no run.
func (l *Lesson) checkEdit(b *Block, ln line.Line) error {
	shownIf, _, err := editConditions(ln)
	if err != nil {
		return err
	}
	stretches := len(listIn(ln, "stop"))
	if ln.Value(whatIfVerb) != "" {
		stretches++
	}
	switch {
	case listIn(ln, "kind") == nil && b.Verb == "tell":
		return errors.New("tell needs kind=; highwater run -steps prints the kinds")
	case len(listIn(ln, "kind"))+stretches+len(listIn(ln, "saves")) == 0 &&
		ln.Value("record")+ln.Value("node") == "":
		return errors.New("fold needs kind=, record=, node=, stop=, saves= or whatif=")
	case ln.Value("nth") != "" && (stretches != 1 && !l.declaresClock || ln.Number("nth", 0) == 0):
		return errors.New("nth= counts from 1, or from -1 backwards, and needs one stop= or " +
			"whatif=")
	case ln.Number("nth", 0) < 0 &&
		(slices.Contains(listIn(ln, "kind"), "time") || slices.Contains(listIn(ln, "kind"),
			"fold")):
		return errors.New("nth= cannot count kind=time or kind=fold backwards; count from 1")
	case isOpening(ln) && (b.Verb != "tell" || len(listIn(ln, "kind")) > 1 || !b.hasOnlyText()):
		return errors.New("kind=start stands alone in a tell, with the question as its only text")
	case isOpening(ln) &&
		ln.Value("record")+ln.Value("node")+ln.Value("nth")+ln.Value("test") != "":
		return errors.New("kind=start is no turn, so it takes no record=, node=, nth= or test=")
	case len(b.Says) > 0 && l.declaresClock && b.Verb == "fold":
		return errors.New("on a running clock the reader makes the history, so a fold has no text")
	case len(b.Says) > 0 && b.Verb == "fold" && b.Says[0].Say == (Say{}):
		return errors.New("a fold's because or note needs a ru: or en: text before it")
	case len(b.Says) > 0 && len(b.Says[0].When) > 0:
		return errors.New("the first text cannot have a when condition; write if= in the line")
	}
	return l.checkMeantValues(b, ln, shownIf)
}

// Edits lists those between a scene's mark and the next whose conditions hold, after those that
// stand before the first mark. The error has a line for each that cannot be read.
func (r *Run) Edits(scene string) (edits []Edit, err error) {
	err = r.eachInScene(scene, []string{"tell", "fold"}, func(b *Block, ln line.Line) error {
		edit, err := r.edit(b, ln, scene)
		edits = append(edits, edit)
		return err
	})
	return edits, err
}

// eachInScene visits the blocks of some verbs that count in a scene with the run's values, and
// gives each error its line.
func (r *Run) eachInScene(scene string, verbs []string, visit func(*Block, line.Line) error) error {
	l, within := r.Lesson, ""
	holds, found := l.assuming(r.Set, true), problems{file: l.Name}
	for i := range l.Blocks {
		b := &l.Blocks[i]
		isElsewhere := within != "" && within != scene
		if b.Verb != "scene" && (isElsewhere || !slices.Contains(verbs, b.Verb)) {
			continue
		}
		text, fillErr := l.fillCommand(b.Text, r.Set)
		ln, parseErr := line.Parse(text)
		conditions, _, err := editConditions(ln)
		err = cmp.Or(fillErr, parseErr, err)
		switch {
		case err != nil:
			found.add(b.At, err)
		case b.Verb == "scene":
			within = ln.Value("name")
		case holds.all(conditions):
			found.add(b.At, visit(b, ln))
		}
	}
	return found.err()
}

func (r *Run) edit(b *Block, ln line.Line, scene string) (e Edit, err error) {
	e = Edit{Line: b.At, Folds: b.Verb == "fold", Kinds: listIn(ln, "kind"),
		Stops: listIn(ln, "stop"), Record: ln.Value("record"), Node: ln.Value("node"),
		Nth: int(ln.Number("nth", 0)), Test: ln.Value("test"), WhatIf: ln.Value(whatIfVerb)}
	e.IsMeant = e.WhatIf != "" || r.isMeant(b, ln, scene) // a branch is offered only where meant
	e.Saves = listIn(ln, "saves")
	if err := allAmong(e.Saves, r.rowNames(), "saves=: card= has no row"); err != nil {
		return e, err
	}
	_, facts, _ := editConditions(ln)
	for _, fact := range facts { // a rename passes over if=, which elsewhere has only parameters
		e.facts = append(e.facts, r.Lesson.renameWith(fact, r.Set, renameInCommand))
	}
	if len(b.Says) == 0 || !e.IsMeant {
		return e, nil
	}
	var errs [3]error
	texts := b.say(r.Lesson.assuming(r.Set, true))
	e.Headline, errs[0] = r.withParams(texts.Say)
	e.Explanation, errs[1] = r.withParams(texts.Because)
	e.Label, errs[2] = r.withParams(texts.Note)
	return e, cmp.Or(errs[:]...)
}

// isMeant reports whether each parameter of a scene has the value of the first variant, or of one
// that for= names, unless the block names that parameter in for= or in a condition. A game's
// reader chooses the values, so its edits are meant for all. So is the opening question, which
// claims nothing.
func (r *Run) isMeant(b *Block, ln line.Line, scene string) bool {
	l, named := r.Lesson, listIn(ln, "for")
	written, _ := l.Variant("")
	if slices.Contains(named, r.Variant.ID) {
		written = r.Variant
	}
	tested, _, _ := editConditions(ln)
	for _, c := range b.Says {
		tested = append(tested, c.When...)
	}
	for _, c := range tested {
		name, _ := c.parts()
		named = append(slices.Clip(named), name)
	}
	return l.declaresClock || isOpening(ln) || !slices.ContainsFunc(l.Params, func(p Param) bool {
		now, _ := l.value(p.Name, r.Set)
		then, _ := l.value(p.Name, written.Set)
		return p.compare(now, then) != 0 && !slices.Contains(named, p.Name) &&
			r.SceneUses(scene, p.Name)
	})
}

// WithFacts fills in the facts of a text in one language. w is a world within or after a step.
func (s Say) WithFacts(w *world.World, tl *trace.Timeline, step int, lang string) (string, error) {
	return facts(w, timelinePrefix{tl, step}, s.In(lang), lang)
}
