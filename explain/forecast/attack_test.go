package forecast

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// attackedValues are few and round, so that timers are often equal.
var attackedValues = []struct{ name, values string }{
	{RetentionMs, "-1 0 7s 20s 20s 60s 150s"},
	{RetentionBytes, "-1 -1 -1 -1 -1 0 3000 10000"},
	{SegmentMs, "-1 1s 7s 20s 20s 60s"},
	{SegmentBytes, "1000 4000 16000"},
	{DeleteRetention, "-1 0 7s 20s 20s 60s"},
	{DirtyRatio, "0 0.1 0.5 0.5 0.9 1"},
	{MinLag, "0 0 0 7s 20s"},
	{MaxLag, "-1 -1 20s 60s"},
	{RetentionCheck, "100 1s 7s 30s"},
	{CleanerBackoff, "100 1s 7s 15s"},
	{CleanerEnable, "true true true true true true true true true false"},
	{SegmentJitter, "0 0 0 5s"},
	{IndexBytes, "10MiB 10MiB 48"},
	{IndexInterval, "4096 100"},
}

func attackRandomTopic(t require.TestingT, random *rand.Rand, policy Policy) *attacker {
	topic := Topic{}.with(CleanupPolicy, int64(policy))
	for _, field := range attackedValues {
		values := strings.Fields(field.values)
		require.NoError(t, topic.Set(field.name, values[random.IntN(len(values))]))
	}
	a := newAttacker(t, topic, random)
	a.play()
	return a
}

// broken lists the bounds that the attack has broken, after tightening each by some percent.
func (a *attacker) broken(percent int64) (bounds []string) {
	kinds := []Kind{RecordAge, PartitionSize, ConsumerAway}
	if a.topic.compacts() {
		kinds = append(kinds, ValueGone, TombstoneGone, BrokerAway)
	}
	checkMost := func(kind Kind, most int64) {
		if a.most[kind] > most-most/100*percent {
			bounds = append(bounds, "most "+string(kind))
		}
	}
	for _, kind := range kinds {
		answer := a.topic.answer(kind, nil)
		least, seen := a.least[answer.Kind]
		if seen && (answer.Forever || least < answer.Min+answer.Min/100*percent) {
			bounds = append(bounds, "least "+string(answer.Kind))
		}
		if !answer.Never && !answer.Withheld {
			checkMost(answer.Kind, answer.Max)
		}
	}
	if value := a.topic.answer(ValueGone, nil); !value.Forever && !value.Withheld {
		checkMost(valueBeyondPause, a.topic.lagDeadline())
	}
	return bounds
}

// Each of the 100 cases attacks one topic of each policy.
func TestNoWorkloadBreaksAGuarantee(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seed := rapid.Uint64().Draw(t, "seed")
		random := rand.New(rand.NewPCG(seed, rapid.Uint64().Draw(t, "stream")))
		for _, policy := range always {
			a := attackRandomTopic(t, random, policy)
			require.Empty(t, a.broken(0), "%s\nleast %v\nmost %v", a.topic, a.least, a.most)
		}
	})
}

func TestTheAttackBreaksEveryTightenedGuarantee(t *testing.T) {
	const topics, percent = 120, 3
	random := rand.New(rand.NewPCG(1, 2))
	broken := map[string]int{}
	for i := range topics {
		for _, bound := range attackRandomTopic(t, random, always[i%len(always)]).broken(percent) {
			broken[bound]++
		}
	}
	t.Log(broken)
	for _, bound := range []string{"least record-age", "most record-age", "most partition-size",
		"most value-gone", "most value-beyond-pause", "least tombstone-gone", "least consumer-away",
		"least broker-away"} {
		assert.Positive(t, broken[bound], bound)
	}
}
