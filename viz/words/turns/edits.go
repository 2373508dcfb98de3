package turns

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/decision"
	"highwater/explain/conversation"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/app/player"
)

// stepVerbs are the blocks with which a lesson shapes its steps.
var stepVerbs = []string{"tell", "fold", "whatif"}

// askEdits takes a scene's or a game's tell and fold. A general "What if" has other stops and other
// facts, so it keeps only the folds that need neither. A written one, if not nil, has its own.
func (c *Told) askEdits(scene string, written *lesson.WhatIf) {
	played := c.run.Home().Played
	if played == nil {
		return
	}
	edits, _ := played.Edits(scene) // CheckEdits reports its error
	c.edits = map[*conversation.Edit]lesson.Edit{}
	branch := ""
	if written != nil {
		branch = written.Name
	}
	for _, e := range edits {
		if e.Saves != nil && !slices.Contains(e.Saves, c.verdict.Saved) {
			continue
		}
		hasWords := e.Headline != (lesson.Say{})
		if e.WhatIf != branch {
			continue
		}
		if slices.Contains(e.Kinds, string(conversation.Opening)) {
			c.openings = append(c.openings, e)
			continue
		}
		if c.Question.Branch != nil && (!e.Folds || hasWords || e.Stops != nil) {
			continue
		}
		own := &conversation.Edit{Folds: e.Folds, Kinds: e.Kinds, Stops: e.Stops, Record: e.Record,
			Node: e.Node, Nth: e.Nth, Test: decision.Rule(e.Test), HasWords: hasWords,
			OnlyWords: c.run.Live() && hasText(&e)}
		own.Holds = func(t *conversation.Turn) bool {
			holds, _ := e.HoldsIn(t.World, c.run.Timeline, t.Address.Step) // CheckEdits reports it
			return holds
		}
		c.Question.Edits, c.edits[own] = append(c.Question.Edits, own), e
	}
}

func hasText(e *lesson.Edit) bool {
	return cmp.Or(e.Headline, e.Explanation, e.Label) != lesson.Say{}
}

// reword puts the author's texts in place of a turn's own. It changes nothing if a fact is missing.
func (c *Told) reword(t *conversation.Turn, w *Words) error {
	e := c.edits[t.Edit]
	isLegOfTwo := t.Leg != conversation.Whole && t.Left != (conversation.Address{})
	isOtherLeg := isLegOfTwo && !isToldOnArrival(t) ||
		t.Arrival != nil && isToldOnArrival(t.Arrival)
	if t.Edit == nil || e.Folds && t.Kind != conversation.Fold || isOtherLeg {
		return nil
	}
	var errs []error
	fill := func(text lesson.Say) string {
		filled, err := fillIn(text.In(string(c.Lang)), c.stepFacts(t), c.factsAfter(t))
		errs = append(errs, err)
		return filled
	}
	headline, explanation, label := fill(e.Headline), fill(e.Explanation), fill(e.Label)
	if err := cmp.Or(errs...); err != nil {
		return err
	}
	if headline != "" && (t.Kind == conversation.Fold || w.Label+"." == w.Headline) {
		w.Label = strings.TrimSuffix(headline, ".")
	}
	if headline+explanation != "" {
		if c.run.Live() && c.hasExplained(t, e.Explanation) {
			explanation = ""
		}
		w.Explanation, w.Reached, w.IsAuthors = explanation, "", true
		if c.run.Lesson.Differs != "" { // the notice over the picture names the system
			w.Origin = ""
		}
	}
	w.Headline, w.Label = cmp.Or(headline, w.Headline), cmp.Or(label, w.Label)
	return nil
}

// hasExplained reports whether an earlier press has had an explanation that depends on no fact. In
// a game, one tell may word any number of presses.
func (c *Told) hasExplained(t *conversation.Turn, text lesson.Say) bool {
	return !strings.Contains(text.In(string(c.Lang)), "{") &&
		slices.ContainsFunc(c.Turns, func(o *conversation.Turn) bool {
			return o.Address.Compare(t.Address) < 0 && o.Arrival != t &&
				c.edits[o.Edit].Explanation == text
		})
}

func isToldOnArrival(t *conversation.Turn) bool {
	return t.Wire.Answer || t.Name == conversation.Lost || t.Name == conversation.Announce ||
		t.Name == conversation.AnnounceLate
}

// CheckEdits returns an error with its line for each tell or fold that is meant for a run and does
// nothing there, and for each written branch that cannot be played. What a game's edits match
// depends on its reader, so only their names are checked.
func CheckEdits(texts *i18n.Texts, played *lesson.Run) error {
	if !slices.ContainsFunc(played.Lesson.Blocks,
		func(b lesson.Block) bool { return slices.Contains(stepVerbs, b.Verb) }) {
		return nil
	}
	r, faults, isUsed := player.RunOf(played), map[int]error{}, map[int]bool{}
	scenes := r.SceneNames()
	if len(scenes) == 0 {
		scenes = []string{""}
	}
	for _, scene := range scenes {
		edits, err := played.Edits(scene)
		whatIfs, whatIfsErr := played.WhatIfs(scene)
		err = errors.Join(err, whatIfsErr)
		if err != nil {
			return err
		}
		for _, e := range edits {
			faults[e.Line] = cmp.Or(faults[e.Line], checkNames(e, played), checkFacts(e, r))
		}
		if len(edits) > 0 && !r.Live() {
			for _, steps := range editedRanges(r, scene) {
				Tell(texts, i18n.EN, r, steps, nil).checkEdits(faults, isUsed)
			}
		}
		if len(whatIfs) > 0 {
			Tell(texts, i18n.EN, r, SceneRange(r, scene), nil).checkWhatIfs(whatIfs, faults, isUsed)
		}
	}
	var errs []error
	for _, b := range played.Lesson.Blocks {
		err := faults[b.At]
		if used, isMeant := isUsed[b.At]; isMeant && !used {
			err = cmp.Or(err, fmt.Errorf("%s matches no turn; highwater run -steps lists them",
				b.Verb))
		}
		if err != nil {
			errs = append(errs, &lesson.Error{File: played.Lesson.Name, Line: b.At, Err: err})
		}
	}
	return errors.Join(errs...)
}

// editedRanges are a scene's story, and that story up to each later stop with a cure, at which a
// figure may end too.
func editedRanges(r *player.Run, scene string) []Range {
	story := SceneRange(r, scene)
	ranges := []Range{story}
	for _, stop := range r.StopsOf(scene) {
		if r.Stops[stop].Cure != nil && r.Steps[stop] > story.Last {
			ranges = append(ranges, Range{First: story.First, Last: r.Steps[stop]})
		}
	}
	return ranges
}

// checkEdits notes by line which edits have matched, and whose facts cannot be filled in.
func (c *Told) checkEdits(faults map[int]error, isUsed map[int]bool) {
	for _, own := range c.Question.Edits {
		if e := c.edits[own]; e.IsMeant {
			isUsed[e.Line] = isUsed[e.Line] || own.Matched > 0
		}
	}
	for _, c.Lang = range []i18n.Lang{i18n.EN, i18n.RU} {
		for _, e := range c.openings {
			_, err := c.questionOf(e)
			faults[e.Line] = cmp.Or(faults[e.Line], err)
		}
		for _, t := range c.Turns {
			at := c.edits[t.Edit].Line
			faults[at] = cmp.Or(faults[at], c.reword(t, &Words{}))
		}
	}
}

// checkWhatIfs is checkEdits for the written branches of a scene's story.
func (c *Told) checkWhatIfs(all []lesson.WhatIf, faults map[int]error, isUsed map[int]bool) {
	for i := range all {
		w := &all[i]
		branch, err := c.tellWritten(w)
		switch {
		case err != nil:
			faults[w.Line] = err
		case c.WhatIf(w.Name) == nil:
			faults[w.Line] = errors.New("after=: that stop lies outside the scene's steps")
		default:
			branch.checkEdits(faults, isUsed)
		}
	}
}

func checkNames(e lesson.Edit, played *lesson.Run) error {
	known := conversation.KindNames()
	for _, kind := range e.Kinds {
		if name, _, _ := strings.Cut(kind, "/"); !slices.Contains(known, name) {
			advice := "highwater run -steps prints the kinds"
			if near := line.Nearest(name, known); near != "" {
				advice = "did you mean " + near + "?"
			}
			return fmt.Errorf("kind=: no turn is called %.40q; %s", name, advice)
		}
	}
	for _, name := range e.Stops {
		if !slices.ContainsFunc(played.Stops, func(s lesson.Stop) bool { return s.Named(name) }) {
			return fmt.Errorf("stop=: the lesson has no stop %.40q", name)
		}
	}
	return nil
}

// picker is the arguments of a tell or a fold that match a turn.
func picker(t *conversation.Turn) string {
	text := strings.TrimSuffix("kind="+string(t.Name)+"/"+t.Detail(), "/")
	if nodes := t.Nodes(); nodes != nil {
		text += " node=" + nodes[0]
	}
	return text
}

// pickers names a press for an author, after the kinds that are folded before it.
func (c *Told) pickers(t *conversation.Turn) (folded []string, own string) {
	in := func(t *conversation.Turn) string {
		if stop := c.Question.Scene.StopOf(t); stop != "" {
			return " stop=" + stop
		}
		return ""
	}
	var stops []string
	kinds := map[string][]string{}
	for _, inner := range t.Folded {
		stop, kind := in(inner), string(inner.Name)
		if inner.CanBeEdited() && inner.Left == (conversation.Address{}) &&
			!slices.Contains(kinds[stop], kind) {
			stops, kinds[stop] = append(stops, stop), append(kinds[stop], kind)
		}
	}
	for _, stop := range slices.Compact(stops) {
		folded = append(folded, "[folded kind=("+strings.Join(kinds[stop], ", ")+")"+stop+"]")
	}
	t = cmp.Or(t.Arrival, t)
	if t.CanBeEdited() || t.Kind == conversation.Result {
		own = "[" + picker(t) + in(t) + "]"
	}
	for _, test := range t.Tests() {
		own += " [test=" + test + "]"
	}
	return folded, own
}
