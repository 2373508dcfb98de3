package app

import (
	"testing"

	"highwater/assets"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDeferredParsingChangesNothing(t *testing.T) {
	eager, err := New(Options{Lessons: sources(t), Texts: assets.Texts})
	require.NoError(t, err)
	deferred := open(t, Options{})
	for _, line := range []string{"next", "link #lesson=segments&variant=snappy&set.written=5",
		"lesson failover", "lang ru", "lesson retention"} {
		do(t, eager, line)
		do(t, deferred, line)
		require.Equal(t, eager.Status(), deferred.Status(), line)
	}
}

func TestADeferredLessonReportsItsErrorsWhenOpened(t *testing.T) {
	o := Options{Lessons: sources(t), Texts: assets.Texts, DeferParsing: true}
	o.Lessons = []Source{o.Lessons[0],
		{Name: "x.lesson", Text: "lesson id=x part=storage screen=stage\nen: X\n\nnonsense\n"}}
	s, err := New(o)
	require.NoError(t, err)
	for range 2 {
		assert.ErrorContains(t, s.Do("lesson x"), "x.lesson:4")
	}
}

func TestADeferredSliderKeepsItsRoomAndThenGetsItsPositions(t *testing.T) {
	const link = "link #lesson=deleted-comes-back&at=back"
	eager, deferred := open(t, Options{}), open(t, Options{})
	deferred.DeferSlider(true)
	do(t, eager, link)
	do(t, deferred, link)
	require.NotNil(t, deferred.Status().Slider)
	assert.Empty(t, deferred.Status().Slider.Positions)

	deferred.DeferSlider(false)
	require.NotEmpty(t, deferred.Status().Slider.Positions)
	assert.Equal(t, eager.Status().Slider, deferred.Status().Slider)

	deferred.DeferSlider(true)
	do(t, deferred, "slide 0")
	assert.Zero(t, deferred.Status().Slider.At)
}

func BenchmarkStart(b *testing.B) {
	for b.Loop() {
		open(b, Options{Start: "compaction", Chrome: Canvas, DeferParsing: true}).Frame(390, 427)
	}
}
