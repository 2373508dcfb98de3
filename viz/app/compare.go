package app

import (
	"strings"

	"highwater/book/lesson"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
	"highwater/viz/stage/layers"
	"highwater/viz/view"
)

// compare shows another variant beside this one, or puts it away.
func (s *Session) compare(id string) error {
	r := s.run()
	if other := s.comparison.Beside(); other != nil && (id == "" || id == other.Variant) {
		s.comparison.Close(&s.playhead, player.Variants)
		return nil
	}
	for _, v := range listedVariants(r.Lesson) {
		if id == "" && v.ID != r.Variant {
			id = v.ID
		}
	}
	if id == "" || id == r.Variant {
		return s.refuse("error.nothing-to-compare")
	}
	if _, ok := r.Lesson.Variant(id); !ok {
		return s.setVariant(id)
	}
	other, err := s.figure.OtherVariant(s.library, r, id)
	if err == nil {
		s.comparison.OpenVariant(&s.playhead, other)
	}
	return err
}

// compared is the kind of comparison on screen.
func (s *snapshot) compared() player.ComparisonKind { return s.comparison.Kind(&s.playhead) }

// replaying reports whether the history is on screen beside a run with another setting.
func (s *snapshot) replaying() bool { return s.compared() == player.Replayed }

// sideNames are the headings of the two runs on screen.
func (s *snapshot) sideNames() (own, other string) {
	switch s.compared() {
	case player.Cure:
		return s.cureNames(s.run().Stops[s.playhead.CureStop()].Cure)
	case player.Replayed:
		return s.replayNames()
	}
	return s.variantName(s.run()), s.variantName(s.comparison.Beside())
}

// addTwin gives a running cluster's picture that of the second run. Both are drawn as they would be
// alone, and the second also marks the records that a change has saved.
func (s *snapshot) addTwin(in *view.Input, other *player.Run, beat float32) {
	second := s.at(other, beat)
	twin := second.input(other, beat, shot{size: draw.P(in.W, in.H)})
	second.addScene(twin)
	in.Twin = twin
	in.Name, twin.Name = s.sideNames()
	if !s.replaying() {
		return
	}
	kind, records := s.comparison.Replay().Saved(s.replayWorlds())
	if records == nil {
		return
	}
	label := s.say("damage.intact." + kind)
	if twin.Machine != nil { // its line names the first
		twin.Machine.Saved = machine.Saved{Label: label, Records: records[:1]}
	} else if flow, isFlow := twin.Screen.(layers.Flow); isFlow {
		flow.Saved = machine.Saved{Label: label, Records: records}
		twin.Screen = flow
	}
}

// addComparison gives the sandbox the words of two runs, and the way back to one.
func (s *snapshot) addComparison(sandbox *Sandbox) {
	sandbox.Bar = []Control{*s.closeControl()}
	if !s.replaying() || s.menu.problem != "" {
		return
	}
	verdict := s.replayVerdict()
	sandbox.Verdict, sandbox.Text, sandbox.News = verdict.Headline, verdict.Text, verdict.News
	if s.comparison.Hidden {
		sandbox.Offers = []Control{{ID: "reveal", Label: s.say("again.reveal"),
			Line: "guess reveal"}}
	}
}

// besideChoice offers to see two variants at once, if there are two.
func (s *Session) besideChoice() *Choice {
	if len(listedVariants(s.run().Lesson)) < 2 {
		return nil
	}
	return &Choice{ID: "beside", Label: s.say("ui.compare"), Line: "compare",
		On: s.comparison.Beside() != nil}
}

// toggleCure opens or closes the comparison of a stop with cure=.
func (s *Session) toggleCure() error {
	s.playhead.Settle()
	stop := s.playhead.CureStop()
	if stop < 0 {
		return s.refuse("error.no-cure")
	}
	if s.compared() == player.Cure {
		s.comparison.Close(&s.playhead, player.Cure)
		return nil
	}
	cure := s.run().Stops[stop].Cure
	withCure, err := s.library.Play(s.run().Lesson, cure.Variant, cure.Set)
	if err != nil {
		return err
	}
	if !s.comparison.OpenCure(&s.playhead, withCure) {
		return s.refuse("error.no-cure")
	}
	s.announce("follow.said", "text", plain(s.caption()))
	return nil
}

// cureCaption says what differs between the two outcomes; it is empty unless they are on screen.
func (s *snapshot) cureCaption() string {
	if s.compared() != player.Cure {
		return ""
	}
	return s.comparison.CuredStop().Say.In(string(s.lang))
}

// cureControl is the button of a stop with a cure, or nil.
func (s *snapshot) cureControl() *Control {
	i := s.playhead.CureStop()
	if i < 0 {
		return nil
	}
	if s.compared() == player.Cure {
		return &Control{ID: "cure", Label: s.say("ui.cure-close"), Line: "cure", On: true}
	}
	_, after := s.cureNames(s.run().Stops[i].Cure)
	return &Control{ID: "cure", Label: s.say("ui.cure", "change", after), Line: "cure"}
}

// cureNames names the current run and the cured one by what differs: the variant or the parameters.
func (s *snapshot) cureNames(cure *lesson.Cure) (before, after string) {
	const phraseWords = 4 // a label this long speaks for itself
	r, lang := s.run(), string(s.lang)
	cured := &player.Run{Lesson: r.Lesson, Variant: cure.Variant, Settings: cure.Set}
	var names [2][]string
	for _, p := range r.Lesson.Params {
		values := [2]string{r.ValueOf(p.Name, p.Default), cured.ValueOf(p.Name, p.Default)}
		if values[0] == values[1] {
			continue
		}
		title := p.Title.In(lang) + ": "
		if strings.HasSuffix(title, "`: ") { // a config
			title = p.Title.In(lang) + " = "
		}
		for side, value := range values {
			label := s.valueLabel(&p, value)
			if len(strings.Fields(label)) < phraseWords {
				label = title + label
			}
			names[side] = append(names[side], plain(label))
		}
	}
	if cure.Variant != r.Variant {
		return plain(s.variantName(r)), plain(s.variantName(cured))
	}
	return strings.Join(names[0], ", "), strings.Join(names[1], ", ")
}
