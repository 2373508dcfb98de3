package game

import (
	"errors"
	"slices"

	"highwater/book/lesson"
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
	l.state.setRemark(r)
	if l.show != noShow {
		return l.restAt(l.now)
	}
	return nil
}

// giveUp takes the answer that no design keeps the promises. Right or wrong, it is judged only at
// the end of an attack: the one on screen, or else a new one.
func (l *level) giveUp() (err error) {
	if !l.isSearched() {
		return l.tell(notSearched)
	}
	if l.state.is(refused) { // the design before it is still in the picture
		err = l.enter(l.home())
	}
	isOnScreen := l.state.is(attacking, claiming) && (l.hasEnded() || l.head.Playing)
	if err == nil && !isOnScreen {
		err = l.attack("")
	}
	l.state.claim()
	return err
}

// isClaimJudged reports whether the reader has given up, and has then seen a promise break.
func (l *level) isClaimJudged() bool {
	a := l.state.playing
	return l.state.is(claiming) && a != nil && l.hasEnded() && l.breach(a.promise) != nil
}

// isProven reports whether the reader has been right to give up.
func (l *level) isProven() bool {
	return l.isClaimJudged() && l.isSearched() && len(l.winners()) == 0
}

// showsVerdicts reports whether the cards may tell those on the design. A round that is won without
// a winner has no secrets left.
func (l *level) showsVerdicts() bool {
	return l.isTried() || l.record().isWon && len(l.winners()) == 0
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
	l.state.setRemark(answered)
	return err
}
