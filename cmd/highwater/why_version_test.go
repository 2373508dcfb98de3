package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/record"
)

// writeLargeRecord writes a rolled segment with one record of 1,008 bytes.
func writeLargeRecord(t *testing.T, codec record.Codec) string {
	l := log.New("orders-0", log.DefaultConfig(), began)
	_, code := l.AppendLeader(record.Build(record.NewSpec(codec), []record.Record{
		{Timestamp: began, Key: []byte("k"), Value: make([]byte, 1000)}}), 0, began)
	require.Equal(t, errcode.None, code)
	l.Roll(began)
	dir := filepath.Join(t.TempDir(), "orders-0")
	require.NoError(t, writeDirectory(dir, l.Files()))
	return dir
}

func TestLargeCompressedRecordBlocksCompaction(t *testing.T) {
	const limit = "max.decompressed.message.bytes="
	compressed, plain := writeLargeRecord(t, record.Zstd), writeLargeRecord(t, record.None)
	for command, says := range map[string]string{
		"why":   "To pass this check: set " + limit + "1008.",
		"clean": "Invalid record size: 1008 exceeds the configured maximum record size of 1007.",
	} {
		for _, version := range []string{"4.4", "4.3.2", "4.2.2"} {
			status, text := highwater(command, compressed, "-kafka", version, "-set", limit+"1007")
			require.Equal(t, exitFailed, status, text)
			require.Contains(t, strings.Join(strings.Fields(text), " "), says)
		}
		status, text := highwater(command, compressed, "-kafka", "4.4", "-set", limit+"1008")
		require.Equal(t, exitOK, status, text)
		status, text = highwater(command, plain, "-kafka", "4.4", "-set", limit+"1")
		require.Equal(t, exitOK, status, text)
	}
}

func TestSettingsOfKafka44OnEachVersion(t *testing.T) {
	dir := writeLargeRecord(t, record.Gzip)
	file := put(t, t.TempDir(), "topic", []byte("cleanup.policy=compact\nremote.copy.lag.ms=0\n"+
		"log.remote.copy.lag.bytes=-1\nerrors.deadletterqueue.group.enable=false\n"+
		"max.decompressed.message.bytes=10\n"))
	for _, c := range []struct {
		flags  []string
		status int
		says   string
	}{
		{[]string{"-config", file, "-kafka", "4.4"}, exitFailed, "no effect here: errors.dead" +
			"letterqueue.group.enable, remote.copy.lag.bytes, remote.copy.lag.ms"},
		{[]string{"-config", file}, exitFailed, "used, although not in Kafka 4.2.0"},
		{[]string{"-config", file, "-kafka", "4.1"}, exitOK, "not used: remote.copy.lag.ms"},
		{[]string{"-set", "remote.copy.lag.ms=5"}, exitUsage, "pass -kafka 4.4"},
	} {
		status, text := highwater(append([]string{"why", dir}, c.flags...)...)
		require.Equal(t, c.status, status, text)
		require.Contains(t, strings.Join(strings.Fields(text), " "), c.says)
	}
}
