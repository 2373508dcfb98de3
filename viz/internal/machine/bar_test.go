package machine

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

func TestCrowdedMovesAreNamedInOrderWithoutAHole(t *testing.T) {
	pins := []Pin{{Verb: "Go"}, {At: 0.1, Verb: "Lose a response"}, {At: 0.11, Verb: "Crash it"},
		{At: 0.12, Verb: "Send"}}
	for width, named := range map[float32]int{120: 2, 300: 4} {
		labels := placeLabels(pins, theme.Light().Words(theme.Tiny), draw.B(0, 0, width, 14))
		require.Len(t, labels, named)
		var left float32
		for i, l := range labels {
			require.Equal(t, pins[len(pins)-named+i], l.Pin)
			require.GreaterOrEqual(t, l.box.X, left)
			left = l.box.Right()
		}
		require.LessOrEqual(t, left, width)
	}
}
