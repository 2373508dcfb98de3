package lesson

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/line"
)

// TestEveryScreenOfTheGrammarIsDrawn: a lesson can name the screens that there are, and no other.
func TestEveryScreenOfTheGrammarIsDrawn(t *testing.T) {
	v, ok := line.Find("lesson")
	require.True(t, ok)
	var names []string
	for _, s := range screens {
		names = append(names, s.name)
	}
	for _, a := range v.Args {
		if a.Name == "screen" {
			require.ElementsMatch(t, a.Choices, names)
		}
	}
	_, err := line.Parse("lesson id=x part=storage screen=mirrors")
	require.Error(t, err)
}
