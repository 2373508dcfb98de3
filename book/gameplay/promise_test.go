package gameplay

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

func twoPromises(t *testing.T) *lesson.Run {
	text, err := os.ReadFile("testdata/two-promises.lesson")
	require.NoError(t, err)
	level, err := lesson.Parse("two-promises", text)
	require.NoError(t, err)
	run, err := level.Play("", nil)
	require.NoError(t, err)
	return run
}

func TestOnlyItsOwnHarmBreaksAPromise(t *testing.T) {
	run := twoPromises(t)
	for items, want := range map[string][]string{
		"1s, crash b2, 3s":               nil,
		"1s, crash b1, 3s":               {"first"},
		"1s, crash b1, 5s, crash b2, 3s": {"first", "both"},
	} {
		script, _ := scriptOf(t, items)
		var broken []string
		for _, promise := range run.Round().Promises {
			course := NewCourse(&run.Stops[0], run.Timeline, Tick)
			course.Follow(script)
			breach, err := course.AwaitBreach(&promise)
			require.NoError(t, err)
			_, err = CauseOf(run, &promise, strings.Split(items, ", "), "en")
			if breach == nil {
				assert.ErrorIs(t, err, ErrNoAccident, items)
				continue
			}
			assert.NoError(t, err, items)
			assert.Equal(t, promise.Row, breach.Row, items)
			broken = append(broken, promise.Name)
		}
		assert.Equal(t, want, broken, items)
	}
}
