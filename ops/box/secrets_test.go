package box

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

func TestNoAnswerRepeatsWhatWasJoinedToAValue(t *testing.T) {
	for _, text := range []string{
		"acks=all\nlinger.ms=5 magic=swordfish",
		"retention.ms=${MS:-swordfish}\ncleanup.policy=delete",
		"group.id=a\nauto.offset.reset=earliest magic=swordfish",
		"clusters=A,B\nA->B.enabled=true magic=swordfish",
		"Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1 " +
			"magic=swordfish\n\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1",
	} {
		var b Box
		if err := b.Enter(text); err != nil {
			assert.NotContains(t, Explain(err, amount.EN), "swordfish")
			continue
		}
		view, err := json.Marshal(b.View(amount.EN))
		require.NoError(t, err)
		assert.NotContains(t, string(view), "swordfish", text)
	}
}
