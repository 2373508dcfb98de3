//go:build full

package layout

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/text/i18n"
)

// An unconditional "survives" is true of the whole cluster, whatever happened to the output. The
// one exception is a topic other than __consumer_offsets that left no trace in the output of
// kafka-topics, which states no total. Then the verdict counts fewer topics than the cluster has.
func TestSurvivesNeedsEvidence(t *testing.T) {
	random, say := rand.New(rand.NewPCG(*evidenceSeed, 0)), speaker(t, i18n.EN)
	simulated, counts := map[kind]Outcome{}, map[string]int{}
	for range 10_000 {
		c := generateCluster(random)
		text, fromKcat := paste(random, c)
		minISR := UnknownMinISR
		if fromKcat {
			minISR = random.IntN(3)
		}
		table := judgeText(t, text, minISR, simulated, say)
		if table == nil {
			counts["refused"]++
			continue
		}
		counts[string(table.Judgement)]++
		if table.Judgement == Conditional && !c.survives(true) {
			counts["conditional, and not safe"]++
		}
		if table.Judgement != Survives {
			continue
		}
		if !strings.Contains(table.Verdict, "(4 topics)") {
			counts["survives, of fewer topics"]++
			c.topics = slices.DeleteFunc(c.topics, func(t *wholeTopic) bool {
				return t.name != "__consumer_offsets" &&
					!strings.Contains(text, "Topic: "+t.name+"\tPartition:")
			})
		}
		require.True(t, c.survives(strings.Contains(table.Verdict, "or zone")), "%s\n%s",
			table.Verdict, text)
	}
	t.Log(counts)
	require.Greater(t, counts["survives"], 50)
	require.Greater(t, counts["conditional, and not safe"], 50)
}
