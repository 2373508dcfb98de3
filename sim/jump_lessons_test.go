package sim_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/mirror"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/suite"
)

func TestJumpIsCheapAtTheEndOfEveryLesson(t *testing.T) {
	files, err := filepath.Glob("../assets/lessons/*.lesson")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	if !suite.Full {
		files = files[:3]
	}
	for _, file := range files {
		timeline := play(t, file)[0].Timeline
		end := timeline.World(timeline.Len())
		var broken []string // on purpose, by a lesson that ends with a mirror's rule switched off
		for n := 1; n <= timeline.Len() && lacksFencing(end); n++ {
			for _, violation := range timeline.Step(n).Broken {
				broken = append(broken, violation.Name)
			}
		}
		for _, fault := range []string{"wait 1ms", "kill b1", "suspend b2", "cut b1 ctl",
			"cut b1 b2", "cut b1 2b1", "kill 2b1", "cut 2b1 2ctl", "store fails"} {
			r := &sim.Run{W: end.Clone()}
			if give(r, fault) != nil {
				continue // the lesson has no such node
			}
			t.Run(filepath.Base(file)+"/"+fault,
				func(t *testing.T) {
					requireCheapJump(t, r, broken...)
					endureWith(t, r, broken, "jump 365d")
				})
		}
	}
}

func lacksFencing(w *world.World) bool {
	return !w.Clusters[len(w.Clusters)-1].Config.Mirror.Without.Hold(mirror.Fencing)
}
