package tally

import (
	"testing"

	"github.com/stretchr/testify/require"
)

type recorder struct {
	testing.TB
	cleanup func()
	failed  bool
}

func (r *recorder) Cleanup(f func())      { r.cleanup = f }
func (r *recorder) Errorf(string, ...any) { r.failed = true }

func TestTooFewComparisonsFailTheTest(t *testing.T) {
	for _, compares := range []bool{true, false} {
		r := &recorder{TB: t}
		count := AtLeast(r, 100, "comparisons")
		for range 100 {
			count.If(compares)
		}
		r.cleanup()
		require.Equal(t, !compares, r.failed)
	}
}
