//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/viz/draw"
)

func TestAMachineAtTheLimitOfItsClockStopsAndAsksForAReset(t *testing.T) {
	s := openMachine(t, "plain-storage")
	require.ErrorIs(t, s.playhead.SkipAhead(30*24*api.Hour), trace.ErrClockLimit)
	perform(t, s, "play; 10s")
	assert.True(t, s.Idle())
	assert.Contains(t, machineLine(s), "Start again")
	assert.Empty(t, draw.Check(figureFrame(s, phoneFigure)))
	perform(t, s, "begin; 1s")
	assert.False(t, s.Idle())
	assert.NotContains(t, machineLine(s), "Start again")
}
