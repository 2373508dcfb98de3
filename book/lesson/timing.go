package lesson

import (
	"fmt"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/world"
)

// The end of a `clock` block is split into steps at its events, so that it can be animated.
const (
	animatedSpan  = 4 * api.Second
	animatedSteps = 40
)

// runClock plays a `clock` block.
func (r *runner) runClock(ln line.Line) error {
	if r.player.Len() == 0 {
		return &line.Error{Key: line.ErrFirst, Want: "cluster brokers=1"}
	}
	span, err := api.ParseSpan(ln.Value("time"))
	if err != nil {
		return err
	}
	end := r.player.World().Now.Add(span)
	for steps := 0; err == nil && r.player.World().Now < end; steps++ {
		switch left := api.Span(end - r.player.World().Now); {
		case r.Lesson.isLong():
			err = r.player.RunClock(left)
		case left > animatedSpan:
			err = r.player.RunClock(left - animatedSpan)
		case steps < animatedSteps:
			err = r.player.RunClockToEvent(left)
		default:
			err = r.player.RunClock(left)
		}
	}
	r.player.Pin()
	return err
}

// stopPosition returns the step and the world of a stop, which back= moves into the past.
func (r *runner) stopPosition(ln line.Line) (int, *world.World, error) {
	back, earliest := int(ln.Number("back", 0)), 1
	if back == 0 {
		return r.player.Len(), r.player.World(), nil
	}
	if n := len(r.Stops); n > 0 {
		earliest = max(earliest, r.Stops[n-1].Step)
	}
	step := r.player.Len() - back
	if step < earliest {
		return 0, nil, fmt.Errorf("back=%d is before the previous stop or the first command", back)
	}
	return step, r.player.Timeline().World(step), nil
}

// isTiming reports whether a lesson-only command acts on the simulation, and so takes no text.
func isTiming(ln line.Line) bool {
	return ln.Verb == "clock" || ln.Verb == "interrupt" || ln.Verb == "drill"
}
