package replay

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/sim/rerun"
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
	// settleTime, which exceeds the default session timeout of a consumer, or for longer while
	// a producer still has records.
	settleTime = 50 * api.Second
)

// cursor is a run of a history, with its outcomes on the way.
type cursor struct {
	rerun.Cursor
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
	c.Cursor, c.marks = c.Fork(), slices.Clip(c.marks)
	return &c
}

// step is Step that stops the traffic at the history's end.
func (c *cursor) step(h *rerun.History, length api.Span) error {
	if !c.Owes(h, h.End) && c.last == nil {
		return c.stopTraffic()
	}
	return c.Step(h, length)
}

func (c *cursor) stopTraffic() error {
	w := c.Player().World()
	last := w.Outcome()
	c.last = &last
	for _, t := range slices.Clone(w.Traffic) {
		command := "traffic " + w.Name(t.Producer) + " " + cluster.TopicName(w, t.Topic) + " stop"
		if err := c.Player().Do(command, trace.StepsMax); err != nil {
			return err
		}
	}
	return nil
}

// mark notes the outcome so far, and returns it.
func (c *cursor) mark() world.Outcome {
	w := c.Player().World()
	o := w.Outcome()
	before := c.outcomeAt(w.Now)
	if slices.ContainsFunc(world.Measures, func(m world.Measure) bool {
		return m.Of(&o) != m.Of(before) || compare(&m, &o, before) != 0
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
	skipped []string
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
	start := &cursor{Cursor: rerun.NewCursor(c.edit())}
	return &trial{change: c, run: run, checkpoints: []*cursor{start}, following: start.fork()}
}

// retarget takes a trial back to where a new history still agrees with the old one.
func (t *trial) retarget(old, h *rerun.History) {
	t.settling, t.result, t.err = nil, nil, nil
	ahead := func(c *cursor) bool { return !c.Follows(old, h) }
	t.checkpoints = slices.DeleteFunc(t.checkpoints, ahead)
	if ahead(t.following) {
		t.following = t.checkpoints[len(t.checkpoints)-1].fork()
	}
}

func (t *trial) done() bool { return t.result != nil || t.err != nil }

// work does one slice.
func (t *trial) work(h *rerun.History) {
	if t.following.Owes(h, h.End) {
		t.err = t.follow(h)
		return
	}
	if t.settling == nil {
		t.settling = t.following.fork()
	}
	c := t.settling
	t.err = c.step(h, slice)
	if t.err != nil {
		return
	}
	o, passed := c.mark(), api.Span(c.Reached-h.End)
	hasSettled := o.Pending == 0 && (o.Final && passed > 0 || passed >= settleTime)
	if passed >= rerun.RetryTime || hasSettled {
		// These shrink only because the traffic has stopped.
		o.Behind, o.Unmirrored = c.last.Behind, c.last.Unmirrored
		t.result = &result{cursor: c, outcome: o, end: c.Player().World(), skipped: c.Skipped(h)}
		t.settling, c.Cursor = nil, rerun.Cursor{}
	}
}

func (t *trial) follow(h *rerun.History) error {
	c := t.following
	if err := c.step(h, slice); err != nil {
		return err
	}
	c.mark()
	if c.Reached >= t.checkpoints[len(t.checkpoints)-1].Reached.Add(checkpointEvery) {
		c.FoldClock()
		t.checkpoints = append(t.checkpoints, c.fork())
	}
	return nil
}

// before returns a copy of the run from no later than a time.
func (t *trial) before(at api.Time) *cursor {
	later := sort.Search(len(t.checkpoints),
		func(i int) bool { return t.checkpoints[i].Player().World().Now > at })
	return t.checkpoints[max(later-1, 0)].fork()
}

// play goes on up to a time in ticks, which begin at another.
func (c *cursor) play(h *rerun.History, from, to api.Time, tick api.Span) error {
	for c.Owes(h, to) {
		length := slice
		if max(c.Reached, c.Player().World().Now) >= from {
			length = tick
		}
		if err := c.step(h, length); err != nil {
			return err
		}
	}
	return nil
}
