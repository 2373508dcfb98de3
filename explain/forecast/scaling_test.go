//go:build full

package forecast

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// everyRecord is a resolution at which nothing is scaled.
var everyRecord = resolution{records: endless, segments: endless, keys: endless}

// smallTopic writes one record a second, and keeps a few thousand at most.
func smallTopic(t *testing.T, random *rand.Rand, policy Policy) Topic {
	between := func(low, high int64) int64 { // prefers small values
		n := random.Int64N(high - low)
		return low + n*n/(high-low)
	}
	longest := int64(5000 * second) // which is also the bytes written in that time
	if policy != Delete {
		longest = 700 * second
	}
	text := "rate:1kB/s,cleanup.policy:" + PolicyBits.linkText(int64(policy))
	add := func(name string, n int64) { text += fmt.Sprint(",", name, ":", n) }
	sometimes := func(name string, n int64) {
		if random.IntN(3) == 0 {
			add(name, n)
		}
	}
	add(SegmentMs, between(5*second, longest))
	add(SegmentBytes, between(5000, longest))
	add(RetentionMs, between(10*second, 2*longest))
	sometimes(RetentionBytes, between(10_000, longest))
	add(RetentionCheck, between(second, 5*minute))
	add(CleanerBackoff, between(second, 15*second))
	add(DeleteRetention, between(second, longest))
	add(LiveData, between(5, 350)*1000)
	sometimes(MinLag, between(second, 100*second))
	sometimes(MaxLag, between(100*second, longest))
	topic, err := Parse(fmt.Sprint(text, ",", DirtyRatio, ":", between(10, 70), "%"))
	require.NoError(t, err)
	return topic
}

// A cleaner's pass can fall on either side of a threshold. So a few compacted topics may miss
// their tolerance, by at most the wait for one pass.
func TestScaledAnswersEqualUnscaledOnes(t *testing.T) {
	const topics, outliersMax = 200, 10
	random := rand.New(rand.NewPCG(1, 2))
	outliers, coarsened := 0, 0
	for done := 0; done < topics; {
		topic := smallTopic(t, random, always[done%len(always)])
		scaled := topic.simulate("given", topic.resolution())
		if scaled.scale == 1 {
			continue
		}
		done++
		if scaled.coarsened {
			coarsened++
		}
		if !withinTolerance(t, topic, scaled) {
			outliers++
		}
	}
	t.Logf("%d topics, %d coarsened, %d beyond their tolerance", topics, coarsened, outliers)
	require.LessOrEqual(t, outliers, outliersMax)
	require.Greater(t, coarsened, topics/10)
}

func withinTolerance(t *testing.T, topic Topic, scaled simulation) bool {
	full := topic.simulate("given", everyRecord)
	require.EqualValues(t, 1, full.scale)
	value := full.answers[ValueGone]
	within := true
	for kind, want := range full.answers {
		got := scaled.answers[kind]
		onePass := value.Max // 0 without compaction
		if want.Unit == Bytes {
			onePass = topic.bytesIn(onePass)
		}
		off := max(got.Min-want.Min, want.Min-got.Min, got.Max-want.Max, want.Max-got.Max)
		assert.Equal(t, want.Never, got.Never, "%s of %s", want.Kind, topic)
		assert.LessOrEqual(t, off, got.Tolerance+onePass, "%s of %s", want.Kind, topic)
		within = within && off <= got.Tolerance
	}
	return within
}
