package app

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A link whose step number is edited stands for one whose history a correction has renumbered.
func TestALinkFindsItsMomentWhenStepsAreRenumbered(t *testing.T) {
	s := open(t, Options{Start: "leader-change", Motion: "none"})
	for _, text := range []string{"end", "kill b2", "wait 50s"} {
		require.NoError(t, s.Do(text))
	}
	end, endLink := s.Status().Step, s.Link()
	require.NoError(t, s.Do("back"))
	inside, insideLink := s.Status().Step, s.Link()
	require.Less(t, s.run().Timeline.Step(inside).At, s.run().Timeline.Step(end).At)

	position := regexp.MustCompile(`&at=\d+(&after=[^&]+)`)
	for _, c := range []struct {
		name, link, position string
		want                 int
	}{
		{"unchanged", insideLink, "$0", inside},
		{"a shorter history", insideLink, "&at=9999$1", inside},
		{"a longer history", endLink, "&at=3$1", end},
		{"a released link past the end", insideLink, "&at=9999", end},
		{"a released link to a lost stop", insideLink, "&at=gone&step=9999", end},
		{"a damaged time", insideLink, "&at=3&after=999~x", 3},
	} {
		require.Regexp(t, position, c.link)
		require.NoError(t, s.OpenLink(position.ReplaceAllString(c.link, c.position)), c.name)
		assert.Equal(t, c.want, s.Status().Step, c.name)
	}
}
