package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/sim/check"
)

// TestMirrorMakerStories plays MirrorMaker 2 between two clusters, with the numbers of recorded
// runs.
func TestMirrorMakerStories(t *testing.T) {
	tell(t, "testdata/mirrormaker/*.txt", func(t *testing.T, r *lesson.Run) {
		require.Empty(t, check.All(r.Timeline.World(r.Timeline.Len())))
	})
}
