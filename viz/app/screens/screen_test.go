package screens

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/line"
)

// TestEveryScreenOfTheGrammarIsDrawn: a lesson can name the screens that there are, and no other.
func TestEveryScreenOfTheGrammarIsDrawn(t *testing.T) {
	v, ok := line.Find("lesson")
	require.True(t, ok)
	for _, a := range v.Args {
		if a.Name == "screen" {
			require.ElementsMatch(t, a.Choices, slices.Collect(maps.Keys(all)))
		}
	}
	_, err := line.Parse("lesson id=x part=storage screen=mirrors")
	require.Error(t, err)
}
