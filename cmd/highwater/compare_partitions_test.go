package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/logdir"
)

func TestCompareLogDirectories(t *testing.T) {
	archive := reportArchive("compare-log-directories")
	const want = `agree +orders-0 +2 +same records\nagree +orders-1 .*2 agree\.\nNot checked`
	expectRun(t, exitOK, want, "compare", archive+"/b1", archive+"/b2")
	expectRun(t, exitOK, want, "compare", archive)
	expectRun(t, exitOK, want, "compare", archive, archive+"/b2")
	expectRun(t, exitUsage, "no partition has a second replica", "compare", archive+"/b1")
}

func TestCompareLogDirectoriesThatShareNoPartition(t *testing.T) {
	one := logDirWith(t, "orders-0", "plain-0", "orders-2", "plain-0")
	two := logDirWith(t, "orders-1", "plain-0")
	expectRun(t, exitUsage, "second replica.*not compared: orders-0, orders-2, orders-1",
		"compare", one, two)
}

// writeReplicas writes one segment for each directory below a new root.
func writeReplicas(t *testing.T, logs map[string][]byte) string {
	root := t.TempDir()
	for dir, data := range logs {
		require.NoError(t, os.MkdirAll(filepath.Join(root, dir), 0o755))
		put(t, filepath.Join(root, dir), firstLog, data)
	}
	return root
}

func TestCompareManyPartitionsWorstFirstWithTheirOwnSettings(t *testing.T) {
	cleaned := keyedBatch(1, "K", "new")
	whole := slices.Concat(keyedBatch(0, "K", "old"), cleaned)
	damaged := slices.Clone(whole)
	damaged[len(whole)-len(cleaned)-2]++ // in the overwritten record
	root := writeReplicas(t, map[string][]byte{
		"1/alone-0":  whole,
		"1/broken-0": whole, "2/broken-0": damaged,
		"1/equal-0": whole, "2/equal-0": whole, "3/equal-0": whole,
		"1/table-0": whole, "2/table-0": whole, "3/table-0": cleaned,
		"1/stream-0": whole, "2/stream-0": cleaned,
	})
	results := func(status int, flags ...string) (list []string) {
		var report partitionsReport
		out := expectRun(t, status, ``, append([]string{"compare", root, "-json"}, flags...)...)
		require.NoError(t, json.Unmarshal([]byte(out), &report))
		for _, p := range report.Partitions {
			list = append(list, p.Name+" "+string(p.Status))
		}
		return list
	}
	want := []string{"stream-0 diverged", "broken-0 incomplete", "table-0 agree", "equal-0 agree",
		"alone-0 not-compared"}
	config := put(t, t.TempDir(), "topics.txt", []byte("Topic: stream\tPartitionCount: 1\t"+
		"ReplicationFactor: 2\tConfigs: cleanup.policy=delete\n"))
	assert.Equal(t, want, results(exitFailed, "-config", config))
	assert.Contains(t, results(exitFailed), "stream-0 agree", "compaction is assumed")

	put(t, root+"/2/stream-0", logdir.SettingsFile, []byte("cleanup.policy=delete\n"))
	assert.Equal(t, want, results(exitFailed))
	assert.Contains(t, results(exitFailed, policyCompact), "stream-0 agree")
	expectRun(t, exitFailed, `diverged +stream-0 +2 +1 difference: record-missing.*`+
		`stream: cleanup.policy=delete`, "compare", root)
}

func TestCompareUsesSavedSettingsUnlessOthersAreGiven(t *testing.T) {
	cleaned := keyedBatch(1, "K", "new")
	root := writeReplicas(t, map[string][]byte{
		"1/t-0": slices.Concat(keyedBatch(0, "K", "old"), cleaned), "2/t-0": cleaned})
	put(t, root+"/1/t-0", logdir.SettingsFile, []byte("cleanup.policy=delete\n"))
	out := expectRun(t, exitFailed, `Rebuild B.*delete from `+logdir.SettingsFile, "compare", root)
	assert.Contains(t, out, "make it the leader")
	assert.NotContains(t, out, "compaction")
	expectRun(t, exitOK, `The replicas agree.*Not checked`, "compare", root, policyCompact)
}

func TestCompareSaysOnlyWhatTheFilesShow(t *testing.T) {
	kept, stale := keyedBatch(1, "L", "v"), keyedBatch(0, "K", "stale")
	both := slices.Concat(stale, kept)
	root := writeReplicas(t, map[string][]byte{"1/__consumer_offsets-0": kept,
		"2/__consumer_offsets-0": both, "3/__consumer_offsets-0": both})
	out := expectRun(t, exitFailed, `Producers cannot write to this topic`, "compare", root)
	assert.NotRegexp(t, `last\s+copy`, out)

	root = writeReplicas(t, map[string][]byte{"1/t-0": nil, "2/t-0": both})
	out = expectRun(t, exitOK, `empty.*Nothing was compared`, "compare", root)
	assert.NotContains(t, out, "agree")
}
