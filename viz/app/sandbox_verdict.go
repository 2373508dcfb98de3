package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/repair"
	"highwater/viz/app/replay"
	"highwater/viz/app/stepper"
	"highwater/viz/parts/fateview"
	"highwater/viz/parts/incidentview"
	"highwater/viz/parts/stepview"
	"highwater/viz/view"
	"highwater/viz/words/answer"
)

// Sandbox is what stands around the picture in free play, so that the site and the window show
// the same. Its texts may have `code` spans.
type Sandbox struct {
	// Verdict names the harm at the moment on display. It is empty while there is none.
	Verdict string `json:"verdict"`
	// Text is its cause, or else what has happened last.
	Text string `json:"text"`
	// News is what has happened since a verdict's harm, or what is due next.
	News string `json:"news"`
	// Tone is that of the verdict: "bad", "warn" or empty.
	Tone string `json:"tone"`
	// Offers are at most five. That of a repair has its commands in Short.
	Offers []Control `json:"offers"`
	// Tools stand under the lines, and Bar at the right of the time bar. Both have Undo, for a
	// phone, on which the lines are folded.
	Tools []Control `json:"tools"`
	Bar   []Control `json:"bar"`
	// Buttons are those in the picture, for the keyboard and for screen readers.
	Buttons []Control `json:"buttons"`
	// Scenarios follow the examples of Status.History in one list.
	Scenarios []Control `json:"scenarios"`
}

// sandboxStatus is nil unless a run or a history is in the sandbox.
func (s *snapshot) sandboxStatus() *Sandbox {
	isStepped := s.run().Lesson.History != nil && s.runsHistories()
	if s.figure.IsBare() || !s.onSandbox() && !isStepped {
		return nil
	}
	none := []Control{}
	sandbox := &Sandbox{Offers: none, Tools: none, Bar: none, Buttons: none,
		Scenarios: s.listedScenarios()}
	if s.steps != nil || !s.onSandbox() {
		return sandbox
	}
	undo := Control{ID: "undo", Label: s.say("page.undo"), Line: "undo", Keys: keyOf("undo"),
		Off: s.run().Before == nil}
	sandbox.Tools = []Control{s.menuButton("add", s.say("menu.add"), "add"),
		s.menuButton("actions", s.say("side.verbs"), ""), undo}
	sandbox.Bar = []Control{undo, s.waitButton(), s.stepsControl()}
	if stage := s.flowStage(); stage != nil && s.offersButtons() {
		for _, press := range stage.Buttons(s.playhead.World(), s.say, false) {
			sandbox.Buttons = append(sandbox.Buttons,
				Control{ID: press.Line, Label: press.Name, Line: press.Line})
		}
	}
	s.addCard(sandbox)
	return sandbox
}

// addCard gives the sandbox the words under its picture, and their offers.
func (s *snapshot) addCard(sandbox *Sandbox) {
	s.addVerdict(sandbox)
	s.addAnswer(sandbox)
	s.addTimeNews(sandbox)
	s.addPremise(sandbox)
	if rejected := s.account().rejected; !strings.Contains(sandbox.Text+sandbox.News, rejected) {
		sandbox.News = strings.TrimSpace(rejected + " " + sandbox.News)
	}
	sandbox.News = strings.TrimSpace(s.account().drillSummary + " " + sandbox.News)
}

// addPremise keeps the description of an open challenge or drill in view, until a verdict needs the
// room.
func (s *snapshot) addPremise(sandbox *Sandbox) {
	premise := s.run().Home().Stops[0].Say.In(string(s.lang))
	isDrilling := s.drill() != nil && !s.reader.drill.formShown && s.account().drillSummary == ""
	isOpen := len(s.goals()) > 0 && !s.solved() || isDrilling
	if !isOpen || sandbox.Verdict != "" || strings.Contains(sandbox.Text, premise) {
		return
	}
	premise = s.say("sandbox.at-start", "text", premise) // a press may have changed that
	if sandbox.News != "" {                              // a headline has no full stop
		premise = strings.TrimSuffix(sandbox.News, ".") + ". " + premise
	}
	sandbox.News = premise
}

// addTimeNews says what a jump has done with the traffic. If nothing is harmed, it also tells of a
// roll, and without other news of what retention has removed.
func (s *snapshot) addTimeNews(sandbox *Sandbox) {
	a := s.account()
	if s.closeControl() != nil || s.followsExample() {
		return
	}
	if sandbox.Verdict == "" && !s.addTypedAnswer(sandbox) {
		sandbox.News = strings.TrimSpace(a.rolled + " " + cmp.Or(sandbox.News, a.kept))
	}
	if !strings.Contains(sandbox.Text+sandbox.News, a.jumpHint) {
		sandbox.News = strings.TrimSpace(a.jumpHint + " " + sandbox.News)
	}
}

func (s *snapshot) addVerdict(sandbox *Sandbox) {
	a, caption := s.account(), s.caption()
	more := Control{ID: "more", Label: s.say("sandbox.more"), Line: incidentview.ToggleLine,
		On: s.menu.panel == incidentName}
	sandbox.Text = caption
	if s.closeControl() != nil {
		s.addComparison(sandbox)
		sandbox.Offers = append(sandbox.Offers, more)
		return
	}
	if len(a.panel.Upcoming) > 0 {
		sandbox.News = a.panel.Upcoming[0].Text
	}
	records := Control{ID: "records", Label: s.say("sandbox.records"),
		Line: stepview.Records.Line()}
	wantsMore := more.On || s.timeBar().HasMoves() || s.workloadControl() != nil
	card := a.panel.Outcome
	if card == nil {
		for _, starter := range s.starters() {
			sandbox.Offers = append(sandbox.Offers,
				Control{ID: starter.ID, Label: starter.Text, Line: starter.Line})
		}
		if s.followsExample() {
			sandbox.Offers = append(sandbox.Offers, records)
		}
		if wantsMore {
			sandbox.Offers = append(sandbox.Offers, more)
		}
		return
	}
	own, beat := s.comparison.Own(&s.playhead)
	w := own.World(own.Complete(beat))
	switch first, tally := a.answer.Gravest(), a.answer.Tally; {
	case first == nil:
	case tally == "" && (first.Damage != nil || first.Harm == ""):
		sandbox.Verdict, sandbox.Text = first.Text, first.Cause
	default: // a new harm must not hide an earlier one
		sandbox.Verdict, sandbox.Text = cmp.Or(tally, card.Headline), first.Note().Sentences()
	}
	if sandbox.Verdict == "" && sandbox.News == "" && !a.answer.IsHarmless {
		sandbox.News = card.Headline
	}
	if sandbox.Verdict != "" {
		sandbox.Tone = card.Tone
		if a.answer.Gravest().Tone == fateview.Bad { // even one that no measure counts
			sandbox.Tone = string(subject.Bad)
		}
		sandbox.Offers = s.verdictOffers()
		if sandbox.News == "" && len(a.damage) > 0 {
			sandbox.News = a.news
		}
	}
	if !strings.HasPrefix(caption, s.runningCaption()) || s.zoomLevel() != levelCluster {
		sandbox.Text = caption // a refusal, or the words of a close-up
	}
	next := s.repairOffer(w)
	if title, challenges := s.suggestions(); s.solved() && len(challenges) > 0 {
		next = []Control{{ID: "next", Label: title + ": " + challenges[0].Label,
			Line: challenges[0].Line}}
	}
	sandbox.Offers = slices.Concat(sandbox.Offers, []Control{records}, next)
	if wantsMore || !a.answer.IsHarmless {
		sandbox.Offers = append(sandbox.Offers, more)
	}
}

// verdictOffers are "Why?", and a replay with the setting that has done best so far.
func (s *snapshot) verdictOffers() []Control {
	offers := []Control{{ID: "why", Label: s.say("sandbox.why"), Line: stepper.HarmLine}}
	study := &s.incident.whatIf
	ranked, causes := study.Ranked(study.advice), answer.Causes(s.account().answer.Findings)
	cures := func(a replay.Advice) bool { return replay.CuresGravest(&a, causes) }
	best := slices.IndexFunc(ranked, cures)
	if best < 0 || s.guessing {
		return offers
	}
	words, change := s.incidentWords(), ranked[best].Change
	choice, setting := words.Advice(&ranked[best]), words.Change(change)
	if said := words.Value(change.Setting.Key, change.Value); said != change.Value {
		setting += " (" + said + ")"
	}
	return append(offers, Control{ID: "replay", Line: choice.Line,
		Reason: strings.TrimSpace(choice.Text()),
		Label:  s.say("sandbox.replay", "setting", setting)})
}

// repairOffer has the first repair that applies, if there is one.
func (s *snapshot) repairOffer(w *world.World) []Control {
	choices := s.account().panel.Repairs
	if len(choices) == 0 {
		return nil
	}
	offer := Control{ID: "repair", Label: choices[0].Label, Line: choices[0].Line,
		Reason: choices[0].Price}
	if d := s.drill(); d != nil && d.Workload.Next(w) != nil {
		offer.Label = s.say("drill.next-title") + ": " + offer.Label
	}
	for _, r := range repair.Offered(w, &s.account().outcome) {
		if repairLine(r.ID) == offer.Line {
			offer.Short = strings.Join(r.Commands, "\n")
		}
	}
	return []Control{offer}
}

// listedScenarios are the reader's own cluster, and the variants that the sandbox has in sections.
func (s *snapshot) listedScenarios() []Control {
	l, err := s.library.Find(course.Sandbox)
	if err != nil {
		return nil // a session need not have that lesson
	}
	var list []Control
	for _, section := range l.Sections {
		for _, id := range section.Variants {
			v, _ := l.Variant(id) // parsing has checked it
			list = append(list, Control{ID: v.ID, Label: s.scenarioName(v),
				Line: "link " + link.To(l.ID).With("variant", v.ID).String()})
		}
	}
	return append(list, Control{ID: "layout", Label: s.say("layout.open"), Line: openLayout})
}

func (s *snapshot) scenarioName(v lesson.Variant) string {
	name := plain(v.Title.In(string(s.lang)))
	if v.Challenge {
		return s.say("sandbox.challenge", "title", name)
	}
	return name
}

// addSandbox gives it to a frame with full chrome. Where no window has the lines beside it, the
// frame itself offers what stands with them.
func (s *snapshot) addSandbox(p *view.Panel) {
	if !s.onSandbox() {
		return
	}
	sandbox := s.sandboxStatus()
	drawn := func(controls []Control) (list []view.Button) {
		for _, c := range controls {
			if c.ID != "undo" { // the header has it
				list = append(list, view.Button{Label: plain(c.Label), Line: c.Line, On: c.On,
					Off: c.Off, Tip: plain(cmp.Or(c.Short, c.Reason))})
			}
		}
		return list
	}
	if !s.runsHistories() {
		sandbox.Offers = slices.Concat(sandbox.Offers, sandbox.Tools,
			[]Control{s.menuButton(scenariosMenu, s.say("menu.scenarios"), scenariosMenu)})
	}
	p.OnSandbox, p.Outcome, p.OutcomeTone = true, sandbox.Verdict, sandbox.Tone
	p.Caption, p.News = sandbox.Text, sandbox.News
	p.Offers, p.ActionBar = drawn(sandbox.Offers), drawn(sandbox.Bar)
}
