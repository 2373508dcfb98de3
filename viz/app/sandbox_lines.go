package app

import (
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/viz/app/links"
	"highwater/viz/app/player"
	"highwater/viz/app/sandbox"
)

// A run is in the sandbox while its clock can go on: one of its scenarios, or a history
// after player.Run.Running. A history's steps and table are those of its lines as they are played
// from the start, so for them the session turns to that run, and comes back afterwards.

// sandboxState is what a session keeps for the sandbox. All its snapshots share it.
type sandboxState struct {
	// runsHistories is Options.Sandbox.
	runsHistories bool
	lines         sandbox.Lines
	// stages are those of the own run, and secondStages of the one that it is compared with.
	stages, secondStages sandbox.Stages
	links                sandbox.Links
	rejections           rejections
	// left is the running history whose steps are open, or nil.
	left *player.Playhead
}

// onSandbox reports whether the run on screen is free play.
func (s *snapshot) onSandbox() bool { return s.run().Live() && !s.run().IsMachine() }

func (s *snapshot) runsHistories() bool { return s.sandbox.runsHistories && !s.figure.IsBare() }

// ownEnd is the reader's own run, and the last of its steps that has been on display.
func (s *snapshot) ownEnd() (r *player.Run, end int) {
	r, beat := s.comparison.Own(&s.playhead)
	if r == s.run() && s.playhead.Ticking() {
		return r, r.Complete(beat)
	}
	return r, r.Timeline.Len()
}

// lines are those of the run in the sandbox, or of the history on screen.
func (s *snapshot) lines() string {
	r, end := s.ownEnd()
	if h := r.Lesson.History; h != nil && !r.Live() {
		return h.Text
	}
	text := s.sandbox.lines.Text(r, s.title(), max(end, r.Steps[0]))
	if s.playhead.Ticking() {
		return sandbox.WithWholeSeconds(text)
	}
	return text
}

// linesSource is the file of those lines.
func (s *snapshot) linesSource() Source {
	if l := s.run().Lesson; l.History != nil {
		return Source{Name: l.Name, Text: s.lines()}
	}
	return Source{Name: links.HistoryKey, Text: s.lines()}
}

// runningLink is the link to a running history. Its lines end where its clock has got to, so a
// place is needed only for an earlier moment.
func (s *snapshot) runningLink(place string) (history, at string) {
	r, end := s.ownEnd()
	history, at = s.sandbox.links.Of(s.lines()), lesson.HistoryEnd
	if step, isKnown := r.StepOfPlace(place); isKnown && step < end {
		at = sandbox.PlaceAt(r.TimeAfter(step))
	}
	return history, at
}

// goToPlace is Playhead.GoToPlace that also knows the times in a running history's links.
func (s *Session) goToPlace(place string) bool {
	at, isTime := sandbox.TimeOfPlace(place)
	if !isTime || s.run().Lesson.History == nil {
		return s.playhead.GoToPlace(place)
	}
	s.playhead.Rest(s.run().Plan.Total)
	s.keepRunning()
	if s.run().Live() {
		s.playhead.Rewind(at)
	} else {
		s.playhead.Rest(s.run().Plan.Beat(s.run().Timeline.StepAt(at)))
	}
	return true
}

// keepRunning puts a history whose steps are closed in the sandbox, at the same moment.
func (s *Session) keepRunning() {
	played, left := s.run(), s.sandbox.left
	if played.Lesson.History == nil || played.Live() || s.steps != nil || !s.runsHistories() {
		return
	}
	s.sandbox.left = nil
	step := s.playhead.Told()
	if left != nil {
		step = played.Timeline.Len()
	}
	hasLeftHistory := left != nil && left.Run.Written != nil // and not a scenario
	if hasLeftHistory && s.at(left.Run, left.Beat).lines() == played.Lesson.History.Text {
		s.playhead.Return(*left)
		return
	}
	s.playhead.Open(played.Running())
	s.playhead.Rest(s.run().Plan.Beat(max(step, s.run().Steps[0])))
	if left != nil {
		s.playhead.AllowUndoTo(left.Run, left.Beat)
	}
}

// playedLines is the run of the lines in the sandbox, as they are played from the start.
func (s *Session) playedLines() (*player.Run, error) {
	own, _ := s.ownEnd()
	if !own.Live() {
		return own, nil
	}
	src := s.linesSource()
	if own.Written != nil && own.Written.Lesson.History.Text == src.Text {
		return own.Written, nil
	}
	l, err := s.load(src)
	if err != nil {
		return nil, err
	}
	library, err := s.libraryWith(l)
	if err != nil {
		return nil, err
	}
	return library.Play(l, "", nil)
}

// turnToLines leaves a running history for the run of its lines, at the same time.
func (s *Session) turnToLines() error {
	if s.run().Written == nil {
		return nil
	}
	played, err := s.playedLines()
	if err != nil {
		return err
	}
	left, step := s.playhead, played.Timeline.Len()
	if !left.AtEnd() {
		step = played.Timeline.StepAt(left.World().Now)
	}
	s.sandbox.left = &left
	s.playhead.Open(played)
	s.playhead.Rest(played.Plan.Beat(step))
	return nil
}

// beginHistory shows a history that has just been opened. before is what was on screen until then.
// An edit, which keeps the title, can be undone, and leaves its steps open.
func (s *Session) beginHistory(before *snapshot) error {
	if !s.runsHistories() {
		return s.beginSteps(before.steps)
	}
	title := plain(s.run().Lesson.Title.In(string(s.lang)))
	isEdit := before.title() == title && (before.onSandbox() || before.steps != nil)
	s.playhead.Rest(s.run().Plan.Total)
	switch {
	case !isEdit:
		s.sandbox.left = nil
	case before.steps != nil && before.run().Lesson.History != nil:
		return s.beginSteps(before.steps)
	default:
		before.comparison.Close(&before.playhead, player.Replayed)
		before.playhead.Pause()
		s.sandbox.left = &before.playhead
	}
	s.keepRunning()
	return s.playExample()
}

// checkLineLimit refuses a press for which a history has no room. It leaves a line for the clock.
func (s *snapshot) checkLineLimit() error {
	if s.run().Written == nil {
		return nil
	}
	const perPress = 3 // the time before it, its own line, and the time after it
	text := s.lines()
	count := strings.Count(text, "\n") + 1
	if count+perPress > trace.LinesMax || len(text) > lesson.BytesMax-sandbox.PressBytesMax {
		return s.refuse("error.line-limit", "n", count)
	}
	return nil
}

// timeBar is that of the run in the sandbox.
func (s *snapshot) timeBar() sandbox.TimeBar {
	r, end := s.ownEnd()
	bar := sandbox.TimeBar{Run: r, Now: s.run().TimeAfter(s.playhead.Told()),
		End: max(r.TimeAfter(end), api.Start), Damage: s.account().damage,
		Commands: &s.sandbox.stages.Commands}
	if s.replaying() { // it may go on after the history
		bar.End = max(bar.End, s.run().TimeAfter(s.run().Timeline.Len()))
		bar.Damage = s.playhead.World().Damage()
	}
	return bar
}
