package rerun

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// played runs commands and durations, which are separated by semicolons.
func played(t *testing.T, moves string) *trace.Player {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for move := range strings.SplitSeq(moves, "; ") {
		if span, err := api.ParseSpan(move); err == nil {
			require.NoError(t, p.RunClock(span))
		} else if kind, isAwaited := strings.CutPrefix(move, "until a response to "); isAwaited {
			awaitResponse(t, p, kind)
		} else {
			require.NoError(t, p.Do(move, trace.StepsMax), move)
		}
	}
	return p
}

// awaitResponse runs the clock until a response of some kind is under way.
func awaitResponse(t *testing.T, p *trace.Player, kind string) {
	isUnderWay := func(m *network.Message) bool {
		return m.Answer && m.Request.Kind.String() == kind && m.Lost == why.None && !m.Arrived
	}
	for limit := 0; !slices.ContainsFunc(p.World().Net.Messages, isUnderWay); limit++ {
		require.Less(t, limit, 5000, "no response to %s", kind)
		require.NoError(t, p.RunClock(api.Millisecond))
	}
}

func TestAnyOtherMessageIsFoundByItsKindAndNodes(t *testing.T) {
	const (
		start   = "cluster brokers=2 latency=10ms; topic t replicas=2; producer p; "
		wrote   = "produce p t records=(a=1); 1s; "
		copying = "send p t records=(b=2); 16ms; until a response to Fetch"
	)
	dropOfCopy := func(p *trace.Player) string {
		return "drop " + network.MessageName(p.World().Net.OnLink(1, 2).ID)
	}
	own, busier := played(t, start+wrote+copying), played(t, start+wrote+wrote+copying)
	require.NotEqual(t, dropOfCopy(own), dropOfCopy(busier))
	require.NoError(t, own.Do(dropOfCopy(own), trace.StepsMax))
	h := HistoryOf(own.Timeline(), 0)
	drop := h.actions[len(h.actions)-1]

	entry, isThere := drop.meant.underWay(busier.World(), &drop.command)
	assert.True(t, isThere)
	assert.Equal(t, dropOfCopy(busier), entry.Text)
	_, isThere = drop.meant.underWay(played(t, start+"1s").World(), &drop.command)
	assert.False(t, isThere)
}

func TestARestartWaitsThreeSecondsForItsBuffer(t *testing.T) {
	for commands, want := range map[string]bool{
		"producer p linger.ms=2900; send p t":          true,
		"producer p linger.ms=3200; send p t":          false,
		"producer p linger.ms=1000; send p t; crash p": false,
		"producer p": false,
	} {
		c := Cursor{run: run{player: played(t, "cluster; topic t; "+commands)}}
		before := c.player.World().Now
		assert.NoError(t, c.flush("p"))
		assert.Equal(t, want, c.player.World().Now > before, commands)
	}
}

func TestARunIsTheSameOnlyWithoutASettingThatDecidedNothing(t *testing.T) {
	tl := played(t, "cluster; topic t segment.ms=1000 retention.bytes=900000; producer p; "+
		"produce p t; wait 2s; produce p t").Timeline()
	for key, isSame := range map[string]bool{"segment.ms": false, "retention.bytes": true} {
		tried, err := ScriptOf(tl, tl.Len()).With(func(_ *world.World, l line.Line) line.Line {
			l.Args = slices.DeleteFunc(slices.Clone(l.Args),
				func(a line.Arg) bool { return a.Key == key })
			return l
		})
		require.NoError(t, err)
		assert.Equal(t, isSame, tried.IsSame(), key)
	}
}
