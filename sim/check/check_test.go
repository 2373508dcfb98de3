package check

import (
	"slices"
	"testing"

	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/sim/network"

	"highwater/core/api"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// healthy is a world with one replica of 30 batches in some segments.
func healthy(t *testing.T) (*world.World, *log.Log) {
	cfg, err := log.DefaultConfig().WithAll("internal.segment.bytes", "900",
		"index.interval.bytes", "100", "cleanup.policy", "compact")
	require.NoError(t, err)
	l := log.New("t-0", cfg, 1000)
	for i := range 30 {
		value := []byte("value")
		if i%7 == 6 {
			value = nil
		}
		b := record.Build(record.Spec{ProducerID: 5, BaseSequence: int32(i)},
			[]record.Record{{Timestamp: 1000 + int64(i), Key: []byte{byte('a' + i%5)},
				Value: value}})
		_, code := l.AppendLeader(b, 0, 1000)
		require.Zero(t, code)
		l.RaiseHW(l.EndOffset)
	}
	require.Greater(t, len(l.Segments), 2)
	w := world.New()
	w.Clusters = []world.Cluster{{
		Config: &metadata.Config{},
		Controller: &controller.Controller{
			Image: &metadata.Image{Topics: []metadata.Topic{{Name: "t",
				Parts: []metadata.Partition{{Leader: 1, Replicas: []api.NodeID{1},
					ISR: []api.NodeID{1}}}}}},
		},
		Brokers: []*broker.Broker{{ID: 1, Up: true,
			Replicas: []*broker.Replica{{Log: l, Role: broker.Leader}}}},
	}}
	return w, l
}

// TestEveryBrokenInvariantIsSeen breaks one thing after another in a healthy world.
func TestEveryBrokenInvariantIsSeen(t *testing.T) {
	w, _ := healthy(t)
	require.Empty(t, All(w))
	for _, c := range []struct {
		name  string
		spoil func(w *world.World, l *log.Log)
	}{
		{Watermarks, func(_ *world.World, l *log.Log) { l.HW = l.EndOffset + 1 }},
		{Watermarks, func(_ *world.World, l *log.Log) { l.LogStart = l.EndOffset + 5 }},
		{LeaderBelowFollowers, func(w *world.World, l *log.Log) {
			short := log.New("t-0", *l.Config, 1)
			short.EndOffset = l.HW - 1
			w.Clusters[0].Brokers = append(w.Clusters[0].Brokers, &broker.Broker{ID: 2,
				Up: true, Life: broker.Life{Phase: broker.Running},
				Replicas: []*broker.Replica{{Log: short}}})
			w.Topics()[0].Parts[0].ISR = []api.NodeID{1, 2}
		}},
		{Ascending, func(_ *world.World, l *log.Log) {
			l.Segments[0], l.Segments[1] = l.Segments[1], l.Segments[0]
		}},
		{Ascending, func(_ *world.World, l *log.Log) { l.Segments[1].Size++ }},
		{Ascending, func(_ *world.World, l *log.Log) {
			s := &l.Segments[1]
			s.Batches = append([]record.Batch{}, s.Batches...)
			s.Batches[1].BaseOffset -= 3
		}},
		{IndexPoints, func(_ *world.World, l *log.Log) {
			s := &l.Segments[0]
			s.Index = append([]log.IndexEntry{}, s.Index...)
			s.Index[1].Position++
		}},
		{IndexPoints, func(_ *world.World, l *log.Log) {
			s := &l.Segments[0]
			s.Index = append([]log.IndexEntry{}, s.Index...)
			s.Index[0], s.Index[1] = s.Index[1], s.Index[0]
		}},
		{IndexPoints, func(_ *world.World, l *log.Log) {
			s := &l.Segments[0]
			s.TimeIndex = append([]log.TimeEntry{}, s.TimeIndex...)
			s.TimeIndex[0].Timestamp += 1_000_000
		}},
		{BytesRead, func(_ *world.World, l *log.Log) {
			b := &l.Segments[1].Batches[0]
			bytes := append([]byte{}, b.Bytes...)
			bytes[len(bytes)-2] ^= 1
			l.Segments[1].Batches = append([]record.Batch{}, l.Segments[1].Batches...)
			l.Segments[1].Batches[0].Bytes = bytes
		}},
		{Reencodes, func(_ *world.World, l *log.Log) {
			s := &l.Segments[1]
			s.Batches = append([]record.Batch{}, s.Batches...)
			s.Batches[0] = s.Batches[0].WithMaxTimestamp(false, 9_999_999)
		}},
		{ProducersMatch, func(_ *world.World, l *log.Log) {
			l.Producers.Entries[0].Batches[l.Producers.Entries[0].Count-1].LastSequence++
		}},
		{MarkerStays, takeMarker},
		{MarkerStays, forgetTransaction},
		{CheckpointWithin, func(_ *world.World, l *log.Log) {
			l.CleanerCheckpoint = l.EndOffset + 1
		}},
	} {
		w, l := healthy(t)
		c.spoil(w, l)
		require.Contains(t, namesOf(All(w)), c.name)
	}
}

// TestAnIndexEntryOfSeveralBatches: before 4.0 an append of several batches had one entry: it led
// to the first of them and named the end of the last.
func TestAnIndexEntryOfSeveralBatches(t *testing.T) {
	w, l := healthy(t)
	s := &l.Segments[0]
	s.Index = append([]log.IndexEntry{}, s.Index...)
	e := &s.Index[len(s.Index)-1]
	for i := range s.Batches {
		if s.Batches[i].LastOffset() == e.Offset {
			e.Offset = s.Batches[i+1].LastOffset()
			break
		}
	}
	require.Contains(t, namesOf(All(w)), IndexPoints)
	old := *l.Config
	old.Rules, _ = log.RulesOf(log.V39)
	l.Config = &old
	require.NotContains(t, namesOf(All(w)), IndexPoints)
}

// transaction appends one that is committed.
func transaction(l *log.Log) {
	begin(l, 0)
	l.AppendMarker(log.Marker{ProducerID: 9, Commit: true}, 0, 1000)
}

// begin appends the first record of a transaction.
func begin(l *log.Log, sequence int32) {
	l.AppendLeader(record.Build(record.Spec{ProducerID: 9, BaseSequence: sequence,
		Transactional: true}, []record.Record{{Timestamp: 1000, Key: []byte("a")}}), 0, 1000)
}

// takeMarker takes the marker of a transaction of which a record is left.
func takeMarker(_ *world.World, l *log.Log) {
	transaction(l)
	s := &l.Segments[len(l.Segments)-1]
	n := len(s.Batches) - 1
	s.Batches, s.Positions = s.Batches[:n:n], s.Positions[:n:n]
}

// forgetTransaction lets the broker forget that a transaction is open.
func forgetTransaction(_ *world.World, l *log.Log) {
	transaction(l)
	begin(l, 1)
	l.Producers.Ongoing = nil
}

// TestATransactionWithItsMarkerIsHealthy: neither an open one nor a committed one is reported.
func TestATransactionWithItsMarkerIsHealthy(t *testing.T) {
	w, l := healthy(t)
	transaction(l)
	require.NotContains(t, namesOf(All(w)), MarkerStays)
	begin(l, 1)
	require.NotContains(t, namesOf(All(w)), MarkerStays)
}

func namesOf(broken []event.Violation) []string {
	var out []string
	for _, v := range broken {
		out = append(out, v.Name)
	}
	return out
}

// TestAPassThatDoesWrongIsSeen alters the log after a pass in ways that no pass may.
func TestAPassThatDoesWrongIsSeen(t *testing.T) {
	for _, c := range []struct {
		name  string
		spoil func(l *log.Log)
	}{
		{NewestSurvives, func(l *log.Log) { dropLast(l) }},
		{OnlyRemoves, func(l *log.Log) {
			s := &l.Segments[0]
			s.Batches = append([]record.Batch{}, s.Batches...)
			s.Batches[0] = record.Build(record.Spec{ProducerID: 5},
				[]record.Record{{Timestamp: 1, Key: []byte("a"), Value: []byte("forged")}})
		}},
	} {
		_, l := healthy(t)
		before := l.Clone()
		end := l.ActiveSegment().BaseOffset
		l.Segments = slices.Clone(l.Segments)
		c.spoil(l)
		require.Contains(t, namesOf(Pass(1, &broker.Replica{Log: l}, before, end, 2000)), c.name)
	}
	_, l := healthy(t)
	require.Contains(t, namesOf(Pass(1, &broker.Replica{Log: l}, l, l.ActiveSegment().BaseOffset,
		2000)), NothingBelowTombstone, "nothing was cleaned, so old values lie below tombstones")
}

// TestWhatIsDeletedIsNoMatterOfAPass: retention may run before anybody looks.
func TestWhatIsDeletedIsNoMatterOfAPass(t *testing.T) {
	_, l := healthy(t)
	before, end := l.Clone(), l.ActiveSegment().BaseOffset
	l.Segments = slices.Clone(l.Segments)
	dropLast(l)
	require.NotEmpty(t, Pass(1, &broker.Replica{Log: l}, before, end, 2000))
	l.LogStart = end
	require.Empty(t, Pass(1, &broker.Replica{Log: l}, before, end, 2000))
}

// dropLast removes every batch of the last closed segment.
func dropLast(l *log.Log) {
	s := &l.Segments[len(l.Segments)-2]
	s.Batches, s.Positions = nil, nil
}

func TestAfterLooksOnlyAtWhatWasTouched(t *testing.T) {
	w, l := healthy(t)
	l.HW = l.EndOffset + 1
	require.Empty(t, After(w, []event.Event{{Kind: event.Waited, Topic: -1}}))
	require.NotEmpty(t, After(w, []event.Event{{Kind: event.Appended, Node: 1}}))
}

func TestNamesAreAllDifferent(t *testing.T) {
	seen := map[string]bool{}
	for _, n := range Names() {
		require.False(t, seen[n], n)
		seen[n] = true
	}
}

// TestTwoRequestsInHandAreSeen: a server works on one request of a connection at a time.
func TestTwoRequestsInHandAreSeen(t *testing.T) {
	there := network.Message{ID: 8, Conn: 1, Arrived: true}
	for name, n := range map[string]network.Net{
		"a request that is nowhere": {Conns: []*network.Conn{{ID: 1, Busy: 99}}},
		"two in hand": {Conns: []*network.Conn{{ID: 1, Busy: 8}},
			Messages: []*network.Message{&there, &there}},
	} {
		w, _ := healthy(t)
		w.Net = n
		require.Contains(t, namesOf(All(w)), OneConnRequest, name)
	}
}
