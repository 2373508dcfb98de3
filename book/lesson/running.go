package lesson

import (
	"errors"

	"highwater/explain/subject"
	"highwater/sim/line"
)

// checkRunningClock validates a lesson with clock=running. Its commands set a scene, and the clock
// starts at the stop after them.
func (l *Lesson) checkRunningClock(found *problems) {
	if !l.declaresClock {
		return
	}
	if l.Arrangement() != subject.Flow {
		found.add(l.Blocks[0].At, errors.New("clock=running needs screen=cluster"))
	}
	started := false
	for i := range l.Blocks {
		b := &l.Blocks[i]
		verb, _ := line.Find(b.Verb)
		switch {
		case b.isStop() && (started || b.Verb != "sandbox"):
			found.add(b.At, errors.New("a lesson with clock=running has one stop: sandbox at=NAME"))
		case b.isStop():
			started = true
		case started && (verb.Group == line.OnWorld || b.Verb == "clock" || b.Verb == "drill"):
			found.add(b.At, errors.New("with clock=running, commands go before the sandbox stop"))
		}
	}
}

// checkScene validates a played variant of a lesson with clock=running.
func (r *runner) checkScene() error {
	switch {
	case !r.Lesson.declaresClock:
	case len(r.Stops) == 0:
		return errors.New("the lesson has no stop; add sandbox at=NAME and a caption")
	case len(r.player.World().Brokers()) == 0:
		return errors.New("clock=running needs a cluster; add cluster brokers=3 before the stop")
	case len(r.Stops[0].Moves) > 0:
		return checkMachine(&r.Stops[0])
	case r.Stops[0].Game != nil:
		return errors.New("a machine with card= needs a move in each of its worlds")
	case len(r.Stops[0].Counters) > 0:
		return errors.New("only a machine has counters; add a move after the sandbox stop")
	case r.Variant.Challenge && len(r.Stops[0].Tasks) == 0 && len(r.Set) == len(r.Variant.Set):
		return errors.New("challenge " + r.Variant.ID + " has no task")
	}
	return nil
}
