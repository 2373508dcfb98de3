package figure

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/line"
	"highwater/core/trace"
)

// script returns the lesson lines that play a timeline after step from, up to step to.
func script(timeline *trace.Timeline, from, to int) (lines []string) {
	timeAt := func(step int) api.Time {
		if step == 0 {
			return timeline.Step(1).At
		}
		return timeline.Step(step).At
	}
	written := from
	runClockTo := func(step int) {
		if span := api.Span(timeAt(step) - timeAt(written)); span > 0 {
			lines = append(lines, fmt.Sprint("clock ", span))
		}
	}
	entries := timeline.Journal().Lines
	for i, entry := range entries {
		if entry.At < from || entry.At >= to || entry.IsClock() {
			continue
		}
		runClockTo(entry.At)
		if written = to; i+1 < len(entries) {
			written = min(to, entries[i+1].At)
		}
		if trace.NewPlayer(timeline, written).Waits() {
			lines = append(lines, fmt.Sprint("interrupt steps=", written-entry.At))
		}
		lines = append(lines, strings.ReplaceAll(stable(timeline, entry), "$", "$$"))
	}
	runClockTo(to)
	return lines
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
