package forecast

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

// extremeTopic has values from the whole range of each field, and often its ends.
func extremeTopic(t *testing.T, random *rand.Rand) Topic {
	var topic Topic
	for _, f := range fields {
		if f.Rare && random.IntN(10) > 0 || f.Name == Rate && random.IntN(4) == 0 {
			continue
		}
		n := max(f.Min, (f.Min+random.Int64N(f.Max-f.Min+1))>>random.IntN(44))
		n = []int64{f.Min, f.Max, f.Default, f.Default, f.Default, n, n, n}[random.IntN(8)]
		if f.Unit == PolicyBits {
			n = int64(always[random.IntN(len(always))])
		}
		if f.Optional && random.IntN(6) == 0 {
			n = Unlimited
		}
		require.NoError(t, topic.Set(f.Name, f.Unit.linkText(n)))
		require.Equal(t, n, topic.Value(f.Name), f.Name)
	}
	return topic
}

func TestAnyTopicSurvivesItsLinkAndItsWords(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for range 300 {
		topic := extremeTopic(t, random)
		require.Regexp(t, `^[\w.,:/-]*$`, topic.String())
		linked, err := Parse(topic.String())
		require.NoError(t, err)
		require.Equal(t, topic, linked)
		for _, lang := range []amount.Lang{amount.EN, amount.RU} {
			var retyped Topic
			for _, f := range fields {
				require.NoError(t, retyped.Set(f.Name, topic.Words(f.Name, lang)))
			}
			require.Equal(t, topic, retyped)
		}
	}
}

func checkAnswer(t *testing.T, topic Topic, a Answer) {
	about := string(a.Kind) + " of " + topic.String()
	require.True(t, 0 <= a.Min && (a.Never || a.Min <= a.Max) && a.Max < endless, about)
	require.True(t, fields[fieldIndex(a.Setting)].Matters(topic.Policy()), about)
	for _, lang := range []amount.Lang{amount.EN, amount.RU} {
		require.Contains(t, a.Why.In(lang), a.Setting, about)
		require.NotEmpty(t, a.Value.In(lang), about)
		require.NotRegexp(t, `[\[{]`, a.Value.In(lang)+a.Why.In(lang), about)
	}
}

func checkTypical(t *testing.T, topic Topic, guaranteed, a Answer) {
	about := string(a.Kind) + " of " + topic.String()
	if a.Unit == Milliseconds {
		require.True(t, a.Never || a.Min >= guaranteed.Min, about)
		require.True(t, guaranteed.Never || !a.Never && a.Max <= guaranteed.Max, about)
	}
	switch {
	case a.Kind == RecordAge && !topic.compacts():
		require.Equal(t, topic.retentionSpan() >= endless, a.Never, about)
	case a.Kind == TombstoneGone && !topic.idle() && topic.Value(DirtyRatio) < million &&
		topic.horizonGuarantee().least < endless:
		require.False(t, a.Never, about)
	}
}

func TestTopicsThatCannotBeForecast(t *testing.T) {
	for _, c := range []struct{ topic, want string }{
		{"record:2MB,segment.bytes:1MiB", "Kafka would reject every write"},
		{"rate:1kB/day,retention.ms:-1,retention.bytes:1TB", "1000 years"},
		{"rate:10GB/s,retention.ms:365d", "100 PB"},
		{compacted + "min.compaction.lag.ms:2h,max.compaction.lag.ms:1h", "Kafka rejects"},
	} {
		topic, err := Parse(c.topic)
		require.NoError(t, err)
		_, err = topic.Forecast()
		require.ErrorContains(t, err, c.want)
	}
}
