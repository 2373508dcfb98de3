package sandbox

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/parts/machine"
)

// pinsMax limits the pins of a time bar: at most this many for the latest moves, and as many again
// for damage.
const pinsMax = 24

// unpinned are the verbs that only set the scene or let time pass.
var unpinned = []string{"cluster", "topic", "producer", "consumer", "traffic", "wait"}

// TimeBar shows a run on the time bar that the games use. The bar spans the run from its first
// command to its end.
type TimeBar struct {
	Run      *player.Run
	Commands *Commands
	// Now is the moment on display, and End the latest that has been on display.
	Now, End api.Time
	// Damage lists the damage in the world on display.
	Damage []world.Damage
}

// moves returns the latest entries that have a pin, the earliest first.
func (t TimeBar) moves() (moves []trace.Entry) {
	entries := t.Run.Timeline.Journal().Lines
	for i := len(entries) - 1; t.Run.Forked && i >= t.Run.OwnFrom && len(moves) < pinsMax; i-- {
		verb, _, _ := strings.Cut(entries[i].Text, " ")
		if !entries[i].RunOn && !slices.Contains(unpinned, verb) {
			moves = append(moves, entries[i])
		}
	}
	slices.Reverse(moves)
	return moves
}

// HasMoves reports whether anybody has done more than to set the scene.
func (t TimeBar) HasMoves() bool { return t.moves() != nil }

// axis lays the bar out by the times of the moves. It ignores the damage, which changes with the
// moment on display and would shift the axis while the reader drags along it.
func (t TimeBar) axis(moves []trace.Entry) machine.Axis {
	events := []api.Span{t.End.Since()}
	for _, move := range moves {
		events = append(events, t.Run.TimeAfter(move.At).Since())
	}
	return machine.NewAxis(events, t.End.Since(), false)
}

// TimeAt is the time at a share of the bar.
func (t TimeBar) TimeAt(share float64) api.Time {
	return min(api.Start.Add(t.axis(t.moves()).Time(share)), t.End)
}

// Bar returns the bar with its pins, ready to be drawn.
func (t TimeBar) Bar(say Say) *machine.Bar {
	moves := t.moves()
	axis := t.axis(moves)
	bar := &machine.Bar{Now: axis.Share(t.Now.Since()), End: axis.Share(t.End.Since()),
		Name: say("embed.timeline"), Line: "rewind share=",
		CountMoves: func(n int) string { return say("machine.moves", "n", n) }}
	for _, move := range moves {
		pin := t.pinOf(move, say)
		pin.At = axis.Share(t.Run.TimeAfter(move.At).Since())
		bar.Moves = append(bar.Moves, pin)
	}
	var named []string
	for _, damage := range t.Damage[:min(len(t.Damage), pinsMax)] {
		pin := machine.Pin{At: axis.Share(damage.At.Since()), Tone: subject.Bad}
		if kind := string(damage.Kind); !slices.Contains(named, kind) {
			named, pin.Verb = append(named, kind), say("damage.mark."+kind)
		}
		bar.Results = append(bar.Results, pin)
	}
	return bar
}

// pinOf labels a move's pin with the words of the move's button and the number of its broker. If
// only some brokers of a layout are shown, the command and the picture number the brokers
// differently, so the pin names no broker.
func (t TimeBar) pinOf(move trace.Entry, say Say) (pin machine.Pin) {
	verb, _, _ := strings.Cut(move.Text, " ")
	command := t.Commands.of(move)
	if command.Node.IsBroker() && t.Run.ShownBrokers() == "" {
		pin.Object = cluster.Number(command.Node)
	}
	site := cluster.Letter(max(command.On-1, 0)) // a line counts clusters from 1
	switch {
	case command.Verb == world.KillBroker:
		pin.Verb = say("sandbox.off")
	case command.Verb == world.StartBroker:
		pin.Verb = say("sandbox.on")
	case command.Verb == world.Outage:
		pin.Verb = say("sandbox.outage-"+command.How, "cluster", site)
	case command.Verb == world.RestartClient && command.On > 0:
		pin.Verb = say("drill.move", "client", command.Who, "to", site)
	case command.Verb == world.Mirror && command.How == "stop":
		pin.Verb = say("sandbox.stop-mirror")
	case command.Verb == world.CallTxn && command.How != "offsets": // that call has no button
		pin.Verb = say("sandbox.txn-" + command.How)
	case verb == "slow" && command.Span > 0:
		pin.Verb = say("sandbox.slow")
	case verb == "slow":
		pin.Verb = say("sandbox.fast")
	case verb == "drop-response":
		pin.Verb = say("sandbox.lose-response")
	case verb == "jump":
		pin.Verb = say("sandbox.jump", "ms", command.Span.MS())
	case len(command.Records) == 1 && command.Records[0].Null && isWord(command.Records[0].Key):
		pin.Verb = say("sandbox.delete", "key", command.Records[0].Key)
	default:
		pin.Verb = say("strip.verb." + verb)
	}
	return pin
}
