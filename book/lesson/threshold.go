package lesson

import (
	"slices"

	"highwater/explain/subject"
	"highwater/sim/quantity"
)

// Threshold is a place at which the tone of an outcome changes, and the tone above it.
type Threshold struct {
	quantity.Threshold
	Tone subject.Tone
}

// Search finds where a parameter changes the tone of a stop's outcome, by playing the lesson with
// values between the listed ones.
type Search struct {
	// Found is set together with Done. It lacks the places that searchRunsMax plays did not reach.
	Found []Threshold
	Done  bool

	lesson        *Lesson
	param         *Param
	stop, variant string
	own           []Setting        // the values of the other parameters
	tones         map[int64]string // by value
}

// untried is the tone of a value that has not been played.
const untried = ""

// Search begins a search over a parameter with a unit. The others have the values of a run.
func (l *Lesson) Search(p *Param, stop, variant string, own []Setting) *Search {
	return &Search{lesson: l, param: p, stop: stop, variant: variant, own: slices.Clone(own),
		tones: map[int64]string{}}
}

// Step plays the lesson once more at most, so that a caller can search between frames. It keeps no
// place in the bisection: it runs all of that again over the known tones, and plays the first value
// that it lacked.
func (s *Search) Step() {
	var lacking []int64
	found := s.param.Range.Unit.Thresholds(s.ticks(), func(n int64) string {
		if s.tones[n] == untried {
			lacking = append(lacking, n)
		}
		return s.tones[n]
	})
	if len(lacking) > 0 && len(s.tones) < searchRunsMax {
		s.tones[lacking[0]] = s.toneWith(lacking[0])
		return
	}
	s.finish(found)
}

// ticks are the listed values that lie in the parameter's range.
func (s *Search) ticks() (ticks []int64) {
	for _, value := range s.param.Values {
		if n := s.param.Number(value); s.param.Range.Has(n) {
			ticks = append(ticks, n)
		}
	}
	return ticks
}

// finish keeps the thresholds that were played on both sides.
func (s *Search) finish(found []quantity.Threshold) {
	s.Found, s.Done = nil, true
	for _, t := range found {
		tone := s.tones[t.Above]
		if tone == untried || s.tones[t.Below] == untried {
			continue
		}
		if tone == plainTone || tone == noOutcome {
			tone = string(subject.Plain)
		}
		s.Found = append(s.Found, Threshold{Threshold: t, Tone: subject.Tone(tone)})
	}
}

// searchRunsMax bounds a search whose outcome changes all the time.
const searchRunsMax = 100

// toneWith plays up to the stop. A value that cannot be played has no outcome.
func (s *Search) toneWith(n int64) string {
	value := Setting{Name: s.param.Name, Value: s.param.Range.Unit.Text(n)}
	r, err := s.lesson.PlayUntil(s.stop, s.variant, append(slices.Clip(s.own), value), nil)
	if err != nil {
		return noOutcome
	}
	return r.toneAt(s.stop)
}
