package app

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
)

func TestAControlRestsWhileAQuestionIsOpen(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	for stop, handles := range map[string]int{"forgotten": 1, "guess": 0, "hole": 1} {
		do(t, s, "seek stop="+stop)
		assert.Len(t, groupsWithRole(s.Frame(900, 500), draw.RoleHandle), handles, stop)
	}
}

func TestASceneEndsAtACureThatHasItsOnlyOutcome(t *testing.T) {
	s := builtinLesson(t, "consumer-groups")
	require.NoError(t, s.OpenLink("#ui=bare&scene=crash"))
	assert.Equal(t, []string{"uncommitted", "gone", "reread"}, s.Status().Figure.Stops)
}

func TestAFigureThatEndsBeforeTheClimaxHasItsLastOutcome(t *testing.T) {
	for to, outcomes := range map[string]int{"hole": 1, "back": 0} {
		s := builtinLesson(t, "deleted-comes-back")
		require.NoError(t, s.OpenLink("#ui=bare&from=deleted&to="+to))
		do(t, s, "seek stop=hole")
		frame := s.Frame(720, s.FigureHeight(720))
		assert.Len(t, groupsWithRole(frame, draw.RoleOutcome), outcomes, to)
	}
}

func TestAStopKeepsItsOwnLimitUnderTheScenesHandle(t *testing.T) {
	text, err := fs.ReadFile(assets.Lessons(), "committed-becomes-aborted.lesson")
	require.NoError(t, err)
	source := Source{Name: "two-limits.lesson", Text: strings.Replace(string(text),
		"say at=leads ", "say at=leads time=(offline:b3, horizon:3) ", 1)}
	s, err := New(Options{Lessons: []Source{source}, Texts: assets.Texts, Chrome: Canvas})
	require.NoError(t, err)
	do(t, s, "lang en", "seek stop=forgotten")
	assert.Contains(t, thingsByPath(s), "The marker is kept")
	do(t, s, "seek stop=leads")
	assert.Contains(t, thingsByPath(s), "The tombstone is kept")
}

func TestAnHourAndADayAreToScaleUnderAHandle(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	do(t, s, "lang en", "seek stop=back")
	things := thingsByPath(s)
	hour, day := things["The tombstone is kept/allowed"], things["The tombstone is kept/configured"]
	assert.InDelta(t, 24, day.Box.W/hour.Box.W, 1)
	assert.Contains(t, stageText(s, draw.P(360, 460)), "until compaction")
}

func TestNoStopLiesBeyondTheEndOfItsRun(t *testing.T) {
	r := builtinLesson(t, "aborted-becomes-committed").run()
	assert.LessOrEqual(t, r.StopBeat(len(r.Stops)-1), r.Plan.Total)
}
