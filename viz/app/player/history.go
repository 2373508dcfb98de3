package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/sim/trace"
)

// Fork shows a timeline that leaves the current one after step n, and plays on to its end. last is
// the command that the learner gave last.
func (p *Playhead) Fork(tl *trace.Timeline, n int, last string) {
	old := p.Run
	r := &Run{Lesson: old.Lesson, Variant: old.Variant, Settings: old.Settings, Timeline: tl,
		Forked: true, ForkStep: n, Before: old, BeforeBeat: p.Beat, Written: old.Written,
		base: old.Home(), walk: tl.Walk(), caches: old.caches}
	if old.Forked {
		r.ForkStep = min(n, old.ForkStep)
	}
	r.setOwnLines(old.sharedWith(tl), last)
	if entries := tl.Journal().Lines; r.OwnFrom < len(entries) {
		// Commands that repeat the lesson's are not the learner's own, here or in a link.
		r.ForkStep = entries[r.OwnFrom].At
	}
	for _, stop := range old.Stops {
		if stop.Step <= n {
			r.Stops = append(r.Stops, stop)
		}
	}
	if old.HasCards() {
		r.Following = old.gameWithCommands(tl, n)
	}
	r.keepOnlyStop()
	r.finish()
	p.Run, p.undone = r, nil
	p.Beat = min(p.Beat, r.Plan.Beat(n))
	if _, still := p.Step(); !still {
		p.Beat = r.Plan.Beat(n)
	}
	p.GoTo(r.Plan.Total)
}

// ForkToEnding rests at the end of a timeline that leaves the lesson at one of its stops, and has
// one more stop of its own.
func (p *Playhead) ForkToEnding(tl *trace.Timeline, stop int, ending lesson.Stop) {
	p.Fork(tl, p.Run.Steps[stop], "")
	r := p.Run
	r.Stops = append(r.Stops[:stop+1], ending)
	for i := range r.Stops[:stop+1] {
		kept := &r.Stops[i]
		if kept.Step == r.Stops[stop].Step { // a figure that ends there must go on to the ending
			kept.ID, kept.Aliases = "", nil
		}
		kept.Premise = ending.Premise
	}
	r.finish()
	p.Rest(r.Plan.Total)
}

// AdoptAsLesson declares that the fork so far is an earlier version of the lesson, with these
// stops, and none of the learner's doing.
func (p *Playhead) AdoptAsLesson(stops []lesson.Stop, entries []trace.Entry) {
	r := p.Run
	end := r.Timeline.Len()
	r.Stops = slices.DeleteFunc(stops, func(stop lesson.Stop) bool { return stop.Step > end })
	r.ForkStep, r.Spent = end, 0
	r.keepOnlyStop()
	r.setOwnLines(len(entries), entries[len(entries)-1].Text)
	r.finish()
	p.Rest(r.Plan.Total)
}

// keepOnlyStop handles a lesson whose only stop is a closing sandbox stop. Its commands merely set
// the scene, so the stop and its tasks stand wherever the learner's history begins, even if that
// history has another version of the scene.
func (r *Run) keepOnlyStop() {
	home := r.Home()
	if len(home.Stops) == 1 && home.Stops[0].Sandbox && home.Stops[0].Step == home.Timeline.Len() {
		r.Stops = slices.Clone(home.Stops)
		r.Stops[0].Step = r.ForkStep
	}
}

// sharedWith counts the entries of a timeline that come from the lesson behind this run.
func (r *Run) sharedWith(tl *trace.Timeline) int {
	lines := tl.Journal().Lines
	shared := CommonPrefix(r.Home().Timeline.Journal().Lines, lines, SameEntry)
	return max(shared, CommonPrefix(r.Timeline.Journal().Lines[:r.OwnFrom], lines, SameEntry))
}

// setOwnLines marks the journal entries from an index on as the learner's. If there are none, the
// learner's last command was exactly the lesson's next one.
func (r *Run) setOwnLines(from int, last string) {
	entries := r.Timeline.Journal().Lines
	r.OwnFrom, r.Lines = min(from, len(entries)), nil
	for _, e := range entries[r.OwnFrom:] {
		if !e.RunOn {
			r.Lines = append(r.Lines, e.Text)
		}
	}
	if len(r.Lines) == 0 {
		r.Lines = []string{last}
	}
}

// CommonPrefix counts the leading entries that two journals share.
func CommonPrefix(left, right []trace.Entry, equal func(x, y trace.Entry) bool) int {
	n := 0
	for n < len(left) && n < len(right) && equal(left[n], right[n]) {
		n++
	}
	return n
}

// SameEntry compares both the command and its step.
func SameEntry(x, y trace.Entry) bool { return x == y }

// Switch shows the same moment of the lesson played with other values. With undoable, Undo returns.
func (p *Playhead) Switch(r *Run, undoable bool) {
	p.Settle()
	beat := p.Run.Aligned(p.Beat, r)
	if undoable {
		copied := *r
		copied.Before, copied.BeforeBeat = p.Run, p.Beat
		r = &copied
	}
	p.Run, p.undone = r, nil
	p.Rest(beat)
}

// AllowUndoTo makes Undo return to a moment of another run, from a run that the library has played.
func (p *Playhead) AllowUndoTo(before *Run, beat float32) {
	p.Run = p.Run.continued(p.Run.Timeline)
	p.Run.Before, p.Run.BeforeBeat = before, beat
}

// Undo takes the last command back, and reports whether there was one.
func (p *Playhead) Undo() bool {
	r := p.Run
	if r.Before == nil {
		return false
	}
	p.Run, p.undone = r.Before, append(p.undone, r)
	p.Rest(r.BeforeBeat)
	return true
}

// Redo repeats the command that Undo took back, and reports whether there was one.
func (p *Playhead) Redo() bool {
	last := len(p.undone) - 1
	if last < 0 {
		return false
	}
	r := p.undone[last]
	beat := r.Plan.Total
	if !r.Forked {
		beat = p.Run.Aligned(p.Beat, r)
	}
	p.Run, p.undone = r, p.undone[:last]
	p.Rest(beat)
	return true
}

// ReturnToLesson goes back to the moment at which the learner left the lesson's own run.
func (p *Playhead) ReturnToLesson() {
	r := p.Run
	if !r.Forked {
		return
	}
	var beat float32
	for fork := r; fork != nil && fork.Forked; fork = fork.Before {
		beat = fork.BeforeBeat
	}
	p.Run, p.undone = r.Home(), []*Run{r}
	p.Rest(beat)
}
