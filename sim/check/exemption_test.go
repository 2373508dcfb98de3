package check

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
)

var (
	anAppend  = event.Event{Kind: event.Appended, Node: 1}
	bothKinds = []string{AcknowledgedKept, ReadKept}
)

// compacted is a committed log of four one-batch segments, without the batches at some offsets.
func compacted(t *testing.T, removed ...int) *log.Log {
	config, err := log.DefaultConfig().WithAll("cleanup.policy", "compact",
		"internal.segment.bytes", "100")
	require.NoError(t, err)
	l := log.New("t-0", config, 1000)
	for range 4 {
		_, code := l.AppendLeader(record.Build(record.NewSpec(record.None),
			[]record.Record{{Timestamp: 1000, Key: []byte("k"), Value: []byte("v")}}), 0, 1000)
		require.Zero(t, code)
	}
	l.RaiseHW(4)
	for _, i := range removed {
		l.Segments[i].Batches = nil
	}
	return l
}

func violations(h *History, leader, follower *log.Log, events ...event.Event) []string {
	w := led(leader, follower)
	w.Broker(1).Replicas[0].ISR = slices.Clone(w.Partition(0, 0).ISR)
	return names(h.Step(w, events, nil))
}

func TestOnlyWhatACleanerRemovedMayBeMissing(t *testing.T) {
	var h History
	require.Empty(t, violations(&h, compacted(t), compacted(t), acked(101, 0), acked(101, 1)))
	uncleaned := h.Clone()
	require.Equal(t, bothKinds, violations(&uncleaned, compacted(t, 0), compacted(t), anAppend))

	pass := event.Event{Kind: event.CleanDone, Node: 1}
	require.Empty(t, violations(&h, compacted(t, 0), compacted(t), pass))
	require.Equal(t, []string{EqualBelowHW},
		violations(&h, compacted(t, 0), compacted(t, 3), anAppend))
	require.Equal(t, bothKinds, violations(&h, compacted(t, 0, 1), compacted(t), anAppend))
}

func TestChecksResumeAfterAnUncleanElection(t *testing.T) {
	var h History
	require.Empty(t, violations(&h, written(t, 2, 0, 0), written(t, 0), acked(101, 1)))
	require.Empty(t, violations(&h, written(t, 1, 0), written(t, 0),
		leads(1, 1, why.ElectedUnclean)))
	require.Empty(t, violations(&h, written(t, 2, 0, 1), written(t, 0), acked(101, 1)))
	require.Equal(t, bothKinds, violations(&h, written(t, 1, 0), written(t, 0),
		leads(1, 2, why.None)))
}

func TestADamagedFollowerExemptsOnlyItsOwnElectionUntilItCatchesUp(t *testing.T) {
	var h History
	wiped := event.Event{Kind: event.Truncated, Node: 2, Why: why.DirectoryDeleted}
	full, empty := written(t, 1, 0), written(t, 0)
	require.Empty(t, violations(&h, full, empty, acked(101, 0), wiped))
	other, itself := h.Clone(), h.Clone()
	require.Equal(t, bothKinds, violations(&other, empty, empty, leads(1, 1, why.None)))
	require.Empty(t, violations(&itself, empty, empty, leads(2, 1, why.None)))

	require.Empty(t, violations(&h, full, full, anAppend))
	require.Equal(t, bothKinds, violations(&h, empty, empty, leads(2, 1, why.None)))
}
