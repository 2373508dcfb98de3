package topology

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSpareColumnsShowTheNewestGaps(t *testing.T) {
	for _, c := range []struct {
		name       string
		kept, want []int64
		start      int64
	}{
		{name: "no column is spare", kept: []int64{9, 7, 5, 0}, want: []int64{9, 7, 5, 0}},
		{name: "two are spare", kept: []int64{9, 0}, want: []int64{9, 8, 7, 0}},
		{name: "nothing is before the start", kept: []int64{9}, start: 8, want: []int64{9, 8}},
	} {
		assert.Equal(t, c.want, withGaps(c.kept, c.start, 10, 4), c.name)
	}
}
