package eventview

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/event"
)

func TestAFlagIsStoredAsZeroOrOneAndReadBack(t *testing.T) {
	for isSet, stored := range map[bool]int64{false: 0, true: 1} {
		down := BrokerDownFields{WasKilled: isSet}.Event(event.Event{Node: 2})
		assert.Equal(t, event.Event{Kind: event.BrokerDown, Node: 2, A: stored}, down)
		assert.Equal(t, isSet, BrokerDown(&down).WasKilled)
		assert.Equal(t, isSet, BrokerUp(&event.Event{A: stored}).StoppedCleanly)
		assert.Equal(t, isSet, ISRChanged(&event.Event{A: stored}).Joined)
		assert.Equal(t, isSet, LeaderChanged(&event.Event{B: stored}).WasRecovering)
		assert.Equal(t, isSet, MemberLeft(&event.Event{C: stored}).WasJoining)
		assert.Equal(t, isSet, Message(&event.Event{D: stored}).IsResponse)
	}
}
