package replay

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

const (
	// slice is the simulated time of one piece of work, and the spacing of marks.
	slice = 2 * api.Second
	// checkpointEvery is the simulated time after which a trial keeps its place.
	checkpointEvery = api.Minute
	// After the history, a run goes on without new records until its outcome is final: for at most
	// settleTime, or retryTime while a producer still has records. These exceed the default
	// session timeout of a consumer, and delivery.timeout.ms.
	settleTime = 50 * api.Second
	retryTime  = 130 * api.Second
)

// cursor is how far a run has followed a history.
type cursor struct {
	player *trace.Player
	// next is the index of the next action, and reached the history's time.
	next    int
	reached api.Time
	skipped []string
	// incomplete is set if a skipped command would have created something.
	incomplete bool
	// marks has the outcome after each slice in which a measure has changed.
	marks []mark
	// last is the outcome at the end of the history. It is set once the run is settling.
	last *world.Outcome
}

type mark struct {
	at      api.Time
	outcome world.Outcome
}

// fork returns an independent copy.
func (c cursor) fork() *cursor {
	tl := c.player.Timeline()
	c.player = trace.NewPlayer(tl, tl.Len())
	c.skipped, c.marks = slices.Clip(c.skipped), slices.Clip(c.marks)
	return &c
}

// atEnd reports whether the run has followed all of a history.
func (c *cursor) atEnd(h *History) bool { return c.next == len(h.actions) && c.reached >= h.End }

// step gives the next command if it is due, or else runs the clock up to a multiple of a length.
// After the history, it stops the traffic and goes on.
func (c *cursor) step(h *History, change Change, length api.Span) error {
	until := h.until(c.next)
	switch {
	case c.next < len(h.actions) && c.reached >= until:
		c.next++
		return c.giveOnTime(h, change)
	case c.atEnd(h) && c.last == nil:
		return c.stopTraffic()
	case c.atEnd(h):
		until = api.Never
	}
	// A command may have taken longer than it did in the history.
	now := c.player.World().Now
	from := max(c.reached, now)
	c.reached = min(from.Add(length-from.Since()%length), until)
	if c.reached > now {
		return c.player.RunClock(api.Span(c.reached - now))
	}
	return nil
}

func (c *cursor) stopTraffic() error {
	w := c.player.World()
	last := w.Outcome()
	c.last = &last
	for _, t := range slices.Clone(w.Traffic) {
		command := "traffic " + w.Name(t.Producer) + " " + cluster.TopicName(w, t.Topic) + " stop"
		if err := c.player.Do(command, trace.StepsMax); err != nil {
			return err
		}
	}
	return nil
}

// mark notes the outcome so far, and returns it.
func (c *cursor) mark() world.Outcome {
	w := c.player.World()
	o := w.Outcome()
	before := c.outcomeAt(w.Now)
	if slices.ContainsFunc(Measures, func(m Measure) bool {
		return m.Of(&o) != m.Of(before) || m.compare(&o, before) != 0
	}) {
		c.marks = append(c.marks, mark{w.Now, o})
	}
	return o
}

func (c *cursor) outcomeAt(at api.Time) *world.Outcome {
	if n := sort.Search(len(c.marks), func(i int) bool { return c.marks[i].at > at }); n > 0 {
		return &c.marks[n-1].outcome
	}
	return &world.Outcome{}
}

// result is a run whose retries have settled.
type result struct {
	*cursor
	outcome world.Outcome
	end     *world.World
}

// trial plays a history with a change, a slice at a time, and follows it as it grows.
type trial struct {
	change Change
	run    int // the index of its delay
	// checkpoints are oldest first. The first one is before the first command.
	checkpoints []*cursor
	following   *cursor
	settling    *cursor
	// result is set when the trial has finished the present history, unless it has failed with err.
	result *result
	err    error
}

func newTrial(c Change, run int) *trial {
	start := &cursor{player: trace.NewPlayer(trace.Empty(trace.Journal{}), 0), reached: api.Start}
	return &trial{change: c, run: run, checkpoints: []*cursor{start}, following: start.fork()}
}

// retarget takes a trial back to where a new history still agrees with the old one.
func (t *trial) retarget(old, h *History) {
	t.settling, t.result, t.err = nil, nil, nil
	shared := h.shared(old)
	ahead := func(c *cursor) bool { return c.next > shared || c.reached > h.until(c.next) }
	t.checkpoints = slices.DeleteFunc(t.checkpoints, ahead)
	if ahead(t.following) {
		t.following = t.checkpoints[len(t.checkpoints)-1].fork()
	}
}

func (t *trial) done() bool { return t.result != nil || t.err != nil }

// work does one slice.
func (t *trial) work(h *History) {
	if !t.following.atEnd(h) {
		t.err = t.follow(h)
		return
	}
	if t.settling == nil {
		t.settling = t.following.fork()
	}
	c := t.settling
	t.err = c.step(h, t.change, slice)
	if t.err != nil {
		return
	}
	o, passed := c.mark(), api.Span(c.reached-h.End)
	hasSettled := o.Pending == 0 && (o.Final && passed > 0 || passed >= settleTime)
	if passed >= retryTime || hasSettled {
		// These shrink only because the traffic has stopped.
		o.Behind, o.Unmirrored = c.last.Behind, c.last.Unmirrored
		c.skipped = append(c.skipped, h.unmet(c.player.World())...)
		t.result, t.settling = &result{c, o, c.player.World()}, nil
		c.player = nil
	}
}

func (t *trial) follow(h *History) error {
	c := t.following
	if err := c.step(h, t.change, slice); err != nil {
		return err
	}
	c.mark()
	if c.reached >= t.checkpoints[len(t.checkpoints)-1].reached.Add(checkpointEvery) {
		folded := c.player.Timeline().FoldClock(c.player.Len(), 0)
		c.player = trace.NewPlayer(folded, folded.Len())
		c.player.Pin()
		t.checkpoints = append(t.checkpoints, c.fork())
	}
	return nil
}

// before returns a copy of the run from no later than a time.
func (t *trial) before(at api.Time) *cursor {
	later := sort.Search(len(t.checkpoints),
		func(i int) bool { return t.checkpoints[i].player.World().Now > at })
	return t.checkpoints[max(later-1, 0)].fork()
}

// play goes on up to a time in ticks, which begin at another.
func (c *cursor) play(h *History, change Change, from, to api.Time, tick api.Span) error {
	for c.reached < to || c.next < len(h.actions) && h.until(c.next) <= to {
		length := slice
		if max(c.reached, c.player.World().Now) >= from {
			length = tick
		}
		if err := c.step(h, change, length); err != nil {
			return err
		}
	}
	return nil
}
