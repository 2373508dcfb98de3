package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/tests/support/tally"
)

// newCoordinated is a compacted partition whose replicas agree on what may go, on four brokers. Its
// segments are short, its cleaners are busy, and evidence may go after half a second.
func newCoordinated(t require.TestingT, compaction string) *cluster {
	c := &cluster{network: network{run: sim.NewRun()}, brokers: 4}
	for _, text := range []string{
		"cluster brokers=4 latency=1ms compaction=" + compaction + short +
			" log.cleaner.backoff.ms=200 unclean.leader.election.interval.ms=1000",
		"topic t assignment=(b1:b2:b3) min.insync.replicas=2 cleanup.policy=compact " +
			"segment.ms=300 min.cleanable.dirty.ratio=0 delete.retention.ms=500",
		"producer p acks=all linger.ms=0 delivery.timeout.ms=3000 request.timeout.ms=2000 " +
			"max.block.ms=3000",
		"producer x transactional.id=x linger.ms=0 delivery.timeout.ms=3000 " +
			"request.timeout.ms=2000 max.block.ms=3000 transaction.timeout.ms=5000",
		"txn x init"} {
		c.setUp(t, text)
	}
	return c
}

// assignments are where the replicas of the partition may be.
var assignments = []string{"b1, b2, b3", "b2, b3, b1", "b3, b1, b2", "b1, b2, b4", "b4, b2, b3",
	"b1, b2, b3, b4"}

// write sends a value or a tombstone of one of three keys, alone or in a transaction.
func (c *cluster) write(t require.TestingT, draw drawing) {
	c.sent++
	record := fmt.Sprintf("k%d=v%d", draw("key", 2), c.sent)
	if draw("tombstone", 2) == 0 {
		record = record[:2]
	}
	if draw("plain", 2) > 0 {
		c.play(t, "produce p t records=("+record+")")
		return
	}
	switch state := c.run.W.Producer("x").Client.Txn.State; {
	case state == producer.Ready:
		c.play(t, "txn x begin")
		c.play(t, "produce x t records=("+record+")")
	case state == producer.InTransaction && draw("end", 3) > 0:
		c.play(t, "txn x "+[]string{"commit", "abort"}[draw("how", 1)])
	case state == producer.InTransaction:
		c.play(t, "produce x t records=("+record+")")
	default:
		c.play(t, "restart x")
		c.play(t, "txn x init")
	}
}

// evidently lets something happen that may part the replicas of a compacted partition.
func (c *cluster) evidently(t require.TestingT, draw drawing) {
	switch draw("deed", 10) {
	case 0, 1, 2, 3:
		c.write(t, draw)
	case 4:
		c.play(t, c.fault(draw))
	case 5:
		c.play(t, "reassign t replicas=("+assignments[draw("to", len(assignments)-1)]+")")
	case 6:
		c.play(t, "elect t preferred")
	case 7:
		c.play(t, fmt.Sprintf("wait %dms", 1+draw("wait", 900)))
	case 8:
		c.walk(t, draw, 1+draw("steps", 40))
	default:
		c.play(t, fmt.Sprintf("wait %ds", 1+draw("wait", 20)))
	}
}

// TestWhatIsDeletedStaysDeletedEverywhere: whatever happens to brokers, links, messages and
// replicas, readers get the same table from each replica that is in sync. Kafka does not keep this.
func TestWhatIsDeletedStaysDeletedEverywhere(t *testing.T) {
	cleaned := tally.AtLeast(t, 40, "histories in which MTRO advanced")
	rapid.Check(t, func(t *rapid.T) {
		c := newCoordinated(t, rapid.SampledFrom([]string{"coordinated", "proposed"}).
			Draw(t, "compaction"))
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		for range rapid.IntRange(1, 40).Draw(t, "turns") {
			c.evidently(t, draw)
		}
		c.mend(t)
		c.play(t, "produce p t records=(k0=last)")
		c.play(t, "wait 1m")
		cleaned.If(c.run.W.LeaderReplica(0, 0).Coordinator.MTRO > 0)
		require.Empty(t, check.All(c.run.W), c.story())
	})
}

// parted is a test that ends at the first thing that is wrong.
type parted struct{ words string }

func (p *parted) Errorf(format string, args ...any) { p.words = fmt.Sprintf(format, args...) }
func (p *parted) FailNow()                          { panic(p) }

// parts plays the history of a seed and tells what is wrong with it, "" if nothing is.
func parts(compaction string, seed uint64) (words string) {
	t, rand := &parted{}, api.Rand(seed)
	defer func() {
		if r := recover(); r != nil && r != any(t) {
			panic(r)
		}
		words = t.words
	}()
	draw := func(_ string, most int) int { return int(rand.Below(int64(most + 1))) }
	c := newCoordinated(t, compaction)
	for range 25 {
		c.evidently(t, draw)
	}
	c.mend(t)
	c.play(t, "produce p t records=(k0=last)")
	c.play(t, "wait 1m")
	return ""
}

// TestWithoutARuleReplicasPart: of the histories that end well, one does not when a rule is taken
// away.
func TestWithoutARuleReplicasPart(t *testing.T) {
	for _, compaction := range []string{"coordinated", "proposed"} {
		for _, rule := range []string{"uses-limits", "counts-absent", "unknown-blocks",
			"exclusive"} {
			seed := uint64(1)
			for parts(compaction+" without=("+rule+")", seed) == "" {
				require.Less(t, seed, uint64(400), "%s: %s", compaction, rule)
				seed++
			}
			t.Logf("%s without %s: history %d", compaction, rule, seed)
			require.Empty(t, parts(compaction, seed))
		}
	}
}
