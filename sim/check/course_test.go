package check

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/world"
)

// copying is a world in which 2b1 leads the copy of what b1 leads; b1 copies back if it is asked
// to.
func copying(source, to *log.Log) *world.World {
	w := world.New()
	for i, l := range []*log.Log{source, to} {
		id := api.Broker(i, 1)
		parts := []metadata.Partition{{Leader: id, Replicas: []api.NodeID{id},
			ISR: []api.NodeID{id}}}
		p := mirror.Lead("way", 1-i, 0)
		w.Clusters = append(w.Clusters, world.Cluster{
			Config: &metadata.Config{},
			Controller: &controller.Controller{Image: &metadata.Image{
				Mirrors: []metadata.Mirror{{Name: "way", Source: 1 - i}},
				Topics: []metadata.Topic{{Name: "t", Parts: parts, Mirror: "way"},
					{Name: mirror.Topic, Parts: parts}}}},
			Brokers: []*broker.Broker{{ID: id, Up: true, Config: &metadata.Config{},
				Life: broker.Life{Phase: broker.Running}, Replicas: []*broker.Replica{{Log: l,
					Role: broker.Leader, ISR: parts[0].ISR, Mirror: &p}}}}})
	}
	return w
}

// state is a state that has been written by who leads the copy in a cluster.
func state(cluster int, from, to mirror.State, version int64) event.Event {
	id := api.Broker(cluster, 1)
	return event.Event{Kind: event.MirrorState, Node: id, Peer: id, From: int64(from),
		To: int64(to), A: version}
}

// ends is a copy of three records that was stopped.
func ends(epochs ...int32) func(*testing.T) (*world.World, []event.Event) {
	return func(t *testing.T) (*world.World, []event.Event) {
		l := written(t, 0, epochs...)
		if len(epochs) == 4 {
			_, code := l.AppendMarker(log.Marker{ProducerID: 7}, epochs[3], 1000)
			require.Zero(t, code)
		}
		return copying(written(t, 3, 1, 1, 1), l), []event.Event{
			state(1, mirror.Unknown, mirror.Stopping, 1),
			{Kind: event.MirrorEnds, Node: api.Broker(1, 1), Peer: api.Broker(1, 1), A: 1, B: 3},
			state(1, mirror.Stopping, mirror.Stopped, 2)}
	}
}

// TestCopiesThatGoWrongAreSeen: each of these worlds breaks one invariant, and those that are
// nearly the same none.
func TestCopiesThatGoWrongAreSeen(t *testing.T) {
	to := api.Broker(1, 1)
	begins := state(1, mirror.Unknown, mirror.LogAlignment, 1)
	fenced := state(1, mirror.LogAlignment, mirror.EpochFencing, 2)
	copies := state(1, mirror.EpochFencing, mirror.Mirroring, 3)
	fetched := event.Event{Kind: event.Fetched, Node: to, Peer: 1, To: 1}
	committed := event.Event{Kind: event.HighWatermarkMoved, Node: 1, To: 2}
	grows := event.Event{Kind: event.Appended, Node: 1}
	client := event.Event{Kind: event.Appended, Node: to, Peer: 101}
	group := event.Event{Kind: event.GroupOffset, Node: to, Why: why.MirrorGroups, To: 2}
	lost := state(1, mirror.Mirroring, mirror.ULERecovery, 4)
	back := []event.Event{begins, fenced, state(0, mirror.Unknown, mirror.LogAlignment, 1),
		state(0, mirror.LogAlignment, mirror.EpochFencing, 2), copies}
	alike := func(events ...event.Event) func(*testing.T) (*world.World, []event.Event) {
		return func(t *testing.T) (*world.World, []event.Event) {
			return copying(written(t, 2, 0, 0), written(t, 2, 0, 0)), events
		}
	}
	for _, c := range []struct {
		name   string
		world  func(*testing.T) (*world.World, []event.Event)
		broken string
	}{
		{"copied", alike(committed, begins, fenced, copies, fetched, group), ""},
		{"a client writes", alike(begins, client), CopyReadOnly},
		{"a client writes to an ordinary partition", alike(client), ""},
		{"who has heard of the pause copies on", func(t *testing.T) (*world.World, []event.Event) {
			w, events := alike(committed, begins, fenced, copies,
				state(1, mirror.Mirroring, mirror.Pausing, 4), fetched)(t)
			events[len(events)-1].D = 4
			return w, events
		}, CopyReadOnly},
		{"other bytes", func(t *testing.T) (*world.World, []event.Event) {
			return copying(written(t, 2, 0, 0), written(t, 2, 0, 1)),
				[]event.Event{committed, begins, fenced, copies, fetched}
		}, CopiedAsIs},
		{"more than is committed", func(t *testing.T) (*world.World, []event.Event) {
			return copying(written(t, 1, 0, 0), written(t, 1, 0, 0)),
				[]event.Event{grows, begins, fenced, copies, fetched}
		}, CopiedAsIs},
		{"a loss without a cause", alike(grows, begins, fenced, copies, lost), LossHasCause},
		{"a loss with one", alike(leads(1, 1, why.ElectedUnclean), begins, fenced, copies, lost),
			""},
		{"both ways", alike(append(back, state(0, mirror.EpochFencing, mirror.Mirroring, 3))...),
			OneWay},
		{"one way", alike(append(back, state(0, mirror.EpochFencing, mirror.Failed, 3))...), ""},
		{"a group beyond the end", alike(begins, fenced, copies, event.Event{To: 3,
			Kind: event.GroupOffset, Node: to, Why: why.MirrorGroups}), GroupWithin},
		{"a group of a copy that is not made", alike(begins, group), GroupWithin},
		{"ends with records of its source above", ends(1, 1, 1, 1), CopyEndsClean},
		{"ends with records of its own below", ends(1, 1, 2), CopyEndsClean},
		{"a client writes before the producers are forgotten", ends(1, 1, 1, 2), CopyEndsClean},
	} {
		t.Run(c.name, func(t *testing.T) {
			w, events := c.world(t)
			var h History
			broken := names(h.Step(w, events, nil))
			if c.broken == "" {
				require.Empty(t, broken)
				return
			}
			require.Equal(t, []string{c.broken}, broken)
		})
	}
}

// TestACopyWaitsForReplicasThatHaveMore than their leader.
func TestACopyWaitsForReplicasThatHaveMore(t *testing.T) {
	w := led(written(t, 0, 0), written(t, 0, 0, 0))
	leader := w.Clusters[0].Brokers[0].Replicas[0]
	leader.ISR = []api.NodeID{1, 2}
	var r report
	r.converged(w, leader)
	require.Equal(t, []string{CopyConverges}, names(r.broken))
}

// TestAFailedCopyHasATimer as long as it has attempts left.
func TestAFailedCopyHasATimer(t *testing.T) {
	w := copying(written(t, 0), written(t, 0))
	b := w.Clusters[1].Brokers[0]
	b.Config.Mirror = mirror.DefaultConfig()
	p := b.Replicas[0].Mirror
	p.State, p.Written = mirror.Failed, true
	for _, c := range []struct {
		attempt int16
		retry   api.Time
		holds   bool
	}{{1, 5, true}, {1, api.Never, false}, {mirror.Final, api.Never, true},
		{mirror.Final, 5, false},
		{int16(b.Config.Mirror.Attempts), api.Never, true}} {
		p.Attempt, p.RetryAt = c.attempt, c.retry
		var r report
		r.retries(b, b.Replicas[0])
		require.Equal(t, c.holds, len(r.broken) == 0, "%+v", c)
	}
}

func TestOnlyTheWayOnEndsAnAlignment(t *testing.T) {
	for to, want := range map[mirror.State]bool{mirror.EpochFencing: true, mirror.Mirroring: true,
		mirror.Stopping: false} {
		require.Equal(t, want, endsAlignment(mirror.LogAlignment, to), to)
		require.False(t, endsAlignment(mirror.Failed, to), to)
	}
}

func TestAGroupMayGoOnInACopyThatBeganBeforeTheHistory(t *testing.T) {
	w := copying(written(t, 2, 0, 0), written(t, 2, 0, 0))
	w.Clusters[1].Brokers[0].Replicas[0].Mirror.State = mirror.Mirroring
	group := event.Event{Kind: event.GroupOffset, Node: api.Broker(1, 1), Why: why.MirrorGroups}
	require.Empty(t, new(History).Step(w, []event.Event{group}, nil))
}
