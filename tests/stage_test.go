package tests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/testutil/stagecheck"
	"highwater/viz/app"
	"highwater/viz/draw"
)

func TestActorsAndLogsKeepTheirPlacesWithinAScene(t *testing.T) {
	eachLesson(t, func(t *testing.T, name string) {
		// A window, and the stage that a page of the same size leaves.
		for _, front := range []struct {
			options app.Options
			sizes   []draw.Pt
		}{
			{app.Options{Lang: "en"},
				[]draw.Pt{draw.P(1440, 900), draw.P(760, 460), draw.P(390, 844)}},
			{app.Options{Lang: "ru", Chrome: app.Canvas},
				[]draw.Pt{draw.P(1440, 600), draw.P(516, 368), draw.P(390, 456)}},
		} {
			front.options.Start, front.options.Motion = name, "full"
			s := session(t, front.options)
			if s.History().Lesson.ClockRuns { // it has one stop
				return
			}
			moves, err := stagecheck.Moves(s, front.sizes...)
			require.NoError(t, err)
			assert.Empty(t, moves)
		}
	})
}
