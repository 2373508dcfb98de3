package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/core/lesson"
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
		if slices.Contains([]string{"lang", "theme", "ui"}, given.Name) &&
			given.Value.String() != "" {
			commands = append(commands, given.Name+" "+given.Value.String())
		}
	})
	return commands
}

// openLink opens a link to a built-in lesson.
func openLink(link string, chrome app.Chrome, overrides []string) (*app.Session, error) {
	s, err := newSession("", chrome)
	if err != nil {
		return nil, err
	}
	if err := followLink(s, link, overrides); err != nil {
		return s, err
	}
	return s, finishAttack(s)
}

// finishAttack makes the ghost's moves at once, if a link has set them playing. One with clock=
// rests at that time.
func finishAttack(s *app.Session) error {
	if !s.History().Lesson.IsLevel() || s.Idle() || !strings.Contains(s.Link(), "&accident=") {
		return nil
	}
	return s.Do("machine next")
}

// followLink opens a link as the page does. The URL is only parsed, never fetched.
func followLink(s *app.Session, link string, overrides []string) error {
	link = strings.ReplaceAll(strings.TrimSpace(link), "&amp;", "&")
	path, _, _ := strings.Cut(link, "#")
	isNamed := strings.Contains(link, "lesson=") || strings.Contains(link, "#machine=")
	if !isNamed && !strings.Contains(path, "/") {
		return errors.New("-link: the link names no lesson; quote the whole URL")
	}
	link = strings.Replace(link, "&tour=on", "", 1) // nobody watches, so its moves are made at once
	if err := s.OpenLink(link); err != nil {
		return fmt.Errorf("-link: %w", err)
	}
	for _, command := range append(overrides, "motion full") {
		if err := s.Do(command); err != nil {
			return err
		}
	}
	return nil
}

// finishStudy measures all changes of "Run again with…", which a page does between its frames.
func finishStudy(s *app.Session) {
	const pieces = 1000
	for s.Study(pieces) {
	}
}

// printIncident prints the "What happened" panel of a sandbox's link, and its numbers, as JSON.
func printIncident(out io.Writer, link string, overrides []string) error {
	s, err := openLink(link, app.Canvas, overrides)
	if err != nil {
		return err
	}
	if showsWhatIf(s) {
		return errors.New(`-json cannot describe the link's "What if"; leave -json out to print it`)
	}
	finishStudy(s)
	status := s.Status()
	if status.Incident == nil {
		return errors.New("-json needs a link to the sandbox, or to another running cluster")
	}
	run := runJSON(s.History().Timeline.World(status.Step))
	return printJSON(out, joinedObjects{run, status.Incident})
}

func showsWhatIf(s *app.Session) bool { return s.Timeline() != s.History().Timeline }

// printWhatIf prints a branch to its end, because the link's own step may lie before the fault.
func printWhatIf(out io.Writer, s *app.Session) error {
	branch := &lesson.Run{Lesson: s.History().Lesson, Timeline: s.Timeline()}
	return printTrace(out, branch, branch.Timeline.Len(), "", s.Status().Lang)
}

// runLink prints the trace of a link's history up to the moment that it names, or up to a stop.
func runLink(out io.Writer, link, until string, overrides []string) error {
	s, err := openLink(link, app.Canvas, overrides)
	if err != nil {
		return err
	}
	if showsWhatIf(s) && until == "" { // only the original history has stops
		return printWhatIf(out, s)
	}
	if until != "" {
		_ = s.Do("seek stop=(" + until + ")") // opens the file that has it; printTrace reports none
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
