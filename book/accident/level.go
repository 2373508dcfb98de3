package accident

import (
	"cmp"
	"errors"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/key"
	"highwater/explain/search"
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

// Search is a search for an accident in a level, which ends with a verdict on one promise.
type Search struct {
	*search.Search
	siege *siege
	// isWhole says that its limit of steps is at least the promise's.
	isWhole bool
}

// Against prepares the search for an accident that breaks a promise in the run of a level. Of the
// options, it takes the limits. Without Steps, it takes the promise's.
func Against(run *lesson.Run, p *lesson.Promise, o search.Options) *Search {
	g := &siege{run: run, promise: p, presses: gameplay.PressesOf(&run.Stops[0], p)}
	o.Steps = cmp.Or(o.Steps, p.Steps)
	root := func() search.Position { return &attack{siege: g, course: g.newCourse()} }
	return &Search{Search: search.From(root, len(g.presses)*len(p.Pauses), o), siege: g,
		isWhole: o.Steps >= p.Steps}
}

func (g *siege) newCourse() *gameplay.Course {
	return gameplay.NewCourse(&g.run.Stops[0], g.run.Timeline, gameplay.Tick)
}

func (a *attack) After(choice int) search.Position {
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

// Sum goes by the script, because a promise may depend on anything that has happened.
func (a *attack) Sum(k *key.Key) key.Sum {
	k.Begin(0)
	for _, item := range a.script.Items() {
		k.Bytes([]byte(item))
	}
	return k.Sum()
}

func (a *attack) Broken() (string, error) {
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

// Verdict is the search's result. One that has stopped before the promise's steps has none.
func (s *Search) Verdict() (lesson.Verdict, error) {
	last, failure := s.Last()
	switch p := s.Progress(); {
	case p.End == search.Found:
		accident, err := s.siege.forViewing(last.(*attack).script)
		return lesson.Verdict{Accident: accident}, err
	case p.End == search.Exhausted, p.End == search.StepsReached && s.isWhole:
		return lesson.Verdict{Attacks: p.States}, nil
	}
	return lesson.Verdict{}, cmp.Or(failure, ErrCutShort)
}
