package main

import (
	"archive/tar"
	"compress/gzip"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/record"
	"highwater/ops/logdir"
)

// reportMock serves replica a of a recorded report from brokers 1 and 2, and b from broker 3.
func reportMock(t *testing.T, name string) *mockCluster {
	f, err := os.Open(reportArchive(name))
	require.NoError(t, err)
	defer f.Close()
	unzipped, err := gzip.NewReader(f)
	require.NoError(t, err)
	archive, segments := tar.NewReader(unzipped), map[string][]byte{}
	for h, err := archive.Next(); err != io.EOF; h, err = archive.Next() {
		require.NoError(t, err)
		if strings.HasSuffix(h.Name, ".log") {
			segments[strings.TrimPrefix(h.Name, "./")], err = io.ReadAll(archive)
			require.NoError(t, err)
		}
	}
	logs := map[byte][]record.Batch{}
	for _, path := range slices.Sorted(maps.Keys(segments)) {
		for data := segments[path]; len(data) > 0; {
			batch, err := record.Parse(data)
			require.NoError(t, err)
			logs[path[0]], data = append(logs[path[0]], batch), data[batch.Size():]
		}
	}
	require.Len(t, logs, 2)
	return newMockCluster(t, logs['a'], logs['b'])
}

func (m *mockCluster) loseTransactionIndex(brokers ...int32) *mockCluster {
	m.onFetch(func(broker int32, _ int64, part *mockFetch) {
		if slices.Contains(brokers, broker) {
			part.AbortedTransactions = nil
		}
	})
	return m
}

func TestAuditOfRecordedReplicas(t *testing.T) {
	for _, rate := range []string{"-rate=20", "-rate=0"} {
		reportMock(t, "audit-old-format").expect(exitOK, "1 consistent", rate)
		reportMock(t, "audit-large-batch").expect(exitFailed, `"problems": []`, rate, "-json")
		reportMock(t, "audit-large-batch").expect(exitFailed,
			"deleted-comes-back on broker 3", rate)
		reportMock(t, "audit-overwritten-abort").expect(exitFailed,
			"aborted-becomes-committed on broker 3 at offset 2", rate)
		reportMock(t, "audit-lost-txnindex").expect(exitOK, "1 consistent", rate)
		reportMock(t, "audit-lost-txnindex").loseTransactionIndex(3).expect(exitFailed,
			`broker 3 returns "poison"`, rate, "-values")
	}
}

func TestAuditComparesAbortedListsBehindEqualBytes(t *testing.T) {
	for _, rate := range []string{"-rate=20", "-rate=0"} {
		for _, words := range []string{"K=0 +K=1 ABORT", "K=0 +K=1 ABORT K=2 +Z=1 COMMIT"} {
			m := newMockCluster(t, auditLog(words), auditLog(words))
			m.expect(exitOK, "1 consistent", rate)
			out := m.loseTransactionIndex(2).expect(exitFailed,
				"aborted-becomes-committed on broker 2 at offset 1", rate)
			assert.Contains(t, out, "a .txnindex file is missing or wrong")
			assert.Contains(t, out, "To rebuild, after checking the source system: broker 2.")
			out = m.loseTransactionIndex(1, 2, 3).expect(exitFailed,
				"aborted-becomes-committed on brokers 1, 2, 3 at offset 1", rate,
				"-rebuild-from", "1")
			assert.Contains(t, out, "no replica differs from broker 1's")
		}
		m := newMockCluster(t, auditLog("+K=1 COMMIT"), auditLog("+K=1 COMMIT"))
		m.onFetch(func(broker int32, _ int64, part *mockFetch) {
			if broker == 3 {
				part.AbortedTransactions = []mockAborted{{ProducerID: 7}}
			}
		})
		m.expect(exitFailed, "committed-becomes-aborted on broker 3 at offset 0", rate)
	}
}

// Above the last stable offset, brokers send no aborted list.
func TestAuditAcceptsAnAbortBehindAnOpenTransaction(t *testing.T) {
	m := newMockCluster(t, auditLog(". A=2 B=1 +K=1 ABORT"), auditLog("A=1 A=2 B=1 +K=1 ABORT"))
	m.onFetch(func(broker int32, _ int64, part *mockFetch) {
		if broker != 1 || m.fetches < 6 {
			part.LastStableOffset = 2
		}
	})
	m.expect(exitOK, `"to": 5, "scans": 1`, "-json")
}

func TestAuditSavesEachBrokersAbortedListTheSettingsAndTheReport(t *testing.T) {
	log, dir := auditLog("K=0 +K=1 ABORT"), t.TempDir()
	m := newMockCluster(t, log, log).loseTransactionIndex(3)
	out := m.expect(exitFailed, "saved", "-o", dir, "-json")
	const index = "users-0/00000000000000000000.txnindex"
	assert.FileExists(t, filepath.Join(dir, "broker-1", index))
	assert.NoFileExists(t, filepath.Join(dir, "broker-3", index))
	settings, err := os.ReadFile(filepath.Join(dir, "broker-3/users-0", logdir.SettingsFile))
	require.NoError(t, err)
	assert.Equal(t, "cleanup.policy=compact\ndelete.retention.ms=86400000\n", string(settings))
	report, err := os.ReadFile(filepath.Join(dir, "audit.json"))
	require.NoError(t, err)
	assert.Contains(t, string(report), `"wrongIndex": true`)
	assert.True(t, strings.HasPrefix(out, string(report)))
	status, compared := highwater("compare", dir)
	assert.Equal(t, exitFailed, status)
	assert.Contains(t, compared, "aborted-becomes-committed in C")
	assert.Contains(t, compared, "cleanup.policy=compact from "+logdir.SettingsFile)
}

func TestAuditKeepsFindingsBesideADamagedBatch(t *testing.T) {
	third := auditLog("K=1 . X=1 Y=1")
	third[1].Bytes[third[1].Size()-2]++
	m := newMockCluster(t, auditLog(". . X=1 Y=1"), third)
	for _, rate := range []string{"-rate=20", "-rate=0"} {
		out := m.expect(exitFailed, `at offset 0, key "K"`, rate)
		assert.Contains(t, out, "broker 3: damaged batch at offset")
		assert.Contains(t, out, "Unconfirmed")
		assert.NotContains(t, out, `key "X"`)
	}
}

func TestAuditReadsANamedTopicOfAnyPolicy(t *testing.T) {
	named := func(common, third []record.Batch) *mockCluster {
		m := newMockCluster(t, common, third)
		m.topics, m.configs["cleanup.policy"] = []string{"app.users"}, "delete"
		return m
	}
	m := named(auditLog(". . X=1"), auditLog("K=1 . X=1"))
	m.expect(exitFailed, "deleted-comes-back", "-topic", "app.users")
	m.expect(exitFailed, "deleted-comes-back", "-topic", `app\.users`)
	m.expect(exitUsage, "exact name", "-topic", "app.*")
	m.state.ISR = []int32{1, 2}
	m.expect(exitNotChecked, "0 exposed", "-topic", "app.users")

	named(auditLog(". . . X=2"), auditLog("K=1 K X=1 X=2")).
		expect(exitOK, "in case the topic was compacted earlier", "-topic", "app.users")

	hole := named(auditLog("A=1 B=1 C=1 X=1"), auditLog("A=1 . . X=1"))
	out := hole.expect(exitFailed, "Broker 3 lacks 2 of broker 1's records. Broker 3 lacks 2 of",
		"-topic", "app.users", "-limit", "1")
	assert.NotRegexp(t, "Broker [12] lacks", out)

	keyless := record.Build(record.NewSpec(record.None), []record.Record{{Value: []byte("v")}})
	log := append(auditLog("A=1"), keyless.WithOffset(1), keyless.WithOffset(2))
	named(log, []record.Batch{log[0], log[2]}).
		expect(exitFailed, "record-missing on broker 3 at offset 1", "-topic", "app.users")
}
