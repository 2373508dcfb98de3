package main

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWhyWithoutADirectoryForecasts(t *testing.T) {
	config := put(t, t.TempDir(), "server.properties",
		[]byte("log.retention.hours=96\nlog.roll.jitter.ms=5\n"))
	text := prose(t, exitOK, "why", "-config", config)
	require.Contains(t, text, "Record stays: 4 d to 11 d 5 min.")
	require.Contains(t, text, "Not modelled: segment.jitter.ms=5.")
	require.Contains(t, text, "Typical if quiet: 4 d to 11 d.")
	require.NotContains(t, text, "no effect here")
	require.Contains(t, prose(t, exitOK, "why", "-set", "retention.ms=4d", "-rate", "0"),
		"Typical at this rate: about 4 d.")
}

func TestForecastAsJSON(t *testing.T) {
	status, text := highwater("why", "-json", "-set", "cleanup.policy=compact", "-rate", "0")
	require.Equal(t, exitOK, status, text)
	var report forecastReport
	require.NoError(t, json.Unmarshal([]byte(text), &report))
	require.Equal(t, "cleanup.policy:compact,rate:0", report.Topic)
	require.Contains(t, text, `"value-gone"`)
	value := report.Answers[1]
	require.True(t, value.Never)
	require.EqualValues(t, -1, value.Max)
	require.Equal(t, "segment.ms", value.Typical[0].Setting)
	broker := report.Answers[4]
	require.Equal(t, "guarantee", broker.Basis)
	require.EqualValues(t, 86_400_000, broker.Min)
}

func TestForecastWarnsOfAmbiguousFlags(t *testing.T) {
	text := prose(t, exitOK, "why", "-set", "retention.ms=6M", "-rate", "100Mb/s")
	require.Contains(t, text, `"6M" was read as 6 min, but may mean 6 months`)
	require.Contains(t, text, `"100Mb/s" was read as 100 MB/s, but may mean 12.5 MB/s`)
	require.Contains(t, text, "Record stays: 6 min to")
}

func TestForecastFlagsWinOverDescribedCounts(t *testing.T) {
	config := put(t, t.TempDir(), "topic.txt",
		[]byte("Topic: t\tPartitionCount: 6\tReplicationFactor: 3\tConfigs:\n"))
	require.Contains(t, prose(t, exitOK, "why", "-config", config, "-messages", "5",
		"-replicas", "1"), "Whole topic, 6 × 1")
}

func TestForecastWithholdsNumbersInJSON(t *testing.T) {
	_, text := highwater("why", "-json", "-set", "remote.storage.enable=true", "-messages", "5")
	var report forecastReport
	require.NoError(t, json.Unmarshal([]byte(text), &report), text)
	size := report.Answers[1]
	require.Equal(t, "withheld", size.Basis)
	require.Equal(t, []int64{-1, -1}, []int64{size.Min, size.Max})
	require.Nil(t, size.Guarantee)
}

func TestForecastRejectsBadInput(t *testing.T) {
	expectRun(t, exitUsage, "such as 5", "why", "-rate", "fast")
	expectRun(t, exitUsage, "-hw needs a partition directory", "why", "-rate", "0", "-hw", "1")
	expectRun(t, exitUsage, "-rate works only without", "why", writeTopic(t), "-rate", "0")
	expectRun(t, exitUsage, "either -messages or", "why", "-rate", "0", "-messages", "1")
	expectRun(t, exitUsage, "100 PB", "why", "-rate", "10GB/s", "-set", "retention.ms=365d")
}
