package replay

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/world"
)

func effectBetween(name string, own, other world.Outcome) Effect {
	return effectOf(Change{Value: name}, &result{cursor: &cursor{}, outcome: own},
		&result{cursor: &cursor{}, outcome: other})
}

func TestVerdictOfAChange(t *testing.T) {
	type outcome = world.Outcome
	for _, c := range []struct {
		name       string
		own, other outcome
		want       Verdict
	}{
		{"nothing is lost any more", outcome{Lost: 5}, outcome{}, Better},
		{"a gain at a milder price", outcome{Lost: 5}, outcome{Failed: 50}, Better},
		{"a gain at a more severe price", outcome{Failed: 50}, outcome{Lost: 1}, TradeOff},
		{"a price alone", outcome{}, outcome{Duplicated: 1}, Worse},
		{"a difference within the noise", outcome{Lost: 20}, outcome{Lost: 17}, Same},
		{"failures are only put off", outcome{Failed: 10}, outcome{Pending: 10}, Same},
		{"pending records fail sooner", outcome{Pending: 10}, outcome{Failed: 10}, Same},
		{"records stay pending", outcome{}, outcome{Pending: 10}, Worse},
		{"pending records get through", outcome{Pending: 10}, outcome{}, Better},
	} {
		assert.Equal(t, c.want, effectBetween(c.name, c.own, c.other).Verdict, c.name)
	}
}

func TestChangesThatHelpMostRankFirst(t *testing.T) {
	own := world.Outcome{Duplicated: 10, Failed: 10}
	want := []Effect{
		effectBetween("cures the worst", own, world.Outcome{Failed: 10}),
		effectBetween("cures it at a price", own, world.Outcome{Lost: 1, Failed: 10}),
		effectBetween("eases the worst", own, world.Outcome{Duplicated: 5, Failed: 10}),
		effectBetween("cures the rest", own, world.Outcome{Duplicated: 10}),
		effectBetween("harms most", own, world.Outcome{Lost: 1, Duplicated: 10, Failed: 10}),
		effectBetween("harms", own, world.Outcome{Duplicated: 10, Failed: 20}),
		effectBetween("changes nothing", own, own),
	}
	var ranked []Effect
	for _, i := range []int{6, 3, 5, 1, 4, 2, 0} {
		ranked = append(ranked, want[i])
	}
	rank(ranked)
	for i := range want {
		assert.Equal(t, want[i].Change.Value, ranked[i].Change.Value)
	}
}
