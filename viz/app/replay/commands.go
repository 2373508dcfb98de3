package replay

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// creating are the verbs without which a run has nothing to compare.
var creating = []string{"cluster", "topic", "producer", "consumer", "restart", "restart-group"}

// ownCallDelay is how long a producer's transactional call may hold up that producer's next call,
// which would be rejected while the first one is under way.
const ownCallDelay = 5 * api.Second

// giveOnTime gives the action before c.next. If it now blocks past the time of the next one, it is
// given in its asynchronous form instead, so that the user's later actions keep their times.
func (c *cursor) giveOnTime(h *History, change Change) error {
	a := &h.actions[c.next-1]
	entry, isThere := a.meant.inWorld(c.player.World(), a.entry)
	if !isThere {
		c.skipped = append(c.skipped, a.meant.typed)
		return nil
	}
	l, err := line.Parse(entry.Command())
	if err != nil {
		return err
	}
	if change != (Change{}) && l.Verb == "restart" && len(l.Extra()) > 0 {
		if err := c.flush(l.Value("client")); err != nil {
			return err
		}
	}
	async, blocks := asynchronous(l)
	if !blocks {
		return c.give(l, entry, change)
	}
	before := c.fork()
	if err := c.give(l, entry, change); err != nil {
		return err
	}
	due := h.until(c.next)
	if l.Verb == "txn" && h.isCallOf(c.next, l.Value("client")) {
		due = due.Add(ownCallDelay)
	}
	if c.player.World().Now <= due {
		return nil
	}
	*c = *before
	if async.Verb == "" {
		return nil
	}
	return c.give(async, entry, change)
}

// A producer that is restarted with other settings has flushTime to send what it has buffered.
const (
	flushTime = 3 * api.Second
	flushStep = 50 * api.Millisecond
)

// flush runs the clock until a producer's buffer is empty, so that a change is not charged with the
// records that the restart happens to catch. It does nothing if the producer is stalled.
func (c *cursor) flush(name string) error {
	before := c.fork()
	for waited := api.Span(0); hasBuffered(c.player.World().Producer(name)); waited += flushStep {
		if waited >= flushTime {
			*c = *before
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
	l, err := line.Parse(h.actions[index].entry.Command())
	return err == nil && slices.Contains([]string{"txn", "send", "produce"}, l.Verb) &&
		l.Value("client") == producer
}

// give runs the line of an entry with a change. One that has become impossible is left out.
func (c *cursor) give(l line.Line, entry trace.Entry, change Change) error {
	if entry.RunOn {
		return c.player.Again(entry, trace.StepsMax)
	}
	if c.player.Do(change.apply(c.player.World(), l).String(), trace.StepsMax) != nil {
		c.skipped = append(c.skipped, entry.Text)
		c.incomplete = c.incomplete || slices.Contains(creating, l.Verb)
	}
	if len(c.player.World().Clusters) == 0 {
		return ErrNoCluster
	}
	return nil
}
