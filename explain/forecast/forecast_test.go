package forecast

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const compacted = "cleanup.policy:compact,"

var scenarios = []struct {
	name, topic    string
	kind           Kind
	value, setting string
}{
	{"a trickle outlives retention by a segment", "retention.ms:4d",
		RecordAge, "4 d to 11 d", SegmentMs},
	{"an idle active segment expires", "rate:0,retention.ms:10min",
		RecordAge, "10 min to 15 min", RetentionCheck},
	{"a busy active segment never expires", "retention.ms:1s,rate:1MB/s",
		RecordAge, "1.001 s to 22 min 55 s", SegmentBytes},
	{"checks catch the pauses of a slow writer", "retention.ms:1s,rate:6kB/min",
		RecordAge, "1.001 s to 4 min 51 s", RetentionCheck},
	{"a year at 50 MB/s", "rate:50MB/s,retention.ms:365d",
		RecordAge, "about 365 d", RetentionMs},
	{"10 TB", "rate:5MB/s,retention.ms:-1,retention.bytes:10TB",
		RecordAge, "about 23 d 4 h", RetentionBytes},
	{"a size limit is exceeded by a segment and a check",
		"rate:1MB/s,retention.bytes:1GiB,segment.bytes:512MiB",
		PartitionSize, "1.07 GB to 1.91 GB", SegmentBytes},
	{"no limit", "retention.ms:-1",
		PartitionSize, "grows without limit", RetentionBytes},

	{"nothing rolls without writes", compacted + "rate:0,max.compaction.lag.ms:1h",
		ValueGone, "never", SegmentMs},
	{"a tombstone needs two passes", compacted,
		TombstoneGone, "7 d to 14 d", SegmentMs},
	{"the log doubles between passes", compacted + "rate:5MB/s,live:10GB",
		PartitionSize, "10.0 GB to 20.8 GB", DirtyRatio},
	{"the maximum lag overrides the ratio", compacted + "live:1TB,max.compaction.lag.ms:1d",
		ValueGone, "5 min 56 s to 24 h 6 min", MaxLag},
	{"the minimum lag holds a value back", compacted + "rate:5MB/s,min.compaction.lag.ms:12h",
		ValueGone, "12 h to 12 h 4 min", MinLag},

	{"retention removes an idle tombstone", "cleanup.policy:compact_delete,rate:0",
		TombstoneGone, "about 7 d", RetentionMs},
	{"a segment expires before it can merge", "cleanup.policy:compact_delete,retention.ms:4d",
		RecordAge, "4 d to 11 d", SegmentMs},
	{"merging renews a record's age", "cleanup.policy:compact_delete,retention.ms:30d",
		RecordAge, "no end in sight", CleanupPolicy},
	{"merges end when keys are distinct", both + "retention.ms:1h,segment.ms:10min",
		RecordAge, "1 h to 3 h 1 min", CleanupPolicy},
	{"a merge can come just before the expiry", both + "retention.ms:20s,segment.ms:20s," +
		"rate:100kB/s,record:10kB,live:3MB,log.cleaner.backoff.ms:1s",
		RecordAge, "20.6 s to 1 min 2 s", CleanupPolicy},
}

func forecastOf(t testing.TB, text string) Result {
	topic, err := Parse(text)
	require.NoError(t, err)
	result, err := topic.Forecast()
	require.NoError(t, err)
	return result
}

func TestTypicalRanges(t *testing.T) {
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			a := answerOf(t, "rate:1kB/s,"+s.topic, s.kind).Typical[0]
			require.Equal(t, s.value+" by "+s.setting, plain(a.Value.EN)+" by "+a.Setting)
		})
	}
}

func TestAnAnswerHasItsLimitAndItsReason(t *testing.T) {
	result := forecastOf(t, "retention.ms:4d")
	a, _ := result.Answer(RecordAge)
	require.Equal(t, RetentionMs, a.LimitSetting)
	require.EqualValues(t, 4*day, a.Limit)
	require.InDelta(t, 11*day+5*minute, a.Max, second)
	require.Contains(t, plain(a.Why.RU), "segment.ms (7 сут)")
	require.Empty(t, result.Questions[1].Answers)
	require.Contains(t, result.Questions[1].Skipped.EN, "Without compaction")
}

func TestTheResultSaysHowItWasScaled(t *testing.T) {
	require.EqualValues(t, 1, forecastOf(t, "rate:1kB/h").Scale)
	trickle, flood := forecastOf(t, "rate:1kB/s"), forecastOf(t, "rate:50MB/s")
	require.Greater(t, trickle.Scale, int64(100))
	require.False(t, trickle.Coarsened)
	require.True(t, flood.Coarsened)
}

func TestWithoutARateAQuietAndABusyTopicAreShown(t *testing.T) {
	typical := answerOf(t, "retention.ms:4d", RecordAge).Typical
	require.Len(t, typical, 2)
	require.InDelta(t, 11*day, typical[0].Max, hour)
	require.InDelta(t, 4*day, typical[1].Max, hour)
	require.Len(t, answerOf(t, "rate:1kB/s", RecordAge).Typical, 1)
}

func TestMessagesAreSpreadOverThePartitions(t *testing.T) {
	// 1200 × 500 B × 7 d is 363 GB, or 30.2 GB a partition and 1.09 TB with three replicas.
	const topic = "messages:1200,record:500,partitions:12,replicas:3"
	size := answerOf(t, topic, PartitionSize).Typical[0]
	require.InEpsilon(t, 30.24e9, size.Min, 0.01)
	require.Contains(t, plain(size.Total.EN), "12 × 3: 1.09 TB to")
}

func TestOneShortMessageASecondKeepsTheActiveSegment(t *testing.T) {
	const topic = "retention.ms:10s,log.retention.check.interval.ms:1s,"
	require.InDelta(t, 7*day, answerOf(t, topic+"rate:1 msg/s", RecordAge).Typical[0].Max, hour)
	require.Contains(t, forecastOf(t, topic+"rate:75B/s").Warning.EN, "Check the message size")
	require.Empty(t, forecastOf(t, topic+"rate:75B/s,record:75").Warning)
}

// BenchmarkForecast times one forecast for each kind of topic. The last is the worst case, with a
// cleaner pass after every record.
func BenchmarkForecast(b *testing.B) {
	for _, c := range []struct{ name, topic string }{
		{"defaults", ""},
		{"no-rate", both},
		{"year", "rate:50MB/s,retention.ms:365d"},
		{"compact", compacted + "rate:5MB/s,live:10GB"},
		{"compact-delete", "cleanup.policy:compact_delete,rate:5MB/s,live:10GB"},
		{"most-passes", "cleanup.policy:compact_delete,segment.bytes:14,record:10,live:400GB," +
			"rate:1kB/s,min.cleanable.dirty.ratio:0"},
	} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				forecastOf(b, c.topic)
			}
		})
	}
}
