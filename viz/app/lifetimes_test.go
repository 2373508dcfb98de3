package app

import (
	"encoding/json"
	"slices"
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
	"said":    "it is the last announcement",
	"saidId":  "it counts those",
}

var (
	startsOfReading = []string{"#lesson=sandbox", "#lesson=sandbox&variant=challenge-loss",
		"#lesson=lines", "#lesson=segments", "#lesson=machine-deleted-key"}
	// Not every line is possible in every lesson, and a refusal must leave nothing behind either.
	linesOfReading = []string{"do kill b1", "do wait 15s", "do start b1", "again acks=all",
		"guess reveal", "why settings", "panel incident", "select b1", "menu b1", "menu *", "steps",
		"steps next", "view replicas", "zoom in", "next", "end", "speed 2", "undo", "compare",
		"experiment on", "add consumer", "set written=5", "move off on=b3", "find", "do nonsense"}
)

func statusFields(t require.TestingT, s *Session) (fields map[string]any) {
	text, err := json.Marshal(s.Status())
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &fields))
	return fields
}

func TestOpeningALessonLeavesNothingOfTheLast(t *testing.T) {
	options := Options{Motion: "none", Workbench: true}
	options.SharesWith = open(t, options)
	opening := func(link string) *Session {
		s := open(t, options)
		require.NoError(t, s.OpenLink(link))
		return s
	}
	rapid.Check(t, func(t *rapid.T) {
		start := rapid.SampledFrom(startsOfReading).Draw(t, "start")
		s := opening(start)
		for _, line := range rapid.SliceOfN(rapid.SampledFrom(linesOfReading), 1, 6).Draw(t, "do") {
			_ = s.Do(line) // it may be refused
			s.Study(1)
			s.Status()
		}
		require.NoError(t, s.Do("lesson retention"))
		require.NoError(t, s.OpenLink(start))
		newcomer := opening(start)
		newcomer.playhead.Speed = s.playhead.Speed // the reader's preference, which labels show
		fresh, returned := statusFields(t, newcomer), statusFields(t, s)
		for name := range returned {
			if outlastsALesson[name] == "" {
				assert.Equal(t, fresh[name], returned[name], name)
			}
		}
	})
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
	s := open(t, Options{Motion: "none", Workbench: true})
	require.NoError(t, s.OpenLesson(Source{Name: "h.txt", Text: "cluster\ngoal retry\n"}))
	do(t, s, "variant")
	assert.Equal(t, "lines", s.Status().Lesson)

	require.NoError(t, s.OpenLesson(Source{Name: "h.txt", Text: "cluster\ngoal challenge-loss\n"}))
	isDuplicate := func(c Control) bool { return c.Line == "variant challenge-duplicate" }
	assert.True(t, slices.ContainsFunc(s.scenarioControls(), isDuplicate))
}
