package stepper

import (
	"slices"
	"strconv"

	"highwater/explain/conversation"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/bare"
	"highwater/viz/parts/stepview"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The player of a bare figure sees each told turn as a stop at which it waits. These stops are one
// beat apart.

// FigureMax is the most turns that a block of steps can have. Up to this number, every row of the
// block's diagram has its words.
const FigureMax = wordedMax

// Count is the number of turns.
func (s *Stepper) Count() int { return len(s.toldTurns) - 1 }

// Stops lists the told turns.
func (s *Stepper) Stops(lang i18n.Lang) (stops []bare.Stop) {
	for i, p := range s.toldTurns {
		stops = append(stops, bare.Stop{ID: "step-" + strconv.Itoa(i), Beat: float32(i),
			Title: markup.Plain(s.wordsOf(p, lang).Headline), Waits: i < len(s.toldTurns)-1})
	}
	return stops
}

// Script returns the words of the told turns in the picture's language. It returns nil while the
// conversation is still being read.
func (s *Stepper) Script(in *view.Input) *stepview.Script {
	if s.scripts[in.Lang] == nil && !s.IsReading() {
		var all []stepview.Said
		for _, p := range s.toldTurns[:min(len(s.toldTurns), wordedMax)] {
			all = append(all, writer{Stepper: s, in: in}.said(p))
		}
		s.scripts[in.Lang] = stepview.NewScript(all)
	}
	return s.scripts[in.Lang]
}

// ShowsList reports whether the reader has opened the diagram.
func (s *Stepper) ShowsList() bool { return s.sheet == stepview.List }

// RestingAt returns a copy at another told turn.
func (s *Stepper) RestingAt(index int) *Stepper {
	other := *s
	other.GoTo(index)
	return &other
}

// Report tells a player how the reader can leave the steps. closes says that there is a figure to
// return to.
func (s *Stepper) Report(closes bool) *bare.Steps {
	r := &bare.Steps{Closes: closes, IsBranch: s.Parent != nil}
	if closes || s.sheet != stepview.NoSheet {
		r.Escape = s.KeyLine("Escape")
	}
	return r
}

// Continue carries the reader's place over from other, which tells the same scene with another
// value of a parameter. A reader at the end of other goes to the end. Any other reader goes to the
// same turn, or to the first told turn whose headline differs, if that comes earlier.
func (s *Stepper) Continue(other *Stepper, lang i18n.Lang) {
	other = other.Root()
	if other.at > 0 && other.isAtEnd() {
		s.GoTo(s.Count())
		return
	}
	s.goWhile(func(*toldTurn) bool {
		return s.at < other.at && (s.at == 0 || s.wordsOf(s.current(), lang).Headline ==
			other.wordsOf(other.toldTurns[s.at], lang).Headline)
	})
}

// addAccount replaces the words of the last told turn with a game's line and its reason, because
// only the last picture shows what they describe. The words stay if the author wrote them, or if
// the verdict differs from the game's line.
func (s *Stepper) addAccount(p *toldTurn, lang i18n.Lang) {
	if !s.tellsGame() || p != s.toldTurns[s.Count()] || p.words.IsAuthors {
		return
	}
	line, because := s.Account(lang)
	verdict := s.steps.Verdict.Line.In(string(lang))
	if because != "" && (verdict == "" || verdict == line) {
		p.words.Headline, p.words.Explanation = line, because
	}
}

func (s *Stepper) tellsGame() bool {
	return s.Account != nil && !s.IsReading() && s.steps.Follow == ""
}

// IsAtFirstStart reports whether the stepper is before its first turn, follows no chosen record,
// and is not in a "What if".
func (s *Stepper) IsAtFirstStart() bool {
	return s.at == 0 && s.Parent == nil && s.steps.Follow == ""
}

// Exchange is the whole conversation, with its folds closed.
func (s *Stepper) Exchange(in *view.Input) *stepview.Exchange {
	whole := *s
	whole.toldTurns = s.toldTurns[:1:1]
	for _, p := range s.toldTurns[1:] {
		for p.outer != nil {
			p = p.outer
		}
		whole.toldTurns = append(whole.toldTurns, p)
	}
	whole.toldTurns = slices.Compact(whole.toldTurns)
	whole.GoTo(whole.Count())
	v := whole.View(in)
	whole.FitForImage(v, in.Lang)
	e := &stepview.Exchange{Rows: v.Rows[1:]}
	if whole.current().Kind == conversation.Result {
		e.Rows, e.Result = v.Rows[1:v.At], whole.wordsOf(whole.current(), in.Lang).Headline
	}
	if fates := s.Root().steps.Fates; fates != nil && s.Head.Run.Lesson.History != nil {
		for _, note := range fates.Differences(in.Lang) {
			e.Caveats = append(e.Caveats, note.Sentences())
		}
	}
	return e
}

// FitForImage removes the links and buttons from the stepper's view, since an image cannot be
// pressed. The headline gets the step's number, because an image has no bar.
func (s *Stepper) FitForImage(v *stepview.View, lang i18n.Lang) {
	for i, p := range s.toldTurns[:s.at+1] {
		v.Rows[i].Label, v.Rows[i].Press = markup.Plain(s.wordsOf(p, lang).Label), ui.Say{}
	}
	if v.Card != nil && v.Sheet != stepview.Fields {
		v.Card.All = nil
	}
	v.Return, v.Unfold, v.Fold = ui.Say{}, ui.Say{}, ui.Say{}
	v.Why, v.WhatIf, v.Follow, v.Pressable = nil, nil, nil, nil
	v.Figure.IsImage, v.Terms, v.Headline = true, nil, v.Position+" · "+v.Headline
}
