package story

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/words/events"
)

// Transition is the steps From < n ≤ To that lead to a stop, and what is worth watching in them.
type Transition struct {
	From, To int
	// Weight scales an event's usual time: 0 if the screen does not draw it or it is unrelated,
	// and more than 1 if the stop is about it.
	Weight func(event.Event) float32
	// Travels reports whether the screen draws a message on its way before the step's events.
	Travels func(event.Step) bool
	// ClockWeight, if above 1, scales the time in which only the clock runs.
	ClockWeight float32
	// ClockUnseen says that nothing in the picture shows time passing.
	ClockUnseen bool
	// ClockLeast is the shortest wait that gets any time.
	ClockLeast api.Span
}

// Aside is the weight of an event that is drawn, but is not what its stop is about. A step with
// only such events is over in a moment.
const Aside = 0.2

const (
	// idleSeconds keeps a step with nothing to see apart on the axis, so that it can be sought.
	idleSeconds = 0.005
	// changeSeconds is how long the changes of state in one step play, however many they are.
	changeSeconds = 0.35
	// LongWait is the shortest wait that is shown for its own sake. A lesson uses shorter ones to
	// let the cluster settle.
	LongWait = 2 * api.Minute
)

// MakeFocused is Make for a lesson: within the transitions, time goes only to the events that are
// drawn and to the waits that lead to one.
func MakeFocused(src Source, paces []Pace, stops []int, transitions []Transition) Plan {
	beats := plainBeats(src)
	weights, awaited := make([][]float32, src.Len()+1), make([]bool, src.Len()+2)
	for _, t := range slices.Backward(transitions) {
		for n := t.To; n > t.From; n-- {
			step := src.Step(n)
			weights[n], awaited[n] = t.weights(step), awaited[n+1]
			if weights[n] != nil {
				awaited[n] = step.Cause.Kind != event.CauseLine
			}
		}
	}
	for _, t := range transitions {
		t.focus(src, beats, weights, awaited)
	}
	return layOut(beats, paces, stops)
}

// weights returns the weight of each event of a step, or nil if the step is idle.
func (t Transition) weights(step event.Step) []float32 {
	weights, idle := make([]float32, len(step.Events)), true
	for i, e := range step.Events {
		if e.Kind != event.Waited {
			weights[i] = t.Weight(e)
			idle = idle && weights[i] == 0
		}
	}
	if idle {
		return nil
	}
	return weights
}

// focus retimes the transition's beats. awaited[n] tells that the first step from n on that is
// not idle happens without a command, so that the time before it decides an outcome.
func (t Transition) focus(src Source, beats []Beat, weights [][]float32, awaited []bool) {
	eventful := slices.ContainsFunc(weights[t.From+1:t.To+1],
		func(w []float32) bool { return w != nil })
	if !eventful && clockSeconds(passed(src, t.From, t.To)) == 0 {
		return // there is nothing better to spend the time on
	}
	for first := t.From + 1; first <= t.To; {
		// Idle steps do not interrupt a wait: the clock runs evenly through them.
		last := first
		for last < t.To && weights[last] == nil {
			last++
		}
		wait, clock := passed(src, first-1, last), float32(0)
		isSeen := !t.ClockUnseen && wait >= t.ClockLeast
		if isSeen && (awaited[first] || wait >= LongWait || !eventful) {
			clock = float32(clockSeconds(wait) * max(t.ClockWeight, 1))
		}
		for n := first; n <= last; n++ {
			step, b := src.Step(n), Beat{}
			if clock > 0 {
				b.Clock = clock * float32(passed(src, n-1, n)) / float32(wait)
			}
			plain := beats[n-1]
			if t.Travels(step) {
				b.Fly = float32(plain.Fly * hurry(weights[n]))
			}
			b.Dur = max(b.Clock+b.Fly+b.share(step, weights[n]), idleSeconds)
			beats[n-1] = b
		}
		first = last + 1
	}
}

// passed is the simulated time from the end of one step to the end of a later one.
func passed(src Source, from, to int) api.Span {
	before := api.Start
	if from > 0 {
		before = src.Step(from).At
	}
	return api.Span(src.Step(to).At - before)
}

// share gives each event of the step its seconds, and returns how long they play together.
func (b *Beat) share(step event.Step, weights []float32) float32 {
	if weights == nil {
		return 0
	}
	var counts [256]int
	for i, e := range step.Events {
		if weights[i] > 0 {
			counts[e.Kind]++
		}
	}
	shares, total, change := make([]float32, len(weights)), float32(0), float32(0)
	for i, e := range step.Events {
		if !events.ChangesState(e.Kind) {
			shares[i] = float32(weights[i] * weight(e.Kind, counts[e.Kind]))
		} else if weights[i] > 0 && change == 0 {
			change = float32(weights[i] * changeSeconds)
			shares[i] = change
		}
		total += shares[i]
	}
	b.shares = &shares
	return min(max(total, float32(leastSeconds*hurry(weights))), mostSeconds)
}

// hurry is the share of its usual least time that a step with some weights takes.
func hurry(weights []float32) float32 {
	if len(weights) > 0 && slices.Max(weights) <= Aside {
		return Aside
	}
	return 1
}
