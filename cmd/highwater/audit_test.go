package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"highwater/core/record"
)

// auditLog builds one batch per word: K=V, a tombstone K, a transactional +K=V, COMMIT, ABORT, or
// a dot for an offset that compaction has removed.
func auditLog(words string) (log []record.Batch) {
	for i, word := range strings.Fields(words) {
		offset := int64(i)
		switch word {
		case ".":
		case "COMMIT", "ABORT":
			log = append(log, record.EndMarker(record.Marker{Offset: offset, ProducerID: 7,
				Commit: word == "COMMIT"}))
		default:
			spec := record.NewSpec(record.None)
			spec.BaseOffset = offset
			word, spec.Transactional = strings.CutPrefix(word, "+")
			if spec.Transactional {
				spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = 7, 0, 0
			}
			r := record.Record{Offset: offset, Key: []byte(word)}
			if key, value, ok := strings.Cut(word, "="); ok {
				r.Key, r.Value = []byte(key), []byte(value)
			}
			log = append(log, record.Build(spec, []record.Record{r}))
		}
	}
	return log
}

func healthyMock(t *testing.T) *mockCluster {
	return newMockCluster(t, auditLog("A=1 B=2 C=3"), auditLog("A=1 B=2 C=3"))
}

func divergedMock(t *testing.T) *mockCluster {
	return newMockCluster(t, auditLog(". . X=1"), auditLog("K=private . X=1"))
}

// expect audits the cluster, and returns standard output followed by standard error.
func (m *mockCluster) expect(status int, text string, args ...string) string {
	m.t.Helper()
	return m.expectIn(m.t.Context(), status, text, args...)
}

func (m *mockCluster) expectIn(ctx context.Context, want int, text string, args ...string) string {
	m.t.Helper()
	flags, err := parseAuditFlags(append(args, "--bootstrap-server", m.address))
	require.NoError(m.t, err)
	var out, progress strings.Builder
	status, err := auditCluster(ctx, flags, &out, &progress)
	all := fmt.Sprint(&out, &progress, err)
	assert.Equal(m.t, want, status, all)
	assert.Contains(m.t, strings.Join(strings.Fields(all), " "), text)
	return all
}

func TestAuditNamesDivergences(t *testing.T) {
	for _, c := range []struct{ common, third, want string }{
		{". . X=1", "K=1 . X=1", `deleted-comes-back on broker 3 or record-missing on ` +
			`brokers 1, 2 at offset 0, key "K"`},
		{"K=0 . . +Z=1 COMMIT", "K=0 +K=1 . +Z=1 COMMIT", "aborted-becomes-committed on broker 3"},
		{"+K=1 COMMIT +Z=1 ABORT", "+K=1 . +Z=1 ABORT", "committed-becomes-aborted on broker 3"},
		{". . K=2", "+K=1 . K=2", "stuck-lso on broker 3 at offset 0, producer 7"},
		{"K=1", "K=2", "other-record on broker 3"},
		{"K=1 A=1 K X=1", "K=1 A=1 . X=1", "deleted-comes-back on broker 3 at offset 0"},
		// The keys have been overwritten since.
		{"+K=1 ABORT +K=2 COMMIT", "+K=1 . +K=2 COMMIT", "aborted-becomes-committed on broker 3"},
		{"+K=1 COMMIT ABORT K=2", "+K=1 . ABORT K=2", "committed-becomes-aborted on broker 3"},
		// The majority is wrong.
		{"K=1 . X=1", ". . X=1", "The leader, broker 1, is suspected"},
	} {
		m := newMockCluster(t, auditLog(c.common), auditLog(c.third))
		m.expect(exitFailed, c.want)
		m.expect(exitFailed, c.want, "-rate", "0")
	}
}

func TestAuditAcceptsHealthyReplicas(t *testing.T) {
	for _, logs := range [][2]string{{"", ""}, {"K=1 +K=2", "K=1 +K=2"}, {". . X=1", "K=1 K X=1"},
		{". . . K=2", "K=0 +K=1 ABORT K=2"}} {
		newMockCluster(t, auditLog(logs[0]), auditLog(logs[1])).expect(exitOK, "1 consistent")
	}
}

func TestAuditFindsAStuckLSOBehindEqualBytes(t *testing.T) {
	m := healthyMock(t)
	m.onFetch(func(broker int32, _ int64, part *mockFetch) {
		if broker == 2 {
			part.LastStableOffset = 1
		}
	})
	m.expect(exitFailed, "stuck-lso on broker 2 at offset 1")
}

// Retention has moved broker 1's log start past an open transaction, which holds its LSO there.
func TestAuditAcceptsAnLSOAtTheLogStart(t *testing.T) {
	log := auditLog("+A=1 B=2 C=3")
	m := newMockCluster(t, log, log)
	m.configs["cleanup.policy"] = "compact,delete"
	m.intercept = func(broker int32, _ kmsg.Request, resp kmsg.Response) bool {
		start := map[int32]int64{1: 2}[broker]
		switch resp := resp.(type) {
		case *kmsg.ListOffsetsResponse:
			resp.Topics[0].Partitions[0].Offset = start
		case *kmsg.FetchResponse:
			resp.Topics[0].Partitions[0].LastStableOffset = start
		}
		return true
	}
	m.expect(exitOK, "Offsets below 2 were skipped")
}

func TestAuditOffersARebuildOnlyWithProof(t *testing.T) {
	m := newMockCluster(t, auditLog("K=1 A=1 K X=1"), auditLog("K=1 A=1 . X=1"))
	assert.Contains(t, m.expect(exitFailed, "To rebuild, after checking the source system: "+
		"broker 3."), "kafka-reassign-partitions.sh")
	m.state.ISR = []int32{1, 3}
	m.expect(exitFailed, "Rebuild no replica")
	divergedMock(t).expect(exitFailed, "Rebuild no replica")

	m = newMockCluster(t, auditLog(". K=1 K X=1"), auditLog("A=1 K=1 . X=1"))
	m.configs["cleanup.policy"] = "compact,delete"
	m.intercept = func(broker int32, _ kmsg.Request, resp kmsg.Response) bool {
		if offsets, ok := resp.(*kmsg.ListOffsetsResponse); ok && broker != 3 {
			offsets.Topics[0].Partitions[0].Offset = 1 // Only broker 3 still has A.
		}
		return true
	}
	m.expect(exitFailed, "Rebuild no replica")
}

func TestAuditRefetchesWhenTheCleanerOvertakesIt(t *testing.T) {
	m := newMockCluster(t, auditLog(". . X=1"), auditLog("K=1 K X=1"))
	m.onFetch(func(broker int32, _ int64, _ *mockFetch) { m.logs[broker] = m.logs[1] })
	m.expect(exitOK, `"scans": 2`, "-json")
}

func TestAuditReadsRecordsWrittenDuringTheScan(t *testing.T) {
	m := healthyMock(t)
	m.onFetch(func(int32, int64, *mockFetch) {
		if m.fetches == 3 {
			whole := auditLog("A=1 B=2 C=3 D=4 E=5 B=6")
			m.logs = map[int32][]record.Batch{1: whole, 2: whole,
				3: auditLog("A=1 . C=3 D=4 E=5 B=6")}
		}
	})
	m.expect(exitOK, `"to": 6, "scans": 1`, "-json")
}

func TestAuditDoesNotReportUnconfirmedFindings(t *testing.T) {
	m := newMockCluster(t, auditLog(". . . . . X=1"), auditLog("K=1 . . . . X=1"))
	m.onFetch(func(broker int32, offset int64, _ *mockFetch) {
		stale := &m.logs[3][0]
		if broker == 3 && offset > 0 {
			*stale = stale.WithOffset(stale.BaseOffset + 1)
		}
	})
	m.expect(exitNotChecked, "seen but not confirmed")
}

func TestAuditHidesValuesUnlessAsked(t *testing.T) {
	m := divergedMock(t)
	for _, format := range []string{"-json=false", "-json"} {
		assert.NotContains(t, m.expect(exitFailed, "en/deleted-comes-back/", format), "private")
		m.expect(exitFailed, `"private"`, format, "-values")
	}
}

func TestAuditSavesReplicasForCompare(t *testing.T) {
	m, dir := divergedMock(t), filepath.Join(t.TempDir(), "out")
	m.expect(exitFailed, "Saved", "-o", dir)
	_, out := highwater("compare", dir)
	assert.Contains(t, out, "deleted-comes-back in C")
	m.expect(exitUsage, "is not empty", "-o", dir)
}

func TestAuditSelectsTopics(t *testing.T) {
	m := healthyMock(t)
	m.topics = []string{"__consumer_offsets", "users", "users2"}
	m.expect(exitNotChecked, "To read: about 300", "-metadata-only")
	assert.Zero(t, m.fetches)
	m.expect(exitOK, "3 consistent")
	m.expect(exitOK, "1 consistent", "-topic", "users")
	m.expect(exitOK, "2 consistent", "-topic", "users", "-topic", "__.*")
	m.expect(exitUsage, "no topic found", "-topic", "user")
	m.configs["cleanup.policy"] = "delete"
	m.expect(exitUsage, "no compacted topic")
	m.topics = []string{"a/b"}
	m.expect(exitUsage, "illegal topic name")
}

func TestAuditRejectsBadFlags(t *testing.T) {
	address := healthyMock(t).address
	_, port, _ := strings.Cut(address, ":")
	for flag, want := range map[string]string{"-bootstrap-server=": "is required",
		"-bootstrap-server=:" + port: "not HOST:PORT", "-rate=NaN": "-rate", "-rate=-1": "-rate",
		"-topic=(": "-topic", "-timeout=0": "-timeout", "-limit=0": "-limit", "users": "only flags",
		"-command-config=absent": "absent"} {
		status, _, errs := runWith("audit", "-bootstrap-server", address, flag)
		assert.Equal(t, exitUsage, status, flag)
		assert.Contains(t, errs, want)
	}
}

func TestAuditJSONIsDocumented(t *testing.T) {
	m := divergedMock(t)
	m.state.ISR = []int32{1, 3}
	var object json.RawMessage
	out := m.expect(exitFailed, `"reason": "out-of-sync"`, "-json", "-values")
	require.NoError(t, json.NewDecoder(strings.NewReader(out)).Decode(&object))
	page, err := os.ReadFile("../../docs/reference/cli.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(page), "### Fields of audit")
	section, _, _ = strings.Cut(section, "\n##")
	for _, field := range regexp.MustCompile(`"(\w+)":`).FindAllSubmatch(object, -1)[1:] {
		assert.Contains(t, section, "`"+string(field[1])+"`")
	}
}

func TestAuditSavesValidIndexes(t *testing.T) {
	tail := " +Z=" + strings.Repeat("v", 2<<20) + " ABORT X=1"
	m, dir := newMockCluster(t, auditLog(". ."+tail), auditLog("K=1 ."+tail)), t.TempDir()
	m.expect(exitFailed, "Saved", "-o", dir, "-rate", "0")
	status, out := highwater("inspect", dir)
	assert.Equal(t, exitOK, status, out)
}

func TestUnlimitedAuditOfEqualLogsNeedsNoTemporaryFile(t *testing.T) {
	m, absent := healthyMock(t), filepath.Join(t.TempDir(), "absent")
	t.Setenv("TMPDIR", absent)
	t.Setenv("TMP", absent)
	m.onFetch(func(broker int32, offset int64, part *mockFetch) {
		if broker == 2 && offset == 0 {
			part.RecordBatches = slices.Concat(m.logs[2][0].Bytes, m.logs[2][1].Bytes)
		}
	})
	m.expect(exitOK, `"to": 3`, "-rate", "0", "-json")
	m.expect(exitNotChecked, "cannot write a temporary file")
}
