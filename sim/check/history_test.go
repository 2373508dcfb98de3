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
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
)

// written is a log with batches of the leader epochs given, the high watermark at an offset.
func written(t *testing.T, hw int64, epochs ...int32) *log.Log {
	l := log.New("t-0", log.DefaultConfig(), 1000)
	for i, epoch := range epochs {
		b := record.Build(record.NewSpec(record.None), []record.Record{{
			Timestamp: 1000 + int64(i), Value: []byte("value")}})
		_, code := l.AppendLeader(b, epoch, 1000)
		require.Zero(t, code)
	}
	l.RaiseHW(hw)
	return l
}

// led is a world in which b1 leads a partition that b2 follows, and c101 asks all for an answer.
func led(leader, follower *log.Log) *world.World {
	w := world.New()
	w.Clusters = []world.Cluster{{
		Config: &metadata.Config{},
		Controller: &controller.Controller{Image: &metadata.Image{Topics: []metadata.Topic{{
			Name: "t", Parts: []metadata.Partition{{Leader: 1, ISR: []api.NodeID{1, 2},
				Replicas: []api.NodeID{1, 2}}}}}}},
		Brokers: []*broker.Broker{
			{ID: 1, Up: true, Replicas: []*broker.Replica{{Log: leader, Role: broker.Leader}}},
			{ID: 2, Up: true, Replicas: []*broker.Replica{{Log: follower, Role: broker.Follower}}}},
	}}
	for _, b := range w.Clusters[0].Brokers {
		b.Life.Phase = broker.Running
	}
	w.Producers = []*world.Producer{{ID: 101, Client: producer.Client{
		Config: producer.Config{Acks: -1}}}, {ID: 102, Client: producer.Client{
		Config: producer.Config{Acks: 1}}}}
	return w
}

func acked(by api.NodeID, offset int64) event.Event {
	return event.Event{Kind: event.ClientAcked, Node: by, A: offset}
}

func leads(node api.NodeID, epoch int64, w why.Why) event.Event {
	return event.Event{Kind: event.LeaderChanged, Node: node, To: int64(node), A: epoch, Why: w}
}

// memory is two steps, and what the second one breaks.
type memory struct {
	name   string
	first  *world.World
	says   []event.Event
	second *world.World
	goesOn []event.Event
	broken []string
}

func memories(t *testing.T) []memory {
	appended := event.Event{Kind: event.Appended, Node: 1}
	return []memory{
		{"all is kept", led(written(t, 1, 0), written(t, 1, 0)),
			[]event.Event{acked(101, 0)}, led(written(t, 2, 0, 0), written(t, 1, 0)),
			[]event.Event{appended}, nil},
		{"an acknowledged batch is gone", led(written(t, 0, 0, 0), written(t, 0)),
			[]event.Event{acked(101, 1)}, led(written(t, 0, 0), written(t, 0)),
			[]event.Event{leads(1, 1, why.None)}, []string{AcknowledgedKept}},
		{"an acknowledged batch is another one", led(written(t, 0, 0, 0), written(t, 0)),
			[]event.Event{acked(101, 1)}, led(written(t, 0, 0, 1), written(t, 0)),
			[]event.Event{appended}, []string{AcknowledgedKept}},
		{"it was never there", led(written(t, 0, 0), written(t, 0)),
			nil, led(written(t, 0, 0), written(t, 0)),
			[]event.Event{acked(101, 1)}, []string{AcknowledgedKept}},
		{"who does not ask for all is promised nothing", led(written(t, 0, 0, 0), written(t, 0)),
			[]event.Event{acked(102, 1)}, led(written(t, 0, 0), written(t, 0)),
			[]event.Event{appended}, nil},
		{"what could be read is another one", led(written(t, 2, 0, 0), written(t, 2, 0, 0)),
			[]event.Event{appended}, led(written(t, 2, 0, 1), written(t, 1, 0)),
			[]event.Event{appended}, []string{ReadKept}},
		{"what nobody could read may be another one", led(written(t, 1, 0, 0), written(t, 1, 0)),
			[]event.Event{appended}, led(written(t, 1, 0, 1), written(t, 1, 0)),
			[]event.Event{appended}, nil},
		{"an unclean election excuses, also later in the same step",
			led(written(t, 2, 0, 0), written(t, 0)), []event.Event{acked(101, 1)},
			led(written(t, 0, 0), written(t, 0)),
			[]event.Event{appended, leads(1, 2, why.ElectedUnclean)}, nil},
		{"the last known leader excuses", led(written(t, 2, 0, 0), written(t, 0)),
			[]event.Event{acked(101, 1)}, led(written(t, 0, 0), written(t, 0)),
			[]event.Event{leads(1, 2, why.ElectedLastKnown)}, nil},
		{"a loss of power excuses", led(written(t, 2, 0, 0), written(t, 0)),
			[]event.Event{acked(101, 1)}, led(written(t, 0, 0), written(t, 0)),
			[]event.Event{{Kind: event.Truncated, Node: 1, Why: why.PowerLost}}, nil},
		{"another truncation does not", led(written(t, 0, 0, 0), written(t, 0)),
			[]event.Event{acked(101, 1)}, led(written(t, 0, 0), written(t, 0)),
			[]event.Event{{Kind: event.Truncated, Node: 1, Why: why.Diverged}},
			[]string{AcknowledgedKept}},
		{"two leaders of an epoch", led(written(t, 0), written(t, 0)),
			[]event.Event{leads(1, 3, why.None)}, led(written(t, 0), written(t, 0)),
			[]event.Event{leads(2, 3, why.None)}, []string{OneLeaderAnEpoch}},
		{"one leader of two epochs", led(written(t, 0), written(t, 0)),
			[]event.Event{leads(1, 3, why.None)}, led(written(t, 0), written(t, 0)),
			[]event.Event{leads(1, 4, why.None)}, nil},
		{"an epoch falls", led(written(t, 0), written(t, 0)),
			[]event.Event{leads(1, 4, why.None)}, led(written(t, 0), written(t, 0)),
			[]event.Event{leads(1, 3, why.None)}, []string{EpochsNeverFall}},
		{"a high watermark falls", led(written(t, 2, 0, 0), written(t, 1, 0, 0)),
			[]event.Event{appended}, led(written(t, 1, 0, 0), written(t, 1, 0, 0)),
			[]event.Event{appended}, []string{HWNeverFalls}},
		{"after an election it may", led(written(t, 2, 0, 0), written(t, 1, 0, 0)),
			[]event.Event{appended}, led(written(t, 1, 0, 0), written(t, 1, 0, 0)),
			[]event.Event{leads(2, 1, why.None)}, nil},
		{"replicas differ below both high watermarks", led(written(t, 0), written(t, 0)), nil,
			led(written(t, 2, 0, 1), written(t, 2, 0, 0)), []event.Event{appended},
			[]string{EqualBelowHW}},
		{"replicas may differ above one of them", led(written(t, 0), written(t, 0)), nil,
			led(written(t, 2, 0, 1), written(t, 1, 0, 0)), []event.Event{appended}, nil},
	}
}

// TestHistoriesThatBreakAPromiseAreSeen, and those that do not are not.
func TestHistoriesThatBreakAPromiseAreSeen(t *testing.T) {
	for _, c := range memories(t) {
		t.Run(c.name, func(t *testing.T) {
			var h History
			require.Empty(t, h.Step(c.first, c.says, nil))
			again := h.Clone()
			require.Equal(t, c.broken, names(h.Step(c.second, c.goesOn, nil)))
			require.Equal(
				t,
				c.broken,
				names(again.Step(c.second, c.goesOn, nil)),
				"a clone goes on alike",
			)
		})
	}
}

func names(broken []event.Violation) (out []string) {
	for i := range broken {
		out = append(out, broken[i].Name)
	}
	return out
}

// TestTheHighWatermarkIsAtMostTheEndOfTheISR, to the record.
func TestTheHighWatermarkIsAtMostTheEndOfTheISR(t *testing.T) {
	require.Empty(t, All(led(written(t, 2, 0, 0, 0), written(t, 0, 0, 0))))
	w := led(written(t, 2, 0, 0, 0), written(t, 0, 0))
	require.Equal(t, []string{LeaderBelowFollowers}, names(All(w)))
	w.Topics()[0].Parts[0].ISR = []api.NodeID{1}
	require.Empty(t, All(w), "who is not in the ISR may lag")
}

func TestWhatRetentionHasDeletedIsNotPromisedOfALaterLeader(t *testing.T) {
	for start, broken := range map[int64][]string{1: {AcknowledgedKept}, 2: nil} {
		var h History
		first := written(t, 0, 0, 0)
		require.Empty(t, h.Step(led(first, written(t, 0)), []event.Event{acked(101, 1)}, nil))
		h.parts[0].expiredTo = start
		require.Equal(t, broken, names(h.Step(led(written(t, 0, 0, 1), written(t, 0)),
			[]event.Event{leads(1, 1, why.None)}, nil)), start)
	}
}

func TestOnlyAReplacedLeaderMayAcknowledgeLostRecords(t *testing.T) {
	for epoch, want := range map[int64]int64{2: 7, 3: 0} {
		var p promise
		p.lossEpoch = 3
		p.noteCommit(&event.Event{A: epoch, To: 7})
		require.Equal(t, want, p.staleAcksTo)
	}
}
