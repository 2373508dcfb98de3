package layers

import (
	"testing"

	"highwater/viz/stage"

	"github.com/stretchr/testify/assert"
)

func TestEveryKeptRecordHasAColumnAndOnlyRemovedOnesAreLeftOut(t *testing.T) {
	singles, kept := []int64{0, 4, 9}, []int64{0, 1, 3, 7, 9, 11, 12}
	want := []stage.Column{{From: 0, To: 1}, {From: 1, To: 4}, {From: 4, To: 5}, {From: 7, To: 8},
		{From: 9, To: 10}, {From: 11, To: 13}}
	assert.Equal(t, want, columnsOf(singles, kept))
}
