package diskclean

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/sim/conform/casefile"
	"highwater/tests/support/suite"
	"highwater/tests/support/tally"
)

const now = 1_700_000_000_000

func readers(files []log.File) (out []inspect.File) {
	for _, f := range files {
		out = append(out, inspect.File{Name: f.Name, Size: int64(len(f.Data)),
			Modified: f.Modified, Data: bytes.NewReader(f.Data)})
	}
	return out
}

func readDir(t require.TestingT, dir string) (files []log.File) {
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, e := range entries {
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		require.NoError(t, err)
		info, err := e.Info()
		require.NoError(t, err)
		files = append(files, log.File{Name: e.Name(), Data: slices.Concat(data),
			Modified: info.ModTime().UnixMilli()})
	}
	return files
}

func loadOptions() log.LoadOptions {
	return log.LoadOptions{Name: "t-0", Config: log.DefaultConfig(), Clean: true, HW: -1,
		CleanerCheckpoint: -1, Now: now}
}

func roll(l *log.Log) {
	l.SetHW(l.EndOffset)
	l.Roll(now)
}

// requireSame loads and cleans files in memory and on disk. It returns the resulting log, or nil
// if both reject the files.
func requireSame(t require.TestingT, dir string, files []log.File, o Options,
	s cleaner.Settings) *log.Log {
	defer os.RemoveAll(dir)
	var verdicts [2]strings.Builder
	visitor := func(i int) cleaner.Visitor {
		if o.page.batches%2 == 0 { // without a visitor, aborted batches are not decoded
			return nil
		}
		return func(b *record.Batch, v *cleaner.BatchVerdict) { fmt.Fprintln(&verdicts[i], *b, *v) }
	}
	l, report, loadErr := log.Load(files, o.Load)
	err := Run(context.Background(), readers(files), o, func(p *Partition) error {
		require.NoError(t, loadErr)
		require.Equal(t, report, p.Report)
		roll(l)
		roll(p.Log)
		p.workers = 3
		want := cleaner.Walk(l, s, o.Load.Now, visitor(0))
		got, written := p.Clean(s, dir, visitor(1))
		require.Equal(t, verdicts[0].String(), verdicts[1].String())
		if want.Death != nil && want.Death.Own {
			require.NoDirExists(t, dir)
		} else {
			require.Equal(t, cleaner.Apply(l, &want), *written)
			require.Equal(t, l.Files(), readDir(t, dir))
		}
		got.Groups, got.MapBytes = want.Groups, want.MapBytes
		require.Equal(t, want, got)
		return nil
	})
	require.Equal(t, loadErr, err)
	return l
}

// randomLog appends plain and transactional batches in every codec.
func randomLog(t *rapid.T, c log.Config) *log.Log {
	l, sequences := log.New("t-0", c, now), [3]int32{}
	draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "choice") }
	for step := range int64(10 + draw(50)) {
		spec, producer := record.NewSpec(record.Codec(draw(5))), draw(3)
		if producer > 0 {
			spec.ProducerID, spec.ProducerEpoch = int64(producer), 0
			spec.BaseSequence, spec.Transactional = sequences[producer], true
		}
		var records []record.Record
		for i := range int64(1 + draw(4)) {
			records = append(records, record.Record{Offset: i, Timestamp: now + step,
				Key:   slices.Concat(bytes.Repeat([]byte("0123456789"), draw(9))),
				Value: slices.Concat(make([]byte, draw(4)))})
		}
		l.AppendLeader(record.Build(spec, records), 0, now)
		sequences[producer] += int32(len(records))
		if producer > 0 && draw(3) < 2 {
			l.AppendMarker(log.Marker{ProducerID: int64(producer), Commit: draw(2) == 0}, 0, now)
		}
	}
	l.Close()
	return l
}

func damage(t *rapid.T, files []log.File) []log.File {
	i := rapid.IntRange(0, len(files)-1).Draw(t, "file")
	f := &files[i]
	at := rapid.IntRange(0, max(len(f.Data)-1, 0)).Draw(t, "position")
	switch kind := rapid.IntRange(0, 3).Draw(t, "damage"); {
	case kind == 0 && len(f.Data) > 0:
		f.Data[at] ^= rapid.ByteMin(1).Draw(t, "bits")
	case kind == 1:
		f.Data = f.Data[:at]
	case kind == 2:
		f.Name += log.SuffixSwap
	default:
		return slices.Delete(files, i, i+1)
	}
	return files
}

func TestSameAsInMemory(t *testing.T) {
	dir, shrunk := filepath.Join(t.TempDir(), "out"), tally.AtLeast(t, 40, "logs that shrank")
	rapid.Check(t, func(t *rapid.T) {
		pick := func(values ...int64) int64 { return rapid.SampledFrom(values).Draw(t, "option") }
		o := Options{Load: loadOptions(), page: pageLimits{pick(1<<20, 200), pick(1, 2, 5), 100}}
		c := &o.Load.Config
		c.Rules, _ = log.RulesOf([]log.Version{log.V42, log.V39, log.V44}[pick(0, 1, 2)])
		c.SegmentBytes, c.IndexIntervalBytes = pick(900, 3000), pick(0, 200, 4096)
		l := randomLog(t, *c)
		c.SegmentBytes, c.DeleteRetentionMs = pick(900, 1<<20), pick(0, 1000)
		for pass := 0; pass < 3 && l != nil; pass++ {
			files, size := l.Files(), l.SizeInBytes()
			for range pick(0, 1, 2) {
				files = damage(t, files)
			}
			o.Load.Clean, o.Load.CleanerCheckpoint = pick(0, 1) == 0, pick(l.CleanerCheckpoint, -1)
			l = requireSame(t, dir, files, o,
				cleaner.Settings{Slots: pick(0, 5), OutputBytesMax: pick(0, 0, 1000)})
			shrunk.If(l != nil && l.SizeInBytes() < size)
		}
	})
}

func TestSameAsInMemoryOnKafkasFiles(t *testing.T) {
	for _, pattern := range []string{"*-0", "damaged/*-0"} {
		dirs, err := filepath.Glob("../../tests/testdata/segments/" + pattern)
		require.NoError(t, err)
		require.NotEmpty(t, dirs)
		for _, dir := range dirs {
			o := Options{Load: loadOptions()}
			for _, o.Load.Clean = range []bool{true, false} {
				requireSame(t, t.TempDir(), readDir(t, dir), o, cleaner.Settings{})
			}
		}
	}
}

func TestSameAsInMemoryAfterASplit(t *testing.T) {
	o := Options{Load: loadOptions(), page: pageLimits{1 << 20, 3, 100}}
	offsets := []int64{0, 1, 1 << 32, 1<<32 + 1, 1<<32 + 2, 1 << 50, 1<<50 + 1}
	files := segment(len(offsets), func(i int, s *record.Spec) { s.BaseOffset = offsets[i] })
	require.Len(t, requireSame(t, t.TempDir(), files, o, cleaner.Settings{}).Segments, 4)
}

// Every pass of the recorded cases is repeated on disk, and must write the same segments as the
// pass that the case compares with Kafka.
func TestRecordedCases(t *testing.T) {
	group := "*"
	if !suite.Full {
		group = "cleaner"
	}
	paths, err := filepath.Glob("../../tests/testdata/cases/" + group + "/*.case")
	require.NoError(t, err)
	passes := 0
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		c, err := casefile.Parse(path, text)
		require.NoError(t, err)
		result, err := casefile.RunObserved(c, func(l *log.Log, plan *cleaner.Plan) {
			passes++
			repeatOnDisk(t, l.Clone(), plan, path)
		})
		require.NoError(t, err)
		require.True(t, result.Passed, path)
	}
	require.Greater(t, passes, 25)
}

func repeatOnDisk(t *testing.T, l *log.Log, plan *cleaner.Plan, name string) {
	o, dir := Options{Load: loadOptions(), page: pageLimits{1 << 20, 2, 100}}, t.TempDir()
	o.Load.Config, o.Load.Now = *l.Config, plan.Now
	require.NoError(t, Run(t.Context(), readers(l.Files()), o, func(p *Partition) error {
		stored := p.Log.Segments
		p.Log = l.Clone() // the broker did not restart, so it keeps its producers and offsets
		p.Log.Segments = stored
		p.Clean(cleaner.Settings{Slots: plan.Slots}, dir, nil)
		return nil
	}), name)
	cleaner.Apply(l, plan)
	unusedIndex := func(f log.File) bool {
		return len(f.Data) == 0 && strings.HasSuffix(f.Name, "index")
	}
	require.Equal(t, slices.DeleteFunc(l.Files(), unusedIndex),
		slices.DeleteFunc(readDir(t, dir), unusedIndex), name)
}

// Tombstones get a delete horizon, so their batches are rebuilt with their record headers.
func TestSameAsInMemoryWithOneRecordPerBatch(t *testing.T) {
	o := Options{Load: loadOptions()}
	l := log.New("t-0", o.Load.Config, now)
	for i := range 500 {
		r := record.Record{Timestamp: now, Key: fmt.Append(nil, i%300),
			Value: slices.Concat(make([]byte, i%3))}
		for j := range i % 20 {
			r.Headers = append(r.Headers, record.RecordHeader{Key: fmt.Append(nil, i, j)})
		}
		l.AppendLeader(record.Build(record.NewSpec(record.None), []record.Record{r}), 0, now)
	}
	l.Close()
	for _, batches := range []int64{150, 151} {
		o.page = pageLimits{1 << 20, batches, 1000}
		cleaned := requireSame(t, t.TempDir(), l.Files(), o, cleaner.Settings{})
		require.Len(t, cleaned.Segments[0].Batches, 300)
	}
}
