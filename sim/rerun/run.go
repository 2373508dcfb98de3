package rerun

import (
	"errors"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/trace"
)

// ErrNoMessage says that the message which a command has dropped or delayed was not there.
var ErrNoMessage = errors.New("that message is not sent")

// Skipped is a command that has become impossible.
type Skipped struct {
	Text string
	// Step is the one after which it was due, and Original its own step in the first timeline.
	Step, Original int
	Cause          error
}

// run gives commands again, which is all that a Script and a History have in common.
type run struct {
	player  *trace.Player
	edit    Edit // may be nil
	skipped []Skipped
	// script, unless it is nil, limits the work. spent is in the units of Player.Work.
	script *Script
	spent  int64
}

func newRun(edit Edit) run {
	return run{player: trace.NewPlayer(trace.Empty(trace.Journal{}), 0), edit: edit}
}

func (r *run) skip(c *command, cause error) {
	r.skipped = append(r.skipped,
		Skipped{Text: c.entry.Text, Step: r.player.Len(), Original: c.entry.At + 1, Cause: cause})
}

// give plays a command, or leaves it out if the cluster no longer takes it.
func (r *run) give(c *command) error {
	w := r.player.World()
	entry, isThere := c.meant.underWay(w, c)
	changed := c.line
	if r.edit != nil && c.line.Verb != "" {
		changed = r.edit(w, c.line)
	}
	switch {
	case !isThere && c.named != "": // a fault may have held that message up
		if err := r.player.Do(c.named, trace.StepsMax); err != nil {
			r.skip(c, ErrNoMessage)
		}
	case !isThere:
		r.skip(c, ErrNoMessage)
	case changed.String() != c.line.String():
		return r.giveChanged(c, changed)
	default:
		err := r.within(commandWork, func() error { return r.player.Again(entry, trace.StepsMax) })
		if refusal, isRefusal := errors.AsType[*line.Error](err); !isRefusal ||
			refusal.Key == line.ErrManyLines {
			return err
		}
		r.skip(c, err)
	}
	return nil
}

// giveChanged returns Kafka's own words if it refuses the setting.
func (r *run) giveChanged(c *command, l line.Line) error {
	before := r.player.Len()
	if err := r.player.Do(l.String(), trace.StepsMax); err != nil {
		return err
	}
	step := r.player.Last(before)[0]
	if refuses(step) && !c.wasRefused && l.Verb != "alter" && l.Verb != "configure" {
		return &line.Error{Key: line.ErrSetting, Got: strings.TrimSuffix(step.Words, ".")}
	}
	return nil
}

func refuses(step event.Step) bool {
	return slices.ContainsFunc(step.Events,
		func(e event.Event) bool { return e.Kind == event.ConfigRefused })
}

// isUnmet reports whether a command still waits for the message of its record.
func (r *run) isUnmet(c *command) bool {
	return c.named != "" && r.player.World().Net.IsPending(c.meant.fault)
}
