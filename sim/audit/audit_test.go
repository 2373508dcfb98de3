package audit

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/log"
)

func TestKeptTo(t *testing.T) {
	// The log holds offsets 10 to 19 in epoch 2, and 20 to 29 in epoch 4.
	l := &log.Log{Config: log.DefaultConfig().Frozen(), LogStart: 10, EndOffset: 30}
	l.Epochs.Entries = []log.EpochEntry{{Epoch: 2, StartOffset: 10}, {Epoch: 4, StartOffset: 20}}
	for _, c := range []struct {
		name    string
		records Range
		want    int64
	}{
		{"kept", Range{From: 12, To: 18, Epoch: 2}, 18},
		{"tail truncated", Range{From: 18, To: 23, Epoch: 2}, 20},
		{"beyond the end", Range{From: 28, To: 33, Epoch: 4}, 30},
		{"epoch never copied", Range{From: 20, To: 23, Epoch: 3}, 20},
		{"deleted by retention", Range{From: 0, To: 5, Epoch: 0}, 5},
		{"unknown epoch, deleted by retention", Range{From: 5, To: 12, Epoch: 3}, 10},
	} {
		require.Equal(t, c.want, c.records.keptTo(l), c.name)
	}
}

func TestOffsetSetCountsNewOffsets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var set offsetSet
		seen := map[int64]bool{}
		for range 12 {
			from := rapid.Int64Range(0, 40).Draw(t, "from")
			to, before := from+rapid.Int64Range(-1, 8).Draw(t, "length"), len(seen)
			for offset := from; offset < to; offset++ {
				seen[offset] = true
			}
			require.EqualValues(t, len(seen)-before, set.add(from, to))
		}
	})
}
