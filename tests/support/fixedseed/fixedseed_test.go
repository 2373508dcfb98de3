package fixedseed

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestAPropertyDrawsTheSameCasesTwice(t *testing.T) {
	draw := func() (cases []int) {
		rapid.Check(t, func(t *rapid.T) { cases = append(cases, rapid.Int().Draw(t, "n")) })
		return cases
	}
	first := draw()
	require.NotEmpty(t, first)
	require.Equal(t, first, draw())
}
