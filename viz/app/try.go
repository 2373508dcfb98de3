package app

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/line"
	"highwater/viz/app/links"
	"highwater/viz/app/player"
	"highwater/viz/app/try"
	"highwater/viz/bare"
)

// TryOffersLine makes a figure report its panel "Try it yourself", and TryCloseLine ends a try.
const TryOffersLine, TryCloseLine = "again offers", "again"

// trying is the state of "Try it yourself" in a bare figure. While a try is shown, the playhead is
// in its run, so the figure plays, seeks and steps through it like any other.
type trying struct {
	// isOffered says that a player has opened the panel, so that reports have its contents.
	isOffered bool
	// scenes has one for each run of the control's values that has been needed.
	scenes map[*player.Run]*try.Scene

	// shown is nil while the figure has its scene as told. told is the playhead to return to.
	shown *try.Try
	told  player.Playhead
	// branch names the written one that is shown, or is empty.
	branch string
	// searches are the rest of those for what would have to differ too.
	searches []func() bool
}

// CanBeTried reports whether a bare figure has a scene, and is neither its steps nor its task.
func (s *Session) CanBeTried() bool {
	return s.steps == nil && len(s.goals()) == 0 && s.sceneToTry(s.toldRun()) != nil
}

// Tried is the try on display, or nil.
func (s *Session) Tried() *try.Try { return s.trying.shown }

// toldRun is the scene as told, also while a try is shown.
func (s *snapshot) toldRun() *player.Run {
	if s.trying.shown != nil {
		return s.trying.told.Run
	}
	return s.run()
}

// sceneToTry is nil if the run has none.
func (s *Session) sceneToTry(r *player.Run) *try.Scene {
	known := s.trying.scenes[r]
	if known == nil || known.Lang != s.lang {
		if s.trying.scenes == nil || len(s.trying.scenes) >= scenesMax {
			s.trying.scenes = map[*player.Run]*try.Scene{}
		}
		known = try.NewScene(try.Speaker{Texts: s.texts, Lang: s.lang, Words: s.words,
			Refuse: s.refuse}, r, s.figure)
		s.trying.scenes[r] = known
	}
	return known
}

// otherScenes are those with each other value of the control, from the author's own on.
func (s *Session) otherScenes() (others []try.Other) {
	r := s.toldRun()
	p := s.figure.Controlled(r.Lesson)
	if p == nil {
		return nil
	}
	for _, other := range s.figure.RunsOf(s.library, r, p) {
		value, scene := other.ValueOf(p.Name, p.Default), s.sceneToTry(other)
		if other == r || scene == nil {
			continue
		}
		at := len(others)
		if value == s.figure.ControlValue {
			at = 0
		}
		others = slices.Insert(others, at, try.Other{Scene: scene, Name: s.say("try.value",
			"control", s.renamed(p.Title), "value", s.valueLabel(p, value))})
	}
	return others
}

// suggestion is a written branch, in the first scene that has it.
type suggestion struct {
	lesson.WhatIf
	try.Other // without a Name for the figure's present value
}

func (s *Session) suggestions(scene *try.Scene) (list []suggestion) {
	if !scene.Run.Lesson.HasBranches() {
		return nil
	}
	for _, other := range slices.Concat([]try.Other{{Scene: scene}}, s.otherScenes()) {
		for _, w := range other.Scene.Branches() {
			isSame := func(x suggestion) bool { return x.WhatIf.Name == w.Name }
			if !slices.ContainsFunc(list, isSame) {
				list = append(list, suggestion{WhatIf: w, Other: other})
			}
		}
	}
	return list
}

func writtenLine(name string) string { return "again whatif=" + name }

// tryReport is nil until a player asks for the panel.
func (s *Session) tryReport() *bare.Try {
	if !s.trying.isOffered && s.trying.shown == nil {
		return nil
	}
	scene := s.sceneToTry(s.toldRun())
	if scene == nil {
		return nil
	}
	report := &bare.Try{Settings: scene.Settings()}
	for _, w := range s.suggestions(scene) {
		label := w.Question.In(string(s.lang))
		if w.Other.Name != "" {
			label += " (" + w.Other.Name + ")"
		}
		report.Suggestions = append(report.Suggestions,
			bare.Change{Label: label, Line: writtenLine(w.WhatIf.Name)})
	}
	if s.trying.shown != nil {
		report.Result = new(s.trying.shown.Result)
	} else {
		report.Faults = scene.Faults(s.playhead.Told())
	}
	return report
}

// tryInFigure performs again in a scene.
func (s *Session) tryInFigure(l line.Line) error {
	text, branch := "", l.Value("whatif")
	if do, isGiven := l.Get("do"); isGiven {
		text = do.Typed()
	}
	inner, err := line.Parse("again " + text)
	if err == nil && len(inner.Args) == 1 && inner.Args[0].List { // such as linger.ms=(1 s)
		text = inner.Args[0].Key + "=" + inner.Args[0].Typed()
	}
	changes := slices.DeleteFunc(slices.Clone(l.Args),
		func(a line.Arg) bool { return a.Key == "at" })
	_, stops := l.Get("stop")
	switch settings := l.Extra(); {
	case len(changes) > 1:
		return s.refuse("error.one-setting")
	case stops:
		s.trying.searches = nil
		return nil
	case len(settings) == 1:
		text = settings[0].Key + "=" + settings[0].Typed()
	case len(l.Args) == 0:
		s.leaveTry()
		return nil
	}
	scene := s.sceneToTry(s.toldRun())
	if scene == nil {
		return s.refuse("try.no-scene")
	}
	s.trying.isOffered = true
	if _, onlyOffers := l.Get("offers"); onlyOffers {
		return nil
	}
	if branch != "" {
		return s.tryBranch(scene, branch)
	}
	return s.tryText(scene, text, l.Value("at"))
}

// toldPlayhead is where the reader has left the scene as told, at rest.
func (s *Session) toldPlayhead() player.Playhead {
	told := s.playhead
	if s.trying.shown != nil {
		told = s.trying.told
	}
	told.Settle()
	told.Pause()
	return told
}

// tryText tries a setting, or a fault at a place, which is empty for the moment on display.
func (s *Session) tryText(scene *try.Scene, text, place string) error {
	told := s.toldPlayhead()
	if place != "" && !told.GoToPlace(place) {
		return s.unknownStop(place)
	}
	t, err := scene.With(text, told.Told())
	if err != nil {
		return err
	}
	t.Result.Line = try.Line(t.Text)
	if t.IsFault {
		told.Rest(told.Run.Plan.Beat(told.Told()))
		t.Result.Line += " at=" + told.Place()
	}
	s.showTry(t, told, "")
	if t.Result.IsSame {
		s.trying.searches = t.Searches(s.otherScenes())
	}
	return nil
}

func (s *Session) tryBranch(scene *try.Scene, name string) error {
	for _, w := range s.suggestions(scene) {
		if w.WhatIf.Name != name {
			continue
		}
		t, err := w.Scene.Written(&w.WhatIf)
		if err != nil {
			return err
		}
		if w.Other.Name != "" {
			t.Result.Notes = []string{s.say("try.other-value", "other", w.Other.Name)}
		}
		t.Result.Line = writtenLine(name)
		s.showTry(t, s.toldPlayhead(), name)
		return nil
	}
	return s.refuse("whatif.unknown", "name", links.Short(name))
}

// showTry plays a try from the first moment that its change can affect.
func (s *Session) showTry(t *try.Try, told player.Playhead, branch string) {
	s.trying.shown, s.trying.told, s.trying.branch, s.trying.searches = t, told, branch, nil
	text := s.sandbox.lines.Text(t.Run, plain(s.title()+". "+t.Title), t.Run.Timeline.Len())
	if history, err := lesson.LoadHistory(links.HistoryKey, []byte(text)); err == nil {
		t.Result.Sandbox = link.To(lesson.LinesID).With(links.HistoryKey,
			history.History.Link).String()
	}
	s.playhead.Run = t.Run
	s.playhead.Rest(t.Start)
	if s.display.reduced() {
		s.playhead.Rest(t.Run.Plan.Total)
	}
	s.playhead.PlayOn()
	s.playhead.RestToRead()
}

// switchLang words a try anew, since its run has its words.
func (s *Session) switchLang(l line.Line) error {
	s.setLang(l.Value("lang"))
	if s.trying.shown == nil {
		return nil
	}
	again, err := line.Parse(s.trying.shown.Result.Line)
	if err != nil {
		return err
	}
	s.leaveTry()
	return s.tryInFigure(again)
}

// leaveTry brings the scene back as its reader has left it.
func (s *Session) leaveTry() {
	if s.trying.shown == nil {
		return
	}
	s.leaveSteps()
	s.trying.told.Reduced, s.trying.told.Speed = s.playhead.Reduced, s.playhead.Speed
	s.playhead = s.trying.told
	s.trying.shown, s.trying.searches = nil, nil
}

// studyTry is Study for what would have to differ too.
func (s *Session) studyTry(pieces int) bool {
	for ; pieces > 0 && len(s.trying.searches) > 0; pieces-- {
		hasFound := s.trying.searches[0]()
		s.trying.searches = s.trying.searches[1:]
		if hasFound {
			s.trying.searches = nil
			s.moved()
		}
	}
	return len(s.trying.searches) > 0
}

// tryLink is that of the scene as told, with the change. A fault happens at its moment.
func (s *snapshot) tryLink() link.Link {
	told := *s
	told.playhead = s.trying.told
	l := told.linkIn(told.run(), told.playhead.Place(), nil)
	if s.trying.branch != "" {
		return l.With("whatif", s.trying.branch)
	}
	return l.With("again", s.trying.shown.Text)
}

// openLinkedTry shows the end of a link's try. A link to a branch's step opens that instead.
func (s *Session) openLinkedTry(keys link.Link, invalid func(key string), report links.Report) {
	key, command := "again", line.Line{Verb: "again",
		Args: []line.Arg{{Key: "do", Vals: []string{lesson.WithoutSecrets(keys.Get("again"))}}}}
	if name := keys.Get("whatif"); name != "" && keys.Get("steps") == "" {
		key, command.Args[0] = "whatif", line.Arg{Key: "whatif", Vals: []string{name}}
	}
	if strings.TrimSpace(keys.Get(key)) == "" {
		return
	}
	if err := s.tryInFigure(command); err != nil {
		invalid(key)
		report("link.cause", "text", s.words(err))
		return
	}
	s.playhead.Rest(s.run().Plan.Total)
}

// CheckTries returns an error if a bare figure's scene offers a setting that cannot be tried.
func (s *Session) CheckTries() error {
	if scene := s.sceneToTry(s.toldRun()); scene != nil {
		return scene.Check()
	}
	return nil
}
