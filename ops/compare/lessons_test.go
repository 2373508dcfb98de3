package compare_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/ops/compare"
)

// TestLessonsOfDivergence: at the stop where a lesson's replicas differ, the difference has the
// name of the lesson. In the variant in which the replicas agree on what may go, none ever differs.
func TestLessonsOfDivergence(t *testing.T) {
	for name, x := range map[string]struct {
		stop string
		want compare.Kind
		key  string
	}{
		"deleted-comes-back":        {"back", compare.DeletedComesBack, "alice"},
		"aborted-becomes-committed": {"leads", compare.AbortedBecomesCommitted, "alice"},
		"committed-becomes-aborted": {"leads", compare.CommittedBecomesAborted, "alice"},
		"stuck-lso":                 {"still", compare.StuckLSO, ""},
	} {
		src, err := os.ReadFile(filepath.Join("../../assets/lessons", name+".lesson"))
		require.NoError(t, err)
		l, err := lesson.Parse(name, src)
		require.NoError(t, err)
		r, err := l.Play("", nil)
		require.NoError(t, err)
		seen := false
		for _, s := range r.Stops {
			if s.ID != x.stop {
				continue
			}
			seen = true
			got := replicas(r, s.Step)
			require.NotEmpty(t, got.Found, name)
			require.Equal(t, x.want, got.Found[0].Kind, "%s: %v", name, got.Lines())
			require.Equal(t, 1, got.Found[0].Replica, "it is b3 that was away")
			require.Equal(t, x.key, string(got.Found[0].Key))
		}
		require.True(t, seen, name)

		agreed, err := l.Play("coordinated", nil)
		require.NoError(t, err)
		for _, s := range agreed.Stops {
			if got := replicas(agreed, s.Step); len(got.Sides[0].Name) > 0 {
				require.Empty(t, got.Found, "%s at %s: %v", name, s.ID, got.Lines())
			}
		}
	}
}

// replicas compares what b1 and b3 hold of the first topic after a step.
func replicas(r *lesson.Run, step int) *compare.Report {
	w := r.Timeline.World(step)
	var sides [2]compare.Replica
	for i, id := range []int{0, 2} {
		if len(w.Brokers()) <= id {
			return &compare.Report{}
		}
		b := w.Brokers()[id]
		for j := range b.Replicas {
			if w.Topics()[b.Replicas[j].Topic].Name == "accounts" {
				sides[i] = replica(b.ID.String(), b.Replicas[j].Log)
			}
		}
	}
	return compare.Replicas(sides[0], sides[1], compare.Options{})
}
