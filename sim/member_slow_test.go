package sim_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/world"
)

const (
	classic     = " group.protocol=classic"
	kip848      = " group.protocol=consumer"
	cooperative = classic + " partition.assignment.strategy=CooperativeStickyAssignor"
	expiring    = " offsets.retention.minutes=1 offsets.retention.check.interval.ms=5000"
)

// groupOfThree is a group with a partition for each member, which has read some records.
func groupOfThree(t *testing.T, cluster, member string) *sim.Run {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=2"+cluster, "topic t partitions=3 replicas=2", "producer p",
		"consumer a t group=g"+member, "consumer b t group=g"+member, "consumer c t group=g"+member,
		"wait 20s", "produce p t count=7 key=k%d", "wait 6s")
	return r
}

func TestGroupEventsSayWhy(t *testing.T) {
	const flood = "processing-time g 2s whole-group;traffic p t every=200ms keys=1000;"
	for _, c := range []struct {
		reason        why.Why
		member, lines string
	}{
		{why.ClassicJoined, classic, "restart a"},
		{why.MembersChanged, classic, "close a"},
		{why.EagerRebalance, classic, "close a"},
		{why.ClassicAssigned, classic, "close a"},
		{why.CooperativeRebalance, cooperative, "restart a after=10s"},
		{why.PartitionsRevoked, cooperative, "restart a after=10s"},
		{why.ClassicTimedOut, classic, "crash a"},
		{why.MetadataChanged, classic + " metadata.max.age.ms=30000", "alter t partitions=4"},
		{why.RebalanceTimedOut, classic + " max.poll.interval.ms=10000", "crash a;close b"},
		{why.StaticReturned, kip848, "restart a group.instance.id=a;wait 15s;restart a"},
		{why.InstanceUnreleased, kip848,
			"restart a group.instance.id=a;wait 15s;crash a;restart a"},
		{why.BatchTooSlow, " max.poll.interval.ms=10000", flood + "wait 1s"},
		{why.SlowOnOnePartition, "", flood + "wait 1s"},
		{why.SlowProcessing, "", "close b;close c;wait 10s;" + flood + "wait 1s"},
		{why.OffsetsRetention, "", "close a;close b;close c"},
	} {
		t.Run(c.reason.Key(), func(t *testing.T) {
			r := groupOfThree(t, expiring, c.member)
			events := mustRun(t, r, strings.Split(c.lines+";wait 70s", ";")...)
			require.True(t, slices.ContainsFunc(events,
				func(e event.Event) bool { return e.Why == c.reason }))
		})
	}
}

func TestOnlyAnEagerRestartStopsOtherPartitions(t *testing.T) {
	for member, stopped := range map[string]int{"": 3, cooperative: 1, kip848: 1} {
		r := groupOfThree(t, " latency=300ms", member)
		endure(t, r, "restart b after=10s", "wait 30s")
		read := func(p world.GroupPartition) bool { return p.Unread == 0 }
		require.Len(t, slices.DeleteFunc(r.W.DescribeGroups()[0].Partitions, read), stopped, member)
	}
}

func TestAStaticMembersPartitionIsUnreadForItsDowntime(t *testing.T) {
	r := groupOfThree(t, "", classic)
	endure(t, r, "restart b group.instance.id=b", "wait 1m", "restart b after=10s", "wait 15s")
	var total api.Span
	for _, p := range r.W.DescribeGroups()[0].Partitions {
		total += p.Unread
	}
	require.InDelta(t, 10_000, total.MS(), 50)
}

func TestMoreMembersCureLagUnlessAKeyIsHot(t *testing.T) {
	lag := func(keys string, more ...string) int64 {
		r := groupOfThree(t, "", " processing=1s max.poll.records=2")
		endure(t, r, more...)
		endure(t, r, "traffic p t every=500ms "+keys, "wait 3m")
		return r.W.Counters().Lag
	}
	require.Greater(t, lag("keys=1000", "close b", "close c"), int64(150))
	require.Less(t, lag("keys=1000"), int64(20))
	require.Greater(t, lag("keys=1000 hot=80"), int64(100))
}

func TestKeysOfTraffic(t *testing.T) {
	ends := func(keys string) (sorted []int64) {
		r := sim.NewRun()
		endure(t, r, "cluster brokers=1", "topic t partitions=12", "producer p",
			"traffic p t "+keys, "wait 99500ms")
		for p := range int32(12) {
			sorted = append(sorted, r.W.LeaderReplica(0, p).Log.EndOffset)
		}
		slices.Sort(sorted)
		return sorted
	}
	require.Positive(t, ends("keys=1000")[0])
	require.InDelta(t, 82, ends("keys=1000 hot=80")[11], 2)
	require.EqualValues(t, 100, ends("keys=0")[11], "the sticky partitioner waits for batch.size")
}

func TestRecordsWithoutACommittedOffsetAreCounted(t *testing.T) {
	const (
		away  = "close a;close b;close c;produce p t count=5;jump 8d;restart a"
		added = "alter t partitions=4;produce p t partition=3 count=5;wait 6m"
	)
	for name, c := range map[string]struct {
		cluster, member, lines string
		skipped, reread        int64
		reason                 string
	}{
		"offsets are kept":   {" offsets.retention.minutes=20160", "", away, 0, 0, ""},
		"expired by default": {"", "", away, 5, 0, "offsets-expired"},
		"expired, latest":    {expiring, "", away, 5, 0, "offsets-expired"},
		"expired, earliest": {expiring, " auto.offset.reset=earliest", away, 0, 7,
			"offsets-expired"},
		"new partition, latest":   {"", classic, added, 5, 0, "new-partition"},
		"new partition, earliest": {"", classic + " auto.offset.reset=earliest", added, 0, 0, ""},
	} {
		t.Run(name, func(t *testing.T) {
			r := groupOfThree(t, c.cluster, c.member)
			endure(t, r, "alter t retention.ms=-1")
			endure(t, r, strings.Split(c.lines+";wait 20s", ";")...)
			require.Equal(t, c.skipped, r.W.Counters().Skipped)
			require.Equal(t, c.reread, r.W.Counters().Reread)
			for _, d := range r.W.Damage() {
				require.EqualValues(t, c.reason, d.Cause.Reason)
			}
		})
	}
}

func TestInvalidGroupCommandsChangeNothing(t *testing.T) {
	r := groupOfThree(t, "", cooperative)
	for command, want := range map[string]string{
		"consumer d t group=g" + kip848:                             "another group.protocol",
		"restart b partition.assignment.strategy=StickyAssignor":    "not modelled",
		"restart b group.instance.id=a/b":                           "ASCII letters",
		"restart b session.timeout.ms=5999":                         "expected 6000 to 1800000",
		"restart b heartbeat.interval.ms=45000":                     "must be lower",
		"restart b session.timeout.ms=9000 group.protocol=consumer": "cannot be set",
		"restart b max.poll.records=0":                              "expected 1 to",
		"restart p after=1s":                                        "not a group member",
		"restart-group h":                                           "has no consumers",
		"processing-time p 1s":                                      "not a group member",
		"processing-time a 0s":                                      "change nothing",
		"processing-time a 2h":                                      "out of range",
	} {
		before := r.W.Hash()
		require.ErrorContains(t, give(r, command), want, command)
		require.Equal(t, before, r.W.Hash(), command)
	}
}
