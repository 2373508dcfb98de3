package forecast

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/amount"
)

func TestATypicalRangeIsWordedWithItsTotalAndAssumptions(t *testing.T) {
	const sparse = "rate:1kB/h,retention.ms:1min"
	say := func(key string) []Text { return []Text{Say("forecast.assume-" + key)} }
	size := Answer{Kind: PartitionSize, Unit: Bytes, Min: 100, Max: 200}
	age := Answer{Kind: RecordAge, Unit: Milliseconds, Min: hour, Max: hour}
	for _, c := range []struct {
		topic        string
		a            Answer
		value, total string
		assumes      []Text
	}{
		{sparse, size, "100 B to 200 B", "", nil},
		{"replicas:2", size, "100 B to 200 B", "Whole topic, 1 × 2: 200 B to 400 B", nil},
		{"replicas:2", Answer{Kind: PartitionSize, Never: true}, "grows without limit", "", nil},
		{"replicas:2", age, "about 1 h", "", nil},
		{sparse, age, "about 1 h", "", say("expires-idle")},
		{compacted, Answer{Kind: ValueGone, Never: true}, "no end in sight", "",
			say("recent-value")},
		{compacted + "rate:0", Answer{Kind: TombstoneGone, Never: true}, "never", "", nil},
	} {
		c.a.Setting = SegmentMs
		simulation{Topic: topicOf(t, c.topic), workload: "quiet"}.describeTypical(&c.a)
		assert.Equal(t, c.value, plain(c.a.Value.EN), c.topic)
		assert.Equal(t, c.total, plain(c.a.Total.EN), c.topic)
		assert.Equal(t, c.assumes, c.a.Assumptions, c.topic)
	}
}

func TestAnAssumedSizeIsQuestionedIfSegmentsExpireBetweenMessages(t *testing.T) {
	for topic, want := range map[string]bool{
		"rate:1kB/h,retention.ms:1min":                   true,
		"rate:1kB/h,retention.ms:1min,record:2kB":        false,
		"rate:1kB/h,retention.ms:1min,retention.bytes:0": false,
		"rate:1kB/h,retention.ms:2h":                     false,
		"messages:1/h,retention.ms:1min":                 false,
	} {
		var r Result
		topicOf(t, topic).describe(&r)
		assert.Equal(t, want, r.Warning != Text{}, topic)
	}
}

func TestAResultNamesItsScaling(t *testing.T) {
	for key, r := range map[string]Result{
		"unscaled": {Scale: 1}, "scaled": {Scale: 2}, "coarsened": {Scale: 2, Coarsened: true},
	} {
		Topic{}.describe(&r)
		assert.Equal(t, Say("forecast."+key, "scale", r.Scale), r.Scaling)
	}
}

func TestAFieldSaysWhatItIsAndTakes(t *testing.T) {
	field := func(name string) Field { return fields[fieldIndex(name)] }
	for name, modelled := range map[string]bool{
		RetentionMs: true, CleanerEnable: true, Preallocate: false,
	} {
		assert.Equal(t, modelled, field(name).Title().EN != "Not modelled", name)
	}
	for name, want := range map[string]string{
		CleanupPolicy: "delete, compact or compact,delete",
		Preallocate:   "false or true",
		Rate:          "B/s",
		Messages:      "msg/s",
		RetentionMs:   "-1",
	} {
		assert.Contains(t, plain(field(name).Range().EN), want, name)
	}
	assert.NotContains(t, field(Partitions).Range().EN, "-1", "a count is never unlimited")
	assert.Empty(t, Topic{}.Words("no.such.field", amount.EN))
	assert.False(t, Topic{}.Has("no.such.field"))
}

func TestOnlyARateOfALinkGetsBytesAsItsUnit(t *testing.T) {
	assert.Equal(t,
		[]Entry{{Name: Rate, Text: "5B/s"}, {Name: Rate, Text: "0"}, {Name: Messages, Text: "5/s"}},
		Entries("rate:5/s,rate:0,messages:5/s"))
	assert.Equal(t, "rate:0", topicOf(t, "rate:0B/s").String())
	for _, refused := range []string{"rate:-1B/s", "rate:1B/0s", "rate:0B/moon", "messages:1/0s",
		"partitions:5msg"} {
		_, err := Parse(refused)
		assert.Error(t, err, refused)
	}
}

func TestWhichAnswersAnUnmodelledSettingWithholds(t *testing.T) {
	const smallIndex, smallMap = ",segment.index.bytes:96", ",log.cleaner.dedupe.buffer.size:2400"
	const lagging = compacted + "max.compaction.lag.ms:1d"
	for topic, want := range map[string][]Kind{
		"remote.storage.enable:true":               {RecordAge, PartitionSize},
		"preallocate:true":                         {PartitionSize},
		lagging + smallMap:                         {ValueGone},
		both + "retention.bytes:1GB" + smallMap:    nil,
		both + "retention.bytes:1GB" + smallIndex:  {PartitionSize, ValueGone},
		compacted + "retention.ms:1d" + smallIndex: nil,
	} {
		var got []Kind
		for _, kind := range []Kind{RecordAge, PartitionSize, ValueGone, TombstoneGone} {
			if topicOf(t, topic).voidsGuarantee(kind) != "" {
				got = append(got, kind)
			}
		}
		assert.Equal(t, want, got, topic)
	}
}

func TestATypicalSizeHasNoEndOnlyIfNothingRemovesRecords(t *testing.T) {
	kept := measured{never: true, cause: cause{waitedFor: DirtyRatio}}
	cleaned := measured{cause: cause{waitedFor: SegmentMs}}
	for _, c := range []struct {
		topic      string
		age, value measured
		never      bool
		setting    string
	}{
		{"retention.ms:-1", kept, measured{}, true, RetentionBytes},
		{compacted, kept, kept, true, DirtyRatio},
		{compacted, kept, cleaned, false, SegmentMs},
		{both, measured{}, measured{cause: cause{removedBy: RetentionMs}}, false, RetentionMs},
	} {
		o := observation{age: c.age, value: c.value, size: measured{min: 1, max: 2}}
		a := topicOf(t, c.topic).partitionSize(o)
		assert.Equal(t, []any{c.never, c.setting, Bytes}, []any{a.Never, a.Setting, a.Unit}, c)
		assert.Equal(t, c.never, a.Max == 0, "what has no end has no range")
	}
	assert.Empty(t, topicOf(t, both+"log.cleaner.enable:false").simulate("", resolution{}).answers)
}
