package layers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/tests/support/viewtest"
)

// long is more than any label shows.
var long = strings.Repeat("x", 70)

// sceneAfter plays commands on two replicas. In them, ~ stands for long.
func sceneAfter(t *testing.T, commands string) *partition {
	p, err := viewtest.Commands("cluster brokers=2 auto.leader.rebalance.enable=false; " +
		"topic t assignment=(b1:b2) cleanup.policy=compact segment.ms=1000 " +
		"delete.retention.ms=1000 min.cleanable.dirty.ratio=0.01 " +
		"unclean.leader.election.enable=true; producer p linger.ms=0; " +
		strings.ReplaceAll(commands, "~", long))
	require.NoError(t, err)
	return sceneOf(t, p, p.Run.Len())
}

func TestKeysThatBeginAlikeHaveRowsOfTheirOwn(t *testing.T) {
	s := sceneAfter(t, "produce p t records=(~a=100, ~b=250, ~b); wait 2s")
	assert.ElementsMatch(t, []string{long + "a", long + "b"}, s.keys)
	for _, l := range s.lanes {
		assert.Equal(t, "100", l.reads.value(long+"a"))
		assert.Len(t, l.reads.Rows, 1)
	}
}

func TestOnlyTheDeletedOneOfTwoLongKeysIsStale(t *testing.T) {
	s := sceneAfter(t, "produce p t records=(~a=1, ~b=2); wait 2s; stop b2; wait 20s; "+
		"produce p t records=(~a); produce p t records=(c=1, d=1, e=1, f=1) every=20s; "+
		"start b2; wait 20s")
	returned := s.lanes[1]
	require.Len(t, returned.stale, 1)
	assert.Equal(t, map[string]bool{long + "a": true}, truths(s.disputed))
	revived := s.in.After.Cleanup(returned.Node, api.TP{}).Revived()
	require.Len(t, revived, 1)
	key, _ := revived[0].Whole()
	assert.Equal(t, key, returned.stale[0].Key)
}

func TestRecordsOfTwoLeadersClashWhateverTheySay(t *testing.T) {
	s := sceneAfter(t, "produce p t records=(a=1); wait 2s; stop b2; wait 20s; "+
		"produce p t records=(b=1, c=~1); stop b1; wait 20s; start b2; wait 20s; "+
		"producer q; produce q t records=(b=1, c=~2); wait 2s")
	assert.False(t, s.clash(0))
	assert.True(t, s.clash(1))
	assert.True(t, s.lanes[0].reads.agrees(s.lanes[1].reads, "b"))
	assert.False(t, s.lanes[0].reads.agrees(s.lanes[1].reads, "c"))
}
