package rerun

import (
	"errors"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// FaultTime outlasts a broker's session and a request's timeout, so that a fault has its effect.
const FaultTime = 35 * api.Second

// RetryTime outlasts the default of delivery.timeout.ms, so that every retry has its result.
const RetryTime = 130 * api.Second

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

	of *Script
	// played has, for each command of the script, the steps that it has taken.
	played []stepRange
}

type stepRange struct{ after, end int }

// playing is a Tried under way.
type playing struct {
	Tried
	run
	// isBrief marks a Branch.
	isBrief bool
}

// With plays the script from its start with other settings. An error says why Kafka refuses one.
func (s *Script) With(edit Edit) (*Tried, error) {
	p := &playing{Tried: Tried{of: s}, run: newRun(edit)}
	p.script = s
	for i := range s.commands {
		c, after := &s.commands[i], p.player.Len()
		if c.named == "" {
			if err := p.giveInOrder(c); err != nil {
				return nil, err
			}
		}
		p.played = append(p.played, stepRange{after: after, end: p.player.Len()})
	}
	return p.finish(0)
}

// WithFault gives some commands after a step, and then the rest of the script. Both runs then go
// on until the fault has had its effect.
func (s *Script) WithFault(step int, fault []string) (*Tried, error) {
	known := s.timeline.World(step).Net.Pending()
	p, err := s.branch(step, fault, false)
	if err != nil {
		return nil, err
	}
	faulted := p.player.Timeline().World(p.Faulted)
	tried, err := p.finish(max(FaultTime-api.Span(p.player.World().Now-faulted.Now), 0))
	if err == nil {
		tried.IsUnmet = slices.ContainsFunc(faulted.Net.Pending(), func(f network.Pending) bool {
			return !slices.Contains(known, f) && p.player.World().Net.IsPending(f)
		})
	}
	return tried, err
}

// Branch is WithFault that ends with the script, and lets each of its waits pass in brief.
func (s *Script) Branch(step int, commands []string) (*trace.Player, []Skipped, error) {
	p, err := s.branch(step, commands, true)
	if err != nil {
		return nil, nil, err
	}
	return p.player, p.skipped, nil
}

func (s *Script) branch(step int, commands []string, isBrief bool) (*playing, error) {
	p := &playing{Tried: Tried{of: s, Shared: step}, isBrief: isBrief,
		run: run{player: trace.NewPlayer(s.timeline, step), script: s}}
	if isBrief { // its caller has chosen the commands, so they need no limit
		p.script = nil
	}
	for _, text := range commands {
		if err := p.giveFault(text); err != nil && isBrief {
			return nil, fmt.Errorf("%.40q: %w", text, err)
		} else if err != nil {
			return nil, err
		}
	}
	p.Faulted = p.player.Len()
	for i := range s.commands {
		c, after := &s.commands[i], p.player.Len()
		var err error
		switch {
		case c.end <= step:
			p.played = append(p.played, stepRange{after: c.entry.At, end: c.end})
			continue
		case c.entry.At < step:
			after, err = c.entry.At, p.passRest(step, c.end)
		case isBrief && (c.line.Verb == "wait" || c.entry.RunOn):
			err = p.passRest(c.entry.At, c.end)
		case !c.isAhead:
			err = p.giveInOrder(c)
		}
		if err != nil {
			return nil, err
		}
		p.played = append(p.played, stepRange{after: after, end: p.player.Len()})
	}
	return p, nil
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
	steps := trace.StepsMax
	if !p.isBrief && p.Shared < p.of.last {
		steps = p.player.Len() + 1
	}
	return p.within(commandWork, func() error { return p.player.Do(text, steps) })
}

// skipUnmet notes the script's faults whose record's message has not come.
func (p *playing) skipUnmet() {
	for i, c := range p.of.commands {
		if p.isUnmet(&c) {
			p.skip(&c, ErrNoMessage)
			p.skipped[len(p.skipped)-1].Step = p.played[i].end
		}
	}
	p.Skipped = p.skipped
	sorting.Stable(p.Skipped, func(a, b Skipped) int { return a.Original - b.Original })
}

func wait(p *trace.Player, span api.Span) error {
	if span == 0 {
		return nil
	}
	return p.Do(fmt.Sprint("wait ", span, " brief"), trace.StepsMax)
}

// giveInOrder plays a command once the one before it has ended.
func (p *playing) giveInOrder(c *command) error {
	switch {
	case c.line.Verb != "wait":
		return p.give(c)
	case c.span() > p.of.between(c.entry.At, c.end): // it was cut short
		return p.passRest(c.entry.At, c.end)
	}
	return p.pass(c.span(), func() error { return p.player.Again(c.entry, trace.StepsMax) })
}

// span is the time that a wait asks for, or 0 if it waits for an event.
func (c *command) span() api.Span {
	parsed, _ := c.line.Command() // the player reports its error
	return parsed.Span
}

// unfinished counts the work under way in a world: the records that have no answer or are not yet
// committed, and the requests that carry records.
func unfinished(w *world.World) int64 {
	count := w.Outcome().Pending
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			if b.Up && !w.Topics()[r.Topic].Internal() {
				count += r.Log.EndOffset - r.Log.HW
			}
		}
	}
	for _, m := range w.Net.Messages {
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
	s := p.of
	waitBoth := func(span api.Span, own, original *trace.Player) error {
		return errors.Join(wait(original, span),
			p.spend(own, commandWork, func() error { return wait(own, span) }))
	}
	p.Timeline, p.Original = p.player.Timeline(), trace.NewPlayer(s.timeline, s.last).Timeline()
	p.RanOn = (least + api.Second - 1) / api.Second * api.Second
	own := trace.NewPlayer(p.Timeline, p.Timeline.Len())
	original := trace.NewPlayer(p.Original, s.last)
	err := waitBoth(p.RanOn, own, original)
	for err == nil && p.RanOn < RetryTime &&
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
	s := t.of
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

// IsSame reports whether the same things have happened to the same nodes and offsets at the same
// times in both runs, apart from the commands' settings.
func (t *Tried) IsSame() bool {
	type happening struct {
		at       api.Time
		kind     event.Kind
		node     api.NodeID
		from, to int64
	}
	happenings := func(tl *trace.Timeline) (list []happening) {
		for n := 1; n <= tl.Len(); n++ {
			for _, e := range tl.Step(n).Events {
				if e.Kind != event.ConfigSet && e.Kind != event.ConfigWarning {
					list = append(list, happening{at: tl.Step(n).At, kind: e.Kind, node: e.Node,
						from: e.From, to: e.To})
				}
			}
		}
		return list
	}
	return slices.Equal(happenings(t.Timeline), happenings(t.Original))
}
