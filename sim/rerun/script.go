package rerun

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Script is a timeline's commands up to a step. It keeps their order, and not their times: "kill
// b1" after a produce means "once that has its answer", however long the answer takes.
type Script struct {
	timeline *trace.Timeline
	commands []command
	last     int // the step at which it ends
	end      *world.World
	work     int64 // that it has taken
}

// command is an entry of the journal, whose steps are those after entry.At, up to end.
type command struct {
	entry trace.Entry
	line  line.Line // zero for a clock step
	end   int
	meant meaning
	// named does the same, but waits for the message of a record. It is empty for any other.
	named string
	// isAhead marks the copy of such a command that follows the start of its producer, since with
	// another setting the record's message may come sooner.
	isAhead bool
	// wasRefused says that Kafka did not take its settings the first time either.
	wasRefused bool
}

// Edit returns a command with other settings. It must not change the line that it is given.
type Edit func(w *world.World, l line.Line) line.Line

// ScriptOf reads a timeline up to a step.
func ScriptOf(tl *trace.Timeline, last int) *Script {
	end := trace.NewPlayer(tl, last)
	return &Script{timeline: tl, commands: commandsOf(tl, last), last: last, end: end.World(),
		work: end.Work()}
}

func commandsOf(tl *trace.Timeline, last int) (list []command) {
	entries := tl.Journal().Lines
	for i := 0; i < len(entries) && entries[i].At < last; i++ {
		c := command{entry: entries[i], end: last}
		if i+1 < len(entries) {
			c.end = min(entries[i+1].At, last)
		}
		if !c.entry.IsClock() {
			c.line, _ = line.Parse(c.entry.Command()) // it has been played
			c.wasRefused = refuses(tl.Step(c.entry.At + 1))
		}
		if fault, isFault := aboutMessage(c.line); isFault {
			var producer string
			c.meant, c.named, producer = meaningOf(c.entry.Text, fault, tl.World(c.entry.At))
			list = withCopyAhead(list, c, producer)
		}
		list = append(list, c)
	}
	return list
}

func withCopyAhead(list []command, c command, producer string) []command {
	for i, start := range slices.Backward(list) {
		if c.named == "" || !starts(start.line, producer) {
			continue
		}
		for i+1 < len(list) && list[i+1].isAhead {
			i++
		}
		return slices.Insert(list, i+1, command{entry: trace.Entry{At: start.end, Text: c.named},
			end: start.end, isAhead: true})
	}
	return list
}

// End is the world at its end, which is only to be read.
func (s *Script) End() *world.World { return s.end }

// Lines are its commands, without the steps of the clock.
func (s *Script) Lines() (lines []line.Line) {
	for _, c := range s.commands {
		if c.line.Verb != "" {
			lines = append(lines, c.line)
		}
	}
	return lines
}

// between is the time from the end of one step of the script to the end of another.
func (s *Script) between(from, to int) api.Span {
	return api.Span(endOf(s.timeline, to) - endOf(s.timeline, from))
}

func endOf(tl *trace.Timeline, step int) api.Time {
	if step == 0 {
		return api.Start
	}
	return tl.Step(step).At
}
