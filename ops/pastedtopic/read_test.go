package pastedtopic

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
)

func readText(t *testing.T, text string, workload forecast.Topic) (Reading, error) {
	file, err := kafkaconfig.Parse("pasted", []byte(text))
	require.NoError(t, err)
	return Read(kafkaconfig.Request{Files: []*kafkaconfig.File{file}}, workload)
}

func TestPastedForms(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"describe", "Dynamic configs for topic orders are:\n" +
			"  retention.ms=345600000 sensitive=false synonyms={}\n" +
			"  cleanup.policy=compact,delete sensitive=false synonyms={}\n",
			"cleanup.policy:compact_delete,retention.ms:4d"},
		{"server.properties", "log.retention.hours=48\nlog.retention.check.interval.ms=60000\n" +
			"offsets.retention.minutes=1440\n",
			"retention.ms:2d,log.retention.check.interval.ms:1m,offsets.retention.minutes:1440"},
		{"compose", "services:\n  kafka:\n    environment:\n      KAFKA_LOG_ROLL_HOURS: 1\n" +
			"      KAFKA_LOG_CLEANER_BACKOFF_MS: 1000\n",
			"segment.ms:1h,log.cleaner.backoff.ms:1s"},
		{"terraform", "resource \"kafka_topic\" \"t\" {\n  name = \"t\"\n  config = {\n" +
			"    \"retention.bytes\" = \"1000000\"\n  }\n}\n",
			"retention.bytes:1000000"},
		{"counts", "Topic: t\tPartitionCount: 6\tReplicationFactor: 3\tConfigs:\n",
			"partitions:6,replicas:3"},
		{"no cleaner", "log.cleaner.enable=false\n", "log.cleaner.enable:false"},
		{"a limit beyond all time", "retention.ms=9999999999999\n", "retention.ms:-1"},
	} {
		r, err := readText(t, c.text, forecast.Topic{})
		require.NoError(t, err, c.name)
		require.Equal(t, c.want, r.Topic.String(), c.name)
		require.Empty(t, r.NotModelled, c.name)
	}
}

func TestAPasteReplacesConfigsAndKeepsTheWorkload(t *testing.T) {
	before, err := forecast.Parse("rate:0,segment.ms:1h,log.cleaner.backoff.ms:1s")
	require.NoError(t, err)
	r, err := readText(t, "retention.ms=1000\nsegment.jitter.ms=5\npreallocate=false\n", before)
	require.NoError(t, err)
	require.Equal(t, "rate:0,retention.ms:1s,segment.jitter.ms:5ms", r.Topic.String())
	require.Equal(t, []string{"segment.jitter.ms=5"}, r.NotModelled)
}

func TestABadValueNamesItsLine(t *testing.T) {
	_, err := readText(t, "retention.ms=1\nlog.cleaner.backoff.ms=soon\n", forecast.Topic{})
	require.ErrorContains(t, err, `pasted:2: log.cleaner.backoff.ms cannot be "soon"`)
}
