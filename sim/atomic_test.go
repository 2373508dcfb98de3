package sim_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/errcode"
	"highwater/core/producer"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/tally"
)

// transfers are transactions that write the same number to two topics, on a cluster with faults.
type transfers struct {
	cluster
	// ended are the transactions by what the application was told of their end.
	committed, aborted, unknown []string
	count                       int
}

func newTransfers(t require.TestingT) *transfers {
	c := &transfers{cluster: cluster{network: network{run: sim.NewRun()}, brokers: 3}}
	for _, text := range []string{"cluster brokers=3 latency=1ms" + short +
		" transaction.abort.timed.out.transaction.cleanup.interval.ms=1000",
		"topic t replicas=3 min.insync.replicas=2", "topic u replicas=3 min.insync.replicas=2",
		"producer p transactional.id=p linger.ms=0 request.timeout.ms=2000 max.block.ms=20000 " +
			"delivery.timeout.ms=20000 transaction.timeout.ms=30000"} {
		c.setUp(t, text)
	}
	return c
}

// ready brings the producer to where it may begin: an error is aborted, a fatal one ends its life.
func (c *transfers) ready(t require.TestingT) bool {
	for range 3 {
		switch c.run.W.Producer("p").Client.Txn.State {
		case producer.Ready:
			return true
		case producer.Uninitialized:
			c.play(t, "txn p init")
		case producer.InTransaction, producer.AbortableError:
			c.play(t, "txn p abort")
		default:
			c.play(t, "restart p")
		}
	}
	return false
}

// transfer is one transaction, with a fault now and then between its calls.
func (c *transfers) transfer(t require.TestingT, draw drawing) {
	if !c.ready(t) {
		return
	}
	c.count++
	id := fmt.Sprintf("n%d", c.count)
	how := []string{"commit", "commit", "abort"}[draw("end", 2)]
	for _, text := range []string{"txn p begin", fmt.Sprintf("produce p t records=(%s=%s)", id, id),
		fmt.Sprintf("produce p u records=(%s=%s)", id, id)} {
		c.play(t, text)
		if draw("fault", 3) == 0 {
			c.play(t, c.fault(draw))
		}
	}
	failed := c.run.W.Producer("p").Failed
	c.play(t, "txn p "+how)
	state := &c.run.W.Producer("p").Client.Txn
	switch done := state.State == producer.Ready && state.LastError == errcode.None; {
	case how == "abort" && done:
		c.aborted = append(c.aborted, id)
	case how == "commit" && done && c.run.W.Producer("p").Failed == failed:
		c.committed = append(c.committed, id)
	default:
		c.unknown = append(c.unknown, id)
	}
}

// read are the values that a reader of committed records gets of a topic.
func (c *transfers) read(topic string) []string {
	w := c.run.W
	r := world.Read(w.LeaderReplica(w.TopicIndex(topic), 0).Log, true)
	var out []string
	for _, row := range r.Rows {
		out = append(out, row.Value)
	}
	return out
}

// TestTransactionsAreAtomic: whatever happens to brokers, links and the producer, what it was told
// is committed is there in both topics, what it aborted is in neither, and what it does not know of
// is in both or in neither; and in the end no transaction is left open.
func TestTransactionsAreAtomic(t *testing.T) {
	aborts := tally.AtLeast(t, 20, "aborted transactions")
	commits := tally.AtLeast(t, 70, "committed transactions")
	rapid.Check(t, func(t *rapid.T) {
		c := newTransfers(t)
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		for range rapid.IntRange(1, 8).Draw(t, "transactions") {
			c.transfer(t, draw)
		}
		c.mend(t)
		c.play(t, "wait 40s") // longer than transaction.timeout.ms
		commits.Add(len(c.committed))
		aborts.Add(len(c.aborted))
		inT, inU := c.read("t"), c.read("u")
		for _, id := range c.committed {
			require.Contains(t, inT, id, c.story())
			require.Contains(t, inU, id, c.story())
		}
		for _, id := range c.aborted {
			require.NotContains(t, inT, id, c.story())
			require.NotContains(t, inU, id, c.story())
		}
		for _, id := range c.unknown {
			require.Equal(t, slices.Contains(inT, id), slices.Contains(inU, id), id+c.story())
		}
		for _, b := range c.run.W.Brokers() {
			for _, r := range b.Replicas {
				require.Equal(t, r.Log.HW, r.Log.LastStableOffset(), "%s%s", b.ID, c.story())
			}
		}
	})
}
