package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/configs"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/sim/world"
	"highwater/text/markup"
	"highwater/viz/parts/fateview"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// failures words the errors. One whose cause is that of the error before it says only that.
// Without a table, it counts the failed sends.
func (r Run) failures(o *world.Outcome) (list []Finding) {
	reason := "send-rejected"
	if o.Expired {
		reason = "delivery-expired"
	}
	if len(r.Rows) == 0 {
		list = r.counted("failed", reason, o.Failed-r.earlier().Failed, "answer.failed",
			"error", r.latestError(o))
		for i := range list {
			list[i].Tone, list[i].Cause = fateview.Warn, r.because(o.Writes.Obstacle)
			if o.FailedYetWritten > 0 {
				list[i].Text += " " +
					r.say("outcome.where-written", "n", r.World.Link.Real(o.FailedYetWritten))
			}
		}
	}
	var before string
	for _, failed := range slices.Concat(r.Errors, r.EmptyCommits) {
		f := r.failed(failed, reason)
		if cause := f.Cause; cause == before && cause != "" {
			f.Cause = r.say("fate.error-same")
		} else {
			before = cause
		}
		list = append(list, f)
	}
	return append(list, r.unheard()...)
}

// latestError is the name that the application has got for the outcome's error.
func (r Run) latestError(o *world.Outcome) string {
	for _, n := range slices.Backward(r.World.Notables().List) {
		if n.Event.Code == o.Error && n.Event.Node.IsClient() {
			return fate.ErrorName(o.Error, n.Event.Why)
		}
	}
	return o.Error.String()
}

func (r Run) failed(failed fate.Error, reason string) Finding {
	e := failed.Event
	name := fate.ErrorName(e.Code, e.Why)
	f := Finding{Text: r.failure(failed), Cause: r.causeOf(failed), Tone: fateview.Warn,
		Without: r.say("answer.without-error", "error", name),
		Short: r.say("answer.short-error", "client", cmp.Or(failed.Command, r.World.Name(e.Node)),
			"error", name)}
	if e.Node.IsClient() {
		f.client = r.World.Name(e.Node)
	}
	if e.Code == errcode.None {
		f.Short, f.Without = "", ""
	}
	if len(failed.Rows) > 0 {
		f.Harm, f.Reason, f.Without = "failed", reason, ""
		f.Short = r.say("answer.short-failed", "records", r.named(failed.Rows), "error", name,
			"n", min(len(failed.Rows), 2))
		f.topic = r.TopicName(failed.Rows[0].Partition.Topic)
	}
	if e.Kind == event.TaskFailed {
		f.Cause = sentences(f.Cause, r.taskFacts(&e))
	}
	if c := cmp.Or(configs.Behind(failed.Cause.Why.Key()), configs.Behind(e.Why.Key())); c != nil {
		f.Config = c.Key
	}
	return f
}

// taskFacts say which of MirrorMaker's settings stand behind a failure of its task.
func (r Run) taskFacts(e *event.Event) string {
	config := &r.World.MakerOf(e.Node).Worker.Config
	switch {
	case e.Why == why.RecordOverRequestSize:
		return r.say("fate.task-limit", "setting",
			fmt.Sprint(config.Target, ".producer.max.request.size=", config.MaxRequestSize))
	case eventview.TaskFailed(e).HasStaleConfigs:
		return r.say("fate.task-stale-configs")
	}
	return ""
}

// unheard words the failures that acks=0 has hidden.
func (r Run) unheard() (list []Finding) {
	for _, failed := range r.Unheard {
		key := "fate.unheard"
		if failed.Cause.Kind == event.Lost && failed.Varies {
			key = "fate.unarrived-several"
		} else if failed.Cause.Kind == event.Lost {
			key = "fate.unarrived"
		}
		list = append(list, r.about(failed.Rows, key, "error", failed.Event.Code.String()).
			as("", fateview.Warn, r.rejection(failed)))
	}
	return list
}

func (r Run) failure(failed fate.Error) (text string) {
	e := failed.Event
	key := "fate.error-" + e.Kind.String()
	if r.Texts.Has(key) && (e.Kind != event.Refused || e.Node.IsClient()) {
		args := append(story.LocalArgs(r.Texts, r.Lang, r.World, e), "n", failed.Count)
		text = events.Capital(r.say(key, args...))
	} else {
		text = story.Sentence(r.Texts, r.Lang, r.World, e)
	}
	if failed.Count > 1 && e.Kind != event.SendDone {
		text += " " + r.say("fate.error-times", "n", failed.Count)
	}
	if failed.Command != "" {
		text = markup.Code(strings.ReplaceAll(failed.Command, "`", "'")) + ": " + text
	}
	if held := r.Held(failed.Rows); held != nil {
		text += " " + r.say("fate.error-held", "records", r.named(held), "n", min(len(held), 2))
	}
	if failed.LastAttempt != errcode.None {
		text += " " + r.say("fate.error-last-attempt", "error", failed.LastAttempt.String())
	}
	return text
}

// causeOf is empty if the run has recorded none.
func (r Run) causeOf(failed fate.Error) string {
	e, ousting := failed.Event, failed.Ousting
	isFenced := e.Code == errcode.InvalidProducerEpoch || e.Code == errcode.ProducerFenced
	switch {
	case e.Why == why.TxnInError && !isFenced:
		return strings.TrimSpace(r.Why(e) + " " + r.ousting(ousting))
	case ousting.Why != why.None:
		return r.ousting(ousting)
	case isFenced:
		return r.say("fate.error-fenced")
	case e.Why == why.FailRetries:
		retries := r.say("fate.error-retries", "setting", fmt.Sprint("retries=", failed.Retries))
		return strings.TrimSpace(r.rejection(failed) + " " + retries)
	case failed.Cause.Why != why.None:
		return r.rejection(failed)
	case failed.AfterRebootstrap:
		return r.Why(e) + " " + r.say("fate.error-rebootstrap")
	case failed.Varies:
		return r.say("fate.error-first", "cause", r.Why(e))
	case e.Why != why.None:
		return r.Why(e)
	}
	return ""
}

// rejection is empty unless a leader has rejected a send, or its request was lost.
func (r Run) rejection(failed fate.Error) string {
	switch {
	case failed.Cause.Why == why.None:
		return ""
	case failed.Varies:
		return r.say("fate.error-first", "cause", r.Why(failed.Cause))
	}
	return r.Why(failed.Cause)
}

// ousting is empty for a producer that has kept its epoch.
func (r Run) ousting(o fate.Ousting) string {
	switch {
	case o.Why == why.None:
		return ""
	case o.Why == why.TxnFencing && o.By != 0:
		return r.say("fate.ousted-by", "client", r.World.Name(o.By))
	}
	return r.say("fate.ousted-" + o.Why.Key())
}
