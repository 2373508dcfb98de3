//go:build full

package log

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/core/record"
)

// TestManyTransactionsAreRecovered: after a crash every marker is replayed by itself, whichever
// transaction ends first.
func TestManyTransactionsAreRecovered(t *testing.T) {
	for _, oldestFirst := range []bool{true, false} {
		l := crowd(t, many)
		s := l.ActiveSegment()
		for i := range int64(many) {
			m := record.Marker{Offset: many + i, Timestamp: t0, ProducerID: i + 1}
			if oldestFirst {
				m.ProducerID = many - i
			}
			require.NoError(t, s.Append(l.Config, t0, record.EndMarker(m)))
		}
		l.setEnd(2 * many)
		files := l.Files()
		begin := time.Now()
		crashed, _, err := Load(files, LoadOptions{Config: conf(t), HW: -1, CleanerCheckpoint: -1,
			Now: t0})
		require.NoError(t, err)
		require.Less(t, time.Since(begin), patience)
		require.Len(t, crashed.ActiveSegment().TxnIndex, many)
		stable := int64(0) // of the second marker: the oldest transaction is the last to end
		if oldestFirst {
			stable = 2
		}
		require.Equal(t, stable, crashed.ActiveSegment().TxnIndex[1].LastStableOffset)
		require.Len(t, crashed.Producers.Entries, many)
		require.Empty(t, crashed.Producers.Ongoing)
	}
}

// TestManyEpochs: neither their number nor their order costs more than one sort, and only a line
// that is wrong is quoted.
func TestManyEpochs(t *testing.T) {
	var b strings.Builder
	fmt.Fprintf(&b, "0\n%d\n", 10*many)
	for i := 10*many - 1; i > 0; i-- {
		fmt.Fprintf(&b, "%d %d\n", i, i)
	}
	text := b.String() + "7 70\n"
	begin := time.Now()
	cache, err := ParseEpochs([]byte(text))
	require.NoError(t, err)
	require.Less(t, time.Since(begin), patience)
	require.Len(t, cache.Entries, 10*many-1)
	require.Equal(t, EpochEntry{Epoch: 7, StartOffset: 70}, cache.Entries[6])
	require.Less(t, testing.AllocsPerRun(1, func() { _, _ = ParseEpochs([]byte(text)) }),
		float64(3*10*many))
	_, err = ParseEpochs([]byte(text + "0 0\n"))
	var bad *LoadError
	require.ErrorAs(t, err, &bad)
	require.EqualValues(t, 2, bad.Position)
	_, err = ParseEpochs([]byte("0\n1\n" + strings.Repeat("x", 1<<20) + "\n"))
	require.ErrorAs(t, err, &bad)
	require.EqualValues(t, 4, bad.Position)
	require.Less(t, len(bad.Text), 100)
}
