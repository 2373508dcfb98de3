package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/ops/logdir"
)

const (
	lostTail      = "testdata/reports/inspect-lost-tail/t.tgz/"
	saysCompacted = "testdata/reports/inspect-says-compacted/t.tgz/"
	againstFiles  = "testdata/reports/why-against-the-files/t.tgz/kafka/"
)

// prose runs a command, checks its status, and returns its output without line breaks.
func prose(t *testing.T, status int, args ...string) string {
	t.Helper()
	got, text := highwater(args...)
	require.Equal(t, status, got, text)
	return strings.Join(strings.Fields(text), " ")
}

// withCheckpoint returns a partition t-0 with offsets 0..59 that has one checkpoint beside it.
func withCheckpoint(t *testing.T, file, text string) string {
	root := logDirWith(t, "t-0", "compacted-0")
	put(t, root, file, []byte(text))
	return filepath.Join(root, "t-0")
}

func TestLostNewestSegmentsAreAnError(t *testing.T) {
	const problem = "ecovery point is 12, but the log ends at 8"
	text := prose(t, exitFailed, "inspect", lostTail+"tail/orders-0")
	require.Contains(t, text, problem)
	require.Contains(t, text, "compare against another replica before starting")
	require.Contains(t, prose(t, exitFailed, "inspect", lostTail+"nolog"),
		"recovery point is 12, but the log ends at 0")

	text = prose(t, exitOK, "why", lostTail+"tail/orders-0")
	require.Contains(t, text, problem)
	require.Contains(t, text, "high watermark of 12 is above the log end, so 8 is used")
	require.Contains(t, prose(t, exitFailed, "clean", lostTail+"tail/orders-0"), problem)
	require.Contains(t, prose(t, exitFailed, "clean", lostTail+"tail/orders-0", "-json"), problem)
}

func TestPartitionsWithoutADirectoryAreNamed(t *testing.T) {
	require.Regexp(t, `have no directory: \S*orders-1\.`, prose(t, exitOK, "inspect",
		lostTail+"nodir"))
	require.NotContains(t, prose(t, exitOK, "inspect", lostTail+"nodir/orders-0"), "orders-1")

	dir := withCheckpoint(t, recoveryCheckpoint, "0\n3\nt 0 60\ngone 0 5\nmoving 0 5\n")
	root := filepath.Dir(dir)
	put(t, root, hwCheckpoint, []byte("0\n1\ndeleted 0 5\n"))
	require.NoError(t, os.CopyFS(filepath.Join(root, "moving-0.1a-future"), os.DirFS(dir)))
	var report struct{ Absent []string }
	_, out, _ := runWith("inspect", root, "-json")
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	require.Equal(t, []string{filepath.Join(root, "gone-0")}, report.Absent)
}

func TestEachCheckpointIsComparedWithTheLog(t *testing.T) {
	for _, c := range []struct {
		file, entry, want string
		status            int
	}{
		{recoveryCheckpoint, "t 0 60", `No problems.*Not checked: what was in the gaps; other`, 0},
		{recoveryCheckpoint, "t 0 58", `from offset 60 on were lost \(the checkpoints are not`, 0},
		{recoveryCheckpoint, "u 0 99", `from offset 60 on were lost \(no checkpoint`, 0},
		{recoveryCheckpoint, "t 0 x", `line 3: expected TOPIC PARTITION OFFSET`, 1},
		{hwCheckpoint, "t 0 61", `warning.*high watermark is 61, but the log ends at 60`, 1},
		{startCheckpoint, "t 0 61", `log start offset is 61.*all segments are deleted`, 1},
		{cleanerCheckpoint, "t 0 61", `first dirty offset is 61, but the log ends at 60`, 0},
		{cleanerCheckpoint, "t 0 58", `compacted up to offset 57, according to cleaner-`, 0},
		{cleanerCheckpoint, "t 0 23", `cleaner has not reached the gap at 37..42`, 0},
	} {
		dir := withCheckpoint(t, c.file, "0\n1\n"+c.entry+"\n")
		require.Regexp(t, c.want, prose(t, c.status, "inspect", dir), c.file)
	}
}

func TestLostFirstSegmentsAreNoted(t *testing.T) {
	dir := withCheckpoint(t, recoveryCheckpoint, "")
	for _, extension := range []string{".log", ".index", ".timeindex", ".txnindex"} {
		require.NoError(t, os.Remove(filepath.Join(dir, "00000000000000000000"+extension)))
	}
	const note = "leader epochs cover offsets from 0, but the first segment starts at 23"
	require.Contains(t, prose(t, exitOK, "inspect", dir), note)
	require.NotContains(t, prose(t, exitOK, "inspect", dir, "-set", "remote.storage.enable=true"),
		note)
}

func TestThePolicyIsNoEvidenceOfCompaction(t *testing.T) {
	require.NotContains(t, prose(t, exitOK, "inspect", saysCompacted+"fresh/__consumer_offsets-0"),
		"was compacted")
	text := prose(t, exitOK, "inspect", saysCompacted+"hole/orders-0", "-set",
		"cleanup.policy=compact")
	require.NotContains(t, text, "was compacted")
	require.Regexp(t, `This replica's cleaner has not reached the gap at 4\.\.5.*`+
		`compacted leader.*a segment was lost`, text)
}

func TestConvertedMessagesHaveNoLeaderEpoch(t *testing.T) {
	_, text := highwater("inspect", "testdata/reports/audit-old-format/t.tgz", "-json")
	require.Contains(t, text, "log-old-format")
	require.NotContains(t, text, "epoch-mismatch")
}

func TestWhyAssumesDeleteForRecordsWithoutKeys(t *testing.T) {
	why := []string{"why", againstFiles + "clicks-0", "-now", "1750000000000"}
	text := prose(t, exitOK, why...)
	require.Regexp(t, `cleanup.policy is assumed to be delete. The record at offset 0 has no key.*`+
		`Segment 0 is retained`, text)
	require.NotContains(t, text, "To pass")
	require.Regexp(t, `"unknown".*"removes": ?0.*"keyless": ?0`,
		prose(t, exitOK, append(why, "-json")...))

	const removes = "Compaction removes all records without a key"
	require.Contains(t, prose(t, exitFailed, append(why, "-set", "cleanup.policy=compact")...),
		removes)
	require.Contains(t, prose(t, exitOK, "clean", againstFiles+"clicks-0"), removes)
}

func TestAnEmptySegmentHasNoNewestRecord(t *testing.T) {
	text := prose(t, exitOK, "why", againstFiles+"idle-0", "-now", "1750000000000", "-set",
		"cleanup.policy=delete")
	require.Contains(t, text, "Segment 0 is active and empty, so there is nothing to delete")
	require.NotContains(t, text, "newest record")
}

func TestOnlyKRaftNeedsPartitionMetadata(t *testing.T) {
	const note = "A KRaft broker treats the directory as a stray replica"
	dir := withCheckpoint(t, "meta.properties", "version=1\nnode.id=1\n")
	for version, kraft := range map[string]bool{"2.0.0": false, "5.1.0": false, "2.8.0": true} {
		require.Equal(t, kraft,
			strings.Contains(prose(t, exitOK, "inspect", dir, "-kafka", version), note), version)
	}
	put(t, filepath.Dir(dir), "meta.properties", []byte("#\r\nversion=0\r\nbroker.id=1\r\n"))
	require.NotContains(t, prose(t, exitOK, "inspect", dir), note)
}

func TestLimitCutsTheListOfPartitions(t *testing.T) {
	root := logDirWith(t, "a-0", "plain-0", "b-0", "damaged/truncated-tail-0", "c-0", "plain-0")
	text := prose(t, exitFailed, "inspect", root, "-limit", "1")
	require.Regexp(t, `warning b-0 .* and 2 more; -limit 0 lists all .*1 with warnings, 2 ok`, text)
	require.NotContains(t, text, "a-0")
}

func TestSavedSettingsAreUsed(t *testing.T) {
	root := logDirWith(t, "t-0", "compacted-0", "u-0", "plain-0")
	dir, out := filepath.Join(root, "t-0"), filepath.Join(t.TempDir(), "t-0")
	put(t, dir, logdir.SettingsFile, []byte("cleanup.policy=compact\nindex.interval.bytes=77\n"))
	const source = "cleanup.policy=compact from " + logdir.SettingsFile
	text := prose(t, exitOK, "inspect", dir)
	require.Contains(t, text, source)
	require.NotContains(t, text, "Not a Kafka partition file")
	require.Contains(t, prose(t, exitOK, "inspect", root),
		"t: cleanup.policy=compact, index.interval.bytes=77")
	require.Contains(t, prose(t, exitOK, "why", dir), source)
	require.Contains(t, prose(t, exitOK, "clean", dir, "-o", out), source)
	require.Contains(t, prose(t, exitOK, "why", dir, "-set", "cleanup.policy=delete"),
		"does not include compact")

	put(t, dir, logdir.SettingsFile, []byte("retention.ms=week\n"))
	require.Contains(t, prose(t, exitUsage, "inspect", dir), logdir.SettingsFile+":1")
}

func TestCompareDoesNotTakeALostTailForLag(t *testing.T) {
	whole, short := lostTail+"nodir/orders-0", lostTail+"tail/orders-0"
	text := prose(t, exitFailed, "compare", whole, short)
	require.Contains(t, text, "B lacks its newest records: its checkpoints reach offset 12, but "+
		"its log ends at 8")
	require.NotContains(t, text, "agree")
	require.Contains(t, prose(t, exitFailed, "compare", whole, short, "-json"), `"lostUpTo": 12`)
	require.Contains(t, prose(t, exitFailed, "compare", short, short), "lacks its newest")
	require.Contains(t, prose(t, exitOK, "compare", whole, whole), "The replicas agree")
	require.Contains(t, prose(t, exitUsage, "compare", whole, lostTail+"nolog/orders-0"),
		"has no .log file: its segments were lost")
}

func TestLostRecordsComeBeforeMissingIndexes(t *testing.T) {
	root := logDirWith(t, "orders-0", "plain-0")
	dir := filepath.Join(root, "orders-0")
	put(t, root, hwCheckpoint, []byte("0\n1\norders 0 100\n"))
	for _, suffix := range []string{".index", ".timeindex"} {
		require.NoError(t, os.Remove(filepath.Join(dir, log.FilePrefix(0)+suffix)))
	}
	const loss = "the checkpointed high watermark is 100, but the log ends at 83"
	require.Contains(t, prose(t, exitFailed, "inspect", root), loss)
	require.Contains(t, prose(t, exitOK, "why", dir, "-set", "cleanup.policy=delete"), loss)
	require.Contains(t, prose(t, exitFailed, "inspect", dir), "rebuilds it with the offset index")
	require.Contains(t, prose(t, exitFailed, "compare", segmentSamples+"/plain-0", dir),
		"B lacks its newest records")
}
