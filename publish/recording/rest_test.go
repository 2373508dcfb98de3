package recording

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestARecordingRestsAtTheStopsOnItsWay(t *testing.T) {
	for _, c := range []struct {
		lesson, keys string
		stops        int
	}{
		{"deleted-comes-back", "from=forgotten&to=back", 3},
		{"lost-response", "from=lost&to=retry", 3},
	} {
		scripts, first := record(t, c.lesson, c.keys)
		stops := parse(t, scripts[first]).Stops
		require.GreaterOrEqual(t, len(stops), c.stops, c.lesson)
		for i, stop := range stops {
			onTheWay := i > 0 && i < len(stops)-1
			assert.Equal(t, onTheWay, stop.Rest > 0, "%s at %s", c.lesson, stop.ID)
		}
	}
}
