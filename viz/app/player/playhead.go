package player

import (
	"highwater/sim/world"
	"highwater/text/i18n"
)

// How long a move to another stop takes at most, in seconds at speed 1.
const (
	forwardMost = 6.0
	cueMost     = 2.5 // as in web/embed/recorded.js
	backMost    = 1.5
	backRate    = 2.0 // in beats a second, at least
)

// Playhead is the run on screen, the moment in it, and how that moment moves, like the position of
// a video player. For example, "next" sets it moving, and it comes to rest at the following stop.
//
// Its moment is a Beat, which is playback time and not the cluster's: a week of waiting may take as
// long as one Fetch. It is a value, so a copy can stand at another moment of the same run.
type Playhead struct {
	Run     *Run
	Beat    float32
	Playing bool
	Speed   float32
	// Reduced says that the reader wants no motion, so that every move is a jump.
	Reduced bool
	// Seeks counts the moves to a given moment.
	Seeks int

	figure    *Figure // its range limits the moment
	aim       aim
	resting   float32 // seconds until a playing figure leaves its stop
	unread    bool    // that rest does not allow for the stop's line yet
	pausesAt  float32 // the moment at which a playing figure waits for its reader; 0 for its end
	clockHeld bool    // a replay is on screen
	undone    []*Run
}

// aim is a moment that the playhead is moving to by itself.
type aim struct {
	on   bool
	beat float32
	rate float32 // beats a second at speed 1
}

// NewPlayhead returns a playhead without a run, which keeps within a figure's range.
func NewPlayhead(figure *Figure) Playhead { return Playhead{Speed: 1, figure: figure} }

// Open shows a run from its first stop. A sandbox starts playing.
func (p *Playhead) Open(r *Run) {
	p.Run, p.undone = r, nil
	p.Rest(0)
	if len(r.Stops) > 0 {
		p.Rest(r.StopBeat(0))
	}
	p.Playing = r.Live() && !p.Reduced
}

// Step is the last step that is complete, and whether the playhead rests on it.
func (p *Playhead) Step() (n int, still bool) {
	n = p.Told()
	return n, n == p.Shown()
}

// Told is the last step that is complete: words never run ahead of the picture.
func (p *Playhead) Told() int { return p.Run.Complete(p.Beat) }

// Shown is the step that is playing, or else the last complete one.
func (p *Playhead) Shown() int {
	n, _ := p.Run.Plan.At(p.Beat)
	return n
}

// World is the world after the last complete step, to be read only.
func (p *Playhead) World() *world.World { return p.Run.World(p.Told()) }

// StopNow is the stop whose caption belongs to the moment, or -1 between stops.
func (p *Playhead) StopNow() int {
	if i := p.Run.StopAt(p.Beat); i >= 0 && p.Run.Steps[i] == p.Told() {
		return i
	}
	return -1
}

// AtEnd reports whether the moment is the end of the history.
func (p *Playhead) AtEnd() bool { return p.Beat >= p.Run.Plan.Total-Reached }

// AtLastStop reports that the lesson has said what it has to say.
func (p *Playhead) AtLastStop() bool {
	r := p.Run
	return r.Forked || len(r.Stops) > 0 && r.StopAt(p.Beat) == len(r.Stops)-1
}

// Moving reports whether time passing will move the playhead.
func (p *Playhead) Moving() bool { return p.Playing || p.aim.on }

// Seeking reports whether the playhead is on its way to a given moment.
func (p *Playhead) Seeking() bool { return p.aim.on }

// Clamp returns the nearest moment that may be shown.
func (p *Playhead) Clamp(beat float32) float32 {
	if !p.HasRange() {
		return min(max(beat, 0), p.Run.Plan.Total)
	}
	span := p.figure.Span(p.Run)
	return min(max(beat, span.First), span.Last)
}

// Rest jumps to a moment and stops there.
func (p *Playhead) Rest(beat float32) {
	p.Beat = p.Clamp(beat)
	p.Playing, p.aim = false, aim{}
	p.Seeks++
}

// GoTo moves to a moment in view of the reader.
func (p *Playhead) GoTo(beat float32) {
	beat = p.Clamp(beat)
	distance := beat - p.Beat
	if p.Reduced || distance == 0 {
		p.Rest(beat)
		return
	}
	p.Playing = false
	p.Seeks++
	p.aim = aim{on: true, beat: beat, rate: max(1, distance/forwardMost)}
	if distance < 0 {
		p.aim.rate = max(backRate, -distance/backMost)
	}
}

// PlayInto is GoTo for a reader who is busy with the text, and must not have to wait.
func (p *Playhead) PlayInto(beat float32) {
	p.GoTo(beat)
	p.aim.rate = max(p.aim.rate, (p.aim.beat-p.Beat)/cueMost)
}

// Settle finishes a move that is under way, so that the next one begins where it would have ended.
func (p *Playhead) Settle() {
	if p.aim.on {
		p.Beat, p.aim = p.aim.beat, aim{}
	}
}

// Finish ends a transition that is visibly under way at the stop that it leads to, and reports
// whether there was one.
func (p *Playhead) Finish() bool {
	r := p.Run
	i := r.StopAt(p.Beat)
	if !p.aim.on || p.aim.beat <= p.Beat || i >= 0 && p.Beat <= r.StopBeat(i)+3*Reached {
		return false
	}
	p.Settle()
	return true
}

// Abandon ends a move that is under way where it is.
func (p *Playhead) Abandon() { p.aim = aim{} }

// Advance moves by some seconds of real time, and reports whether anything has changed. Its error
// is the clock's.
func (p *Playhead) Advance(seconds float32, lang i18n.Lang) (changed bool, err error) {
	beats := seconds * p.Speed
	switch {
	case p.aim.on:
		p.approach(float32(beats * p.aim.rate))
	case !p.Playing:
		return false, nil
	case p.HasRange():
		return p.playRange(beats, lang), nil
	case p.ClockRuns() && p.Run.StopAt(p.Beat) == len(p.Run.Stops)-1:
		err = p.runClock(beats)
	default:
		p.playToNextStop(beats, lang)
	}
	return true, err
}

func (p *Playhead) approach(beats float32) {
	p.Beat = min(max(p.aim.beat, p.Beat-beats), p.Beat+beats)
	if p.Beat == p.aim.beat {
		p.aim = aim{}
	}
}

// playToNextStop pauses at the stop, where there is something to read.
func (p *Playhead) playToNextStop(beats float32, lang i18n.Lang) {
	r := p.Run
	next := r.Plan.Total
	if i := r.onward(r.StopAt(p.Beat), 1); i < len(r.Stops) {
		p.passAside(i)
		next = r.StopBeat(i)
		beats = float32(beats * r.readingRate(i, 1, lang))
	}
	p.Beat += beats
	if p.Beat >= next-Reached {
		p.Beat, p.Playing = next, false
	}
}

// Play starts playback.
func (p *Playhead) Play() {
	if p.HasRange() {
		p.startRange()
		return
	}
	p.Playing = true
}

// Pause stops playback. In a tick it returns to the tick's start, whose state is on display.
func (p *Playhead) Pause() {
	if n, still := p.Step(); !still && p.Run.IsTick(n+1) {
		p.Beat = p.Run.Plan.Beat(n)
	}
	p.Playing, p.aim = false, aim{}
}

// Toggle plays or pauses. At the end of a lesson it begins again, and without motion it jumps to
// the next stop.
func (p *Playhead) Toggle(lang i18n.Lang) {
	switch {
	case p.Moving():
		p.Pause()
	case p.HasRange(), p.ClockRuns() && (p.AtEnd() || p.Run.IsTick(p.Told()+1)):
		p.Play()
	default:
		if p.AtEnd() {
			p.Beat = 0
		}
		p.Playing = true
		if p.Reduced {
			p.StopBy(1, lang)
		}
	}
}

// StepBy goes on or back by steps. Its error is the clock's.
func (p *Playhead) StepBy(steps int) (err error) {
	p.Settle()
	if steps > 0 && p.Run.Live() && p.ClockRuns() && p.AtEnd() {
		err = p.runClock(2 * Reached) // adds the tick to step through
	}
	n, still := p.Step()
	if steps < 0 && !still {
		n++
	}
	p.GoTo(p.Run.Plan.Beat(n + steps))
	return err
}

// StopBy goes to the next stop (1) or to the previous one (-1).
func (p *Playhead) StopBy(direction int, lang i18n.Lang) {
	p.Settle()
	if p.HasRange() {
		p.stopInRange(direction, lang)
		return
	}
	r := p.Run
	i := r.StopAt(p.Beat)
	if pastStop := i >= 0 && p.Beat > r.StopBeat(i)+Reached; direction > 0 || !pastStop {
		i = r.onward(i, direction)
	}
	switch {
	case i < 0:
		p.GoTo(0)
	case i >= len(r.Stops):
		p.GoTo(r.Plan.Total)
	default:
		p.passAside(i)
		p.GoTo(r.StopBeat(i))
		if direction > 0 {
			p.aim.rate = r.readingRate(i, p.aim.rate, lang)
		}
	}
}

// passAside skips the rest at the advice before stop i, if no step lies between it and the moment.
func (p *Playhead) passAside(i int) {
	r := p.Run
	if r.Aside(i-1) && !r.Aside(i) && p.Beat < r.StopBeat(i-1) && p.Told() == r.Steps[i-1] {
		p.Beat = r.StopBeat(i-1) + 2*Reached
	}
}
