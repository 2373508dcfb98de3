package gameplay

import (
	"errors"
	"slices"
	"sort"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
)

const (
	// patience is how long a press waits for its message, which another world may send later.
	patience = 10 * api.Second
	// workMax bounds the work of a script's commands, and so the time that a link takes to open.
	workMax      = 1_000_000
	bytesPerWork = 32
)

// place is how far a course has followed its script.
type place struct {
	at      api.Span
	next    int   // the index of the next press
	waiting []int // presses that are due, and neither made nor missed
	made    int   // the number of presses and sequels
	movedAt int   // the step after which the latest one was made
	step    int   // of the timeline, if the place is kept
	notes   []Note
	harms   []subject.Harm
	sequel  sequel
}

// sequel is the commands of a press that follow a pause. It has none if no move is under way.
type sequel struct {
	press    int
	at       api.Span
	commands []string
}

// Course is one world of a machine, which follows a script. It can show any moment so far.
type Course struct {
	place
	stop   *lesson.Stop
	tick   api.Span
	script Script
	player *trace.Player
	// kept has the start, the place after each press, and one for every keepEvery.
	kept []place
	// past is the earlier moment that was last asked for, played from kept[pastFrom] up to pastAt.
	past     *trace.Player
	pastFrom int
	pastAt   api.Span
}

// NewCourse begins at the stop of a machine with cards, with which a timeline ends.
func NewCourse(stop *lesson.Stop, tl *trace.Timeline, tick api.Span) *Course {
	c := &Course{stop: stop, tick: tick, player: trace.NewPlayer(tl, tl.Len())}
	c.observe()
	c.keep()
	return c
}

// Follow changes the script, and goes back to where the new one still agrees with the old.
func (c *Course) Follow(s Script) {
	shared := 0
	for shared < min(len(s), len(c.script)) && s[shared] == c.script[shared] {
		shared++
	}
	isAhead := func(p place) bool {
		return p.next > shared || p.next < len(s) && p.at > s[p.next].At
	}
	c.script, c.past = s, nil
	if isAhead(c.place) {
		c.kept = slices.DeleteFunc(c.kept, isAhead)
		c.place = c.kept[len(c.kept)-1]
		c.player = trace.NewPlayer(c.player.Timeline(), c.step)
	}
}

// Moment is a course at one time. It is to be read only, and only until the course is asked again.
type Moment struct {
	World    *world.World
	Timeline *trace.Timeline // which ends at it
	Made     int             // the number of presses and sequels so far

	hasSequel bool // a move has commands left to give
}

// At returns the moment at a time, after the presses of that time.
func (c *Course) At(at api.Span) (Moment, error) {
	if at >= c.at {
		err := c.reach(at)
		return Moment{World: c.player.World(), Timeline: c.player.Timeline(), Made: c.made,
			hasSequel: len(c.sequel.commands) > 0}, err
	}
	from := sort.Search(len(c.kept), func(i int) bool { return c.kept[i].at > at }) - 1
	kept := &c.kept[from]
	if c.past == nil || c.pastFrom != from || c.pastAt > at {
		c.past = trace.NewPlayer(c.player.Timeline(), kept.step)
		c.pastFrom, c.pastAt = from, kept.at
	}
	if at > c.pastAt {
		if err := c.past.RunClock(at - c.pastAt); err != nil {
			c.past = nil
			return Moment{}, err
		}
		c.pastAt = at
	}
	return Moment{World: c.past.World(), Timeline: c.past.Timeline(), Made: kept.made,
		hasSequel: len(kept.sequel.commands) > 0}, nil
}

func (c *Course) reach(end api.Span) error {
	if end > ScriptMax {
		return trace.ErrClockLimit
	}
	for c.makeDuePresses(); c.at < end; c.makeDuePresses() {
		until := min(end, c.at+c.tick-c.at%c.tick)
		if c.next < len(c.script) {
			until = min(until, c.script[c.next].At)
		}
		if len(c.sequel.commands) > 0 {
			until = min(until, c.sequel.at)
		}
		if err := c.player.RunClock(until - c.at); err != nil {
			return err
		}
		c.at = until
		if c.at%api.Second == 0 || len(c.player.Last(c.player.Len() - 1)[0].Events) > 0 {
			c.observe()
		}
		if c.at%keepEvery == 0 {
			c.player = c.folded()
			c.keep()
		}
	}
	return nil
}

func (c *Course) makeDuePresses() {
	made := c.made
	if len(c.sequel.commands) > 0 && c.sequel.at <= c.at {
		c.giveSequel()
	}
	c.tryPresses(c.waiting)
	for ; c.next < len(c.script) && c.script[c.next].At <= c.at; c.next++ {
		for len(c.sequel.commands) > 0 { // one move is under way at a time
			c.giveSequel()
		}
		c.tryPresses(append(slices.Clip(c.waiting), c.next))
		c.tryPresses(c.waiting) // that press may have sent their message
	}
	if c.made > made {
		c.keep()
	}
}

// tryPresses leaves those waiting that can be neither made nor given up yet.
func (c *Course) tryPresses(due []int) {
	c.waiting = nil
	for _, i := range due {
		switch err := c.makePress(i); {
		case err == nil:
			c.note(Note{Kind: Made, Press: i})
			c.observe()
		case errors.Is(err, ErrNotOffered) && c.mayWait(c.script[i]):
			c.waiting = append(c.waiting, i)
		default:
			c.note(Note{Kind: Missed, Press: i, Err: err})
		}
	}
}

func (c *Course) mayWait(p Press) bool {
	isExpected := c.at < p.At+patience || p.isComing(c.player.World())
	return isExpected && c.isOnMessage(p)
}

func (c *Course) isOnMessage(p Press) bool {
	return slices.ContainsFunc(c.stop.Moves,
		func(m lesson.Move) bool { return m.ID == p.Move && IsOnMessage(&m) })
}

func (c *Course) makePress(press int) error {
	commands, err := c.commandsOf(c.script[press])
	if err != nil {
		return err
	}
	return c.give(press, commands)
}

// giveSequel jumps over what is left of the pause before it.
func (c *Course) giveSequel() {
	due := c.sequel
	c.sequel = sequel{}
	if left := due.at - c.at; left > 0 {
		due.commands = append([]string{"jump " + left.String()}, due.commands...)
	}
	if err := c.give(due.press, due.commands); err != nil {
		c.note(Note{Kind: Missed, Press: due.press, Err: err})
	}
	c.observe()
}

// give performs all commands up to the first pause, or none. The rest become the sequel.
func (c *Course) give(press int, commands []string) error {
	if c.player.Work()+c.player.Sent()/bytesPerWork > workMax {
		return trace.ErrClockLimit
	}
	player := c.folded()
	before := player.Len()
	for i, command := range commands {
		if pause, notTime := api.ParseSpan(command); notTime == nil && i > 0 {
			c.sequel = sequel{press: press, at: c.at + pause, commands: commands[i+1:]}
			break
		}
		if err := player.Do(command, trace.StepsMax); err != nil {
			return err
		}
	}
	c.player, c.movedAt = player, before
	c.made++
	return nil
}

func (c *Course) commandsOf(p Press) ([]string, error) {
	if p.Move == Typed {
		return []string{p.Object}, nil
	}
	if p.Object == Next {
		p.sentFrom = c.player.World().Now.Add(p.At - c.at)
	}
	p.isDue = true
	target, found := p.In(c.stop, c.player.World(), c.player.Timeline(), c.player.Len())
	if !found || IsOnMessage(target.Move) && target.Name == "" {
		return nil, ErrNotOffered
	}
	return target.Move.CommandsIn(c.player.World(), target.Name)
}
