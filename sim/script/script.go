package script

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/trace"
)

// Writer remembers the lines of the commands that it has written, because finding them replays
// steps, and a running history is written again at every press. The zero value is ready to use.
type Writer struct {
	known map[played][]string
}

// played is all that a command's lines depend on. The hashes are those of the worlds around it.
type played struct {
	command       string
	steps         int
	before, after uint64
}

// Between returns the lines that play a timeline after step from, up to step to. All the time that
// the clock has run between two commands is one line.
func (w *Writer) Between(timeline *trace.Timeline, from, to int) (lines []string) {
	timeAt := func(step int) api.Time { return timeline.Step(max(step, 1)).At }
	written := from
	runClockTo := func(step int) {
		if span := api.Span(timeAt(step) - timeAt(written)); span > 0 {
			lines = append(lines, Clock(span))
		}
	}
	entries := timeline.Journal().Lines
	for i, entry := range entries {
		if entry.At < from || entry.At >= to || entry.IsClock() {
			continue
		}
		runClockTo(entry.At)
		written = to
		if i+1 < len(entries) {
			written = min(to, entries[i+1].At)
		}
		lines = append(lines, w.command(timeline, entry, written)...)
	}
	runClockTo(to)
	return lines
}

// command returns the lines of an entry that has played up to a step.
func (w *Writer) command(timeline *trace.Timeline, entry trace.Entry, last int) (lines []string) {
	key := played{command: entry.Text, steps: last - entry.At, after: timeline.Step(last).Hash,
		before: timeline.Step(max(entry.At, 1)).Hash}
	if known := w.known[key]; known != nil {
		return known
	}
	if trace.NewPlayer(timeline, last).Waits() {
		lines = append(lines, fmt.Sprint("interrupt steps=", last-entry.At))
	}
	text := withoutBrief(stable(timeline, entry))
	lines = append(lines, strings.ReplaceAll(text, "$", "$$"))
	if w.known == nil || len(w.known) > trace.LinesMax {
		w.known = map[played][]string{}
	}
	w.known[key] = lines
	return lines
}

// Clock is the line that lets the clock run.
func Clock(span api.Span) string { return fmt.Sprint("clock ", span) }

// ClockSpan is the time of a line that Clock could have written, and 0 for any other line.
func ClockSpan(text string) api.Span {
	time, isClock := strings.CutPrefix(text, "clock ")
	span, err := api.ParseSpan(time)
	if !isClock || err != nil {
		return 0
	}
	return span
}

// stable returns an entry's command with its message named by the link, as in b1>app, because a
// message's number changes with every edit above. Only the oldest on a link has such a name.
func stable(timeline *trace.Timeline, entry trace.Entry) string {
	text := entry.Command()
	ln, err := line.Parse(text)
	if err != nil || ln.Value("message") == "" {
		return text
	}
	w := timeline.World(entry.At)
	command, err := ln.Command()
	message := w.Message(command.Msg)
	if err != nil || message == nil {
		return text
	}
	link := w.Name(message.From) + ">" + w.Name(message.To)
	renamed := strings.Replace(text, " "+ln.Value("message"), " "+link, 1)
	trial := trace.NewPlayer(timeline, entry.At)
	if trial.Do(renamed, entry.At+1) != nil ||
		trial.World().Hash() != timeline.World(entry.At+1).Hash() {
		return text
	}
	return renamed
}

// withoutBrief leaves out the word that only shortens a lesson's trace.
func withoutBrief(command string) string {
	words := strings.Split(command, " ")
	if words[0] != "wait" {
		return command
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "brief" }), " ")
}
