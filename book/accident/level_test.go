package accident

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/explain/search"
)

// verdictsWith searches a tiny level whose second promise has the given limit.
func verdictsWith(t *testing.T, limit string) map[string]lesson.Verdict {
	text, err := os.ReadFile("../gameplay/testdata/two-promises.lesson")
	require.NoError(t, err)
	level, err := lesson.Parse("level", []byte(strings.Replace(string(text), "crash<=1", limit, 1)))
	require.NoError(t, err)
	run, err := level.Play("", nil)
	require.NoError(t, err)
	verdicts := map[string]lesson.Verdict{}
	for _, promise := range run.Round().Promises {
		s := Against(run, &promise, search.Options{})
		for !s.Work(1) {
		}
		verdicts[promise.Name], err = s.Verdict()
		require.NoError(t, err)
	}
	return verdicts
}

func TestEachPromiseIsAttackedWithinItsOwnLimits(t *testing.T) {
	verdicts := verdictsWith(t, "crash<=1")
	assert.Contains(t, verdicts["first"].Accident, "crash b1")
	assert.Equal(t, lesson.Verdict{Attacks: 3}, verdicts["both"], "no crash, or one of either")

	verdicts = verdictsWith(t, "crash<=2")
	assert.Subset(t, verdicts["both"].Accident, []string{"crash b1", "crash b2"})
}
