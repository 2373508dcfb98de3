package forecast

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func topicOf(t *testing.T, text string) Topic {
	topic, err := Parse(text)
	require.NoError(t, err)
	return topic
}

func TestTheRuleBehindAGuarantee(t *testing.T) {
	const lagging = compacted + "max.compaction.lag.ms:2h,"
	for _, c := range []struct {
		topic string
		kind  Kind
		want  guarantee
	}{
		{"log.cleaner.enable:false", RecordAge,
			guarantee{7 * day, 14*day + 5*minute, RetentionMs, "retention"}},
		{compacted + "retention.bytes:1GB", PartitionSize,
			guarantee{0, endless, CleanupPolicy, "size-open"}},
		{lagging + "min.cleanable.dirty.ratio:1", ValueGone, guarantee{0, endless, MaxLag,
			"value-lag"}},
		{"retention.bytes:1GB,segment.bytes:2GB", PartitionSize,
			guarantee{0, 3e9, RetentionBytes, "size-limit"}},
		{"", PartitionSize, guarantee{0, endless, RetentionBytes, "size-open"}},
		{compacted, ValueGone, guarantee{0, endless, MaxLag, "value-waits"}},
		{both + "min.cleanable.dirty.ratio:1,retention.ms:-1,retention.bytes:1GB", ValueGone,
			guarantee{0, endless, DirtyRatio, "never-dirty"}},
		{compacted + "min.compaction.lag.ms:1h", TombstoneGone,
			guarantee{25 * hour, endless, DeleteRetention, "tombstone"}},
		{both + "retention.ms:1d", TombstoneGone, guarantee{day, endless, DeleteRetention,
			"tombstone"}},
		{compacted + "log.cleaner.enable:false", BrokerAway, forever(CleanerEnable, "broker-safe")},
		{"", ConsumerAway, guarantee{7 * day, 7 * day, RetentionMs, "consumer"}},
		{"segment.ms:-1", ConsumerAway, guarantee{7 * day, 7 * day, RetentionMs, "consumer"}},
		{"retention.bytes:1", ConsumerAway, guarantee{0, 0, RetentionBytes, "consumer-burst"}},
	} {
		assert.Equal(t, c.want, topicOf(t, c.topic).guarantee(c.kind), c.topic)
	}
	assert.EqualValues(t, 2*hour+15*second, topicOf(t, lagging+"segment.ms:1h").lagDeadline())
	assert.EqualValues(t, 3*hour+15*second,
		topicOf(t, lagging+"min.compaction.lag.ms:1h").lagDeadline())
}

// Each row has a topic whose answer says something, and a near one whose answer does not.
func TestWhatAGuaranteeSaysBesidesItsRange(t *testing.T) {
	say := func(key string) string { return Say("forecast." + key).EN }
	for _, c := range []struct {
		kind                Kind
		says, with, without string
	}{
		{BrokerAway, MinLag, compacted + "min.compaction.lag.ms:1h", compacted},
		{TombstoneGone, MinLag, both + "min.compaction.lag.ms:1h",
			both + "min.compaction.lag.ms:1h,retention.ms:1h"},
		{ConsumerAway, say("name.consumer-away-deletes"), compacted, ""},
		{ConsumerAway, MinLag, compacted, ""},
		{RecordAge, say("assume-not-overwritten"), both, ""},
		{RecordAge, FileDeleteDelay, "", "file.delete.delay.ms:0"},
		{RecordAge, FileDeleteDelay, "", "retention.ms:-1"},
		{PartitionSize, "× 2", "retention.bytes:1GB,replicas:2", "replicas:2"},
		{PartitionSize, "×", "retention.bytes:1GB,partitions:2", "retention.bytes:1GB"},
	} {
		assert.Contains(t, plain(fmt.Sprint(topicOf(t, c.with).answer(c.kind, nil))), c.says, c)
		assert.NotContains(t, plain(fmt.Sprint(topicOf(t, c.without).answer(c.kind, nil))), c.says,
			c)
	}
	for kind, conditions := range map[Kind][]string{
		ConsumerAway: {"caught-up", "committed"}, BrokerAway: {"caught-up", "disk-kept"},
		PartitionSize: {"log-files"}, ValueGone: nil, RecordAge: {"not-overwritten"},
	} {
		var want []Text
		for _, name := range conditions {
			want = append(want, Say("forecast.assume-"+name))
		}
		a := topicOf(t, both+"file.delete.delay.ms:0,replicas:2").answer(kind, nil)
		assert.Equal(t, want, a.Assumptions, kind)
		assert.Empty(t, a.Total, kind)
	}
}

func TestWhereAnUnmodelledSettingBeginsToMatter(t *testing.T) {
	// 12 bytes an entry, of which one is reserved. A key takes 24 bytes, in a map 90 % full.
	const index, keys = "segment.bytes:40960,segment.index.bytes:",
		"log.cleaner.dedupe.buffer.size:2400,"
	for topic, want := range map[string]string{
		"segment.ms:100s,segment.jitter.ms:1000": "",
		"segment.ms:100s,segment.jitter.ms:1001": SegmentJitter,
		index + "132":                            "",
		index + "131":                            IndexBytes,
		index + "131,record:5000":                "",
		compacted + keys + "live:90000":          "",
		compacted + keys + "live:91000":          CleanerBuffer,
		keys + "live:91000":                      "",
	} {
		assert.Equal(t, want, topicOf(t, topic).voidsTypical(), topic)
	}
	for topic, want := range map[string]string{
		"retention.bytes:1GB":                  "",
		compacted:                              "",
		compacted + "max.compaction.lag.ms:1d": IndexBytes,
	} {
		small := topicOf(t, topic+",segment.index.bytes:96")
		assert.Equal(t, want, small.voidsGuarantee(ValueGone), topic)
		assert.Empty(t, small.voidsGuarantee(PartitionSize), topic)
	}
}

func TestWhichTopicsKafkaRejects(t *testing.T) {
	for topic, want := range map[string]bool{
		"min.compaction.lag.ms:1h,max.compaction.lag.ms:1h":      false,
		"min.compaction.lag.ms:3600001,max.compaction.lag.ms:1h": true,
		"min.compaction.lag.ms:forever,max.compaction.lag.ms:1h": true,
		"min.compaction.lag.ms:forever":                          false,
		"remote.storage.enable:true":                             false,
		both + "remote.storage.enable:true":                      true,
		"record:1MiB,segment.bytes:1MiB":                         false,
	} {
		assert.Equal(t, want, topicOf(t, topic).IsRejected(), topic)
		assert.Equal(t, want, topicOf(t, topic).checkConfigs() != nil, topic)
	}
	assert.NoError(t, topicOf(t, "rate:10GB/s,retention.ms:1h").checkRate())
	assert.Error(t, topicOf(t, "messages:1000000,record:1MB,retention.ms:1h").steady().checkRate())
}

func TestWhichConfigsDecideAForecast(t *testing.T) {
	common := []string{CleanupPolicy, SegmentMs, SegmentBytes, MinLag, MaxLag, OffsetsRetention,
		RemoteStorage}
	for topic, more := range map[string][]string{
		"":        {RetentionMs, RetentionBytes, RetentionCheck},
		compacted: {DeleteRetention, DirtyRatio, CleanerBackoff, CleanerEnable},
	} {
		assert.ElementsMatch(t, slices.Concat(common, more), topicOf(t, topic).Deciding(), topic)
	}
}

func TestATypicalRangeMovesIntoItsGuaranteeOnlyByItsTolerance(t *testing.T) {
	for measured, want := range map[[2]int64][2]int64{
		{90, 210}: {100, 200}, {89, 211}: {89, 211}, {205, 210}: {200, 200}, {90, 95}: {100, 100},
	} {
		a := Answer{Unit: Milliseconds, Min: measured[0], Max: measured[1], Tolerance: 10}
		size := Answer{Unit: Bytes, Min: a.Min, Max: a.Max, Tolerance: 10}
		a.keepWithin(guarantee{least: 100, most: 200})
		size.keepWithin(guarantee{least: 100, most: 200})
		assert.Equal(t, want, [2]int64{a.Min, a.Max})
		assert.Equal(t, measured, [2]int64{size.Min, size.Max})
	}
	// A tombstone's margin over delete.retention.ms counts only beyond the tolerance of 15 s.
	for least, want := range map[int64]int64{day - 1: day - 1, day + 15_000: day,
		day + 15_001: day + 15_001} {
		a := topicOf(t, compacted).deleted(TombstoneGone, observation{}, measured{min: least,
			max: year})
		assert.Equal(t, want, a.Min)
	}
	assert.Equal(t, []bool{false, true, false, true}, []bool{overhangs(110, 100), overhangs(111,
		100),
		Answer{Max: 100, Tolerance: 1}.IsRough(), Answer{Max: 100, Tolerance: 2}.IsRough()})
}

func TestWhyATypicalRangeIsWhatItIs(t *testing.T) {
	for _, c := range []struct {
		topic string
		a     Answer
		want  string
	}{
		{compacted + "rate:0", Answer{Kind: ValueGone, Never: true}, "why-nothing-rolls"},
		{"rate:0", Answer{Never: true, Setting: RetentionMs}, "rule.no-retention"},
		{"", Answer{Never: true, Setting: RetentionBytes}, "rule.no-retention"},
		{"", Answer{Setting: RetentionMs}, "why.retention.ms"},
		{compacted, Answer{Never: true, Setting: DirtyRatio}, "rule.never-dirty"},
		{compacted, Answer{Setting: DirtyRatio}, "why." + DirtyRatio},
		{"", Answer{Kind: PartitionSize, Setting: SegmentBytes}, "why-whole-segments"},
		{both, Answer{Kind: RecordAge, Setting: MaxLag}, "why-whole-segments"},
		{both, Answer{Kind: ValueGone, Setting: MaxLag}, "why." + MaxLag},
		{both + "rate:0", Answer{Kind: ValueGone, Setting: SegmentMs}, "why-active-segment"},
	} {
		assert.Equal(t, "forecast."+c.want, topicOf(t, c.topic).reason(&c.a), c.topic)
	}
}

func TestAResultSaysWhatItAssumesAndLeavesOut(t *testing.T) {
	for topic, want := range map[string]string{"rate:0": Say("forecast.assume-idle").EN,
		"rate:7B/s": "7 B/s", "messages:7": "7 msg/s", "": "1000 msg/s"} {
		var r Result
		topicOf(t, topic).describe(&r)
		assert.Contains(t, plain(r.Workload.EN), want)
	}
	idle := forecastOf(t, compacted+"rate:0")
	assert.Len(t, idle.Questions[0].Answers, 1, "an idle topic has no size")
	assert.Contains(t, idle.Assumptions, Say("forecast.assume-cleaner"))
	assert.Equal(t, Say("forecast.unscaled"), idle.Scaling)
	assert.Equal(t, RetentionMs, topicOf(t, "").blank(ConsumerAway).LimitSetting)
	assert.Equal(t, DeleteRetention, topicOf(t, both).blank(ConsumerAway).LimitSetting)
	assert.Empty(t, topicOf(t, "").blank(PartitionSize).LimitSetting)
}

func TestATopicHasOneRate(t *testing.T) {
	for typed, want := range map[string]string{
		"rate:5kB/s,messages:2": "messages:2/s",
		"messages:2,rate:5kB/s": "rate:5000/s",
		"messages:2,rate:":      "messages:2/s",
		"messages:2,messages:":  "",
		"messages:0":            "messages:0",
		"retention.ms:never":    "retention.ms:-1",
		"retention.ms:36500d":   "retention.ms:36500d",
	} {
		assert.Equal(t, want, topicOf(t, typed).String(), typed)
	}
	for _, refused := range strings.Fields("messages:-1 messages:5% messages:5/2 rate:1B/2d " +
		"rate:x/s rate:5B/moon messages:0/moon retention.ms:x " +
		"messages:1/2d preallocate:yes partitions:-1 partitions:0") {
		_, err := Parse(refused)
		assert.Error(t, err, refused)
	}
}

func TestASecondRunWidensAMeasurement(t *testing.T) {
	first, other := cause{waitedFor: "first"}, cause{waitedFor: "other"}
	own := measured{min: 5, max: 9, seen: true, cause: first}
	for with, want := range map[measured]measured{
		{}:                            own,
		{min: 1, max: 9, seen: true}:  {min: 1, max: 9, seen: true, cause: first},
		{min: 6, max: 10, seen: true}: {min: 5, max: 10, seen: true, cause: other},
		{never: true}:                 {min: 5, max: 9, seen: true, never: true, cause: other},
	} {
		got := own
		with.cause = other
		got.widen(with)
		assert.Equal(t, want, got, with)
	}
}

func TestWhichSettingDecidesATypicalAgeAndSize(t *testing.T) {
	byAge, bySize := cause{RetentionMs, SegmentMs}, cause{RetentionBytes, SegmentMs}
	for _, c := range []struct {
		topic             string
		most              int64 // both the age and the size, against limits of 100
		cause             cause
		wantAge, wantSize string
	}{
		{"retention.ms:100", 110, byAge, RetentionMs, RetentionMs},
		{"retention.ms:100", 111, byAge, SegmentMs, SegmentMs},
		{"retention.ms:1,retention.bytes:100", 110, bySize, RetentionBytes, RetentionBytes},
		{"retention.ms:1,retention.bytes:100", 111, bySize, RetentionBytes, SegmentMs},
		{"retention.ms:100,retention.bytes:1", 100, byAge, RetentionMs, RetentionMs},
		{"retention.ms:100", 100, cause{RetentionMs, CleanupPolicy}, CleanupPolicy, RetentionMs},
		{compacted, 100, cause{}, CleanupPolicy, DirtyRatio},
	} {
		m, topic := measured{max: c.most, cause: c.cause}, topicOf(t, c.topic)
		o := observation{age: m, size: m, value: measured{cause: cause{waitedFor: DirtyRatio}}}
		assert.Equal(t, c.wantAge, topic.recordAge(o).Setting, c)
		assert.Equal(t, c.wantSize, topic.partitionSize(o).Setting, c)
	}
}

func TestTheEndsOfAnAnswer(t *testing.T) {
	for topic, want := range map[string]Answer{
		"retention.ms:1d": {Min: day, Max: 8*day + 5*minute},
		"segment.ms:-1":   {Min: 7 * day, Never: true},
		"retention.ms:-1": {Never: true, Forever: true},
	} {
		a := topicOf(t, topic).answer(RecordAge, nil)
		assert.Equal(t, want, Answer{Min: a.Min, Max: a.Max, Never: a.Never, Forever: a.Forever},
			topic)
	}
}

// A simulated record that stands for ten takes 10 s at this rate, and a segment of two records with
// its check takes 3 s. The tolerance is three of the shorter, if both apply.
func TestTheToleranceOfATypicalAge(t *testing.T) {
	for topic, want := range map[string]int64{
		RetentionCheck + ":1s": 9 * second, RetentionCheck + ":1s,retention.bytes:1GB": 30 * second,
		both + CleanerBackoff + ":1s": 31 * second, "record:10kB": 0,
	} {
		o := observation{plan: plan{unit: 10_000}}
		assert.Equal(t, want, topicOf(t, "rate:1kB/s,segment.ms:1s,"+topic).recordAge(o).Tolerance,
			topic)
	}
}
