package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/why"
	"highwater/sim"
	"highwater/tests/support/suite"
)

func TestLiveStories(t *testing.T) {
	tell(t, "testdata/live/*.txt", func(*testing.T, *lesson.Run) {})
}

func TestInvalidLiveCommandsChangeNothing(t *testing.T) {
	r := liveCluster(t)
	endure(t, r, "add-broker", "add-broker", "add-broker", "add-broker", "crash b", "cut a b1")
	for command, want := range map[string]string{
		"add-broker":           "too many brokers; expected at most 7",
		"consumer a t group=g": "already exists",
		"consume a t":          "already exists",
		"consumer c u group=g allow.auto.create.topics=false": "no topic",
		"restart a auto.offset.reset=x":                       "earliest or latest or none",
		"restart a session.timeout.ms=1":                      "expected 6000 to",
		"restart a max.poll.interval.ms=0":                    "expected 1 to",
		"restart a fetch.min.byte=1":                          "did you mean fetch.min.bytes",
		"poll p pause":                                        "not a group member",
		"poll b pause":                                        "has stopped",
		"poll a resume":                                       "change nothing",
		"commit b":                                            "has stopped",
		"traffic a t":                                         "needs a producer",
		"traffic p t every=0":                                 "out of range",
		"traffic p t partition=9":                             "no partition",
		"traffic p __consumer_offsets":                        "internal topic",
		"jump 0":                                              "longer than zero",
	} {
		before := r.W.Hash()
		require.ErrorContains(t, give(r, command), want, command)
		require.Equal(t, before, r.W.Hash(), command)
	}
}

func TestTrafficStopsAtItsLimit(t *testing.T) {
	r := liveCluster(t)
	r.W.Traffic[0].Sent = 99_999
	var reasons []why.Why
	for _, e := range mustRun(t, r, "wait 2s") {
		reasons = append(reasons, e.Why)
	}
	require.Contains(t, reasons, why.TrafficLimit)
	require.Empty(t, r.W.Traffic)
}

// After any faults are repaired, the group is balanced and has received every record.
func TestGroupsRecoverFromRandomFaults(t *testing.T) {
	moves := strings.Split("crash M;close M;restart M;restart M;commit M;poll M pause;"+
		"poll M hang;poll M resume;poll M rewind;cut M B;heal M B;kill B;stop B;start B;start B;"+
		"cut B ctl;heal B ctl;cut b1 B;heal b1 B;acl M deny t;acl M allow t;add-broker;"+
		"alter t partitions=5;restart p;produce p t;wait 7s;wait 50s;jump 1h", ";")
	seeds := 30
	if !suite.Full {
		seeds = 3
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random, r := api.Rand(seed), liveCluster(t)
			endure(t, r, "consumer c t group=g auto.offset.reset=earliest")
			for range 30 {
				move := strings.NewReplacer("M", string("abc"[random.Below(3)]), "B",
					fmt.Sprint("b",
						1+random.Below(3))).Replace(moves[random.Below(int64(len(moves)))])
				snapshot, hash := r.W.Clone(), r.W.Hash()
				t.Log(move, give(r, move, "wait 1s")) // a move may not apply
				require.Equal(t, hash, snapshot.Hash())
				requireExclusiveOwners(t, r)
			}
			requireCheapJump(t, r.Clone())
			repairCluster(t, r)
			require.Equal(t, "Stable", r.W.Groups[0].State())
			var delivered, written int64
			for _, m := range r.W.Members {
				delivered += m.Records
				require.InDelta(t, float64(len(r.W.Topics()[0].Parts))/3, len(m.Owned), 0.9)
			}
			for _, p := range r.W.DescribeGroups()[0].Partitions {
				written += p.End
			}
			c := r.W.Counters()
			require.Equal(t, written, delivered-c.Reread)
			require.Zero(t, c.Lag+c.Lost+c.Duplicated, "%+v", c)
			for _, d := range r.W.Damage() {
				if d.Kind == "reordered" { // idempotence orders only the requests of one process
					require.EqualValues(t, "late-process", d.Cause.Reason)
				}
			}
		})
	}
}

func requireExclusiveOwners(t *testing.T, r *sim.Run) {
	var taken assignor.Set
	for _, m := range r.W.Members {
		if r.W.Groups[0].Session(&m) != nil {
			require.Zero(t, taken&m.Partitions())
			taken |= m.Partitions()
		}
	}
}

func repairCluster(t *testing.T, r *sim.Run) {
	for _, cut := range r.W.Net.Cuts {
		endure(t, r, "heal "+r.W.Name(cut.A)+" "+r.W.Name(cut.B))
	}
	for _, b := range r.W.Brokers() {
		if !b.Up {
			endure(t, r, "start "+b.ID.String())
		}
	}
	for _, id := range r.W.Topics()[0].Denied {
		endure(t, r, "acl "+r.W.Name(id)+" allow t")
	}
	for _, m := range r.W.Members {
		if !m.Polling() || m.Paused {
			endure(t, r, "restart "+m.Name)
		}
	}
	endure(t, r, "traffic p t stop", "wait 5m")
}

func TestBranchesDoNotOverwriteEachOthersLogs(t *testing.T) {
	trunk, expected := liveCluster(t), liveCluster(t)
	for range 10 {
		branch := trunk.Clone()
		endure(t, trunk, "wait 3s")
		endure(t, expected, "wait 3s")
		endure(t, branch, "produce p t count=6 key=k%d value=branch", "wait 3s")
		for i, r := range trunk.W.Broker(1).Replicas {
			require.Equal(t, expected.W.Broker(1).Replicas[i].Log.Segments, r.Log.Segments)
		}
	}
}

func TestISRCommandOnABrokerThatMissedATopicDeletion(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=2", "topic t replicas=2", "cut b2 ctl", "delete-topic t")
	require.ErrorContains(t, give(r, "isr b2 out"), "not a follower")
}
