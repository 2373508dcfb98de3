package player

import (
	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/viz/story"
)

// At the end of the user's own history, playback runs the clock: it appends short clock steps,
// called ticks, just ahead of the playhead. Old ticks are folded into one step, so the length of
// the history depends on the number of commands and not on the time that has passed.

const (
	// TickLength is the simulated time of a tick.
	TickLength = gameplay.Tick
	// ticksKept is how many ticks can be rewound one by one; foldEvery more trigger a fold.
	ticksKept = 300
	foldEvery = 128
	// TicksMax is how many ticks a history holds at most.
	TicksMax = ticksKept + foldEvery
	// summaryBeats is how long a step that is no tick plays in the sandbox.
	summaryBeats = 0.5
)

// ClockRuns reports whether playback continues past the end of the history.
func (p *Playhead) ClockRuns() bool { return (p.Run.Forked || p.Run.Live()) && !p.clockHeld }

// Ticking reports whether the playhead is at the end of the history and the clock is running.
func (p *Playhead) Ticking() bool {
	return p.Playing && p.Run.clock != nil && p.Told() >= p.Run.Timeline.Len()-1
}

// TrackLength is the length of the timeline on screen. It leaves out the rest of the newest tick,
// which would make the playhead tremble.
func (p *Playhead) TrackLength() float32 {
	if p.Ticking() {
		return p.Beat
	}
	return p.Run.Plan.Total
}

// IsTick reports whether the running clock added step n.
func (r *Run) IsTick(n int) bool {
	span := r.Timeline.ClockSpan(n)
	return span > 0 && span <= TickLength
}

// continued returns a run with the same commands and undo history, on a timeline that differs only
// in its clock steps.
func (r *Run) continued(tl *trace.Timeline) *Run {
	next := *r
	next.Timeline, next.walk = tl, tl.Walk()
	next.base, next.clock = r.Home(), nil
	next.finish()
	return &next
}

// runClock moves forward by a number of beats, adding ticks as it needs them.
func (p *Playhead) runClock(beats float32) error {
	p.Beat += beats
	for p.Beat > p.Run.Plan.Total {
		ahead := p.Beat - p.Run.Plan.Total
		if r := p.Run.readyToTick(); r != p.Run {
			p.Run, p.Beat = r, r.Plan.Total+ahead
		}
		if err := p.Run.tick(); err != nil {
			p.Rest(p.Run.Plan.Total)
			return err
		}
	}
	return nil
}

// readyToTick returns the run, or its continuation with a new clock and the old ticks folded.
func (r *Run) readyToTick() *Run {
	if r.clock != nil && r.Timeline.Len()-r.clock.Timeline().Fork() < foldEvery {
		return r
	}
	next := r.continued(r.Timeline.FoldClock(r.Timeline.Len(), ticksKept))
	next.clock = trace.NewPlayer(next.Timeline, next.Timeline.Len())
	return next
}

// tick appends a tick to a run that readyToTick has returned.
func (r *Run) tick() error {
	advance := r.clock.RunClockToEvent // the other screens animate one event at a time
	if r.OnClusterScreen() {
		advance = r.clock.RunClock
	}
	if err := advance(TickLength); err != nil {
		return err
	}
	r.Timeline = r.clock.Timeline()
	r.walk.Timeline = r.Timeline
	n := r.Timeline.Len()
	step := r.Timeline.Step(n)
	beat := r.paced(n, story.BeatOf(step, r.Timeline.ClockSpan(n)))
	beat.Start = r.Plan.Total
	r.Plan.Beats, r.Plan.Total = append(r.Plan.Beats, beat), beat.End()
	if len(step.Events) > 0 {
		r.derived = derived{judged: r.derived.judged, broke: r.derived.broke}
	}
	return nil
}

// paced adjusts the beat of step n to the running clock, which shows a second per second.
func (r *Run) paced(n int, beat story.Beat) story.Beat {
	switch {
	case r.IsTick(n) && (r.OnClusterScreen() || len(r.Timeline.Step(n).Events) == 0):
		return story.Beat{Dur: max(float32(r.Timeline.ClockSpan(n))/float32(api.Second), 0.01)}
	case r.Live() && len(r.Steps) > 0 && n <= r.Steps[0]:
		return story.Beat{Dur: max(summaryBeats/float32(r.Steps[0]), 0.01), Rest: beat.Rest}
	case r.Live() || r.Timeline.ClockSpan(n) > TickLength:
		return story.Beat{Dur: summaryBeats, Rest: beat.Rest}
	}
	return beat
}

// paceClock applies paced to the whole plan.
func (r *Run) paceClock() {
	r.Plan.Total = r.Plan.Lead
	for i, beat := range r.Plan.Beats {
		beat = r.paced(i+1, beat)
		beat.Start = r.Plan.Total
		r.Plan.Beats[i] = beat
		r.Plan.Total += beat.Dur + beat.Rest
	}
}

// FoldClock ends the history at the displayed tick and folds the ticks before it, in preparation
// for a command.
func (p *Playhead) FoldClock() {
	tl, n := p.Run.Timeline, p.Told()
	if first := tl.ClockStart(tl.Len()); n >= first && first < tl.Len() {
		p.Run = p.Run.continued(tl.FoldClock(n, 0))
		p.Beat = p.Run.Plan.Total
	}
}

// skipped returns the run continued by one clock step. With an error, that step is shorter.
func (r *Run) skipped(span api.Span) (*Run, error) {
	clock := trace.NewPlayer(r.Timeline, r.Timeline.Len())
	err := clock.RunClock(span)
	return r.continued(clock.Timeline()), err
}

// SkipAhead runs the clock from the end of the history in one step.
func (p *Playhead) SkipAhead(span api.Span) (err error) {
	p.Run, err = p.Run.skipped(span)
	p.Rest(p.Run.Plan.Total)
	return err
}

// Wait is SkipAhead as a command, which Undo takes back.
func (p *Playhead) Wait(span api.Span) error {
	before, beat := p.Run, p.Beat
	err := p.SkipAhead(span)
	p.Run.Before, p.Run.BeforeBeat = before, beat
	p.undone = nil
	return err
}

// Rewind rests at a simulated time, and splits the folded clock step that holds it.
func (p *Playhead) Rewind(at api.Time) {
	tl := p.Run.Timeline
	if !p.Run.IsTick(tl.StepAt(at)) {
		tl = tl.SplitClock(at)
	}
	if tl != p.Run.Timeline {
		p.Run = p.Run.continued(tl)
		p.Run.journal = ""
	}
	p.Rest(p.Run.Plan.Beat(tl.StepAt(at)))
}
