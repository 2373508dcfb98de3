package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// TestWhatAWorldHolds: things are found by name, and what is not there is nothing.
func TestWhatAWorldHolds(t *testing.T) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, l := range []string{"cluster brokers=2", "topic t partitions=2 replicas=2",
		"producer app", "send app t partition=0 key=a", "wait until=change", "cut app b2",
		"stop b2"} {
		require.NoError(t, p.Do(l, trace.StepsMax), l)
	}
	w := p.World()
	n := 0
	for r := range Replicas(w) {
		require.Same(t, r.Log, Log(w, r.Node, r.Topic, r.Part))
		require.Equal(t, r.Node == 1, r.Up)
		n++
	}
	require.Equal(t, 4, n)
	require.True(t, Up(w, 1))
	require.False(t, Up(w, 2))
	require.False(t, HasBroker(w, 3))
	require.Nil(t, Log(w, 3, 0, 0))
	topic, ok := TopicNamed(w, "t")
	require.True(t, ok)
	require.Equal(t, "t", TopicName(w, topic))
	require.Nil(t, Topic(w, 1))
	require.Nil(t, PartitionOf(w, topic, 2))
	part := PartitionOf(w, topic, 0)
	require.Equal(t, part.Leader, LeaderOf(w, topic, 0))
	require.True(t, part.InSync(part.Leader))
	app := Producers(w)[0].ID
	require.Equal(t, "app", Producer(w, app).Client.Name)
	require.Nil(t, Producer(w, 1))
	require.True(t, Cut(w, app, 2))
	require.True(t, Cut(w, 2, app))
	require.False(t, Cut(w, app, 1))
	require.Nil(t, Link(w, app, 9))
	require.Greater(t, Latency(w), api.Span(0))
	require.False(t, Made(world.New()))
}

// TestTheLinkOfAColdClient: the connection to bootstrap.servers is its link until it connects to
// the broker itself; when that connection breaks there is none.
func TestTheLinkOfAColdClient(t *testing.T) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	do := func(l string) { require.NoError(t, p.Do(l, trace.StepsMax), l) }
	link := func() api.Channel {
		w := p.World()
		if c := Link(w, Producers(w)[0].ID, 1); c != nil {
			return c.Channel
		}
		return api.FetchChannel // none
	}
	for _, l := range []string{"cluster brokers=1 latency=1ms", "topic t",
		"producer app highwater.cold=true linger.ms=0", "send app t key=a", "wait 2ms"} {
		do(l)
	}
	require.Equal(t, api.BootstrapChannel, link())
	do("wait until=quiet")
	require.Equal(t, api.ClientChannel, link())
	do("disconnect app b1")
	require.Equal(t, api.FetchChannel, link())
}
