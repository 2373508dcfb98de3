package controller

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
)

// rig is a controller of three brokers and one partition that b1 leads, and every state that the
// partition has been in.
type rig struct {
	t      *testing.T
	c      *Controller
	now    api.Time
	states []string
	// lives are the incarnations, by broker.
	lives map[api.NodeID]int64
	told  []event.Event
}

func newRig(t *testing.T, settings ...string) *rig {
	cfg := metadata.DefaultConfig()
	c := New(api.Controller(0), &cfg)
	r := &rig{t: t, c: &c, now: api.Start, lives: map[api.NodeID]int64{1: 1, 2: 1, 3: 1}}
	for id := range api.NodeID(3) {
		c.Join(id+1, "", r.now)
	}
	topic, err := log.DefaultConfig().WithAll(settings...)
	require.NoError(t, err)
	c.CreateTopic(0, metadata.Topic{Name: "t", Config: topic.Frozen()}, 0, 3, c.Place(1, 3))
	r.look()
	return r
}

func (r *rig) p() *metadata.Partition { return r.c.Image.Partition(api.TP{}) }

// state is a partition as the recorded histories say it.
func state(p *metadata.Partition) string {
	leader, recovery := int(p.Leader), 0
	if leader == 0 {
		leader = -1
	}
	if p.Recovering {
		recovery = 1
	}
	list := func(ids []api.NodeID) string {
		var s []string
		for _, id := range ids {
			s = append(s, fmt.Sprint(int(id)))
		}
		return "[" + strings.Join(s, ", ") + "]"
	}
	return fmt.Sprintf("leader=%d isr=%s elr=%s lastelr=%s recovery=%d le=%d pe=%d", leader,
		list(p.ISR), list(p.ELR), list(p.LastELR), recovery, p.LeaderEpoch, p.Epoch)
}

// look notes the state if it is another one.
func (r *rig) look() {
	s := state(r.p())
	if len(r.states) == 0 || r.states[len(r.states)-1] != s {
		r.states = append(r.states, s)
	}
}

// ask hands a request to the controller and returns the body of the answer.
func (r *rig) ask(kind api.RequestKind, b api.Body) api.Body {
	var e effect.Effects
	r.c.Handle(r.now, 1, &api.Request{ID: 1, Kind: kind, Body: b}, &e)
	require.Len(r.t, e.Replies, 1)
	r.told = append(r.told, e.Events...)
	r.look()
	return e.Replies[0].Response.Body
}

func (r *rig) beat(id api.NodeID, shutDown bool) *api.HeartbeatResponse {
	return r.ask(api.BrokerHeartbeat, &api.HeartbeatRequest{Broker: id,
		Epoch: r.c.Image.Broker(id).Epoch, MetadataOffset: r.c.Image.Offset,
		WantShutDown: shutDown}).(*api.HeartbeatResponse)
}

// stop is a controlled shutdown: the broker asks until it may go, and the others hear of it.
func (r *rig) stop(id api.NodeID) {
	for range 9 {
		for other := range api.NodeID(3) {
			if other+1 != id && r.c.Image.Broker(other+1).Active() {
				r.beat(other+1, false)
			}
		}
		if r.beat(id, true).ShouldShutDown {
			return
		}
	}
	r.t.Fatal("it may never go")
}

// kill ends a broker without a word: its session runs out while the others' go on.
func (r *rig) kill(id api.NodeID) {
	r.c.Rearm(r.now)
	s := r.c.session(id)
	require.Greater(r.t, r.c.Wake(), r.now)
	for i := range r.c.Sessions {
		if o := &r.c.Sessions[i]; o != s {
			o.Contact = r.now.Add(api.Day)
		}
	}
	r.now = r.c.Wake()
	var e effect.Effects
	require.Equal(r.t, event.TimerSession, r.c.Tick(r.now, &e))
	r.told = append(r.told, e.Events...)
	require.True(r.t, r.c.Image.Broker(id).Fenced)
	r.look()
}

// register is a new life of a broker, after a clean shutdown or another end.
func (r *rig) register(id api.NodeID, clean bool) errcode.Code {
	q := &api.RegisterBrokerRequest{Broker: id, PreviousEpoch: -1, Incarnation: r.lives[id] + 1}
	if clean {
		q.PreviousEpoch = r.c.Image.Broker(id).Epoch
	}
	code := r.ask(api.RegisterBroker, q).(*api.RegisterBrokerResponse).Code
	if code == errcode.None {
		r.lives[id]++
	}
	return code
}

// start is a new life that waits for the end of the old session, and catches up.
func (r *rig) start(id api.NodeID, clean bool) {
	r.now = max(r.now, r.c.SessionEnd(id))
	require.Equal(r.t, errcode.None, r.register(id, clean))
	require.False(r.t, r.beat(id, false).Fenced)
}

// proposal is what the leader asks for when it wants another ISR.
func (r *rig) proposal(isr ...api.NodeID) *api.AlterPartitionRequest {
	p := r.p()
	q := &api.AlterPartitionRequest{Broker: p.Leader, LeaderEpoch: p.LeaderEpoch,
		PartitionEpoch: p.Epoch, ISR: isr, Recovered: true}
	if b := r.c.Image.Broker(p.Leader); b != nil {
		q.BrokerEpoch = b.Epoch
	}
	for _, id := range isr {
		epoch := int64(-1)
		if b := r.c.Image.Broker(id); b != nil {
			epoch = b.Epoch
		}
		q.Epochs = append(q.Epochs, epoch)
	}
	return q
}

func (r *rig) alter(q *api.AlterPartitionRequest) errcode.Code {
	return r.ask(api.AlterPartition, q).(*api.AlterPartitionResponse).Code
}

func (r *rig) isr(ids ...api.NodeID) {
	require.Equal(r.t, errcode.None, r.alter(r.proposal(ids...)))
}

// reassign puts the replicas into another order, which no call does.
func (r *rig) reassign(ids ...api.NodeID) {
	p := *r.p()
	p.Replicas = ids
	r.c.Image = r.c.Image.WithPartition(api.TP{}, p, false)
	r.look()
}

func (r *rig) elect(how Election) bool {
	var e effect.Effects
	done := r.c.Elect(r.now, api.TP{}, how, &e)
	r.told = append(r.told, e.Events...)
	r.look()
	return done
}

var field = regexp.MustCompile(`(\w+)=(\[[^]]*\]|\S+)`)

// recorded are the states of a partition in the order in which a real controller has written them.
func recorded(t *testing.T, file string) (states []string) {
	text, err := os.ReadFile("testdata/" + file)
	require.NoError(t, err)
	at := map[string]string{"elr": "[]", "lastelr": "[]", "recovery": "0"}
	for _, line := range strings.Split(string(text), "\n") {
		if !strings.HasPrefix(line, "meta ") {
			continue
		}
		for _, f := range field.FindAllStringSubmatch(line, -1) {
			at[f[1]] = f[2]
		}
		states = append(
			states,
			fmt.Sprintf(
				"leader=%s isr=%s elr=%s lastelr=%s recovery=%s le=%s pe=%s",
				at["leader"],
				at["isr"],
				at["elr"],
				at["lastelr"],
				at["recovery"],
				at["le"],
				at["pe"],
			),
		)
	}
	require.NotEmpty(t, states)
	return states
}

// TestPartitionsGoTheWayOfARealCluster: the same happens to the brokers, and every record that a
// controller of Kafka 4.2 has written about the partition is made here, in the same order. The
// lines of testdata are its __cluster_metadata.
func TestPartitionsGoTheWayOfARealCluster(t *testing.T) {
	for _, c := range []struct {
		file     string
		settings []string
		happens  func(r *rig)
	}{
		{"a1-p.txt", nil, func(r *rig) {
			r.stop(3)
			r.start(3, true)
			r.isr(1, 2, 3)
			r.reassign(3, 1, 2)
			require.True(t, r.elect(Preferred))
		}},
		{"a3-p.txt", []string{"unclean.leader.election.enable", "true"}, func(r *rig) {
			r.stop(2)
			r.stop(3)
			r.kill(1)
			r.start(2, true)
			r.start(3, true)
			r.isr(2, 3)
			r.start(1, false)
			r.isr(1, 2, 3)
		}},
		{"a3-q.txt", nil, func(r *rig) {
			r.stop(2)
			r.stop(3)
			r.kill(1)
			r.start(2, true)
			r.start(3, true)
			r.start(1, false)
			r.isr(1, 2)
			r.isr(1, 2, 3)
		}},
		{"a4-p.txt", []string{"min.insync.replicas", "2"}, func(r *rig) {
			r.stop(3)
			r.stop(2)
			r.start(2, true)
			r.isr(1, 2)
			r.start(3, true)
			r.isr(1, 2, 3)
		}},
	} {
		t.Run(c.file, func(t *testing.T) {
			r := newRig(t, c.settings...)
			c.happens(r)
			require.Equal(t, strings.Join(recorded(t, c.file), "\n"), strings.Join(r.states, "\n"))
		})
	}
}
