package disk

import (
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
)

// The room of an outcome: its width beside one of several logs, in points, and its greatest share
// of the broker's head.
const (
	outcomeColumn = 124
	outcomeShare  = 0.5
)

// noteStageLeast is the height under which an outcome's note gives way to the log.
const noteStageLeast = 180

// owners are the names by which an outcome belongs in this box. That of a broker with several
// topics stands under them all.
func (s *shot) owners() []string {
	names := []string{cluster.TopicName(s.in.After, s.topic)}
	if s.layout.topics == 1 {
		names = append(names, s.node.String())
	}
	return names
}

// outcomeRoom is the size that every box keeps for its outcome.
func (l *layout) outcomeRoom() (room draw.Pt) {
	width := l.innerWidth()
	switch {
	case l.inColumns():
		width = outcomeColumn
	case l.wide:
		width *= outcomeShare
	}
	for _, s := range l.stops {
		if len(s.in.Outcomes) > 0 && s.in.Scene != nil {
			size := s.in.OutcomeRoom(width, s.owners()...)
			room = draw.P(max(room.X, size.X), max(room.Y, size.Y))
		}
	}
	if l.wide && l.topics == 1 && l.box.H < noteStageLeast {
		room.Y = min(room.Y, nodeview.NameHeight)
	}
	return room
}

// outcomeInHead reports whether the outcome stands beside the name, and not in a row of its own.
func (l *layout) outcomeInHead() bool {
	if l.topics == 1 || l.wide {
		return l.wide
	}
	const shrunk = 0.75 // its least text, as a share of the usual one
	return l.outcome.Y <= nodeview.NameHeight &&
		l.most((*shot).titleWidth)+l.outcome.X*shrunk <= l.innerWidth()
}

func (l *layout) outcomePart() part {
	const air = 8
	p := part{Name: outcomeRow, Priority: outcomePriority, Named: true}
	if l.outcome.Y > 0 && !l.outcomeInHead() {
		p.Size, p.Least = l.outcome.Y+air, l.outcome.Y
	}
	return p
}

func (s *shot) outcomeBox() (b draw.Box) {
	switch l := s.layout; {
	case l.outcome.Y == 0:
	case l.inColumns():
		b, _ = s.besideLog().CutRight(l.outcome.X, 0)
	case !l.outcomeInHead():
		b = s.rowBox(outcomeRow)
	case l.topics > 1:
		_, b = s.rowBox(headRow).CutLeft(l.most((*shot).titleWidth), 0)
		b = b.Pad(0, (b.H-labelHeight)/2) // no larger than the name
	default:
		b, _ = s.rowBox(headRow).CutRight(l.outcome.X, 0)
	}
	return b
}

// outcome draws the box's outcome. Until it has one, that room tells what the cleaner has done.
func (s *shot) outcome(k ui.Kit) {
	b := s.outcomeBox()
	s.in.DrawOutcome(k, b, s.owners()...)
	if !s.in.Cue.HasOutcome && !b.Empty() && cluster.Up(s.current(), s.node) {
		s.cleanerNote(b)
	}
}
