package main

import (
	"fmt"
	"io"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/ops/inspect"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// printSteps prints the conversation of a lesson or a file of commands.
func (o runOptions) printSteps(out io.Writer, r *lesson.Run) error {
	last, err := lastStep(r, r.Timeline.Len(), o.until)
	if err != nil {
		return err
	}
	texts, err := i18n.Parse(assets.Texts)
	var lines []string
	if err == nil && o.follow != "" {
		lines, err = app.RecordLines(texts, i18n.Lang(o.lang), r, last, o.follow)
	} else if err == nil {
		lines = app.ConversationLines(texts, i18n.Lang(o.lang), r, last)
	}
	printVisible(out, lines)
	return err
}

func checkEdits(r *lesson.Run) error {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return err
	}
	return app.CheckEdits(texts, r)
}

// printLinkSteps prints the conversation of the scene or the accident that a link opens.
func printLinkSteps(out io.Writer, r linkRequest, follow string) error {
	r.needsStops = true
	s, err := r.openToRead()
	if err != nil {
		return err
	}
	var lines []string
	if follow != "" {
		lines, err = s.RecordLines(follow)
	} else {
		lines = s.ConversationLines()
	}
	printVisible(out, lines)
	warnOfSkippedLines(out, s)
	return err
}

func printVisible(out io.Writer, lines []string) {
	for _, line := range lines {
		fmt.Fprintln(out, inspect.Visible(line))
	}
}
