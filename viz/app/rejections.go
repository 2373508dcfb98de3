package app

import (
	"slices"

	"highwater/book/lessonfile"
	"highwater/core/event"
	"highwater/text/i18n"
	"highwater/viz/app/player"
)

// rejections keeps the notes on the lines that Kafka has rejected, because every status has them
// and wording one takes the world of its step.
type rejections struct {
	of    *player.Run
	lang  i18n.Lang
	notes []lessonfile.Note
}

// rejectedLines has a note for each line of the history on screen that Kafka has answered with an
// error. Such a line has played, so it is neither refused nor skipped.
func (s *snapshot) rejectedLines() []lessonfile.Note {
	r, kept := s.run().Written, &s.sandbox.rejections
	if r == nil {
		r = s.run().Home()
	}
	if kept.of == r && kept.lang == s.lang {
		return kept.notes
	}
	*kept = rejections{of: r, lang: s.lang}
	narrator, ends := s.narrator(r), r.Played.Ends
	for block := 1; block < len(ends); block++ {
		for step := ends[block-1] + 1; step <= ends[block]; step++ {
			if said := narrator.Rejection(step); said != "" {
				kept.notes = append(kept.notes,
					lessonfile.Note{Line: r.Lesson.Blocks[block].At, Text: plain(said)})
			}
		}
	}
	return kept.notes
}

// rejectedConfig tells of the latest config that Kafka has rejected up to a step, or is empty. What
// follows has happened without that config, which a verdict must not hide.
func (s *snapshot) rejectedConfig(r *player.Run, last int) string {
	isRejection := func(e event.Event) bool { return e.Kind == event.ConfigRefused }
	for _, entry := range slices.Backward(r.Timeline.Journal().Lines) {
		if entry.At < last && !entry.IsClock() &&
			slices.ContainsFunc(r.Timeline.Step(entry.At+1).Events, isRejection) {
			return s.narrator(r).Rejection(entry.At + 1)
		}
	}
	return ""
}
