package app

import (
	"slices"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/internal/base/subject"
	"highwater/viz/draw"
	"highwater/viz/internal/column"
	"highwater/viz/internal/historyview"
	"highwater/viz/internal/player"
	"highwater/viz/internal/stepper"
	"highwater/viz/theme"
)

// HistoryMarkdown returns the history on screen for a thread: its title, note and commands, its
// table of fates, its numbered steps and a link to the page at an address. It is empty for a
// lesson. Its caller has a reader waiting, so a long history has its steps only if they are open.
func (s *Session) HistoryMarkdown(address string) string {
	lines := s.asHistory()
	if lines == nil {
		return ""
	}
	summary, told := lines.summary()
	summary.LacksSteps = told.steps != s.steps && told.steps.IsReading()
	if summary.LacksSteps {
		told.steps.Close()
	} else {
		told.addSteps(summary, historyview.MarkdownStepsMax)
	}
	return summary.Markdown(address + s.Link())
}

// HistoryImage draws the history on screen at a width, and as high as that needs: its title, its
// verdict, its picture, the rows of its table that matter, and its lines. The steps are added if
// the reader has them open. It is nil for a lesson.
func (s *Session) HistoryImage(width float32) *draw.Frame {
	lines := s.asHistory()
	if lines == nil {
		return nil
	}
	summary, told := lines.summary()
	if lines.imageHasSteps() {
		told.addSteps(summary, historyview.ImageStepsMax)
	} else if told.steps != lines.steps {
		told.steps.Close()
	}
	colours, still := s.display.colours().OnPage(theme.Page{}), lines.onPaper()
	var verdict Workbench
	still.addVerdict(&verdict)
	if verdict.Verdict != "" {
		summary.Verdict = &column.Verdict{Headline: verdict.Verdict, Text: verdict.Text,
			Tone: subject.Tone(verdict.Tone)}
	}
	summary.Picture = still.picture(colours, width-historyview.PictureMargins)
	return summary.Image(colours, width)
}

// imageHasSteps is false at the start of a bare figure, whose steps are always open.
func (s *snapshot) imageHasSteps() bool {
	return s.steps != nil && !s.steps.IsTable() && (!s.figure.IsBare() || s.steps.IsEntered())
}

// asHistory is the history on screen, or the lines on the workbench as one. It is nil for a lesson,
// and for lines that cannot be played.
func (s *Session) asHistory() *snapshot {
	played, err := s.playedLines()
	if err != nil || played.Lesson.History == nil || s.run().IsMachine() {
		return nil
	}
	if played == s.run() {
		return &s.snapshot
	}
	lines := s.restingAt(played, played.Plan.Total)
	lines.steps, lines.comparison = nil, player.Comparison{}
	return lines
}

// summary has all of a history but its steps. Those are open in told, and may still be unread: the
// followed record's, or else the whole history's.
func (s snapshot) summary() (summary *historyview.Summary, told snapshot) {
	if s.steps == nil {
		s.steps = stepper.NewTable(s.texts, s.playhead, nil)
	}
	l := s.run().Lesson
	summary = &historyview.Summary{Title: l.Title.In(string(s.lang)), Note: l.History.Note,
		Text: l.History.Text, Table: s.steps.Root().Fates().View(s.lang), Say: s.say}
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
	if s.steps.IsTable() {
		s.steps = s.steps.Following("")
	}
	return summary, s
}

func (s *snapshot) addSteps(summary *historyview.Summary, most int) {
	summary.Question, summary.FollowedRow = s.steps.Question(s.lang)
	summary.Steps, summary.IsWhatIf = s.steps.Worded(s.lang, most), s.steps.Parent != nil
	numberAt := map[int]int{}
	for i, command := range s.run().Home().Played.Lesson.Blocks[1:] {
		numberAt[command.At] = i + 1
	}
	for i, step := range summary.Steps {
		if command := s.commandAt(s.steps.RestingAt(step.Number).Source()); command != nil {
			summary.Steps[i].Command = numberAt[command.At]
		}
	}
}
