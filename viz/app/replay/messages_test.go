package replay

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/rerun"
	"highwater/sim/trace"
)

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

func TestAFaultKeepsItsRecordWithAnotherSetting(t *testing.T) {
	const (
		answer = "until a response to Produce; "
		wrote  = "cluster brokers=2 latency=10ms; topic t replicas=2; " +
			"producer p enable.idempotence=false; produce p t records=(a=1); 1s; "
		sent = wrote + "send p t records=(b=2); " + answer
	)
	for _, c := range []struct {
		rule, moves, with string
		skipped           []string
		duplicated        [2]int64
	}{
		{rule: "With acks=1 the response comes sooner, and is still the one that is lost.",
			moves: sent + "drop last; 40s", with: "acks=1", duplicated: [2]int64{1, 1}},
		{rule: "A response that is late by as much still times out.",
			moves: sent + "delay last by=35s; 40s", with: "acks=1",
			duplicated: [2]int64{1, 1}},
		{rule: "So the retry's response is lost too.",
			moves: sent + "drop last; 30s; " + answer + "drop last; 40s", with: "acks=1",
			duplicated: [2]int64{2, 2}},
		{rule: "A restarted producer counts its calls anew.",
			moves:      wrote + "restart p; send p t records=(b=2); " + answer + "drop last; 40s",
			with:       "acks=1",
			duplicated: [2]int64{1, 1}},
		{rule: "With acks=0 there is no response to lose, and that is said.",
			moves: sent + "drop last; 40s", with: "acks=0", duplicated: [2]int64{1, 0},
			skipped: []string{"drop last"}},
	} {
		history := rerun.HistoryOf(played(t, c.moves).Timeline(), 0)
		r, err := new(Study).Replay(history, change(c.with), tick)
		require.NoError(t, err, c.rule)
		assert.Equal(t, c.duplicated, [2]int64{r.Own.Duplicated, r.Other.Duplicated}, c.rule)
		assert.Equal(t, c.skipped, r.Skipped, c.rule)
	}
}
