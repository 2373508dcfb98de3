package stepper

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/viz/words/turns"
)

// These places name no turn. Start is before the first turn. Here is where the playhead stands,
// unless the scene has been played to its end. AtTable is a history's table of fates.
const Start, Here, AtTable = "start", "on", "records"

// A folded turn shares its address with the groups and the fold that end with it, so suffixes tell
// their places apart. The turn's place ends in "-in". The place of a fold or a group ends in
// "-fold" and its depth.
const inner, folded = "-in", "-fold"

// Place names the current turn for a link, for example 21.4.1. The steps of a running clock are
// renumbered when a link is opened, so in a live run the place is a time and the index of the turn
// among those at that time, for example 12003ms~2.
func (s *Stepper) Place() string {
	p := s.current()
	if s.isTable {
		return AtTable
	} else if s.at == 0 {
		return Start
	}
	place := p.Address.String()
	if s.Head.Run.Live() {
		place = fmt.Sprint(p.At.Since(), "~", slices.Index(s.told.TurnsAt(p.At), p.Address))
	}
	if p.Kind == conversation.Fold {
		return fmt.Sprint(place, folded, p.depth())
	} else if p.outer != nil {
		place += inner
	}
	return place
}

func (p *toldTurn) depth() int {
	if p.outer == nil {
		return 0
	}
	return p.outer.depth() + 1
}

// Open goes to a place, and opens the folds around it. If no turn is at that place, it goes to the
// next turn. A place may also describe a turn, by the time since its scene has begun, its name and
// its index among those at that time: 2s5ms~append~0 is the nearest write to that.
func (s *Stepper) Open(place string) error {
	if place == Start || place == Here || place == AtTable {
		s.GoTo(0)
		if place == Here && s.isUnderWay() {
			s.goWhile(func(next *toldTurn) bool { return next.Address.Step <= s.Head.Told() })
		}
		return nil
	}
	place, level, isFold := strings.Cut(strings.TrimSuffix(place, inner), folded)
	depth, err := strconv.Atoi(level)
	if isFold && err != nil {
		return err
	}
	s.Finish()
	address, err := s.addressOf(place)
	if s.told.Reveal(address) {
		// A fold that is open already has no told turn for the turn that was just revealed.
		s.closeFolds()
	}
	for err == nil {
		s.goWhile(func(*toldTurn) bool { return s.current().Address.Compare(address) < 0 })
		p := s.current()
		if isFold && p.depth() >= depth || p.isOpen || !slices.ContainsFunc(p.Folded,
			func(t *conversation.Turn) bool { return t.Address == address }) {
			break
		}
		s.Unfold()
	}
	return err
}

func (s *Stepper) closeFolds() {
	isInner := func(p *toldTurn) bool { return p.outer != nil }
	for slices.ContainsFunc(s.toldTurns, isInner) {
		s.GoTo(slices.IndexFunc(s.toldTurns, isInner))
		s.Fold()
	}
}

// isUnderWay reports whether the playhead has left a scene's first stop, and not reached its end.
func (s *Stepper) isUnderWay() bool {
	r := s.Head.Run
	return !r.Live() && r.Complete(s.Beat()) < s.Head.Told() && s.Head.Told() < s.steps.Last
}

// goWhile goes on from the start for as long as the next told turn is wanted.
func (s *Stepper) goWhile(wanted func(next *toldTurn) bool) {
	for s.GoTo(0); !s.isAtEnd() && wanted(s.toldTurns[s.at+1]); {
		s.GoTo(s.at + 1)
	}
}

func (s *Stepper) addressOf(place string) (conversation.Address, error) {
	clock, count, isTime := strings.Cut(place, "~")
	if !isTime {
		return conversation.ParseAddress(place)
	}
	var earlier uint
	name, index, isDescribed := strings.Cut(count, "~")
	if isDescribed {
		count = index
	}
	since, clockErr := api.ParseSpan(clock)
	if _, err := fmt.Sscan(count, &earlier); err != nil || clockErr != nil {
		return conversation.Address{}, cmp.Or(clockErr, err)
	}
	if r := s.Head.Run; isDescribed && len(r.Stops) > 0 {
		scene := turns.SceneRange(r, r.SceneAt(r.StopAhead(s.Head.Beat)).Name)
		at := r.TimeAfter(scene.First - 1).Add(since)
		return s.told.Nearest(conversation.Name(name), at, int(earlier)), nil
	}
	at := api.Start.Add(since)
	s.goWhile(func(next *toldTurn) bool { return next.At <= at })
	if list := s.told.TurnsAt(at); earlier < uint(len(list)) {
		return list[earlier], nil
	}
	return s.current().Address, nil
}
