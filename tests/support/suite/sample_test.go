package suite

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestConsecutiveSamplesCoverEachItemOnce(t *testing.T) {
	widths := []int{320, 390, 760, 1366, 1440}
	t.Setenv("HIGHWATER_ALL_COMBINATIONS", "")
	assert.ElementsMatch(t, widths,
		slices.Concat(Sample(widths, 4, 3), Sample(widths, 5, 3), Sample(widths, 6, 3)))
	t.Setenv("HIGHWATER_ALL_COMBINATIONS", "1")
	assert.Equal(t, widths, Sample(widths, 4, 3))
}
