package form

import (
	"fmt"

	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

const (
	compact  = "cleanup.policy:compact,rate:0,"
	both     = "cleanup.policy:compact_delete,rate:0,"
	daily    = "rate:1kB/day,"
	rejected = "min.compaction.lag.ms:2,max.compaction.lag.ms:1"
)

// setupOf adds links, which are separated by spaces, one after the other.
func setupOf(t *testing.T, values Values, links string) (setup Setup) {
	setup.Values = values
	for link := range strings.SplitSeq(links, " ") {
		var err error
		setup, err = setup.With(forecast.Entries(link))
		require.NoError(t, err, link)
	}
	return setup
}

func say(key string, args ...any) string { return forecast.Say(key, args...).EN }

func TestWhatASetupKeepsOfItsSourcesAndNotes(t *testing.T) {
	const pasted, inherited = "acks:1,pasted:acks", "acks:0,inherited:acks"
	for _, c := range []struct{ rule, links, want string }{
		{"a typed value has no source", pasted + " acks:0", "acks:0"},
		{"a pasted value beats an inherited one", pasted + " " + inherited, pasted},
		{"in either order", inherited + " " + pasted, pasted},
		{"and replaces a pasted one", pasted + " acks:0,pasted:acks", "acks:0,pasted:acks"},
		{"a typed one does not", "acks:1 " + inherited, inherited},
		{"a new value settles its doubts", "note.unread:acks/retries,note.picked:acks acks:1",
			"acks:1,note.unread:retries"},
		{"but no remark", "note.others:acks acks:1", "acks:1,note.others:acks"},
		{"notes add up", "note.others:b/a note.others:a/<c>//-", "note.others:a/b"},
		{"one may have no names", "note.skipped:-", "note.skipped:-"},
	} {
		assert.Equal(t, c.want, setupOf(t, Producer{}, c.links).String(), c.rule)
	}
	_, err := Setup{Values: Producer{}}.With(forecast.Entries("note.nonsense:a"))
	assert.Error(t, err)
}

func TestADoubtReplacesAnAnswerThatRestsOnIt(t *testing.T) {
	needs := func(name string) string { return say("box.needs", "name", name) }
	for _, c := range []struct {
		values          Values
		link, headline  string
		parts, warnings int
	}{
		{Producer{}, "note.others:a,note.picked:acks", "", 5, 1},
		{Producer{}, "note.unread:linger.ms", needs("linger.ms"), 0, 1},
		{Producer{}, "acks:0,note.unread:linger.ms", "", 1, 1},
		{Producer{}, "note.loop:a,note.wrong-case:acks", say("box.fault.wrong-case"), 0, 1},
		{MirrorValues{}, "note.policies:-", say("box.fault.policies"), 3, 0},
		{MirrorValues{}, "note.unread:" + drill.Policy, needs(drill.Policy), 0, 1},
		{MirrorValues{}, "note.unread:offset.lag.max", "", 3, 1},
		{TopicValues{}, daily + "note.unread:min.compaction.lag.ms", needs(forecast.MinLag), 0, 1},
		{TopicValues{}, compact + "note.unread:file.delete.delay.ms", "", 2, 1},
	} {
		setup := setupOf(t, c.values, c.link)
		a := setup.Answer(amount.EN)
		if c.headline == "" {
			c.headline = setup.Values.Answer(amount.EN).Headline
		}
		assert.Equal(t, []any{c.headline, c.parts, c.warnings},
			[]any{a.Headline, len(a.Parts), len(a.Warnings)}, c.link)
	}
}

func TestWhichFieldsAreShownOrFolded(t *testing.T) {
	for _, c := range []struct {
		values           Values
		link, name, want string
	}{
		{Producer{}, "", "linger.ms", "default folded"},
		{Producer{}, "linger.ms:1", "linger.ms", "typed"},
		{Producer{}, "note.unread:linger.ms", "linger.ms", "default"},
		{Producer{}, "note.wrong-case:compression.type", "compression.type", "default"},
		{Producer{}, "transactional:true", "transaction.timeout.ms", "default"},
		{Producer{}, "", "transaction.timeout.ms", "absent"},
		{Producer{}, "", "replication.factor", "assumed"},
		{Producer{}, "", "min.insync.replicas", "assumed"},
		{MirrorValues{}, "", drill.OffsetReset, "default"},
		{MirrorValues{}, "", drill.Rate, "absent"},
		{MirrorValues{}, "offset.lag.max:1", drill.OffsetLagMax, "typed"},
		{TopicValues{}, rejected, forecast.Messages, "optional"},
		{TopicValues{}, rejected, forecast.RecordSize, "assumed folded"},
		{TopicValues{}, daily, forecast.RecordSize, "assumed"},
		{TopicValues{}, "messages:0", forecast.RecordSize, "assumed"},
		{TopicValues{}, daily, forecast.Preallocate, "absent"},
		{TopicValues{}, daily + "preallocate:true", forecast.Preallocate, "typed"},
		{TopicValues{}, daily + "min.compaction.lag.ms:2", forecast.MinLag, "absent"},
		{TopicValues{}, rejected, forecast.MinLag, "typed"},
		{TopicValues{}, compact, forecast.MaxLag, "default"},
		{TopicValues{}, compact, forecast.MinLag, "default folded"},
		{TopicValues{}, compact + "note.unread:retention.ms", forecast.RetentionMs, "absent"},
	} {
		got := "absent"
		for _, f := range setupOf(t, c.values, c.link).Answer(amount.EN).Fields {
			if f.Name == c.name {
				got = string(f.Source) + map[bool]string{true: " folded"}[f.Advanced]
			}
		}
		assert.Equal(t, c.want, got, "%s under %q", c.name, c.link)
	}
}

func TestWhichGuaranteeLeadsATopicsAnswer(t *testing.T) {
	const outage = "deleted-comes-back&set.outage="
	for link, want := range map[string][2]string{
		daily + "offsets.retention.minutes:1": {"offsets", "basics-consumers"},
		daily + "offsets.retention.minutes:1,segment.ms:1d": {"age",
			"retention&set.keep=604800000"},
		daily + "retention.ms:1s":                      {"age", "retention&set.keep=3600000&"},
		daily + "segment.ms:-1,segment.bytes:1MB":      {"age-open", "set.roll=2592000000"},
		daily + "retention.ms:-1":                      {"age-open", "segments"},
		daily + "retention.bytes:1MB":                  {"size", "retention&at=paused"},
		daily + "retention.bytes:1MB,preallocate:true": {"age-open", "retention&at=paused"},
		"rate:0,retention.bytes:1MB":                   {"age-open", "retention&at=paused"},
		daily + "remote.storage.enable:true":           {"withheld", "tiers"},
		compact + "log.cleaner.enable:false":           {"never-compacted", "why-not-compacted"},
		compact + "delete.retention.ms:-1":             {"tombstones-stay", "why-not-compacted"},
		compact + "delete.retention.ms:0":              {"never-away", outage + "3h"},
		compact:                                        {"away", outage + "2d"},
	} {
		topic := forecastFor(setupOf(t, TopicValues{}, link))
		_, wording := topic.lead()
		assert.Equal(t, want[0], wording, link)
		assert.Contains(t, topic.Answer(amount.EN).Scene.Link, want[1], link)
	}
}

// Each row has values whose answer says something, and near ones whose answer does not.
func TestWhatAnAnswerAdds(t *testing.T) {
	told := func(values Values, link string) string {
		a := setupOf(t, values, link).Answer(amount.EN)
		return fmt.Sprint(a.Headline, a.Explanation, a.Warnings, a.Parts, a.Scene)
	}
	for _, c := range []struct {
		values              Values
		says, with, without string
	}{
		{TopicValues{}, say("box.topic.away-lag"), compact + "min.compaction.lag.ms:1h", compact},
		{TopicValues{}, "can delete a tombstone sooner", both + "retention.ms:1h", both},
		{TopicValues{}, say("box.rejected"), both + "remote.storage.enable:true",
			"record:2MB,segment.bytes:1MB"},
		{TopicValues{}, "preallocate=true", daily + "preallocate:true", daily},
		{TopicValues{}, "Not modelled", compact + "log.cleaner.threads:2",
			compact + "log.cleaner.enable:false"},
		{TopicValues{}, "[" + say("box.topic.idle", "items", "retention.ms", "policy", "compact"),
			compact + "retention.ms:1", daily + "live:1"},
		{TopicValues{}, " bad [", daily + "retention.bytes:1MB", daily},
		{TopicValues{}, " bad [", compact, both},
		{Producer{}, "#lesson=unclean-election", "min.insync.replicas:1", "replication.factor:1"},
		{Producer{}, "#lesson=unclean-election", "unclean.leader.election.enable:true", ""},
		{Producer{}, say("delivery.scene-changed", "names", "request.timeout.ms"),
			"request.timeout.ms:1", ""},
		{Producer{}, " good [", "", "acks:1"},
	} {
		assert.Contains(t, told(c.values, c.with), c.says, c.with)
		assert.NotContains(t, told(c.values, c.without), c.says, c.without)
	}
}

func TestOnlyAFurtherRiskOfAProducerHasItsOwnScene(t *testing.T) {
	for link, want := range map[string][]bool{ // loss, duplicates, order, and the two outages
		"":              {false, false, false, false, false},
		"acks:1":        {false, true, true, true, false},
		"acks:0":        {false, false, true, true, false},
		"client:Sarama": nil,
	} {
		var got []bool
		for _, p := range setupOf(t, Producer{}, link).Answer(amount.EN).Parts {
			got = append(got, p.Scene != nil)
		}
		assert.Equal(t, want, got, link)
	}
}

func TestAFormAsksAboutAnAmbiguousValueUntilItIsReplaced(t *testing.T) {
	for links, want := range map[string]string{
		"segment.ms:6M": "segment.ms", "segment.ms:6M retention.ms:1d": "segment.ms",
		"segment.ms:6M segment.ms:6m": "", "segment.ms:6M retention.ms:6M": "retention.ms",
		"rate:1k/s messages:1": "",
	} {
		topic := Topic{ambiguous: setupOf(t, TopicValues{}, links).Values.(TopicValues).ambiguous}
		if q := topic.question(amount.EN); assert.Equal(t, want != "", q != nil,
			links) && q != nil {
			assert.Equal(t, want, q.Field)
		}
	}
}

func TestAChartRunsPastItsRangesIfOneHasNoEnd(t *testing.T) {
	a := forecast.Answer{Limit: 10, LimitSetting: "limit", Typical: []forecast.Answer{{Min: 5,
		Max: 20}}}
	ends := func(c Chart) []float32 {
		return []float32{c.MarkAt, c.Bars[0].Least,
			c.Bars[len(c.Bars)-1].Most}
	}
	assert.Equal(t, []float32{0.5, 0.25, 1}, ends(typicalChart(a, amount.EN)))
	a.Typical = append(a.Typical, forecast.Answer{Never: true})
	assert.Equal(t, []float32{0.125, 0.0625, 1}, ends(typicalChart(a, amount.EN)))
}

func TestTheDetailsSayEachThingOnce(t *testing.T) {
	var lines []string
	for _, section := range forecastFor(setupOf(t, TopicValues{}, both)).Answer(amount.EN).Details {
		lines = append(lines, section.Lines...)
	}
	require.NotEmpty(t, lines)
	assert.NotContains(t, lines, "")
	assert.Equal(t, 1, strings.Count(strings.Join(lines, ""), say("forecast.assume-caught-up")))
	assert.Nil(t, Answers(forecast.Result{}, amount.EN, ""))
}

func TestWhatFollowsATopicsHeadline(t *testing.T) {
	for link, want := range map[string][2]int{ // guarantees and charts
		daily: {2, 2}, daily + "offsets.retention.minutes:1": {3, 2}, "rate:0": {1, 1},
		daily + "retention.ms:1d": {2, 2}, daily + "retention.bytes:1MB": {2, 2},
	} {
		a := setupOf(t, TopicValues{}, link).Answer(amount.EN)
		assert.Equal(t, want, [2]int{len(a.Parts), len(a.Charts)}, link)
	}
	for link, clamped := range map[string]bool{daily: false, daily + "retention.ms:1s": true} {
		note := setupOf(t, TopicValues{}, link).Answer(amount.EN).Scene.Note
		assert.Equal(t, clamped, note != say("box.scene.retention"), link)
	}
}

func TestAProducersPartsRepeatNothing(t *testing.T) {
	a := setupOf(t, Producer{}, "replication.factor:1").Answer(amount.EN)
	assert.Nil(t, a.Scene, "no lesson has one replica")
	assert.Equal(t, []string{say("delivery.cure.replicas")}, a.Parts[0].Lines)
	assert.Len(t, a.Parts[1].Lines, 1, "there is nothing to cure")
	assert.Len(t, a.Parts[3].Lines, 3, "an outage has its buffer")
	assert.Empty(t, setupOf(t, Producer{}, "client:Sarama").Answer(amount.EN).Details)
}
