package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"highwater/sim/line"
	"highwater/sim/rerun"
	"highwater/sim/trace"
)

const (
	whatIfVerb = "whatif"
	// whatIfsMax is how many branches of one scene its menu has room for.
	whatIfsMax = 3
)

// WhatIf is a branch that an author has written for a scene. It leaves the story at a stop, plays
// its own commands in place of the rest, and ends on the scene's outcome. A run has it only with
// the values that its words were written for.
type WhatIf struct {
	// Line is its number in the file.
	Line int
	// Name is its address in a link, and no other branch of the lesson has it.
	Name string
	// Question is its label in the menu. Opening stands under that at its start, and may be empty.
	Question, Opening Say
	// After is the index of the stop at which it leaves the story.
	After int

	commands []string
	// premise, unless it is empty, takes the place of the scene's note.
	premise Say
}

// OffersGeneralFaults reports whether the steps of its running clock offer the faults that fit
// them. They do unless it declares otherwise.
func (l *Lesson) OffersGeneralFaults() bool { return !l.offersOnlyWritten }

// HasBranches reports whether any of its scenes has a whatif.
func (l *Lesson) HasBranches() bool {
	return slices.ContainsFunc(l.Blocks, func(b Block) bool { return b.Verb == whatIfVerb })
}

// sceneAround lists the blocks of the scene that a block stands in. Those before the first mark
// belong to no scene, unless the file has no mark.
func (l *Lesson) sceneAround(block int) []Block {
	isMark := func(b Block) bool { return b.Verb == "scene" }
	first, end := block, len(l.Blocks)
	for first > 0 && !isMark(l.Blocks[first]) {
		first--
	}
	if next := slices.IndexFunc(l.Blocks[block:], isMark); next >= 0 {
		end = block + next
	}
	if !isMark(l.Blocks[first]) && end < len(l.Blocks) {
		return nil
	}
	return l.Blocks[first:end]
}

// linesIn parses the blocks of some verbs. take reports those that it leaves out.
func (l *Lesson) linesIn(blocks []Block, verbs ...string) (lines []line.Line) {
	for i := range blocks {
		if !slices.Contains(verbs, blocks[i].Verb) {
			continue
		}
		text, fillErr := l.fill(blocks[i].Text, nil)
		ln, parseErr := line.Parse(text)
		if fillErr == nil && parseErr == nil {
			lines = append(lines, ln)
		}
	}
	return lines
}

func (l *Lesson) whatIfNames(blocks []Block) (names []string) {
	for _, ln := range l.linesIn(blocks, whatIfVerb) {
		names = append(names, ln.Value("name"))
	}
	return names
}

// takeWhatIf finds the mistakes of a branch that need no run.
func (l *Lesson) takeWhatIf(block int, ln line.Line) error {
	b, scene := &l.Blocks[block], l.sceneAround(block)
	var stops []string
	hasOutcome := false
	for _, stop := range l.linesIn(scene, "say", "ask") {
		stops = append(stops, stopNames(stop)...)
		hasOutcome = hasOutcome || stop.Verb == "say" && stop.Value("outcome") != ""
	}
	switch name := ln.Value("name"); {
	case l.declaresClock:
		return errors.New("on a running clock the reader makes the history, so it has no whatif")
	case scene == nil:
		return errors.New("a whatif belongs to one scene; move it below that scene's mark")
	case slices.Contains(l.whatIfNames(l.Blocks[:block]), name):
		return fmt.Errorf("duplicate whatif %q", name)
	case slices.Index(l.whatIfNames(scene), name) >= whatIfsMax:
		return fmt.Errorf("a scene takes at most %d whatif lines", whatIfsMax)
	case ln.Value("after") == "" || len(listIn(ln, "do")) == 0:
		return errors.New("whatif needs the stop at which it leaves the story, and its commands, " +
			"as in after=sent do=(kill b1, wait 1m)")
	case !hasOutcome:
		return errors.New("a whatif ends on its scene's outcome; give a say of the scene outcome=")
	case len(b.Answers) > 0:
		return errors.New("only ask takes answers")
	}
	_, textErr := b.oneSay()
	shownIf, ifErr := stopConditions(ln)
	return cmp.Or(textErr, ifErr,
		allAmong([]string{ln.Value("after")}, stops, "after=: this scene has no stop"),
		checkCommands("a whatif", listIn(ln, "do")), l.checkMeantValues(b, ln, shownIf))
}

// checkEditsWhatIf requires that the branch which an edit names is one of its own scene.
func (l *Lesson) checkEditsWhatIf(block int, ln line.Line) error {
	name := ln.Value(whatIfVerb)
	if name == "" {
		return nil
	}
	if listIn(ln, "stop") != nil || listIn(ln, "for") != nil {
		return errors.New("whatif= goes with neither stop= nor for=: a branch has no stops, " +
			"and its own line says for which values it holds")
	}
	if isOpening(ln) {
		return errors.New("a branch opens on its own question, so it takes no kind=start")
	}
	return allAmong([]string{name}, l.whatIfNames(l.sceneAround(block)),
		"whatif=: this scene has no whatif")
}

// WhatIfs lists the branches that a scene offers with the run's values. The error has a line for
// each that cannot be read.
func (r *Run) WhatIfs(scene string) (list []WhatIf, err error) {
	err = r.eachInScene(scene, []string{whatIfVerb}, func(b *Block, ln line.Line) error {
		if !r.isMeant(b, ln, scene) {
			return nil
		}
		after := slices.IndexFunc(r.Stops,
			func(s Stop) bool { return s.Scene.Name == scene && s.Named(ln.Value("after")) })
		if after < 0 || Climax(r.Stops, scene) < 0 {
			return errors.New("with these values, the scene does not reach the stop in after=, " +
				"or its outcome; exclude them with if=")
		}
		texts := b.say(r.Lesson.assuming(r.Set, true))
		question, questionErr := r.Fill(&r.Stops[after], texts.Say)
		opening, openingErr := r.Fill(&r.Stops[after], texts.Because)
		premise, premiseErr := r.withParams(texts.Note)
		if err := cmp.Or(questionErr, openingErr, premiseErr); err != nil {
			return err
		}
		list = append(list, WhatIf{Line: b.At, Name: ln.Value("name"), Question: question,
			Opening: opening, After: after, commands: listIn(ln, "do"), premise: premise})
		return nil
	})
	return list, err
}

// Try plays one of the run's branches. Its ending is the scene's climax, moved to the branch's last
// step, with the outcome that holds there as its only sentence.
func (r *Run) Try(w *WhatIf) (tl *trace.Timeline, ending Stop, err error) {
	left := &r.Stops[w.After]
	p, _, err := rerun.ScriptOf(r.Timeline, left.Step).Branch(left.Step, w.commands)
	if err != nil {
		return nil, Stop{}, fmt.Errorf("do=: %w", err)
	}
	tl, end := p.Timeline(), p.World()
	climax := &r.Stops[Climax(r.Stops, left.Scene.Name)]
	ending = Stop{ID: climax.ID, Step: tl.Len(), Picture: climax.Picture, Scene: climax.Scene,
		Premise: cmp.Or(w.premise, climax.Premise),
		Outcome: climax.Outcome,
		outcome: outcome{name: climax.Outcome, since: min(climax.outcome.since, left.Step),
			cases: slices.Clone(climax.outcome.cases)}}
	ending.Picture.Note = Say{} // it was written for the story's own ending
	for i := range ending.outcome.cases {
		c := &ending.outcome.cases[i]
		if err := c.bind(end, timelinePrefix{tl, tl.Len()}, outcomeLengthMax); err != nil {
			return nil, Stop{}, fmt.Errorf("outcome %s: %w", ending.Outcome, err)
		}
	}
	ending.Line = Say{RU: ending.OutcomeAt(end, tl, tl.Len(), "ru").Text,
		EN: ending.OutcomeAt(end, tl, tl.Len(), "en").Text}
	if ending.Line == (Say{}) {
		return nil, Stop{}, fmt.Errorf("no block of outcome %s holds at the end of this whatif; "+
			"add one, or wait longer in do=", ending.Outcome)
	}
	return tl, ending, nil
}
