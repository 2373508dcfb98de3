package consumer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/consumer"
)

const assignorsConfig = "partition.assignment.strategy"

// staticMember is a classic member whose name is also its instance ID.
func staticMember(t *testing.T, index int, assignors string) *consumer.Member {
	name := string(rune('a' + index))
	m := &consumer.Member{ID: api.NodeID(index + 1), Name: name, Config: consumer.DefaultConfig()}
	require.NoError(t, m.Config.Set("group.protocol", "classic"))
	require.NoError(t, m.Config.Set("group.instance.id", name))
	require.NoError(t, m.Config.Set(assignorsConfig, assignors))
	return m
}

// stableGroup has a static member for each list of assignors, and five partitions.
func stableGroup(t *testing.T, lists string) *consumer.Group {
	g := &consumer.Group{}
	for i, assignors := range strings.Fields(lists) {
		g.JoinClassic(staticMember(t, i, assignors), api.Start)
	}
	for g.Classic.Phase == consumer.Preparing {
		g.PassDeadline(g.Classic.Deadline)
	}
	g.Sync(func(int32) int { return 5 })
	for i := range g.Sessions {
		g.ReceiveSync(&g.Sessions[i])
	}
	require.Equal(t, "Stable", g.State())
	return g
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
			g.JoinClassic(m, api.Start.Add(api.Minute))
			require.Equal(t, c.rebalances, g.State() != "Stable")
			require.Equal(t, c.assignor, g.Assignor())
			require.NotNil(t, g.Session(m))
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
	require.True(t, g.Accepts(staticMember(t, 2, "roundrobin,range")))
	require.False(t, g.Accepts(staticMember(t, 2, "roundrobin,cooperative-sticky")))
	require.False(t, stableGroup(t, "range").Accepts(staticMember(t, 0, "roundrobin")),
		"the session of its earlier process counts")
}

func TestRoundRobinDealsInTheOrderOfInstanceIDs(t *testing.T) {
	g := stableGroup(t, "roundrobin roundrobin roundrobin")
	for i, want := range []consumer.Set{1<<0 | 1<<3, 1<<1 | 1<<4, 1 << 2} {
		require.Equal(t, want, g.Sessions[i].Assigned)
	}
}

func TestListsOfAssignors(t *testing.T) {
	const java = "org.apache.kafka.clients.consumer."
	for list, want := range map[string]string{
		"range,roundrobin":                            "RangeAssignor,RoundRobinAssignor",
		java + "RoundRobinAssignor, range":            "RoundRobinAssignor,RangeAssignor",
		"range,RangeAssignor,range,range,range,range": "RangeAssignor",
		"cooperative-sticky,roundrobin,range": "CooperativeStickyAssignor,RoundRobinAssignor," +
			"RangeAssignor",
	} {
		require.Equal(t, want, staticMember(t, 0, list).Config.Strategy.String())
	}
	require.Zero(t, staticMember(t, 0, "range,cooperative-sticky").Config.Strategy, "the default")
	for list, want := range map[string]string{
		"range," + java + "StickyAssignor": `assignor "StickyAssignor" in`,
		"range,":                           `assignor "" in`,
		strings.Repeat("я", 100):           `я…" in`,
	} {
		m := staticMember(t, 0, "range")
		require.ErrorContains(t, m.Config.Set(assignorsConfig, list), want)
	}
}

func TestAnErrorMarksAValueThatItCuts(t *testing.T) {
	config := consumer.DefaultConfig()
	require.ErrorContains(t, config.Set("isolation.level", strings.Repeat("x", 200)), "x… for")
}
