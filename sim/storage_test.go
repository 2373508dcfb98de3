package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/sim/check"
)

// TestReplicationStories plays the stories of replicas, leaders and the controller: each of them is
// something that once went wrong, here or in Kafka.
func TestReplicationStories(t *testing.T) {
	tell(t, "testdata/replication/*.txt", func(t *testing.T, r *lesson.Run) {
		for _, v := range check.All(r.Timeline.World(r.Timeline.Len())) {
			require.Equal(t, check.SameTable, v.Name, "what Kafka promises holds")
		}
		for n := 1; n <= r.Timeline.Len(); n++ {
			require.Empty(t, r.Timeline.Step(n).Broken, "step %d", n)
		}
	})
}

// TestStorageStories plays the stories of logs, retention, cleaning and restarts. To accept a new
// output run it with -args -rewrite.
func TestStorageStories(t *testing.T) {
	tell(t, "testdata/storage/*.txt", func(t *testing.T, r *lesson.Run) {
		require.Empty(t, check.All(r.Timeline.World(r.Timeline.Len())))
	})
}
