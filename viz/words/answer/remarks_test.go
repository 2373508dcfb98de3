package answer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/words/fates"
)

// answerTo is the whole answer of a history, as plain text.
func answerTo(t *testing.T, lang i18n.Lang, commands string) string {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for text := range strings.SplitSeq(commands, "; ") {
		require.NoError(t, p.Do(text, trace.StepsMax), text)
	}
	tl := p.Timeline()
	run := Run{Timeline: tl, Last: tl.Len(),
		Words: fates.Words{Table: fate.Read(tl, 1, tl.Len(), nil), Texts: texts, Lang: lang}}
	var said []string
	for _, f := range run.Findings() {
		said = append(said, markup.Plain(f.Note().Sentences()))
	}
	return strings.Join(strings.Fields(strings.Join(said, " ")), " ")
}

func TestARunWithoutHarmSaysWhatItsOwnLinesHaveDecided(t *testing.T) {
	const compacted = "cluster; topic t cleanup.policy=compact delete.retention.ms=100 " +
		"segment.ms=100 min.cleanable.dirty.ratio=0.01; producer p; " +
		"produce p t records=(a=1, a) every=1s; wait 1m; produce p t records=(b=1); wait 1h"
	for _, c := range []struct{ rule, commands, begins, has, never string }{
		{rule: "a roll has its numbers", commands: "cluster; topic t segment.bytes=1048576; " +
			"producer p; produce p t count=7 size=300000",
			begins: "With segment.bytes = 1 MiB, t-0 rolled to a new segment 2 times by size.",
			has:    "would exceed", never: "retention"},
		{rule: "a hold is told while it lasts", commands: compacted,
			begins: "a ∅ is still in t-0.", has: "needs a newly closed segment"},
		{rule: "and its cause once it is over",
			commands: compacted + "; produce p t records=(c=1); wait 1m",
			has:      "removed the tombstone at offset 1 of t-0 after 1 h 1 min"},
		{rule: "a broker's default counts as its topic's setting",
			commands: "cluster log.retention.ms=1; topic t; producer p; wait 1m; produce p t; wait 6m",
			begins:   "With log.retention.ms = 1 ms, the records", has: "log.retention.check"},
		{rule: "a default is named once it has decided",
			commands: "cluster; topic t; producer p; produce p t; jump 8d",
			begins:   "Because of retention.ms, the records of t-0 before offset 1 were deleted"},
		{rule: "a deleted record's age counts from its write", commands: "cluster; " +
			"topic t retention.ms=86400000 segment.ms=3600000; producer p; produce p t; wait 2h; " +
			"produce p t; wait 23h", has: "before offset 1 were deleted after 24 h"},
		{rule: "a member without a partition is named", commands: "cluster; topic t; " +
			"consumer c t group=g; consumer d t group=g; wait 15s",
			begins: "Consumer d has no partition in group g."},
		{rule: "a marker takes an offset", commands: "cluster; topic t; " +
			"producer p transactional.id=p; txn p init; txn p begin; produce p t count=2; " +
			"txn p commit; wait 1s", has: "offset 2 of t-0 is a transaction's marker"},
		{rule: "a setting that decided nothing says so", commands: "cluster brokers=3; " +
			"topic t replicas=3 min.insync.replicas=2; producer p; produce p t",
			begins: "1 record was acknowledged", has: "min.insync.replicas=2 decided nothing"},
		{rule: "but not if the run goes otherwise without it", commands: "cluster; " +
			"topic t retention.ms=-1; producer p; produce p t; jump 8d", never: "decided nothing"},
		{rule: "a consumer that starts late is told why", commands: "cluster; topic t; " +
			"producer p; produce p t records=(a=1); consumer c t group=g; wait 10s",
			begins: "c has not got a=1 from t-0.", has: "auto.offset.reset=latest"},
		{rule: "a fault has its effect", commands: "cluster brokers=3; topic t replicas=3; " +
			"producer p; produce p t; kill b1; wait 20s",
			begins: "No record was lost, duplicated or skipped after kill b1.", has: "leader"},
		{rule: "there is no all-clear without a leader",
			commands: "cluster; topic t; producer p; produce p t; kill b1; wait 20s",
			begins:   "t-0 has no running leader", never: "No record"},
	} {
		said := answerTo(t, i18n.EN, c.commands)
		assert.True(t, strings.HasPrefix(said, c.begins), "%s: %s", c.rule, said)
		assert.Contains(t, said, c.has, c.rule)
		assert.True(t, c.never == "" || !strings.Contains(said, c.never), "%s: %s", c.rule, said)
		assert.NotRegexp(t, `[{\[]`, said+answerTo(t, i18n.RU, c.commands), c.rule)
	}
}

func TestADecisionIsCreditedToTheValueThatWasInForce(t *testing.T) {
	const written = "; producer p; produce p t count=3; wait 10m"
	for _, c := range []struct{ rule, commands, has, never string }{
		{rule: "a later value has not decided", commands: "cluster; topic t retention.ms=1000" +
			written + "; alter t retention.ms=604800000",
			has: "With retention.ms = 1 s, the records", never: "7 d"},
		{rule: "nor has a broker's default that the topic overrides",
			commands: "cluster log.retention.hours=168; topic t retention.ms=1000" + written,
			has:      "With retention.ms = 1 s, the records", never: "168"},
		{rule: "nor a producer's after its restart", commands: "cluster; topic t; " +
			"producer p acks=0; produce p t; wait 1s; restart p acks=all",
			has: "With acks=0, producer p waited for no response", never: "With acks=all"},
		{rule: "each value is told", commands: "cluster; topic t; producer p acks=all; " +
			"producer q acks=1; produce p t; produce q t", has: "With acks=1", never: "nothing"},
		{rule: "retention gets no credit for a later deletion",
			commands: "cluster; topic t retention.ms=60000" + written +
				"; produce p t count=4; delete-records t before=7",
			has: "before offset 3", never: "offset 7"},
		{rule: "the smaller limit of a segment's age rolls it", commands: "cluster; topic t " +
			"cleanup.policy=compact max.compaction.lag.ms=60000; producer p; " +
			"produce p t records=(a=1); wait 2m; produce p t records=(b=2)",
			has: "With max.compaction.lag.ms = 1 min, t-0 rolled", never: "segment.ms"},
		{rule: "a default that has decided is not idle", commands: "cluster; topic t " +
			"cleanup.policy=delete retention.ms=1000" + written,
			has: "were deleted", never: "decided nothing"},
		{rule: "an operator's election is not the setting's", commands: "cluster brokers=2; " +
			"topic t replicas=2 unclean.leader.election.enable=false; producer p; produce p t; " +
			"stop b2; wait 1m; kill b1; start b2; wait 20s; elect t unclean; wait 1s",
			has: "No record was lost", never: "With unclean"},
		{rule: "lingering makes one batch", commands: "cluster; topic t; " +
			"producer p linger.ms=2000; send p t count=5 every=100ms; wait 5s",
			has:   "With linger.ms = 2 s, producer p sent its records to t-0 in 1 batch.",
			never: "nothing"},
	} {
		said := answerTo(t, i18n.EN, c.commands)
		assert.Contains(t, said, c.has, c.rule)
		assert.NotContains(t, said, c.never, c.rule)
	}
}

func TestARecordReadBeforeACutoverIsNotMissedInTheCopy(t *testing.T) {
	text := answerTo(t, i18n.EN, "cluster mirror.version=1; cluster mirror.version=1; topic t; "+
		"producer p; consumer c t group=g auto.offset.reset=earliest; "+
		"mirror m start from=1 on=2 topics=(t); produce p t records=(a=1); wait 130s; "+
		"mirror m stop topics=(t); wait 1s; restart c on=2; wait 10s")
	assert.NotEmpty(t, text)
	assert.NotContains(t, text, "has not got")
}
