package game

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/machine"
)

// pinsMax is how many moves, and how many harms, the bar shows around the present.
const pinsMax = 24

func (w writer) countMoves(n int) string { return w.say("machine.moves", "n", n) }

// timeBar takes the rows of the card on screen.
func (w writer) timeBar(rows []subject.Outcome) machine.Bar {
	bar := machine.Bar{Now: w.scale.Share(w.now), End: w.scale.Share(w.end),
		Name: w.say("embed.timeline"), Line: "machine share=", CountMoves: w.countMoves}
	known := w.end
	if w.show != noShow { // it does not give its end away
		known = w.now
	}
	bar.Results = slices.Concat(w.warningPins(rows), w.harmPins(w.shown, known), w.replayPins())
	if w.show == showReplay {
		known = w.end
	}
	missed := w.notes(w.shown, gameplay.Missed, w.end)
	last := min(len(w.script.Until(w.now))+pinsMax/2, len(w.script.Until(known)))
	for i := max(last-pinsMax, 0); i < last; i++ {
		pin := w.pinOf(w.script[i])
		pin.At = w.scale.Share(w.script[i].At)
		pin.Missed = slices.ContainsFunc(missed, func(n gameplay.Note) bool { return n.Press == i })
		bar.Moves = append(bar.Moves, pin)
	}
	return bar
}

// harmPins marks where each harm has grown, and names the latest of each row. The gravest is last.
func (w writer) harmPins(world int, until api.Span) (pins []machine.Pin) {
	harms := w.notes(world, gameplay.Damaged, until)
	sorting.Stable(harms, func(x, y gameplay.Note) int { return y.Row - x.Row })
	for i, n := range harms {
		isFollowed := func(by int) bool { return i+by < len(harms) && harms[i+by].Row == n.Row }
		if isFollowed(pinsMax) {
			continue
		}
		pin := machine.Pin{At: w.scale.Share(n.At), Tone: subject.Bad}
		if !isFollowed(1) {
			pin.Verb = markup.Plain(n.Result.In(string(w.lang)))
		}
		pins = append(pins, pin)
	}
	return pins
}

// warningPins marks where each warning that still holds began.
func (w writer) warningPins(rows []subject.Outcome) (pins []machine.Pin) {
	var pinned []int
	for _, n := range slices.Backward(w.notes(w.shown, gameplay.Warned, w.now)) {
		if row := rows[n.Row]; row.Tone == subject.Warn && !slices.Contains(pinned, n.Row) {
			pinned = append(pinned, n.Row)
			pins = append(pins, machine.Pin{At: w.scale.Share(n.At), Tone: subject.Warn,
				Verb: markup.Plain(cmp.Or(row.Note, row.Text))})
		}
	}
	return pins
}

// replayPins marks where the other world came to harm, until the replay has shown the fix.
func (w writer) replayPins() []machine.Pin {
	c := w.comparison
	if c == nil || w.shown != c.fixed {
		return nil
	}
	if c.verdict == helped {
		return []machine.Pin{{At: w.scale.Share(c.at), Tone: subject.Good,
			Verb: w.say("machine.helped")}}
	}
	harms := w.harmPins(c.harmed, w.end)
	if c.verdict != undecided || harms == nil {
		return nil
	}
	gravest := harms[len(harms)-1]
	gravest.Object = "(" + markup.Plain(w.worldName(c.harmed)) + ")"
	gravest.Missed = true
	return []machine.Pin{gravest}
}

// pinOf names a press: a broker by its number, and a message by its record's value.
func (w writer) pinOf(p gameplay.Press) machine.Pin {
	move := w.moveOf(p)
	if move == nil {
		verb, _, _ := strings.Cut(p.Object, " ")
		return machine.Pin{Verb: verb}
	}
	pin := machine.Pin{Verb: markup.Plain(move.Title.In(string(w.lang)))}
	if gameplay.IsOnMessage(move) && p.Object != gameplay.Next || move.On == subject.AnyRecord {
		pin.Object = p.Object[strings.IndexByte(p.Object, '=')+1:]
	}
	if move.On == subject.AnyRecord && move.From != "" { // its title only says how to drag
		pin.Verb = "→ offset"
	}
	for _, id := range cluster.Brokers(w.worlds[w.shown].moment.World) {
		if id.String() == p.Object {
			name := strings.Fields(w.say("stage.broker", "n", cluster.Number(id)))
			pin.Object = name[len(name)-1]
		}
	}
	return pin
}
