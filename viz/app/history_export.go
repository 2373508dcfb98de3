package app

import (
	"fmt"
	"strings"

	"highwater/core/lesson"
	"highwater/internal/base/markup"
	"highwater/viz/internal/stepper"
)

// HistoryMarkdown returns the history on screen for a thread: its commands, its table of fates, its
// numbered steps and a link to the page at an address. It is empty for a lesson.
func (s *Session) HistoryMarkdown(address string) string {
	l, now := s.run().Lesson, s.snapshot
	if l.History == nil {
		return ""
	}
	if now.steps == nil {
		now.steps = stepper.New(s.texts, s.playhead, s.figure, "")
	}
	link := now.link()
	if now.steps.IsTable() {
		now.steps = now.steps.Following("")
	}
	var b strings.Builder
	fmt.Fprintf(&b, "### %s\n\n%s\n\n", markup.Markdown(l.Title.In(string(s.lang))),
		markup.CodeBlock(l.History.Text))
	b.WriteString(now.steps.Root().Fates().View(s.lang).Markdown() + "\n")
	var previous *lesson.Block
	for i, step := range now.steps.Sentences(s.lang) {
		fmt.Fprintf(&b, "%d. ", i+1)
		if command := now.commandAt(step.Source); command != nil && command != previous {
			b.WriteString(markup.CodeSpan(command.Text) + " → ")
			previous = command
		}
		b.WriteString(markup.Markdown(step.Text) + "\n")
	}
	fmt.Fprintf(&b, "\n[%s](%s) %s\n", s.say("history.open"),
		strings.NewReplacer("(", "%28", ")", "%29").Replace(address)+link,
		s.historyCredit())
	return b.String()
}
