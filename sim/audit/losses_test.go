package audit

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// logOf returns a log that ends at an offset. Its epochs are given by their start offsets.
func logOf(end int64, epochs ...log.EpochEntry) *log.Log {
	l := &log.Log{Config: log.DefaultConfig().Frozen(), EndOffset: end}
	l.Epochs.Entries = epochs
	return l
}

func always(l *log.Log) LogOf { return func(*Write) *log.Log { return l } }

func TestARecordIsLostOnlyWithItsLastCopy(t *testing.T) {
	const producer, batch = api.NodeID(101), api.BatchID(1)
	data := record.Build(record.NewSpec(0), []record.Record{{Value: []byte("v")}}).Bytes
	epoch := func(n int32, start int64) log.EpochEntry {
		return log.EpochEntry{Epoch: n, StartOffset: start}
	}
	// The batch was written at offset 0 in epoch 0, and its retry at offset 1 in epoch 1. Only the
	// retry was acknowledged.
	both := logOf(2, epoch(0, 0), epoch(1, 1))
	original := logOf(1, epoch(0, 0), epoch(2, 1))
	neither := logOf(2, epoch(3, 0))
	for _, c := range []struct {
		name    string
		leaders []*log.Log
		lost    int64
	}{
		{"both copies are kept", []*log.Log{both}, 0},
		{"the unacknowledged copy is kept", []*log.Log{original}, 0},
		{"no copy is kept", []*log.Log{neither}, 1},
		{"the last copy is lost later", []*log.Log{original, neither}, 1},
		{"a loss counts once", []*log.Log{neither, neither}, 1},
		{"the partition is offline", []*log.Log{nil}, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			var a Audit
			for n := range int64(2) {
				a.Appended(0, producer, Write{Range: Range{From: n, To: n + 1, Epoch: int32(n)},
					Batch: batch, Data: data, Sends: []int64{1}}, always(both))
			}
			a.Acked(producer, 0, api.TP{}, batch, 1)
			for _, l := range c.leaders {
				a.FindLosses(0, func(int, api.TP) Leader { return Leader{ID: 1, Log: l} })
			}
			require.Equal(t, c.lost, a.Lost)
		})
	}
}

func TestARetryRepeatsOnlyWhatTheLogHad(t *testing.T) {
	data := record.Build(record.NewSpec(0), []record.Record{{Value: []byte("v")}}).Bytes
	l := logOf(10, log.EpochEntry{Epoch: 1, StartOffset: 9})
	l.LogStart = 9
	for deposed, duplicated := range map[bool]int64{false: 1, true: 0} {
		var a Audit
		a.Appended(0, 101, Write{Range: Range{From: 3, To: 4}, Batch: 1, Data: data,
			Sends: []int64{1}, Deposed: deposed}, always(l))
		a.Appended(0, 101, Write{Range: Range{From: 9, To: 10, Epoch: 1}, Batch: 1, Data: data,
			Sends: []int64{1}}, always(l))
		require.Equal(t, duplicated, a.Duplicated, "first written by a deposed leader: %t", deposed)
	}
}
