package logdir

import (
	"bytes"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
)

func largeSegment(t *testing.T, fill byte) inspect.File {
	b := record.Build(record.NewSpec(record.LZ4),
		[]record.Record{{Value: bytes.Repeat([]byte{fill}, 9<<20)}})
	s, err := Dir{files: []inspect.File{{Name: "00000000000000000000.log", Size: int64(b.Size()),
		Data: bytes.NewReader(b.Bytes)}}}.Open()
	require.NoError(t, err)
	return s.Files[0]
}

func TestLargeBatchesTakeTurnsWithOneBuffer(t *testing.T) {
	first, giveBack := processLender.Lend(true)
	giveBack()
	var checks sync.WaitGroup
	f := largeSegment(t, 'a')
	for range 4 {
		checks.Go(func() {
			report := inspect.LogFile(f, inspect.Options{Config: log.DefaultConfig()})
			assert.EqualValues(t, 1, report.Segments[0].Records)
		})
	}
	checks.Wait()
	second, giveBack := processLender.Lend(true)
	giveBack()
	require.Same(t, first, second)
}

func TestALargeRecordSurvivesAReadFromItsCallback(t *testing.T) {
	read := func(fill byte, meanwhile func()) {
		r := inspect.NewReader(largeSegment(t, fill))
		e, _, _ := r.Next()
		require.NoError(t, r.Records(&e, func(x *record.Record) error {
			meanwhile()
			assert.Equal(t, 9<<20, bytes.Count(x.Value, []byte{fill}))
			return nil
		}))
	}
	read('a', func() { read('b', func() {}) })
}
