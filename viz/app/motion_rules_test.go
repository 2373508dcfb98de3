//go:build full

package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app/player"
	"highwater/viz/draw"
)

func TestNextDuringATransitionFinishesIt(t *testing.T) {
	s := open(t, Options{Motion: "full"})
	do(t, s, "lesson deleted-comes-back")
	require.NoError(t, s.Do("next"))
	s.Tick(5e7)
	require.NoError(t, s.Do("next"))
	assert.True(t, s.Idle())
	assert.Equal(t, "deleted", s.Status().Stop)

	require.NoError(t, s.Do("next"))
	do(t, s, "next")
	assert.Equal(t, "forgotten", s.Status().Stop, "a script's commands have no time between them")
}

func TestATransitionStartsFromThePictureOfItsStop(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "full"})
	for _, l := range sampleLessons(t, s) {
		do(t, s, "lesson "+l.ID)
		for i := range len(s.run().Stops) - 1 {
			s.rest(s.run().StopBeat(i))
			atRest := slices.Clone(s.Frame(760, 460).Ops)
			s.rest(s.run().StopBeat(i) + 2*player.Reached)
			moving := s.Frame(760, 460).Ops
			for _, op := range atRest {
				stays := slices.ContainsFunc(moving, func(o draw.Op) bool {
					return o.Text == op.Text && o.Kind == op.Kind && op.Box().Holds(o.Box(), 1)
				})
				require.True(t, stays, "%s/%s: %+v", l.ID, s.run().Stops[i].ID, op)
			}
		}
	}
}

// textsOnTheWay passes on the texts of each frame of the transition to a stop.
func textsOnTheWay(t *testing.T, lesson, stop string, look func(*Session, string)) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Motion: "full"})
	do(t, s, "lesson "+lesson)
	r := s.run()
	i := r.FindStop(stop)
	for beat := r.StopBeat(i - 1); beat < r.StopBeat(i); beat += 0.03 {
		s.rest(beat)
		look(s, stageText(s, draw.P(760, 460)))
	}
}

func TestADeleteIsMissedOnlyByTheFetchThatPassesIt(t *testing.T) {
	var missed bool
	textsOnTheWay(t, "deleted-comes-back", "hole", func(s *Session, text string) {
		missed = strings.Contains(text, "missed")
		if missed {
			follower := s.run().World(s.playhead.Shown()).Brokers()[2]
			assert.Greater(t, follower.Replicas[0].Log.EndOffset, int64(2))
		}
	})
	assert.True(t, missed)
}

func TestABatchThatRollsASegmentStaysInView(t *testing.T) {
	textsOnTheWay(t, "segments", "roll", func(_ *Session, text string) {
		assert.Contains(t, text, "5070")
		assert.Equal(t, 1, strings.Count(text, "|active"), text)
	})
}
