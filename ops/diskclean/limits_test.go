package diskclean

import (
	"context"
	"io"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
)

// segment returns a .log file of batches with one record each and the same key.
func segment(batches int, edit func(i int, s *record.Spec)) []log.File {
	var data []byte
	for i := range batches {
		spec := record.NewSpec(record.None)
		spec.BaseOffset = int64(i)
		if edit != nil {
			edit(i, &spec)
		}
		r := record.Record{Offset: spec.BaseOffset, Timestamp: now, Key: []byte("k")}
		data = append(data, record.Build(spec, []record.Record{r}).Bytes...)
	}
	return []log.File{{Name: "00000000000000000000.log", Data: data, Modified: now}}
}

func cleanInto(dir string, visit cleaner.Visitor) func(*Partition) error {
	return func(p *Partition) error {
		roll(p.Log)
		p.workers = 2
		p.Clean(cleaner.Settings{}, dir, visit)
		return nil
	}
}

func TestMemoryDoesNotGrowWithBatches(t *testing.T) {
	heap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.GC() // empties the codecs' pools
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	used := func(batches int) (bytes int64) {
		files := readers(segment(batches, nil))
		before := heap()
		require.NoError(t, Run(t.Context(), files, Options{Load: loadOptions()},
			cleanInto(t.TempDir(), func(_ *record.Batch, v *cleaner.BatchVerdict) {
				if v.Index == batches-1 {
					bytes = heap() - before
				}
			})))
		require.Positive(t, bytes)
		return bytes
	}
	require.InDelta(t, used(20_000), used(200_000), 500_000)
}

func TestTooManyProducersAreRefusedBeforeTheWork(t *testing.T) {
	files := readers(segment(80_000, func(i int, s *record.Spec) {
		s.ProducerID, s.ProducerEpoch, s.BaseSequence = int64(i), 0, 0
	}))
	o, dir := Options{Load: loadOptions()}, filepath.Join(t.TempDir(), "out")
	var limit *LimitError
	require.ErrorAs(t, Run(t.Context(), files, o, cleanInto(dir, nil)), &limit)
	require.Equal(t, "producers", limit.Cause)
	require.NoDirExists(t, dir)
	o.Memory = limit.Need
	require.NoError(t, Run(t.Context(), files, o, cleanInto(dir, nil)))
}

// failing returns an error after a number of reads.
type failing struct {
	io.ReaderAt
	reads int
}

func (f *failing) ReadAt(p []byte, at int64) (int, error) {
	f.reads--
	if f.reads < 0 {
		return 0, inspect.ErrGone
	}
	return f.ReaderAt.ReadAt(p, at)
}

func TestAFailureLeavesNoOutput(t *testing.T) {
	parent := t.TempDir()
	dir := filepath.Join(parent, "new", "out")
	o := Options{Load: loadOptions(), page: pageLimits{1 << 20, 2, 100}}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	require.ErrorIs(t, Run(ctx, readers(segment(30, nil)), o, cleanInto(dir,
		func(*record.Batch, *cleaner.BatchVerdict) { cancel() })), context.Canceled)
	for reads := 0; ; reads++ {
		require.Empty(t, readDir(t, parent))
		files := readers(segment(30, nil))
		files[0].Data = &failing{files[0].Data, reads}
		err := Run(t.Context(), files, o, cleanInto(dir, nil))
		if err == nil {
			require.Greater(t, reads, 30)
			return
		}
		require.ErrorIs(t, err, inspect.ErrGone)
	}
}
