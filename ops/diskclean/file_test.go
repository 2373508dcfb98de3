package diskclean

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/record"
)

// A segment whose offsets do not ascend cannot be searched by bisection.
func TestBatchesOutOfOrderAreNoticed(t *testing.T) {
	for _, c := range []struct {
		offsets   []int64
		unordered bool
	}{
		{[]int64{0, 1, 5, 6}, false},
		{[]int64{0, 5, 1, 6}, true},
		{[]int64{0, 1, 1, 6}, true},
	} {
		t.Run(fmt.Sprint(c.offsets), func(t *testing.T) {
			files := segment(len(c.offsets),
				func(i int, s *record.Spec) { s.BaseOffset = c.offsets[i] })
			o := Options{Load: loadOptions(), page: pageLimits{1 << 20, 2, 100}}
			var got []bool
			require.NoError(t, Run(t.Context(), readers(files), o, func(p *Partition) error {
				for _, s := range p.Log.Segments {
					got = append(got, s.Unordered)
				}
				return nil
			}))
			assert.Equal(t, []bool{c.unordered}, got)
		})
	}
}
