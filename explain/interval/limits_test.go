package interval_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/interval"
	"highwater/sim/trace"
)

// after finds an item at the end of some commands, which begin with a cluster of two brokers.
func after(t *testing.T, commands, item string) interval.Interval {
	player := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	const cluster = "cluster brokers=2 remote.log.storage.system.enable=true; "
	for command := range strings.SplitSeq(cluster+commands, "; ") {
		require.NoError(t, player.Do(command, trace.StepsMax), command)
	}
	names, err := interval.Parse([]string{item})
	require.NoError(t, err)
	return interval.Find(player.Timeline(),
		interval.Query{Names: names, Stop: player.Len(), World: player.World()})[0]
}

// lasts is an interval's length in whole seconds, and the setting that decides it.
func lasts(v interval.Interval) string {
	length, ended := v.Length()
	if v.From.Step == 0 {
		return "none"
	} else if !ended {
		return "open"
	}
	return strings.TrimSpace(fmt.Sprint(int64((length+api.Second/2)/api.Second), " s ", v.Config))
}

func TestHowALimitEnds(t *testing.T) {
	const (
		write   = "; producer p; produce p t records=(k=1)"
		compact = "topic t cleanup.policy=compact segment.ms=1000 "
		twice   = write +
			"; produce p t records=(k=2); wait 2s; produce p t records=(x=1); wait 30s"
	)
	for _, c := range []struct{ name, commands, item, want string }{
		{"by retention.ms", "topic t retention.ms=60000" + write, "retention", "60 s retention.ms"},
		{"at once", "topic t retention.ms=0" + write, "retention", "0 s retention.ms"},
		{"by the value of the moment", "topic t retention.ms=60000" + write +
			"; alter t retention.ms=90000", "retention", "90 s retention.ms"},
		{"unless it had run out", "topic t retention.ms=60000" + write +
			"; wait 10m; alter t retention.ms=900000", "retention", "60 s retention.ms"},
		{"a remote copy keeps it running", "topic t " +
			"remote.storage.enable=true retention.ms=3600000 local.retention.ms=1000 " +
			"segment.ms=1000" + write +
			"; wait 2s; produce p t records=(k=2); wait 11m; alter t retention.ms=7200000",
			"retention", "7200 s retention.ms"},
		{"not after its removal", "topic t retention.ms=60000" + write +
			"; alter t retention.ms=-1", "retention", "none"},
		{"not without a limit", "topic t retention.ms=-1" + write, "retention", "none"},
		{"or with a huge one", "topic t retention.ms=9000000000000" + write, "retention", "none"},
		{"or under compaction", compact + write, "retention", "none"},
		{"a segment by its age", "topic t segment.ms=9000" + write, "roll", "9 s segment.ms"},
		{"or by a new limit", "topic t segment.ms=9000" + write + "; alter t segment.ms=20000",
			"roll", "20 s segment.ms"},
		{"or by a shorter lag", "topic t cleanup.policy=compact max.compaction.lag.ms=5000" + write,
			"roll", "5 s max.compaction.lag.ms"},
		{"but not by an equal one", compact + "max.compaction.lag.ms=1000" + write, "roll",
			"1 s segment.ms"},
		{"a later timestamp delays it", "topic t segment.ms=9000" + write + " timestamps=(5000)",
			"roll",
			"14 s segment.ms"},
		{"an earlier one hastens it", "topic t segment.ms=9000; wait 5s" + write +
			" timestamps=(0)", "roll",
			"4 s segment.ms"},
		{"an age has no end", "topic t" + write, "age", "open"},
		{"nothing is compacted", compact + write + "; wait 30s", "compaction", "none"},
		{"the cleaner comes", compact + twice, "compaction", "15 s"},
		{"for the first partition only",
			"topic u; producer q; produce q u; wait 5s; " + compact + twice, "compaction", "10 s"},
		{"a tombstone has no horizon before a pass", "topic t; wait 1s" + write +
			"; produce p t records=(k)", "horizon:1", "open"},
		{"an offset that is not written has none", "topic t" + write, "tombstone:1", "none"},
		{"a stopped broker is fenced at once", "stop b1", "fencing:b1", "0 s"},
		{"a crashed broker is fenced by its session", "kill b1", "fencing:b1",
			"9 s broker.session.timeout.ms"},
		{"even if it comes back", "kill b1; wait 2s; start b1; wait 1m", "fencing:b1",
			"9 s broker.session.timeout.ms"},
		{"a broker that never fails has none", "wait 1s", "fencing:b1", "none"},
		{"and not with another's return", "kill b2; wait 2s; kill b1; wait 1s; start b2",
			"offline", "open"},
		{"an outage ends with its own broker",
			"kill b1; wait 2s; kill b2; start b2; wait 3s; start b1",
			"offline:b1", "5 s"},
	} {
		assert.Equal(t, c.want, lasts(after(t, c.commands, c.item)), c.name)
	}
}

func TestADeletionTakesOnlyTheEventsOfItsOffset(t *testing.T) {
	horizon := event.Event{Kind: event.HorizonSet, From: 5, To: 5}
	d := interval.Deletion{Offset: 5}
	for step, e := range []event.Event{
		{Kind: event.Appended, From: 5, To: 5, Part: 1}, {Kind: event.Appended, From: 6, To: 6},
		{Kind: event.Appended, From: 5, To: 5}, {Kind: event.Appended, From: 5, To: 5},
		{Kind: event.HorizonSet, To: 4}, horizon, horizon,
	} {
		d.Note(interval.Moment{Step: step + 1}, &e)
	}
	assert.Equal(t, []int{3, 6}, []int{d.Written.Step, d.Horizon.Step}, "the first of each")
}
