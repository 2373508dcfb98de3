package main

import (
	"fmt"
	"io"

	"highwater/assets"
	"highwater/core/inspect"
	"highwater/core/lesson"
	"highwater/viz/app"
	"highwater/viz/i18n"
)

// printSteps prints the conversation of a lesson or a file of commands.
func (o runOptions) printSteps(out io.Writer, r *lesson.Run) error {
	last, err := lastStep(r, r.Timeline.Len(), o.until)
	if err != nil {
		return err
	}
	texts, err := i18n.Parse(assets.Texts)
	if err == nil {
		printVisible(out, app.ConversationLines(texts, i18n.Lang(o.lang), r, last))
	}
	return err
}

// printLinkSteps prints the conversation of the scene or the accident that a link opens.
func printLinkSteps(out io.Writer, link string, overrides []string) error {
	s, err := openLink(link, app.Canvas, overrides)
	if err == nil {
		printVisible(out, s.ConversationLines())
	}
	return err
}

func printVisible(out io.Writer, lines []string) {
	for _, line := range lines {
		fmt.Fprintln(out, inspect.Visible(line))
	}
}
