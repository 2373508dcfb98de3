package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

// TestMirroringStories plays clusters that copy from each other. Kafka 4.2 has no such feature: the
// numbers come from the scenarios of KIP-1279, computed by hand or with a model of its rules. Only
// where one of the rules is taken away may a step break an invariant.
func TestMirroringStories(t *testing.T) {
	tell(t, "testdata/mirroring/*.txt", func(t *testing.T, r *lesson.Run) {
		complete := true
		for _, c := range r.Timeline.World(r.Timeline.Len()).Clusters {
			complete = complete && c.Config.Mirror.Without == 0
		}
		for n := 1; n <= r.Timeline.Len() && complete; n++ {
			require.Empty(t, r.Timeline.Step(n).Broken, "step %d", n)
		}
		last := r.Lesson.Blocks[len(r.Lesson.Blocks)-1]
		require.Equal(t, "check", last.Verb, "a story says in the end whether all holds")
	})
}
