package sim_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/txn"
	"highwater/sim/observe"
	"highwater/sim/world"
	"highwater/tests/support/fixedseed"
	"highwater/tests/support/tally"
)

// recountThemes each add moves to the sandbox's, often enough that they meet. A move can be several
// commands.
var recountThemes = [][]string{
	{},
	{ // crashes within a batch
		"processing-time GROUP 2s whole-group; traffic p t every=700ms; wait 15s",
		"crash MEMBER", "close MEMBER", "restart MEMBER", "commit MEMBER; crash MEMBER",
		"processing-time h 2s whole-group; traffic p t every=700ms; wait 15s; commit c; crash c",
	},
	{ // offset resets
		"close c; wait 12s; reset-offsets h t to=OFFSET; restart c auto.offset.reset=RESET",
		"close a; close b; wait 12s; reset-offsets g t to=LATEST; restart-group g PROTOCOL",
		"poll MEMBER pause; wait 5s; poll MEMBER skip; poll MEMBER resume",
		"restart-group GROUP auto.offset.reset=latest enable.auto.commit=false",
	},
	{ // recreated topics
		"delete-topic t; wait PAUSE; topic t partitions=ONETWO replicas=3",
		"restart-group GROUP auto.offset.reset=latest", "wait 12s",
	},
	{ // compaction and jumps
		"alter t cleanup.policy=compact min.cleanable.dirty.ratio=0.01; " +
			"traffic p t every=1s keys=2; wait 20s",
		"close c; wait 25s; restart c auto.offset.reset=RESET", "poll MEMBER rewind",
		"poll MEMBER skip",
		"traffic p t stop; wait 5s; jump 20m; traffic p t every=1s keys=2",
	},
	{ // mirrors
		"add-mirror; wait 5s", "kill 2BROKER", "restart MEMBER on=1",
		"add-mirror; wait 5s; network cut 1 2; wait 5s; mirror a-to-b stop; wait 9s; restart p on=2",
		"add-mirror; wait 5s; network cut 1 2; wait 5s; outage begin on=1; mirror a-to-b stop; " +
			"wait 9s; outage end on=1; wait 9s",
		"add-mirror; restart MEMBER on=2 auto.offset.reset=RESET",
		"add-mirror; consumer d t group=k enable.auto.commit=false; wait 12s; close d; wait 5s; " +
			"restart d on=2",
	},
}

// themedMoves makes about a third of the moves those of a theme.
func themedMoves(theme []string) []string {
	moves := slices.Clone(sandboxMoves)
	for len(theme) > 0 && 2*len(moves) < 3*len(sandboxMoves) {
		moves = append(moves, theme...)
	}
	return moves
}

// reached is what a history has exercised while its recount was conclusive.
type reached map[string]bool

// recountMinimums is how many of a hundred histories must reach each.
var recountMinimums = map[string]int{
	"the end": 80, "lost": 15, "duplicated": 3, "reordered": 1, "reread": 20, "skipped": 25,
	"a slow batch": 10, "a classic rebalance": 30, "unprocessed records": 4,
	"a skip in an abandoned batch": 1, "a skip by an offset reset": 1, "a skip by a seek": 4,
	"a skip in a recreated topic": 2, "a skip in another cluster": 3, "a loss in a failover": 3,
	"a read of a compacted log": 3, "a jump": 3,
}

// reachedByReason names what damage with a kind and reason shows.
var reachedByReason = map[string]string{
	"skipped early-commit":    "a skip in an abandoned batch",
	"skipped crash":           "a skip in an abandoned batch",
	"skipped offsets-reset":   "a skip by an offset reset",
	"skipped seek":            "a skip by a seek",
	"skipped recreated-topic": "a skip in a recreated topic",
	"skipped other-cluster":   "a skip in another cluster",
	"lost failover":           "a loss in a failover",
}

func (seen reached) note(what string, holds bool) { seen[what] = seen[what] || holds }

func (seen reached) step(r *recount, step event.Step, before world.Counters) {
	for _, m := range r.w.Members {
		seen.note("a slow batch", m.Busy())
		seen.note("a classic rebalance", m.Rejoining() && len(m.Owned) > 0)
	}
	for _, g := range r.w.DescribeGroups() {
		seen.note("unprocessed records", g.Unprocessed > 0)
	}
	for _, e := range step.Events {
		seen.note("a read of a compacted log", e.Kind == event.MemberFetched && r.spansGap(e))
	}
	seen.note("a jump", strings.HasPrefix(step.Cause.Line, "jump"))
	if r.Counters != before {
		for _, d := range r.w.Damage() {
			seen[string(d.Kind)] = true
			seen[reachedByReason[string(d.Kind)+" "+string(d.Cause.Reason)]] = true
		}
	}
}

// spansGap reports whether a fetch covered the offset of a compacted record.
func (r *recount) spansGap(e event.Event) bool {
	for _, writes := range r.compacted[api.TP{Topic: e.Topic, Partition: e.Part}] {
		if e.From <= writes[0].offset && writes[0].offset < e.To {
			return true
		}
	}
	return false
}

// After every step, the counters and the clients' cards agree with a recount that identifies
// records by their values.
func TestCountersEqualARecount(t *testing.T) {
	tallies := map[string]*tally.Counter{}
	for _, what := range slices.Sorted(maps.Keys(recountMinimums)) {
		tallies[what] = tally.AtLeast(t, recountMinimums[what], "histories with "+what)
	}
	rapid.Check(t, recountProperty(tallies))
}

// A frozen leader wakes up while its successor is down, and acknowledges records at offsets that
// the successor has long deleted.
func TestAStaleLeaderOfAnOfflinePartitionLosesItsWrites(t *testing.T) {
	fixedseed.Replay(t, "22366852798855", recountProperty(nil))
}

func TestAnOffsetThatWasOnlyEverResetCanExpireAndSkip(t *testing.T) {
	fixedseed.Replay(t, "1798221793211", recountProperty(nil))
}

func TestATopicIsDeletedUnderAnIdleFollowersFetch(t *testing.T) {
	fixedseed.Replay(t, "7019110431872", recountProperty(nil))
}

func TestASingleReadCanBeTheFirstToSkipInARecreatedTopic(t *testing.T) {
	fixedseed.Replay(t, "25161109101955", recountProperty(nil))
}

func TestASingleReadFindsATopicThatWasRecreatedSeveralTimes(t *testing.T) {
	fixedseed.Replay(t, "18274565682343", recountProperty(nil))
}

func TestATruncatedWriteIsNoDuplicateOnceItsOffsetHasExpired(t *testing.T) {
	fixedseed.Replay(t, "6127245201192", recountProperty(nil))
}

func TestAnExpiredOffsetCanHaveHeldARecordOfAnOlderEpoch(t *testing.T) {
	fixedseed.Replay(t, "23936918887113", recountProperty(nil))
}

func TestADeposedLeadersWriteCanBeCommittedAndExpireBeforeItsAck(t *testing.T) {
	fixedseed.Replay(t, "4306286542730", recountProperty(nil))
}

func recountProperty(tallies map[string]*tally.Counter) func(*rapid.T) {
	return func(t *rapid.T) {
		s := newRandomSandbox(t)
		r := newRecount(s.run.W)
		s.run.Observer = &observe.Observer{World: r.w, Before: r.overhear,
			After: func(observe.Happening, *world.World) {}}
		seen := reached{}
		s.observe = func(step event.Step) {
			for _, m := range r.w.Members {
				if m.Batch.Records > m.Config.BatchLimit() {
					t.Fatalf("%s has a batch of %d records", m.Name, m.Batch.Records)
				}
			}
			before := r.Counters
			if !r.inconclusive {
				r.step(step)
			}
			if !r.inconclusive {
				requireCounters(t, r)
				requireCards(t, r)
				seen.step(r, step, before)
			}
		}
		s.play(themedMoves(recountThemes[s.draw.Below(int64(len(recountThemes)))]))
		s.heal()
		if !r.inconclusive {
			requireDamage(t, r)
			seen["the end"] = true
		}
		for what, counter := range tallies {
			counter.If(seen[what])
		}
	}
}

func requireCounters(t *rapid.T, r *recount) {
	got, want := r.w.Counters(), r.Counters
	for _, g := range r.w.DescribeGroups() {
		var lag, unprocessed int64
		for _, p := range g.Partitions {
			requireGroupRow(t, r, &g, p)
			lag += p.Lag
			unprocessed += r.unprocessed(&g, p)
		}
		if g.Lag != lag || g.Unprocessed != unprocessed {
			t.Fatalf("%+v: the recount has lag %d, unprocessed %d", g, lag, unprocessed)
		}
		if slices.ContainsFunc(r.w.Members,
			func(m world.Member) bool { return m.Group == g.Name && m.Cluster == g.Cluster }) {
			want.Lag += lag
		}
	}
	if got != want {
		t.Fatalf("at %s the counters are %+v, the recount %+v", r.w.Now, got, want)
	}
}

// requireGroupRow checks a row of a group's card while both of its logs can be read.
func requireGroupRow(t *rapid.T, r *recount, g *world.GroupDescription, row world.GroupPartition) {
	_, leader := r.w.ActiveLeader(g.Cluster, row.TP)
	if leader == nil || g.Coordinator == 0 {
		return
	}
	topic := r.w.Clusters[g.Cluster].Image().TopicIndex(metadata.ConsumerOffsets)
	parts := int32(len(r.w.Clusters[g.Cluster].Image().Topics[topic].Parts))
	offsets := r.w.Broker(g.Coordinator).Replica(topic, txn.PartitionFor(g.Name, parts))
	want := row
	want.Committed = replicatedCommit(offsets, g.Name, row.Partition, row.Committed)
	want.End, want.Lag = leader.Log.HW, 0
	position, known := r.positions[clientPartition{row.Owner, row.TP}]
	if known && row.Position >= 0 {
		want.Position = position
	}
	if want.Committed >= 0 {
		want.Lag = max(want.End-want.Committed, 0)
	} else if want.Position >= 0 {
		want.Lag = max(want.End-want.Position, 0)
	}
	if row != want {
		t.Fatalf("at %s group %s shows %+v, the recount %+v", r.w.Now, g.Name, row, want)
	}
}

// replicatedCommit is a group's offset in topic t, of what its coordinator has loaded or has had
// replicated since. An expiry may show before that.
func replicatedCommit(r *broker.Replica, name string, partition int32, shown int64) int64 {
	if last, _ := group.Committed(r.Log, name, "t", partition); last.Offset < 0 && shown < 0 {
		return last.Offset
	}
	var replicated group.Ledger
	replicated.Replay(r.Log, max(r.Log.HW, r.EpochStart))
	last, _, _ := replicated.Latest(name, "t", partition)
	return last.Offset
}

func requireCards(t *rapid.T, r *recount) {
	for _, p := range r.w.Producers {
		c := r.client(p.ID)
		got := [...]int64{p.Acked, p.Failed, p.Client.Pending()}
		want := [...]int64{c.succeeded, c.failed, p.Sent - c.sentBefore - c.results}
		if p.Client.Closed {
			want[2] = 0
		}
		if got != want {
			t.Fatalf("%s: acked, failed, pending: %v, the recount %v", p.Client.Name, got, want)
		}
	}
	for _, m := range r.w.Members {
		if want := r.client(m.ID).received; m.Records != want {
			t.Fatalf("%s has %d records, the recount %d", m.Name, m.Records, want)
		}
	}
}
