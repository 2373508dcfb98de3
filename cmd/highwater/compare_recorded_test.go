package main

import (
	"encoding/base64"
	"encoding/json"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

const (
	abortedDelete = "../../ops/compare/testdata/aborted-delete.tgz"
	longKeys      = "../../ops/compare/testdata/long-keys.tgz"
)

// recordedMock serves an archive's first replica from brokers 1 and 2, and its second from 3.
func recordedMock(t *testing.T, archive string) *mockCluster {
	source, err := logdir.Find(archive)
	require.NoError(t, err)
	defer source.Close()
	var logs [2][]record.Batch
	for i, dir := range source.Dirs {
		snapshot, err := dir.Open()
		require.NoError(t, err)
		defer snapshot.Close()
		for _, f := range inspect.Logs(snapshot.Files) {
			r := inspect.NewReader(f)
			for e, ok, _ := r.Next(); ok; e, ok, _ = r.Next() {
				data, err := io.ReadAll(io.NewSectionReader(f.Data, e.Position, int64(e.Size())))
				require.NoError(t, err)
				logs[i] = append(logs[i], record.Batch{Header: e.Header, Bytes: data})
			}
		}
	}
	return newMockCluster(t, logs[0], logs[1])
}

func TestAMissedAbortOfADeleteRebuildsNoHealthyReplica(t *testing.T) {
	status, out := highwater("compare", abortedDelete, "-set", "cleanup.policy=compact")
	assert.Equal(t, exitFailed, status)
	assert.Contains(t, out, "aborted-becomes-committed in B or deleted-comes-back in A at offset 2")
	assert.Contains(t, out, "Do not delete or rebuild either replica")
	assert.NotContains(t, out, "Rebuild")
	_, out = highwater("compare", abortedDelete, "-json")
	assert.Contains(t, out, `"alternative": "deleted-comes-back"`)

	m := recordedMock(t, abortedDelete)
	out = m.expect(exitFailed, "aborted-becomes-committed on broker 3 or deleted-comes-back on "+
		"brokers 1, 2 at offset 2")
	assert.Contains(t, out, "Rebuild no replica")
	assert.NotContains(t, out, "is suspected")
	assert.NotContains(t, out, "kafka-reassign-partitions.sh")
	m.expect(exitFailed, `"rebuild": []`, "-json")
}

func TestLongKeysAreWholeInJSONAndDistinctInText(t *testing.T) {
	m := recordedMock(t, longKeys)
	_, text := highwater("compare", longKeys)
	for _, out := range []string{text, m.expect(exitFailed, "diverged")} {
		assert.Regexp(t, `(?s)"…".*1001.*\(\d+ bytes, sha256 .*"…".*1003.*\(\d+ bytes, sha256`, out)
	}
	_, text = highwater("compare", longKeys, "-json")
	for _, out := range []string{text, m.expect(exitFailed, "diverged", "-json")} {
		var ids []int
		keyField := regexp.MustCompile(`"key": ("\{.*"),`)
		for _, field := range keyField.FindAllStringSubmatch(out, -1) {
			var key string
			var decoded struct{ Payload struct{ ID int } }
			require.NoError(t, json.Unmarshal([]byte(field[1]), &key))
			require.NoError(t, json.Unmarshal([]byte(key), &decoded))
			ids = append(ids, decoded.Payload.ID)
		}
		assert.Equal(t, []int{1001, 1003}, ids)
	}
}

func TestAuditPrintsLongBinaryKeysWhole(t *testing.T) {
	key := strings.Repeat("\xff", 300)
	for _, logs := range [][2]string{{". . X=1", "K=1 . X=1"},
		{"+K=1 ABORT +K=2 COMMIT", "+K=1 . +K=2 COMMIT"}} {
		m := newMockCluster(t, auditLog(strings.ReplaceAll(logs[0], "K", key)),
			auditLog(strings.ReplaceAll(logs[1], "K", key)))
		m.expect(exitFailed, `"base64": "`+base64.StdEncoding.EncodeToString([]byte(key))+`"`,
			"-json")
	}
}

func TestAnEmptiedMarkerShowsAMissedOneAfterTheKeyIsOverwritten(t *testing.T) {
	out := expectRun(t, exitFailed, `missed marker in B .* at offset 2, .* key "K"`,
		"compare", reportArchive("audit-overwritten-abort"), policyCompact)
	assert.Contains(t, out, `B returns "poison"`)
	assert.Contains(t, out, "aborted-becomes-committed if it was an ABORT")
}

func TestALostTxnIndexIsADifference(t *testing.T) {
	out := expectRun(t, exitFailed, `aborted-becomes-committed in B at offset 1, .* key "K"`,
		"compare", reportArchive("audit-lost-txnindex"), policyCompact)
	assert.Regexp(t, `A returns "v0".*\n.*B returns "poison".*\n.*B's .txnindex contradicts`, out)
}
