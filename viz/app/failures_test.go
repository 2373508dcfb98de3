//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestQuorumChallenge(t *testing.T) {
	s := operate(t, "variant challenge-quorum; kill b3; wait 60s")
	assert.False(t, s.goals()[0].Done)
	assert.Contains(t, s.goals()[0].Feedback, "fenced")

	perform(t, s, "variant challenge-quorum; quorum down; wait 60s")
	assert.Contains(t, s.goals()[0].Feedback, "keeps serving")
	perform(t, s, "kill b3; wait 46s")
	require.True(t, s.goals()[0].Done)
	require.False(t, s.solved())
	perform(t, s, "quorum up; 12s")
	require.True(t, s.solved())
	require.True(t, requireLinkReopens(t, s).solved())
}

func TestFailuresAreDrawnOnlyWhileTheyLast(t *testing.T) {
	for _, c := range []struct{ begin, end, text string }{
		{"quorum down", "quorum up", "no majority"},
		{"split brokers=(b1)", "split brokers=()", "Network split"},
		{"slow b2 by=2s", "slow b2 by=0s", "|slow|"},
		{"elect orders next", "elect-preferred", "· preferred"},
		{"add broker", "remove-broker b4", "|Broker 4|"},
		{"variant zones; elect orders next", "skip preferred", "leads again in"},
	} {
		s := operate(t, c.begin+"; 5s; pause")
		assert.Contains(t, stageText(s, draw.P(1440, 620)), c.text)
		perform(t, s, c.end+"; 5s; pause")
		assert.NotContains(t, stageText(s, draw.P(1440, 620)), c.text)
	}
}

// "Why?" leads from an entry of the event list back to the command behind it.
func TestFailuresAreTracedToTheirCommands(t *testing.T) {
	for _, c := range []struct{ command, then, entry string }{
		{"rolling-restart async", "10s", "is starting"},
		{"rolling-restart async", "wait 150s", "rolling restart finished"},
		{"remove-broker b1 async", "wait 30s", "was unregistered"},
		{"slow b2 by=50s", "wait 60s", "after lagging"},
		{"split brokers=(b1)", "wait 15s", "was fenced"},
		{"quorum down", "kill b3; wait 60s", "cannot change an ISR"},
		{"zone a down", "wait 15s", "became the leader"},
	} {
		s := operate(t, "variant zones; "+c.command+"; "+c.then+"; pause")
		var reasons []string
		for _, item := range s.account().Items {
			if item.Notable != nil && strings.Contains(item.Text, c.entry) && reasons == nil {
				reasons = s.reasonsOf(&item)
			}
		}
		assert.Contains(t, strings.Join(reasons, " "), c.command, c.entry)
	}
}
