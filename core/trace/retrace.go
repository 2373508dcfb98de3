package trace

import "highwater/core/world"

// retracedMax is the number of steps up to which a retracing player keeps every world.
const retracedMax = 1000

// retracing is the state of a player that makes one of many similar timelines.
type retracing struct {
	on bool
	// earlier is nil once the player has done anything that this timeline has not.
	earlier *Timeline
	entries int // how many have been taken from it
}

// Retrace prepares a new player to make one of many similar timelines, each of which is read once,
// as when a reader drags a value. The player keeps the world after every step. If the earlier
// timeline was made in the same way, its steps are taken over for as long as the commands are the
// same. The result differs only in the time and memory that it takes.
func (p *Player) Retrace(earlier *Timeline) {
	p.retracing = retracing{on: true}
	if p.Len() == 0 && earlier.journal.KeepOffsets == p.t.journal.KeepOffsets {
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
	p.t.commands = append(p.t.commands, c)
	p.t.journal.Lines = append(p.t.journal.Lines, e)
	for n := e.At + 1; n <= end; n++ {
		p.run = earlier.snaps[n].run
		p.keep(earlier.Step(n))
	}
	p.run = p.run.Clone()
	p.retracing = retracing{on: true, earlier: earlier, entries: index + 1}
	return true
}
