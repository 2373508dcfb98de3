package player

import (
	"slices"

	"highwater/text/i18n"
)

// How long a playing figure rests, in seconds.
const (
	startRest = 0.7
	stopRest  = 1.2
	noteRest  = 2.5 // at a stop with a note to read
)

// HasRange reports whether playback is limited to a figure's range.
func (p *Playhead) HasRange() bool { return p.figure.HasRange(p.Run) }

// startRange plays the range, from its start if the playhead is at its end.
func (p *Playhead) startRange() {
	span := p.figure.Span(p.Run)
	p.aim, p.resting, p.pausesAt = aim{}, 0, 0
	p.unread = false
	if p.Beat >= span.Last-Reached {
		p.Beat, p.resting = span.First, startRest
		p.unread = true
	}
	p.Playing = span.First < span.Last
}

// PlayOn plays a figure from where it is, unless that is its end.
func (p *Playhead) PlayOn() {
	if p.Beat < p.figure.Span(p.Run).Last-Reached {
		p.startRange()
	}
}

// PauseAt makes a playing figure pause at one of its stops, which may be the present moment.
func (p *Playhead) PauseAt(beat float32) {
	p.pausesAt = beat
	p.Playing = p.Playing && beat > p.Beat+Reached
}

func (p *Playhead) stopInRange(direction int, lang i18n.Lang) {
	span := p.figure.Span(p.Run)
	previous, next := around(span.Rests(p.Run), p.Beat+float32(direction)*Reached)
	if direction > 0 {
		p.GoTo(next)
		p.aim.rate = p.rangeRate(span, lang)
	} else {
		p.GoTo(previous)
	}
}

// around returns the beats of a sorted list on either side of a moment, or else its ends.
func around(beats []float32, beat float32) (before, after float32) {
	i, _ := slices.BinarySearch(beats, beat)
	return beats[max(i-1, 0)], beats[min(i, len(beats)-1)]
}

// playRange plays with a rest at each stop, and pauses at the end of the range. It reports whether
// the moment has changed.
func (p *Playhead) playRange(seconds float32, lang i18n.Lang) bool {
	if p.unread {
		p.resting, p.unread = max(p.resting, p.readingRest(lang)), false
	}
	if p.resting > 0 {
		p.resting -= seconds
		return false
	}
	r := p.Run
	span := p.figure.Span(r)
	_, next := around(span.Rests(r), p.Beat+Reached)
	p.Beat += float32(seconds * p.rangeRate(span, lang))
	if p.Beat >= next-Reached {
		p.arrive(span, next, lang)
	}
	return true
}

// arrive begins the rest at a stop, or pauses there.
func (p *Playhead) arrive(span Span, beat float32, lang i18n.Lang) {
	p.Beat, p.Playing, p.resting = beat, beat < span.Last && beat != p.pausesAt, stopRest
	p.unread = true
	if i := p.Run.StopAt(beat); i >= 0 && p.Run.Stops[i].Picture.Note.In(string(lang)) != "" {
		p.resting = noteRest
	}
}

// Hurry takes a playing figure to its next stop at once, from where it goes on as it would have.
// It reports whether one was playing.
func (p *Playhead) Hurry(lang i18n.Lang) bool {
	if !p.Playing || !p.HasRange() {
		return false
	}
	span := p.figure.Span(p.Run)
	_, next := around(span.Rests(p.Run), p.Beat+Reached)
	p.arrive(span, next, lang)
	return true
}

// rangeRate is the speed on the way to the next rest, in beats a second.
func (p *Playhead) rangeRate(span Span, lang i18n.Lang) float32 {
	from, to := around(span.Rests(p.Run), p.Beat+Reached)
	if from == to {
		return 1
	}
	return (to - from) / p.wayTime(span, from, to, lang)
}

// RestingStop is the stop whose note and focus are drawn, or -1. idle says that time stands still.
func (p *Playhead) RestingStop(idle bool) int {
	i := p.StopNow()
	_, still := p.Step()
	rests := idle
	if p.HasRange() {
		rests = slices.Contains(p.figure.Span(p.Run).Stops, i)
	}
	if still && rests {
		return i
	}
	return -1
}
