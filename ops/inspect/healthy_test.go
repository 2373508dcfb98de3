package inspect_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// one is a batch of one record at an offset.
func one(offset int64) []byte {
	b := record.Build(record.Spec{BaseOffset: offset, ProducerID: -1, ProducerEpoch: -1,
		BaseSequence: -1}, []record.Record{{Offset: offset, Timestamp: 1_700_000_000_000,
		Key: []byte("k"), Value: []byte("v")}})
	return b.Bytes
}

// TestIndexesWithoutAnEntry: until index.interval.bytes are written the index files of a running
// broker are zeros from the first byte on.
func TestIndexesWithoutAnEntry(t *testing.T) {
	for _, content := range [][]byte{nil, one(0), append(one(0), one(1)...)} {
		r := inspected(file(base0+".log", content), file(base0+".index", make([]byte, 800)),
			file(base0+".timeindex", make([]byte, 792)))
		require.Less(t, r.Worst, inspect.Warning, "%v", r.Findings)
		f := finding(t, r, "index-preallocated")
		require.Zero(t, f.Position)
		require.Zero(t, r.Segments[0].IndexEntries)
		require.Zero(t, r.Segments[0].TimeEntries)
	}
	r := inspected(file(base0+".log", one(0)), file(base0+".index", append(make([]byte, 8), 0, 0,
		0, 9, 0, 0, 0, 9)), file(base0+".timeindex", nil))
	require.Equal(t, inspect.Warning, r.Worst, "an entry follows the zeros: they are one too")
}

// TestHolesAreNoDamage: a cleaned log of one-record batches looks like this once its tombstones
// are gone.
func TestHolesAreNoDamage(t *testing.T) {
	files := []inspect.File{file(base0+".log", append(one(0), one(2)...)),
		file(base0+".index", nil), file(base0+".timeindex", nil)}
	r := inspected(files...)
	f := finding(t, r, "log-holes")
	require.Equal(t, inspect.Note, f.Level)
	require.Contains(t, f.What, "1 offset is missing in 1 place; the first gap is 1..1")
	require.True(t, r.Healthy())
}

// at is a batch of one record of a producer at a time.
func at(offset, ms int64, txn bool) []byte {
	pid := int64(-1)
	if txn {
		pid = 7
	}
	return record.Build(record.Spec{BaseOffset: offset, ProducerID: pid, Transactional: txn},
		[]record.Record{{Offset: offset, Timestamp: ms, Key: []byte("k")}}).Bytes
}

// TestTimesOfNoClock: seconds and microseconds are told with what retention makes of them.
func TestTimesOfNoClock(t *testing.T) {
	for _, c := range []struct {
		ms  int64
		key string
	}{
		{1_700_000_000, "time-far-back"},
		{1_700_000_000_000_000, "time-far-ahead"},
		{1_700_000_000_000, ""}, {0, ""}, {-1, ""},
	} {
		r := inspected(file(base0+".log", at(0, c.ms, false)), file(base0+".index", nil),
			file(base0+".timeindex", nil))
		if c.key == "" {
			require.True(t, r.Healthy(), "%d: %v", c.ms, r.Findings)
			continue
		}
		require.Equal(t, inspect.Warning, finding(t, r, c.key).Level)
	}
}

// TestOpenTransactionsAreTold, and those that outlive every timeout are a warning.
func TestOpenTransactionsAreTold(t *testing.T) {
	const ms = 1_700_000_000_000
	open := func(later int64) *inspect.Report {
		return inspected(file(base0+".log", append(at(0, ms, true), at(1, ms+later, false)...)),
			file(base0+".index", nil), file(base0+".timeindex", nil))
	}
	f := finding(t, open(20*60_000), "txn-open")
	require.Equal(t, inspect.Note, f.Level)
	require.Contains(t, f.What, "1 transaction is open; the oldest belongs to producer 7 "+
		"and starts at offset 0")
	f = finding(t, open(20*60_000+1), "txn-hanging")
	require.Equal(t, inspect.Warning, f.Level)
	require.Contains(t, f.What, "20 minutes older")
	require.Contains(t, f.Kafka, "stop at offset 0")
}

// TestOffsetsThatComeAgain are told once, where they begin.
func TestOffsetsThatComeAgain(t *testing.T) {
	var content []byte
	for _, offset := range []int64{0, 1, 2, 3, 1, 2, 3, 4, 0, 5} {
		content = append(content, one(offset)...)
	}
	r := inspected(file(base0+".log", content), file(base0+".index", nil),
		file(base0+".timeindex", nil))
	var at []int64
	for _, f := range r.Findings {
		if f.Key == "log-order" {
			at = append(at, f.First)
		}
	}
	require.Equal(t, []int64{1, 0}, at)
}

// TestADeniedFileExplainsTheRest: what lies beside a log that may not be read is no orphan, and its
// offsets are not missing.
func TestADeniedFileExplainsTheRest(t *testing.T) {
	const middle = "00000000000000000001"
	denied := file(middle+".log", one(1))
	denied.Denied = true
	r := inspected(file(base0+".log", one(0)), file(base0+".index", nil),
		file(base0+".timeindex", nil), denied, file(middle+".index", nil),
		file(middle+".timeindex", nil), file(middle+".snapshot", nil),
		file("00000000000000000002.log", one(2)), file("00000000000000000002.index", nil),
		file("00000000000000000002.timeindex", nil))
	for _, f := range r.Findings {
		require.NotContains(t, []string{"index-orphan", "log-holes", "snapshot-stray"}, f.Key)
	}
	require.Equal(t, "IOException: Could not read file "+middle+".log", r.Clean.Fails)
}

// TestAShortTimeIndexIsTold: retention and compaction go by its last entry.
func TestAShortTimeIndexIsTold(t *testing.T) {
	next := []inspect.File{file("00000000000000000002.log", one(2)),
		file("00000000000000000002.index", nil), file("00000000000000000002.timeindex", nil)}
	content := append(at(0, 1_700_000_000_000, false), at(1, 1_700_000_060_000, false)...)
	whole := append([]inspect.File{file(base0+".log", content), file(base0+".index", nil),
		file(base0+".timeindex", []byte{0, 0, 1, 0x8b, 0xcf, 0xe6, 0x52, 0x60, 0, 0, 0, 1})},
		next...)
	require.True(t, inspected(whole...).Healthy(), "%v", inspected(whole...).Findings)
	whole[2] = file(base0+".timeindex", nil)
	f := finding(t, inspected(whole...), "time-index-short")
	require.Equal(t, inspect.Warning, f.Level)
	require.Contains(t, f.What, "the time index is empty, but the largest timestamp in this "+
		"rolled segment is 2023-11-14 22:14:20.000 UTC")
}
