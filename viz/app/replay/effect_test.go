package replay

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/world"
)

func waited(seconds api.Span) world.Stall { return world.Stall{Length: seconds * api.Second} }

func TestVerdicts(t *testing.T) {
	type outcome = world.Outcome
	forGood := world.Stall{Length: api.Minute, Open: true, Partitions: []api.TP{{}}}
	for name, c := range map[string]struct {
		own, other outcome
		weakens    bool
		want       Verdict
	}{
		"a cure at a lesser price": {own: outcome{Lost: 6}, other: outcome{Writes: waited(30)},
			want: Better},
		"a gain at a more severe price": {own: outcome{Reread: 9}, other: outcome{Duplicated: 1},
			want: TradeOff},
		"a gain with a weaker guarantee": {own: outcome{Writes: waited(30)}, weakens: true,
			want: TradeOff},
		"faster writes that lose records": {own: outcome{Writes: waited(30)},
			other: outcome{Lost: 13}, want: Worse},
		"one more lost record is no noise": {own: outcome{Lost: 50, Writes: waited(30)},
			other: outcome{Lost: 51}, want: Worse},
		"fewer lost, but some skipped": {own: outcome{Lost: 6}, other: outcome{Skipped: 1},
			want: Worse},
		"no duplicates, because nothing is written": {own: outcome{Duplicated: 5},
			other: outcome{Writes: forGood}, want: Worse},
		"as stuck as the user's run": {own: outcome{Duplicated: 5, Writes: forGood},
			other: outcome{Writes: forGood}, want: Better},
		"pending records are no success": {own: outcome{Failed: 30}, other: outcome{Pending: 30},
			want: Same},
		"pending records fail sooner": {own: outcome{Pending: 10}, other: outcome{Failed: 10},
			want: Same},
		"records stay pending":        {other: outcome{Pending: 10}, want: Worse},
		"pending records get through": {own: outcome{Pending: 10}, want: Better},
		"a price alone":               {other: outcome{Duplicated: 1}, want: Worse},
		"a few lost records less are noise": {own: outcome{Lost: 20}, other: outcome{Lost: 17},
			want: Same},
		"consumers that have nothing to read": {own: outcome{Reads: waited(8)},
			other: outcome{Writes: waited(32)}, want: Worse},
		"a second is noise": {own: outcome{Writes: waited(9)}, other: outcome{Writes: waited(8)},
			want: Same},
	} {
		e := judge([]Pair{{Own: c.own, Other: c.other}}, c.weakens)
		assert.Equal(t, c.want, e.Verdict, name)
	}
}

func TestOnlyWhatHoldsInEveryRunIsACure(t *testing.T) {
	writes := world.MeasureOf("writes")
	gain := Pair{Own: world.Outcome{Writes: waited(11)}, Other: world.Outcome{Writes: waited(7)}}
	same := Pair{Own: gain.Own, Other: gain.Own}
	loss := Pair{Own: gain.Own, Other: world.Outcome{Lost: 3}}

	always := judge([]Pair{gain, gain, {}, gain, gain}, false)
	assert.True(t, always.Cures(writes), "a run without a stall does not count against it")

	sometimes := judge([]Pair{same, gain, same, gain, same}, false)
	assert.False(t, sometimes.Cures(writes))
	require.Len(t, sometimes.Gains, 1)
	assert.Equal(t, 2, sometimes.Gains[0].Runs)
	assert.Equal(t, gain, sometimes.Gains[0].Pair)

	once := judge([]Pair{gain, gain, gain, gain, loss}, false)
	assert.Equal(t, Worse, once.Verdict)
	require.Len(t, once.Prices, 1)
	assert.Equal(t, 1, once.Prices[0].Runs)
}

func TestNothingLostIsSaidOnlyIfNoRunLoses(t *testing.T) {
	own := world.Outcome{Lost: 20}
	e := judge([]Pair{{Own: own}, {Own: own, Other: world.Outcome{Lost: 2}}}, false)
	assert.EqualValues(t, 2, e.Gains[0].Other.Lost)
}
