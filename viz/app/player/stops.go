package player

import (
	"slices"
	"unicode/utf8"

	"highwater/book/lesson"
	"highwater/text/i18n"
)

// Reached is how near a stop counts as being there, in beats. Playback and queries share it, or a
// frame that ends just before a stop would play through it.
const Reached = 2e-3

// SettingStop is the name of the stop that introduces a lesson's scenario.
const SettingStop = "setting"

// FindStop returns the index of a stop, -1 if there is none of that name.
func (r *Run) FindStop(id string) int {
	for i := range r.Stops {
		if r.Stops[i].Named(id) {
			return i
		}
	}
	return -1
}

// StopIDs lists the names of the stops.
func (r *Run) StopIDs() (ids []string) {
	for i := range r.Stops {
		ids = append(ids, r.Stops[i].ID)
	}
	return ids
}

// StopAt returns the index of the last stop at or before a beat, -1 if there is none.
func (r *Run) StopAt(beat float32) int {
	at := -1
	for i := range r.Stops {
		if r.Plan.Stop(r.Steps, i) <= beat+Reached {
			at = i
		}
	}
	return at
}

// StopBeat is the moment of a stop.
func (r *Run) StopBeat(i int) float32 {
	return min(r.Plan.Stop(r.Steps, i), r.Plan.Total) // the two sums round differently
}

// StopAhead returns the stop that a moment rests at or is heading for, len(r.stops) after the last.
func (r *Run) StopAhead(beat float32) int {
	i := r.StopAt(beat)
	if n, _ := r.Plan.At(beat); i < 0 || n > r.Steps[i] {
		i++
	}
	return i
}

// Complete is the last step that is complete at a moment.
func (r *Run) Complete(beat float32) int {
	n, phase := r.Plan.At(beat)
	if phase < 1 {
		n--
	}
	return n
}

// Aligned is the moment of another run that is the same part of the way between the same two stops.
func (r *Run) Aligned(beat float32, other *Run) float32 {
	from, to := float32(0), r.Plan.Total
	otherFrom, otherTo := float32(0), other.Plan.Total
	i := r.StopAt(beat)
	if i >= 0 {
		from = r.StopBeat(i)
		if j := other.FindStop(r.Stops[i].ID); j >= 0 {
			otherFrom = other.StopBeat(j)
		}
	}
	if i+1 < len(r.Stops) {
		to = r.StopBeat(i + 1)
		if j := other.FindStop(r.Stops[i+1].ID); j >= 0 {
			otherTo = other.StopBeat(j)
		}
	}
	part := float32(0)
	if to > from {
		part = (beat - from) / (to - from)
	}
	return otherFrom + float32(part*(otherTo-otherFrom))
}

// readingRate slows the transition to stop i so that its sentence can be read. The result is in
// beats a second, and at most rate.
func (r *Run) readingRate(i int, rate float32, lang i18n.Lang) float32 {
	const lettersPerSecond = 25
	if i < 1 || i >= len(r.Stops) || r.Steps[i] == r.Steps[i-1] {
		return rate
	}
	letters := utf8.RuneCountInString(r.Stops[i].Watch.In(string(lang)))
	if letters == 0 {
		return rate
	}
	seconds := min(float32(letters)/lettersPerSecond, forwardMost)
	return min(rate, (r.StopBeat(i)-r.StopBeat(i-1))/seconds)
}

// Scenario is the caption of the stop that introduces the lesson.
func (r *Run) Scenario(lang i18n.Lang) string {
	home := r.Home()
	if home.SceneAt(0).Name != "" {
		return home.Stops[0].Say.In(string(lang))
	}
	if i := home.FindStop(SettingStop); i >= 0 {
		return home.Stops[i].Say.In(string(lang))
	}
	return ""
}

// Aside reports whether a stop is off the path of Next: advice that stands just before the closing
// stop, which offers it.
func (r *Run) Aside(i int) bool {
	last := len(r.Stops) - 1
	if i < 1 || i >= last || !r.Stops[last].Sandbox {
		return false
	}
	return !slices.ContainsFunc(r.Stops[i:last], func(s lesson.Stop) bool { return !s.Advice })
}

// Path lists the stops that Next leads through.
func (r *Run) Path() (stops []int) {
	for i := range r.Stops {
		if !r.Aside(i) {
			stops = append(stops, i)
		}
	}
	return stops
}

// onward is the stop that follows stop i in a direction, past those that are aside unless i is.
func (r *Run) onward(i, direction int) int {
	next := i + direction
	for r.Aside(next) && !r.Aside(i) {
		next += direction
	}
	return next
}
