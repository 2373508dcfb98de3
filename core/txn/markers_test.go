package txn

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// answered gives one code for all partitions of a request.
func (d *desk) answered(m Markers, code errcode.Code) {
	r := allWritten(m.Body)
	for i := range r.Markers {
		for j := range r.Markers[i].Results {
			r.Markers[i].Results[j].ErrorCode = code
		}
	}
	d.take(d.c.OnMarkers(d.now, m.ID, r))
}

// committing has decided on a commit of partitions 0 and 1, whose markers are out.
func committing(t *testing.T) *desk {
	d, who := open(t, 2)
	d.add(who, 2, 1)
	d.holdMarkers = true
	require.Equal(t, errcode.None, d.end(who, 2, true).Code)
	return d
}

// TestMarkersGoToLeaders: one request a broker, and the transaction is over with the last answer.
func TestMarkersGoToLeaders(t *testing.T) {
	d, who := open(t, 2)
	d.add(who, 2, 1)
	d.take(d.c.LearnLeaders(d.now, []api.Leader{{TP: api.TP{}, Node: 1},
		{TP: api.TP{Partition: 1}, Node: 3}}))
	d.holdMarkers = true
	d.end(who, 2, true)
	require.Len(t, d.markers, 2)
	first := d.markers[0].Body.Markers[0]
	assert.Equal(t, api.TxnMarker{ProducerID: 7000, ProducerEpoch: 1, TransactionResult: true,
		Partitions: []api.TP{{}}, TransactionVersion: 2}, first)
	d.answered(d.markers[0], errcode.None)
	assert.Equal(t, "PrepareCommit pid=7000 pe=1 last=0", d.state())
	d.answered(d.markers[1], errcode.None)
	assert.Equal(t, "CompleteCommit pid=7000 pe=1 last=0", d.state())
}

// TestWhatLeadersAnswer: which errors come again, which give up, which count as done.
func TestWhatLeadersAnswer(t *testing.T) {
	for _, code := range []errcode.Code{errcode.NotLeaderOrFollower, errcode.KafkaStorageError,
		errcode.NotEnoughReplicas, errcode.RequestTimedOut, errcode.UnknownTopicOrPartition} {
		d := committing(t)
		d.answered(d.markers[0], code)
		require.Len(t, d.markers, 1, code)
		at := d.c.Wake(d.now)
		assert.Equal(t, d.now+retryMarkersMS*millisecond, at)
		d.take(d.c.RunOnce(at))
		require.Len(t, d.markers, 2, "%s comes again", code)
		d.answered(d.markers[1], errcode.None)
		assert.Equal(t, CompleteCommit, d.c.Txn("t").State)
	}
	for _, code := range []errcode.Code{errcode.InvalidProducerEpoch,
		errcode.TransactionCoordinatorFenced} {
		d := committing(t)
		d.answered(d.markers[0], code)
		assert.Empty(t, d.c.Ends, "%s: another coordinator has taken over", code)
		assert.Equal(t, PrepareCommit, d.c.Txn("t").State)
	}
	d := committing(t)
	d.answered(d.markers[0], errcode.UnsupportedForMessageFormat)
	assert.Equal(t, CompleteCommit, d.c.Txn("t").State)
	d = committing(t)
	d.take(d.c.OnMarkers(d.now, d.markers[0].ID, nil))
	require.Len(t, d.markers, 1, "the connection was lost: a moment later")
	d.take(d.c.RunOnce(d.c.Wake(d.now)))
	assert.Len(t, d.markers, 2)
}

// TestPartitionsWithoutLeader wait; those that do not exist any more count as done.
func TestPartitionsWithoutLeader(t *testing.T) {
	d, who := open(t, 2)
	d.take(d.c.LearnLeaders(d.now, []api.Leader{{TP: api.TP{}, Node: api.NoNode}}))
	d.end(who, 2, false)
	assert.Equal(t, PrepareAbort, d.c.Txn("t").State)
	d.take(d.c.LearnLeaders(d.now, nil))
	assert.Equal(t, CompleteAbort, d.c.Txn("t").State, "the topic is gone")
}

// TestTheNextCoordinatorFinishes: what the log left decided is carried out, with its own epoch.
func TestTheNextCoordinatorFinishes(t *testing.T) {
	d := committing(t)
	old := d.markers[0]
	d.c.Resign(0)
	d.answered(old, errcode.None)
	assert.Nil(t, d.c.Shard(0), "an answer to the old one moves nothing")
	d.epoch = 3
	d.c.Elect(0, 3)
	d.take(d.c.Load(d.now, 0, append([]Logged{{Key: []byte{0, 9}}}, d.log...)))
	resumed := false
	for _, n := range d.notes {
		resumed = resumed || n.Why == why.TxnResumed
	}
	assert.True(t, resumed)
	require.Len(t, d.markers, 2)
	m := d.markers[1].Body.Markers[0]
	assert.Equal(t, int32(3), m.CoordinatorEpoch)
	assert.Equal(t, int16(1), m.ProducerEpoch)
	assert.True(t, m.TransactionResult)
	d.answered(d.markers[1], errcode.None)
	assert.Equal(t, "CompleteCommit pid=7000 pe=1 last=-1", d.state(),
		"the epoch before is not in the log")
}
