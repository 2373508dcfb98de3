package article

import (
	"net/url"
	"slices"

	"highwater/book/lesson"
	"highwater/text/markup"
	"highwater/viz/app"
)

// WhatIf is the written branch whose question stands under a finished figure. It is known before
// the figure runs, so that a page can keep its room and offer it without the simulator.
type WhatIf struct {
	// Name is that of the lesson's whatif, and Question is plain text.
	Name, Question string
	// Choices are the commands of the control's values with which the branch has that question.
	// The first stands in for any other value. A figure without a control has none.
	Choices []string
}

// attribute is the form in which web/embed/what-if.js reads it.
func (w *WhatIf) attribute() string {
	if w == nil {
		return ""
	}
	return url.Values{"name": {w.Name}, "question": {w.Question}, "with": w.Choices}.Encode()
}

// findWhatIf takes the first branch that the block's own value has, or else that of the first
// value with any. The session is at the figure's link, and is left there.
func (f *Figure) findWhatIf(s *app.Session) error {
	f.whatIf = nil
	isBranch := func(b lesson.Block) bool { return b.Verb == "whatif" }
	if !slices.ContainsFunc(f.played.Blocks, isBranch) || f.IsStepped() || f.task != nil {
		return nil
	}
	if branches := f.branchesIn(s); len(branches) > 0 {
		f.whatIf = &branches[0]
	}
	control := s.FigureReport().Control
	if control == nil {
		return nil
	}
	if f.whatIf != nil {
		f.whatIf.Choices = []string{control.Choice}
	}
	for _, position := range control.Positions {
		if position.Line == control.Choice || s.Do(position.Line) != nil {
			continue // the recording reports a value that cannot be played
		}
		for _, w := range f.branchesIn(s) {
			if f.whatIf == nil {
				f.whatIf = &w
			}
			if w.Name == f.whatIf.Name && w.Question == f.whatIf.Question {
				f.whatIf.Choices = append(f.whatIf.Choices, position.Line)
			}
		}
	}
	return f.open(s)
}

// branchesIn lists those that the steps offer at the figure's end, with the session's value.
func (f *Figure) branchesIn(s *app.Session) (list []WhatIf) {
	run, report := s.History(), s.FigureReport()
	stops := report.StopIDs()
	if len(stops) == 0 || report.Offer.HasNoSteps {
		return nil
	}
	isLast := func(stop lesson.Stop) bool { return stop.ID == stops[len(stops)-1] }
	scene := run.Stops[slices.IndexFunc(run.Stops, isLast)].Scene.Name
	branches, _ := run.WhatIfs(scene) // app.CheckEdits reports its error
	for _, w := range branches {
		if slices.Contains(stops, run.Stops[w.After].ID) {
			list = append(list, WhatIf{Name: w.Name, Question: markup.Plain(w.Question.In(f.lang))})
		}
	}
	return list
}

// lastCueOf is nil for a figure without cues.
func (d *Document) lastCueOf(figure int) *Cue {
	for _, c := range slices.Backward(d.cues) {
		if c.Figure == figure {
			return new(c.Cue)
		}
	}
	return nil
}
