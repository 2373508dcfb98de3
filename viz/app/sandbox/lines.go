package sandbox

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/script"
	"highwater/sim/trace"
	"highwater/viz/app/player"
)

// PressBytesMax is an upper bound on the bytes that one press of a button adds to a history.
const PressBytesMax = 1024

// Lines writes a run as the text of a history. The lines that the author typed are kept exactly, as
// far as the run still follows them. The rest is written from the timeline, so the text always
// agrees with the picture. Lines holds only caches, and its zero value is ready to use.
type Lines struct {
	writer script.Writer
	// typed says where the lines of the run written end, in their order. Its key is the hash of the
	// latest step that is no clock step, so it holds however the clock steps are folded or split.
	typed   map[uint64][]typedEnd
	written *player.Run
}

// typedEnd says that the first count lines of a history lead to a time.
type typedEnd struct {
	count int
	at    api.Time
}

// lastCommand is the latest step, up to a given one, that is no clock step.
func lastCommand(timeline *trace.Timeline, step int) int {
	for timeline.ClockSpan(step) > 0 {
		step--
	}
	return step
}

// Text returns the lines of a run up to the step end. If nothing has been typed for it, they begin
// with the title, and a scenario's goal follows its scene.
func (l *Lines) Text(r *player.Run, title string, end int) string {
	typed := typedPart{lines: []string{"# " + title}}
	if r.Written != nil {
		typed = l.typedPart(r, end)
	} else if goal := r.GoalLine(); goal != "" && end >= r.Steps[0] {
		typed.step = r.Steps[0]
		scene := l.writer.Between(r.Timeline, 0, typed.step)
		typed.lines = slices.Concat(typed.lines, scene, []string{goal})
	}
	added := l.writer.Between(r.Timeline, typed.step, end)
	if typed.idle > 0 {
		added = joined([]string{script.Clock(typed.idle)}, added)
	}
	return strings.Join(joined(typed.lines, added), "\n")
}

// joined puts lines after others. If two clock lines meet there, they become one.
func joined(first, second []string) []string {
	if len(first) > 0 && len(second) > 0 {
		last := len(first) - 1
		before, since := script.ClockSpan(first[last]), script.ClockSpan(second[0])
		if before > 0 && since > 0 {
			return slices.Concat(first[:last], []string{script.Clock(before + since)}, second[1:])
		}
	}
	return slices.Concat(first, second)
}

// typedPart is the typed lines that a run follows. They, and then the time idle, lead to a step.
type typedPart struct {
	lines []string
	idle  api.Span
	step  int
}

// typedPart finds the most such lines for the steps up to end.
func (l *Lines) typedPart(r *player.Run, end int) typedPart {
	written := r.Written
	l.index(written)
	history := written.Lesson.History
	lines := strings.Split(history.Text, "\n")
	for step := end; step > 0; {
		command, now := lastCommand(r.Timeline, step), r.TimeAfter(step)
		for _, typed := range slices.Backward(l.typed[r.Timeline.Step(command).Hash]) {
			if typed.at <= now {
				return typedPart{lines: lines[:typed.count], idle: api.Span(now - typed.at),
					step: step}
			}
		}
		step = command - 1
	}
	return typedPart{lines: lines[:history.Line(written.Lesson.Blocks[1].At)-1]}
}

// index notes the moment at which each command of a history ends. A comment line counts as part of
// the command above it.
func (l *Lines) index(written *player.Run) {
	if l.written == written {
		return
	}
	l.written, l.typed = written, map[uint64][]typedEnd{}
	history, blocks := written.Lesson.History, written.Lesson.Blocks
	for i, step := range written.Played.Ends {
		count := strings.Count(history.Text, "\n") + 1
		if i+1 < len(blocks) {
			count = history.Line(blocks[i+1].At) - 1
		}
		if step > 0 {
			key := written.Timeline.Step(lastCommand(written.Timeline, step)).Hash
			l.typed[key] = append(l.typed[key], typedEnd{count: count, at: written.TimeAfter(step)})
		}
	}
}

// WithWholeSeconds rounds the time in the last line of a text down to whole seconds, if that line
// lets the clock run. The text of a running cluster then changes only once a second.
func WithWholeSeconds(text string) string {
	cut := strings.LastIndexByte(text, '\n')
	span := script.ClockSpan(text[cut+1:])
	switch {
	case span == 0 || cut < 0:
		return text
	case span < api.Second:
		return text[:cut]
	}
	return text[:cut+1] + script.Clock(span-span%api.Second)
}

// EndsRunning reports whether the last line of a text lets the clock run.
func EndsRunning(text string) bool {
	return script.ClockSpan(text[strings.LastIndexByte(text, '\n')+1:]) > 0
}

// PressedLine is the number of the line that a run's last press has written into its text, counted
// from 1. It is 0 if there has been no press.
func PressedLine(text string, r *player.Run) int {
	if !r.Live() || !r.Forked || r.Before == nil || r.Before.Written != r.Written {
		return 0
	}
	number := strings.Count(text, "\n") + 1
	if EndsRunning(text) {
		return number - 1
	}
	return number
}

// SharedLines counts the leading lines that two texts have in common.
func SharedLines(first, second string) (count int) {
	rest := strings.Split(second, "\n")
	for text := range strings.SplitSeq(first, "\n") {
		if count == len(rest) || rest[count] != text {
			break
		}
		count++
	}
	return count
}
