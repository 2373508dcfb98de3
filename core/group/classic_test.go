package group_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/record"
)

func strategy(t *testing.T, assignors string) assignor.Strategy {
	s, _, ok := assignor.Parse(assignors)
	require.True(t, ok)
	return s
}

// staticMember is the JoinGroup request of a member whose name is also its instance ID.
func staticMember(t *testing.T, index int, assignors string) *api.GroupRequest {
	name := string(rune('a' + index))
	q := &api.GroupRequest{Subscription: api.Subscription{Name: name,
		Strategy: strategy(t, assignors), SessionTimeout: api.Minute, RebalanceTimeout: api.Minute}}
	q.Client, q.InstanceID = api.NodeID(index+1), name
	return q
}

// assignedGroup has a static member for each list of assignors, and five partitions. All have sent
// SyncGroup, and the leader's assignment is not replicated yet.
func assignedGroup(t *testing.T, lists string) *group.Call {
	g := &group.Call{Group: &group.Group{}, Now: api.Start,
		Topic: func(int32) api.TopicMeta { return api.TopicMeta{Partitions: 5} }}
	for i, assignors := range strings.Fields(lists) {
		g.Handle(int64(i+1), api.JoinGroup, staticMember(t, i, assignors))
	}
	for g.Classic.Phase == group.Preparing {
		g.Now = g.Wake()
		g.Tick()
	}
	joins := g.Replies
	g.Replies = nil
	for _, joined := range joins {
		var members []assignor.Member
		for _, m := range joined.Members {
			members = append(members, assignor.Member{Name: m.Name, InstanceID: m.InstanceID})
		}
		joined.Assignor.Assign(members, func(int32) int { return 5 })
		for i := range members {
			joined.Members[i].Assigned = members[i].Target
		}
		g.Handle(10+joined.Msg, api.SyncGroup,
			&api.GroupRequest{Member: joined.Member, Members: joined.Members})
	}
	return g
}

func stableGroup(t *testing.T, lists string) *group.Call {
	g := assignedGroup(t, lists)
	g.AssignmentStored(g.Epoch, errcode.None)
	require.Equal(t, "Stable", g.State())
	return g
}

func TestNobodyGetsAnAssignmentThatIsNotReplicated(t *testing.T) {
	g := assignedGroup(t, "range range")
	require.True(t, g.Stores && g.AwaitsStore)
	require.Empty(t, g.Replies)
	g.AssignmentStored(g.Epoch, errcode.CoordinatorNotAvailable)
	require.Len(t, g.Replies, 2)
	for _, r := range g.Replies {
		require.Equal(t, api.GroupResponse{Code: errcode.CoordinatorNotAvailable}, r.GroupResponse)
	}
	require.Equal(t, "PreparingRebalance", g.State())
}

func TestACommitNeedsTheGroupsGenerationAndItsAssignment(t *testing.T) {
	g := assignedGroup(t, "range")
	member := api.Member{MemberID: g.Sessions[0].MemberID, Generation: g.Epoch}
	require.Equal(t, errcode.RebalanceInProgress, g.CheckCommit(&member, false))
	require.Equal(t, errcode.None, g.CheckCommit(&member, true), "a transaction need not wait")
	g.AssignmentStored(g.Epoch, errcode.None)
	require.Equal(t, errcode.None, g.CheckCommit(&member, false))
	member.Generation--
	require.Equal(t, errcode.IllegalGeneration, g.CheckCommit(&member, true))
	member.Number++
	require.Equal(t, errcode.UnknownMemberID, g.CheckCommit(&member, true))
	member.InstanceID = "a"
	require.Equal(t, errcode.FencedInstanceID, g.CheckCommit(&member, false))
	outsider := api.Member{Generation: api.NoGeneration}
	require.Equal(t, errcode.UnknownMemberID, g.CheckCommit(&outsider, false))
	require.Equal(t, errcode.None, g.CheckCommit(&outsider, true))
}

func TestAStaticRestartRebalancesOnlyIfTheGroupSelectsAnotherAssignor(t *testing.T) {
	const sticky, both = "cooperative-sticky", "range,cooperative-sticky"
	for _, c := range []struct {
		name, group, restarted, assignor string
		rebalances                       bool
	}{
		{"same list", "range range", "range", "range", false},
		{"longer list", "range range", both, "range", false},
		{"shorter list", both + " " + both, "range", "range", false},
		{"outvoted", both + " " + both + " " + both, "cooperative-sticky,range", "range", false},
		{"drops the selected one", both + " " + both, sticky, sticky, true},
		{"changes the vote", "range,roundrobin", "roundrobin,range", "roundrobin", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := stableGroup(t, c.group)
			m := staticMember(t, 0, c.restarted)
			m.Incarnation++
			g.Handle(100, api.JoinGroup, m)
			require.Equal(t, c.rebalances, g.State() != "Stable")
			require.Equal(t, c.assignor, g.Assignor())
			require.Equal(t, m.Incarnation, g.Sessions[0].Incarnation)
		})
	}
}

func TestMembersVoteAmongTheAssignorsThatAllHave(t *testing.T) {
	for lists, want := range map[string]string{
		"range,roundrobin range,roundrobin":                           "range",
		"range,roundrobin range,roundrobin roundrobin":                "roundrobin",
		"range,roundrobin roundrobin,range roundrobin,range":          "roundrobin",
		"roundrobin,range range,roundrobin":                           "range",
		"cooperative-sticky,roundrobin roundrobin,cooperative-sticky": "roundrobin",
		"range,cooperative-sticky roundrobin,cooperative-sticky":      "cooperative-sticky",
	} {
		require.Equal(t, want, stableGroup(t, lists).Assignor(), lists)
	}
}

func TestANewMemberNeedsAnAssignorThatAllHave(t *testing.T) {
	g := stableGroup(t, "range,roundrobin range,cooperative-sticky")
	require.True(t, g.Accepts(true, strategy(t, "roundrobin,range")))
	require.False(t, g.Accepts(true, strategy(t, "roundrobin,cooperative-sticky")))
	require.False(t, stableGroup(t, "range").Accepts(true, strategy(t, "roundrobin")),
		"the session of its earlier process counts")
}

func TestRoundRobinDealsInTheOrderOfInstanceIDs(t *testing.T) {
	g := stableGroup(t, "roundrobin roundrobin roundrobin")
	for i, want := range []assignor.Set{1<<0 | 1<<3, 1<<1 | 1<<4, 1 << 2} {
		require.Equal(t, want, g.Sessions[i].Assigned)
	}
}

func TestANewCoordinatorLoadsTheStoredGroupWithFullSessions(t *testing.T) {
	g := stableGroup(t, "range,roundrobin range")
	l := log.New("__consumer_offsets-0", metadata.DefaultConfig().Log, 0)
	store := func(isGone bool) {
		records := []record.Record{g.Record(0, isGone)}
		_, code := l.AppendLeader(record.Build(record.NewSpec(record.None), records), 0, 0)
		require.Equal(t, errcode.None, code)
	}
	store(false)
	later := g.Now.Add(api.Hour)
	for i := range g.Sessions {
		g.Sessions[i].Hear(later)
	}
	require.Equal(t, []*group.Group{g.Group}, group.Load(l, later))
	store(true)
	require.Empty(t, group.Load(l, later))
}
