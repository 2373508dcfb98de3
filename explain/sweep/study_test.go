package sweep

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestAParameterDoesWhatItDoes: the longer a broker is away, the more deletions it misses; the less
// often cleaners look, the fewer are gone by then; the longer messages take, the more is lost with
// a leader. Equal seeds give equal histories.
func TestAParameterDoesWhatItDoes(t *testing.T) {
	rises := map[string]bool{"outage": true, "cleaner": false, "fetch": true}
	for _, s := range Studies() {
		count := func(i int) (broken int) {
			for seed := range uint64(20) {
				require.Equal(t, s.Lines(s.Values[i], seed), s.Lines(s.Values[i], seed))
				breaks, err := s.Roll(s.Values[i], seed)
				require.NoError(t, err, s.Lines(s.Values[i], seed))
				if breaks {
					broken++
				}
			}
			return broken
		}
		first, last := count(0), count(len(s.Values)-1)
		require.NotEqual(t, first, last, s.Name)
		require.Equal(t, rises[s.Name], first < last, "%s: %d and %d of 20", s.Name, first, last)
	}
}
