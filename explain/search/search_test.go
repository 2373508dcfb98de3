package search

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/sim/check"
)

// story is a search in a small space: a part of the schedule belongs to the set-up.
type story struct {
	name      string
	invariant string
	begins    []string
	without   []string
	faults    string
	// lines are how many the shortest schedule has; 0 if there is none.
	lines int
	// worlds are how many are looked at, 12 000 if it does not say.
	worlds int
}

// stories are what Kafka does not keep, and what it would not keep without one of its rules.
var stories = []story{
	{name: "a deleted key comes back", invariant: check.SameTable, faults: "stop=1", lines: 6},
	{name: "readers get no further", invariant: check.SameLSO, faults: "stop=1", lines: 6},
	{name: "aborted becomes committed", invariant: check.AbortedStays, lines: 7,
		begins: []string{"txn bank begin", "produce bank t records=(k=x)", "stop b3"}},
	{name: "committed becomes aborted", invariant: check.CommittedStays, lines: 6,
		begins: []string{"txn bank begin", "produce bank t records=(k=x)", "stop b3",
			"txn bank commit", "produce app t records=(k=v)"}},
	{name: "coordinated: the deleted stays deleted", invariant: check.SameTable, faults: "stop=1",
		without: []string{"imposes"}},
	{name: "unless one that is away does not count", invariant: check.SameTable, faults: "stop=1",
		without: []string{"counts-absent"}, lines: 6},
	{name: "or is unknown to a new leader", invariant: check.SameTable, faults: "stop=1",
		without: []string{"unknown-blocks"}, lines: 6},
	{name: "or joins again with its old log", invariant: check.SameTable, faults: "member=1",
		without: []string{"joins-empty"}, lines: 5, begins: []string{
			"produce app t records=(k=v)", "stop b3", "reassign t replicas=(b1, b2)"}},
	{name: "acks=all keeps what it acknowledges", invariant: check.AcknowledgedKept,
		faults: "kill=1,cut=1"},
	{name: "acks=1 does not", invariant: check.AcknowledgedKept, without: []string{AcksAll},
		faults: "kill=1,cut=1", lines: 4},
	{name: "who joins the ISR has what was acknowledged", invariant: check.AcknowledgedKept,
		begins: lagging, faults: "kill=1,drop=1"},
	{name: "without the rule of KAFKA-7128 it has not", invariant: check.AcknowledgedKept,
		without: []string{FromEpochStart}, begins: lagging, faults: "kill=1,drop=1", lines: 6},
	{name: "the same loss is found on a compacted topic", invariant: check.AcknowledgedKept,
		without: []string{FromEpochStart}, faults: "kill=1,drop=1", lines: 6,
		begins: append([]string{"alter t cleanup.policy=compact"}, lagging...)},
	{name: "a copy ends once", invariant: check.CopyEndsOnce, faults: "kill=1"},
	{name: "unless who goes on with a stop writes its end again", invariant: check.CopyEndsOnce,
		without: []string{"last-once"}, faults: "kill=1", lines: 6},
	{name: "states of a copy come in order", invariant: check.CopyStates, faults: "cut=2",
		worlds: 2_000},
	{name: "unless a leader that was replaced may write them", invariant: check.CopyStates,
		without: []string{"overtaking"}, faults: "cut=2", lines: 3, worlds: 2_000},
	{name: "a copy that was stopped forgets the producers of its source", faults: "elect=1",
		invariant: check.CopyEndsClean, worlds: 2_000},
	{name: "unless nobody tells it to", invariant: check.CopyEndsClean,
		without: []string{"pid-reset"}, lines: 4},
	{name: "a deleted key lives on in a copy that paused", invariant: check.SameCopy, lines: 5,
		begins: []string{"produce app t records=(k=v)", "wait 10s"}},
}

// lagging leaves a follower behind that is not in the ISR, and a new leader that does not know yet
// that the last record is committed.
var lagging = []string{"alter t min.insync.replicas=1", "reassign t replicas=(b2, b3, b1)",
	"cut b1 b3", "wait 1m", "produce app t records=(k=v)", "cut b1 b2", "elect t preferred"}

func (c *story) begin(t testing.TB, o Options) *Search {
	setup, err := append(SetupFor(c.invariant), c.begins...).Without(c.without...)
	require.NoError(t, err)
	o.Invariants, o.Steps = []string{c.invariant}, 7
	o.AnyAck = len(c.without) > 0 && c.without[0] == AcksAll
	o.Faults, err = ParseFaults(c.faults)
	require.NoError(t, err)
	s, err := New(setup, o)
	require.NoError(t, err)
	return s
}

// TestNothingCanBeLeftOut of a schedule that was found.
func TestNothingCanBeLeftOut(t *testing.T) {
	s := stories[0].begin(t, Options{})
	for !s.Work(100) {
	}
	all := append(s.found.Setup[:len(s.found.Setup):len(s.found.Setup)], s.found.Lines...)
	_, breaks := s.play(all)
	require.True(t, breaks)
	for i := range all {
		_, breaks := s.play(append(all[:i:i], all[i+1:]...))
		require.False(t, breaks, "%s is not needed", all[i])
	}
}

// TestASearchSaysWhatItCovered when it finds nothing.
func TestASearchSaysWhatItCovered(t *testing.T) {
	c := story{invariant: check.SameTable}
	s := c.begin(t, Options{})
	for !s.Work(100) {
	}
	require.Equal(t, Exhausted, s.Progress().End, "without a fault every order of three lines")
	s = c.begin(t, Options{States: 10})
	for !s.Work(100) {
	}
	require.Equal(t, StatesReached, s.Progress().End)
	require.Equal(t, 10, s.Progress().States)
	require.Nil(t, s.Schedule())
}

// TestFaultsAreRead and written alike.
func TestFaultsAreRead(t *testing.T) {
	for _, text := range []string{"", "kill=1", "stop=2,drop=1"} {
		f, err := ParseFaults(text)
		require.NoError(t, err)
		require.Equal(t, text, f.String())
	}
	for _, text := range []string{"kill", "kill=x", "flood=1", "kill=300"} {
		_, err := ParseFaults(text)
		require.Error(t, err, text)
	}
}
