package app

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The link was made at step 72, when the lesson took six more steps.
func TestLinkSurvivesAChangeInTheNumberOfSteps(t *testing.T) {
	link, err := os.ReadFile("testdata/first-mirror-3425614a.link")
	require.NoError(t, err)
	s := open(t, Options{})
	require.NoError(t, s.OpenLink(strings.TrimSpace(string(link))))
	require.Equal(t, "66", s.playhead.Place())
	require.Equal(t, 66, s.run().Timeline.Len())
}
