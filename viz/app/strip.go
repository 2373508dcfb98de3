package app

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/interval"
	"highwater/explain/subject"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/parts/timestrip"
	"highwater/viz/view"
)

// strip is the time strip of the moment on display, or nil.
func (s *snapshot) strip(in *view.Input) *timestrip.Strip {
	r := s.run()
	isBranch := s.showsSteps() && r.Forked || r.IsTry && s.trying.branch != ""
	if r.Live() || isBranch && !s.branchKeepsStrip() {
		return nil
	}
	if s.compared() != player.NoComparison || in.Odds != nil {
		return nil
	}
	p, stop := s.stripSlider()
	race := timestrip.Race{Intervals: s.figure.Intervals(r, s.timedStop(stop)),
		Step: s.playhead.Told(), Now: in.Clock(), End: r.TimeAfter(r.StopStep(stop)),
		Texts: s.texts, Lang: s.lang,
		Harmless: in.Outcome.Tone == subject.Good || r.IsHarmless, Undecided: s.questionOpen()}
	if s.showsSteps() { // they have the lanes as far as they have told, and a control of their own
		race.StopAt(in.Step.N, in.After.Now,
			func(id api.NodeID) bool { return cluster.Up(in.After, id) })
		if slices.ContainsFunc(s.steps.Ahead(), isRemoteRead) {
			race.PassRemoteRead()
		}
		race.Harmless = r.OutcomeAt(r.Plan.Beat(r.StopStep(stop)), s.lang).Tone == subject.Good
	} else if p != nil {
		s.addSlider(&race, p, stop)
		if race.Slider != nil && len(race.Intervals) == 0 && in.Cue.Parts.Names("mtro") {
			race.Slider.OnBar = s.layouts.slider.onBar
		}
		// The lanes have their places from the start, and their bars from the stop that names them.
		if now := r.StopAhead(s.playhead.Beat); now < stop && !s.figure.IsBare() &&
			len(r.Stops[now].Picture.Time) == 0 {
			race.Step = 0
		}
	}
	if race.Slider == nil && len(race.Intervals) == 0 {
		return nil
	}
	for _, v := range race.Intervals {
		race.Names = append(race.Names, s.nameInStrip(in, v))
	}
	return timestrip.Of(race)
}

// branchKeepsStrip reports whether the steps tell a written branch that goes on with the story's
// intervals. One that begins any of them anew is about something that the strip does not measure.
func (s *snapshot) branchKeepsStrip() bool {
	r := s.run()
	left, isWritten := r.ForkStep, s.steps != nil && s.steps.IsWritten()
	if r.IsTry && s.trying.branch != "" {
		left, isWritten = s.trying.shown.Steps.First-1, true
	}
	beginsInBranch := func(v interval.Interval) bool { return v.From.Step > left }
	return isWritten &&
		!slices.ContainsFunc(s.figure.Intervals(r, len(r.Stops)-1), beginsInBranch)
}

func isRemoteRead(e *event.Event) bool {
	return e.Kind == event.RemoteRead || e.Kind == event.RemoteUnread
}

// stripSlider returns the parameter that the strip lets the reader move, which may be nil, and the
// stop whose intervals it shows. A control has one strip for its whole scene or range.
func (s *snapshot) stripSlider() (*lesson.Param, int) {
	r := s.run()
	if p := s.figure.Controlled(r.Lesson); p != nil && s.playhead.HasRange() {
		if still := s.figure.StillStop(r); still >= 0 &&
			(r.IsTry || s.figure.ChoosesByMoves(r, p)) {
			return nil, still
		} else if still >= 0 {
			return p, still
		}
	}
	p, stop := r.SliderAhead(s.playhead.Beat)
	if s.chrome == Plate || s.figure.IsBare() {
		return nil, stop
	}
	if p != nil {
		stop = r.Climax(stop)
	}
	return p, stop
}

// timedStop is the stop whose intervals a control's strip has: its climax, unless an earlier stop
// of a lesson names others.
func (s *snapshot) timedStop(climax int) int {
	r := s.run()
	now := r.StopAhead(s.playhead.Beat)
	if now < 0 || now >= climax || s.figure.IsBare() {
		return climax
	}
	own := r.Stops[now].Picture.Time
	if len(own) == 0 || slices.Equal(own, r.Stops[climax].Picture.Time) {
		return climax
	}
	return now
}

// sliderKey is what a slider's ticks depend on while only time passes.
type sliderKey struct {
	run    *player.Run
	param  *lesson.Param
	stop   int
	timed  int
	judged bool
}

// sliderTicks is what all frames of a slider share. It has no ticks if the variant has a value of
// its own.
type sliderTicks struct {
	key    sliderKey
	handle timestrip.Tick
	ticks  []timestrip.Tick
	others [][]interval.Interval
	onBar  *timestrip.OnBar
	cards  *timestrip.Cards
}

func (s *snapshot) addSlider(race *timestrip.Race, p *lesson.Param, stop int) {
	r, known := s.run(), &s.layouts.slider
	// While the slider is deferred, the other runs can wait, but the lanes need their room.
	ready := s.controlIsReady(stop)
	// Before its climax, a lesson does not tell what each value leads to.
	judged := ready && (s.figure.IsBare() || r.StopAt(s.playhead.Beat) >= stop)
	key := sliderKey{run: r, param: p, stop: stop, timed: s.timedStop(stop), judged: judged}
	if known.key != key {
		*known = s.ticksOf(key)
	}
	if known.ticks == nil {
		return
	}
	race.Ticks, race.Others = slices.Clone(known.ticks), known.others
	race.Harmless = r.OutcomeAt(r.StopBeat(stop), s.lang).Tone == subject.Good
	race.Slider = &timestrip.Slider{Label: s.renamed(p.Title), Handle: known.handle,
		Ready: ready, Form: r.FormOf(p, stop), Pending: s.choiceIsPending(p, stop),
		Ahead: r.StopAt(s.playhead.Beat) < stop, HasFindings: s.figure.IsBare(),
		Cards: known.cards}
	if rests := s.playhead.RestingStop(true); rests >= 0 && s.figure.IsBare() && s.figure.Waits() {
		race.Slider.Urges = slices.Contains(s.decisions(), rests) &&
			len(s.figure.MovesAt(r, rests)) == 0
	}
	if judged {
		race.Slider.Thresholds = s.thresholds(race, p, r.Stops[stop].ID)
	}
}

func (s *snapshot) ticksOf(key sliderKey) sliderTicks {
	r, p, found := key.run, key.param, sliderTicks{key: key}
	id, own := r.Stops[key.stop].ID, r.ValueOf(p.Name, p.Default)
	if !slices.Contains(s.figure.Values(r, p), own) {
		return found
	}
	tick := func(value string) timestrip.Tick {
		t := timestrip.Tick{Label: s.valueLabel(p, value),
			Value: int64(slices.Index(p.Values, value))}
		if p.Range.Unit != "" {
			t.Value = p.Number(value)
		}
		if key.judged {
			t.Tone = s.library.OutcomeWith(r, p, value, id, s.lang).Tone
		}
		return t
	}
	found.handle = tick(own)
	for _, value := range s.figure.Ticks(r, p) {
		found.ticks = append(found.ticks, tick(value))
	}
	if key.judged && s.figure.IsBare() && r.FormOf(p, key.stop) == subject.Handle {
		found.onBar = mccoSetBy(p, s.figure.RunsOf(s.library, r, p), id)
	}
	if !s.sliderDeferred {
		found.others = s.figure.IntervalsByValue(s.library, r, p, r.Stops[key.timed].ID)
	}
	if key.judged && s.figure.HasCards(r, p, key.stop) {
		found.cards = s.cardsOf(p, id)
	}
	return found
}

// cardsOf is nil unless each value has an outcome at the stop.
func (s *snapshot) cardsOf(p *lesson.Param, stop string) *timestrip.Cards {
	cards := &timestrip.Cards{Try: s.say("strip.card-try"), Shown: s.say("strip.card-shown"),
		IsConfig: p.Title.In(string(s.lang)) == "`"+s.renamed(p.Title)+"`"}
	for _, value := range s.figure.Ticks(s.run(), p) {
		result := s.library.OutcomeWith(s.run(), p, value, stop, s.lang)
		if result.Text == "" {
			return nil
		}
		cards.IsConfig = cards.IsConfig && s.valueLabel(p, value) == value
		cards.Results = append(cards.Results, result)
	}
	return cards
}

// thresholds are those found so far at which the race passes one of its limits. A tone may also
// change where Kafka has no limit, and that gets no mark.
func (s *snapshot) thresholds(race *timestrip.Race, p *lesson.Param,
	stop string) (marks []timestrip.Tick) {
	search, unit := s.library.Search(s.run(), p, stop), p.Range.Unit
	if search == nil {
		return nil
	}
	for _, t := range search.Found {
		if race.HasLimitBetween(t.Below, t.Above) {
			sign, value := t.Edge(unit)
			marks = append(marks, timestrip.Tick{Value: value, Tone: t.Tone,
				Label: sign + i18n.NBSP + unit.Words(amount.Lang(s.lang), value)})
		}
	}
	return marks
}

// studySlider is Study for the thresholds of the slider at which the picture rests.
func (s *Session) studySlider(pieces int) bool {
	p, stop := s.stripSlider()
	restsWithSlider := p != nil && !s.sliderDeferred && s.Idle()
	if !restsWithSlider || s.compared() != player.NoComparison ||
		!s.figure.IsBare() && s.playhead.StopNow() < stop {
		return false
	}
	if len(s.figure.Intervals(s.run(), stop)) < 2 { // the stop declares no limit
		return false
	}
	search := s.library.Search(s.run(), p, s.run().Stops[stop].ID)
	if search != nil && !search.Done && pieces > 0 {
		search.Step()
		if search.Done {
			s.changed()
		}
	}
	return search != nil && !search.Done
}

func (s *snapshot) nameInStrip(in *view.Input, v interval.Interval) string {
	switch {
	case v.Node.IsBroker() && cluster.Clusters(in.After) > 1:
		return s.say("strip.broker-in", "n", cluster.Number(v.Node),
			"cluster", cluster.Letter(v.Node.Cluster()))
	case v.Node.IsBroker():
		return s.say("stage.broker", "n", cluster.Number(v.Node))
	case v.Node != 0:
		return in.After.Name(v.Node)
	}
	return s.say("strip.any-broker")
}
