package interval_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
)

const (
	// compacted has a topic whose records the cleaner first sees after 15 s.
	compacted = "topic t cleanup.policy=compact segment.ms=1000 partitions=2 replicas=2; " +
		"producer p; "
	roll     = "wait 2s; produce p t partition=0 records=(x=1); "
	replaced = compacted + "produce p t partition=0 records=(k=1, k=2); " + roll
	member   = "topic t; producer p; consumer c t group=g auto.commit.interval.ms=60000; " +
		"consumer d t group=h; wait 4s; produce p t; wait 1s"
)

func TestWhenATimerEndsAnInterval(t *testing.T) {
	const segment = "topic t segment.ms=9000; producer p; "
	for _, c := range []struct{ rule, commands, item, want string }{
		{"a timer that the trace does not reach", member, "auto-commit:c",
			"59 s auto.commit.interval.ms"},
		{"an earlier end in the trace wins", member + "; commit c", "auto-commit:c",
			"1 s auto.commit.interval.ms"},
		{"a command holds the timer back", "kill b1; quorum down; wait 11s", "fencing:b1", "open"},
		{"but not for longer than a last attempt takes", "kill b1; quorum down; wait 9500ms",
			"fencing:b1", "9 s broker.session.timeout.ms"},
		{"the cleaner's pass is not foreseen", replaced + "kill b2", "until-cleaner:b2", "open"},
		{"only seen", replaced + "kill b2; wait 20s", "until-cleaner:b2", "13 s"},
		{"a pass leaves another topic uncompacted",
			replaced + "topic u; produce p u; wait 20s", "compaction", "15 s"},
		{"and another partition", replaced + "produce p t partition=1; wait 20s", "compaction",
			"15 s"},
		{"a timestamp under a second ahead is the time of the write",
			segment + "produce p t records=(k=1) timestamps=(900)", "roll", "9 s segment.ms"},
		{"and so is one as far behind",
			segment + "wait 900ms; produce p t records=(k=1) timestamps=(0)", "roll",
			"9 s segment.ms"},
		{"a mirror's own records begin nothing",
			"cluster mirror.version=1; topic t; mirror ab start from=1 on=2; wait 3s", "age",
			"none"},
	} {
		assert.Equal(t, c.want, lasts(after(t, c.commands, c.item)), c.rule)
	}
}

func TestAnIntervalHasTheSettingOfItsOwnNode(t *testing.T) {
	const classic = " t group=g group.protocol=classic session.timeout.ms="
	for _, c := range []struct {
		commands, item string
		want           api.Span
	}{
		{member, "auto-commit:c", api.Minute},
		{member, "auto-commit:d", 5 * api.Second},
		{member + "; poll c hang; wait 1s; crash c", "session:c", 45 * api.Second},
		{"topic t; consumer c" + classic + "10000; consumer d" + classic + "20000; wait 8s; " +
			"crash d; crash c", "session:c", 10 * api.Second},
		{"topic t; producer p; produce p t; consume c t group=g; commit c", "offsets:c",
			7 * api.Day},
	} {
		assert.Equal(t, c.want, after(t, c.commands, c.item).Configured, c.commands)
	}
}

func TestWhichRecordsGetAHorizon(t *testing.T) {
	const tombstone = compacted + "produce p t partition=0 records=(k"
	const aborted = compacted + "alter t min.cleanable.dirty.ratio=0; " +
		"producer x transactional.id=x; txn x init; txn x begin; " +
		"produce x t partition=0 records=(k=1); txn x abort; "
	kept := after(t, tombstone+", other=1); "+roll+"wait 20s", "horizon")
	assert.Equal(t, "86415 s delete.retention.ms", lasts(kept), "a day after the pass")
	assert.Equal(t, api.Day, kept.Configured)
	assert.False(t, kept.Marker)
	assert.True(t, after(t, aborted+roll+"wait 20s; "+roll+roll+"wait 30s", "horizon").Marker)
	assert.Equal(t, "none", lasts(after(t, replaced+"wait 20s", "horizon")), "a value gets none")

	overwritten := after(t, tombstone+", k=1); "+roll+"wait 20s", "horizon:0")
	assert.NotZero(t, overwritten.Cancelled, "a later record has replaced it")
	assert.Empty(t, overwritten.Config)
}
