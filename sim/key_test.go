package sim_test

import (
	"reflect"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/sim"
	wire "highwater/sim/network"
	"highwater/sim/world"
	"highwater/tests/support/tally"
)

func keyOf(w *world.World) key.Sum {
	var k key.Key
	return w.Key(&k)
}

// twoRequests is a world in which two clients have a request each on the way to b1.
func twoRequests(t *testing.T, more ...string) *world.World {
	n := &network{run: sim.NewRun()}
	for _, text := range append([]string{"cluster brokers=1 latency=1ms", "topic t",
		"producer p acks=1 linger.ms=0 enable.idempotence=false",
		"producer q acks=1 linger.ms=0 enable.idempotence=false",
		"send p t value=x", "send q t value=y"}, more...) {
		require.NoError(t, n.do(text), text)
	}
	return n.run.W
}

// arrive lets the messages of some nodes arrive, one after the other.
func arrive(t *testing.T, w *world.World, from ...api.NodeID) key.Sum {
	for _, id := range from {
		fired := false
		for _, c := range sim.Enabled(w) {
			if c.Wire.What == wire.Arrival && w.Net.Message(c.Wire.ID).From == id {
				sim.Fire(w, c)
				fired = true
				break
			}
		}
		require.True(t, fired, "nothing of %s is on the way", id)
	}
	return keyOf(w)
}

// TestAnotherOrderOfTheSameIsTheSameWorld: what does not depend on each other comes to the same
// state in either order; what does, does not.
func TestAnotherOrderOfTheSameIsTheSameWorld(t *testing.T) {
	const p, q = api.FirstClient, api.FirstClient + 1
	w := twoRequests(t, "suspend b1")
	require.Equal(t, arrive(t, w.Clone(), p, q), arrive(t, w.Clone(), q, p),
		"both wait in the buffers of a broker that does not read them")
	w = twoRequests(t)
	require.NotEqual(t, arrive(t, w.Clone(), p, q), arrive(t, w.Clone(), q, p),
		"the log has them in another order")
	arrive(t, w, p, q)
	require.Equal(t, arrive(t, w.Clone(), 1, 1), arrive(t, w.Clone(), 1, 1))
	require.NotEqual(t, keyOf(w), arrive(t, w.Clone(), 1))
}

// TestAnswersMayComeInAnyOrder to clients that have nothing to do with each other.
func TestAnswersMayComeInAnyOrder(t *testing.T) {
	w := twoRequests(t)
	arrive(t, w, api.FirstClient, api.FirstClient+1)
	answers := func(first int) key.Sum {
		u := w.Clone()
		var list []sim.Choice
		for _, c := range sim.Enabled(u) {
			if c.Wire.What == wire.Arrival && u.Net.Message(c.Wire.ID).Answer {
				list = append(list, c)
			}
		}
		require.Len(t, list, 2)
		sim.Fire(u, list[first])
		sim.Fire(u, list[1-first])
		return keyOf(u)
	}
	require.Equal(t, answers(0), answers(1))
}

// TestWhatHasPassedLeavesNoTrace: messages among brokers that are played again because somebody
// said a line, and change nothing, count up names and nothing else.
func TestWhatHasPassedLeavesNoTrace(t *testing.T) {
	settled := func(more ...string) key.Sum {
		n := &network{run: sim.NewRun()}
		for _, text := range append([]string{"cluster brokers=3 latency=1ms",
			"topic t replicas=3"}, more...) {
			require.NoError(t, n.do(text), text)
		}
		return keyOf(n.run.W)
	}
	one := settled("wait 2s", "wait 6s")
	require.Equal(t, one, settled("wait 1s", "wait 1s", "wait 6s"))
	require.Equal(t, one, settled("wait 999ms", "wait 1ms", "wait 1s", "wait 6s"))
	require.Equal(t, one, settled("wait 2s", "cut b1 b2", "heal b1 b2", "wait 6s"))
	require.NotEqual(t, one, settled("wait 2s", "wait 7s"), "less is left until checks are due")
	require.NotEqual(t, one, settled("wait 2s", "cut b1 b2", "wait 6s"))
	require.NotEqual(t, one, settled("wait 2s", "wait 6s", "suspend b1"))
	require.NotEqual(t, one, settled("wait 2s", "wait 6s", "isr b2 slow"))
}

// TestWhatAKeyKeepsIsStillTrue: after every step of a run and of a random walk, what nodes and
// messages have kept of themselves gives the key that reading all of them anew gives.
func TestWhatAKeyKeepsIsStillTrue(t *testing.T) {
	played := tally.AtLeast(t, 300, "lines played after the set-up")
	lines := []string{"cluster brokers=3 latency=1ms broker.session.timeout.ms=100",
		"topic t replicas=3 internal.segment.bytes=100", "producer p linger.ms=0",
		"send p t count=3 value=a%d", "wait 3s", "alter t retention.ms=1", "isr b3 out",
		"isr b3 in",
		"cut b2 ctl", "send p t value=b", "wait 2s", "heal b2 ctl",
		"reassign t replicas=(b3, b1, b2)",
		"elect t preferred", "wait 1s", "kill b3 losing=1", "send p t value=c", "wait 1s",
		"start b3",
		"suspend b1", "wait 1s", "resume b1", "delete-records t before=-1", "stop b2", "restart p",
		"disconnect p b1", "send p t count=4 value=d%d"}
	rapid.Check(t, func(t *rapid.T) {
		r := sim.NewRun()
		same := func(after string) {
			kept := keyOf(r.W)
			anew := r.W.Clone()
			for i := range anew.Clusters {
				anew.EditController(i)
				for _, b := range anew.Clusters[i].Brokers {
					anew.EditBroker(b.ID)
				}
			}
			for i := range anew.Producers {
				anew.EditProducer(i)
			}
			anew.Net.Own()
			forget(reflect.ValueOf(anew).Elem(), map[uintptr]bool{})
			require.Equal(t, keyOf(anew), kept, after)
		}
		for i, text := range lines[:rapid.IntRange(4, len(lines)).Draw(t, "lines")] {
			if rapid.Bool().Draw(t, "shared") {
				r = r.Clone() // the former one goes on sharing its nodes
			}
			step, err := begin(r, text)
			if i < 4 {
				require.NoError(t, err, text)
				require.Empty(t, step.Words, text)
			} else if !played.If(err == nil) {
				continue // an earlier fault has made it impossible
			}
			for more := true; more; _, more = sim.Next(r) {
				same(text)
			}
		}
		for range 30 {
			if list := sim.Enabled(r.W); len(list) > 0 {
				sim.Fire(r.W, rapid.SampledFrom(list).Draw(t, "choice"))
				same("a choice")
			}
		}
	})
}

// forget empties every key.Kept that can be reached.
func forget(v reflect.Value, seen map[uintptr]bool) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() && !seen[v.Pointer()] {
			seen[v.Pointer()] = true
			forget(v.Elem(), seen)
		}
	case reflect.Slice:
		for i := range v.Len() {
			forget(v.Index(i), seen)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[key.Kept]() {
			*(*key.Kept)(unsafe.Pointer(v.UnsafeAddr())) = key.Kept{}
			return
		}
		for i := range v.NumField() {
			forget(v.Field(i), seen)
		}
	}
}
