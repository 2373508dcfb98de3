package survey_test

import (
	"bytes"
	"iter"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/survey"
)

// segments are directories that Kafka's own storage classes have written.
const segments = "../../tests/testdata/segments"

func files(t *testing.T, dir string) []inspect.File {
	t.Helper()
	entries, err := os.ReadDir(filepath.Join(segments, dir))
	require.NoError(t, err)
	var list []inspect.File
	for _, e := range entries {
		data, err := os.ReadFile(filepath.Join(segments, dir, e.Name()))
		require.NoError(t, err)
		if inspect.LooksLikePartitionFile(e.Name()) {
			list = append(list, inspect.File{Name: e.Name(), Size: int64(len(data)),
				Data: bytes.NewReader(data)})
		}
	}
	return list
}

func read(t *testing.T, dir string) (*survey.Map, *inspect.Report) {
	t.Helper()
	list := files(t, dir)
	m := survey.New(list)
	return m, inspect.Directory(dir, list,
		inspect.Options{Config: log.DefaultConfig(), Watch: m.Take})
}

// TestMap: the strips hold every batch once, and every batch is found from any byte.
func TestMap(t *testing.T) {
	for _, dir := range []string{"plain-0", "multi-segment-0", "transactional-0", "big-batch-0",
		"compacted-0", "damaged/crc-middle-0"} {
		m, report := read(t, dir)
		require.Len(t, m.Segments, len(report.Segments))
		for i := range m.Segments {
			s := &m.Segments[i]
			batches := int64(0)
			for _, x := range s.Strips {
				batches += x.Batches
			}
			assert.Equal(t, report.Segments[i].Walked, batches, "%s %s", dir, s.File.Name)
			all := s.Page(0, 1<<20)
			assert.Len(t, all, int(batches))
			for n, e := range all {
				assert.LessOrEqual(t, s.Near(e.Position), e.Position)
				assert.Equal(t, all[max(n-3, 0)].Position, s.Back(e.Position, 3))
			}
		}
	}
}

// TestFind finds each record of a partition by its offset, and by key and time what a walk over all
// records finds.
func TestFind(t *testing.T) {
	for _, dir := range []string{"multi-segment-0", "compacted-0", "transactional-0", "zstd-0"} {
		m, _ := read(t, dir)
		var all []record.Record
		for i := range m.Segments {
			r := inspect.NewReader(m.Segments[i].File)
			for e, ok, _ := r.Next(); ok; e, ok, _ = r.Next() {
				require.NoError(t, r.Records(&e, func(x *record.Record) error {
					all = append(all, record.Record{Offset: x.Offset, Timestamp: x.Timestamp,
						Key: bytes.Clone(x.Key)})
					return nil
				}))
			}
		}
		require.NotEmpty(t, all)
		first := func(fits func(r *record.Record) bool) int64 {
			for i := range all {
				if fits(&all[i]) {
					return all[i].Offset
				}
			}
			return -1
		}
		start := survey.Place{Record: -1}
		for _, want := range all {
			q := survey.Any()
			q.Offset = want.Offset
			got, ok := m.Find(q, start)
			require.True(t, ok)
			assert.Equal(t, want.Offset, got.Offset)
			q = survey.Any()
			q.Time = want.Timestamp
			got, _ = m.Find(q, start)
			assert.Equal(t, first(func(r *record.Record) bool {
				return r.Timestamp >= want.Timestamp
			}), got.Offset, "%s: time %d", dir, want.Timestamp)
			if want.Key != nil {
				q = survey.Any()
				q.Key = want.Key
				got, _ = m.Find(q, start)
				assert.Equal(t, first(func(r *record.Record) bool {
					return bytes.Equal(r.Key, want.Key)
				}), got.Offset)
			}
		}
		q := survey.Any()
		q.Offset = all[len(all)-1].Offset + 1000
		_, ok := m.Find(q, start)
		assert.False(t, ok, "nothing lies behind the end")
	}
}

// TestClean: the verdicts on records agree with the sums of the plan.
func TestClean(t *testing.T) {
	list := files(t, "compacted-0")
	c, err := log.DefaultConfig().With("cleanup.policy", "compact")
	require.NoError(t, err)
	m, _ := read(t, "compacted-0")
	p, err := m.Clean(list, survey.Pass{Name: "compacted-0", Config: c, Now: 1 << 42,
		Beside: survey.Beside{Clean: -1, HW: -1, Start: -1}})
	require.NoError(t, err)
	kept, seen, after := int64(0), 0, int64(0)
	for i := range m.Segments {
		_, left := p.Left(m.Segments[i].Base, 0, len(m.Segments[i].Strips))
		after += left
		for _, e := range m.Segments[i].Page(0, 1000) {
			if v := p.Of(m.Segments[i].Base, e.BaseOffset); v != nil {
				kept, seen = kept+int64(v.Kept), seen+1
			}
		}
	}
	assert.Equal(t, p.Plan.Stats.RecordsAfter, kept)
	assert.Equal(t, int(p.Plan.Stats.BatchesBefore), seen)
	assert.Equal(t, p.Plan.Stats.BytesAfter, after)
}

// result are the files that a pass leaves.
func result(t *testing.T, list []inspect.File, pass survey.Pass) []inspect.File {
	t.Helper()
	var left []inspect.File
	require.NoError(t, survey.Result(list, pass,
		func(name string, _ int64, pieces iter.Seq[[]byte]) error {
			var data []byte
			for p := range pieces {
				data = append(data, p...)
			}
			left = append(left, inspect.File{Name: name, Size: int64(len(data)),
				Data: bytes.NewReader(data)})
			return nil
		}))
	return left
}

// TestResult: what the pass leaves has the size that its plan says, and another pass finds nothing.
func TestResult(t *testing.T) {
	c, err := log.DefaultConfig().With("cleanup.policy", "compact")
	require.NoError(t, err)
	list := files(t, "transactional-0")
	pass := survey.Pass{Name: "transactional-0", Config: c, Now: 1 << 41,
		Beside: survey.Beside{Clean: -1, HW: -1, Start: -1}}
	m, _ := read(t, "transactional-0")
	plan, err := m.Clean(list, pass)
	require.NoError(t, err)
	size := -plan.Plan.Stats.BytesBefore + plan.Plan.Stats.BytesAfter + m.Size
	require.Less(t, size, m.Size)
	left := result(t, list, pass)
	again := survey.New(left)
	assert.Equal(t, size, again.Size)
	plan, err = again.Clean(left, pass)
	require.NoError(t, err)
	assert.Equal(t, plan.Plan.Stats.RecordsBefore, plan.Plan.Stats.RecordsAfter)
}

// TestPasses: the passes that follow remove what the first one had to keep for a while, and then
// nothing changes any more.
func TestPasses(t *testing.T) {
	c, err := log.DefaultConfig().With("cleanup.policy", "compact")
	require.NoError(t, err)
	for _, dir := range []string{"compacted-0", "transactional-0"} {
		list := files(t, dir)
		pass := survey.Pass{Name: dir, Config: c, Now: 1 << 41, Roll: true,
			Beside: survey.Beside{Clean: -1, HW: -1, Start: -1}}
		m, _ := read(t, dir)
		plan, err := m.Clean(list, pass)
		require.NoError(t, err)
		require.NotEmpty(t, plan.Steps, dir)
		size := m.Size
		for i, s := range plan.Steps {
			assert.Equal(t, size, s.Before)
			assert.Less(t, s.After, s.Before)
			if size = s.After; i > 0 {
				assert.GreaterOrEqual(t, s.Now, plan.Steps[i-1].Now)
			}
		}
		pass.Last = true
		left := result(t, list, pass)
		again := survey.New(left)
		assert.Equal(t, size, again.Size)
		pass.Now, pass.Last = 1<<42, false
		plan, err = again.Clean(left, pass)
		require.NoError(t, err)
		assert.Empty(t, plan.Steps, "%s: %+v", dir, plan.Steps)
	}
}

// TestReadBeside: a checkpoint file tells of its own partition only, and must be one of Kafka's.
func TestReadBeside(t *testing.T) {
	texts := map[string]string{survey.CleanerCheckpoint: "0\n2\na-b 1 7\na-b 0 5\n",
		survey.HWCheckpoint: "0\n1\na 0 9\n"}
	b, err := survey.ReadBeside("a-b-0", texts)
	require.NoError(t, err)
	assert.Equal(t, survey.Beside{Clean: 5, HW: -1, Start: -1}, b)
	for _, wrong := range []string{"0\n1\n", "1\n0\n", "0\n1\na-b 0\n", "0\n1\na-b 0 -3\n"} {
		texts[survey.CleanerCheckpoint] = wrong
		_, err = survey.ReadBeside("a-b-0", texts)
		assert.ErrorContains(t, err, survey.CleanerCheckpoint+":")
	}
}
