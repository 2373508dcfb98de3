package trace

import (
	"slices"

	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/world"
)

// retracedMax is the number of steps up to which a retracing player keeps every world.
const retracedMax = 1000

// hasBacklog reports whether a world is too large to keep after every step: each copy would have
// all the batches that wait in a producer.
func hasBacklog(w *world.World) bool {
	const batchesMax = 64
	return slices.ContainsFunc(w.Producers,
		func(p *world.Producer) bool { return len(p.Client.Batches) > batchesMax })
}

// retracing is the state of a player that makes one of many similar timelines.
type retracing struct {
	on bool
	// earlier is nil once the player has done anything that this timeline has not.
	earlier *Timeline
	entries int // how many have been taken from it
	// borrows says that the player's run is a snapshot, which nothing changes.
	borrows bool
}

// Retrace prepares a new player to make one of many similar timelines, each of which is read once,
// as when a reader drags a value. The player keeps the world after every step. If the earlier
// timeline was made in the same way, its steps are taken over for as long as the commands are the
// same, and so is the common part of two waits. The result differs only in the time and memory that
// it takes.
func (p *Player) Retrace(earlier *Timeline) {
	p.retracing = retracing{on: true}
	if p.Len() == 0 {
		p.retracing.earlier = earlier
	}
}

// takeOver gives a command by copying its steps from the earlier timeline, if that has them.
func (p *Player) takeOver(c world.Command, e Entry, lastStep int) bool {
	earlier, index := p.retracing.earlier, p.retracing.entries
	p.retracing.earlier = nil
	if earlier == nil || index != len(p.t.journal.Lines) {
		return false
	}
	entries := earlier.journal.Lines
	if index == len(entries) || entries[index] != e {
		return false
	}
	end := earlier.Len()
	if index+1 < len(entries) {
		end = entries[index+1].At
	}
	end = max(min(end, lastStep), e.At+1)
	if end >= len(earlier.snaps) || earlier.snaps[end].at != end {
		return false
	}
	p.t.commands = append(p.t.commands, parsedEntry{command: &c})
	p.t.journal.Lines = append(p.t.journal.Lines, e)
	for n := e.At + 1; n <= end; n++ {
		p.borrow(earlier.Step(n), earlier.snaps[n].run)
	}
	p.run = p.run.Clone()
	p.retracing = retracing{on: true, earlier: earlier, entries: index + 1}
	return true
}

// takeOverWait continues a wait that has made its first step. If the timelines were the same until
// then, and the earlier one waited for another time, both have the same steps until either ends.
func (p *Player) takeOverWait(before retracing, lastStep int) {
	earlier, index := before.earlier, before.entries
	if earlier == nil || index != len(p.t.commands)-1 || index >= len(earlier.commands) {
		return
	}
	wait := p.run.Wait
	together := earlier.journal.Lines[index].At == p.Len()-1
	bothWait := p.t.commands[index].waits() && earlier.commands[index].waits()
	if !together || !bothWait || wait.Kind != world.WaitTime {
		return
	}
	for n := p.Len() + 1; n <= lastStep && n < len(earlier.snaps); n++ {
		kept := earlier.snaps[n]
		inWait := kept.at == n && kept.entry == index+1 && kept.run.Wait.Kind == world.WaitTime
		if !inWait || kept.run.W.Now > wait.Until {
			break
		}
		run := *kept.run
		run.Wait.Until = wait.Until
		run.Wait.Line = wait.Line
		p.borrow(earlier.Step(n), &run)
	}
	p.run = p.run.Clone()
}

// borrow adds a step of the earlier timeline. The run must be cloned before it goes on.
func (p *Player) borrow(step event.Step, after *sim.Run) {
	p.run = after
	p.retracing.borrows = true
	p.keep(step)
	p.retracing.borrows = false
}
