package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// feedback says why a task is still open, while its conditions hold.
type feedback struct {
	conditions []taskCondition
	text       Say  // with its facts not yet filled in
	fatal      bool // the task can no longer be completed
}

// Feedback says why the task is not complete in w, the world after a step of a timeline, and
// whether it can no longer be. The learner's history begins after step start. Fatal feedback comes
// first; otherwise the last one in the file wins. The text is empty if none applies.
func (t *Task) Feedback(w *world.World, tl *trace.Timeline,
	start, step int) (text Say, fatal bool) {
	if len(t.feedback) == 0 {
		return Say{}, false
	}
	entries := tl.Journal().Lines
	given := sort.Search(len(entries), func(i int) bool { return entries[i].At >= step })
	history, attempt := timelinePrefix{tl, step}, max(lastCommandAt(entries[:given]), start)
	for _, fatal := range []bool{true, false} {
		since := attempt
		if fatal {
			since = start
		}
		for _, f := range slices.Backward(t.feedback) {
			if f.fatal != fatal || !allHold(f.conditions, w, history, since) {
				continue
			}
			// A text fails if the learner has removed what one of its facts is about.
			if text, err := withFacts(w, history, f.text); err == nil {
				return text, fatal
			}
		}
	}
	return Say{}, false
}

// checkFeedback validates a feedback block against the tasks above it.
func checkFeedback(ln line.Line, tasks []string) error {
	given, _ := ln.Get("given")
	_, err := parseConditions(given.Vals)
	return cmp.Or(checkTaskNames(ln, tasks), err)
}

func checkTaskNames(ln line.Line, tasks []string) error {
	names, _ := ln.Get("task")
	for _, name := range names.Vals {
		if !slices.Contains(tasks, name) {
			return fmt.Errorf("task=: no task %.40q is declared above%s", name,
				hint(line.Nearest(name, tasks)))
		}
	}
	return nil
}

// feedback adds the feedback of a block to those of its tasks that this variant has.
func (r *runner) feedback(b *Block, ln line.Line) error {
	names, _ := ln.Get("task")
	given, _ := ln.Get("given")
	for i := range r.Stops {
		for j := range r.Stops[i].Tasks {
			task := &r.Stops[i].Tasks[j]
			if !slices.Contains(names.Vals, task.ID) {
				continue
			}
			var f feedback
			var parseErr, paramErr error
			_, f.fatal = ln.Get("fatal")
			f.conditions, parseErr = parseConditions(given.Vals)
			f.text, paramErr = r.withParams(b.say(r.now()).Say)
			_, factErr := withFacts(r.player.World(), r.player.Timeline(), f.text)
			if err := cmp.Or(parseErr, r.bind(f.conditions), paramErr, factErr); err != nil {
				return err
			}
			task.feedback = append(task.feedback, f)
		}
	}
	return nil
}
