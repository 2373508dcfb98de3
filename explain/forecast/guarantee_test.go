package forecast

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const both = "cleanup.policy:compact_delete,"

func answerOf(t *testing.T, topic string, kind Kind) Answer {
	a, ok := forecastOf(t, topic).Answer(kind)
	require.True(t, ok, "%s of %s", kind, topic)
	return a
}

func TestGuarantees(t *testing.T) {
	for _, c := range []struct {
		topic          string
		kind           Kind
		value, setting string
	}{
		{"retention.ms:4d", RecordAge, "4 d to 11 d 5 min", RetentionMs},
		{"retention.bytes:1TB", RecordAge, "0 to 14 d 5 min", RetentionBytes},
		{"segment.ms:-1", RecordAge, "at least 7 d, no deadline", SegmentMs},
		{"retention.ms:-1", RecordAge, "with no time limit", RetentionMs},
		{"", PartitionSize, "no limit", RetentionBytes},
		{"retention.bytes:1GB", PartitionSize, "up to 2.08 GB after a check", RetentionBytes},
		{"retention.ms:30d", ConsumerAway, "up to 7 d", OffsetsRetention},
		{"retention.ms:3d", ConsumerAway, "up to 3 d", RetentionMs},
		{"retention.bytes:1TB", ConsumerAway, "no safe time", RetentionBytes},

		{compacted, RecordAge, "with no time limit", CleanupPolicy},
		{compacted, ValueGone, "no deadline", MaxLag},
		{compacted + "max.compaction.lag.ms:1h", ValueGone, "no deadline", MaxLag},
		{compacted + "min.cleanable.dirty.ratio:1", ValueGone, "never", DirtyRatio},
		{compacted + "min.compaction.lag.ms:forever", ValueGone, "never", MinLag},
		{compacted + "log.cleaner.enable:false", ValueGone, "never", CleanerEnable},
		{compacted, TombstoneGone, "no deadline, not before 24 h", DeleteRetention},
		{compacted + "delete.retention.ms:9223372036854775807", TombstoneGone, "never",
			DeleteRetention},
		{compacted, BrokerAway, "up to 24 h", DeleteRetention},
		{compacted + "rate:0", BrokerAway, "up to 24 h", DeleteRetention},
		{compacted + "retention.bytes:1", ConsumerAway, "up to 24 h", DeleteRetention},
		{compacted + "delete.retention.ms:30d", ConsumerAway, "up to 7 d", OffsetsRetention},

		{both, RecordAge, "at least 7 d, no deadline", RetentionMs},
		{both + "retention.bytes:1GB", RecordAge, "no minimum, no deadline", RetentionBytes},
		{both + "log.cleaner.threads:0", RecordAge, "with no time limit", CleanerThreads},
		{both, ValueGone, "within 14 d 15 s", RetentionMs},
		{both + "retention.ms:1h", ConsumerAway, "up to 1 h", RetentionMs},
		{both + "retention.ms:1h", BrokerAway, "up to 24 h", DeleteRetention},
	} {
		topic, err := Parse(c.topic)
		require.NoError(t, err)
		a := topic.answer(c.kind, nil)
		assert.Equal(t, c.value+" by "+c.setting, plain(a.Value.EN)+" by "+a.Setting, c.topic)
	}
}

// The figures were measured on Kafka 4.2.0, one run each. A least of 0 was not recorded. Nor were
// the exact settings of the second and the last run: these give the same range at the lucky phase.
func TestRealBrokersStayedWithinTheGuarantees(t *testing.T) {
	const steady = "rate:100kB/s,record:10kB,log.cleaner.backoff.ms:1s,"
	const hotKeys = both + steady + "segment.bytes:1MiB,retention.ms:35s,delete.retention.ms:5s"
	for _, c := range []struct {
		name, topic string
		kind        Kind
		least, most int64
		// typical says that the workload was the steady one of a typical range.
		typical bool
	}{
		{name: "a pass just before the horizon", kind: TombstoneGone, least: 20_500, most: 61_100,
			topic: compacted + steady +
				"live:3MB,max.compaction.lag.ms:20s,delete.retention.ms:20s",
			typical: true},
		{name: "a merge just before the expiry", kind: RecordAge, most: 64_000,
			topic: both + steady + "live:3MB,segment.ms:20s,retention.ms:20s"},
		{name: "keys in turn", kind: RecordAge, least: 35_300, most: 46_400, topic: hotKeys,
			typical: true},
		{name: "hot keys", kind: RecordAge, most: 128_000, topic: hotKeys},
		{name: "random arrivals", kind: ValueGone, most: 36_000,
			topic: compacted + "rate:200B/s,log.cleaner.backoff.ms:1s,max.compaction.lag.ms:10s"},
	} {
		a := answerOf(t, c.topic, c.kind)
		assert.False(t, a.Forever, c.name)
		assert.LessOrEqual(t, a.Min, cmp.Or(c.least, c.most), c.name)
		assert.True(t, a.Never || c.most <= a.Max, c.name)
		typical := a.Typical[0]
		if c.typical {
			assert.InDelta(t, c.least, typical.Min, float64(typical.Tolerance), c.name)
			assert.InDelta(t, c.most, typical.Max, float64(typical.Tolerance), c.name)
		}
	}
}

// On Kafka 4.2.0, two bursts 40 s apart removed a tombstone while a broker was away for 98 s.
func TestTheOutageThatBroughtAKeyBackIsNotCalledSafe(t *testing.T) {
	const topic = compacted + "segment.ms:210s,delete.retention.ms:30s,segment.bytes:1MiB," +
		"live:100kB,rate:3kB/s"
	for _, kind := range []Kind{BrokerAway, ConsumerAway} {
		a := answerOf(t, topic, kind)
		assert.EqualValues(t, 30*second, a.Min)
		assert.Less(t, a.Max, int64(98*second))
		assert.Empty(t, a.Typical)
	}
}

func TestWhatAnUnmodelledSettingDecidesIsWithheld(t *testing.T) {
	const whole, typical, nothing = "whole", "typical", "nothing"
	for _, c := range []struct {
		topic    string
		kind     Kind
		withheld string
	}{
		{"remote.storage.enable:true", PartitionSize, whole},
		{"remote.storage.enable:true", RecordAge, whole},
		{"remote.storage.enable:true", ConsumerAway, nothing},
		{"preallocate:true", PartitionSize, whole},
		{"internal.segment.bytes:5000", RecordAge, typical},
		{"segment.jitter.ms:1d", RecordAge, typical},
		{"segment.jitter.ms:5", RecordAge, nothing},
		{compacted + "segment.index.bytes:96", TombstoneGone, typical},
		{compacted + "segment.index.bytes:96", BrokerAway, nothing},
		{both + "segment.index.bytes:96", ValueGone, whole},
		{compacted + "log.cleaner.threads:4", ValueGone, nothing},
		{compacted + "log.cleaner.threads:4,live:2GB", ValueGone, typical},
		{compacted + "log.cleaner.dedupe.buffer.size:1MB,max.compaction.lag.ms:1d",
			ValueGone, whole},
	} {
		a := answerOf(t, c.topic+",messages:1", c.kind)
		assert.Equal(t, c.withheld == whole, a.Withheld, c.topic)
		assert.Equal(t, c.withheld == typical, a.NoTypical.EN != "", c.topic)
		if c.withheld != nothing {
			assert.Empty(t, a.Typical, c.topic)
		}
	}
}
