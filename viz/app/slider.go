package app

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"highwater/core/lesson"
	"highwater/core/line"
	"highwater/internal/subject"
	"highwater/viz/internal/player"
	"highwater/viz/view"
)

// Slider lets the reader move the cause of a stop's outcome.
type Slider struct {
	Name  string `json:"name"` // of the parameter
	Label string `json:"label"`
	// Positions is empty on the way to the stop, when the slider only has its room.
	Positions []SliderPosition `json:"positions"`
	At        int              `json:"at"` // the position in effect
}

// SliderPosition is a value, with the outcome that the simulation gives for it.
type SliderPosition struct {
	Label   string `json:"label"`
	Line    string `json:"line"`
	Outcome string `json:"outcome"`
	Tone    string `json:"tone"` // "good", "warn", "bad" or ""
}

// DeferSlider leaves the slider without positions for as long as it is on. They cost a run of the
// lesson each, for which a front end's first picture need not wait.
func (s *Session) DeferSlider(on bool) {
	s.sliderDeferred = on
	if p, _ := s.run().SliderAhead(s.playhead.Beat); p != nil {
		s.changed()
	}
}

// PrepareSlider works out what the first picture of one more of the slider's values needs, and
// reports whether there was one. A front end calls it while it is idle; nothing visible changes.
func (s *Session) PrepareSlider() bool {
	if slider := s.slider(); slider == nil || s.replaying() || len(slider.Positions) == 0 {
		return false
	}
	p, stop := s.run().SliderAhead(s.playhead.Beat)
	r := s.library.NextUnprepared(s.run(), p)
	if r == nil {
		return false
	}
	r.Overview()
	s.lanesOf(r)
	if at := r.FindStop(s.run().Stops[stop].ID); at >= 0 {
		step := r.Steps[at]
		last := min(r.Timeline.Len(), step+transcriptReach)
		for n := max(1, step-transcriptReach); n <= last; n++ {
			s.tell(r, n)
		}
		screenOf(r).moment(&view.Input{}, r.State(step), r.State(step))
	}
	return true
}

// slider is that of the current stop, or nil.
func (s *Session) slider() *Slider {
	if s.replaying() && s.chrome != Plate {
		return s.settingSlider()
	}
	r := s.run()
	p, stop := r.SliderAhead(s.playhead.Beat)
	if p == nil || s.compared() != player.NoComparison || s.figure.IsBare() || s.chrome == Plate {
		return nil
	}
	at := slices.Index(p.Values, r.ValueOf(p.Name, p.Default))
	if at < 0 { // a variant has a value of its own
		return nil
	}
	out := &Slider{Name: p.Name, Label: plain(p.Title.In(string(s.lang))), At: at}
	if s.playhead.StopNow() == stop && !s.sliderDeferred {
		out.Positions = s.sliderPositions(p, r.Stops[stop].ID)
	}
	return out
}

func (s *Session) sliderPositions(p *lesson.Param, stop string) (positions []SliderPosition) {
	outcomes := s.library.Outcomes(s.run(), p, stop, s.lang)
	for i, c := range s.valueControls(p) {
		positions = append(positions, SliderPosition{Label: c.Label, Line: c.Line,
			Outcome: plain(outcomes[i].Text), Tone: string(outcomes[i].Tone)})
	}
	return positions
}

// slide moves the slider to the position nearest to a number or to a share of its axis, or one
// further with less and more.
func (s *Session) slide(l line.Line) error {
	to := cmp.Or(l.Value("to"), l.Value("share"))
	s.DeferSlider(false)
	slider := s.slider()
	if slider == nil || len(slider.Positions) == 0 {
		return s.refuse("error.no-slider")
	}
	position, err := strconv.ParseFloat(to, 64)
	switch {
	case to == "less":
		position = float64(slider.At - 1)
	case to == "more":
		position = float64(slider.At + 1)
	case err != nil || math.IsNaN(position):
		return &line.Error{Key: line.ErrChoice, Got: to, Want: "less, more, 0, 1, 2"}
	case l.Value("to") == "":
		position = float64(s.stripNow().Nearest(float32(position)))
	}
	at := int(min(max(position+0.5, 0), float64(len(slider.Positions)-1)))
	if at == slider.At {
		return nil
	}
	if s.replaying() {
		return s.perform(slider.Positions[at].Line, "")
	}
	p, _ := s.run().SliderAhead(s.playhead.Beat)
	own := player.WithSetting(slices.Clone(s.run().Settings), p.Name, p.Values[at])
	return s.replay(s.run().Variant, own)
}

// comparisonSlider is the slider of a replay, in a frame that draws its own controls.
func (s *Session) comparisonSlider() *view.Slider {
	if !s.replaying() || s.slider() == nil {
		return nil
	}
	slider := s.slider()
	drawn := &view.Slider{Label: slider.Label, At: slider.At}
	for _, position := range slider.Positions {
		drawn.Values = append(drawn.Values, position.Label)
		drawn.Tones = append(drawn.Tones, subject.Tone(position.Tone))
	}
	return drawn
}
