package game

import "slices"

// phase says who makes the moves of a level. Its value is the by= of a link.
type phase string

const (
	choosing  phase = ""        // nobody: the design on the dials runs without faults
	refused   phase = "refused" // nobody: Kafka does not accept that design
	attacking phase = "ghost"   // the ghost, whose end judges the design
	claiming  phase = "claim"   // likewise, and also judges the answer that no design holds
	repeating phase = "replay"  // the ghost, with the moves that beat another design
	byHand    phase = "reader"
)

// remark takes the place of the line, until the next action.
type remark int

const (
	noRemark remark = iota
	hinted
	answered
	notSearched
	askedToClear
)

// state is what a level is doing. Only the transitions below change it, and each replaces all of
// it, so nothing is left over from an earlier phase:
//
//	transition  from                  to                       sets
//	choose      any                   choosing
//	refuse      any                   refused                  refusal
//	letGhost    any but refused       attacking or repeating   playing
//	claim       attacking             claiming                 (keeps playing)
//	takeOver    any but refused       byHand
//
// From another phase, a transition does nothing. A remark may lie over any phase. Whether the ghost
// has finished is no part of the state: that follows from the clock, which the reader can rewind.
type state struct {
	phase phase
	// playing has the ghost's moves. It is nil in an attack only if no design has an accident.
	playing *accident
	// refusal is Kafka's reason.
	refusal string
	remark  remark
}

func (s *state) is(phases ...phase) bool { return slices.Contains(phases, s.phase) }

func (s *state) choose() { *s = state{phase: choosing} }

func (s *state) refuse(reason string) { *s = state{phase: refused, refusal: reason} }

func (s *state) letGhost(to phase, moves *accident) {
	if !s.is(refused) {
		*s = state{phase: to, playing: moves}
	}
}

func (s *state) claim() {
	if s.is(attacking) {
		*s = state{phase: claiming, playing: s.playing}
	}
}

func (s *state) takeOver() {
	if !s.is(refused) {
		*s = state{phase: byHand}
	}
}

func (s *state) setRemark(r remark) { s.remark = r }
