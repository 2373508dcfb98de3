package trace

import (
	"cmp"
	"fmt"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/world"
)

const (
	// snapEvery is the number of steps after which a world is kept.
	snapEvery = 64
	// snapWork is the work (Run.Work, about microseconds) after which a world is kept as well, so
	// that a seek never repeats a cleaner's pass over megabytes.
	snapWork = 600
)

type snap struct {
	at    int // the world after this step
	entry int // lines applied so far
	run   *sim.Run
}

// Timeline is a history: steps 1 to Len, and the world after each. It never changes.
type Timeline struct {
	journal Journal
	// commands are what the journal's lines say, so that a replay need not read them again.
	commands []parsedEntry
	steps    []event.Step
	snaps    []snap
	fork     int
	// clockWork is the work spent on clock steps.
	clockWork int64
	pinned    int // steps that are never folded
	// boundaries are the times at which a clock step ends even after folding.
	boundaries []api.Time
	// snapshotBytes is about what the snaps take, or more once some have been dropped.
	snapshotBytes int64
}

// parsedEntry has either a command, which never changes, or the length of a clock step. It is small
// because a game adds one at every tick, and copies them all when it branches.
type parsedEntry struct {
	command *world.Command
	clock   api.Span
}

func (e parsedEntry) waits() bool { return e.command == nil || e.command.Verb == world.WaitFor }

// Empty returns the timeline without a step.
func Empty(j Journal) *Timeline {
	j.Lines = nil
	return &Timeline{journal: j, snaps: []snap{{run: sim.NewRun()}}}
}

// Len returns the number of steps.
func (t *Timeline) Len() int { return len(t.steps) }

// Step returns the step that led to World(i), for i from 1 to Len.
func (t *Timeline) Step(i int) event.Step { return t.steps[i-1] }

// Fork returns the position up to which the timeline is that of the one it was made from.
func (t *Timeline) Fork() int { return t.fork }

// Journal returns the lines that the timeline was played from.
func (t *Timeline) Journal() Journal {
	j := t.journal
	j.Lines = j.Lines[:len(j.Lines):len(j.Lines)]
	return j
}

// World returns the world after step i, for i from 0 (before everything) to Len. It is a clone of
// the caller's own.
func (t *Timeline) World(i int) *world.World { return t.run(i).W }

// run returns the run after step i, to be gone on with.
func (t *Timeline) run(i int) *sim.Run {
	s := t.snapAt(i)
	r := s.run.Clone()
	entry := s.entry
	for n := s.at; n < i; n++ {
		entry = t.advance(r, n, entry)
	}
	return r
}

// advance repeats the step after n, which succeeded before, and returns the lines applied.
func (t *Timeline) advance(r *sim.Run, n, entry int) int {
	if entry < len(t.journal.Lines) && t.journal.Lines[entry].At == n {
		if t.journal.Lines[entry].IsClock() {
			runClock(r, t.commands[entry].clock, false, clockWorkMax)
		} else if _, err := sim.Do(r, *t.commands[entry].command); err != nil {
			panic("replay of step " + fmt.Sprint(n+1) + ": " + err.Error())
		}
		return entry + 1
	}
	if _, ok := continueWait(r, n); !ok {
		panic("replay of step " + fmt.Sprint(n+1) + ": nothing happens")
	}
	return entry
}

// continueWait makes the step after n, if a wait goes on.
func continueWait(r *sim.Run, n int) (event.Step, bool) {
	if n >= toldStepsMax {
		return sim.Rest(r)
	}
	return sim.Next(r)
}

func (t *Timeline) snapAt(i int) snap {
	lo, hi := 0, len(t.snaps)
	for hi-lo > 1 {
		if mid := (lo + hi) / 2; t.snaps[mid].at <= i {
			lo = mid
		} else {
			hi = mid
		}
	}
	return t.snaps[lo]
}

// Player makes a timeline line by line.
type Player struct {
	t   Timeline
	run *sim.Run
	// work is Run.Work at the last snapshot, checked the step of the last full check.
	work    int64
	checked int
	// extraSnaps counts the latest snapshots that were kept only for retracing.
	extraSnaps int
	retracing  retracing
}

// NewPlayer returns a player that goes on after step i of the timeline.
func NewPlayer(t *Timeline, i int) *Player {
	entry := 0
	for entry < len(t.journal.Lines) && t.journal.Lines[entry].At < i {
		entry++
	}
	snaps := len(t.snaps)
	for t.snaps[snaps-1].at > i {
		snaps--
	}
	p := &Player{run: t.run(i), t: Timeline{
		journal: t.journal,
		steps:   t.steps[:i:i],
		snaps:   t.snaps[:snaps:snaps],
		fork:    i,
		pinned:  min(t.pinned, i),
	}}
	p.run.Steps, p.t.clockWork = i, t.clockWork // folding renumbers the steps of snapshots
	p.t.journal.Lines = t.journal.Lines[:entry:entry]
	p.t.commands = t.commands[:entry:entry]
	p.t.boundaries = t.boundariesUpTo(i)
	p.t.snapshotBytes = t.snapshotBytes
	p.work, p.checked = p.t.snaps[snaps-1].run.Work, i
	return p
}

// Do reads a line and gives it to the world.
func (p *Player) Do(text string, max int) error {
	l, err := line.Parse(text)
	if err != nil {
		return err
	}
	return p.Give(l, text, max)
}

// Give gives a line that has been read to the world and lets it run until the wait that is going on
// is over or max steps are made. A line that cannot be done changes nothing and is not kept.
func (p *Player) Give(l line.Line, text string, max int) error {
	c, err := l.Command()
	if err != nil {
		return err
	}
	return p.give(c, Entry{Text: text}, max)
}

// RunOn lets time pass until nothing is under way any more, without a line of the reader.
func (p *Player) RunOn(max int) error { return p.runOn("", max) }

func (p *Player) runOn(wait string, max int) error {
	c, err := line.ParseCommand(cmp.Or(wait, runOn))
	if err != nil {
		return err
	}
	return p.give(c, Entry{Text: wait, RunOn: true}, max)
}

// Again gives an entry of another journal.
func (p *Player) Again(e Entry, max int) error {
	if e.IsClock() {
		return p.replayClock(e)
	}
	if e.RunOn {
		return p.runOn(e.Text, max)
	}
	return p.Do(e.Text, max)
}

func (p *Player) give(c world.Command, e Entry, max int) error {
	if len(p.t.journal.Lines) >= LinesMax {
		return &line.Error{Key: line.ErrManyLines, Form: line.FormMost, High: LinesMax}
	}
	if err := checkMetadata(p.run.W); err != nil {
		return err
	}
	e.At = len(p.t.steps)
	before := *p
	err := p.play(c, e, max)
	if p.run.Err != nil {
		p.takeBack(before)
	}
	return err
}

// takeBack returns to an earlier state of the player, after a command that was cut short.
func (p *Player) takeBack(before Player) {
	*p = before
	p.run = p.t.run(p.Len())
	p.run.Steps, p.run.Pulse = p.Len(), before.run.Pulse
}

func (p *Player) play(c world.Command, e Entry, max int) error {
	if before := p.retracing; !p.takeOver(c, e, max) {
		s, err := sim.Do(p.run, c)
		if err != nil {
			return err
		}
		p.t.commands = append(p.t.commands, parsedEntry{command: &c})
		p.t.journal.Lines = append(p.t.journal.Lines, e)
		p.keep(s)
		p.takeOverWait(before, max)
	}
	for len(p.t.steps) < max {
		s, ok := continueWait(p.run, p.Len())
		if !ok {
			break
		}
		p.retracing.earlier = nil
		p.keep(s)
	}
	return p.run.Err
}

func (p *Player) keep(s event.Step) {
	n := len(p.t.steps) + 1
	p.t.steps = append(p.t.steps, s)
	if p.stepsSinceSnapshot() < snapEvery && p.run.Work-p.work < snapWork {
		if p.retracing.on && n <= retracedMax && !hasBacklog(p.run.W) {
			p.extraSnaps++
			p.snapshot()
		}
		return
	}
	if n-p.checked >= snapEvery {
		p.checked = n
		if broken := check.All(p.run.W); len(s.Broken) == 0 {
			p.t.steps[n-1].Broken = broken
		}
	}
	p.work, p.extraSnaps = p.run.Work, 0
	p.snapshot()
}

// stepsSinceSnapshot ignores extra snapshots, so that retracing does not move the full checks.
func (p *Player) stepsSinceSnapshot() int {
	return p.Len() - p.t.snaps[len(p.t.snaps)-1-p.extraSnaps].at
}

func (p *Player) snapshot() {
	kept := snap{at: p.Len(), entry: len(p.t.journal.Lines), run: p.run}
	if !p.retracing.borrows {
		kept.run = p.run.Clone()
	}
	p.t.snaps = append(p.t.snaps, kept)
	if p.extraSnaps == 0 {
		p.t.chargeSnapshot()
	}
}

// Len returns the number of steps so far.
func (p *Player) Len() int { return len(p.t.steps) }

// Waits tells that a wait goes on: time passes without another line.
func (p *Player) Waits() bool { return p.run.Wait.Kind != world.WaitNone }

// Work is how much the simulator has done, in units of about a microsecond. Clock steps have a
// budget of their own and do not count.
func (p *Player) Work() int64 { return p.run.Work - p.t.clockWork }

// Sent is about how many bytes all records take that the lines have asked for.
func (p *Player) Sent() int64 { return p.run.Sent }

// World returns the world as it stands, to be read only.
func (p *Player) World() *world.World { return p.run.W }

// Last returns the steps after the first n.
func (p *Player) Last(n int) []event.Step { return p.t.steps[n:] }

// Timeline returns what has been played so far.
func (p *Player) Timeline() *Timeline {
	t := p.t
	t.steps = t.steps[:len(t.steps):len(t.steps)]
	t.snaps = t.snaps[:len(t.snaps):len(t.snaps)]
	n := len(t.commands)
	t.journal.Lines, t.commands = t.journal.Lines[:n:n], t.commands[:n:n]
	return &t
}

// Play plays a journal from the beginning. With an error comes what could be played.
func Play(j Journal) (*Timeline, error) {
	p := NewPlayer(Empty(j), 0)
	for k, e := range j.Lines {
		if e.At != p.Len() {
			return p.Timeline(), fmt.Errorf("line %d %q is for step %d, but the run ends at %d",
				k+1, e.Text, e.At, p.Len())
		}
		until := StepsMax
		if k+1 < len(j.Lines) {
			until = j.Lines[k+1].At
		}
		if err := p.Again(e, until); err != nil {
			return p.Timeline(), fmt.Errorf("line %d %q: %w", k+1, e.Text, err)
		}
	}
	return p.Timeline(), nil
}

// With returns the timeline in which the line is given after step i instead of what came then. A
// wait that was going on at that moment goes on after it.
func (t *Timeline) With(i int, text string) (*Timeline, error) {
	p := NewPlayer(t, i)
	if err := p.Do(text, StepsMax); err != nil {
		return t, err
	}
	return p.Timeline(), nil
}
