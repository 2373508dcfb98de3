//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPreparingASliderChangesNothingVisible(t *testing.T) {
	assert.False(t, builtinLesson(t, "recovery").PrepareSlider(), "it has no slider")
	for lesson, stop := range map[string]string{"deleted-comes-back": "back",
		"migration": "cut-over", "retention": "dropped", "lost-response": "retry"} {
		prepared, plain := builtinLesson(t, lesson), builtinLesson(t, lesson)
		do(t, prepared, "seek stop="+stop)
		do(t, plain, "seek stop="+stop)
		positions := plain.Status().Slider.Positions
		for range positions {
			assert.True(t, prepared.PrepareSlider(), lesson)
		}
		assert.False(t, prepared.PrepareSlider(), "each value is prepared once")
		for _, position := range positions {
			assert.Equal(t, plain.Frame(760, 460).String(), prepared.Frame(760, 460).String())
			assert.Equal(t, plain.Status(), prepared.Status())
			do(t, prepared, position.Line)
			do(t, plain, position.Line)
		}
	}
}
