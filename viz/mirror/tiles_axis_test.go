package mirror

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestTilesHoldEveryOffsetOnce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		from := rapid.Int64Range(0, 100_000).Draw(t, "from")
		to := from + rapid.Int64Range(1, 5000).Draw(t, "offsets")
		copied := &lane{shift: rapid.Int64Range(0, 1000).Draw(t, "shift")}
		a := tileAxis{count: rapid.Int64Range(6, 40).Draw(t, "tiles")}
		a.per = offsetsPerTile(to-from, a.count)
		a.first = map[int]int64{0: (from + copied.shift) / a.per * a.per}
		for _, tile := range a.split(copied, from, to) {
			require.Equal(t, from, tile.From)
			require.LessOrEqual(t, tile.To-tile.From, a.per)
			from = tile.To
		}
		require.Equal(t, to, from)
	})
}
