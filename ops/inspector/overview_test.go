package inspector_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/inspector"
	"highwater/ops/logdir"
)

const reports = "../../cmd/highwater/testdata/reports/"

func memoryFile(name string, data []byte) inspect.File {
	return inspect.File{Name: name, Size: int64(len(data)), Data: bytes.NewReader(data)}
}

func found(t *testing.T, path string) []logdir.Dir {
	source, err := logdir.Find(path)
	require.NoError(t, err)
	t.Cleanup(source.Close)
	return source.Dirs
}

// auditEvidence is laid out as by `audit -o`. Partition 0 agrees, and partition 1 has diverged.
func auditEvidence(t *testing.T, settings string) []logdir.Dir {
	r := play(t, "stuck-lso")
	files := []inspect.File{memoryFile("out/audit.json", []byte("{}"))}
	for _, stop := range r.Stops {
		if stop.ID != "still" {
			continue
		}
		for partition, sources := range [][]int{{1, 1, 1}, {1, 2, 3}} {
			for broker, source := range sources {
				dir := fmt.Sprintf("out/broker-%d/accounts-%d/", broker+1, partition)
				for _, f := range left(t, r, stop.Step, source).Files {
					f.Name = dir + f.Name
					files = append(files, f)
				}
				if settings != "" {
					files = append(files, memoryFile(dir+logdir.SettingsFile, []byte(settings)))
				}
			}
		}
	}
	source, err := logdir.FromFiles(files)
	require.NoError(t, err)
	return source.Dirs
}

// states are the texts of a frame that give the state of a directory, in order.
func states(d *inspector.Desk) (list []string) {
	for line := range strings.Lines(d.Frame(1440, 900).String()) {
		for _, state := range []string{"diverged", "no problems", "not compared"} {
			if strings.Contains(line, `"`+state+`"`) {
				list = append(list, state)
			}
		}
	}
	return list
}

func TestAuditEvidenceOpensAsDiverged(t *testing.T) {
	for settings, step := range map[string]string{"": "Change nothing yet",
		"cleanup.policy=compact\n": "Rebuild A"} {
		dirs := auditEvidence(t, settings)
		checkLayout(t, browse(t, "ru", dirs))
		d := browse(t, "en", dirs)
		checkLayout(t, d)
		assert.Contains(t, d.Text(false), "The replicas of 1 partition have diverged: accounts-1.")
		assert.NotContains(t, d.Text(false), "No corruption")
		assert.Equal(t, []string{"diverged", "diverged", "diverged", "no problems", "no problems",
			"no problems"}, states(d))

		require.True(t, d.Key("Enter"))
		checkLayout(t, d)
		assert.Regexp(t, `(?s)^accounts-1\n.*have diverged.*`+step, d.Text(false))
	}
}

func TestReplicasAreNotCalledHealthyBeforeTheComparison(t *testing.T) {
	var d *inspector.Desk
	var opened sync.WaitGroup
	var during [][]string
	opened.Add(1)
	d, err := inspector.Browse(inspector.Options{Texts: assets.Files(), Lang: "en", Theme: "light",
		Pause: func() {
			opened.Wait()
			if during == nil && strings.Contains(d.Text(false), "Checked 6 of 6") {
				during = append(during, states(d), []string{d.Text(false)})
			}
		}}, auditEvidence(t, ""))
	require.NoError(t, err)
	opened.Done()
	d.Wait()
	require.Len(t, during, 2)
	assert.Contains(t, during[0], "not compared")
	assert.NotContains(t, during[0], "no problems")
	assert.Contains(t, during[1][0], "Compared the replicas of 0 of 2 partitions")
	assert.NotContains(t, during[1][0], "No corruption")
}

func TestTheCheckpointsAreEvidence(t *testing.T) {
	for path, want := range map[string]string{
		"inspect-lost-tail/t.tgz/tail":      "Offsets 8–11 are not in the log",
		"inspect-lost-tail/t.tgz/nodir":     "have no directory: orders-1",
		"inspect-says-compacted/t.tgz/hole": "cleaner has not reached",
		"inspect-lost-tail/t.tgz/nolog":     "Offsets 0–11 are not in the log",
	} {
		dirs := found(t, reports+path)
		checkLayout(t, browse(t, "ru", dirs))
		d := browse(t, "en", dirs)
		checkLayout(t, d)
		assert.Contains(t, d.Text(false), want, path)
	}
}

func TestALostTailIsNotTakenForALaggingReplica(t *testing.T) {
	dirs := slices.Concat(found(t, reports+"inspect-lost-tail/t.tgz/nodir"),
		found(t, reports+"inspect-lost-tail/t.tgz/tail"))
	checkLayout(t, browse(t, "ru", dirs))
	text := browse(t, "en", dirs).Text(false)
	assert.Contains(t, text, "Replica B: Offsets 8–11 are not in")
	assert.NotContains(t, text, "The replicas agree")
}

func TestALogWithoutKeysIsNotAssumedToBeCompacted(t *testing.T) {
	d := browse(t, "en", found(t, reports+"why-against-the-files/t.tgz/kafka/clicks-0"))
	require.NoError(t, d.Do("tab why"))
	checkLayout(t, d)
	assert.Contains(t, d.Text(false), "cleanup.policy=delete is assumed")
	point(t, d, "policy compact", true)
	checkLayout(t, d)
	assert.Regexp(t, `(?s)Compaction removes all such records.*active segment`, d.Text(false))
}

func TestEveryKindOfDifferenceIsExplained(t *testing.T) {
	for name, want := range map[string]string{
		"audit-lost-txnindex":     "B's .txnindex contradicts the transaction's marker",
		"audit-overwritten-abort": "compaction has already removed its marker",
	} {
		dirs := found(t, reports+name+"/t.tgz")
		checkLayout(t, browse(t, "ru", dirs))
		assert.Contains(t, browse(t, "en", dirs).Text(false), want)
	}
}

func TestALargeBatchSaysWhatIsLeftOut(t *testing.T) {
	records := make([]record.Record, 20)
	for i := range records {
		records[i] = record.Record{Offset: int64(i), Timestamp: now, Key: []byte{'k'},
			Value: make([]byte, 1<<20)}
	}
	file := memoryFile("00000000000000000000.log",
		record.Build(record.NewSpec(record.None), records).Bytes)
	d, err := inspector.Open(inspector.Directory{Name: "t-0", Files: []inspect.File{file}},
		inspector.Options{Texts: assets.Files(), Lang: "en", Theme: "light"})
	require.NoError(t, err)
	d.Wait()
	require.NoError(t, d.Do("batch 0"))
	checkLayout(t, d)
	assert.Regexp(t, `(?s)Only its first .* are shown.*16 of 20 records are shown`, d.Text(false))
	for i := range 100 {
		require.NoError(t, d.Do(fmt.Sprint("field ", i)))
		assert.NotEmpty(t, d.Frame(1440, 900).Say)
	}
}

func TestAgreementSaysWhatItDoesNotCover(t *testing.T) {
	dirs := found(t, reports+"compare-log-directories/t.tgz")
	for _, opened := range [][]logdir.Dir{dirs, {dirs[0], dirs[2]}} {
		checkLayout(t, browse(t, "ru", opened))
		assert.Regexp(t, `(?s)The replicas agree.*cannot see other replicas`,
			browse(t, "en", opened).Text(false))
	}
}
