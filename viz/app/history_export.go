package app

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/viz/app/player"
	"highwater/viz/app/stepper"
	"highwater/viz/draw"
	"highwater/viz/parts/historyview"
	"highwater/viz/theme"
)

// HistoryMarkdown returns the history on screen for a thread: its title, note and commands, the
// verdict and the table of fates of the moment on display, its numbered steps and a link to the
// page at an address. It is empty for a lesson. Its caller has a reader waiting, so a long history
// has its steps only if they are open.
func (s *Session) HistoryMarkdown(address string) string {
	h := s.share()
	if h == nil {
		return ""
	}
	defer h.close()
	h.LacksSteps = !h.hasOpenSteps && h.told.steps.IsReading()
	if !h.LacksSteps {
		h.addSteps(historyview.MarkdownStepsMax)
	}
	return h.Markdown(address + s.Link())
}

// HistoryImage draws the history on screen at a width, and as high as that needs: its title, the
// verdict and the picture of the moment on display, the rows of its table that matter, and its
// lines. The steps are added if the reader has them open. It is nil for a lesson.
func (s *Session) HistoryImage(width float32) *draw.Frame {
	return s.ChosenHistoryImage(width, s.imageHasSteps())
}

// ChosenHistoryImage is HistoryImage with or without the steps, whether they are open or not.
func (s *Session) ChosenHistoryImage(width float32, hasSteps bool) *draw.Frame {
	h := s.share()
	if h == nil {
		return nil
	}
	defer h.close()
	if hasSteps {
		h.addSteps(historyview.ImageStepsMax)
	}
	colours := s.display.colours().OnPage(theme.Page{})
	h.Picture = h.pictured().picture(colours, width-historyview.PictureMargins)
	return h.Image(colours, width)
}

// imageHasSteps is false at the start of a bare figure, whose steps are always open.
func (s *snapshot) imageHasSteps() bool {
	return s.steps != nil && !s.steps.IsTable() && (!s.figure.IsBare() || s.steps.IsEntered())
}

// sharedHistory is what the Markdown and the image are both made from, so that they agree with the
// screen and with each other.
type sharedHistory struct {
	*historyview.Summary
	// lines rests at the end of the lines, as they are played from the start.
	lines *snapshot
	// still is the moment on display, on paper.
	still *snapshot
	// told has the steps up to that moment, which may still be unread. hasOpenSteps says that they
	// are the reader's own.
	told         *snapshot
	hasOpenSteps bool
}

// share is nil for a lesson, and for lines that cannot be played.
func (s *Session) share() *sharedHistory {
	played, err := s.playedLines()
	if err != nil || played.Lesson.History == nil || s.run().IsMachine() {
		return nil
	}
	h := &sharedHistory{lines: s.restingAt(played, played.Plan.Total), still: s.onPaper(),
		told: new(s.snapshot), hasOpenSteps: s.steps != nil && !s.steps.IsTable()}
	h.lines.comparison = player.Comparison{}
	h.Summary = h.lines.summary()
	h.Verdict, h.Scope = h.still.verdictOnPaper(s.steps == nil), s.scope(h.still)
	if s.steps == nil {
		h.told = new(*h.lines)
		// While the clock runs, the lines end on a whole second.
		if h.Scope != "" || h.lines.playhead.World().Now != h.still.playhead.World().Now {
			h.told = new(*h.still)
		}
		h.told.steps = stepper.NewTable(s.texts, h.told.playhead, nil)
	}
	h.Table = h.told.steps.Fates().View(s.lang)
	if h.Scope == "" && !h.hasOpenSteps && !h.still.replaying() {
		h.Verdict = withAnswer(h.Verdict, h.told.steps.Fates().Answer(s.lang))
	}
	h.Notices = h.told.steps.Fates().Differences(s.lang)
	if !h.hasOpenSteps {
		h.told.steps = h.told.steps.Following("")
	}
	return h
}

func (h *sharedHistory) close() {
	if !h.hasOpenSteps {
		h.told.steps.Close()
	}
}

// scope says how the moment on display differs from the end of the lines, or is empty.
func (s *snapshot) scope(still *snapshot) string {
	own, end := s.ownEnd()
	switch step := still.playhead.Told(); {
	case s.steps != nil && s.steps.Parent != nil:
		return s.steps.WhatIfQuestion(s.lang) + " " + s.say("summary.what-if")
	case s.closeControl() != nil:
		return s.say("summary.compared")
	case own.Live() && step < end:
		return s.say("summary.earlier", "time", still.run().TimeAfter(step).Since().MS())
	}
	return ""
}

// summary has what a history's lines say, at whichever moment.
func (s *snapshot) summary() *historyview.Summary {
	l := s.run().Lesson
	summary := &historyview.Summary{Title: l.Title.In(string(s.lang)), Note: l.History.Note,
		Text: l.History.Text, Say: s.say}
	for _, note := range s.lineNotes() {
		isNoted := func(b lesson.Block) bool { return b.At == note.Line }
		command := max(slices.IndexFunc(l.Blocks, isNoted), 0)
		at := s.run().Home().TimeAfter(s.run().Home().Played.Ends[command]).Since()
		summary.Remarks = append(summary.Remarks, historyview.Remark{
			Command: l.Blocks[command].Text, Text: note.Text, Output: note.Output,
			TimeMS: (at / api.Second * api.Second).MS()})
	}
	// The first block is the head that makes a lesson of the commands.
	for _, command := range s.run().Home().Played.Lesson.Blocks[1:] {
		summary.Commands = append(summary.Commands, command.Text)
	}
	return summary
}

func (h *sharedHistory) addSteps(most int) {
	s := h.told
	h.Question, h.FollowedRow = s.steps.Question(s.lang)
	h.Steps = s.steps.Worded(s.lang, most)
	if s.run() != h.lines.run() { // a running clock's steps do not know their lines
		return
	}
	numberAt := map[int]int{}
	for i, command := range s.run().Home().Played.Lesson.Blocks[1:] {
		numberAt[command.At] = i + 1
	}
	for i, step := range h.Steps {
		if command := s.commandAt(s.steps.RestingAt(step.Number).Source()); command != nil {
			h.Steps[i].Command = numberAt[command.At]
		}
	}
}
