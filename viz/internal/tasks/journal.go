package tasks

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/trace"
	"highwater/viz/internal/player"
)

// Tasks are checked at the end of each journal entry, and a link folds the clock's ticks into one.
// So that a solved link opens solved, its journal has an entry end wherever a task was completed.

// JournalUpTo returns the journal for a link to a place of a forked run, and the place in it. The
// stop is that of the tasks, or nil.
func (p *Progress) JournalUpTo(stop *lesson.Stop, r *player.Run,
	place string) (journal, at string) {
	text, relative := strings.CutPrefix(place, "~")
	span, err := api.ParseSpan(text)
	if !relative || err != nil || stop == nil {
		return r.JournalLink(), place
	}
	p.Update(stop, r)
	clockStart := r.Timeline.ClockStart(r.Timeline.Len())
	moment := r.TimeAfter(clockStart).Add(span)
	for _, step := range slices.Backward(p.DoneAt) {
		if since := api.Span(moment - r.TimeAfter(step)); step > clockStart && since > 0 {
			return p.journalEndingAt(step), "~" + since.String()
		}
	}
	return r.JournalLink(), place
}

// journalEndingAt returns a link's journal up to a clock step that completed a task.
func (p *Progress) journalEndingAt(step int) string {
	if p.journals == nil {
		p.journals = map[int]string{}
	}
	if p.journals[step] == "" {
		p.journals[step] = p.run.Timeline.FoldClock(step, 0).Journal().Link()
	}
	return p.journals[step]
}

// FoldedCompletions is for links of versions 3 to 5, which folded the ticks after the last command
// across a completed task. It returns the times at which to split that step, if doing so completes
// more tasks.
func FoldedCompletions(stop *lesson.Stop, r *player.Run) []api.Time {
	if !r.Forked || r.Timeline.ClockSpan(r.Timeline.Len()) == 0 {
		return nil
	}
	done := len(lesson.Progress{}.Advance(stop, r.Timeline).DoneAt)
	if done == len(stop.Tasks) {
		return nil
	}
	times, doneByTicks := completionsInLastStep(stop, r)
	if doneByTicks <= done {
		return nil
	}
	return times
}

// completionsInLastStep runs a clock step again, tick by tick. It returns the times at which that
// completes tasks, and how many are then done in all. It examines only as many ticks as those
// versions kept, because their sessions lost an earlier completion too.
func completionsInLastStep(stop *lesson.Stop, r *player.Run) (times []api.Time, done int) {
	const examined = player.TicksMax * player.TickLength
	last := r.Timeline.Len()
	clock, end := trace.NewPlayer(r.Timeline, last-1), r.TimeAfter(last)
	tick := clock.RunClockToEvent
	if r.OnClusterScreen() {
		tick = clock.RunClock
	}
	progress := lesson.Progress{}.Advance(stop, clock.Timeline())
	var limit error // the clock's only error: the history is too long to go on
	if skipped := r.Timeline.ClockSpan(last) - examined; skipped > 0 {
		limit = clock.RunClock(skipped)
	}
	for limit == nil && clock.World().Now < end && len(progress.DoneAt) < len(stop.Tasks) {
		before := len(progress.DoneAt)
		limit = tick(min(player.TickLength, api.Span(end-clock.World().Now)))
		progress = progress.Advance(stop, clock.Timeline())
		for _, step := range progress.DoneAt[before:] {
			times = append(times, clock.Timeline().Step(step).At)
		}
	}
	return times, len(progress.DoneAt)
}
