package game

import (
	"errors"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/bare"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
)

// ErrNoCards says that only a machine with cards can do something.
var ErrNoCards = errors.New("the machine has no cards")

// Machine is a live scenario that the reader operates through moves.
type Machine interface {
	// Follow is called after anything that may have moved the playhead.
	Follow() error
	// Press makes a move that the world on screen offers.
	Press(gameplay.Target) error
	// Do performs the command "machine".
	Do(line.Line) error
	// Restart begins again, with the values that the reader has set.
	Restart() error
	// Pace is how many seconds its clock runs in one of the reader's.
	Pace() float32

	// Dares are those that it judges itself. It has none if they are its host's tasks.
	Dares() []Dare
	// View is the present moment in words. It is to be read only.
	View(*i18n.Texts, i18n.Lang) *View
	// Verdict is what the steps need to know of the present moment, beyond its own run.
	Verdict() player.Verdict
	// Style gives the button of a move its place and its present look.
	Style(*invite.Move, *lesson.Move)

	// Link opens the machine as it is. place is the playhead's.
	Link(place string) Link
	// Open applies the keys of a link to a new machine, and reports those that it cannot.
	Open(keys link.Link, invalid func(key string, err error))
}

// Link is a place in a run, with a machine's own keys.
type Link struct {
	Run   *player.Run
	Place string
	// Keys adds those, unless it is nil.
	Keys func(add func(name, value string))
}

// View is a machine's moment in the words of one language.
type View struct {
	// Line has markup. State tells the cards and the dares in plain text.
	Line, State string
	// Panel has neither moves nor counters.
	Panel machine.Panel
	// Report is nil without cards.
	Report *bare.Game
	// Share plays the reader's moves. It is nil if there are none.
	Share *Link
	// Progress is nil unless it is a level. It opens what the reader has chosen, tried and won.
	Progress *Link

	lang i18n.Lang
	// IsVictory is set when a level's design has just withstood the ghost.
	IsVictory bool
}

// For returns the machine of the run under a playhead: an earlier one if that has the run's world,
// a new one otherwise, or nil if the run is no machine.
func For(earlier Machine, head *player.Playhead, lib *player.Library, host Host) (Machine, error) {
	l, wasLevel := earlier.(*level)
	switch g, hadCards := earlier.(*scripted); {
	case !head.Run.IsMachine():
		return nil, nil
	case !head.Run.HasCards():
		return commanded{head: head, host: host}, nil
	case hadCards && g.worldOf(head.Run) >= 0:
		return g, nil
	case wasLevel && l.worldOf(head.Run) >= 0:
		return l, nil
	case head.Run.Home().Played.Round() != nil:
		return newLevel(head, lib)
	}
	homes, err := Worlds(head.Run.Home(), lib)
	if err != nil {
		return nil, err
	}
	g := newScripted(head, homes)
	return g, g.reach(0)
}
