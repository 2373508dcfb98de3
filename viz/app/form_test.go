//go:build full

package app

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
)

func TestDraggingBetweenTicksKeepsTheAxisAndCrossesTheThreshold(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	do(t, s, "seek stop=back")
	for s.Study(1) {
	}
	before := stripNow(s)
	require.Len(t, before.Slider.Thresholds, 1)
	threshold := before.Slider.Thresholds[0]
	assert.Equal(t, "≥ 25 h", plainSpaces(threshold.Label))
	values := map[int64]bool{}
	for percent := 0; percent <= 100; percent += 3 {
		do(t, s, fmt.Sprint("slide share=", float64(percent)/100))
		now := stripNow(s)
		handle := now.Slider.Handle
		values[handle.Value] = true
		require.Len(t, now.Ticks, len(before.Ticks))
		assert.InDelta(t, before.Ticks[3].At, now.Ticks[3].At, 0.001)
		assert.Equal(t, handle.Value >= threshold.Value, handle.Tone == threshold.Tone,
			handle.Label)
		assert.Equal(t, handle.Tone == threshold.Tone, strings.Contains(s.caption(), "key is back"))
	}
	assert.Greater(t, len(values), 3*len(before.Ticks))
}

func TestEveryThresholdIsMarked(t *testing.T) {
	s := openCutover(t)
	for s.Study(1) {
	}
	var labels []string
	for _, threshold := range stripNow(s).Slider.Thresholds {
		labels = append(labels, plainSpaces(threshold.Label)+" "+string(threshold.Tone))
	}
	assert.Equal(t, []string{"≥ 12 s warn", "≥ 52 s good"}, labels)
	assert.Empty(t, draw.Check(s.Frame(390, 440)))
}

func TestAChangeOfToneWithoutALimitIsNotMarked(t *testing.T) {
	s := builtinLesson(t, "configs")
	do(t, s, "seek stop=own")
	assert.False(t, s.Study(1), "there is nothing to search for")
	require.True(t, isRace(stripNow(s)))
	assert.Empty(t, stripNow(s).Slider.Thresholds)
}

func TestOnlyTheChangeOfToneAtTheLimitIsMarked(t *testing.T) {
	const text = `lesson id=late screen=producer
en: A late response

param delay is=5s values=(5s, 20s, 25s, 40s) unit=time
en: The response takes

cluster
topic orders
producer shop enable.idempotence=false
produce shop orders
send shop orders
wait until=change
delay last by=$delay
wait 1m

outcome copies given=(total.duplicated=0) tone=good
en: Once

outcome copies given=(total.duplicated=0) tone=warn if=(delay>10s)
en: Once, but slowly

outcome copies given=(total.duplicated>0) tone=bad
en: Twice

say at=end time=(response:shop, request-timeout:shop) outcome=copies slider=delay
en: The end.
`
	s, err := New(Options{Lessons: []Source{{Name: "late.lesson", Text: text}},
		Texts: assets.Texts, Chrome: Canvas})
	require.NoError(t, err)
	do(t, s, "seek stop=end")
	for s.Study(1) {
	}
	p, _ := s.stripSlider()
	require.Len(t, s.library.Search(s.run(), p, "end").Found, 2)
	marks := stripNow(s).Slider.Thresholds
	require.Len(t, marks, 1)
	assert.Equal(t, "≥ 30 s", plainSpaces(marks[0].Label))
}

func TestLinksTakeValuesAsPeopleWriteThem(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	for _, text := range []string{"36%20hours", "129600000", "1,5%20%D1%81%D1%83%D1%82"} {
		require.NoError(t, s.OpenLink("#at=back&set.outage="+text))
		assert.Contains(t, s.Link(), "set.outage=1d12h&")
	}
	assert.ErrorContains(t, s.OpenLink("#lang=ru&set.outage=1s"), "outage=2h..90d")
}

func TestAFigureKeepsItsAuthorsValueAmongTheTicks(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	require.NoError(t, s.OpenLink("#ui=bare&at=back&control=outage&set.outage=3d"))
	s.Frame(720, s.FigureHeight(720))
	first := s.Status().Figure.Control
	require.Len(t, first.Positions, 7)
	assert.True(t, first.Choices[5].On)
	assert.Len(t, first.Handle.Places, 7)
	do(t, s, first.Positions[0].Line)
	assert.Equal(t, first.Positions, s.Status().Figure.Control.Positions)
}

func TestRunAgainTakesAnyValueOfASettingsRange(t *testing.T) {
	s := builtinLesson(t, "sandbox")
	do(t, s, "kill b1", "wait 12s", "again request.timeout.ms=(7 seconds)")
	slider := s.Status().Slider
	assert.Equal(t, "again request.timeout.ms=7000", slider.Positions[slider.At].Line)
	assert.Contains(t, s.Link(), "again=request.timeout.ms%3D7000")
	assert.ErrorContains(t, s.Do("again request.timeout.ms=(1 day)"),
		"request.timeout.ms=100ms..10m")
}

func TestYourTopicGoesIntoTheLink(t *testing.T) {
	s, other := builtinLesson(t, "retention"), builtinLesson(t, "retention")
	assert.Error(t, s.Do("forecast"), "only the last stop takes it")
	do(t, s, "seek stop=free", "forecast retention.ms=(4 days)")
	assert.Contains(t, plainSpaces(s.Status().Description), "Record stays: 4 d to 11 d")
	require.NoError(t, other.OpenLink(s.Link()))
	assert.Equal(t, s.Frame(760, 460).String(), other.Frame(760, 460).String())

	require.Error(t, s.Do("forecast retention.ms=1h segment.bytes=(3 GiB)"))
	assert.Equal(t, other.Link(), s.Link(), "a refused command changes nothing")
	assert.ErrorContains(t, s.OpenLink("#lesson=retention&at=free&topic=rate:fast"),
		"rate cannot be")
}

func TestYourTopicAgreesWithItsLessonAndTellsEachCauseOnce(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	do(t, s, "seek stop=free", "forecast")
	text := plainSpaces(s.Status().Description)
	assert.Contains(t, text, "Broker can be away: up to 24 h")
	assert.Equal(t, 1, strings.Count(text, "rolls only at segment.ms"))
}

func TestAWithheldAnswerSurvivesAnEditAndTheLink(t *testing.T) {
	s, other := builtinLesson(t, "retention"), builtinLesson(t, "retention")
	do(t, s, "seek stop=free", "forecast remote.storage.enable=true", "forecast messages=50")
	require.NoError(t, other.OpenLink(s.Link()))
	assert.Contains(t, s.Status().Description, "Partition size: no answer")
	assert.Contains(t, other.Status().Description, "Partition size: no answer")
}

func TestTheFormAsksUntilAnAmbiguousValueIsSettled(t *testing.T) {
	s := builtinLesson(t, "retention")
	require.NoError(t, s.OpenLink("#lesson=retention&at=free&topic=retention.ms:6M"))
	do(t, s, "forecast messages=50")
	assert.Contains(t, s.Link(), "retention.ms%3A6m")
	s.chrome = Full
	assert.Contains(t, s.topicCaption(), `"6M" was read as`)
	require.NotNil(t, s.Status().Form.Question)
	do(t, s, s.Status().Form.Question.Options[1].Line)
	assert.Contains(t, s.Link(), "retention.ms%3A180d")
	assert.Nil(t, s.Status().Form.Question)
}

func TestAnErrorQuotesAValueAsTyped(t *testing.T) {
	s := builtinLesson(t, "deleted-comes-back")
	assert.ErrorContains(t, s.Do("set outage=(1,5 ч)"), "1,5 ч")
	do(t, s, "seek stop=free")
	assert.ErrorContains(t, s.Do("forecast record=(1,5 ч)"), "1,5 ч")
	s = builtinLesson(t, "sandbox")
	do(t, s, "kill b1", "wait 1s")
	assert.ErrorContains(t, s.Do("again request.timeout.ms=(1,5 ч)"), "1,5 ч")
}

func TestAnswersForYourTopicFitEveryStage(t *testing.T) {
	s := builtinLesson(t, "tombstone-calendar")
	do(t, s, "seek stop=free")
	for _, values := range []string{"", "rate=0", "cleanup.policy=(compact, delete) rate=(5 MB/s)",
		"cleanup.policy=delete retention.bytes=25GiB partitions=12", "segment.jitter.ms=1d",
		"remote.storage.enable=true", "record=10MB segment.bytes=1MiB"} {
		do(t, s, "forecast "+values)
		for _, lang := range []string{"en", "ru"} {
			do(t, s, "lang "+lang)
			for _, size := range []draw.Pt{{X: 1440, Y: 620}, {X: 1366, Y: 350}, {X: 760, Y: 160},
				{X: 390, Y: 340}} {
				s.chrome = Canvas
				f := s.Frame(size.X, size.Y)
				assert.Empty(t, draw.Check(f), "%s %s %v", values, lang, size)
				assert.NotEmpty(t, f.Ops)
			}
		}
	}
}
