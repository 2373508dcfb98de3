package tests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/stagecheck"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// checkPlaces requires that actors and logs keep their places within a scene.
func checkPlaces(t *testing.T, l lessonSessions) {
	if l.window.History().Lesson.ClockRuns { // it has one stop
		return
	}
	// A window, and the stage that a page of the same size leaves.
	for _, front := range []struct {
		session *app.Session
		lang    string
		sizes   []draw.Pt
	}{
		{l.window, "en", []draw.Pt{draw.P(1440, 900), draw.P(760, 460), draw.P(390, 844)}},
		{l.canvas, "ru", []draw.Pt{draw.P(1440, 600), draw.P(516, 368), draw.P(390, 456)}},
	} {
		say(t, front.session, "lang "+front.lang, "motion full")
		moves, err := stagecheck.Moves(front.session, front.sizes...)
		require.NoError(t, err)
		assert.Empty(t, moves)
	}
}
