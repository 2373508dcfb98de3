package app

import (
	"highwater/explain/sweep"
	"highwater/sim/trace"
)

// Quest is a search that the learner has asked for: the shortest schedule in which what the lesson
// is about goes wrong. The session does not search. Whoever runs it, the page or the window, finds
// the quest in Status, lets explain/search work where it disturbs nobody, and tells with Searched
// how far it is.
type Quest struct {
	ID        int      `json:"id"` // tells it from the one before
	Invariant string   `json:"invariant"`
	Setup     []string `json:"setup"` // the lines that make the lesson's cluster and clients
	// Study is that of explain/sweep whose histories are to be played instead; "" for a search.
	Study string `json:"study"`
}

// Trail is how far a quest has come.
type Trail struct {
	ID     int // of the quest
	Worlds int // different ones that were looked at
	Lines  int // of the schedules that are being looked at; all shorter ones have been
	Over   bool
	Found  []string     // every line, the first of which makes the cluster; nil if none was found
	Failed bool         // it cannot be run here
	Odds   *sweep.Tally // of a study
	// StoppedAtMB is the memory budget at which the search stopped, 0 if it did not. Only schedules
	// shorter than Lines have then all been checked.
	StoppedAtMB int
}

// quests are those of a session: the one that goes on, if any does, and what is known of the last.
type quests struct {
	now   *Quest
	trail Trail
	// shownAt is the playhead's Seeks when the counts took the stage. Its next move takes it back.
	shownAt int
}

// reset forgets what is known of another lesson, or of another variant.
func (q *quests) reset() { *q = quests{trail: Trail{ID: q.trail.ID}} }

func (s *snapshot) countsAside() bool { return s.quests.shownAt != s.playhead.Seeks }

// find begins a search, or ends the one that goes on.
func (s *Session) find() error {
	q := &s.quests
	if q.now != nil {
		q.now = nil
		s.changed()
		return nil
	}
	l := s.run().Lesson
	if l.Find == "" {
		return s.refuse("error.nothing-to-find")
	}
	setup, err := l.Opening(s.run().Variant)
	if err != nil {
		return err
	}
	q.trail = Trail{ID: q.trail.ID + 1}
	q.now = &Quest{ID: q.trail.ID, Invariant: l.Find, Setup: setup}
	s.changed()
	return nil
}

// Searched takes news of a quest. What was found is played at once, as the learner's own future
// from the very beginning.
func (s *Session) Searched(t Trail) {
	q := &s.quests
	if q.now == nil || q.now.ID != t.ID {
		return // it was stopped in the meantime
	}
	q.trail = t
	if t.Over || t.Failed {
		q.now = nil
	}
	if len(t.Found) > 0 {
		if err := s.playFrom(t.Found); err != nil {
			s.alert = s.words(err)
		}
	}
	s.changed()
}

// playFrom makes a history of lines the one that is shown.
func (s *Session) playFrom(lines []string) error {
	s.rest(0)
	p := trace.NewPlayer(s.run().Timeline, 0)
	for _, text := range lines {
		if err := p.Do(text, trace.StepsMax); err != nil {
			return err
		}
	}
	s.fork(p.Timeline(), 0, lines[len(lines)-1])
	return nil
}

// questControls begin a search, or end it and tell how far it is; none if the lesson has nothing to
// look for.
func (s *snapshot) questControls() []Control {
	if s.run().Live() {
		_, list := s.suggestions()
		return list
	}
	if !s.offersSearch() {
		return nil
	}
	c := Control{ID: "find", Label: s.say("find.begin"), Line: "find"}
	count := Control{ID: "sweep", Label: s.say("find.sweep"), Line: "sweep"}
	if now := s.quests.now; now != nil && now.Study == "" {
		c.Label, c.On = s.say("find.stop"), true
	} else if now != nil {
		count.Label, count.On = s.say("find.stop"), true
	}
	if s.run().Lesson.Study == "" {
		return []Control{c}
	}
	return []Control{c, count}
}

// questTitle says what is looked for, how far the search is, or what has come of it.
func (s *snapshot) questTitle() string {
	if s.run().Live() {
		title, _ := s.suggestions()
		return title
	}
	q := &s.quests
	t := &q.trail
	args := []any{"n", t.Worlds, "lines", t.Lines}
	switch {
	case !s.offersSearch():
		return ""
	case t.Failed:
		return s.say("find.failed")
	case q.now != nil && q.now.Study != "", t.Odds != nil && !s.countsAside():
		return s.say("find.title")
	case q.now != nil:
		return s.say("find.searching", args...)
	case len(t.Found) > 0:
		return s.say("find.found", "n", t.Worlds, "lines", t.Lines)
	case s.run().Broke():
		return s.say("find.broke", "n", len(s.run().Lines))
	case t.StoppedAtMB > 0:
		return s.say("find.memory", "mb", t.StoppedAtMB, "lines", t.Lines-1)
	case t.Over:
		return s.say("find.none", args...)
	}
	return s.say("find.title")
}
