package stepper

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/internal/model/conversation"
)

// The places that are no turn. Here is the playhead's, unless the scene has been played to its end.
const Start, Here = "start", "on"

// inner ends the place of a folded turn, whose address its fold may share.
const inner = "-in"

// Place names the turn in a link, as 21.4.1. A running clock's steps are numbered anew when a link
// is opened, so there it is a time and a count of the turns at that time, as 12003ms~2.
func (s *Stepper) Place() string {
	p := s.current()
	if s.at == 0 {
		return Start
	}
	place := p.Address.String()
	if s.Head.Run.Live() {
		earlier := 0
		for _, t := range s.turnsAt(p.At) {
			if t.Compare(p.Address) < 0 {
				earlier++
			}
		}
		place = fmt.Sprint(p.At.Since(), "~", earlier)
	}
	if p.isInner {
		place += inner
	}
	return place
}

// turnsAt lists the turns of one instant, whether they are folded or not.
func (s *Stepper) turnsAt(at api.Time) (list []conversation.Address) {
	for _, p := range s.presses[1:] {
		for i := 0; i < len(p.Folded) && !p.isOpen && p.At >= at; i++ {
			if p.Folded[i].At == at {
				list = append(list, p.Folded[i].Address)
			}
		}
		if p.At == at && (p.Kind != conversation.Fold || p.Folded == nil) {
			list = append(list, p.Address)
		}
	}
	return list
}

// Open goes to a place, or to the next turn after it.
func (s *Stepper) Open(place string) error {
	if place == Start || place == Here {
		if s.GoTo(0); place == Here && s.isUnderWay() {
			s.goWhile(func(next *press) bool { return next.Address.Step <= s.Head.Told() })
		}
		return nil
	}
	place, isInner := strings.CutSuffix(place, inner)
	address, err := s.addressOf(place)
	if err != nil {
		return err
	}
	isBefore := func(*press) bool { return s.current().Address.Compare(address) < 0 }
	if s.goWhile(isBefore); isInner || s.current().Address != address {
		s.Unfold()
		s.goWhile(isBefore)
	}
	return nil
}

// isUnderWay reports whether the playhead has left a scene's first stop, and not reached its end.
func (s *Stepper) isUnderWay() bool {
	r := s.Head.Run
	return !r.Live() && r.Complete(s.Beat()) < s.Head.Told() && s.Head.Told() < s.steps.Last
}

// goWhile goes on from the start for as long as the next press is wanted.
func (s *Stepper) goWhile(wanted func(next *press) bool) {
	for s.GoTo(0); !s.isAtEnd() && wanted(s.presses[s.at+1]); {
		s.GoTo(s.at + 1)
	}
}

func (s *Stepper) addressOf(place string) (conversation.Address, error) {
	clock, count, isTime := strings.Cut(place, "~")
	if !isTime {
		return conversation.ParseAddress(place)
	}
	var earlier uint
	since, clockErr := api.ParseSpan(clock)
	if _, err := fmt.Sscan(count, &earlier); err != nil || clockErr != nil {
		return conversation.Address{}, cmp.Or(clockErr, err)
	}
	at := api.Start.Add(since)
	s.goWhile(func(next *press) bool { return next.At <= at })
	if list := s.turnsAt(at); earlier < uint(len(list)) {
		return list[earlier], nil
	}
	return s.current().Address, nil
}
