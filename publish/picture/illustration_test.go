package picture

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestARingPassesBehindABadgeOnItsEdge(t *testing.T) {
	s := plate(t, "tombstones-and-markers")
	require.NoError(t, s.OpenLink("#ui=bare&scene=clean-delete&at=compacted&lang=en"))
	var rings []draw.Box
	var timersOverRings int
	for _, op := range Illustrate(s, 360).Frame(s, "tombstone").Ops {
		meets := func(ring draw.Box) bool { return !ring.Meet(op.Box()).Empty() }
		switch {
		case op.Edge == termColour:
			rings = append(rings, op.Box())
		case op.Text == "24\u00a0h" && slices.ContainsFunc(rings, meets):
			timersOverRings++
		}
	}
	assert.Len(t, rings, 3)
	assert.Equal(t, 3, timersOverRings)
}
