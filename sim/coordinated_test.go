package sim_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/sim"
	"highwater/sim/check"
)

// diverged are the invariants that a look at replicas finds broken when they have parted.
var diverged = []string{check.SameTable, check.SameLSO}

// TestCoordinatedStories plays the stories of replicas that agree on what their cleaners may
// remove. To accept a new output run it with -args -rewrite.
func TestCoordinatedStories(t *testing.T) {
	tell(t, "testdata/coordinated/*.txt", func(t *testing.T, r *lesson.Run) {
		for n := 1; n <= r.Timeline.Len(); n++ {
			require.Empty(t, r.Timeline.Step(n).Broken, "step %d", n)
		}
		for _, v := range check.All(r.Timeline.World(r.Timeline.Len())) {
			require.Contains(t, diverged, v.Name)
		}
	})
}

// divergences are the lessons in which a replica misses what the others have cleaned away, and the
// table that its readers get is another one.
var divergences = []string{"deleted-comes-back", "aborted-becomes-committed",
	"committed-becomes-aborted", "stuck-lso"}

// TestCoordinationPreventsTheDivergences plays the lessons of compaction's divergences on a cluster
// whose replicas agree on what may go: none of them comes about. Without asking the limits all do.
func TestCoordinationPreventsTheDivergences(t *testing.T) {
	for _, name := range divergences {
		for compaction, diverges := range map[string]bool{"coordinated": false, "proposed": false,
			"coordinated without=(uses-limits)": true} {
			t.Run(name+" "+compaction, func(t *testing.T) {
				src, err := os.ReadFile(filepath.Join("../assets/lessons", name+".lesson"))
				require.NoError(t, err)
				text := strings.Replace(string(src), "compaction=$mode",
					"compaction="+compaction, 1)
				require.NotEqual(t, string(src), text)
				text, _, _ = strings.Cut(text, "\nabort-transaction") // the cure of one of them
				l, err := lesson.Parse(name, []byte(text))
				require.NoError(t, err)
				r, err := l.Play("", nil)
				require.NoError(t, err)
				found := false
				for n := 1; n <= r.Timeline.Len(); n++ {
					for _, v := range check.All(r.Timeline.World(n)) {
						found = true
						require.Contains(t, diverged, v.Name, "step %d", n)
					}
				}
				require.Equal(t, diverges, found)
			})
		}
	}
}

// TestAMonthOfAgreementIsShort: what leader and replicas would repeat to each other is not played,
// also while one of them cannot be reached, and however short delete.retention.ms is.
func TestAMonthOfAgreementIsShort(t *testing.T) {
	for _, away := range []string{"offsets t", "stop b3", "kill b1", "suspend b3", "cut b1 b3"} {
		month := func(profile string) (steps int, work int64) {
			r := sim.NewRun()
			require.NoError(t, give(r, "cluster brokers=3 compaction="+profile,
				"topic t replicas=3 min.insync.replicas=1 cleanup.policy=compact segment.ms=1000 "+
					"delete.retention.ms=1000 min.cleanable.dirty.ratio=0",
				"producer p linger.ms=0", "produce p t records=(a=1, a, b) every=1m", away))
			before, worked := r.Steps, r.Work
			require.NoError(t, give(r, "wait 30d"))
			for more := true; more; {
				_, more = sim.Next(r)
			}
			return r.Steps - before, r.Work - worked
		}
		alone, aloneWork := month("kafka")
		steps, work := month("coordinated")
		t.Logf("%s: %d steps, %d with limits; work %d, %d", away, alone, steps, aloneWork, work)
		require.Less(t, steps, alone+20, away)
		require.Less(t, work, aloneWork+aloneWork/2+1000, away)
	}
}

func TestShorterDeleteRetentionRestartsTheCollectionTimer(t *testing.T) {
	r := sim.NewRun()
	mustRun(t, r, "cluster brokers=3 compaction=coordinated",
		"topic t replicas=3 cleanup.policy=compact segment.ms=1000 "+
			"delete.retention.ms=2592000000 min.cleanable.dirty.ratio=0",
		"alter t delete.retention.ms=60000", "producer p linger.ms=0",
		"produce p t records=(a=1, a, b=1) every=2s", "wait 1m")
	require.Positive(t, int64(r.W.Broker(1).Replica(0, 0).Coordinator.MTRO))
}
