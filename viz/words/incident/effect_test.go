package incident_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/replay"
	"highwater/viz/words/incident"
)

func TestInsteadOfQuotesTheCard(t *testing.T) {
	words := incident.Words{Texts: loadTexts(t), Lang: i18n.EN, World: world.New()}
	gain := replay.Difference{Measure: &world.Measures[0],
		Pair: replay.Pair{Own: world.Outcome{Lost: 40}, Other: world.Outcome{Lost: 5}}}
	for _, c := range []struct {
		card, settled int64
		want          string
	}{
		{card: 36, settled: 36, want: "instead of 36"},
		{card: 20, settled: 36, want: "instead of an eventual 36"},
		{card: 4, settled: 4, want: "against 40 at another start time"},
	} {
		e := replay.Effect{Gains: []replay.Difference{gain}}
		e.Unsettled.Lost, e.Own.Lost = c.card, c.settled
		assert.Equal(t, "5 records lost "+c.want, words.Effect(&e))
	}
}
