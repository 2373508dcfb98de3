package game

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/viz/app/player"
)

// level is a machine whose reader sets the dials, while the ghost makes the moves.
type level struct {
	// scripted plays the design on the dials or, if Kafka refuses that, the one before.
	*scripted
	library *player.Library
	// opened is the run that the figure names. A link adds its keys to that.
	opened *player.Run

	// records has one for each round, and roundIndex is that of the one on screen.
	records    []record
	roundIndex int
	design     lesson.Design

	state state
	// latest is the last accident that has succeeded in this round, or nil.
	latest *accident
}

// record is what the reader has done in a round.
type record struct {
	// tries are the designs that the ghost has attacked, the latest last.
	tries []lesson.Design
	// harms has the words of those that have been played, by the command of their design.
	harms map[string]lesson.Say
	// prices has those of the designs that have been on the dials, likewise.
	prices map[string]price
	hints  int
	isWon  bool
	// isSearched is nil until that has been asked.
	isSearched *bool
}

func newLevel(head *player.Playhead, lib *player.Library) (*level, error) {
	home := head.Run.Home()
	l := &level{scripted: newScripted(head, []*player.Run{home}), library: lib, opened: home,
		records: make([]record, len(home.Lesson.Variants)), design: home.Played.Round().Design}
	l.roundIndex = slices.Index(l.roundNames(), home.Variant)
	return l, cmp.Or(l.reach(0), l.measurePrice())
}

func (l *level) home() *player.Run { return l.worlds[0].home }

func (l *level) rules() *lesson.Round { return l.home().Played.Round() }

func (l *level) record() *record { return &l.records[l.roundIndex] }

func (l *level) roundNames() (names []string) {
	for _, v := range l.opened.Lesson.Variants {
		names = append(names, v.ID)
	}
	return names
}

// opening is the run of a round with its first design, and the figure's names.
func (l *level) opening(round string) (*player.Run, error) {
	if !slices.Contains(l.roundNames(), round) {
		return nil, player.NotAmong(round, l.roundNames())
	}
	if round == l.opened.Variant {
		return l.opened, nil
	}
	return l.library.Play(l.opened.Lesson, round, l.opened.Played.Round().Settings(nil))
}

func dialIndex(round *lesson.Round, name string) int {
	return slices.IndexFunc(round.Dials, func(p *lesson.Param) bool { return p.Name == name })
}

// runOf plays a design of the round on screen.
func (l *level) runOf(design lesson.Design) (*player.Run, error) {
	if err := checkDesign(l.rules(), design); err != nil {
		return nil, err
	}
	return l.library.Play(l.opened.Lesson, l.home().Variant, l.rules().Settings(design))
}

func checkDesign(round *lesson.Round, design lesson.Design) error {
	if len(design) != len(round.Dials) {
		return fmt.Errorf("expected a value for each of %d dials", len(round.Dials))
	}
	for i, dial := range round.Dials {
		if !slices.Contains(dial.Values, design[i]) {
			return player.NotAmong(design[i], dial.Values)
		}
	}
	return nil
}

// enter shows a run at its start.
func (l *level) enter(home *player.Run) error {
	l.head.Open(home)
	l.scripted = newScripted(l.head, []*player.Run{home})
	l.design = home.Played.Round().Design
	l.state.choose()
	return cmp.Or(l.reach(0), l.measurePrice())
}

// enterRound returns to the reader's last design in it, if there is one.
func (l *level) enterRound(name string) error {
	home, err := l.opening(name)
	if err != nil {
		return err
	}
	l.roundIndex, l.latest = slices.Index(l.roundNames(), name), nil
	err = l.enter(home)
	if tries := l.record().tries; err == nil && len(tries) > 0 {
		return cmp.Or(l.setDials(tries[len(tries)-1]), l.recallHarms())
	}
	return err
}

// goToRound takes a design that has won along into a round that the reader has not tried.
func (l *level) goToRound(name string) error {
	left, design := l.rules(), l.design
	hasWon := l.isTried() && left.Holds(design)
	if err := l.enterRound(name); err != nil || !hasWon || len(l.record().tries) > 0 {
		return err
	}
	carried := slices.Clone(l.design)
	for i, dial := range left.Dials {
		if at := dialIndex(l.rules(), dial.Name); at >= 0 {
			carried[at] = design[i]
		}
	}
	return l.setDials(carried)
}

func designLine(design lesson.Design) string {
	return "machine design=(" + strings.Join(design, ", ") + ")"
}

func (l *level) setDials(design lesson.Design) error {
	home, err := l.runOf(design)
	refusal, isRefused := errors.AsType[*lesson.Refusal](err)
	if isRefused {
		err = l.enter(l.home())
		l.design = design
		l.state.refuse(refusal.Reason)
		l.head.Playing = false
	} else if err == nil {
		err = l.enter(home)
	}
	return err
}

// turnDial takes NAME:VALUE.
func (l *level) turnDial(text string) error {
	name, value, _ := strings.Cut(text, ":")
	dial := dialIndex(l.rules(), name)
	if dial < 0 {
		return fmt.Errorf("the round has no dial %.40q", name)
	}
	design := slices.Clone(l.design)
	design[dial] = value
	return l.setDials(design)
}

// Do performs the command "machine".
func (l *level) Do(command line.Line) error {
	l.view = nil
	err := l.operate(command)
	l.noteVerdict()
	return err
}

func (l *level) operate(command line.Line) error {
	if design, isGiven := command.Get("design"); isGiven {
		return l.setDials(design.Vals)
	}
	switch action := command.Value("action"); {
	case command.Value("round") != "":
		return l.goToRound(command.Value("round"))
	case command.Value("dial") != "":
		return l.turnDial(command.Value("dial"))
	case action == "attack", action == "tour":
		return l.attack(command.Value("promise"))
	case action == "replay":
		return l.repeatLatest()
	case action == "by-hand":
		return l.handOver()
	case action == "impossible":
		return l.giveUp()
	case action == "clear":
		return l.clearProgress()
	case action == "hint":
		return l.hint()
	case action == "solve":
		return l.answer()
	case action == "next", len(command.Args) == 0:
		if next := l.nextInTalk(); next != nil {
			return next()
		}
		return ErrNothingToShow
	case action == "advance":
		l.state.setRemark(noRemark)
		return advanceTalk(func() *scripted { return l.scripted }, l.nextInTalk())
	case action == "forward" && l.isAtLastStop():
		return nil
	case action == "restore":
		return ErrNothingToShow
	default:
		l.state.setRemark(noRemark)
	}
	return l.scripted.Do(command)
}

// nextInTalk is nil at the end. A round shows the design on the dials, and then its answer.
func (l *level) nextInTalk() func() error {
	switch {
	case l.show != noShow:
		return l.endShow
	case !l.isSearched():
		return nil
	case l.record().isWon && l.nextRound() == "":
		return nil
	case l.record().isWon:
		return func() error { return l.goToRound(l.nextRound()) }
	case !l.state.is(refused) && !l.isTried():
		return func() error { return l.attack("") }
	}
	return l.answer
}

// isAtLastStop reports whether nothing is going to happen until the reader acts.
func (l *level) isAtLastStop() bool { return !l.state.is(byHand) && l.hasEnded() }

// nextRound is empty in the last.
func (l *level) nextRound() string { return append(l.roundNames(), "")[l.roundIndex+1] }

func (l *level) Follow() error {
	script, before := l.script, l.now
	if l.state.playing != nil && l.head.Playing { // the line goes back to the ghost
		l.state.setRemark(noRemark)
	}
	err := l.scripted.Follow()
	if !slices.Equal(script, l.script) { // a typed command, or Undo
		l.takeOver()
	}
	if a := l.state.playing; l.show == noShow && a != nil && before < a.end && l.now >= a.end {
		l.head.Playing = false // after a rewind, it rests on its end again
		err = cmp.Or(err, l.goTo(a.end))
	}
	l.noteVerdict()
	return err
}

// Press takes the controls from the ghost.
func (l *level) Press(target gameplay.Target) error {
	if l.state.is(refused) {
		return ErrNothingToShow
	}
	err := l.scripted.Press(target)
	if err == nil {
		l.takeOver()
	}
	return err
}

func (l *level) takeOver() {
	l.state.takeOver()
	l.shelf, l.view = nil, nil
}

// handOver lets the reader attack the design from its start.
func (l *level) handOver() error {
	if l.state.is(refused) {
		return ErrNothingToShow
	}
	err := l.enter(l.home())
	l.takeOver()
	return err
}

// Restart ends the reader's own attack, or else returns to the round's first design. The tries and
// the wins stay.
func (l *level) Restart() error {
	if l.state.is(byHand) && l.hasMoves() {
		return l.handOver()
	}
	home, err := l.opening(l.home().Variant)
	if err != nil {
		return err
	}
	return l.enter(home)
}

// clearProgress asks first, and then forgets the tries, hints and wins of all rounds.
func (l *level) clearProgress() error {
	if l.state.remark != askedToClear {
		return l.tell(askedToClear)
	}
	clear(l.records)
	return l.enterRound(l.opened.Variant)
}

func (l *level) hasProgress() bool {
	return slices.ContainsFunc(l.records, func(r record) bool { return r.isWon || r.tries != nil })
}
