package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/viz/app"
)

// checkLinkArgs rejects the arguments that a link replaces.
func checkLinkArgs(rest []string, variant string) error {
	if len(rest) > 0 || variant != "" {
		return errors.New("-link already names the lesson and the variant; do not pass them too")
	}
	return nil
}

// linkOverrides returns a session command for each display flag that the user set explicitly.
// Those flags take precedence over the link.
func linkOverrides(f *flag.FlagSet) []string {
	var commands []string
	f.Visit(func(given *flag.Flag) {
		if slices.Contains([]string{"lang", "theme", "ui"}, given.Name) {
			commands = append(commands, given.Name+" "+given.Value.String())
		}
	})
	return commands
}

// openLink opens a link as the page does. The URL is only parsed, never fetched.
func openLink(link string, chrome app.Chrome, overrides []string) (*app.Session, error) {
	link = strings.ReplaceAll(strings.TrimSpace(link), "&amp;", "&")
	path, _, _ := strings.Cut(link, "#")
	if !strings.Contains(link, "lesson=") && !strings.Contains(path, "/") {
		return nil, errors.New("-link: the link names no lesson; quote the whole URL")
	}
	sources, err := lessonSources()
	if err != nil {
		return nil, err
	}
	s, err := app.New(app.Options{Lessons: sources, Texts: assets.Texts, Chrome: chrome})
	if err != nil {
		return nil, err
	}
	if err := s.OpenLink(link); err != nil {
		return nil, fmt.Errorf("-link: %w", err)
	}
	for _, command := range append(overrides, "motion full") {
		if err := s.Do(command); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// runLink prints the trace of a link's history up to the moment that it names, or up to a stop.
func runLink(out io.Writer, link, until string, overrides []string) error {
	s, err := openLink(link, app.Canvas, overrides)
	if err != nil {
		return err
	}
	status, history := s.Status(), s.History()
	last := history.Timeline.Len()
	// A link to a lesson as a whole opens at its first stop.
	wholeLesson := status.StopIndex == 0 && status.Fork == nil && !strings.Contains(link, "at=")
	if until == "" && !wholeLesson {
		last, history.Stops = status.Step, history.Stops[:status.StopIndex+1]
	}
	return printTrace(out, history, last, until, status.Lang)
}
