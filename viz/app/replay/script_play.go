package replay

import (
	"errors"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// faultTime outlasts a broker's session and a request's timeout, so that a fault has its effect.
const faultTime = 35 * api.Second

// ErrNoMessage says that the message which a command has dropped or delayed was not there.
var ErrNoMessage = errors.New("that message is not sent")

// Tried is a script that has been played with a change, beside the script as it was.
type Tried struct {
	// Original ends with the same wait as Timeline, so that the two can be compared.
	Timeline, Original *trace.Timeline
	// RanOn is that wait, which lets the change have its effect. It is often 0.
	RanOn api.Span
	// Shared is the last step before a fault, and Faulted the fault's last. Both are 0 for a
	// setting.
	Shared, Faulted int
	Skipped         []Skipped
	// HasJumped says that a long wait has become a jump.
	HasJumped bool
	// IsUnmet says that the reader's fault has waited for a message in vain.
	IsUnmet bool

	script *Script
	// played has, for each command of the script, the steps that it has taken.
	played []stepRange
}

type stepRange struct{ after, end int }

// Skipped is a command of the script that has become impossible.
type Skipped struct {
	// Step is the one after which it was due, and Original its own step in the script.
	Step, Original int
	Cause          error
}

// playing is a Tried under way.
type playing struct {
	Tried
	player  *trace.Player
	changes []Change
	casts   []subject.Cast // of each change
	spent   int64          // in the units of Player.Work
}

// With plays the script from its start with other settings. An error says why Kafka refuses one.
func (s *Script) With(changes ...Change) (*Tried, error) {
	p := &playing{Tried: Tried{script: s}, changes: changes,
		player: trace.NewPlayer(trace.Empty(trace.Journal{}), 0)}
	for _, change := range changes {
		cast, err := s.castFor(change)
		if err != nil {
			return nil, err
		}
		p.casts = append(p.casts, cast)
	}
	for i := range s.commands {
		if err := p.give(i, true); err != nil {
			return nil, err
		}
	}
	return p.finish(0)
}

// WithFault gives some commands after a step, and then the rest of the script.
func (s *Script) WithFault(step int, fault []string) (*Tried, error) {
	p := &playing{Tried: Tried{script: s, Shared: step},
		player: trace.NewPlayer(s.timeline, step)}
	known := p.player.World().Net.Pending()
	for _, text := range fault {
		if err := p.giveFault(text); err != nil {
			return nil, err
		}
	}
	added := p.player.World().Net.Pending()
	added = slices.DeleteFunc(added,
		func(f network.Pending) bool { return slices.Contains(known, f) })
	p.Faulted = p.player.Len()
	faultedAt := p.player.World().Now
	for i, c := range s.commands {
		var err error
		switch {
		case c.end <= step:
			p.played = append(p.played, stepRange{after: c.entry.At, end: c.end})
		case c.entry.At < step:
			err = p.passRest(step, c.end)
			p.played = append(p.played, stepRange{after: c.entry.At, end: p.player.Len()})
		default:
			err = p.give(i, false)
		}
		if err != nil {
			return nil, err
		}
	}
	tried, err := p.finish(max(faultTime-api.Span(p.player.World().Now-faultedAt), 0))
	if err == nil {
		tried.IsUnmet = slices.ContainsFunc(added, p.player.World().Net.IsPending)
	}
	return tried, err
}

// giveFault plays one of the reader's commands. A wait of the script's that is under way must not
// go on before the next of them.
func (p *playing) giveFault(text string) error {
	l, err := line.Parse(text)
	if err != nil {
		return err
	}
	if l.Verb == "wait" {
		typed := command{line: l}
		return p.pass(typed.span(), func() error { return p.player.Do(text, trace.StepsMax) })
	}
	return p.within(commandWork, func() error { return p.player.Do(text, p.player.Len()+1) })
}

// skipUnmet notes the script's faults whose record's message has not come.
func (p *playing) skipUnmet() {
	for i, c := range p.script.commands {
		if c.named != "" && p.player.World().Net.IsPending(c.meant.fault) {
			p.Skipped = append(p.Skipped,
				Skipped{Step: p.played[i].end, Original: c.entry.At + 1, Cause: ErrNoMessage})
		}
	}
	sorting.Stable(p.Skipped, func(a, b Skipped) int { return a.Original - b.Original })
}

func wait(p *trace.Player, span api.Span) error {
	if span == 0 {
		return nil
	}
	return p.Do(fmt.Sprint("wait ", span, " brief"), trace.StepsMax)
}

// give plays the command with an index. With waitsAhead, a fault of a record's message is given at
// the start of its producer, since with another setting that message may come sooner.
func (p *playing) give(index int, waitsAhead bool) (err error) {
	s, c, after := p.script, &p.script.commands[index], p.player.Len()
	if c.named == "" || !waitsAhead {
		err = p.giveOrSkip(c)
	}
	for _, later := range s.commands[index:] {
		if err == nil && waitsAhead && later.named != "" && later.start == index {
			err = p.player.Do(later.named, trace.StepsMax)
		}
	}
	p.played = append(p.played, stepRange{after: after, end: p.player.Len()})
	return err
}

func (p *playing) giveOrSkip(c *command) error {
	s, w := p.script, p.player.World()
	skip := func(cause error) {
		p.Skipped = append(p.Skipped,
			Skipped{Step: p.player.Len(), Original: c.entry.At + 1, Cause: cause})
	}
	entry, isThere := c.meant.underWay(w, c.entry)
	changed := c.line
	for i, change := range p.changes {
		if s.gets(c, change, p.casts[i]) {
			changed = change.apply(w, changed)
		}
	}
	again := func() error { return p.player.Again(entry, trace.StepsMax) }
	switch {
	case !isThere && c.named != "": // a fault may have held that message up
		if err := p.player.Do(c.named, trace.StepsMax); err != nil {
			skip(ErrNoMessage)
		}
	case !isThere:
		skip(ErrNoMessage)
	case c.line.Verb == "wait" && c.span() > s.between(c.entry.At, c.end): // it was cut short
		return p.passRest(c.entry.At, c.end)
	case c.line.Verb == "wait":
		return p.pass(c.span(), again)
	case changed.String() != c.line.String():
		return p.giveChanged(changed)
	default:
		err := p.within(commandWork, again)
		if refusal, isRefusal := errors.AsType[*line.Error](err); !isRefusal ||
			refusal.Key == line.ErrManyLines {
			return err
		}
		skip(err)
	}
	return nil
}

// span is the time that a wait asks for, or 0 if it waits for an event.
func (c *command) span() api.Span {
	parsed, _ := c.line.Command() // the player reports its error
	return parsed.Span
}

// giveChanged returns Kafka's own words if it refuses the setting.
func (p *playing) giveChanged(l line.Line) error {
	before := p.player.Len()
	if err := p.player.Do(l.String(), trace.StepsMax); err != nil {
		return err
	}
	step := p.player.Last(before)[0]
	isRefusal := func(e event.Event) bool { return e.Kind == event.ConfigRefused }
	if slices.ContainsFunc(step.Events, isRefusal) && l.Verb != "alter" && l.Verb != "configure" {
		return &line.Error{Key: line.ErrSetting, Got: step.Words}
	}
	return nil
}

// unfinished counts the work under way in a world: the records that have no answer or are not yet
// committed, and the requests that carry records.
func unfinished(w *world.World) int64 {
	count := w.Outcome().Pending
	for r := range cluster.Replicas(w) {
		if r.Log != nil && r.Up && !fate.IsInternal(w, r.Topic) {
			count += r.Log.EndOffset - r.Log.HW
		}
	}
	for _, m := range cluster.MessageList(w) {
		if m.Request.Kind == api.Produce {
			count++
		}
	}
	return count
}

// finish lets both runs go on for some time, and then for as long as the changed one has more work
// under way. A script's last wait was measured for the scene as told.
func (p *playing) finish(least api.Span) (*Tried, error) {
	const longPause = 5 * api.Second
	s := p.script
	waitBoth := func(span api.Span, own, original *trace.Player) error {
		return errors.Join(wait(original, span),
			p.spend(own, commandWork, func() error { return wait(own, span) }))
	}
	p.Timeline, p.Original = p.player.Timeline(), trace.NewPlayer(s.timeline, s.last).Timeline()
	p.RanOn = (least + api.Second - 1) / api.Second * api.Second
	own := trace.NewPlayer(p.Timeline, p.Timeline.Len())
	original := trace.NewPlayer(p.Original, s.last)
	err := waitBoth(p.RanOn, own, original)
	for err == nil && p.RanOn < retryTime &&
		unfinished(own.World()) > unfinished(original.World()) {
		pause := longPause
		if p.RanOn < longPause {
			pause = api.Second
		}
		p.RanOn += pause
		err = waitBoth(pause, own, original)
	}
	if err == nil && p.RanOn > 0 { // one wait reads better than many, once the lines are opened
		original = trace.NewPlayer(p.Original, s.last)
		err = errors.Join(wait(p.player, p.RanOn), wait(original, p.RanOn))
		p.Timeline, p.Original = p.player.Timeline(), original.Timeline()
	}
	p.skipUnmet()
	return &p.Tried, err
}

// StepOf is the step of the Timeline that stands for one of the script: the end of the same
// command, or the same time within it.
func (t *Tried) StepOf(original int) int {
	s := t.script
	i := slices.IndexFunc(s.commands, func(c command) bool { return original <= c.end })
	if original == 0 || i < 0 {
		return min(original, t.Timeline.Len())
	}
	c, played := &s.commands[i], t.played[i]
	if original == c.end || played.after == played.end {
		return played.end
	}
	step := played.after + 1
	until := endOf(t.Timeline, played.after).Add(s.between(c.entry.At, original))
	for step < played.end && endOf(t.Timeline, step+1) <= until {
		step++
	}
	return step
}

// LaterFaults are the script's own commands that take a node down after the reader's fault.
func (t *Tried) LaterFaults() (commands []string) {
	for _, c := range t.script.commands {
		isSkipped := func(s Skipped) bool { return s.Original == c.entry.At+1 }
		takesDown := slices.Contains([]string{"kill", "stop", "pause", "crash"}, c.line.Verb)
		if t.Faulted > 0 && c.entry.At >= t.Shared && takesDown &&
			!slices.ContainsFunc(t.Skipped, isSkipped) {
			commands = append(commands, c.line.String())
		}
	}
	return commands
}
