package levels

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/tests/support/released"
)

// Saved progress and #shop= name no version, and list their values in the order of the dials.
func TestReleasedRoundsKeepTheirDialsPromisesAndWinners(t *testing.T) {
	type row struct {
		Lesson, Round         string
		Dials, Promises, Hold []string
	}
	for _, want := range released.Read[row](t, "levels.json", released.Dir7b9989c3) {
		run, err := builtIn(t, want.Lesson+".lesson").Play(want.Round, nil)
		require.NoError(t, err)
		round, got := run.Round(), row{Lesson: want.Lesson, Round: want.Round, Hold: []string{}}
		for _, dial := range round.Dials {
			got.Dials = append(got.Dials, dial.Name)
		}
		for _, promise := range round.Promises {
			got.Promises = append(got.Promises, promise.Name)
		}
		for _, design := range round.Designs() {
			if round.Holds(design) {
				got.Hold = append(got.Hold, strings.Join(design, "_"))
			}
		}
		assert.Equal(t, want, got)
	}
}

func TestReleasedVerdictsOfAnAuthorStillCount(t *testing.T) {
	text, err := os.ReadFile(released.Dir7b9989c3 + "/lessons/one-crash.lesson")
	require.NoError(t, err)
	level, err := lesson.Load("one-crash.lesson", text)
	require.NoError(t, err)
	run, err := level.Play("", nil)
	require.NoError(t, err)
	round, promise := run.Round(), &run.Round().Promises[0]
	require.True(t, round.Holds(lesson.Design{"1"}), "the checksum of the rules has changed")
	_, err = gameplay.CauseOf(run, promise, round.Verdict(round.Design, promise).Accident, "en")
	assert.NoError(t, err)
}
