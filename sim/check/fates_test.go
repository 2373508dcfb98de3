package check

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
)

// ended is a log with a record of a producer's transaction and the marker of its end, or, without a
// marker of its own, with the marker of the next one: what a replica has that missed the first.
func ended(t *testing.T, ends ...bool) *log.Log {
	l := log.New("t-0", log.DefaultConfig(), 1000)
	spec := record.NewSpec(record.None)
	spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence, spec.Transactional = 7, 0, 0, true
	b := record.Build(spec, []record.Record{{Timestamp: 1000, Key: []byte("k"),
		Value: []byte("v")}})
	_, code := l.AppendLeader(b, 0, 1000)
	require.Zero(t, code)
	for _, commit := range ends {
		_, code = l.AppendMarker(log.Marker{ProducerID: 7, Commit: commit}, 0, 1000)
		require.Zero(t, code)
	}
	l.RaiseHW(l.EndOffset)
	return l
}

// TestWhatBecameOfATransactionIsRemembered: a replica that makes something else of a record is
// seen, and one that still waits for the marker is not blamed.
func TestWhatBecameOfATransactionIsRemembered(t *testing.T) {
	for _, c := range []struct {
		leader, follower []bool
		broken           []string
	}{
		{leader: []bool{true}, follower: []bool{true}},
		{leader: []bool{false}, follower: []bool{false}},
		{leader: []bool{false}, follower: []bool{true}, broken: []string{AbortedStays}},
		{leader: []bool{true}, follower: []bool{false}, broken: []string{CommittedStays}},
		{leader: []bool{true}, follower: nil},
		{leader: []bool{false, true}, follower: []bool{false}},
	} {
		w := led(ended(t, c.leader...), ended(t, c.follower...))
		var f Fates
		f.Step(w)
		again := f.Clone()
		require.Equal(t, c.broken, names(f.Broken(w)), "%+v", c)
		require.Equal(t, c.broken, names(again.Broken(w)), "a clone remembers the same")
	}
}

// TestFatesThatNoDiskNeedsAreForgotten, and so is what a new leader never had.
func TestFatesThatNoDiskNeedsAreForgotten(t *testing.T) {
	var f Fates
	f.Step(led(ended(t, true), ended(t, true)))
	require.Len(t, f.parts[0].list, 1)
	empty := log.New("t-0", log.DefaultConfig(), 1000)
	later := f.Clone()
	f.Broken(led(empty, empty))
	require.Empty(t, f.parts[0].list)
	later.Step(led(empty, empty))
	require.Empty(t, later.parts[0].list)
	require.Zero(t, later.parts[0].upTo)
}
