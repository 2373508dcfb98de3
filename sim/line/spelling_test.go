package line

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/sim/world"
)

func TestKafkasOwnSpellingsMeanTheSame(t *testing.T) {
	for typed, same := range map[string]string{
		"wait 5min":                                  "wait 5m",
		"wait 1hour30mins":                           "wait 90m",
		"wait 2 minutes":                             "wait 2m",
		"wait 2сут":                                  "wait 2d",
		"send p t count=2 every=10sec":               "send p t count=2 every=10s",
		"topic t replication.factor=3":               "topic t replicas=3",
		"topic t num.partitions=2":                   "topic t partitions=2",
		"consumer c t group.id=g":                    "consumer c t group=g",
		"consume c t isolation.level=read_committed": "consume c t isolation=read_committed",
		`topic t cleanup.policy="compact, delete"`:   "topic t cleanup.policy=compact,delete",
	} {
		want, err := commandOf(same)
		require.NoError(t, err)
		got, err := commandOf(typed)
		require.NoError(t, err)
		require.Equal(t, want, got, typed)
	}
	for _, doubtful := range []string{"wait 6M", "wait 5", "wait 11years", "wait min"} {
		_, err := Parse(doubtful)
		require.ErrorContains(t, err, "invalid duration", doubtful)
	}
}

func TestATimestampTakesTheWordsOfADuration(t *testing.T) {
	c, err := commandOf("produce p t records=(a=1, b=2) timestamps=(30min, -2days)")
	require.NoError(t, err)
	require.Equal(t, []int64{1_800_000, -172_800_000}, c.Times)
}

func TestReleasedSpellingsOfRecordsKeepTheirMeaning(t *testing.T) {
	c, err := commandOf(`produce p t records=(a=null, b="x", c=it's, d=o'clock, e=[1, f={2, g)`)
	require.NoError(t, err)
	require.Equal(t, []world.KeyValue{{Key: "a", Value: "null"}, {Key: "b", Value: `"x"`},
		{Key: "c", Value: "it's"}, {Key: "d", Value: "o'clock"}, {Key: "e", Value: "[1"},
		{Key: "f", Value: "{2"}, {Key: "g", Null: true}}, c.Records)
}

func TestAnyJSONValueStaysWhole(t *testing.T) {
	text := rapid.StringOfN(rapid.SampledFrom([]rune(`a ,()=#"'\{}[]:`)), 0, 8, -1)
	document := rapid.OneOf(text.AsAny(), rapid.SliceOfN(text, 0, 3).AsAny(),
		rapid.MapOfN(text, rapid.SliceOfN(text, 0, 2), 0, 3).AsAny())
	rapid.Check(t, func(t *rapid.T) {
		encoded, err := json.Marshal(document.Draw(t, "document"))
		require.NoError(t, err)
		value := string(encoded)
		listed, err := commandOf("produce p t records=(a=" + value + ", b=" + value + ") every=1s")
		require.NoError(t, err)
		require.Equal(t, []world.KeyValue{{Key: "a", Value: value}, {Key: "b", Value: value}},
			listed.Records)
		alone, err := commandOf("produce p t value=" + value + " key=a")
		require.NoError(t, err)
		require.Equal(t, value, alone.Value)
		for _, c := range []world.Command{listed, alone} {
			again, err := commandOf(Format(c))
			require.NoError(t, err)
			require.Equal(t, c, again)
		}
	})
}
