package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/amount"
)

// A machine is a lesson with clock=running whose stop has moves.

// The limits of the moves at a stop, counted for each object, and of a machine's panel.
const (
	objectMovesMax = 24
	countersMax    = 3
	daresMax       = 3
)

// ownObject stands, in a move's commands and conditions, for the object on which it is made.
const ownObject = "@"

// Counter is a fact that a machine keeps in view.
type Counter struct {
	Fact  string
	Title Say

	tone subject.Tone
}

// IsMachine reports whether the lesson's clock runs, and the reader acts on it through moves.
func (l *Lesson) IsMachine() bool {
	return l.declaresClock && slices.ContainsFunc(l.Blocks,
		func(b Block) bool { return b.Verb == "move" })
}

var factInCommand = regexp.MustCompile(`\{[^{}]*\}`)

// checkMachineMove tries the commands with an example of each object and fact.
func (l *Lesson) checkMachineMove(ln line.Line) error {
	on, _ := ln.Get("on")
	commands, _ := ln.Get("do")
	_, isChosen := ln.Get("chosen")
	_, isSet := valuesSetBy(commands.Vals)
	switch isSetting := ln.Value("setting") != ""; {
	case isSetting && len(on.Vals) > 0:
		return errors.New("a setting stands under the picture: remove on= or setting=")
	case isChosen && !isSetting, isSetting && !isChosen && !isSet:
		return errors.New("setting= and chosen= go together, as in " +
			"setting=acks chosen=(shop.acks=1)")
	case ln.Value("from") != "" && len(on.Vals) == 0:
		return errors.New("from= needs the object to drag it to: add on=")
	}
	err := onlyArguments(ln, "a machine's move", "do", "on", "from", "key", "icon", "given",
		"setting", "chosen")
	for _, object := range objectsOf(on) {
		example := map[string]string{subject.AnyRequest: "m1", subject.AnyResponse: "m1",
			subject.AnyRecord: "0"}[object]
		var filled []string
		for i, text := range commands.Vals {
			if i > 0 && isPause(text) {
				text = "jump " + text
			}
			if object == "" && strings.Contains(text, ownObject) {
				return errors.New("do=: @ stands for the move's object, so it needs on=")
			}
			text = strings.ReplaceAll(text, ownObject, cmp.Or(example, object))
			filled = append(filled, factInCommand.ReplaceAllString(text, "1"))
		}
		err = cmp.Or(err, l.checkMoveCommands(filled))
	}
	return err
}

// objectsOf lists the objects of on=. A move without any has one with no name.
func objectsOf(on line.Arg) []string {
	if len(on.Vals) == 0 {
		return []string{""}
	}
	return on.Vals
}

// addObjectMoves gives a stop a copy of a move for each of its objects.
func (r *runner) addObjectMoves(stop *Stop, move Move, b *Block, ln line.Line) error {
	on, _ := ln.Get("on")
	move.From, move.Key = ln.Value("from"), ln.Value("key")
	move.Icon, move.Setting = ln.Value("icon"), ln.Value("setting")
	values, _ := valuesSetBy(move.Commands)
	move.changesValues = slices.ContainsFunc(r.Lesson.Spelled(values),
		func(wanted Setting) bool {
			now, _ := r.Lesson.value(wanted.Name, r.Set)
			return now != wanted.Value
		})
	for _, move.On = range objectsOf(on) {
		isSame := func(other Move) bool { return other.ID == move.ID && other.On == move.On }
		if slices.ContainsFunc(stop.Moves, isSame) {
			return fmt.Errorf("duplicate move %q at stop %s", move.ID, stop.ID)
		}
		if len(stop.Moves) == objectMovesMax {
			return fmt.Errorf("too many moves: at most %d at a stop", objectMovesMax)
		}
		var givenErr, chosenErr error
		move.given, givenErr = r.moveConditions(ln, "given", move.On)
		move.chosen, chosenErr = r.moveConditions(ln, "chosen", move.On)
		_, factErr := move.CommandsIn(r.player.World(), move.On)
		if err := cmp.Or(givenErr, chosenErr, factErr); err != nil {
			return err
		}
		r.moveObjects = append(r.moveObjects, moveObject{argument: "on", name: move.On, line: b.At},
			moveObject{argument: "from", name: move.From, line: b.At})
		stop.Moves = append(stop.Moves, move)
	}
	return nil
}

func (r *runner) moveConditions(ln line.Line, argument, object string) ([]taskCondition, error) {
	list, _ := ln.Get(argument)
	var texts []string
	for _, text := range list.Vals {
		texts = append(texts, strings.ReplaceAll(text, ownObject, object))
	}
	conditions, err := parseConditions(texts)
	if err == nil {
		err = r.bind(conditions)
	}
	return conditions, err
}

// moveObject is what a move's argument names. A scene may create it only after the move.
type moveObject struct {
	argument, name string
	line           int
}

// checkMoveObjects requires that each one has come to exist, or is a kind of object.
func (r *runner) checkMoveObjects() {
	kinds := []string{subject.AnyRequest, subject.AnyResponse, subject.AnyRecord}
	for _, o := range r.moveObjects {
		err := r.checkObject(o.name, r.player.World())
		if err != nil && !slices.Contains(kinds, o.name) {
			r.Failed = append(r.Failed,
				&Error{r.Lesson.Name, o.line, fmt.Errorf("%s=%w", o.argument, err)})
		}
	}
}

// CommandsIn returns the commands of a move that is made in a world, on the object with a name.
func (m *Move) CommandsIn(w *world.World, object string) (commands []string, err error) {
	for _, text := range m.Commands {
		text = factInCommand.ReplaceAllStringFunc(text, func(braced string) string {
			fact, factErr := Fact(w, strings.Trim(braced, "{}"))
			err = cmp.Or(err, factErr)
			return fact
		})
		commands = append(commands, strings.ReplaceAll(text, ownObject, object))
	}
	return commands, err
}

// Offered reports whether the move can be made in w, the world after a step of a timeline.
func (m *Move) Offered(w *world.World, tl *trace.Timeline, step int) bool {
	return allHold(m.given, w, timelinePrefix{tl, step}, step)
}

// Chosen is like Offered, and reports whether the move is the value that its setting has.
func (m *Move) Chosen(w *world.World, tl *trace.Timeline, step int) bool {
	return m.Setting != "" && !m.changesValues &&
		allHold(m.chosen, w, timelinePrefix{tl, step}, step)
}

// counter adds the counter of a block to the stop.
func (r *runner) counter(b *Block, ln line.Line) error {
	stop := &r.Stops[len(r.Stops)-1]
	if len(stop.Counters) == countersMax {
		return fmt.Errorf("too many counters: at most %d", countersMax)
	}
	title, titleErr := r.expand(b.say(r.now()).Say)
	_, factErr := Fact(r.player.World(), ln.Value("fact"))
	stop.Counters = append(stop.Counters,
		Counter{Fact: ln.Value("fact"), Title: title, tone: subject.Tone(ln.Value("tone"))})
	return cmp.Or(factErr, titleErr)
}

// Reading is a counter's value in one world.
type Reading struct {
	// Text is the value in words. Count is its number, for the plural of its title.
	Text  string
	Count int64
	Tone  subject.Tone
}

// In reads the counter in a world, in the words of a language.
func (c *Counter) In(w *world.World, lang string) Reading {
	v, err := find(w, nil, c.Fact)
	if err != nil { // the reader has removed what the fact is about
		v = value{none: true}
	}
	if v.time {
		v.n = int64(inOneUnit(api.Span(v.n)))
	}
	reading := Reading{Text: v.words(lang), Count: v.n}
	if v.time && v.n == 0 { // and not in milliseconds
		reading.Text = Say{RU: "0" + amount.NBSP + "с", EN: "0" + amount.NBSP + "s"}.In(lang)
	}
	if !v.none && (v.n != 0 || v.name != "") {
		reading.Tone = c.tone
	}
	return reading
}

// inOneUnit rounds a time down to whole seconds, minutes or hours, to be read as it runs.
func inOneUnit(span api.Span) api.Span {
	for _, unit := range []api.Span{api.Hour, api.Minute} {
		if span >= unit {
			return span / unit * unit
		}
	}
	return span / api.Second * api.Second
}

// checkMachine validates the played stop of a machine.
func checkMachine(stop *Stop) error {
	switch {
	case stop.Picture.Subject == nil:
		return errors.New("a machine's stop needs a subject; add subject=all")
	case len(stop.Tasks) > daresMax:
		return fmt.Errorf("too many tasks: a machine has at most %d", daresMax)
	}
	return cmp.Or(checkGameMoves(stop), finishRound(stop))
}
