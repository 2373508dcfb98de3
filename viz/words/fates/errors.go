package fates

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/viz/parts/fateview"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// failures words the errors. One whose cause is that of the error before it says only that.
func (w Words) failures() (notes []fateview.Note) {
	var before string
	for _, failed := range slices.Concat(w.Errors, w.EmptyCommits) {
		note := fateview.Note{Text: w.failure(failed), Tone: fateview.Warn}
		cause := w.causeOf(failed)
		if failed.Event.Kind == event.TaskFailed {
			cause = strings.TrimSpace(cause + " " + w.taskFacts(&failed.Event))
		}
		note.Detail = cause
		if cause == before && cause != "" {
			note.Detail = w.say("fate.error-same")
		}
		before, notes = cause, append(notes, note)
	}
	return notes
}

// taskFacts say which of MirrorMaker's settings stand behind a failure of its task.
func (w Words) taskFacts(e *event.Event) string {
	config := &w.World.MakerOf(e.Node).Worker.Config
	switch {
	case e.Why == why.RecordOverRequestSize:
		return w.say("fate.task-limit", "setting",
			fmt.Sprint(config.Target, ".producer.max.request.size=", config.MaxRequestSize))
	case eventview.TaskFailed(e).HasStaleConfigs:
		return w.say("fate.task-stale-configs")
	}
	return ""
}

// unheard words the failures that acks=0 has hidden.
func (w Words) unheard() (notes []fateview.Note) {
	for _, failed := range w.Unheard {
		key := "fate.unheard"
		if failed.Cause.Kind == event.Lost && failed.Varies {
			key = "fate.unarrived-several"
		} else if failed.Cause.Kind == event.Lost {
			key = "fate.unarrived"
		}
		notes = append(notes, fateview.Note{Tone: fateview.Warn, Detail: w.rejection(failed),
			Text: w.say(key, "records", w.named(failed.Rows), "error", failed.Event.Code.String())})
	}
	return notes
}

func (w Words) failure(failed fate.Error) (text string) {
	e := failed.Event
	key := "fate.error-" + e.Kind.String()
	if w.Texts.Has(key) && (e.Kind != event.Refused || e.Node.IsClient()) {
		args := append(story.LocalArgs(w.Texts, w.Lang, w.World, e), "n", failed.Count)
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
	e, ousting := failed.Event, failed.Ousting
	isFenced := e.Code == errcode.InvalidProducerEpoch || e.Code == errcode.ProducerFenced
	switch {
	case e.Why == why.TxnInError && !isFenced:
		return strings.TrimSpace(w.why(e) + " " + w.ousting(ousting))
	case ousting.Why != why.None:
		return w.ousting(ousting)
	case isFenced:
		return w.say("fate.error-fenced")
	case e.Why == why.FailRetries:
		retries := w.say("fate.error-retries", "setting", fmt.Sprint("retries=", failed.Retries))
		return strings.TrimSpace(w.rejection(failed) + " " + retries)
	case failed.Cause.Why != why.None:
		return w.rejection(failed)
	case failed.AfterRebootstrap:
		return w.why(e) + " " + w.say("fate.error-rebootstrap")
	case failed.Varies:
		return w.say("fate.error-first", "cause", w.why(e))
	case e.Why != why.None:
		return w.why(e)
	}
	return ""
}

// rejection is empty unless a leader has rejected a send, or its request was lost.
func (w Words) rejection(failed fate.Error) string {
	switch {
	case failed.Cause.Why == why.None:
		return ""
	case failed.Varies:
		return w.say("fate.error-first", "cause", w.why(failed.Cause))
	}
	return w.why(failed.Cause)
}

// ousting is empty for a producer that has kept its epoch.
func (w Words) ousting(o fate.Ousting) string {
	switch {
	case o.Why == why.None:
		return ""
	case o.Why == why.TxnFencing && o.By != 0:
		return w.say("fate.ousted-by", "client", w.World.Name(o.By))
	}
	return w.say("fate.ousted-" + o.Why.Key())
}
