package txn

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

func (d *desk) init(id string) Answer {
	return d.ask(&api.InitProducerIDRequest{TransactionalID: id, TransactionTimeoutMS: 60000,
		ProducerID: api.NoProducerID, ProducerEpoch: api.NoProducerEpoch})
}

func (d *desk) add(who api.PIDEpoch, version int16, parts ...int32) Answer {
	r := &api.AddPartitionsToTxnRequest{TransactionalID: "t", ProducerID: who.PID,
		ProducerEpoch: who.Epoch, TransactionVersion: version}
	for _, p := range parts {
		r.Partitions = append(r.Partitions, api.TP{Partition: p})
	}
	return d.ask(r)
}

func (d *desk) end(who api.PIDEpoch, version int16, commit bool) Answer {
	return d.ask(&api.EndTxnRequest{TransactionalID: "t", ProducerID: who.PID,
		ProducerEpoch: who.Epoch, Committed: commit, Version: 3 + version})
}

// state is what the coordinator holds for t, in short.
func (d *desk) state() string {
	m := d.c.Txn("t")
	if m == nil {
		return "unknown"
	}
	s := fmt.Sprintf("%s pid=%d pe=%d last=%d", m.State, m.ProducerID, m.Epoch, m.LastEpoch)
	if m.Pending != NoState {
		s += " pending=" + m.Pending.String()
	}
	return s
}

// open has a transaction of t with partition 0, by a producer with id 7000 and epoch 0.
func open(t *testing.T, version int16) (*desk, api.PIDEpoch) {
	d := newDesk(t, "p")
	who := d.init("t").ProducerID
	require.Equal(t, api.PIDEpoch{PID: 7000}, who)
	require.Equal(t, errcode.None, d.add(who, version, 0).Code)
	return d, who
}

func TestPartitionsAreHashedAsJavaDoes(t *testing.T) {
	for id, want := range map[string]int32{"": 0, "t": 16, "hello": 22,
		"polygenelubricants": 0, "\U0001F600": 1772899 % 50} {
		assert.Equal(t, want, PartitionFor(id, 50), id)
	}
}

// atState brings t into a state at which an epoch E can be asked with, and gives E.
func atState(t *testing.T, state State, version int16) (*desk, api.PIDEpoch) {
	if state == Empty {
		d := newDesk(t, "p")
		return d, d.init("t").ProducerID
	}
	d, who := open(t, version)
	d.holdMarkers = state.Preparing()
	if state != Ongoing {
		commit := state == PrepareCommit || state == CompleteCommit
		require.Equal(t, errcode.None, d.end(who, version, commit).Code)
	}
	m := d.c.Txn("t")
	require.Equal(t, state, m.State)
	return d, api.PIDEpoch{PID: m.ProducerID, Epoch: m.Epoch}
}

// TestEndTxnOfVersion1: what a state answers to a commit and to an abort.
func TestEndTxnOfVersion1(t *testing.T) {
	const busy, wrong = errcode.ConcurrentTransactions, errcode.InvalidTxnState
	for state, want := range map[State][2]errcode.Code{
		Ongoing:        {errcode.None, errcode.None},
		PrepareCommit:  {busy, wrong},
		PrepareAbort:   {wrong, busy},
		CompleteCommit: {errcode.None, wrong},
		CompleteAbort:  {wrong, errcode.None},
		Empty:          {wrong, wrong},
	} {
		for i, commit := range []bool{true, false} {
			d, who := atState(t, state, 0)
			assert.Equal(t, want[i], d.end(who, 0, commit).Code, "%s commit=%t", state, commit)
			d, who = atState(t, state, 0)
			who.Epoch--
			assert.Equal(t, errcode.ProducerFenced, d.end(who, 0, commit).Code)
			who.PID++
			r := d.end(who, 0, commit)
			assert.Equal(t, errcode.InvalidProducerIDMapping, r.Code)
			assert.Equal(t, why.TxnForeignPID, r.Why)
		}
	}
}

// TestEndTxnOfVersion2: an equal epoch is the next end, one lower a repeated one.
func TestEndTxnOfVersion2(t *testing.T) {
	const busy, wrong = errcode.ConcurrentTransactions, errcode.InvalidTxnState
	const fenced, ok = errcode.ProducerFenced, errcode.None
	for state, want := range map[State][4]errcode.Code{
		// abort again, abort, commit again, commit
		Empty:          {fenced, ok, fenced, wrong},
		Ongoing:        {fenced, ok, fenced, ok},
		PrepareCommit:  {wrong, fenced, busy, fenced},
		PrepareAbort:   {busy, fenced, wrong, fenced},
		CompleteAbort:  {ok, ok, wrong, wrong},
		CompleteCommit: {wrong, ok, ok, wrong},
	} {
		for i := range 4 {
			d, who := atState(t, state, 2)
			epoch := who.Epoch
			again, commit := i%2 == 0, i >= 2
			if again {
				who.Epoch--
			}
			a := d.end(who, 2, commit)
			assert.Equal(t, want[i], a.Code, "%s again=%t commit=%t", state, again, commit)
			if a.Code == ok {
				raised := epoch
				if !again {
					raised++
				}
				assert.Equal(t, raised, a.Body.(*api.EndTxnResponse).ProducerEpoch)
			}
		}
	}
}

// TestEpochsRunOut: 32766 is the last one that a producer is given (spec: S30).
func TestEpochsRunOut(t *testing.T) {
	d := newDesk(t, "p")
	d.init("t")
	d.c.Txn("t").Epoch = math.MaxInt16 - 1
	who := api.PIDEpoch{PID: 7000, Epoch: math.MaxInt16 - 1}
	require.Equal(t, errcode.None, d.add(who, 2, 0).Code)
	d.holdMarkers = true
	a := d.end(who, 2, true).Body.(*api.EndTxnResponse)
	assert.Equal(t, int64(7001), a.ProducerID, "the client goes on with another producer id")
	assert.Equal(t, int16(0), a.ProducerEpoch)
	assert.Equal(t, "PrepareCommit pid=7000 pe=32767 last=32766", d.state())
	assert.Equal(t, int16(math.MaxInt16), d.markers[0].Body.Markers[0].ProducerEpoch)
	d.take(d.c.OnMarkers(d.now, d.markers[0].ID, allWritten(d.markers[0].Body)))
	assert.Equal(t, "CompleteCommit pid=7001 pe=0 last=32766", d.state())
	again := d.end(who, 2, true)
	assert.Equal(t, why.TxnAlreadyDone, again.Why)
	assert.Equal(t, int64(7001), again.Body.(*api.EndTxnResponse).ProducerID)

	d = newDesk(t, "p")
	d.init("t")
	d.c.Txn("t").Epoch = math.MaxInt16 - 1
	assert.Equal(t, api.PIDEpoch{PID: 7001}, d.init("t").ProducerID, "a new instance as well")
}

// TestANewInstance is B3 in small: the old one's transaction is aborted with epoch e+1, the new one
// gets e+2.
func TestANewInstance(t *testing.T) {
	for version, last := range map[int16]int16{0: -1, 2: 0} {
		d, old := open(t, version)
		d.holdMarkers = true
		a := d.init("t")
		assert.Equal(t, errcode.ConcurrentTransactions, a.Code)
		assert.Equal(t, why.TxnCompleting, a.Why)
		assert.Equal(t, why.TxnFencing, d.notes[len(d.notes)-2].Why)
		assert.Equal(t, fmt.Sprintf("PrepareAbort pid=7000 pe=1 last=%d", last), d.state())
		assert.Equal(t, why.TxnCompleting, d.init("t").Why)
		d.holdMarkers = false
		d.take(d.c.OnMarkers(d.now, d.markers[0].ID, allWritten(d.markers[0].Body)))
		assert.Equal(t, api.PIDEpoch{PID: 7000, Epoch: 2}, d.init("t").ProducerID)
		a = d.add(old, version, 1)
		assert.Equal(t, errcode.ProducerFenced, a.Code)
		assert.Equal(t, why.TxnFenced, a.Why)
	}
}

// TestARecoveringInstance names its identity (KIP-360): it is raised once, however often it asks.
func TestARecoveringInstance(t *testing.T) {
	d := newDesk(t, "p")
	who := d.init("t").ProducerID
	bump := func(who api.PIDEpoch) Answer {
		return d.ask(&api.InitProducerIDRequest{TransactionalID: "t", TransactionTimeoutMS: 60000,
			ProducerID: who.PID, ProducerEpoch: who.Epoch})
	}
	assert.Equal(t, int16(1), bump(who).ProducerID.Epoch)
	assert.Equal(t, int16(1), bump(who).ProducerID.Epoch, "the answer had got lost")
	d.init("t")
	a := bump(api.PIDEpoch{PID: who.PID, Epoch: 1})
	assert.Equal(t, errcode.ProducerFenced, a.Code, "another instance has come meanwhile")
	assert.Equal(t, errcode.ProducerFenced, bump(api.PIDEpoch{PID: 1}).Code)
}

func TestRequestsThatAreRefused(t *testing.T) {
	d, who := open(t, 2)
	long := d.ask(&api.InitProducerIDRequest{TransactionalID: "t", TransactionTimeoutMS: 900_001,
		ProducerID: -1, ProducerEpoch: -1})
	assert.Equal(t, errcode.InvalidTransactionTimeout, long.Code)
	assert.Equal(t, why.TxnTimeoutTooLong, long.Why)
	assert.Equal(t, why.TxnInvalid, d.init("").Why)
	d.c.GivePIDs(0, 0)
	none := d.init("other")
	assert.Equal(t, errcode.CoordinatorLoadInProgress, none.Code)
	assert.Equal(t, why.TxnNoProducerIDs, none.Why)
	assert.True(t, d.c.Handle(d.now, 99, &api.InitProducerIDRequest{TransactionalID: "other",
		TransactionTimeoutMS: 1, ProducerID: -1}).WantPIDs)

	d.holdLog = true
	require.Equal(t, Answer{}, d.add(who, 2, 1), "it waits for the log")
	assert.Equal(t, why.TxnPending, d.add(who, 2, 1).Why)
	assert.Equal(t, why.TxnPending, d.end(who, 2, true).Why)
	d.c.Elect(0, 5)
	a := d.add(who, 2, 1)
	assert.Equal(t, errcode.CoordinatorLoadInProgress, a.Code)
	assert.Equal(t, why.TxnLoading, a.Why)
	d.c.Resign(0)
	a = d.add(who, 2, 1)
	assert.Equal(t, errcode.NotCoordinator, a.Code)
	assert.Equal(t, why.TxnNotCoordinator, a.Why)
	d.take(d.c.OnAppended(d.now, d.appends[0].ID, errcode.None))
	assert.Equal(t, errcode.NotCoordinator, d.answers[d.next-4].Code, "the held one too")
}

// TestWhatALeaderAsks: KIP-890 part 1, without a change of state.
func TestWhatALeaderAsks(t *testing.T) {
	d, who := open(t, 2)
	records := len(d.lines)
	verify := func(parts ...api.TP) Answer {
		return d.ask(&api.AddPartitionsToTxnRequest{TransactionalID: "t", ProducerID: who.PID,
			ProducerEpoch: who.Epoch, Partitions: parts, VerifyOnly: true})
	}
	a := verify(api.TP{}, api.TP{Partition: 1})
	assert.Equal(t, []api.PartitionError{{TP: api.TP{}}, {TP: api.TP{Partition: 1},
		ErrorCode: errcode.TransactionAbortable}}, a.Body.(*api.AddPartitionsToTxnResponse).Results)
	assert.Equal(t, why.TxnNotAdded, a.Why)
	assert.Equal(t, why.TxnAlreadyDone, d.add(who, 2, 0).Why)
	assert.Len(t, d.lines, records)
	d.holdMarkers = true
	d.end(who, 0, true)
	assert.Equal(t, errcode.ConcurrentTransactions, verify(api.TP{}).Code)
}

// TestOffsetsArePartOfATransaction: the partition of the group's offsets gets a marker too.
func TestOffsetsArePartOfATransaction(t *testing.T) {
	d := newDesk(t, "p")
	who := d.init("t").ProducerID
	d.c.LearnLeaders(d.now, []api.Leader{{TP: api.TP{Topic: 1, Partition: 22}, Node: 3}})
	a := d.ask(&api.AddOffsetsToTxnRequest{TransactionalID: "t", ProducerID: who.PID,
		ProducerEpoch: who.Epoch, GroupID: "hello"})
	assert.Equal(t, why.TxnDone, a.Why)
	d.holdMarkers = true
	d.end(who, 0, true)
	require.Len(t, d.markers, 1)
	assert.Equal(t, int32(3), d.markers[0].Node)
	assert.Equal(t, []api.TP{{Topic: 1, Partition: 22}}, d.markers[0].Body.Markers[0].Partitions)
}

// TestTransactionsTimeOut: measured from the first partition, looked for in a fixed rhythm.
func TestTransactionsTimeOut(t *testing.T) {
	for version, want := range map[int16]string{0: "CompleteAbort pid=7000 pe=1 last=-1",
		2: "CompleteAbort pid=7000 pe=1 last=0"} {
		d, who := open(t, version)
		due := api.FromMS(d.c.Txn("t").StartMS + 60000)
		d.take(d.c.RunOnce(due))
		assert.Equal(t, Ongoing, d.c.Txn("t").State, "not older than its timeout yet")
		at := d.c.Wake(d.now)
		assert.Greater(t, at, due)
		assert.LessOrEqual(t, at, due+1001*millisecond)
		d.now = at
		d.take(d.c.RunOnce(at))
		assert.Equal(t, want, d.state())
		reasons := map[why.Why]bool{}
		for _, n := range d.notes {
			reasons[n.Why] = true
		}
		assert.True(t, reasons[why.TxnTimedOut])
		abort := d.end(who, version, false)
		if version == 2 {
			assert.Equal(t, errcode.None, abort.Code, "the producer lives on")
		} else {
			assert.Equal(t, errcode.ProducerFenced, abort.Code)
		}
		commit := d.end(who, version, true)
		if version == 2 {
			assert.Equal(t, why.TxnStateForbids, commit.Why)
		}
	}
}

func TestUnusedIDsAreForgotten(t *testing.T) {
	d, who := open(t, 2)
	d.end(who, 2, true)
	d.now = d.c.Wake(d.now)
	week := api.Time(d.c.Config.IDExpirationMS) * millisecond
	assert.GreaterOrEqual(t, d.now, api.Start+week)
	d.take(d.c.RunOnce(d.now))
	assert.Equal(t, "unknown", d.state())
	assert.Equal(t, "tombstone t", d.lines[len(d.lines)-1])
	expired := false
	for _, n := range d.notes {
		expired = expired || n.Why == why.TxnExpired
	}
	assert.True(t, expired)
	assert.Equal(t, errcode.InvalidProducerIDMapping, d.add(who, 2, 0).Code)
}

// TestARecordThatIsNotWritten changes nothing; a fence keeps in mind that it has raised the epoch.
func TestARecordThatIsNotWritten(t *testing.T) {
	d, who := open(t, 0)
	d.holdLog = true
	d.add(who, 0, 1)
	d.take(d.c.OnAppended(d.now, d.appends[0].ID, errcode.NotEnoughReplicas))
	a := d.answers[d.next]
	assert.Equal(t, errcode.CoordinatorNotAvailable, a.Code)
	assert.Equal(t, why.TxnAppendFailed, a.Why)
	assert.Equal(t, "Ongoing pid=7000 pe=0 last=-1", d.state())

	d.init("t")
	d.take(d.c.OnAppended(d.now, d.appends[1].ID, errcode.NotLeaderOrFollower))
	assert.Equal(t, errcode.NotCoordinator, d.answers[d.next].Code)
	assert.Equal(t, "Ongoing pid=7000 pe=1 last=-1", d.state(),
		"raised, and nobody has heard of it")
	d.holdLog = false
	d.init("t")
	assert.Equal(t, "CompleteAbort pid=7000 pe=1 last=-1", d.state(), "not raised again")

	d, who = open(t, 2)
	d.holdMarkers = true
	d.end(who, 2, true)
	d.holdLog = true
	d.take(d.c.OnMarkers(d.now, d.markers[0].ID, allWritten(d.markers[0].Body)))
	d.take(d.c.OnAppended(d.now, d.appends[0].ID, errcode.RequestTimedOut))
	assert.Equal(t, "PrepareCommit pid=7000 pe=1 last=0 pending=CompleteCommit", d.state())
	d.holdLog = false
	d.take(d.c.RunOnce(d.c.Wake(d.now)))
	assert.Equal(t, "CompleteCommit pid=7000 pe=1 last=0", d.state(), "the end is tried again")
}

func TestVersion2LooksForAPendingTransitionBeforeTheEpoch(t *testing.T) {
	d, who := atState(t, Ongoing, 2)
	d.holdLog = true
	d.end(who, 2, true)
	who.Epoch--
	assert.Equal(t, errcode.ConcurrentTransactions, d.end(who, 2, true).Code)
}
