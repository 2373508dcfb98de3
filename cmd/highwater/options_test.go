package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/kafkaconfig"
)

func TestSettingsChangeTheAnswer(t *testing.T) {
	dir := writeTopic(t)
	for _, c := range []struct {
		topic       string
		files, want []string
		status      int
	}{
		{"orders", []string{"cleanup.policy=delete\nretention.ms=2592000000",
			"log.retention.hours=24"},
			[]string{"deletes nothing", "is 30 d", "overridden: log.retention.hours=24"}, exitOK},
		{"orders", []string{"Topic: orders\tConfigs: min.insync.replicas=1"},
			[]string{"cleanup.policy is assumed to be delete", "retention.ms is assumed to be 7 d",
				"--describe --all", "no effect here: min.insync.replicas For"}, exitOK},
		{"orders", []string{"remote.storage.enable=true\nlocal.retention.ms=3600000"},
			[]string{"local.retention.ms (1 h)", "10 d old", "the upload is stuck"}, exitOK},
		{"orders", []string{"log.cleaner.enable=false"},
			[]string{"not eligible", "set log.cleaner.enable=true", "compact is assumed"},
			exitFailed},
		{"orders", []string{"log.cleaner.threads=0"},
			[]string{"set log.cleaner.threads=1"}, exitFailed},
		{"orders", []string{"segment.bytes=10000"}, []string{"-kafka 3.9"}, exitOK},
		{"orders", []string{"Topic: visits\tConfigs:"}, []string{"another topic"}, exitUsage},
		{"__consumer_offsets", []string{"log.cleanup.policy=delete"},
			[]string{": eligible", "segment.bytes=104857600"}, exitOK},
		{"__cluster_metadata", []string{"log.cleanup.policy=compact"},
			[]string{"is not compacted", "metadata.max.retention.ms=604800000"}, exitOK},
	} {
		args := []string{"why", dir, "-topic", c.topic, "-now", "2023-11-24 22:13:20"}
		for _, text := range c.files {
			args = append(args, "-config", put(t, t.TempDir(), "settings", []byte(text)))
		}
		status, text := highwater(args...)
		require.Equal(t, c.status, status, text)
		for _, want := range c.want {
			require.Contains(t, strings.Join(strings.Fields(text), " "), want)
		}
	}
}

func TestEveryAnswerListsItsSettings(t *testing.T) {
	dir, file := writeTopic(t), put(t, t.TempDir(), "topic", []byte("cleanup.policy=compact"))
	for _, args := range [][]string{{"why", dir}, {"clean", dir}, {"inspect", dir},
		{"compare", dir, writeTopic(t)}} {
		_, text := highwater(append(args, "-config", file)...)
		require.Contains(t, text, "cleanup.policy=compact from")
		_, text = highwater(append(args, "-config", file, "-json")...)
		var answer struct{ Settings settingsReport }
		require.NoError(t, json.Unmarshal([]byte(text), &answer))
		require.Equal(t, kafkaconfig.Setting{Key: "cleanup.policy", Value: "compact",
			Source: file + ":1"}, answer.Settings.Used[0])
		require.True(t, answer.Settings.Used[1].Assumed)
	}
}

func TestRecordsOfTheSameDayAreNotInTheFuture(t *testing.T) {
	args := []string{"why", writeTopic(t), "-set", "cleanup.policy=delete", "-now"}
	text := expectRun(t, exitOK, `date\s+alone`, append(args, "20231114")...)
	require.NotContains(t, text, "kafka-delete-records")
	for _, now := range []string{"2023-11-13", "2023-11-14 12:00"} {
		expectRun(t, exitOK, `in\s+the\s+future`, append(args, now)...)
	}
}

func TestClockSpellings(t *testing.T) {
	for want, spellings := range map[int64][]string{
		1750000000000: {"1750000000", "1750000000000", "2025-06-15T15:06:40Z",
			"2025-06-15 15:06:40.000 UTC", "[2025-06-15 15:06:40,000]",
			"2025-06-15T18:06:40+03:00"},
		1749945600000: {"20250615", "2025-06-15"},
		1750000000:    {"1750000000ms"},
	} {
		for _, text := range spellings {
			got, err := parseClock(text)
			require.NoError(t, err, text)
			require.Equal(t, want, got, text)
		}
	}
	_, text := highwater("why", writeTopic(t), "-now", "2025")
	require.True(t, strings.HasPrefix(text, "Warning: -now is in the year 1970"), text)
}
