//go:build unix

package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/key"
	"highwater/sim"
	wire "highwater/sim/network"
	"highwater/sim/world"
)

// orders looks at every order in which the messages of two producers may arrive that send a number
// of batches each, one at a time. docs/search/orders.pml is the same model for SPIN.
func orders(t testing.TB, batches int) (worlds, arrivals int) {
	r := sim.NewRun()
	client := " acks=1 enable.idempotence=false linger.ms=0 batch.size=100 " +
		"max.in.flight.requests.per.connection=1 highwater.jitter=false"
	for _, text := range []string{"cluster brokers=1 latency=1ms", "topic t",
		"producer p" + client, "producer q" + client, "produce p t value=x", "produce q t value=y",
		fmt.Sprintf("send p t size=100 count=%d", batches),
		fmt.Sprintf("send q t size=90 count=%d", batches)} {
		require.NoError(t, give(r, text))
	}
	r.W.Net.Latency = 0 // so that the order alone makes a difference, not the time
	var k key.Key
	seen := map[key.Sum]bool{r.W.Key(&k): true}
	for queue := []*world.World{r.W}; len(queue) > 0; queue = queue[1:] {
		for _, c := range sim.Enabled(queue[0]) {
			if c.Wire.What == wire.Nothing {
				continue // nobody's patience ends
			}
			next := queue[0].Clone()
			sim.Fire(next, c)
			arrivals++
			if sum := next.Key(&k); !seen[sum] {
				seen[sum] = true
				queue = append(queue, next)
			}
		}
		queue[0] = nil
	}
	return len(seen), arrivals
}

// TestOrdersAreAsManyAsSPINFinds: two worlds are one exactly when the states of the model are.
func TestOrdersAreAsManyAsSPINFinds(t *testing.T) {
	for i, want := range [][2]int{{13, 16}, {81, 124}, {363, 588}, {1425, 2348}} {
		worlds, arrivals := orders(t, i+1)
		require.Equal(t, want, [2]int{worlds, arrivals}, "%d batches", i+1)
	}
}

// BenchmarkOrders is the rate of the comparison with SPIN.
func BenchmarkOrders(b *testing.B) {
	arrivals, begin := 0, processorTime(b)
	for b.Loop() {
		_, n := orders(b, 6)
		arrivals += n
	}
	b.ReportMetric(float64(arrivals)/(processorTime(b)-begin).Seconds(), "arrivals/cpu-s")
}
