package game

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/i18n"
)

// accident is the stored one of a design, which the ghost may also try on another.
type accident struct {
	design  lesson.Design
	promise int
	// end is where it rests in the design on screen.
	end api.Span
	// beaten is its end in its own design. It is nil unless the one on screen survives it.
	beaten *side
	// rescue is empty unless that design survives it in a way that the lesson tells.
	rescue map[i18n.Lang]subject.Rescue
	// awaitedRow is the row that has turned good during a failed attack, or nil.
	awaitedRow *int
}

func (l *level) promise(index int) *lesson.Promise { return &l.rules().Promises[index] }

// brokenIn is the index of the first promise that a design has an accident for, or -1.
func (l *level) brokenIn(design lesson.Design) int {
	return slices.IndexFunc(l.rules().Promises,
		func(p lesson.Promise) bool { return l.rules().Verdict(design, &p).Accident != nil })
}

func (l *level) promiseIndex(name string) (int, error) {
	index := slices.IndexFunc(l.rules().Promises,
		func(p lesson.Promise) bool { return p.Name == name })
	if index < 0 {
		return 0, fmt.Errorf("the round has no promise %.40q", name)
	}
	return index, nil
}

// attack plays the design's accident for a promise, or without a name its first. Against a design
// that holds, the ghost fails with the moves that have beaten another.
func (l *level) attack(promise string) (err error) {
	own := accident{design: l.design, promise: l.brokenIn(l.design)}
	switch {
	case l.state.is(refused):
		return ErrNothingToShow
	case own.promise < 0 && !l.rules().Holds(l.design):
		l.state.setRemark(notSearched)
		return nil
	case own.promise < 0 && promise == "":
		return l.play(attacking, l.vainAccident())
	case promise != "":
		own.promise, err = l.promiseIndex(promise)
		if err != nil {
			return err
		}
		if l.rules().Holds(l.design) {
			return l.play(attacking, l.vainAccidentFor(own.promise))
		}
	}
	return l.play(attacking, &own)
}

// vainAccident is that of the round's rival, or the latest, or else that of the most similar
// design. It is nil if all hold.
func (l *level) vainAccident() *accident {
	if rival := l.rules().Rival; rival != nil && l.brokenIn(rival) >= 0 {
		return &accident{design: rival, promise: l.brokenIn(rival)}
	}
	if l.latest != nil {
		return l.latest
	}
	return l.nearestAccident(func(int) bool { return true })
}

// vainAccidentFor is aimed at one promise, if some design fails by it.
func (l *level) vainAccidentFor(promise int) *accident {
	usual := l.vainAccident()
	if usual == nil || usual.promise == promise {
		return usual
	}
	return cmp.Or(l.nearestAccident(func(broken int) bool { return broken == promise }), usual)
}

// unshownPromise is one that a win over the round's rival has not put to the test, or "".
func (l *level) unshownPromise() string {
	a := l.state.playing
	if !l.isVictory() || a == nil || !slices.Equal(a.design, l.rules().Rival) {
		return ""
	}
	other := l.nearestAccident(func(broken int) bool { return broken != a.promise })
	if other != nil {
		return l.promise(other.promise).Name
	}
	return ""
}

// nearestAccident is that of the most similar design whose first broken promise is wanted.
func (l *level) nearestAccident(isWanted func(promise int) bool) (nearest *accident) {
	least := len(l.design) + 1
	for _, design := range l.rules().Designs() {
		differences := 0
		for i := range design {
			if design[i] != l.design[i] {
				differences++
			}
		}
		if broken := l.brokenIn(design); broken >= 0 && isWanted(broken) && differences < least {
			nearest, least = &accident{design: design, promise: broken}, differences
		}
	}
	return nearest
}

// canRepeat reports whether the dials have changed since the latest accident.
func (l *level) canRepeat() bool {
	return l.latest != nil && !l.state.is(refused) && !slices.Equal(l.latest.design, l.design)
}

func (l *level) repeatLatest() error {
	if !l.canRepeat() {
		return ErrNothingToShow
	}
	return l.play(repeating, l.latest)
}

// play lets the ghost make the moves of an accident in the design on screen.
func (l *level) play(phase phase, stored *accident) error {
	if stored == nil {
		err := l.enter(l.home())
		l.state.letGhost(phase, nil)
		return err
	}
	a := &accident{design: stored.design, promise: stored.promise}
	items := l.rules().Verdict(a.design, l.promise(a.promise)).Accident
	if items == nil {
		return ErrNothingToShow
	}
	script, end, err := gameplay.ParseScript(items)
	if err == nil {
		err = l.enter(l.home())
	}
	a.end = end
	if err == nil {
		err = l.rehearse(a, script)
	}
	if err == nil && phase == attacking && l.rules().Holds(l.design) {
		err = l.playOn(a, script)
	}
	if err != nil {
		return errors.Join(err, l.enter(l.home()))
	}
	l.state.letGhost(phase, a)
	return l.begin(showAttack, 0)
}

// rehearse plays an accident unseen, and finds where it rests.
func (l *level) rehearse(a *accident, script gameplay.Script) error {
	l.setScript(script)
	course := l.worlds[0].course
	breach, err := course.AwaitBreach(l.promise(a.promise))
	switch isOwn := slices.Equal(a.design, l.design); {
	case err != nil:
	case isOwn && breach == nil:
		err = gameplay.ErrNoAccident
	case isOwn:
		l.latest = a
	case breach != nil:
		a.end, err = course.RestAfter(breach)
	default:
		err = l.findRescue(a, script)
	}
	l.end = a.end
	return err
}

// findRescue moves the end of an accident that has failed to the first moment that shows why.
func (l *level) findRescue(a *accident, script gameplay.Script) error {
	beaten, err := l.endOf(a, script)
	if err != nil {
		return err
	}
	a.beaten = beaten
	later := l.worlds[0]
	for at := a.end; at <= a.end+aftermath; at += lookEvery {
		later.moment, err = later.course.At(at)
		if err != nil {
			break
		}
		rescue := later.rescueFrom(beaten, l.promise(a.promise).Row)
		if !rescue[languages[0]].IsAwaited {
			a.end, a.rescue = at, rescue
			break
		}
	}
	return err
}

// endOf plays an accident unseen, with its own design.
func (l *level) endOf(a *accident, script gameplay.Script) (*side, error) {
	beaten, err := l.runOf(a.design)
	if err != nil {
		return nil, err
	}
	s := &side{home: beaten,
		course: gameplay.NewCourse(&beaten.Stops[0], beaten.Timeline, gameplay.Tick)}
	s.course.Follow(script)
	s.moment, err = s.course.At(a.end)
	return s, err
}

// breach is the first harm to a promise, if that has happened by now.
func (l *level) breach(promise int) *gameplay.Note {
	if n := l.worlds[0].course.Breach(l.promise(promise)); n != nil && n.At <= l.now {
		return n
	}
	return nil
}

// isCovered reports whether a promise had to survive the moves that were made before its breach.
func (l *level) isCovered(promise int, breach *gameplay.Note) bool {
	var moves []string
	for _, made := range l.notes(0, gameplay.Made, breach.At) {
		moves = append(moves, l.script[made.Press].Move)
	}
	return l.promise(promise).Covers(moves)
}

// hasEnded reports whether the ghost has played to the end.
func (l *level) hasEnded() bool { return l.state.playing == nil || l.now >= l.state.playing.end }

// isVictory reports whether the ghost has just failed against a design that holds.
func (l *level) isVictory() bool {
	isAttackOver := l.state.is(attacking, claiming) && l.hasEnded()
	return isAttackOver && l.rules().Holds(l.design) &&
		(l.state.playing == nil || l.breach(l.state.playing.promise) == nil)
}

func (l *level) isDesign(other lesson.Design) bool { return slices.Equal(other, l.design) }

func (l *level) isTried() bool { return slices.ContainsFunc(l.record().tries, l.isDesign) }

// noteVerdict records a try when its attack has ended.
func (l *level) noteVerdict() {
	if !l.state.is(attacking, claiming) || !l.hasEnded() {
		return
	}
	r := l.record()
	r.tries = append(slices.DeleteFunc(r.tries, l.isDesign), l.design)
	r.isWon = r.isWon || l.isVictory() || l.isProven()
	if a := l.state.playing; a != nil && l.now == a.end && l.breach(a.promise) != nil {
		r.noteHarm(l.design, &l.worlds[0], l.promise(a.promise).Row)
	}
}

func (r *record) noteHarm(design lesson.Design, end *side, row int) {
	if r.harms == nil {
		r.harms = map[string]lesson.Say{}
	}
	r.harms[designLine(design)] = lesson.Say{RU: end.rows(i18n.RU)[row].Labelled(),
		EN: end.rows(i18n.EN)[row].Labelled()}
}

// recallHarms plays the accidents of the round's latest tries again, since a save has only their
// designs. The board has no room for older ones, and a list names the promise that those broke.
func (l *level) recallHarms() error {
	const recalledMax = 8
	r := l.record()
	for _, design := range r.tries[max(len(r.tries)-recalledMax, 0):] {
		broken := l.brokenIn(design)
		if _, isKnown := r.harms[designLine(design)]; isKnown || broken < 0 {
			continue
		}
		promise := l.promise(broken)
		script, end, err := gameplay.ParseScript(l.rules().Verdict(design, promise).Accident)
		if err != nil {
			return err
		}
		beaten, err := l.endOf(&accident{design: design, end: end}, script)
		if err != nil {
			return err
		}
		r.noteHarm(design, beaten, promise.Row)
	}
	return nil
}
