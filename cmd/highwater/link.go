package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/ops/inspect"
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

// linkRequest is a link, and what the flags beside it ask for.
type linkRequest struct {
	link link.Link
	// file is the lesson file that the link needs, if any.
	file      string
	chrome    app.Chrome
	overrides []string
	// needsStops says that a flag names stops or steps in place of the link's moment. A history has
	// those only as it is played from the start, and not while it runs in the sandbox.
	needsStops bool
}

// open opens the link in a session like the page's, in which a history runs. A link that does not
// carry its history's lines means a file's, and those are played strictly.
func (r linkRequest) open() (*app.Session, error) {
	isHistory := r.link.Get("lesson") == lesson.LinesID
	hasLines := isHistory && r.link.Has("history")
	options := app.Options{Chrome: r.chrome, Sandbox: hasLines || !isHistory}
	s, err := newSessionWith(r.file, options)
	if err != nil {
		return nil, err
	}
	if !hasLines || !r.needsStops {
		return s, followLink(s, r.link, r.overrides)
	}
	// The page's session plays the lines, so that it skips the same ones.
	if err := followLink(s, r.link.Without("ui"), nil); err != nil {
		return nil, err
	}
	played, err := newSessionWith("", app.Options{Chrome: r.chrome, SharesWith: s})
	if err != nil {
		return nil, err
	}
	own := r.link.Without("again", "fix", "both", "guess", "view")
	return played, followLink(played, own, r.overrides)
}

// openToRead opens the link for run, which draws nothing and waits for nothing.
func (r linkRequest) openToRead() (*app.Session, error) {
	r.chrome = app.Canvas
	s, err := r.open()
	if err != nil {
		return s, err
	}
	return s, finishAttack(s)
}

// closeReplay returns from "Replay with…" to the link's own moment.
func closeReplay(s *app.Session) error {
	if !s.History().Lesson.ClockRuns || s.History().Lesson.IsMachine() {
		return nil
	}
	return s.Do("again")
}

// skippedLine is a line of a link's history that the sandbox leaves out, and why.
type skippedLine struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

func skippedLines(s *app.Session) (skipped []skippedLine) {
	if editor := s.Status().History; editor != nil {
		for _, note := range editor.Notes {
			if note.IsSkipped {
				skipped = append(skipped, skippedLine{Line: note.Line, Text: note.Text})
			}
		}
	}
	return skipped
}

func warnOfSkippedLines(out io.Writer, s *app.Session) {
	for _, skipped := range skippedLines(s) {
		fmt.Fprintf(out, "warning: line %d: %s\n", skipped.Line, inspect.Visible(skipped.Text))
	}
}

// finishAttack makes the ghost's moves at once, if a link has set them playing. One with clock=
// rests at that time.
func finishAttack(s *app.Session) error {
	if !s.History().Lesson.IsLevel() || s.Idle() || !link.MustParse(s.Link()).Has("accident") {
		return nil
	}
	return s.Do("machine next")
}

// parseLink reads the value of -link. The URL is only parsed, never fetched.
func parseLink(text string) (link.Link, error) {
	l, err := link.Parse(text)
	if err != nil {
		return l, fmt.Errorf("-link: %w", err)
	}
	if !l.Has("lesson") && !l.Has("machine") && !strings.Contains(l.Page, "/") {
		return l, errors.New("-link: the link names no lesson; quote the whole URL")
	}
	return l, nil
}

// followLink opens a link as the page does.
func followLink(s *app.Session, l link.Link, overrides []string) error {
	if l.Get("tour") == "on" { // nobody watches, so its moves are made at once
		l = l.Without("tour")
	}
	if err := s.OpenLink(l.String()); err != nil {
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
func printIncident(out io.Writer, r linkRequest) error {
	s, err := r.openToRead()
	if err != nil {
		return err
	}
	if showsWhatIf(s) {
		return errors.New(`-json cannot describe the link's "What if"; leave -json out to print it`)
	}
	if s.Status().Incident == nil && s.History().Lesson.History != nil {
		if err := s.Do("steps off"); err != nil { // its table or its steps lead back to the sandbox
			return err
		}
	}
	finishStudy(s)
	incident := s.Status().Incident
	if incident == nil {
		return errors.New("-json needs a link to the sandbox, or to another running cluster")
	}
	if err := closeReplay(s); err != nil {
		return err
	}
	run := runJSON(s.History().Timeline.World(s.Status().Step))
	run.SkippedLines = skippedLines(s)
	return printJSON(out, joinedObjects{run, incident})
}

func showsWhatIf(s *app.Session) bool { return s.Timeline() != s.History().Timeline }

// printWhatIf prints a branch to its end, because the link's own step may lie before the fault.
func printWhatIf(out io.Writer, s *app.Session) error {
	branch := &lesson.Run{Lesson: s.History().Lesson, Timeline: s.Timeline()}
	return printTrace(out, branch, branch.Timeline.Len(), "", s.Status().Lang)
}

// runLink prints the trace of a link's history up to the moment that it names, or up to a stop.
func runLink(out io.Writer, r linkRequest, until string) error {
	r.needsStops = until != ""
	s, err := r.openToRead()
	if err == nil {
		err = closeReplay(s)
	}
	if err != nil {
		return err
	}
	defer warnOfSkippedLines(out, s)
	if showsWhatIf(s) && until == "" { // only the original history has stops
		return printWhatIf(out, s)
	}
	status, history := s.Status(), s.History()
	bookNames{"lesson": new(history.Lesson.ID), "at": &until}.makeCurrent(out, nil)
	last := history.Timeline.Len()
	// A link to a lesson as a whole opens at its first stop.
	wholeLesson := status.StopIndex == 0 && status.Fork == nil && !r.link.Has("at")
	isRunningHistory := history.Lesson.History != nil && history.Lesson.ClockRuns
	switch {
	case until != "" || wholeLesson:
	case isRunningHistory: // the sandbox shows only the first of its stops
		last = status.Step
	default:
		last, history.Stops = status.Step, history.Stops[:status.StopIndex+1]
	}
	return printTrace(out, history, last, until, status.Lang)
}
