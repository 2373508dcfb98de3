package compare_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/compare"
)

func TestEqualValuesButDifferentRecords(t *testing.T) {
	p := newCluster(t, 2, true)
	for i, l := range p.logs {
		spec := record.NewSpec(record.None)
		spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence, spec.Transactional = 7, 0, 0, true
		_, code := l.AppendLeader(record.Build(spec, []record.Record{{Timestamp: start,
			Key: []byte("K"), Value: []byte("aborted")}}), 0, start)
		require.Zero(t, code)
		_, code = l.AppendMarker(log.Marker{ProducerID: 7, Commit: i == 1}, 0, start)
		require.Zero(t, code)
	}
	p.produce("K", "again")
	p.produce("roll", "1")
	p.replicate(1)
	r := p.compare(compare.Options{Compacted: true})
	require.True(t, r.Same())
	require.False(t, r.Agree())
	require.Contains(t, strings.Join(r.Lines(), " "), "1 record is committed on B but aborted on A")

	p.compact(0) // now nothing proves that the record was aborted
	r = p.compare(compare.Options{Compacted: true})
	require.True(t, r.Agree())
	require.False(t, r.SameRecords())
	require.Contains(t, strings.Join(r.Lines(), " "), "still see different records")
}

func TestNoRebuildFromAnIncompleteReplica(t *testing.T) {
	p := newCluster(t, 2, false)
	for _, value := range []string{"1", "2", "3", "4"} {
		p.produce("K", value)
	}
	var replicas []compare.Replica
	for lost := range 3 {
		l := p.logs[0].Clone()
		l.Segments = slices.Delete(slices.Clone(l.Segments), 1, 1+lost)
		replicas = append(replicas, replica("r", l))
	}
	options := compare.Options{Uncompacted: true}
	rebuild := compare.Step{Action: compare.Rebuild, Replica: 1}
	require.Contains(t, compare.All(replicas[1:], options).Pairs[0].Advice(), rebuild)
	require.NotContains(t, compare.All(replicas, options).Pairs[2].Advice(), rebuild)
}

func TestRetentionIsNotALostFirstSegment(t *testing.T) {
	p := newCluster(t, 2, false)
	p.produce("K", "1")
	p.produce("K", "2")
	p.replicate(1)
	p.logs[1].Segments = p.logs[1].Segments[1:]
	r := p.compare(compare.Options{Uncompacted: true})
	require.EqualValues(t, 1, r.Sides[1].LostBelow)
	require.Equal(t, compare.RecordMissing, r.Found[0].Kind)
	p.logs[1].Epochs.TruncateFromStart(1)
	require.True(t, p.compare(compare.Options{Uncompacted: true}).Agree())
}
