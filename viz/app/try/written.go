package try

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/bare"
	"highwater/viz/words/turns"
)

// Branches lists those that the scene's author has written for this run, within the range.
func (s *Scene) Branches() []lesson.WhatIf {
	all, _ := s.Run.Played.WhatIfs(s.declared().Name) // turns.CheckEdits reports its error
	return slices.DeleteFunc(all, func(w lesson.WhatIf) bool {
		step := s.Run.Steps[w.After]
		return step < s.Run.Steps[s.stops[0]] || step > s.steps.Last
	})
}

// Written plays one of them. Its cards have the scene's outcomes, and its verdict its last words,
// since all of those were written for it.
func (s *Scene) Written(w *lesson.WhatIf) (*Try, error) {
	tl, ending, err := s.Run.Played.Try(w)
	if err != nil {
		return nil, err
	}
	// The range ends with this stop, whichever of the scene's has the outcome.
	ending.ID, ending.Aliases = s.Run.Stops[s.lastStop()].ID, s.Run.Stops[s.lastStop()].Aliases
	stops := slices.Clone(s.Run.Stops[:w.After+1])
	if w.After == s.lastStop() {
		stops[w.After].ID, stops[w.After].Aliases = scriptEndStop, nil
	}
	for i := range stops {
		stops[i].Premise = ending.Premise
	}
	head := player.NewPlayhead(&player.Figure{})
	head.Run = s.Run
	head.ForkToEnding(tl, w.After, ending)
	steps := turns.Range{First: s.Run.Steps[w.After] + 1, Last: tl.Len(), Written: w}
	told := turns.Tell(s.Texts, s.Lang, head.Run, steps, nil)
	last := told.Words(told.Turns[len(told.Turns)-1])

	question := w.Question.In(string(s.Lang))
	result := ending.OutcomeAt(tl.World(tl.Len()), tl, tl.Len(), string(s.Lang))
	stops[w.After].Line = lesson.Say{RU: question, EN: question}
	t := &Try{Run: s.Run.Tried(tl, append(stops, ending), result.Tone == subject.Good),
		Steps: steps, Title: question, scene: s}
	t.Start = t.Run.StopBeat(w.After)
	climax := lesson.Climax(s.Run.Stops, s.declared().Name)
	t.Result = bare.TryResult{Verdict: strings.TrimSpace(last.Headline + " " + last.Explanation),
		Cards: [2]bare.TryCard{
			cardOf(s.say("try.as-told"), s.Run.OutcomeAt(s.Run.StopBeat(climax), s.Lang)),
			cardOf(question, result)},
		Parting: bare.Change{Line: "steps to=1",
			Label: s.say("try.parting-written", "step", told.Words(told.Turns[0]).Headline)}}
	return t, nil
}

func cardOf(heading string, o subject.Outcome) bare.TryCard {
	card := bare.TryCard{Heading: heading, Sentences: []string{"*" + o.Text + "*"}}
	if o.Note != "" {
		card.Sentences = append(card.Sentences, o.Note)
	}
	if o.Tone != subject.Good {
		card.Tone = string(o.Tone)
	}
	return card
}
