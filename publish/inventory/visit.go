package inventory

import (
	"slices"
	"strings"
	"time"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// The widths of a published figure. The wide one leaves out the least.
const wide, phone = 720, 360

// sight is one picture of a tour, and how the figure has come to it.
type sight struct {
	*draw.Frame
	// stop is empty in a machine, and move is the one that has been made there.
	stop, move string
	// aside is set for what the tour on a phone leaves out, such as another value of the control.
	aside bool
	// passing is set between two stops.
	passing bool
}

// tour takes a session through all that a figure can show.
type tour struct {
	*app.Session
	link  string
	width float32
	// keepsValue leaves the control alone.
	keepsValue bool
	see        func(sight) error
}

func (t tour) picture() *draw.Frame { return t.Frame(t.width, t.FigureHeight(t.width)) }

func (t tour) look(at sight) error {
	at.Frame = t.picture()
	return t.see(at)
}

// run leaves the session anywhere in the figure.
func (t tour) run() error {
	if err := t.OpenLink(t.link); err != nil {
		return err
	}
	if err := t.look(sight{}); err != nil {
		return err
	}
	if t.History().Lesson.IsMachine() {
		return t.playMachine()
	}
	return t.withEachValue(t.visitStops)
}

// withEachValue visits the figure as it has opened, and then with the other values of its control.
func (t tour) withEachValue(visit func(asOpened bool) error) error {
	control := t.FigureReport().Control
	if err := visit(true); err != nil || control == nil || t.keepsValue {
		return err
	}
	for i, position := range control.Positions {
		// Recording the figure reports a value that cannot be played.
		if i == control.At || t.Do(position.Line) != nil {
			continue
		}
		if err := visit(false); err != nil {
			return err
		}
	}
	return nil
}

func (t tour) visitStops(asOpened bool) error {
	for _, stop := range t.FigureReport().Stops {
		if err := t.Do("seek stop=" + stop.ID); err != nil {
			return err
		}
		if err := t.look(sight{stop: stop.ID, aside: !asOpened}); err != nil {
			return err
		}
	}
	return nil
}

// playMachine lets a machine run, and makes each of its first moves from the start.
func (t tour) playMachine() error {
	const leftAlone, afterMove = 8 * time.Second, 3 * time.Second
	moves := slices.Clone(t.FigureReport().Offer.Moves)
	if err := t.watch(leftAlone, sight{}); err != nil {
		return err
	}
	for _, move := range moves {
		if err := t.OpenLink(t.link); err != nil {
			return err
		}
		id, _ := moveOf(move.Line)
		// A refusal is an answer, and draws nothing.
		if id == "" || move.Chosen || t.Do(move.Line) != nil {
			continue
		}
		if err := t.watch(afterMove, sight{move: id}); err != nil {
			return err
		}
	}
	return nil
}

// watch runs the clock, and looks often enough to see any message that a reader can.
func (t tour) watch(span time.Duration, at sight) error {
	const tick, ticksPerLook = 100 * time.Millisecond, 3
	for i := range int(span / tick) {
		if t.Idle() {
			if err := t.Do("play"); err != nil {
				return err
			}
		}
		t.Tick(tick)
		if i%ticksPerLook != 0 {
			continue
		}
		if err := t.look(at); err != nil {
			return err
		}
	}
	return nil
}

// moveOf reads the command of a lesson's move. Its results are empty for any other.
func moveOf(command string) (id, object string) {
	if arguments, isMove := strings.CutPrefix(command, "move "); isMove {
		id, object, _ = strings.Cut(arguments, " on=")
	}
	return id, object
}
