package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func linkedLabels(t *testing.T, lesson, keys string, width float32) []string {
	s := builtinLesson(t, lesson)
	require.NoError(t, s.OpenLink("#ui=bare&lang=en&"+keys))
	return labelsOf(figureFrame(s, width))
}

func TestAWaitThatEndsBeforeWhatItWaitsForIsTooEarly(t *testing.T) {
	labels := linkedLabels(t, "migration", "scene=cutover&at=read", phoneFigure)
	assert.Contains(t, labels, "too early")
	assert.NotContains(t, labels, "too late")
	assert.Contains(t, linkedLabels(t, "deleted-comes-back", "scene=key-returns&at=back",
		phoneFigure), "too late")
}

func TestASlowFollowerIsNamedOnceThoughItLeadsATopicOffStage(t *testing.T) {
	labels := linkedLabels(t, "leader-change", "scene=early-ok&at=answered", 720)
	assert.Len(t, slices.DeleteFunc(labels, func(label string) bool { return label != "slow" }), 2)
}
