package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
	"highwater/tests/support/tally"
)

var groupProtocols = map[string]string{"classic": classic, "cooperative": cooperative,
	"consumer": kip848}

// idleGroup has two members that have read and committed a record in each of two partitions. Broker
// 1 is their coordinator.
func idleGroup(protocol string) string {
	member := " t group=g auto.offset.reset=earliest" + protocol
	return "cluster brokers=3 min.insync.replicas=2 transaction.max.timeout.ms=2000000000; " +
		"topic t partitions=2 replicas=3; producer p; " +
		"consumer a" + member + "; consumer b" + member + "; " + writeBoth + "; wait 1m"
}

const writeBoth = "produce p t partition=0; produce p t partition=1"

// restMoves disturb an idle group. The sandbox's placeholders apply.
var restMoves = []string{
	"send p t partition=0; send p t partition=1", "send p t partition=0; send p t partition=1",
	"kill BROKER", "stop BROKER", "start BROKER", "suspend BROKER", "resume BROKER",
	"cut PAIR BROKER", "network cut PAIR", "network heal PAIR", "split brokers=(BROKER)",
	"outage begin", "outage end", "acl PAIR deny t", "acl PAIR allow t", "elect t next",
	"crash PAIR", "close PAIR", "restart PAIR", "poll PAIR hang", "poll PAIR pause",
	"poll PAIR resume", "poll PAIR rewind", "alter t partitions=3",
	"restart PAIR auto.offset.reset=RESET", "restart PAIR group.instance.id=one", "delete-topic t",
	"drop request of=PAIR api=OffsetCommit",
}

// groupOutcome is what the members have read, and what their coordinator holds.
func groupOutcome(w *world.World) string {
	var out strings.Builder
	for _, g := range w.DescribeGroups() {
		fmt.Fprint(&out, g.State, " with ", g.Members, ":")
		for _, p := range g.Partitions {
			fmt.Fprintf(&out, " %d/%d/%d", p.Committed, p.Position, p.End)
		}
	}
	var records int64
	for i := range w.Members {
		records += w.Members[i].Records
	}
	c := w.Counters()
	return fmt.Sprintf("%s, read %d, reread %d, skipped %d", &out, records, c.Reread, c.Skipped)
}

// A resting fetch times out as if it had just been sent, and a sleeper's retries go on where they
// stood. So the two runs may be a request timeout apart. They are compared once that has passed,
// and without the phase of a rebalance that fails over and over.
func TestRestingAndSleepingChangeNothing(t *testing.T) {
	defer sim.SetMembersRest(sim.SetMembersRest(true))
	slept := tally.AtLeast(t, 20, "histories in which a member sleeps")
	rapid.Check(t, func(t *rapid.T) {
		seed := rapid.Uint64().Draw(t, "seed")
		hasSlept := false
		play := func(rests bool) (outcomes []string) {
			sim.SetMembersRest(rests)
			s := seededSandbox(t, seed)
			s.must(strings.Split(idleGroup(s.pick(classic, cooperative, kip848)), "; ")...)
			for len(outcomes) < 4 {
				if s.tryAll(s.pick(restMoves...)) != nil {
					continue
				}
				s.must(fmt.Sprintf("wait %dms", 160_000+s.draw.Below(20_000)))
				outcomes = append(outcomes,
					strings.Replace(groupOutcome(s.run.W), "Completing", "Preparing", 1))
				hasSlept = hasSlept || s.run.W.Members[0].IsAsleep() ||
					s.run.W.Members[1].IsAsleep()
			}
			return outcomes
		}
		require.Equal(t, play(false), play(true))
		slept.If(hasSlept)
	})
}

// The clients and coordinators of two clones share lists, which neither may change in place.
func TestTheFutureOfACloneLeavesAGroupAlone(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := newRandomSandbox(t)
		s.must(strings.Split(idleGroup(s.pick(classic, cooperative, kip848)), "; ")...)
		for range 8 {
			if s.tryAll(s.pick(restMoves...)) != nil {
				continue
			}
			s.must(fmt.Sprintf("wait %dus", 1+s.draw.Below(3000)))
			left := s.run
			before := left.W.Key(&key.Key{})
			s.run = left.Clone()
			s.must("wait 10s")
			require.Equal(t, before, left.W.Key(&key.Key{}))
		}
	})
}

// stuckGroups are the ways in which a group can wait for long, each with its cure.
var stuckGroups = []struct{ name, fault, cure string }{
	{name: "idle"},
	{"dark cluster", "outage begin", "outage end"},
	{"offsets under min ISR", "stop b2; stop b3; restart a", "start b2; start b3"},
	{"denied topic", "acl a deny t; acl b deny t", "acl a allow t; acl b allow t"},
	{"cut member", "network cut a", "network heal a"},
	{"split", "split brokers=(b1)", "heal b1 ctl; heal b1 b2; heal b1 b3"},
	{"unstable offset", "producer x transactional.id=x transaction.timeout.ms=2000000000; " +
		"txn x init; txn x begin; txn x offsets of=a; txn x offsets of=b; restart-group g",
		"restart x; txn x init"},
	{"hung member in a dark cluster", "poll a hang; outage begin", "outage end; poll a resume"},
}

// fallsOfAWait is what two members take that retry ten times a second, until they fall asleep after
// their next refresh. A week of heartbeats alone would be a million.
const fallsOfAWait = 30_000

// falls counts the messages and timers that a command takes.
func falls(t require.TestingT, r *sim.Run, command string) (n int) {
	r.Pulse = func(api.Time) { n++ }
	endure(t, r, command)
	r.Pulse = nil
	return n
}

func TestAGroupThatOnlyWaitsCostsLittleAndGoesOnAfterwards(t *testing.T) {
	defer sim.SetFallsMax(sim.SetFallsMax(3 * fallsOfAWait))
	for name, protocol := range groupProtocols {
		for _, stuck := range stuckGroups {
			t.Run(name+"/"+stuck.name, func(t *testing.T) {
				start := sim.NewRun()
				scenario.Play(t, start, idleGroup(protocol)+";"+stuck.fault+"; wait 3m")
				for _, long := range []string{"wait 7d", "jump 365d"} {
					r := start.Clone()
					require.Less(t, falls(t, r, long), fallsOfAWait, long)
					w := scenario.Play(t, r,
						stuck.cure+"; wait 6m; restart p; "+writeBoth+"; wait 1m")
					require.Equal(t, "Stable with 2: 2/2/2 2/2/2, read 4, reread 0, skipped 0",
						groupOutcome(w), long)
				}
			})
		}
	}
}

func TestAWeekCostsLittleWhateverHasHappenedToAGroup(t *testing.T) {
	defer sim.SetFallsMax(sim.SetFallsMax(3 * fallsOfAWait))
	rapid.Check(t, func(t *rapid.T) {
		s := newRandomSandbox(t)
		s.must(strings.Split(idleGroup(s.pick(classic, cooperative, kip848)), "; ")...)
		for range 5 {
			if s.tryAll(s.pick(restMoves...)) == nil {
				s.must("wait PAUSE")
			}
		}
		s.must("wait 7d")
		require.NoError(t, s.run.Err)
	})
}

func BenchmarkAWeekOfAnIdleGroup(b *testing.B) {
	for name, protocol := range groupProtocols {
		start := sim.NewRun()
		endure(b, start, strings.Split(idleGroup(protocol), "; ")...)
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				endure(b, start.Clone(), "wait 7d")
			}
		})
	}
}

func TestAMemberThatOnlyRefreshesItsMetadataStaysAwake(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), idleGroup(classic)+
		"; alter t partitions=3; close b; wait 5m")
	require.Len(t, w.Member("a").Owned, 3)
}
