//go:build full

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/parts/timestrip"
)

func isMissed(strip *timestrip.Strip) bool {
	return slices.ContainsFunc(strip.Lanes[len(strip.Lanes)-1].Bars, func(b timestrip.Bar) bool {
		return b.Look == timestrip.Overhang || b.Look == timestrip.Missing
	})
}

// isRace reports whether some values of a handle end better than others.
func isRace(strip *timestrip.Strip) bool {
	return slices.ContainsFunc(strip.Ticks,
		func(tick timestrip.Tick) bool { return tick.Tone != strip.Ticks[0].Tone })
}

// handleClimaxes are the stops at which the values of a handle are judged.
func handleClimaxes(r *player.Run) (stops []lesson.Stop) {
	for i, stop := range r.Stops {
		p, _ := r.SliderAhead(r.StopBeat(i))
		if p != nil && r.Climax(i) == i && r.FormOf(p, i) == subject.Handle {
			stops = append(stops, stop)
		}
	}
	return stops
}

// eachSliderValue shows the climax of every handle, with each of its values in turn.
func eachSliderValue(t *testing.T, s *Session, look func(where string, value int)) {
	for _, l := range sampleLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		for _, stop := range handleClimaxes(s.run()) {
			do(t, s, "lesson "+l.ID, "seek stop="+stop.ID)
			for i := range s.slider().Positions {
				do(t, s, fmt.Sprint("slide ", i))
				look(fmt.Sprint(l.ID, "/", stop.ID, " value ", i), i)
			}
		}
	}
}

func TestEveryValueMovesTheBarAndARaceAgreesWithItsOutcome(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	var before []draw.Op
	eachSliderValue(t, s, func(where string, value int) {
		ops := slices.Clone(s.Frame(390, 460).Ops)
		assert.False(t, value > 0 && slices.Equal(before, ops), "%s repeats a picture", where)
		before = ops
		hitOf(t, s, timestrip.SlideLine)

		strip := stripNow(s)
		tick := strip.Ticks[value]
		assert.Equal(t, value, strip.Nearest(tick.At), where)
		assert.Equal(t, tick.At, strip.Lanes[len(strip.Lanes)-1].Bars[0].To, where)
		if len(s.run().Stops[s.playhead.StopNow()].Picture.Time) > 0 && isRace(strip) {
			require.Greater(t, len(strip.Lanes), 1, "%s has no limit", where)
			harmful := tick.Tone == subject.Bad || tick.Tone == subject.Warn
			assert.Equal(t, harmful, isMissed(strip), where)
			passed := tick.At > strip.Lanes[0].Limit
			assert.Equal(t, tick.Tone == strip.Ticks[len(strip.Ticks)-1].Tone, passed,
				"%s: the outcome must flip at the limit", where)
		}
	})
}

// limitsPassed counts the limits that the slider's bar has gone beyond.
func limitsPassed(strip *timestrip.Strip) (count int) {
	last := len(strip.Lanes) - 1
	for _, lane := range strip.Lanes[:last] {
		if lane.Limit > 0 && strip.Lanes[last].Bars[0].To > lane.Limit {
			count++
		}
	}
	return count
}

func TestBetweenTheTicksAnOutcomeFlipsAtADrawnLimit(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, l := range sampleLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		for _, stop := range handleClimaxes(s.run()) {
			if len(stop.Picture.Time) > 0 {
				t.Run(l.ID+"/"+stop.ID, func(t *testing.T) { checkFlips(t, l.ID, stop.ID) })
			}
		}
	}
}

// checkFlips requires one more limit to be passed just above each threshold than just below it.
func checkFlips(t *testing.T, lesson, stop string) {
	s := builtinLesson(t, lesson)
	do(t, s, "seek stop="+stop)
	for s.Study(1) {
	}
	p, _ := s.stripSlider()
	if p.Range.High == p.Range.Low { // it has no values between its ticks
		require.False(t, isRace(stripNow(s)), "a race needs a unit, to show where it flips")
		return
	}
	passedAt := func(value int64) int {
		do(t, s, "set "+p.Name+"="+p.Range.Unit.Text(value), "seek stop="+stop)
		return limitsPassed(stripNow(s))
	}
	found := s.library.Search(s.run(), p, stop).Found
	require.Equal(t, isRace(stripNow(s)), len(found) > 0)
	require.Len(t, stripNow(s).Slider.Thresholds, len(found), "each is at a limit, and marked")
	for i, threshold := range found {
		margin := max(threshold.Below/200, 1)
		assert.Equal(t, i, passedAt(threshold.Below-margin), "below %v", threshold)
		assert.Equal(t, i+1, passedAt(threshold.Above+margin), "above %v", threshold)
	}
}

func TestStillsLabelTheirIntervals(t *testing.T) {
	labels := func(s *Session) (got []string) {
		for _, lane := range stripNow(s).Lanes {
			got = append(got, strings.Join(strings.Fields(lane.Details[0]), " "))
		}
		return got
	}
	for link, want := range map[string][]string{
		"tiers&at=fetched&set.latency=10s": {"remote.fetch.max.wait.ms = 500 ms", "10 s"},
		"deleted-comes-back&at=deleted":    {"no removal time yet", "2 s so far"},
		"rolling&at=late": {
			"50 min until timestamp, then segment.ms = 30 min", "1 h so far"},
		"in-sync-is-safe&at=caught&set.pause=8s": {
			"until broker.session.timeout.ms = 9 s runs out", "8.2 s"},
		"committed-becomes-aborted&at=leads&set.retain=3h&set.outage=4h30m": {
			"2 h until countdown, then delete.retention.ms = 3 h", "4 h 30 min"},
	} {
		s := open(t, Options{Motion: "none"})
		require.NoError(t, s.OpenLink("#ui=bare&lang=en&lesson="+link))
		assert.Equal(t, want, labels(s), link)
	}
	s := openCutover(t)
	require.NoError(t, s.OpenLink("#ui=bare&at=end"))
	assert.Equal(t, []string{"47 s", "12 s", "5.1 s"}, labels(s))
}

func TestASliderOverASteadyChangeHasNoThreshold(t *testing.T) {
	for lesson, stop := range map[string]string{"retention": "dropped", "codecs": "packed",
		"offsets-mm2": "price"} {
		s := builtinLesson(t, lesson)
		do(t, s, "seek stop="+stop)
		for s.Study(1) {
		}
		assert.Empty(t, stripNow(s).Slider.Thresholds, lesson)
	}
}

func TestAWaitIsDrawnOnlyAgainstALimit(t *testing.T) {
	const text = "lesson id=idle screen=stage\nen: Idle\n\ncluster\ntopic a\nproducer app\n" +
		"produce app a\n\nsay at=first\nen: A\n\nwait 1h\n\nsay at=later %s\nen: B\n"
	for time, drawn := range map[string]bool{"": false, "time=wait": false,
		"time=(wait, roll)": true} {
		s, err := New(Options{Texts: assets.Texts, Lang: "en", Motion: "none",
			Lessons: []Source{{Name: "idle", Text: fmt.Sprintf(text, time)}}})
		require.NoError(t, err)
		do(t, s, "seek stop=later")
		assert.Equal(t, drawn, stripNow(s) != nil, time)
	}
}

func TestTheOutageGrowsPastTheDeleteHorizon(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "full"})
	do(t, s, "lesson deleted-comes-back", "seek stop=first-pass")
	require.NoError(t, s.Do("next"))
	var ends []float32
	for ; !s.Idle(); s.Tick(5e7) {
		if s.run().StopAhead(s.playhead.Beat) != s.run().FindStop("forgotten") {
			continue
		}
		strip := stripNow(s)
		end := strip.Lanes[1].Bars[0].To
		assert.Equal(t, end > strip.Lanes[0].Limit, isMissed(strip))
		ends = append(ends, end)
	}
	assert.True(t, slices.IsSorted(ends))
	assert.Greater(t, len(slices.Compact(ends)), 10)
}

func TestATombstoneThatCoordinationHoldsHasNoLimit(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson deleted-comes-back", "variant coordinated", "seek stop=forgotten")
	assert.Zero(t, stripNow(s).Lanes[0].Limit)
	assert.False(t, isMissed(stripNow(s)))
}

func TestAFigureTellsWhereItsHandleIs(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	require.NoError(t, s.OpenLink("#lesson=deleted-comes-back&ui=bare&at=back&control=outage"))
	s.Frame(720, s.FigureHeight(720))
	first := s.Status().Figure.Control.Handle
	require.Len(t, first.Places, 6)
	assert.True(t, slices.IsSorted(first.Places))

	do(t, s, "set outage=6h", "seek stop=hole")
	s.Frame(720, s.FigureHeight(720))
	assert.Equal(t, first, s.Status().Figure.Control.Handle, "one overlay serves all recordings")
}

func stripNow(s *Session) *timestrip.Strip {
	return s.strip(s.input(s.run(), s.playhead.Beat, shot{}))
}
