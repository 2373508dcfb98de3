package machine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

// moveTexts also requires that the labels stand apart, in the row and near their pins.
func moveTexts(t *testing.T, width float32, pins ...Pin) (texts []string) {
	bar := Bar{Moves: pins, CountMoves: func(n int) string { return fmt.Sprint(n, " moves") }}
	row := draw.B(0, 0, width, labelLeading)
	var left float32
	for _, l := range bar.moveLabels(theme.Light().Words(theme.Tiny), row) {
		from, to := l.ends(row)
		require.LessOrEqual(t, max(l.box.X-to, from-l.box.Right()), float32(strayMax))
		require.GreaterOrEqual(t, l.box.X, left)
		left = l.box.Right()
		texts = append(texts, l.text)
	}
	require.LessOrEqual(t, left, width)
	return texts
}

func TestCrowdedMovesAreNamedInOrderWithoutAHole(t *testing.T) {
	pins := []Pin{{Verb: "Go"}, {At: 0.4, Verb: "Lose a response"}, {At: 0.6, Verb: "Crash it"},
		{At: 0.62, Verb: "Send"}}
	assert.Equal(t, []string{"Go", "Lose a response", "Crash it", "Send"},
		moveTexts(t, 400, pins...))
	assert.Equal(t, []string{"Go", "3 moves"}, moveTexts(t, 120, pins...))
}

func TestABurstOfMovesHasOneLabel(t *testing.T) {
	pins := []Pin{{At: 0.3, Verb: "Switch off"}}
	for i := range 11 {
		pins = append(pins, Pin{At: 0.7 + float32(i)/100, Verb: []string{"+ alice", "+ bob"}[i%2]})
	}
	assert.Equal(t, []string{"Switch off", "11 moves"}, moveTexts(t, 600, pins...))
}

func TestOneMoveSharesALabelUnlessItWasMissed(t *testing.T) {
	first := Pin{At: 0.5, Verb: "Slow", Object: "2"}
	second := Pin{At: 0.51, Verb: "Slow", Object: "3"}
	assert.Equal(t, []string{"Slow 2, 3"}, moveTexts(t, 600, first, second))
	assert.Equal(t, []string{"Slow ×2"}, moveTexts(t, 600, first, first))
	second.Missed = true
	assert.Equal(t, []string{"Slow 2", "Slow 3"}, moveTexts(t, 600, first, second))
}
