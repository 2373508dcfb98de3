package rerun

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Cursor is how far a run has followed a History, so that it can go on in small pieces of work.
type Cursor struct {
	run
	// next is the index of the next action, and Reached the history's time.
	next    int
	Reached api.Time
}

// NewCursor stands before the first command. edit may be nil.
func NewCursor(edit Edit) Cursor { return Cursor{run: newRun(edit), Reached: api.Start} }

// Player has what has been played.
func (c *Cursor) Player() *trace.Player { return c.player }

// Fork returns an independent copy.
func (c Cursor) Fork() Cursor {
	tl := c.player.Timeline()
	c.player, c.skipped = trace.NewPlayer(tl, tl.Len()), slices.Clip(c.skipped)
	return c
}

// FoldClock joins the steps of the clock so far, which makes a later Fork cheap.
func (c *Cursor) FoldClock() {
	folded := c.player.Timeline().FoldClock(c.player.Len(), 0)
	c.player = trace.NewPlayer(folded, folded.Len())
	c.player.Pin()
}

// Owes reports whether a command up to a time has yet to be given, or that time to be reached.
func (c *Cursor) Owes(h *History, to api.Time) bool {
	return c.Reached < to || c.next < len(h.actions) && h.until(c.next) <= to
}

// Follows reports whether a run of one history is still the beginning of a run of another.
func (c *Cursor) Follows(old, h *History) bool {
	return c.next <= h.shared(old) && c.Reached <= h.until(c.next)
}

// Skipped lists the commands that were impossible, or whose record's message has not come.
func (c *Cursor) Skipped(h *History) (commands []string) {
	for _, s := range c.skipped {
		commands = append(commands, s.Text)
	}
	for i := range h.actions {
		if a := &h.actions[i]; c.isUnmet(&a.command) {
			commands = append(commands, a.entry.Text)
		}
	}
	return commands
}

// Step gives the next command if it is due, or else runs the clock up to a multiple of a length,
// also after the history's end.
func (c *Cursor) Step(h *History, length api.Span) error {
	until := h.until(c.next)
	if c.next < len(h.actions) && c.Reached >= until {
		c.next++
		return c.giveOnTime(h)
	} else if !c.Owes(h, h.End) {
		until = api.Never
	}
	// A command may have taken longer than it did in the history.
	now := c.player.World().Now
	from := max(c.Reached, now)
	c.Reached = min(from.Add(length-from.Since()%length), until)
	if c.Reached > now {
		return c.player.RunClock(api.Span(c.Reached - now))
	}
	return nil
}

// ownCallDelay is how long a producer's transactional call may hold up that producer's next call,
// which would be rejected while the first one is under way.
const ownCallDelay = 5 * api.Second

// giveOnTime gives the action before c.next. If it now blocks past the time of the next one, it is
// given in its asynchronous form instead, so that the user's later actions keep their times.
func (c *Cursor) giveOnTime(h *History) error {
	given := h.actions[c.next-1].command
	l := given.line
	if given.named != "" { // its copy ahead has been given
		return nil
	}
	if c.edit != nil && l.Verb == "restart" && len(l.Extra()) > 0 {
		if err := c.flush(l.Value("client")); err != nil {
			return err
		}
	}
	async, blocks := asynchronous(l)
	if !blocks {
		return c.give(&given)
	}
	before := c.Fork()
	if err := c.give(&given); err != nil {
		return err
	}
	due := h.until(c.next)
	if l.Verb == "txn" && h.isCallOf(c.next, l.Value("client")) {
		due = due.Add(ownCallDelay)
	}
	if c.player.World().Now <= due {
		return nil
	}
	*c = before
	if async.Verb == "" {
		return nil
	}
	given.line, given.entry.Text = async, async.String()
	return c.give(&given)
}

// A producer that is restarted with other settings has flushTime to send what it has buffered.
const (
	flushTime = 3 * api.Second
	flushStep = 50 * api.Millisecond
)

// flush runs the clock until a producer's buffer is empty, so that a change is not charged with the
// records that the restart happens to catch. It does nothing if the producer is stalled.
func (c *Cursor) flush(name string) error {
	before := c.Fork()
	for waited := api.Span(0); hasBuffered(c.player.World().Producer(name)); waited += flushStep {
		if waited >= flushTime {
			*c = before
			return nil
		}
		if err := c.player.RunClock(flushStep); err != nil {
			return err
		}
	}
	return nil
}

func hasBuffered(p *world.Producer) bool {
	if p == nil || p.Client.Closed {
		return false
	}
	for i := range p.Client.Partitions {
		if len(p.Client.Partitions[i].Deque) > 0 {
			return true
		}
	}
	return len(p.Client.Calls) > 0
}

// asynchronous returns the form of a blocking command that takes no time. A wait has none: the
// clock runs up to the next action anyway.
func asynchronous(l line.Line) (async line.Line, blocks bool) {
	async = l
	switch _, isAsync := l.Get("async"); {
	case l.Verb == "wait":
		return line.Line{}, true
	case l.Verb == "produce":
		async.Verb = "send"
		return async, true
	case isAsync || !slices.Contains([]string{"txn", "rolling-restart", "remove-broker"}, l.Verb):
		return l, false
	}
	async.Args = append(slices.Clip(l.Args), line.Arg{Key: "async"})
	return async, true
}

// isCallOf reports whether an action is a call of a producer's API.
func (h *History) isCallOf(index int, producer string) bool {
	if index >= len(h.actions) {
		return false
	}
	l := h.actions[index].line
	return slices.Contains([]string{"txn", "send", "produce"}, l.Verb) &&
		l.Value("client") == producer
}
