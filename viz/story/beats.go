package story

import (
	"math/bits"
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/words/events"
)

// Source is a run: trace.Timeline is one.
type Source interface {
	Len() int
	Step(n int) event.Step
}

// Beat is the place of one step on the axis of playback, in seconds at speed 1.
type Beat struct {
	Start, Dur float32
	// Clock is the part of Dur, at its beginning, in which only the clock runs.
	Clock float32
	// Fly is the part of Dur after Clock in which messages travel, before anything happens.
	Fly float32
	// Rest is the time after Dur in which nothing moves, so that stops at one step are apart.
	Rest float32

	shares *[]float32 // the seconds of each event; nil if they follow from the kinds alone
}

// End is the moment at which the step is complete.
func (b Beat) End() float32 { return b.Start + b.Dur }

// Still is the phase of the step up to which only time passes.
func (b Beat) Still() float32 {
	if b.Dur <= 0 {
		return 0
	}
	return min((b.Clock+b.Fly)/b.Dur, 1)
}

// Passed is the part of the step's time that is over at a phase. Every clock in the picture runs by
// it.
func (b Beat) Passed(phase float32) float32 {
	still := b.Still()
	if still <= 0 {
		still = 1
	}
	return min(max(phase/still, 0), 1)
}

// Plan is the beats of a run: Beats[n-1] leads from world n-1 to world n.
type Plan struct {
	Beats []Beat
	// Lead is the rest before the first step.
	Lead  float32
	Total float32
}

// StopRest is the distance of two stops that are at the same step.
const StopRest = 0.4

// Pace scales the steps From < n ≤ To of a plan by Percent.
type Pace struct{ From, To, Percent int }

// Make lays the steps of a run out one after the other. The stops are those of a lesson, ascending;
// all but the first of the stops at one step get a rest of their own.
func Make(src Source, paces []Pace, stops []int) Plan {
	return layOut(plainBeats(src), paces, stops)
}

// plainBeats times every step by itself.
func plainBeats(src Source) []Beat {
	beats := make([]Beat, src.Len())
	for i := range beats {
		beats[i] = BeatOf(src.Step(i+1), passed(src, i, i+1))
	}
	return beats
}

func layOut(beats []Beat, paces []Pace, stops []int) Plan {
	p := Plan{Beats: beats, Lead: restOf(0, stops)}
	p.Total = p.Lead
	for i := range beats {
		b, n := &beats[i], i+1
		for _, pc := range paces {
			if n > pc.From && n <= pc.To && pc.Percent > 0 {
				b.Dur = max(b.Dur*float32(pc.Percent)/100, idleSeconds)
				b.Clock = b.Clock * float32(pc.Percent) / 100
				b.Fly = b.Fly * float32(pc.Percent) / 100
			}
		}
		b.Start, b.Rest = p.Total, restOf(n, stops)
		p.Total += b.Dur + b.Rest
	}
	return p
}

func restOf(step int, stops []int) float32 {
	n := 0
	for _, s := range stops {
		if s == step {
			n++
		}
	}
	return float32(max(n-1, 0)) * StopRest
}

// near is the precision of the axis: closer moments are the same.
const near = 1e-3

// At returns the step that is playing at a beat and how far it is: world step-1 becomes world step
// as phase goes from 0 to 1. A beat at which a step is complete belongs to that step.
func (p *Plan) At(beat float32) (step int, phase float32) {
	if len(p.Beats) == 0 || beat <= p.Lead+near {
		return 0, 1
	}
	n := sort.Search(len(p.Beats), func(i int) bool {
		return p.Beats[i].End()+p.Beats[i].Rest >= beat-near
	})
	if n == len(p.Beats) {
		return n, 1
	}
	b := p.Beats[n]
	switch {
	case beat >= b.End()-near:
		return n + 1, 1
	case beat <= b.Start+near:
		return n, 1
	}
	return n + 1, (beat - b.Start) / b.Dur
}

// Beat returns the moment at which step n is complete; 0 is the beginning.
func (p *Plan) Beat(step int) float32 {
	if step <= 0 || len(p.Beats) == 0 {
		return 0
	}
	return p.Beats[min(step, len(p.Beats))-1].End()
}

// Stop returns the moment of stop i of a list of steps, ascending.
func (p *Plan) Stop(stops []int, i int) float32 {
	same := 0
	for j := i - 1; j >= 0 && stops[j] == stops[i]; j-- {
		same++
	}
	return p.Beat(stops[i]) + float32(same)*StopRest
}

// burst is how long n events of one kind play together: their number is felt, not waited for.
func burst(one float32, n int) float32 {
	if n <= 1 {
		return one
	}
	return one * (1 + 0.38*float32(bits.Len(uint(n-1))))
}

// BeatOf returns the timing of one step that takes the given simulated time.
func BeatOf(st event.Step, passed api.Span) Beat {
	var b Beat
	counts := countKinds(st.Events)
	for k, n := range counts {
		if n > 0 {
			b.Dur += burst(events.Seconds(event.Kind(k)), n)
		}
	}
	if st.Cause.Kind == event.CauseTimer || waited(st) { // the time passed before the events
		b.Clock = clockSeconds(passed)
		b.Dur += b.Clock
	}
	if b.Clock == 0 && passed > 0 {
		b.Fly = flySeconds(st)
		b.Dur += b.Fly
	}
	b.Dur = min(max(b.Dur, leastSeconds), mostSeconds)
	return b
}

// The limits of a step that is watched.
const leastSeconds, mostSeconds = 0.25, 4.5

// flySeconds is how long a short time takes to pass, in which messages are on their way: as long
// as a flight if one arrives at its end.
func flySeconds(st event.Step) float32 {
	switch st.Cause.Kind {
	case event.CauseMessage:
		if st.Cause.Msg == 0 {
			return 0.4 // among brokers
		}
		return 0.7
	case event.CauseTimer:
		if st.Cause.Timer >= event.TimerClient {
			return 0.4
		}
		return 0
	}
	if waited(st) {
		return 0.6
	}
	return 0
}

func countKinds(list []event.Event) [256]int {
	var counts [256]int
	for _, e := range list {
		counts[e.Kind]++
	}
	return counts
}

// waited reports whether a step has a wait among its events.
func waited(st event.Step) bool {
	return slices.ContainsFunc(st.Events,
		func(e event.Event) bool { return e.Kind == event.Waited })
}

// clockSeconds is how long the clock whirls for a jump of simulated time.
func clockSeconds(s api.Span) float32 {
	switch {
	case s < 300*api.Millisecond:
		return 0
	case s < 2*api.Second:
		return 0.4
	case s < api.Hour:
		return 0.8
	}
	return 1.2
}

// Window is when an event of a step happens, in phases of the step.
type Window struct{ From, To float32 }

// Ease returns how far the event is at a phase, 0 before its window and 1 behind it.
func (w Window) Ease(phase float32) float32 {
	switch {
	case phase >= w.To:
		return 1
	case phase <= w.From:
		return 0
	}
	return (phase - w.From) / (w.To - w.From)
}

// Windows gives every event of a step its window. Events happen in their order; one that only
// accompanies others (a watermark that moves with an append) shares the window of the last one.
func Windows(st event.Step, b Beat, out []Window) []Window {
	out = out[:0]
	total := float32(0)
	counts := countKinds(st.Events)
	share := func(i int) float32 {
		if b.shares != nil && len(*b.shares) == len(st.Events) {
			return (*b.shares)[i]
		}
		return weight(st.Events[i].Kind, counts[st.Events[i].Kind])
	}
	for i := range st.Events {
		total += share(i)
	}
	start := b.Still()
	room := 1 - start
	at, last := start, Window{start, 1}
	for i, e := range st.Events {
		w := share(i)
		if w == 0 || total == 0 {
			out = append(out, last)
			continue
		}
		len := room * w / total
		// A window of a burst is longer than its turn, so that arrivals overlap and each is seen.
		last = Window{at, min(max(at+len, at+0.14*room), 1)}
		if counts[e.Kind] == 1 {
			last.To = min(at+len, 1)
		}
		at += len
		out = append(out, last)
	}
	return out
}

func weight(k event.Kind, n int) float32 {
	if n == 0 {
		return 0
	}
	return burst(events.Seconds(k), n) / float32(n)
}
