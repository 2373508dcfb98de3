package search

import (
	"cmp"
	"errors"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/lesson"
	"highwater/internal/gameplay"
)

// A pause that waits for a fact to change gives up after factPatience, and is then a briefPause.
const factPatience, briefPause = 6 * api.Second, api.Second

// ErrCutShort is the error of a search that has neither found an accident nor tried everything.
var ErrCutShort = errors.New("the search was cut short")

// siege is what all attacks on one promise have in common.
type siege struct {
	run     *lesson.Run
	promise *lesson.Promise
	// presses have no time yet. A choice is one of them after one of the promise's pauses.
	presses []gameplay.Press
}

// attack is a position of a level: the course of some moves, at the last of them.
type attack struct {
	*siege
	script gameplay.Script
	course *gameplay.Course
	// paused has, for each pause that has been tried, the attack that has let it pass.
	paused []*attack
	now    api.Span
	err    error
}

// Against prepares the search for an accident that breaks a promise in the run of a level. Of the
// options, it takes the limits. Without Steps, it takes the promise's.
func Against(run *lesson.Run, p *lesson.Promise, o Options) *Search {
	g := &siege{run: run, promise: p, presses: gameplay.PressesOf(&run.Stops[0], p)}
	o.Steps, o.States = cmp.Or(o.Steps, p.Steps), cmp.Or(o.States, DefaultStates)
	s := &Search{options: o, siege: g}
	s.conclude = func(int32, string) { s.over(Found) }
	s.root = func() position { return &attack{siege: g, course: g.newCourse()} }
	s.start(len(g.presses) * len(p.Pauses))
	name, err := s.root().broken() // some designs need no fault
	s.err = err
	if err != nil {
		s.over(Failed)
	} else if name != "" {
		s.over(Found)
	}
	return s
}

func (g *siege) newCourse() *gameplay.Course {
	return gameplay.NewCourse(&g.run.Stops[0], g.run.Timeline, gameplay.Tick)
}

func (a *attack) after(choice int) position {
	press := a.presses[choice%len(a.presses)]
	if !a.promise.Covers(append(a.script.Moves(), press.Move)) {
		return nil
	}
	paused := a.afterPause(choice / len(a.presses))
	if paused.err != nil {
		return paused
	}
	if !paused.course.Offers(press) {
		return nil
	}
	press.At = paused.now
	next := &attack{siege: a.siege, script: a.script.With(press), course: paused.course.Clone(),
		now: paused.now}
	next.course.Follow(next.script)
	_, next.err = next.course.At(next.now)
	return next
}

// afterPause remembers its result, because every move is tried after it.
func (a *attack) afterPause(index int) *attack {
	if a.paused == nil {
		a.paused = make([]*attack, len(a.promise.Pauses))
	}
	if a.paused[index] == nil {
		length, err := a.lengthOf(a.promise.Pauses[index])
		paused := &attack{siege: a.siege, course: a.course.Clone(), now: a.now + length}
		_, paused.err = paused.course.At(paused.now)
		paused.err = cmp.Or(err, paused.err)
		a.paused[index] = paused
	}
	return a.paused[index]
}

func (a *attack) lengthOf(pause string) (api.Span, error) {
	if length, notTime := api.ParseSpan(pause); notTime == nil {
		return length, nil
	}
	ahead := a.course.Clone()
	var first string
	for length := api.Span(0); length <= factPatience; length += gameplay.Tick {
		moment, err := ahead.At(a.now + length)
		if err != nil {
			return 0, err
		}
		value, _ := lesson.Fact(moment.World, pause) // a move may remove what it is about
		if length == 0 {
			first = value
		} else if value != first {
			return length, nil
		}
	}
	return briefPause, nil
}

// sum goes by the script, because a promise may depend on anything that has happened.
func (a *attack) sum(k *key.Key) key.Sum {
	k.Begin(0)
	for _, item := range a.script.Items() {
		k.Bytes([]byte(item))
	}
	return k.Sum()
}

func (a *attack) broken() (string, error) {
	if a.err != nil {
		return "", a.err
	}
	course := a.course.Clone()
	breach, err := course.AwaitBreach(a.promise)
	if breach == nil {
		return "", cmp.Or(err, course.Failure())
	}
	return a.promise.Name, err
}

// Verdict is the result of a search that Against has prepared. One that has stopped before the
// promise's steps has none.
func (s *Search) Verdict() (lesson.Verdict, error) {
	switch end := s.progress.End; {
	case s.siege == nil:
		return lesson.Verdict{}, errors.New("only the search of a level has a verdict")
	case end == Found:
		found := s.replay(&s.own, int32(len(s.nodes)-1)).(*attack)
		accident, err := s.siege.forViewing(found.script)
		return lesson.Verdict{Accident: accident}, err
	case end == Exhausted, end == StepsReached && s.options.Steps >= s.siege.promise.Steps:
		return lesson.Verdict{Attacks: s.progress.States}, nil
	}
	return lesson.Verdict{}, cmp.Or(s.err, ErrCutShort)
}
