package stepper

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/conversation"
	"highwater/text/i18n"
)

func TestThreeFaultsCanBeLaidOnTopOfEachOther(t *testing.T) {
	s := stepsOf(t, "cluster brokers=3; topic orders replicas=3; producer shop"+
		strings.Repeat("; produce shop orders count=1", 3))
	for count := range faultsMax + 1 {
		s.GoTo(slices.IndexFunc(s.toldTurns, func(p *toldTurn) bool { return p.Faults != nil }))
		require.Positive(t, s.at)
		require.Len(t, s.Faults(), count)
		assert.Equal(t, count < faultsMax, s.offers(i18n.EN) != nil)
		branch, err := s.WhatIf(len(s.current().Faults))
		if count == faultsMax {
			assert.ErrorIs(t, err, ErrNoFault)
			return
		}
		require.NoError(t, err)
		assert.Equal(t, count, strings.Count(branch.WhatIfQuestion(i18n.EN), " and "))
		s = branch
	}
}

func TestAFaultAtAStepWithoutItIsTriedAtTheNearestThatHasIt(t *testing.T) {
	s := stepsOf(t, "cluster; topic orders; producer shop; produce shop orders count=1")
	branch, err := s.WithFault("999.0.1:drop-response")
	require.NoError(t, err)
	assert.Equal(t, conversation.Produce, branch.fault.turn.Name)
}
