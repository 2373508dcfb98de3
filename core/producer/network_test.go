package producer

import (
	"slices"
	"testing"

	"highwater/core/api"

	"github.com/stretchr/testify/require"

	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/core/why"
)

// cold is a client that knows one broker and nothing else; the test answers everything.
func cold(t *testing.T, settings ...string) *rig {
	r := &rig{t: t, c: New("p", with(t, settings...), 1), now: 1000 * millisecond}
	r.c.Bootstrap([]int32{1})
	return r
}

func (r *rig) kinds() []api.RequestKind {
	var kinds []api.RequestKind
	for _, q := range r.wire {
		kinds = append(kinds, q.Kind)
	}
	return kinds
}

// TestColdStart: an address of bootstrap.servers is asked for metadata and the producer id; then
// the client connects to the broker itself, also if it is the same one.
func TestColdStart(t *testing.T) {
	r := cold(t)
	_, e := r.c.Send(r.now, p0, record.Record{Value: []byte("v"), Timestamp: -1})
	require.Equal(t, why.WaitMetadata, e.Notes[0].Why)
	e = r.c.RunOnce(r.now)
	require.Equal(t, []int32{api.Bootstrap(1)}, e.Connect)
	r.take(Effects{Connect: e.Connect})
	r.take(r.c.RunOnce(r.now))
	require.Equal(t, []api.RequestKind{api.FetchMetadata}, r.kinds())
	r.take(r.c.RunOnce(r.now))
	require.Equal(t, []api.RequestKind{api.FetchMetadata, api.InitProducerID}, r.kinds())
	require.Len(t, r.c.Calls, 1)
	r.reply(
		api.Response{
			Topics:  []api.TopicMeta{{Topic: 0, Partitions: 1}},
			Leaders: []api.Leader{{TP: p0, Node: 1, Epoch: 0}},
			Brokers: []int32{1},
		},
	)
	require.Empty(t, r.c.Calls)
	require.Equal(t, why.HoldNoProducerID, r.c.Holds(r.now, p0).Why)
	r.reply(api.Response{ProducerID: api.PIDEpoch{PID: 7}})
	require.Equal(t, []api.RequestKind{api.Produce}, r.kinds())
	require.Equal(t, int32(1), r.wire[0].Node, "not over the connection to begin with")
	require.Equal(t, int32(1), r.c.leastLoaded(r.now))
}

func TestMetadataThatNeverKnowsTheTopic(t *testing.T) {
	r := cold(t, "max.block.ms=1000", "enable.idempotence=false")
	_, e := r.c.Send(r.now, p0, record.Record{Value: []byte("v"), Timestamp: -1})
	r.take(e)
	r.pass(1000)
	require.Equal(
		t,
		[]Outcome{{Send: 1, TP: p0, Offset: api.NoOffset, Code: errcode.RequestTimedOut,
			Why: why.MaxBlockMetadata}},
		r.outcomes,
	)
	_, e = r.c.Send(
		r.now,
		api.TP{Topic: 0, Partition: 5},
		record.Record{Value: []byte("v"), Timestamp: -1},
	)
	r.take(e)
	r.c.learn([]api.TopicMeta{{Topic: 0, Partitions: 3}}, nil)
	r.pass(1000)
	require.Equal(t, why.PartitionUnknown, r.outcomes[1].Why)
}

func TestOverdueRequestClosesTheConnection(t *testing.T) {
	r := primed(t)
	r.send(1, 0)
	r.pass(20000)
	r.send(1, 0)
	r.pass(10000)
	require.Empty(t, r.notes[len(r.notes)-1].Code, "30 s is not older than 30 s")
	e := r.c.RunOnce(r.now + millisecond)
	require.Equal(t, []int32{1}, e.Close)
	for _, n := range e.Notes {
		if n.Kind == NoteRetry {
			require.Equal(t, errcode.RequestTimedOut, n.Code, "also for the younger request")
			require.Equal(t, why.RetryTimeout, n.Why)
		}
	}
	require.Equal(t, "q=[B2(e0 s1) B3(e0 s2)] net=[] tracked=[B2(e0 s1) B3(e0 s2)] acked=0 next=3",
		r.state())
}

func TestReconnectBacksOffExponentially(t *testing.T) {
	r := primed(t)
	r.send(1, 0)
	r.wire = nil
	for _, want := range []int64{50, 100, 200, 400, 800, 1000, 1000} {
		e := r.c.OnDisconnect(r.now, 1)
		require.Equal(t, NoteDisconnect, e.Notes[0].Kind)
		require.Equal(t, want, e.Notes[0].B)
		n, _ := r.c.Node(1)
		r.now += api.Time(want) * millisecond
		require.False(t, r.c.connect(r.now-millisecond, n, &e))
		require.True(t, r.c.connect(r.now, n, &e))
	}
}

func TestConnectionThatNeverStands(t *testing.T) {
	r := primed(t)
	r.wire = nil
	r.c.OnDisconnect(r.now, 1)
	r.now += 50 * millisecond
	require.Equal(t, []int32{1}, r.c.RunOnce(r.now).Connect)
	require.Equal(t, r.now+10001*millisecond, r.c.Wake(r.now))
	r.now += 10001 * millisecond
	e := r.c.RunOnce(r.now)
	require.Equal(t, []int32{1}, e.Close)
	require.Equal(t, why.ConnectionRefused, e.Notes[0].Why)
}

func TestRefusedMetadataIsAskedForLessAndLess(t *testing.T) {
	r := newRig(t, 1)
	r.c.wantMetadata()
	var gaps []int64
	last := r.now
	for range 5 {
		r.c.wantMetadata()
		for r.c.Meta.Request == 0 {
			if r.c.RunOnce(r.now).None() {
				r.now = r.c.Wake(r.now)
			}
		}
		gaps = append(gaps, (r.now - last).MS())
		last = r.now
		r.c.OnResponse(r.now, api.Response{Request: r.c.Meta.Request, Node: 1,
			Leaders: slices.Clone(r.c.Meta.Leaders)})
	}
	require.Equal(t, []int64{0, 100, 200, 400, 800}, gaps)
}

func TestNewLeaderSkipsTheBackoff(t *testing.T) {
	r := primed(t)
	r.send(1, 0)
	q := r.wire[0]
	r.wire = nil
	r.take(r.c.OnResponse(r.now, api.Response{Request: q.ID, Node: 1,
		Parts:   []api.ResponsePart{{TP: p0, Code: errcode.NotLeaderOrFollower, BaseOffset: -1}},
		Leaders: []api.Leader{{TP: p0, Node: 2, Epoch: 1}}}))
	r.run()
	require.Len(t, r.wire, 1, "the answer names the leader (KIP-951)")
	require.Equal(t, int32(2), r.wire[0].Node)
	require.Equal(t, int32(1), r.wire[0].Parts[0].Data.BaseSequence)
}

func TestAnswerOfADeadConnectionIsIgnored(t *testing.T) {
	r := primed(t)
	r.send(1, 0)
	q := r.wire[0]
	r.disconnect()
	require.True(t, func() bool {
		e := r.c.OnResponse(r.now, api.Response{Request: q.ID, Node: 1})
		return e.None()
	}())
}

func TestFatalErrorFailsEverything(t *testing.T) {
	r := primed(t)
	r.sendBatches(7)
	r.answer(errcode.ClusterAuthorizationFailed, api.NoOffset)
	require.Len(t, r.outcomes, 7)
	require.True(t, r.c.Idle())
	_, e := r.c.Send(r.now, p0, record.Record{Value: []byte("v"), Timestamp: -1})
	require.Equal(t, errcode.ClusterAuthorizationFailed, e.Outcomes[0].Code)
	require.Equal(t, api.Never, r.c.Wake(r.now+1000000*millisecond))
}

func TestCrashForgetsEverything(t *testing.T) {
	r := primed(t, "linger.ms=10")
	r.send(3, 0)
	r.pass(10)
	r.send(2, 0)
	require.Equal(t, int64(5), r.c.Crash())
	require.Equal(t, api.Never, r.c.Wake(r.now))
	e := r.c.RunOnce(r.now)
	require.True(t, e.None())
	_, e = r.c.Send(r.now, p0, record.Record{})
	require.Equal(t, why.FailClosed, e.Outcomes[0].Why)
}

// TestEveryBrokerIsTried: a client that has lost all connections asks the broker next that it has
// not tried for longest, so that it finds the only one that lives.
func TestEveryBrokerIsTried(t *testing.T) {
	c := New("p", DefaultConfig(), 1)
	c.Bootstrap([]int32{1, 2, 3})
	now := api.Start
	var tried []int32
	for range 6 {
		now = now.Add(api.Minute) // every back-off is over
		var e Effects
		id := c.leastLoaded(now)
		n, _ := c.Node(id)
		require.True(t, c.connect(now, n, &e))
		c.OnDisconnect(now, id)
		broker, _ := api.Address(id)
		tried = append(tried, broker)
	}
	require.Equal(t, []int32{1, 2, 3, 1, 2, 3}, tried)
}
