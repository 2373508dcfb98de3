package kafkaconfig

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSavedSettingsLoseOnlyToSettingsOfTheTopic(t *testing.T) {
	q := Request{Topic: "orders", GuessCompact: true, Overrides: []string{"segment.ms=9"},
		Saved: []byte("# orders\ncleanup.policy=delete\nretention.ms=1\nsegment.ms=1\n")}
	given, err := Parse("given", []byte("retention.ms=5\nlog.cleanup.policy=compact\n"))
	require.NoError(t, err)
	q.Files = []*File{given}
	r, err := Resolve(q)
	require.NoError(t, err)
	require.Equal(t, Setting{Key: keyPolicy, Value: "delete", Source: SavedName + ":2"},
		r.Get(keyPolicy))
	require.EqualValues(t, 5, r.Config.RetentionMs)
	require.EqualValues(t, 9, r.Config.SegmentMs)

	_, err = Resolve(Request{Saved: []byte("retention.ms=week")})
	require.ErrorContains(t, err, SavedName+":1 retention.ms=week")
}
