package view_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/tests/support/viewtest"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// TestWritersOfACopy: up to where a copy was stopped the source has written its records, on the
// leader and on the followers, and behind it the cluster that made the copy.
func TestWritersOfACopy(t *testing.T) {
	list, err := viewtest.Tapes("mirroring/first-mirror")
	require.NoError(t, err)
	run := list[0].Run
	m := view.NewMirrors(run)
	end := int64(-1)
	for _, n := range m.Notes {
		if n.Kind == event.MirrorEnds {
			end = n.B
		}
	}
	require.Positive(t, end)
	w := run.World(run.Len())
	topic, ok := cluster.TopicNamed(w, "orders")
	require.True(t, ok)
	for _, id := range []api.NodeID{api.Broker(1, 1), api.Broker(1, 2), api.Broker(1, 3)} {
		l := cluster.Log(w, id, topic, 0)
		require.Greater(t, l.EndOffset, end)
		for o := range l.EndOffset {
			want := 0
			if o >= end {
				want = 1
			}
			require.Equal(t, want, m.Writer(id, topic, 0, o, run.Len()), "%s offset %d", id, o)
		}
	}
}
