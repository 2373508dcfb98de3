package player

import (
	"cmp"
	"slices"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/core/api"
	"highwater/viz/app/replay"
	"highwater/viz/words/incident"
)

// ComparisonKind says where the second run comes from.
type ComparisonKind uint8

// The kinds of comparison.
const (
	// NoComparison shows one run.
	NoComparison ComparisonKind = iota
	// Variants shows another variant of the lesson at every moment.
	Variants
	// Cure shows the outcome with a stop's cure, at that stop only. The story goes on without it.
	Cure
	// Replayed is the learner's history beside the same commands with another setting.
	Replayed
)

// Comparison is a second run beside the playhead's. The zero value compares nothing.
type Comparison struct {
	kind  ComparisonKind
	other *Run

	// origin and originBeat are where the comparison was opened.
	origin     *Run
	originBeat float32
	OwnLink    link.Link // opens the history of a replay
	// Hidden keeps the second run of a replay off the screen.
	Hidden bool

	stop, otherStop int            // of a Cure: its index in origin and in other
	replay          *replay.Replay // of a Replayed comparison
}

// Kind is the comparison that is on screen at the playhead's moment.
func (c *Comparison) Kind(p *Playhead) ComparisonKind {
	if c.kind == Cure && (p.Run != c.origin || p.CureStop() != c.stop) {
		return NoComparison
	}
	return c.kind
}

// Beside is the second run if it is shown at every moment, and otherwise nil.
func (c *Comparison) Beside() *Run {
	if c.kind == Cure {
		return nil
	}
	return c.other
}

// Replay is the replay with another setting, or nil.
func (c *Comparison) Replay() *replay.Replay { return c.replay }

// Own is the learner's own history and moment, which a replay hides.
func (c *Comparison) Own(p *Playhead) (*Run, float32) {
	if c.kind == Replayed {
		return c.origin, c.originBeat
	}
	return p.Run, p.Beat
}

// Moment is what to show of the second run beside the playhead's moment, or nil.
func (c *Comparison) Moment(p *Playhead) (*Run, float32) {
	n, phase := p.Run.Plan.At(p.Beat)
	switch kind := c.Kind(p); {
	case kind == NoComparison, c.Hidden:
		return nil, 0
	case kind == Cure:
		return c.other, c.other.StopBeat(c.otherStop)
	case kind == Replayed && n == 0:
		return c.other, 0
	case kind == Replayed:
		return c.other, c.other.beatIn(c.replay.Aligned(n), phase)
	case p.Run.Live() && len(p.Run.Steps) > 0 && n > p.Run.Steps[0]:
		beat := c.followClock(p.Run.elapsed(n), phase)
		return c.other, beat
	}
	return c.other, p.Run.Aligned(p.Beat, c.other)
}

// beatIn is the moment at a phase of step n.
func (r *Run) beatIn(n int, phase float32) float32 {
	step := r.Plan.Beats[n-1]
	return step.Start + float32(phase*step.Dur)
}

// elapsed is the simulated time from a sandbox's stop to the end of a step.
func (r *Run) elapsed(step int) api.Span {
	return api.Span(r.Timeline.Step(step).At - r.Timeline.Step(r.Steps[0]).At)
}

// followClock runs the other sandbox's clock as far as the time on display, unless a jump lies
// between, and returns that moment. At the limit of a history, the other side stands still.
func (c *Comparison) followClock(wanted api.Span, phase float32) float32 {
	missing := func() api.Span { return wanted - c.other.elapsed(c.other.Timeline.Len()) }
	var err error
	if gap := missing(); gap > api.Second && gap <= incident.ClockSkipMax {
		c.other, err = c.other.skipped(gap)
	}
	for err == nil && missing() > 0 && missing() <= api.Second {
		c.other = c.other.readyToTick()
		err = c.other.tick()
	}
	r, tl := c.other, c.other.Timeline
	n := min(tl.StepAt(tl.Step(r.Steps[0]).At.Add(wanted)), tl.Len())
	if !r.IsTick(n) {
		return r.Plan.Beat(n)
	}
	return r.beatIn(n, phase)
}

// OpenVariant shows another variant. Two sandboxes both play from their start.
func (c *Comparison) OpenVariant(p *Playhead, other *Run) {
	*c = Comparison{kind: Variants, other: other}
	if other.Live() {
		p.Rest(p.Run.StopBeat(0))
		p.Playing = !p.Reduced
	}
}

// SwapIfShown keeps comparing two variants when the playhead is about to switch to the other one.
func (c *Comparison) SwapIfShown(p *Playhead, next *Run) {
	if c.kind == Variants && c.other.Variant == next.Variant {
		c.other = p.Run.Home()
	}
}

// CureStop returns the index of the current stop if it offers a cure, and otherwise -1.
func (p *Playhead) CureStop() int {
	r, i := p.Run, p.StopNow()
	if i < 0 || r.Stops[i].Cure == nil || r.Forked || p.Shown() != r.Steps[i] {
		return -1
	}
	return i
}

// OpenCure shows the playhead's CureStop as it is in the run with that cure, and reports whether
// that run has the stop.
func (c *Comparison) OpenCure(p *Playhead, withCure *Run) bool {
	stop := p.CureStop()
	other, otherStop := withCure.withCuredStop(p.Run.Stops[stop].ID)
	if otherStop < 0 {
		return false
	}
	other.finish()
	*c = Comparison{kind: Cure, other: other, origin: p.Run, stop: stop, otherStop: otherStop}
	return true
}

// CuredStop is the stop on the cured side of a Cure. Its text says what differs.
func (c *Comparison) CuredStop() *lesson.Stop { return &c.other.Stops[c.otherStop] }

// withCuredStop returns a copy of a run in which a stop has its cured text, even if the run itself
// skips that stop, and the stop's index.
func (r *Run) withCuredStop(id string) (*Run, int) {
	n, at := slices.IndexFunc(r.Played.Cured, func(st lesson.Stop) bool { return st.ID == id }),
		r.FindStop(id)
	if n < 0 || at < 0 {
		return nil, -1
	}
	with, stop := *r, r.Played.Cured[n]
	with.Stops = slices.Clone(r.Stops)
	if r.Stops[at].ID == id {
		stop.Say = cmp.Or(stop.Say, r.Stops[at].Say)
		with.Stops[at] = stop
		return &with, at
	}
	if r.Stops[at].Step <= stop.Step { // a skipped stop's name leads to the one before it
		at++
	}
	with.Stops = slices.Insert(with.Stops, at, stop)
	return &with, at
}

// OpenReplay shows a replay of the playhead's history. ownLink becomes OwnLink.
func (c *Comparison) OpenReplay(p *Playhead, both *replay.Replay, ownLink link.Link) {
	own := p.Run
	*c = Comparison{kind: Replayed, other: own.continued(both.Changed), replay: both,
		origin: own, originBeat: p.Beat, OwnLink: ownLink}
	p.clockHeld = true
}

// GoToParting plays a replay through the parting of its runs, to where it rests. While the second
// run is Hidden, that moment is too, so the learner's own stays on screen.
func (c *Comparison) GoToParting(p *Playhead, animate bool) {
	if c.Hidden {
		p.Run = c.origin
		p.Rest(c.originBeat)
		return
	}
	p.Run = c.origin.continued(c.replay.Original)
	end := p.Run.Plan.Beat(c.replay.Rest)
	if !animate {
		p.Rest(end)
		return
	}
	p.Rest(p.Run.Plan.Beat(c.replay.Start))
	p.GoTo(end)
}

// Rewind is Playhead.Rewind that keeps the steps of a replay, by which its runs are aligned.
func (c *Comparison) Rewind(p *Playhead, at api.Time) {
	if c.kind == Replayed {
		step := min(p.Run.Timeline.StepAt(at), p.Run.Timeline.Len())
		for step < p.Run.Timeline.Len() && p.Run.TimeAfter(step+1) == at { // all of that instant
			step++
		}
		p.Rest(p.Run.Plan.Beat(step))
	} else {
		p.Rewind(at)
	}
}

// Close ends a comparison of one of the given kinds. A replay returns to the learner's own history.
func (c *Comparison) Close(p *Playhead, kinds ...ComparisonKind) {
	if !slices.Contains(kinds, c.kind) {
		return
	}
	if c.kind == Replayed {
		p.Run, p.clockHeld = c.origin, false
		p.Rest(c.originBeat)
	}
	*c = Comparison{}
}
