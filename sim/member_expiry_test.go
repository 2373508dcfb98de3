package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim"
)

// Kafka's OffsetMetadataManager.cleanupExpiredOffsets passes over a partition with a pending
// transactional commit, and keeps its group.
func TestWhichOffsetsExpire(t *testing.T) {
	const pending = "txn x begin;txn x offsets of=a;close a;wait 2m"
	for name, c := range map[string]struct {
		lines, state string
		committed    int64
	}{
		"the group has a member":      {"wait 2m", "Stable", 3},
		"within the retention":        {"close a;wait 50s", "Empty", 3},
		"after the retention":         {"close a;wait 70s", "Dead", -1},
		"a transaction commits it":    {pending, "Empty", 3},
		"the transaction has aborted": {pending + ";txn x abort;wait 10s", "Dead", -1},
	} {
		t.Run(name, func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=1"+expiring, "topic t", "producer p",
				"producer x transactional.id=x transaction.timeout.ms=600000", "txn x init",
				"produce p t count=3", "consumer a t group=g auto.offset.reset=earliest",
				"wait 10s")
			endure(t, r, strings.Split(c.lines, ";")...)
			g := r.W.Group(0, "g")
			require.Equal(t, c.committed, g.Offset(api.TP{}).Committed)
			require.Equal(t, c.state, g.State())
		})
	}
}

// The offset of a consumer with assigned partitions expires offsets.retention.minutes after its
// commit, by default after seven days, and auto.offset.reset then decides where it resumes.
func TestOffsetsOfAssignedPartitionsExpire(t *testing.T) {
	const (
		latest    = " auto.offset.reset=latest"
		committed = 2
		start     = 0
		end       = 3
	)
	for name, c := range map[string]struct {
		cluster, lines, reset string
		from                  int64
	}{
		"within the default":      {"", "wait 6d23h", latest, committed},
		"after the default":       {"", "wait 7d11m", "", start},
		"reset to the latest":     {"", "wait 7d11m", latest, end},
		"in a jump":               {"", "jump 7d11m", latest, end},
		"a shorter retention":     {expiring, "wait 70s", "", start},
		"a longer retention":      {" offsets.retention.minutes=20160", "jump 13d", "", committed},
		"a commit renews it":      {"", "jump 5d;commit a;jump 5d", "", committed},
		"until that one expires":  {"", "jump 5d;commit a;jump 8d", "", start},
		"a new coordinator":       {"", "jump 5d;stop b1;jump 3d", "", start},
		"all brokers restart":     {"", "outage begin;jump 8d;outage end;jump 1h", "", start},
		"a member of other topic": {"", "topic u;consumer m u group=g;jump 8d", "", start},
		"a member of this topic": {"", "consumer m t group=g enable.auto.commit=false;jump 8d", "",
			committed},
	} {
		t.Run(name, func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=3"+c.cluster, "topic t replicas=3 retention.ms=-1",
				"producer p", "produce p t count=2", "consume a t group=g", "commit a",
				"produce p t")
			endure(t, r, strings.Split(c.lines, ";")...)
			endure(t, r, "consume a t group=g"+c.reset)
			require.Equal(t, c.from, r.W.Consumer("a").Reading.From)
		})
	}
}

func TestOffsetsOfAnEmptyGroupExpireByDefault(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=1", "topic t retention.ms=-1",
		"producer p enable.idempotence=false", "produce p t count=3",
		"consumer a t group=g auto.offset.reset=earliest", "wait 10s", "close a", "wait 1m")
	require.Empty(t, r.W.Deadlines(), "an expiry that is a week away is not pending")
	endure(t, r, "jump 6d23h")
	require.Len(t, r.W.Deadlines(), 1)
	require.Equal(t, "Empty", r.W.Group(0, "g").State())
	endure(t, r, "jump 2h")
	require.Equal(t, "Dead", r.W.Group(0, "g").State())
}
