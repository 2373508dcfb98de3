package app

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPressesBecomeReadableLines(t *testing.T) {
	s := operate(t, "variant challenge-loss; wait 3s; wait 4s; kill b1; wait 2m")
	do(t, s, "lines")
	assert.Regexp(t, `(?s)^# [^\n]+\ncluster brokers=3 .*\nclock 7s\nkill b1\nclock 2m$`,
		s.Status().History.Text)
	assert.NotContains(t, s.Status().History.Text, "brief")
}

func TestTheLinesOfSeededPressesLeadToTheSameWorld(t *testing.T) {
	const games, presses = 6, 8
	for seed := range uint64(games) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			u := randomUser{t, operate(t, "pause"), rand.New(rand.NewPCG(seed, 0))}
			for range presses {
				_ = u.s.Do(u.pickAction()) // a refused press makes no line
				u.s.noteClock(u.s.playhead.StepBy(u.rand.IntN(20)))
			}
			u.s.playhead.Settle()
			want := u.s.playhead.World().Hash()
			do(t, u.s, "lines")

			copied := open(t, Options{})
			require.NoError(t, copied.OpenLesson(Source{Text: u.s.Status().History.Text}))
			assert.Equal(t, want, copied.run().World(copied.Timeline().Len()).Hash())
		})
	}
}

func TestOpeningTheSandboxAsLinesKeepsItsUndo(t *testing.T) {
	s, start := inChallenge(t)
	do(t, s, "do kill b2", "pause", "lines")
	require.NotNil(t, s.run().Written)
	require.NotEmpty(t, s.Status().Goals)
	do(t, s, "undo", "undo")
	assert.Equal(t, start, linesOf(s))
}
