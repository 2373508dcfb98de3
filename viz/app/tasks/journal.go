package tasks

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/viz/app/player"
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
