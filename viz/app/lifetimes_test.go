package app

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// outlastsALesson lists the fields of Status that are meant to, with the reason.
var outlastsALesson = map[string]string{
	"v":       "it counts the changes of the status",
	"visit":   "the stops that were visited are the reader's progress",
	"console": "it has the answer to the last line, whichever lesson that was for",
	"lessons": "the library keeps the history that the reader has last opened",
	"said":    "it is the last announcement",
	"saidId":  "it counts those",
}

// actsOfReading change each part of opened, by the link at which they are possible.
var actsOfReading = map[string][]string{
	"#lesson=sandbox": {"do kill b1; do wait 15s; again acks=all", "select b1", "menu b1",
		"panel incident", "view replicas", "add consumer", "steps; steps next",
		"do kill b1; do wait 15s; guess reveal; why settings"},
	"#lesson=sandbox&variant=challenge-loss": {"do kill b1; do wait 15s; do start b1; undo"},
	"#lesson=lines":                          {"do kill b1; steps", "menu *"},
	"#lesson=segments": {"zoom in", "next", "end", "speed 2", "compare", "experiment on",
		"set written=5", "select b1", "hover b1", "panel keys"},
	"#lesson=segments&at=guess":   {"answer guess 1", "answer guess 1; next; why answer"},
	"#lesson=retention":           {"link #lesson=retention&at=nosuch"},
	"#lesson=stuck-lso":           {"find"},
	"#lesson=machine-deleted-key": {"move off on=b2"},
}

// reading is a session with the link at which it has begun.
type reading struct {
	*Session
	start string
	// newcomer returns another session, which has done nothing.
	newcomer func() *Session
}

// readings returns a function that begins one. They all share their runs.
func readings(t *testing.T) func(start string) reading {
	options := Options{Motion: "none", Sandbox: true}
	options.SharesWith = open(t, options)
	return func(start string) reading {
		r := reading{start: start, newcomer: func() *Session { return open(t, options) }}
		r.Session = r.newcomer()
		require.NoError(t, r.OpenLink(start))
		return r
	}
}

func (r reading) act(lines string) (err error) {
	for line := range strings.SplitSeq(lines, "; ") {
		err = errors.Join(err, r.Do(line))
		r.Study(1)
		r.Status()
	}
	return err
}

// checkLeaving opens another lesson and then the first again. Each must be as a newcomer finds it.
// A command closes the menu and the steps by itself, and a link does not, so both ways are needed.
func (r reading) checkLeaving(t require.TestingT, byLink bool) {
	other, leave := r.newcomer(), func(s *Session) error { return s.Do("lesson compaction") }
	if byLink {
		leave = func(s *Session) error { return s.OpenLink("#lesson=compaction") }
	}
	other.playhead.Speed = r.playhead.Speed // the reader's preference, which labels show
	for _, move := range []func(*Session) error{leave,
		func(s *Session) error { return s.OpenLink(r.start) }} {
		require.NoError(t, errors.Join(move(r.Session), move(other)))
		require.Equal(t, other.Frame(1000, 640).Ops, r.Frame(1000, 640).Ops)
		require.Equal(t, lessonStatus(t, other), lessonStatus(t, r.Session))
		// These show only after further commands.
		require.False(t, r.incident.whatIf.revealed)
		require.Empty(t, r.reader.opened)
		require.Zero(t, r.stepping)
	}
}

// lessonStatus has the fields of Status that must not outlast a lesson.
func lessonStatus(t require.TestingT, s *Session) (fields map[string]any) {
	text, err := json.Marshal(s.Status())
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &fields))
	maps.DeleteFunc(fields, func(name string, _ any) bool { return outlastsALesson[name] != "" })
	return fields
}

func TestOpeningALessonLeavesNothingOfTheLast(t *testing.T) {
	begin, starts := readings(t), slices.Sorted(maps.Keys(actsOfReading))
	acts := []string{"do nonsense"}
	for _, start := range starts {
		for _, act := range actsOfReading[start] {
			acts = append(acts, act)
			for _, byLink := range []bool{false, true} {
				t.Run(start+" "+act, func(t *testing.T) {
					r := begin(start)
					require.NoError(t, r.act(act))
					r.checkLeaving(t, byLink)
				})
			}
		}
	}
	t.Run("mixed", rapid.MakeCheck(func(t *rapid.T) {
		r := begin(rapid.SampledFrom(starts).Draw(t, "start"))
		for _, act := range rapid.SliceOfN(rapid.SampledFrom(acts), 1, 6).Draw(t, "acts") {
			_ = r.act(act) // a refusal must leave nothing behind either
		}
		r.checkLeaving(t, rapid.Bool().Draw(t, "by link"))
	}))
}

func TestAStudyOfSettingsEndsWithItsRunAndGuessingDoesNot(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	harm := []string{"lesson sandbox", "do kill b1", "do wait 15s"}
	do(t, s, harm...)
	fresh := s.Status().Incident.Again
	do(t, s, "again acks=all", "lesson retention")
	do(t, s, harm...)
	assert.Equal(t, fresh, s.Status().Incident.Again)

	do(t, s, "guess on", "lesson retention")
	do(t, s, harm...)
	assert.Equal(t, "guess off", s.Status().Incident.Again.Buttons[0].Line)
}

func TestAHistoryOffersTheVariantsOfItsChallengeAndNotOfItsExample(t *testing.T) {
	s := open(t, Options{Motion: "none", Sandbox: true})
	require.NoError(t, s.OpenLesson(Source{Name: "h.txt", Text: "cluster\ngoal retry\n"}))
	do(t, s, "variant")
	assert.Equal(t, "lines", s.Status().Lesson)

	require.NoError(t, s.OpenLesson(Source{Name: "h.txt", Text: "cluster\ngoal challenge-loss\n"}))
	isDuplicate := func(c Control) bool { return c.Line == "variant challenge-duplicate" }
	assert.True(t, slices.ContainsFunc(s.scenarioControls(), isDuplicate))
}
