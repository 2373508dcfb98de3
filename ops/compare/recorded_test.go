package compare_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/record"
	"highwater/ops/compare"
	"highwater/ops/inspect"
)

// broker is what one broker of a real cluster held of a partition at a moment, and what a reader
// of committed records got from it.
type broker struct {
	replica compare.Replica
	end     string
	// whole says that readers got all that is decided: the high watermark was at the end.
	whole bool
	table map[string]string
}

// dumped reads the dump of a moment.
func dumped(t *testing.T, text string) map[string]*broker {
	brokers := map[string]*broker{}
	var lines []string
	flush := func() {
		if len(lines) > 0 {
			name, _, _ := strings.Cut(lines[0], " ")
			brokers[name] = readBroker(t, lines)
		}
		lines = nil
	}
	for line := range strings.Lines(text) {
		if line[0] != 'b' {
			if strings.HasPrefix(line, "part ") && len(lines)+len(brokers) > 0 {
				break // one partition is enough
			}
			continue
		}
		if len(lines) > 0 && line[:3] != lines[0][:3] {
			flush()
		}
		lines = append(lines, strings.TrimSpace(line))
	}
	flush()
	return brokers
}

func readBroker(t *testing.T, lines []string) *broker {
	b := &broker{table: map[string]string{}}
	var files [][]byte
	var names []string
	file := func(base, suffix string) {
		files, names = append(files, nil), append(names, fmt.Sprintf("%020s%s", base, suffix))
	}
	for i := 0; i < len(lines); i++ {
		f := strings.Fields(lines[i])
		last := len(files) - 1
		switch f[1] {
		case "state":
			b.end = strings.TrimPrefix(f[len(f)-1], "leo=")
		case "fetch":
			b.whole = f[2] == "hw="+b.end
		case "sees":
			if f[2] == "read_committed" {
				b.read(f[3:])
			}
		case "seg":
			file(f[2], ".log")
		case "txnindex":
			file(f[2], ".txnindex")
		case "aborted":
			for j, field := range f[2:] {
				_, number, _ := strings.Cut(field, "=")
				if j == 0 {
					files[last] = append(files[last], 0, 0)
				}
				files[last] = binary.BigEndian.AppendUint64(files[last], uint64(id(t, number)))
			}
		case "batch":
			n := 0
			for i+1+n < len(lines) && strings.Fields(lines[i+1+n])[1] == "rec" {
				n++
			}
			files[last] = append(files[last], batch(t, f, lines[i+1:i+1+n])...)
		}
	}
	for i, name := range names {
		b.replica.Files = append(b.replica.Files, inspect.File{Name: name,
			Size: int64(len(files[i])), Data: bytes.NewReader(files[i])})
	}
	return b
}

// read takes the records that a reader got, OFFSET:KEY=VALUE, into its table.
func (b *broker) read(records []string) {
	for _, r := range records {
		_, r, _ = strings.Cut(r, ":")
		key, value, _ := strings.Cut(r, "=")
		delete(b.table, key)
		if value != "null" {
			b.table[key] = value
		}
	}
}

// id reads a number, or the name P3 that stands for a producer id.
func id(t *testing.T, s string) int64 {
	if s == "-" {
		return -1
	}
	n, err := strconv.ParseInt(strings.TrimPrefix(s, "P"), 10, 64)
	require.NoError(t, err)
	return n
}

// batch writes a batch as the dump has it.
func batch(t *testing.T, f, lines []string) []byte {
	first, last, _ := strings.Cut(f[2], "..")
	spec := record.NewSpec(record.None)
	spec.BaseOffset, spec.LastOffset, spec.HasLastOffset = id(t, first), id(t, last), true
	for _, field := range f[3:] {
		key, value, _ := strings.Cut(field, "=")
		switch key {
		case "le":
			spec.LeaderEpoch = int32(id(t, value))
		case "pid":
			spec.ProducerID = id(t, value)
		case "pe":
			spec.ProducerEpoch = int16(id(t, value))
		case "txn":
			spec.Transactional = true
		case "control":
			spec.Control = true
		}
	}
	var recs []record.Record
	for _, line := range lines {
		f := strings.Fields(line)
		r := record.Record{Offset: id(t, f[2])}
		if spec.Control {
			r.Key, r.Value = []byte{0, 0, 0, 0}, make([]byte, 6)
			if f[4] == "COMMIT" {
				r.Key[3] = 1
			}
		} else {
			key, value, _ := strings.Cut(f[4], "=")
			if r.Key = []byte(key); value != "null" {
				r.Value = []byte(value)
			}
		}
		recs = append(recs, r)
	}
	if len(recs) == 0 {
		return record.Empty(record.Build(spec, []record.Record{{}}).Header).Bytes
	}
	return record.Build(spec, recs).Bytes
}

// moments are the dumps of the recorded histories.
func moments(t *testing.T) (list []string) {
	for _, pattern := range []string{"../../tests/testdata/cluster/[BC]*/run*/*.txt",
		"testdata/C*/run*/*.txt"} {
		found, err := filepath.Glob(pattern)
		require.NoError(t, err)
		list = append(list, found...)
	}
	return list
}

// TestRealReplicas: at every moment of the recorded histories of compaction, two replicas that end
// alike are the same exactly when a real broker gave the same table from both; and what is wrong
// has the name that the history was recorded for.
func TestRealReplicas(t *testing.T) {
	verdicts := map[string][]string{}
	same := 0
	for _, path := range moments(t) {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		brokers := dumped(t, string(text))
		a := brokers["b1"]
		for _, name := range []string{"b2", "b3"} {
			b := brokers[name]
			if a == nil || b == nil || b.end != a.end || !a.whole || !b.whole {
				continue
			}
			r := compare.Replicas(a.replica, b.replica, compare.Options{})
			latestDiffers := slices.ContainsFunc(r.Found, func(d compare.Divergence) bool {
				return !d.Overwritten
			})
			require.Equal(t, fmt.Sprint(a.table) == fmt.Sprint(b.table), !latestDiffers,
				"%s: b1 and %s\n%v\n%v\n%s", path, name, a.table, b.table,
				strings.Join(r.Lines(), "\n"))
			if r.Same() {
				same++
				continue
			}
			history := filepath.Base(filepath.Dir(filepath.Dir(path)))
			for _, d := range r.Found {
				verdict := d.Kind.String() + " in " + []string{"b1", name}[d.Replica]
				if d.Overwritten {
					verdict = "missed marker in " + []string{"b1", name}[d.Replica]
				}
				if d.Ambiguous() {
					verdict += " or " + d.Alternative().String()
				}
				if !slices.Contains(verdicts[history], verdict) {
					verdicts[history] = append(verdicts[history], verdict)
				}
			}
		}
	}
	require.Greater(t, same, 50)
	const deleted = "deleted-comes-back in b3 or record-missing"
	const aborted, stuck = "aborted-becomes-committed in b3", "stuck-lso in b3"
	const hidden = "committed-becomes-aborted in b3 or record-missing"
	require.Equal(t, map[string][]string{
		"C1-tombstone-missed":                    {deleted},
		"C3-abort-marker-missed-tv1":             {aborted + " or record-missing"},
		"C3-abort-marker-missed-tv2":             {aborted},
		"C4-commit-marker-missed-lso-stuck-tv2":  {stuck, "missed marker in b3"},
		"C5-commit-marker-missed-then-abort-tv1": {hidden},
		"C5-commit-marker-missed-then-abort-tv2": {stuck, hidden},
		"C8-tombstone-missed-new-replica-copies": {deleted},
	}, verdicts)
}

// TestAnAbortedDeletion: where its ABORT is missing, a deletion that never was deletes. The older
// value is right, though it is older.
func TestAnAbortedDeletion(t *testing.T) {
	const rest = `
bN batch 4..4 le=0 pid=P1 pe=1 txn records=1
bN rec 4 ts=0 c=1
bN batch 5..5 le=0 pid=P1 pe=2 txn control records=1
bN rec 5 ts=0 COMMIT ce=0
`
	const first = `bN state up leo=6
bN seg 0
bN batch 0..0 le=0 pid=- pe=-1 records=1
bN rec 0 ts=0 k=v`
	const deletion = `
bN batch 1..1 le=0 pid=P1 pe=0 txn records=1
bN rec 1 ts=0 k=null`
	brokers := dumped(t, strings.ReplaceAll(first+rest, "bN", "b1")+
		strings.ReplaceAll(first+deletion+rest, "bN", "b3"))
	r := compare.Replicas(brokers["b1"].replica, brokers["b3"].replica, compare.Options{})
	require.Len(t, r.Found, 1, "%v", r.Lines())
	require.Equal(t, compare.AbortedBecomesCommitted, r.Found[0].Kind)
	require.Equal(t, 1, r.Found[0].Replica)
	require.Equal(t, "v", string(r.Found[0].Readings[0].Value))
	require.True(t, r.Found[0].Readings[1].Gone())
}
