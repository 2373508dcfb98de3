package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

func TestFailureStories(t *testing.T) {
	tell(t, "testdata/failures/*.txt", func(*testing.T, *lesson.Run) {})
}

func TestFailureCommandsAreRefused(t *testing.T) {
	for commands, key := range map[string]string{
		"zone d down":                                      line.ErrNoRack,
		"zone a up":                                        line.ErrAlready,
		"kill b2; rolling-restart":                         line.ErrDown,
		"rolling-restart async; spread-replicas":           line.ErrMaintenance,
		"remove-broker b1":                                 line.ErrFewBrokers,
		"add-broker; remove-broker b1; start b1":           line.ErrNoBroker,
		"add-broker; remove-broker b1; topic u replicas=4": line.ErrManyReplicas,
		"cluster; remove-broker 2b1":                       line.ErrLastBroker,
		"spread-replicas":                                  line.ErrEven,
		"elect-preferred":                                  line.ErrPreferred,
		"split brokers=(b4)":                               line.ErrNoBroker,
		"quorum down; topic u":                             line.ErrNoQuorum,
		"quorum down; delete-topic t":                      line.ErrNoQuorum,
		"quorum down; alter t retention.ms=1000":           line.ErrNoQuorum,
		"quorum down; configure log.retention.ms=1000":     line.ErrNoQuorum,
		"quorum down; elect t next":                        line.ErrNoQuorum,
		"quorum down; reassign t replicas=(b1)":            line.ErrNoQuorum,
		"producer p; quorum down; acl p deny t":            line.ErrNoQuorum,
		"quorum down; consumer c t group=g":                line.ErrNoQuorum,
		"quorum down; rolling-restart":                     line.ErrNoQuorum,
		"quorum down; alter u retention.ms=1000":           line.ErrNoTopic,
	} {
		r, list := sim.NewRun(), strings.Split(commands, "; ")
		mustRun(t, r, "cluster racks=(a, b, c)", "topic t partitions=3 replicas=3")
		mustRun(t, r, list[:len(list)-1]...)
		before := r.W.Hash()
		_, err := begin(r, list[len(list)-1])
		var refusal *line.Error
		require.ErrorAs(t, err, &refusal, commands)
		require.Equal(t, key, refusal.Key, commands)
		require.Equal(t, before, r.W.Hash(), commands)
	}
}

// After new brokers have joined, spreading keeps every partition in as many racks as it can be in,
// and evens out the brokers of each rack.
func TestSpreadingEvensOutBrokers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r, racks := sim.NewRun(), []string{"a", "b", "c"}[:rapid.IntRange(1, 3).Draw(t, "racks")]
		s := &randomSandbox{TB: t, run: r, observe: func(event.Step) {}}
		factor := rapid.IntRange(1, 3).Draw(t, "factor")
		s.must("cluster brokers=3 racks=(a)", fmt.Sprintf("topic t partitions=%d replicas=%d",
			rapid.IntRange(1, 12).Draw(t, "partitions"), factor))
		for i := range rapid.IntRange(2, 4).Draw(t, "added") {
			s.must("add-broker rack=" + racks[(i+1)%len(racks)])
		}
		if err := s.try("spread-replicas"); err != nil {
			require.Equal(t, &line.Error{Key: line.ErrEven}, err)
		}
		s.must("wait 10s")
		load := map[api.NodeID]int{}
		for _, p := range r.W.Topics()[0].Parts {
			require.Len(t, p.ISR, factor)
			require.Equal(t, min(factor, len(racks)), racksOf(r.W, p.Replicas))
			for _, id := range p.Replicas {
				load[id]++
			}
		}
		for _, a := range r.W.Brokers() {
			for _, b := range r.W.Brokers() {
				require.False(t, a.Rack == b.Rack && load[a.ID] > load[b.ID]+1, load)
			}
		}
	})
}

func racksOf(w *world.World, ids []api.NodeID) int {
	var racks []string
	for _, id := range ids {
		racks = append(racks, w.Broker(id).Rack)
	}
	slices.Sort(racks)
	return len(slices.Compact(racks))
}
