package trace

import (
	"slices"
	"sort"

	"highwater/core/api"
)

// StepAt returns the first step that ends at or after a time, or the last step.
func (t *Timeline) StepAt(at api.Time) int {
	return 1 + sort.Search(len(t.steps)-1, func(i int) bool { return t.steps[i].At >= at })
}

// SplitClock returns a timeline of the same history in which a step ends at the given time, if that
// time lies inside a clock step that is not pinned. Otherwise it returns t.
func (t *Timeline) SplitClock(at api.Time) *Timeline {
	n := t.StepAt(at)
	if n <= max(t.pinned, 1) || t.ClockSpan(n) == 0 || at >= t.Step(n).At {
		return t
	}
	entries, run := t.entriesBefore(n-1), t.run(n-1)
	out := *t
	out.steps, out.commands = slices.Clone(t.steps[:n-1]), slices.Clone(t.commands[:entries])
	out.journal.Lines = slices.Clone(t.journal.Lines[:entries])
	out.snaps = slices.DeleteFunc(slices.Clone(t.snaps), func(s snap) bool { return s.at >= n })
	for _, until := range []api.Time{at, t.Step(n).At} {
		span := api.Span(until - run.W.Now)
		out.appendClock(runClock(run, span, false, clockWorkMax), span)
		out.snaps = append(out.snaps,
			snap{at: out.Len(), entry: len(out.commands), run: run.Clone()})
	}
	for _, step := range t.steps[n:] {
		step.N++
		out.steps = append(out.steps, step)
	}
	for _, entry := range t.journal.Lines[entries+1:] {
		entry.At++
		out.journal.Lines = append(out.journal.Lines, entry)
	}
	out.commands = append(out.commands, t.commands[entries+1:]...)
	for _, s := range t.snaps {
		if s.at > n {
			out.snaps = append(out.snaps, snap{at: s.at + 1, entry: s.entry + 1, run: s.run})
		}
	}
	return &out
}
