package fates

import (
	"slices"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/internal/model/fate"
	"highwater/viz/internal/fateview"
	"highwater/viz/internal/words/events"
	"highwater/viz/story"
)

// failures words the errors. One whose cause is that of the error before it does not repeat that.
func (w Words) failures() (notes []fateview.Note) {
	var before string
	for _, failed := range slices.Concat(w.Errors, w.EmptyCommits) {
		note := fateview.Note{Text: w.failure(failed), Tone: fateview.Warn}
		cause := w.causeOf(failed)
		if cause != before {
			note.Detail = cause
		}
		before, notes = cause, append(notes, note)
	}
	return notes
}

func (w Words) failure(failed fate.Error) (text string) {
	e := failed.Event
	key := "fate.error-" + e.Kind.String()
	if w.Texts.Has(key) && (e.Kind != event.Refused || e.Node.IsClient()) {
		args := append([]any{"error", fate.ErrorName(e.Code, e.Why), "n", failed.Count},
			story.LocalArgs(w.Texts, w.Lang, w.World, e)...)
		text = events.Capital(w.say(key, args...))
	} else {
		text = story.Sentence(w.Texts, w.Lang, w.World, e)
	}
	if failed.Count > 1 && e.Kind != event.SendDone {
		text += " " + w.say("fate.error-times", "n", failed.Count)
	}
	if failed.Command != "" {
		text = code(strings.ReplaceAll(failed.Command, "`", "'")) + ": " + text
	}
	if failed.LastAttempt != errcode.None {
		text += " " + w.say("fate.error-last-attempt", "error", failed.LastAttempt.String())
	}
	if held := w.Held(failed.Rows); held != nil {
		text += " " + w.say("fate.error-held", "records", w.named(held), "n", min(len(held), 2))
	}
	return text
}

// causeOf is empty if the run has recorded none.
func (w Words) causeOf(failed fate.Error) string {
	if o := failed.Ousting; o.Why == why.TxnFencing && o.By != 0 {
		return w.say("fate.ousted-by", "client", w.World.Name(o.By))
	} else if o.Why != why.None {
		return w.say("fate.ousted-" + o.Why.Key())
	}
	isFenced := slices.Contains(
		[]errcode.Code{errcode.InvalidProducerEpoch, errcode.ProducerFenced}, failed.Event.Code)
	switch {
	case isFenced:
		return w.say("fate.error-fenced")
	case failed.Varies:
		return w.say("fate.error-first", "cause", w.why(failed.Cause))
	case failed.Cause.Why != why.None:
		return w.why(failed.Cause)
	case failed.Event.Why != why.None:
		return w.why(failed.Event)
	}
	return ""
}
