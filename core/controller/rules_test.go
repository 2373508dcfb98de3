package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
)

// TestWhoMayAskForWhichISR: an ISR is decided on the state that the leader has seen, and lets in
// nobody who may not be in it. Each row is one thing wrong with a request that is right otherwise.
func TestWhoMayAskForWhichISR(t *testing.T) {
	for _, c := range []struct {
		name  string
		wrong func(r *rig, q *api.AlterPartitionRequest)
		code  errcode.Code
	}{
		{"nothing", func(*rig, *api.AlterPartitionRequest) {}, errcode.None},
		{"a broker that nobody knows", func(_ *rig, q *api.AlterPartitionRequest) { q.Broker = 9 },
			errcode.StaleBrokerEpoch},
		{"a former life of the leader", func(_ *rig, q *api.AlterPartitionRequest) { q.BrokerEpoch-- },
			errcode.StaleBrokerEpoch},
		{"a partition that nobody knows", func(_ *rig, q *api.AlterPartitionRequest) { q.Partition = 7 },
			errcode.UnknownTopicOrPartition},
		{"an old leader epoch", func(_ *rig, q *api.AlterPartitionRequest) { q.LeaderEpoch-- },
			errcode.FencedLeaderEpoch},
		{"a leader epoch to come", func(_ *rig, q *api.AlterPartitionRequest) { q.LeaderEpoch++ },
			errcode.InvalidRequest},
		{"not the leader", func(r *rig, q *api.AlterPartitionRequest) {
			q.Broker, q.BrokerEpoch = 2, r.c.Image.Broker(2).Epoch
		}, errcode.InvalidRequest},
		{"an old partition epoch", func(_ *rig, q *api.AlterPartitionRequest) { q.PartitionEpoch-- },
			errcode.InvalidUpdateVersion},
		{"a partition epoch to come", func(_ *rig, q *api.AlterPartitionRequest) { q.PartitionEpoch++ },
			errcode.InvalidUpdateVersion},
		{"an ISR without the leader", func(_ *rig, q *api.AlterPartitionRequest) {
			q.ISR, q.Epochs = []api.NodeID{2, 3}, nil
		}, errcode.InvalidRequest},
		{"a member that is no replica", func(_ *rig, q *api.AlterPartitionRequest) {
			q.ISR, q.Epochs = []api.NodeID{1, 4}, nil
		}, errcode.InvalidRequest},
		{"a member of a former life", func(_ *rig, q *api.AlterPartitionRequest) { q.Epochs[2]-- },
			errcode.IneligibleReplica},
		{"a member whose life is not known", func(_ *rig, q *api.AlterPartitionRequest) { q.Epochs[2] = -1 },
			errcode.None},
		{"a member that is fenced", func(r *rig, q *api.AlterPartitionRequest) {
			b := *r.c.Image.Broker(3)
			b.Fenced = true
			r.c.Image = r.c.Image.WithBroker(b)
		}, errcode.IneligibleReplica},
		{"a member that shuts down", func(r *rig, q *api.AlterPartitionRequest) {
			b := *r.c.Image.Broker(3)
			b.ShuttingDown = true
			r.c.Image = r.c.Image.WithBroker(b)
		}, errcode.IneligibleReplica},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := newRig(t)
			r.isr(1, 2)
			before := *r.p()
			q := r.proposal(1, 2, 3)
			c.wrong(r, q)
			require.Equal(t, c.code, r.alter(q))
			if c.code != errcode.None {
				require.Equal(t, before, *r.p(), "a refusal changes nothing")
				require.Equal(t, event.ISRRefused, r.told[len(r.told)-1].Kind)
			}
		})
	}
}

// TestANewLifeWaitsForTheSessionOfTheFormerOne, unless that was shut down.
func TestANewLifeWaitsForTheSessionOfTheFormerOne(t *testing.T) {
	r := newRig(t)
	r.c.Rearm(r.now)
	require.Equal(t, errcode.DuplicateBrokerRegistration, r.register(2, false))
	require.Equal(t, why.SessionStillValid, r.told[len(r.told)-1].Why)
	r.now = r.c.sessionEnd(r.c.session(2)) - 1
	require.Equal(t, errcode.DuplicateBrokerRegistration, r.register(2, false))
	r.now++
	require.Equal(t, errcode.None, r.register(2, false))
	require.True(t, r.c.Image.Broker(2).Fenced, "until it has caught up")
	require.Equal(t, "leader=1 isr=[1, 3] elr=[] lastelr=[] recovery=0 le=0 pe=1", state(r.p()))
	epoch := r.c.Image.Broker(2).Epoch
	r.lives[2]-- // the same life says it again
	require.Equal(t, errcode.None, r.register(2, false))
	require.Equal(t, epoch, r.c.Image.Broker(2).Epoch)

	r = newRig(t)
	r.c.Rearm(r.now)
	r.stop(2)
	require.Equal(t, errcode.DuplicateBrokerRegistration, r.register(2, true),
		"the session outlives a controlled shutdown")
	r.now = r.now.Add(9 * api.Second)
	require.Equal(t, errcode.None, r.register(2, true))
}

// TestHeartbeatsOfAFormerLifeAreRefused, and one that has not caught up stays fenced.
func TestHeartbeatsOfAFormerLifeAreRefused(t *testing.T) {
	r := newRig(t)
	r.stop(2)
	old := r.c.Image.Broker(2).Epoch
	r.now = r.c.SessionEnd(2)
	require.Equal(t, errcode.None, r.register(2, true))
	beat := func(epoch, read int64) *api.HeartbeatResponse {
		return r.ask(api.BrokerHeartbeat, &api.HeartbeatRequest{Broker: 2, Epoch: epoch,
			MetadataOffset: read}).(*api.HeartbeatResponse)
	}
	require.Equal(t, errcode.StaleBrokerEpoch, beat(old, 99).Code)
	epoch := r.c.Image.Broker(2).Epoch
	require.True(t, beat(epoch, epoch-1).Fenced)
	require.False(t, beat(epoch, epoch).Fenced)
}

// TestAShutdownWaitsUntilEverybodyHasHeard who leads now.
func TestAShutdownWaitsUntilEverybodyHasHeard(t *testing.T) {
	r := newRig(t)
	require.False(t, r.beat(1, true).ShouldShutDown, "it led")
	require.Equal(t, "leader=2 isr=[2, 3] elr=[] lastelr=[] recovery=0 le=1 pe=1", state(r.p()))
	require.False(t, r.beat(1, true).ShouldShutDown, "nobody has read that")
	r.beat(2, false)
	require.False(t, r.beat(1, true).ShouldShutDown, "b3 has not")
	r.beat(3, false)
	require.True(t, r.beat(1, true).ShouldShutDown)
	require.True(t, r.c.Image.Broker(1).Fenced)
}

// leading is the story of a partition, what becomes of it, and why its last leader was chosen.
type leading struct {
	name     string
	settings []string
	happens  func(r *rig)
	state    string
	why      why.Why
}

var two = []string{"min.insync.replicas", "2"}

// leadings are the rules of elections and of the ELR, one a row.
var leadings = []leading{
	{"the first of the assignment that is in the ISR", nil, func(r *rig) {
		r.isr(1, 3)
		r.kill(1)
	}, "leader=3 isr=[3] elr=[] lastelr=[] recovery=0 le=1 pe=2", why.None},
	{"while the ISR is large enough nobody who leaves stays eligible", two, func(r *rig) {
		r.isr(1, 2)
	}, "leader=1 isr=[1, 2] elr=[] lastelr=[] recovery=0 le=0 pe=1", why.None},
	{"below the minimum who leaves stays eligible", two, func(r *rig) {
		r.isr(1, 2)
		r.isr(1)
	}, "leader=1 isr=[1] elr=[2] lastelr=[] recovery=0 le=0 pe=2", why.None},
	{"who was eligible stays so while the ISR is small", []string{"min.insync.replicas", "3"},
		func(r *rig) {
			r.isr(1, 2)
			r.isr(1)
		}, "leader=1 isr=[1] elr=[2, 3] lastelr=[] recovery=0 le=0 pe=2", why.None},
	{"an eligible one leads when the ISR is empty", two, func(r *rig) {
		r.isr(1, 2)
		r.isr(1)
		r.kill(1)
	}, "leader=2 isr=[2] elr=[1] lastelr=[] recovery=0 le=1 pe=3", why.ElectedFromELR},
	{"the ELR is empty again when the ISR is large enough", two, func(r *rig) {
		r.isr(1, 2)
		r.isr(1)
		r.isr(1, 3)
	}, "leader=1 isr=[1, 3] elr=[] lastelr=[] recovery=0 le=0 pe=3", why.None},
	{"the minimum is no more than there are replicas", []string{"min.insync.replicas", "9"},
		func(r *rig) {
			r.isr(1, 2)
			r.isr(1, 2, 3)
		}, "leader=1 isr=[1, 2, 3] elr=[] lastelr=[] recovery=0 le=0 pe=2", why.None},
	{"nobody leads when the last member is gone", nil, func(r *rig) {
		r.isr(1)
		r.kill(1)
	}, "leader=-1 isr=[] elr=[1] lastelr=[1] recovery=0 le=1 pe=2", why.LastInSync},
	{"the last member comes back from a clean shutdown", nil, func(r *rig) {
		r.isr(1)
		r.stop(1)
		r.start(1, true)
	}, "leader=1 isr=[1] elr=[] lastelr=[] recovery=0 le=2 pe=3", why.ElectedFromELR},
	{"the last member comes back from a crash: the last known leader", nil, func(r *rig) {
		r.isr(1)
		r.kill(1)
		r.start(1, false)
	}, "leader=1 isr=[1] elr=[] lastelr=[] recovery=1 le=2 pe=4", why.ElectedLastKnown},
	{"the last known leader goes before anybody else",
		[]string{"unclean.leader.election.enable", "true"}, func(r *rig) {
			r.isr(1)
			r.stop(2)
			r.stop(3)
			r.kill(1)
			r.start(1, false)
		}, "leader=1 isr=[1] elr=[] lastelr=[] recovery=1 le=2 pe=4", why.ElectedLastKnown},
	{"an eligible one that crashed is not eligible any more", two, func(r *rig) {
		r.isr(1, 2)
		r.isr(1)
		r.kill(2)
		require.Equal(r.t, errcode.None, r.register(2, false))
	}, "leader=1 isr=[1] elr=[] lastelr=[] recovery=0 le=0 pe=3", why.None},
	{"another one may not lead instead of the last known leader", nil, func(r *rig) {
		r.isr(1)
		r.kill(1)
		r.stop(2)
		r.start(2, true)
	}, "leader=-1 isr=[] elr=[1] lastelr=[1] recovery=0 le=1 pe=2", why.LastInSync},
	{"while somebody is eligible the last known leader has to wait", two, func(r *rig) {
		r.isr(1, 2)
		r.isr(1)
		r.kill(2)
		r.kill(1)
		r.start(1, false)
	}, "leader=-1 isr=[] elr=[2] lastelr=[1] recovery=0 le=1 pe=4", why.LastInSync},
	{"anybody who lives, where that is allowed",
		[]string{"unclean.leader.election.enable", "true"}, func(r *rig) {
			r.isr(1)
			r.kill(3)
			r.kill(1)
		}, "leader=2 isr=[2] elr=[] lastelr=[] recovery=1 le=1 pe=2", why.ElectedUnclean},
	{"anybody who lives, when somebody says so", nil, func(r *rig) {
		r.isr(1)
		r.kill(1)
		require.True(r.t, r.elect(Unclean))
	}, "leader=2 isr=[2] elr=[] lastelr=[] recovery=1 le=2 pe=3", why.ElectedUnclean},
	{"nobody else, when somebody says so and there is a leader", nil, func(r *rig) {
		r.isr(1)
		require.False(r.t, r.elect(Unclean))
	}, "leader=1 isr=[1] elr=[] lastelr=[] recovery=0 le=0 pe=1", why.None},
	{"the preferred leader, when it is in sync", nil, func(r *rig) {
		r.stop(1)
		r.start(1, true)
		r.isr(1, 2, 3)
		require.True(r.t, r.elect(Preferred))
	}, "leader=1 isr=[1, 2, 3] elr=[] lastelr=[] recovery=0 le=2 pe=3", why.ElectedPreferred},
	{"not the preferred leader, when it is not in sync", nil, func(r *rig) {
		r.stop(1)
		r.start(1, true)
		require.False(r.t, r.elect(Preferred))
	}, "leader=2 isr=[2, 3] elr=[] lastelr=[] recovery=0 le=1 pe=1", why.None},
	{"the first change of the ISR ends the recovery",
		[]string{"unclean.leader.election.enable", "true"}, func(r *rig) {
			r.isr(1)
			r.kill(1)
			r.isr(2)
		}, "leader=2 isr=[2] elr=[] lastelr=[] recovery=0 le=1 pe=3", why.ElectedUnclean},
}

// TestWhoMayLead goes through the rules of elections.
func TestWhoMayLead(t *testing.T) {
	for _, c := range leadings {
		t.Run(c.name, func(t *testing.T) {
			r := newRig(t, c.settings...)
			c.happens(r)
			require.Equal(t, c.state, state(r.p()))
			last := why.None
			for i := range r.told {
				if r.told[i].Kind == event.LeaderChanged {
					last = r.told[i].Why
				}
			}
			require.Equal(t, c.why, last)
		})
	}
}

// TestWithoutELRTheLastMemberStays in the ISR, and it alone may lead.
func TestWithoutELRTheLastMemberStays(t *testing.T) {
	r := newRig(t)
	cfg := *r.c.Config
	cfg.ELR = 0
	r.c.Config = &cfg
	r.isr(1)
	r.kill(1)
	require.Equal(t, "leader=-1 isr=[1] elr=[] lastelr=[] recovery=0 le=1 pe=2", state(r.p()))
	r.stop(2)
	r.start(2, true)
	require.Zero(t, r.p().Leader)
	r.start(1, true)
	require.Equal(t, "leader=1 isr=[1] elr=[] lastelr=[] recovery=0 le=2 pe=3", state(r.p()))
}

// TestWithoutELRNobodyIsEligible: a cluster that goes back to no ELR forgets what it had.
func TestWithoutELRNobodyIsEligible(t *testing.T) {
	r := newRig(t, "min.insync.replicas", "2")
	r.isr(1, 2)
	r.isr(1)
	require.Equal(t, []api.NodeID{2}, r.p().ELR)
	cfg := *r.c.Config
	cfg.ELR = 0
	r.c.Config = &cfg
	r.isr(1, 3)
	require.Empty(t, r.p().ELR)
}

// TestASessionEndsAtItsEnd and not before, nor while heartbeats are left out.
func TestASessionEndsAtItsEnd(t *testing.T) {
	r := newRig(t)
	require.Equal(t, api.Never, r.c.Wake(), "steady")
	r.c.Rearm(r.now)
	require.Equal(t, r.now.Add(9*api.Second), r.c.Wake())
	r.now = r.now.Add(9*api.Second) - 1
	require.Equal(t, -1, r.c.overdue(r.now))
	r.now++
	require.Equal(t, 0, r.c.overdue(r.now))
}

// TestTheImbalanceCheckRecomputesTheELR even where it cannot elect the preferred leader.
func TestTheImbalanceCheckRecomputesTheELR(t *testing.T) {
	r := newRig(t, two...)
	r.c.Config.AutoLeaderRebalance = true
	r.kill(1)
	p := *r.p()
	p.ELR = []api.NodeID{1}
	r.c.Image = r.c.Image.WithPartition(api.TP{}, p, false)
	r.c.RebalanceAt = r.now
	r.c.scheduleRebalance(r.now)
	require.True(t, r.c.Imbalanced)
	r.c.rebalance(&effect.Effects{})
	require.Equal(t, "leader=2 isr=[2, 3] elr=[] lastelr=[] recovery=0 le=1 pe=3", state(r.p()))
}
