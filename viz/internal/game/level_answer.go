package game

import (
	"errors"
	"slices"

	"highwater/core/lesson"
)

// winners are the designs of the round that hold.
func (l *level) winners() []lesson.Design {
	return slices.DeleteFunc(l.rules().Designs(),
		func(d lesson.Design) bool { return !l.rules().Holds(d) })
}

// isSearched reports whether the round's answer is known: a design holds, or each has an accident
// or is refused.
func (l *level) isSearched() bool {
	isUnknown := func(design lesson.Design) bool {
		if l.brokenIn(design) >= 0 {
			return false
		}
		_, err := l.runOf(design)
		_, isRefused := errors.AsType[*lesson.Refusal](err)
		return !isRefused
	}
	r := l.record()
	if r.isSearched == nil {
		r.isSearched = new(len(l.winners()) > 0 ||
			!slices.ContainsFunc(l.rules().Designs(), isUnknown))
	}
	return *r.isSearched
}

// tell puts a remark on the line. The ghost waits meanwhile.
func (l *level) tell(r remark) error {
	l.remark, l.story = r, nil
	if l.show != noShow {
		return l.restAt(l.now)
	}
	return nil
}

// giveUp judges the answer that no design keeps the promises.
func (l *level) giveUp() error {
	switch {
	case !l.isSearched():
		return l.tell(notSearched)
	case len(l.winners()) > 0:
		return l.tell(gaveUpWrongly)
	}
	l.record().isWon = true
	return l.tell(gaveUpRightly)
}

func (l *level) hasHint() bool { return l.record().hints < len(l.rules().Hints) }

func (l *level) hint() error {
	if !l.hasHint() {
		return ErrNothingToShow
	}
	l.record().hints++
	return l.tell(hinted)
}

// answer sets the dials to a design that holds, or says that none does.
func (l *level) answer() error {
	winners := l.winners()
	if len(winners) == 0 {
		return l.giveUp()
	}
	err := l.setDials(winners[0])
	l.remark = answered
	return err
}
