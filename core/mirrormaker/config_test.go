package mirrormaker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

// TestWhereASettingCounts: a setting of the worker counts behind the target's alias only, one of
// the source's consumer behind the source's, one of a connector by itself or behind the flow.
func TestWhereASettingCounts(t *testing.T) {
	c, err := NewConfig("A", "B", []Property{
		{"offset.flush.interval.ms", "1"}, {"A.offset.flush.interval.ms", "2"},
		{"consumer.isolation.level", "read_committed"},
		{"offset.lag.max", "7"}, {"A->B.emit.checkpoints.interval.seconds", "5"},
		{"emit.checkpoints.interval.seconds", "6"}, {"B->A.offset.lag.max", "8"},
	})
	require.NoError(t, err)
	require.Equal(t, api.Minute, c.FlushEvery)
	require.False(t, c.ReadCommitted)
	require.EqualValues(t, 7, c.OffsetLagMax)
	require.Equal(t, 5*api.Second, c.CheckpointEvery)

	c, err = NewConfig("A", "B", []Property{{"B.offset.flush.interval.ms", "15000"},
		{"A.consumer.isolation.level", "read_committed"},
		{"B.exactly.once.source.support", "enabled"}})
	require.NoError(t, err)
	require.Equal(t, 15*api.Second, c.FlushEvery)
	require.True(t, c.ReadCommitted)
	require.True(t, c.ExactlyOnce)

	_, err = NewConfig("A", "B", []Property{{"offset.lag.max", "many"}})
	require.EqualError(t, err, "Invalid value many for configuration offset.lag.max")
	_, err = NewConfig("A", "B", []Property{{"topics", "("}})
	require.Error(t, err)
}

func TestCompressionIsSetOnTheTargetsProducer(t *testing.T) {
	for key, want := range map[string]string{"B.producer.compression.type": "zstd",
		"A.producer.compression.type": "none", "compression.type": "none"} {
		c, err := NewConfig("A", "B", []Property{{key, "zstd"}})
		require.NoError(t, err)
		require.Equal(t, want, c.Compression.String(), key)
	}
	for _, value := range []string{"zip", "uncompressed"} {
		_, err := NewConfig("A", "B", []Property{{"B.producer.compression.type", value}})
		require.EqualError(t, err,
			"Invalid value "+value+" for configuration B.producer.compression.type")
	}
}

// TestWhatIsMirrored: neither topics of Kafka's and MirrorMaker's own, nor what came from the
// target.
func TestWhatIsMirrored(t *testing.T) {
	c, err := NewConfig("A", "B", nil)
	require.NoError(t, err)
	for topic, want := range map[string]bool{"orders": true, "A.orders": true, "B.orders": false,
		"__consumer_offsets": false, "mm2-offset-syncs.B.internal": false,
		"C.checkpoints.internal": false} {
		require.Equal(t, want, c.Mirrors(topic), topic)
	}
	c, err = NewConfig("A", "B", []Property{{"topics", "o.*, payments"}})
	require.NoError(t, err)
	require.True(t, c.Mirrors("payments"))
	require.False(t, c.Mirrors("invoices"))
}
