package links

import (
	"slices"
	"strconv"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/trace"
	"highwater/viz/app/player"
)

// ReadJournal returns as much of a link's journal as can be read.
func ReadJournal(keys link.Link, report Report) trace.Journal {
	if keys.Get("j") == "" {
		return trace.Journal{}
	}
	journal, err := trace.ParseLink(keys.Get("j"))
	if err != nil {
		report("link.journal", "error", err.Error())
	}
	for i, entry := range journal.Lines {
		journal.Lines[i].Text = lesson.WithoutSecrets(entry.Text)
	}
	return journal
}

// Own returns the index of the learner's first entry, and whether the link states it.
func Own(j trace.Journal, keys link.Link, report Report) (from int, isStated bool) {
	from, err := strconv.Atoi(keys.Get("own"))
	if err == nil && from >= 0 && from <= len(j.Lines) {
		return from, true
	}
	if keys.Get("own") != "" {
		report("link.value", "name", "own", "value", Short(keys.Get("own")))
	}
	return 0, false
}

func sameCommand(x, y trace.Entry) bool { return x.Text == y.Text }

// Renumber adapts the step numbers in a journal and in its link, if the lesson's first count
// commands are unchanged but take another number of steps, as after a correction of the simulator.
func Renumber(r *player.Run, j trace.Journal, count int, keys link.Link) link.Link {
	now := r.Timeline.Journal().Lines
	if count < 1 || count > player.CommonPrefix(now, j.Lines, sameCommand) {
		return keys
	}
	if count == len(j.Lines) || player.CommonPrefix(now, j.Lines, player.SameEntry) >= count {
		return keys
	}
	old, end := slices.Clone(j.Lines), r.Timeline.Len()
	// moved keeps a step at its distance from the start of its command, within that command.
	moved := func(step int) int {
		i := count - 1
		for i > 0 && old[i].At >= step {
			i--
		}
		limit := end
		if i+1 < len(now) {
			limit = now[i+1].At
		}
		return min(now[i].At+step-old[i].At, limit)
	}
	fork := old[count].At
	shift := moved(fork) - fork
	copy(j.Lines, now[:count])
	for i := count; i < len(old); i++ {
		j.Lines[i].At = max(old[i].At+shift, 0)
	}
	for _, key := range []string{"at", "step"} {
		switch step, err := strconv.Atoi(keys.Get(key)); {
		case err != nil || step < 1:
		case step > fork:
			keys = keys.With(key, strconv.Itoa(step+shift))
		default:
			keys = keys.With(key, strconv.Itoa(moved(step)))
		}
	}
	return keys
}
