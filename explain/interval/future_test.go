package interval

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/sim/trace"
)

func TestRunsShareAFutureOnlyIfTheyShareItsPast(t *testing.T) {
	afterFault := func(f *Future, fault, wait string) []*event.Step {
		p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
		for _, line := range []string{"cluster brokers=3", "topic orders replicas=3", fault, wait} {
			require.NoError(t, p.Do(line, trace.StepsMax))
		}
		return slices.Collect(f.after(p.Timeline(), 3))
	}
	var shared Future
	first := afterFault(&shared, "kill b1", "wait 1s")
	simulated := shared.run
	assert.Equal(t, first, afterFault(&shared, "kill b1", "wait 2s"))
	assert.Same(t, simulated, shared.run)

	other := afterFault(&shared, "kill b2", "wait 2s")
	assert.NotEqual(t, first, other)
	assert.Equal(t, afterFault(new(Future), "kill b2", "wait 2s"), other)
}
