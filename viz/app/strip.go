package app

import (
	"slices"

	"highwater/core/lesson"
	"highwater/internal/interval"
	"highwater/internal/subject"
	"highwater/viz/cluster"
	"highwater/viz/internal/player"
	"highwater/viz/internal/timestrip"
	"highwater/viz/view"
)

// strip is the time strip of the moment on display, or nil.
func (s *Session) strip(in *view.Input) *timestrip.Strip {
	r := s.run()
	if r.Live() && s.compared() != player.Variants {
		return s.incidentStrip()
	}
	if s.compared() != player.NoComparison || in.Odds != nil {
		return nil
	}
	p, stop := s.stripSlider()
	race := timestrip.Race{Intervals: s.figure.Intervals(r, stop), Step: s.playhead.Told(),
		Now: in.Clock(), End: r.TimeAfter(r.StopStep(stop)), Texts: s.texts, Lang: s.lang,
		Harmless: in.Outcome.Tone == subject.Good, Undecided: s.questionOpen()}
	if p != nil {
		s.addSlider(&race, p, stop)
	}
	if race.Slider == nil && len(race.Intervals) == 0 {
		return nil
	}
	for _, v := range race.Intervals {
		race.Names = append(race.Names, s.nameInStrip(in, v))
	}
	return timestrip.Of(race)
}

// stripSlider returns the parameter that the strip lets the reader move, which may be nil, and the
// stop whose intervals it shows. A figure's control has one strip for the whole range.
func (s *Session) stripSlider() (*lesson.Param, int) {
	r := s.run()
	if p := s.figure.Controlled(r.Lesson); p != nil && s.playhead.HasRange() {
		if still := s.figure.StillStop(r); still >= 0 {
			return p, still
		}
	}
	p, stop := r.SliderAhead(s.playhead.Beat)
	if s.chrome == Plate || s.figure.IsBare() {
		return nil, stop
	}
	return p, stop
}

func (s *Session) addSlider(race *timestrip.Race, p *lesson.Param, stop int) {
	r := s.run()
	at := slices.Index(p.Values, r.ValueOf(p.Name, p.Default))
	if at < 0 { // a variant has a value of its own
		return
	}
	race.Slider = &timestrip.Slider{Label: plain(p.Title.In(string(s.lang))), At: at}
	for _, c := range s.valueControls(p) {
		race.Ticks = append(race.Ticks, timestrip.Tick{Label: c.Label})
	}
	if s.sliderDeferred { // the other runs can wait, but the lanes need their room
		return
	}
	race.Others = s.figure.IntervalsByValue(&s.library, r, p, r.Stops[stop].ID)
	if race.Slider.Ready = s.figure.IsBare() || s.playhead.StopNow() == stop; race.Slider.Ready {
		for i, outcome := range s.library.Outcomes(r, p, r.Stops[stop].ID, s.lang) {
			race.Ticks[i].Tone = outcome.Tone
		}
	}
}

func (s *Session) nameInStrip(in *view.Input, v interval.Interval) string {
	switch {
	case v.Node.IsBroker():
		return s.say("stage.broker", "n", cluster.Number(v.Node))
	case v.Node != 0:
		return in.After.Name(v.Node)
	}
	return s.say("strip.any-broker")
}

// stripNow is the strip of the current moment, for a command.
func (s *Session) stripNow() *timestrip.Strip {
	if slider := s.comparisonSlider(); slider != nil {
		return timestrip.Listed(slider.Label, slider.Values, slider.Tones, slider.At)
	}
	return s.strip(s.input(s.run(), s.playhead.Beat, 0, 0))
}
