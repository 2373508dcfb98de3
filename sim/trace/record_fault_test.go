package trace_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/trace"
)

func TestAFaultOfARecordWaitsForThatRecordsResponse(t *testing.T) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	give := func(commands ...string) {
		for _, command := range commands {
			require.NoError(t, p.Do(command, trace.StepsMax))
		}
	}
	give("cluster brokers=1", "topic orders", "producer shop enable.idempotence=false",
		"drop response of=shop send=2")
	assert.True(t, slices.ContainsFunc(p.Timeline().Step(p.Len()).Events,
		func(e event.Event) bool { return e.Why == why.RecordFaultPending }))

	give("produce shop orders records=(alice=placed)")
	assert.Len(t, p.World().Net.Pending(), 1, "the first record's response passes")
	give("produce shop orders records=(alice=paid)")
	assert.Empty(t, p.World().Net.Pending())
}
