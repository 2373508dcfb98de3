//go:build full

package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// TestPlayPausesAtEveryStop: whatever the rate of pictures, at whatever speed and however uneven,
// playing rests at each stop of a lesson, one after the other.
func TestPlayPausesAtEveryStop(t *testing.T) {
	s := open(t, Options{})
	rapid.Check(t, func(rt *rapid.T) {
		l := rapid.SampledFrom(allLessons(t, s)).Draw(rt, "lesson")
		require.NoError(rt, s.Do("lesson "+l.ID))
		require.NoError(rt, s.Do("begin"))
		speed := rapid.SampledFrom([]string{"1/2", "1", "4"}).Draw(rt, "speed")
		require.NoError(rt, s.Do("speed "+speed))
		rate := rapid.SampledFrom([]float64{10, 24, 30, 60, 75, 120, 144}).Draw(rt, "rate")
		jitter := rapid.SampledFrom([]float64{0, 0.03, 0.3}).Draw(rt, "jitter")
		uneven := rapid.SliceOfN(rapid.Float64Range(-1, 1), 16, 16).Draw(rt, "uneven")
		for i := s.run().StopAt(0) + 1; i < len(s.run().Stops); i++ {
			if s.run().Aside(i) {
				continue
			}
			require.NoError(rt, s.Do("play"))
			for n := 0; !s.Idle(); n++ {
				frame := (1 + jitter*uneven[n%len(uneven)]) / rate
				s.Tick(time.Duration(frame * float64(time.Second)))
			}
			require.Equal(rt, s.run().Stops[i].ID, s.Status().Stop)
			require.Equal(rt, s.run().StopBeat(i), s.playhead.Beat)
		}
	})
}

// TestTheLessonGoesOn: at the last stop every lesson but the sandbox offers the next lesson of its
// chapter, or the chapter's end page.
func TestTheLessonGoesOn(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	for _, l := range allLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		st := s.Status()
		assert.Equal(t, len(st.Stops) == 1, st.AtEnd, l.ID)
		require.Equal(t, s.run().Live(), st.Route == nil, l.ID)
		do(t, s, "seek stop="+st.Stops[len(st.Stops)-1].ID)
		assert.True(t, s.Status().AtEnd, l.ID)
		switch {
		case st.Route == nil:
			assert.Nil(t, st.After)
		case st.Route.Next.Lesson == "":
			assert.Equal(t, "panel review", s.panelOf().Next.Line, l.ID)
		default:
			assert.Equal(t, st.Route.Next.Lesson, st.After.ID)
			assert.Equal(t, st.After.Line, s.panelOf().Next.Line)
		}
	}
}
