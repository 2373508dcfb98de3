package layers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
	"highwater/tests/support/viewtest"
	"highwater/viz/draw"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// modelAfter is the end of some commands with only the given parts, as text.
func modelAfter(t *testing.T, commands string, parts ...string) string {
	p, err := viewtest.Commands(commands)
	require.NoError(t, err)
	in := p.After(p.Run.Len())
	in.Copies, in.Theme = p.Copies(), theme.Light()
	in.Cue.Parts = subject.Parts{ByName: true, Shown: parts, Wanted: parts}
	now := readAll(in, 0, shownPartitions(in, 0))
	plan := now.planIn(draw.B(0, 0, 1200, 900))
	return "\n" + now.model(plan.cast, plan.Axes).String()
}

const (
	compacted = "topic t cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.01"
	twoOrders = "producer p; produce p t records=(a=1, a=2); wait 2s; produce p t records=(b=3)"
)

// stories has one for each layer.
var stories = []struct{ name, commands, part, want string }{
	{name: "a follower that is cut off holds the high watermark", part: partWatermarks,
		commands: "cluster brokers=2; topic t replicas=2; producer p acks=1; " +
			"produce p t records=(a=1); wait 1s; cut b2 b1; produce p t records=(b=2)", want: `
partition t-0
Broker 1 (leader)
  t-0: [0 a 1] [1 b 2]
    line 1 "HW 1"
    line 2 "LEO 2"
    pointer 1 "consumers wait for replication"
Broker 2 "link is cut: Broker 2 – Broker 1"
  t-0: [0 a 1]
`},
	{name: "an old leader parts from the new one at the end of its epoch", part: partEpochs,
		commands: "cluster brokers=2; topic t assignment=(b1:b2) " +
			"unclean.leader.election.enable=true; producer p acks=1; produce p t records=(a=1); " +
			"wait 1s; stop b2; produce p t records=(b=2); kill b1; wait 20s; start b2; wait 20s; " +
			"producer q; produce q t records=(c=3)", want: `
partition t-0
Broker 1 (offline, for 40 s)
  t-0: [0 a 1] [1 b 2]
    line 1 "will be cut here"
    span 0..2 "epoch 0"
Broker 2 (leader)
  t-0: [0 a 1] [1 c 3]
    line 1 "epoch 0 ends here"
    span 0..1 "epoch 0"
    span 1..2 "epoch 2"
`},
	{name: "a replica remembers five batches", part: partSequences,
		commands: "cluster; topic t; producer p; produce p t key=a value=%d count=6 every=1s",
		want: `
partition t-0
Broker 1 (leader) "remembers seq 1–5"
  t-0: [0 a 0] [1 a 1] [2 a 2] [3 a 3] [4 a 4] [5 a 5]
    chip 0 "seq 0" pale
    chip 1 "seq 1"
    chip 2 "seq 2"
    chip 3 "seq 3"
    chip 4 "seq 4"
    chip 5 "seq 5"
`},
	{name: "a transaction is open until its marker", part: partTransactions,
		commands: "cluster; topic t; producer p transactional.id=p; txn p init; txn p begin; " +
			"produce p t records=(a=1); txn p abort; txn p begin; produce p t records=(a=2)",
		want: `
partition t-0
Broker 1 (leader)
  t-0: [0 a 1 (aborted)] [1 ABORT] [2 a 2 (undecided)]
    span 0..2 "transaction aborted"
    span 2..3 "transaction open"
    "p"
`},
	{name: "the cleaner leaves the active segment", part: partCleaner,
		commands: "cluster; " + compacted + "; " + twoOrders + "; wait 1m", want: `
partition t-0
Broker 1 (leader)
  t-0: [0 a 1 (removed)] [1 a 2] [2 b 3]
    cleaner home
    span 0..2 "compacted up to here"
`},
	{name: "a write to an old segment rolls it", part: partSegments,
		commands: "cluster; topic t segment.ms=1000; " + twoOrders, want: `
partition t-0
Broker 1 (leader)
  t-0: [0 a 1] [1 a 2] [2 b 3]
    segment 0 "rolled segment"
    segment 2 "active segment"
`},
	{name: "a position runs ahead of its commit", part: partPositions,
		commands: "cluster; topic t; consumer c t group=g auto.offset.reset=earliest; " +
			"wait 6s; " + twoOrders + "; wait 100ms", want: `
partition t-0
Broker 1 (leader)
  t-0: [0 a 1] [1 a 2] [2 b 3]
    pointer 3 "c"
    pointer 2 "g: 2"
`},
	{name: "the MTRO follows the MCCO", part: partMTRO,
		commands: "cluster compaction=coordinated; " + compacted + "; " + twoOrders + "; wait 1h",
		want: `
partition t-0
  line 2 "MTRO 2 = slowest MCCO"
Broker 1 (leader)
  t-0: [0 a 1 (removed)] [1 a 2] [2 b 3]
    span 0..2 "MCCO 2"
`},
	{name: "a table has the last values", part: partTable,
		commands: "cluster; topic t; " + twoOrders, want: `
partition t-0
Broker 1 (leader)
  t-0: [0 a 1] [1 a 2] [2 b 3]
    table a=2 b=3
`},
}

func TestEachLayerAddsItsMarks(t *testing.T) {
	for _, c := range stories {
		assert.Equal(t, c.want, modelAfter(t, c.commands, c.part), c.name)
	}
}

func TestALargePileSaysWhatItHolds(t *testing.T) {
	const offsets = 150
	p, err := viewtest.Commands("cluster compaction=coordinated; " +
		"topic t cleanup.policy=compact; producer p; produce p t key=k%d tombstone count=150; " +
		"produce p t records=(a=1)")
	require.NoError(t, err)
	s := sceneOf(t, p, p.Run.Len())
	s.in.Theme = theme.Light()
	b := &draft{partition: s, lane: &s.lanes[0], row: s.rowOf(&s.lanes[0])}
	assert.Equal(t, "150 tombstones", b.sheaf(stage.Column{To: offsets}).Forms[0].Say)
	assert.Equal(t, "151 records", b.sheaf(stage.Column{To: offsets + 1}).Forms[0].Say)

	assert.False(t, b.namesPile(stage.Column{To: offsets}), "not in the full picture")
	s.in.Cue.Subject = &subject.Subject{}
	assert.True(t, b.namesPile(stage.Column{To: offsets}))
	assert.False(t, b.namesPile(stage.Column{To: 99}), "not a small one")
	b.lane.agreed = nil
	assert.False(t, b.namesPile(stage.Column{To: offsets}), "only where removal is the subject")
}
