package gameplay

import (
	"errors"
	"fmt"
	"slices"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/sorting"
)

// Tick is the step of a machine's clock.
const Tick = 100 * api.Millisecond

// Moves lists the names of the script's moves.
func (s Script) Moves() (names []string) {
	for _, p := range s {
		names = append(names, p.Move)
	}
	return names
}

// Breach is the first harm to a promise that the course has noticed, or nil.
func (c *Course) Breach(p *lesson.Promise) *Note {
	for i := range c.notes {
		if n := &c.notes[i]; n.Kind == Damaged && n.Row == p.Row {
			return n
		}
	}
	return nil
}

// AwaitBreach plays on until a promise is broken, or else through the aftermath of the last move.
func (c *Course) AwaitBreach(p *lesson.Promise) (*Note, error) {
	for end := c.script.End() + p.Aftermath; c.at < end && c.Breach(p) == nil; {
		if err := c.reach(min(c.at-c.at%api.Second+api.Second, end)); err != nil {
			return nil, err
		}
	}
	return c.Breach(p), nil
}

// RestAfter is the moment that shows a breach: a little later, when its picture is complete, unless
// the harm has passed by then.
func (c *Course) RestAfter(breach *Note) (api.Span, error) {
	moment, err := c.At(breach.At + api.Second)
	if err != nil || c.stop.Game.Harms(moment.World, moment.Timeline)[breach.Row].Count == 0 {
		return breach.At, err
	}
	return breach.At + api.Second, nil
}

// PressesOf lists those that a promise must survive, without their times. A press names its object
// only if the move has several, so that a script outlives a client's rename.
func PressesOf(stop *lesson.Stop, p *lesson.Promise) (presses []Press) {
	for _, move := range stop.Moves {
		press := Press{Move: move.ID}
		isSibling := func(m lesson.Move) bool { return m.ID == move.ID && m.On != move.On }
		if slices.ContainsFunc(stop.Moves, isSibling) {
			press.Object = move.On
		}
		if slices.Contains(p.Moves, move.ID) {
			presses = append(presses, press)
		}
	}
	sorting.Stable(presses, func(x, y Press) int {
		return slices.Index(p.Moves, x.Move) - slices.Index(p.Moves, y.Move)
	})
	return presses
}

// Offers reports whether a press can be made at the furthest moment, or wait there for its message.
func (c *Course) Offers(p Press) bool {
	_, isOffered := p.In(c.stop, c.player.World(), c.player.Timeline(), c.player.Len())
	return isOffered
}

// Failure is the error of the first move that was on offer, and whose commands have failed.
func (c *Course) Failure() error {
	for _, n := range c.notes {
		if n.Kind == Missed && !errors.Is(n.Err, ErrNotOffered) {
			return fmt.Errorf("move %s is offered where it fails, so it needs given=: %w",
				c.script[n.Press].Move, n.Err)
		}
	}
	return nil
}

// ErrNoAccident says that a verdict was found with other rules than those that play it.
var ErrNoAccident = errors.New("the stored accident does not break its promise; " +
	"search again with highwater find -lesson FILE")

// CauseOf plays the accident of a verdict in the run of a level, and tells why it breaks a promise.
func CauseOf(run *lesson.Run, p *lesson.Promise, accident []string,
	lang string) (subject.Cause, error) {
	script, end, err := ParseScript(accident)
	if err != nil {
		return subject.Cause{}, err
	}
	course := NewCourse(&run.Stops[0], run.Timeline, Tick)
	course.Follow(script)
	moment, err := course.At(end)
	if err == nil && course.Breach(p) == nil {
		err = ErrNoAccident
	}
	return run.Stops[0].Game.Cause(p, moment.World, moment.Timeline, lang), err
}
