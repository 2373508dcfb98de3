package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func offersTombstoneWait(s *Session) bool {
	return slices.ContainsFunc(s.timeControls(),
		func(c Control) bool { return c.Line == "skip tombstone" })
}

func TestAnExpiredTombstoneIsWaitedForOnlyIfAPassBegins(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, `cluster brokers=1
topic users cleanup.policy=compact
producer app
produce app users records=(alice=1)
produce app users records=(alice)
wait 8d
produce app users records=(bob=2)
wait 1min`)
	require.True(t, offersTombstoneWait(s), "its timer runs")
	do(t, s, "skip tombstone")
	assert.False(t, offersTombstoneWait(s))
	assert.Regexp(t, "tombstone at offset 1.*No pass begins until another segment has rolled",
		spaced(s.Status().Sandbox.News))

	do(t, s, "jump 8d", "produce app users records=(carol=3)")
	assert.False(t, offersTombstoneWait(s))
	assert.Contains(t, s.Status().Sandbox.News, "min.cleanable.dirty.ratio")

	do(t, s, "alter users min.cleanable.dirty.ratio=0.01")
	require.True(t, offersTombstoneWait(s))
	do(t, s, "skip tombstone")
	assert.False(t, offersTombstoneWait(s))
	assert.NotContains(t, s.Status().Sandbox.News, "tombstone at offset")
}
