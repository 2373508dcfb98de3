package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/line"
)

func TestSendOneMoreRecordSkipsTheFencedProducer(t *testing.T) {
	s := open(t, Options{})
	for _, l := range []string{"lesson transactions", "lang en", "motion none", "seek stop=free"} {
		require.NoError(t, s.Do(l))
	}
	for _, id := range []string{"txn-begin", "send"} {
		verbs := s.Status().Verbs
		i := slices.IndexFunc(verbs, func(c Control) bool { return c.ID == id && !c.Off })
		require.GreaterOrEqual(t, i, 0, id)
		require.NoError(t, s.Do(verbs[i].Line))
	}
	require.Contains(t, s.captionOf(s.run(), s.playhead.Beat),
		"got an acknowledgement for the batch at offset")
}

func TestConsoleHelpMatchesTheCommandTable(t *testing.T) {
	s := open(t, Options{})
	for _, v := range line.Verbs() {
		if v.Group == line.OnStory {
			continue
		}
		require.NoError(t, s.Do("lang en"))
		require.Contains(t, v.Help, s.say("verb."+v.Name))
		require.NoError(t, s.Do("lang ru"))
		require.Regexp(t, "[а-я]", s.help(v.Name))
	}
}
