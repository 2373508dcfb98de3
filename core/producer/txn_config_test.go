package producer

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/core/why"
)

// TestATransactionalIDImpliesIdempotence: what switches it off by default is an error then.
func TestATransactionalIDImpliesIdempotence(t *testing.T) {
	for _, s := range [][2]string{{"acks", "1"}, {"retries", "0"},
		{"enable.idempotence", "false"}} {
		config, err := DefaultConfig().With("transactional.id", "t")
		require.NoError(t, err)
		config, err = config.With(s[0], s[1])
		require.NoError(t, err)
		_, _, err = config.Validate()
		require.EqualError(t, err,
			"Cannot set a transactional.id without also enabling idempotence.", s[0])
	}
	_, err := DefaultConfig().With("transactional.id", "")
	require.ErrorContains(t, err, "String must be non-empty")
	value, _ := DefaultConfig().Get("transaction.timeout.ms")
	assert.Equal(t, "60000", value)
}

// TestExceptions: errors under the names of Java's classes.
func TestExceptions(t *testing.T) {
	for code, want := range map[errcode.Code]string{
		errcode.None:                               "",
		errcode.ProducerFenced:                     "ProducerFencedException",
		errcode.InvalidTransactionTimeout:          "InvalidTxnTimeoutException",
		errcode.TransactionalIDAuthorizationFailed: "TransactionalIdAuthorizationException",
		errcode.ClusterAuthorizationFailed:         "ClusterAuthorizationException",
		errcode.TopicAuthorizationFailed:           "TopicAuthorizationException",
		errcode.GroupAuthorizationFailed:           "GroupAuthorizationException",
		errcode.OutOfOrderSequenceNumber:           "OutOfOrderSequenceException",
		errcode.UnknownMemberID:                    "CommitFailedException",
		errcode.FencedInstanceID:                   "FencedInstanceIdException",
		errcode.RequestTimedOut:                    "TimeoutException",
		errcode.UnknownServerError:                 "KafkaException",
	} {
		assert.Equal(t, want, TxnOutcome{Code: code}.Exception())
	}
	assert.Equal(t, "COMMITTING_TRANSACTION", CommittingTransaction.String())
}

// TestATimeoutThatIsTooLong ends initTransactions.
func TestATimeoutThatIsTooLong(t *testing.T) {
	r := newTxnRig(t, 2, "transaction.timeout.ms=2000000")
	r.do(InitTransactions)
	r.wait(100)
	r.say(errcode.InvalidTransactionTimeout)
	assert.Equal(t, "initTransactions InvalidTxnTimeoutException", r.said())
	assert.Equal(t, FatalError, r.c.Txn.State)
}

// TestRecordsThatCannotBeSent make the transaction one that can only be aborted.
func TestRecordsThatCannotBeSent(t *testing.T) {
	r := openRig(t, 2, "max.request.size=100")
	_, e := r.c.Send(r.now, p0, record.Record{Value: make([]byte, 200), Timestamp: -1})
	r.eat(e)
	assert.Equal(t, "MESSAGE_TOO_LARGE "+why.RecordOverRequestSize.Key(), r.sent())
	assert.Equal(t, AbortableError, r.c.Txn.State)
	r.do(AbortTransaction)
	assert.Equal(t, "abortTransaction ok", r.said())
}

// TestACoordinatorOfAGroupMoves: its own FindCoordinator, then the offsets again.
func TestACoordinatorOfAGroupMoves(t *testing.T) {
	r := openRig(t, 2)
	r.do(SendOffsetsToTransaction)
	r.wait(100)
	r.say(errcode.NotCoordinator)
	r.wait(100)
	require.Equal(t, "TxnOffsetCommit v5 g", r.out())
	r.say(errcode.InvalidProducerEpoch)
	assert.Equal(t, "sendOffsetsToTransaction ProducerFencedException", r.said())
	assert.Equal(t, FatalError, r.c.Txn.State)

	r = openRig(t, 1)
	r.write(0)
	r.back(api.Response{Body: &api.AddPartitionsToTxnResponse{Results: []api.PartitionError{
		{TP: p0, ErrorCode: errcode.TopicAuthorizationFailed}}}})
	assert.Equal(t, errcode.TopicAuthorizationFailed, r.c.Txn.LastError)
	assert.Equal(t, "TOPIC_AUTHORIZATION_FAILED "+why.TxnDroppedInError.Key(), r.sent())
}
