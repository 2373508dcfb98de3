package app

import (
	"highwater/core/api"
	"highwater/viz/internal/player"
	"highwater/viz/internal/workbench"
)

// A scenario comes from a lesson file, so its lines are written from its timeline. Once the reader
// edits them, the text is kept in player.Run.Typed. It then goes wherever that run goes: through
// Undo and Redo, and into its link, beside the journal.

// keepScenario plays an edit of a scenario's lines on the scenario itself, so that its task and its
// drill stay. It reports false if the edit has changed the title, or the world that the scene sets.
func (s *Session) keepScenario(edited *player.Run) bool {
	if !s.onWorkbench() || s.run().Written != nil {
		return false
	}
	own, beat := s.comparison.Own(&s.playhead)
	if plain(edited.Lesson.Title.In(string(s.lang))) != s.title() {
		return false
	}
	timeline, err := workbench.Continue(own.Home().Timeline, edited.Timeline)
	if err != nil {
		return false // it opens as a history, which has played
	}
	s.leaveSteps()
	s.comparison.Close(&s.playhead, player.Replayed)
	s.playhead.Open(own.Home())
	if timeline.Len() > own.Home().Timeline.Len() {
		s.fork(timeline, own.Home().Timeline.Len(), "")
	}
	s.playhead.KeepTyped(edited, own, beat)
	s.rest(s.run().Plan.Total)
	return true
}

// typedLink is the value of the key history in the link of an edited scenario. It leaves out the
// typed lines that a press after a rewind has dropped.
func (s *snapshot) typedLink(r *player.Run) string {
	return s.bench.typedLinks.Of(s.bench.lines.Typed(r))
}

// restoreTyped gives a scenario that has just been opened the text of its link. The runs that the
// journal then makes inherit it.
func (s *Session) restoreTyped(link string, report reportFunc) {
	if link == "" || !s.onWorkbench() || !s.runsHistories() {
		return
	}
	typed, _, err := s.playLinkedText(link)
	if err != nil {
		reportBadHistory(report, err)
		return
	}
	s.playhead.KeepTyped(typed, s.run(), s.playhead.Beat)
}

// runToEndOfTyped adds the time with which the typed text ends, and stays at the moment on display.
// A link's journal leaves out the time after its last command.
func (s *Session) runToEndOfTyped(report reportFunc) {
	r := s.run()
	if r.Typed == nil {
		return
	}
	rest := api.Span(r.Typed.TimeAfter(r.Typed.Timeline.Len()) - r.TimeAfter(r.Timeline.Len()))
	if rest <= 0 {
		return
	}
	shown := s.playhead.Told()
	if err := s.clockError(s.playhead.SkipAhead(rest)); err != nil {
		report("link.cause", "text", s.words(err))
	}
	s.playhead.Rest(s.run().Plan.Beat(shown))
}
