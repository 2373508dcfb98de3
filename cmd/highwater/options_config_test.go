package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

func TestWhyReadsRetentionInOtherToolsForms(t *testing.T) {
	const report = "testdata/reports/config-alter-command/"
	why := func(status int, pattern, config string) {
		expectRun(t, status, pattern, "why", report+"t.tgz", "-now", "1750000000000",
			"-config", config)
	}
	why(exitOK, "deletes 3 segments", report+"alter.txt")
	why(exitOK, "deletes 3 segments", report+"topicctl.yaml")

	file := func(text string) string { return put(t, t.TempDir(), "settings", []byte(text)) }
	why(exitUsage, `\$COMPACT: cannot evaluate`,
		file("kafka-topics.sh --create --topic orders $COMPACT"))
	why(exitOK, `no\s+known\s+setting\s+was\s+read`, file("num.partitions=3"))
	why(exitOK, `Settings \(Kafka 3.9\):\s+version from\s+\S+:3.*2.8.0 is modelled`,
		file("INFO KafkaConfig values:\n\tlog.cleanup.policy = [delete]\nINFO Kafka version: 2.8.0"))
}

func TestSavedSettingsAreShownWithTheirFile(t *testing.T) {
	r, err := new(configFlags).resolve("orders-0", []byte("retention.ms=5"), true)
	require.NoError(t, err)
	require.Equal(t, kafkaconfig.Setting{Key: "retention.ms", Value: "5",
		Source: logdir.SettingsFile + ":1"}, r.Get("retention.ms"))
}
