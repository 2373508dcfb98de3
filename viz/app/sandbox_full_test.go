//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/mirror"
	"highwater/viz/cluster"
)

func TestFailbackByMenusFromEveryPreset(t *testing.T) {
	for _, v := range operate(t, "pause").playhead.Run.Lesson.Variants {
		t.Run(v.ID, func(t *testing.T) {
			s := operate(t, "variant "+v.ID)
			if len(s.playhead.World().Clusters) == 1 {
				perform(t, s, "add mirror; wait 20s")
			}
			choose(t, s, "cluster:2", "mirror-stop")
			choose(t, s, "app", "move-2")
			perform(t, s, "wait 20s")
			choose(t, s, "cluster:2", "a-to-b", "mirror-back")
			perform(t, s, "wait 30s")
			topic := cluster.FirstTopic(s.playhead.World())
			back := cluster.MirrorIn(s.playhead.World(), 0, topic, 0)
			require.Equal(t, mirror.Mirroring, back.Copy.State)

			choose(t, s, "cluster:1", "mirror-stop")
			perform(t, s, "wait 20s")
			choose(t, s, "app", "move-1")
			before := cluster.Log(s.playhead.World(), 1, topic, 0).HW
			perform(t, s, "wait 20s")
			assert.Greater(t, cluster.Log(s.playhead.World(), 1, topic, 0).HW, before)
		})
	}
}
