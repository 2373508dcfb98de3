package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/line"
	"highwater/viz/cluster"
	"highwater/viz/view"
	"highwater/viz/words/incident"
)

func TestTheTimeBarHasWordsForEveryCommand(t *testing.T) {
	s := operate(t, "pause")
	for _, v := range line.Verbs() {
		if v.Group == line.OnWorld && !incident.PassesTime(v.Name) {
			assert.True(t, s.texts.Has("strip.verb."+v.Name), v.Name)
		}
	}
}

func TestTwoPressesFillASegmentInItsCloseUp(t *testing.T) {
	s := operate(t, "view segments orders-0/b1")
	for _, id := range []string{"shrink-segments", "fill-segment"} {
		first := s.actionContext().For(view.Selection{})[0]
		require.Equal(t, id, first.ID)
		perform(t, s, first.Command+"; wait 10s; pause")
	}
	at := s.closeUp.place
	assert.Len(t, cluster.Log(s.playhead.World(), at.Node, at.Topic, at.Part).Segments, 2)
}

func TestACatchUpPointsToItsSteps(t *testing.T) {
	s := operate(t, "stop b3; wait 10s; pause")
	assert.NotContains(t, s.caption(), "Step by step")
	perform(t, s, "start b3; wait 8s; pause")
	assert.Regexp(t, "joined the ISR.*Step by step", spaced(s.caption()))
}
