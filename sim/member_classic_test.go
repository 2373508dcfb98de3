package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim"
)

// The counts are those of testdata/kafka-groups/slow-join-cooperative-expelled.rec.
func TestAMemberExpelledWhileJoiningHasItsRecordsReadTwice(t *testing.T) {
	const member = " t group=g auto.offset.reset=earliest session.timeout.ms=12000" + cooperative
	r := sim.NewRun()
	endure(t, r, "cluster brokers=1", "topic t partitions=2", "producer p",
		"produce p t partition=0 count=20", "produce p t partition=1 count=20",
		"consumer a"+member+" max.poll.records=10 processing=3s", "wait 14s", "consumer b"+member)
	events := mustRun(t, r, "wait 3m")
	left := events[slices.IndexFunc(events,
		func(e event.Event) bool { return e.Kind == event.MemberLeft })]
	require.Equal(t, why.ClassicTimedOut, left.Why)
	require.True(t, eventview.MemberLeft(&left).WasJoining, "its JoinGroup response was unread")
	require.EqualValues(t, 30, r.W.Counters().Reread)
}

func TestOnlyTheHeartbeatThreadNoticesALatePoll(t *testing.T) {
	r := groupOfThree(t, "", classic)
	endure(t, r, "crash c", "consumer d t group=g max.poll.interval.ms=5000"+classic, "wait 1s")
	events := mustRun(t, r, "poll d hang", "wait 2m") // while the group waits for c
	var reasons []why.Why
	for _, e := range events {
		if e.Kind == event.MemberLeft && e.Node == r.W.Member("d").ID {
			reasons = append(reasons, e.Why)
		}
	}
	require.Equal(t, []why.Why{why.ClassicTimedOut}, reasons)
}

func TestAMemberThatHangsWhileJoiningLosesItsPartitionsWithItsSession(t *testing.T) {
	r := groupOfThree(t, "", cooperative)
	endure(t, r, "crash c", "close b", "wait 5s", "poll a hang", "wait 1m")
	require.NotNil(t, r.W.Group(0, "g").Session(r.W.Member("a")))
	endure(t, r, "wait 1m")
	require.Nil(t, r.W.Group(0, "g").Session(r.W.Member("a")))
	require.NotEmpty(t, r.W.Member("a").Owned, "only a poll tells it")
	events := mustRun(t, r, "poll a resume", "wait 1s")
	require.True(t, slices.ContainsFunc(events,
		func(e event.Event) bool { return e.Why == why.MemberFenced }))
}

// Kafka's completeClassicGroupJoin restarts the session of every member.
func TestAMemberThatMissesAJoinPhaseGetsANewSession(t *testing.T) {
	r := groupOfThree(t, "", classic+" session.timeout.ms=20000 max.poll.interval.ms=15000")
	endure(t, r, "restart b group.instance.id=b", "wait 10s", "close b", "close c", "wait 25s")
	require.Len(t, r.W.Group(0, "g").Sessions, 2)
	endure(t, r, "wait 6s")
	require.Len(t, r.W.Group(0, "g").Sessions, 1)
}

// The member polls at 3 s and every 20 s after that. It sends SyncGroup at 63 s, and at 83 s takes
// its assignment and commits for the next rebalance, of which a heartbeat has told it.
func TestAMemberRejoinsInThePollThatEndsAnOutdatedRebalance(t *testing.T) {
	const member = " t group=g auto.offset.reset=earliest" + cooperative
	r := sim.NewRun()
	endure(t, r, "cluster brokers=1", "topic t", "producer p", "produce p t count=100",
		"consumer a"+member+" max.poll.records=10 processing=2s", "wait 10s", "consumer b"+member,
		"wait 60s", "consumer c"+member, "wait 30s")
	require.Equal(t, "PreparingRebalance", r.W.Group(0, "g").State())
	endure(t, r, "wait 10s")
	require.Equal(t, "CompletingRebalance", r.W.Group(0, "g").State())
}

func TestAGroupWithoutACoordinatorIsReportedUnlessOneIsAboutToBeElected(t *testing.T) {
	for name, c := range map[string]struct {
		cluster, lines string
		reported       bool
	}{
		"the only replica dies": {" offsets.topic.replication.factor=1", "kill b1", true},
		"no quorum elects":      {"", "quorum down;kill b1", true},
		"an ordinary failover":  {"", "kill b1", false},
	} {
		t.Run(name, func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=3"+c.cluster, "topic t assignment=(b2:b3)", "producer p",
				"consumer a t group=g"+classic, "wait 10s", "produce p t")
			require.EqualValues(t, 1, r.W.Group(0, "g").Coordinator)
			events := mustRun(t, r, strings.Split(c.lines+";produce p t;wait 1m", ";")...)
			blocked := slices.DeleteFunc(events,
				func(e event.Event) bool { return e.Kind != event.GroupBlocked })
			require.Equal(t, c.reported, len(blocked) > 0)
			if c.reported {
				const want = "a group-blocked g COORDINATOR_NOT_AVAILABLE offsets-offline"
				require.Equal(t, []string{want}, r.W.Lines(blocked))
			}
		})
	}
}

// Whatever busy, static and misconfigured members have done, the group settles once they behave.
func TestClassicGroupsSettle(t *testing.T) {
	moves := strings.Split("crash M;close M;restart M;restart M;restart M after=10s;poll M hang;"+
		"poll M resume;cut M b1;heal M b1;heal M b1;processing-time M 2s;processing-time M 500ms;"+
		"restart M group.instance.id=M;restart M group.instance.id=M;restart M group.instance.id=a;"+
		"restart M partition.assignment.strategy=range,roundrobin;restart M"+cooperative+";"+
		"restart M session.timeout.ms=6000;restart M max.poll.interval.ms=9000;"+
		"restart M enable.auto.commit=false;wait 4s;wait 7s;wait 20s;wait 50s", ";")
	for seed := range 40 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := api.Rand(seed)
			r := groupOfThree(t, " latency=100ms", cooperative+" max.poll.records=5 processing=1s")
			endure(t, r, "traffic p t every=700ms keys=100")
			for range 25 {
				move := strings.ReplaceAll(moves[random.Below(int64(len(moves)))], "M",
					string("abc"[random.Below(3)]))
				t.Log(move, give(r, move, "wait 1s")) // a move may not apply
			}
			endure(t, r, "traffic p t stop")
			for _, cut := range r.W.Net.Cuts {
				endure(t, r, "heal "+r.W.Name(cut.A)+" "+r.W.Name(cut.B))
			}
			endure(t, r, "restart-group g group.instance.id=null enable.auto.commit=true "+
				"session.timeout.ms=45000 max.poll.interval.ms=300000"+cooperative, "wait 20m")
			g := r.W.Group(0, "g")
			require.Equal(t, "Stable", g.State())
			require.Zero(t, g.Classic.Deadline)
			for _, m := range r.W.Members {
				require.Len(t, m.Owned, 1, m.Name)
			}
			require.Zero(t, r.W.Counters().Lag)
		})
	}
}
