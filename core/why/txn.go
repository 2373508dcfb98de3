package why

// Reasons of transactions: what the client's TransactionManager refuses, waits for and gives up,
// and what the transaction coordinator answers.
const (
	// TxnDone is a transactional call that has done what it was for.
	TxnDone Why = txnBase + iota
	// TxnNothingToEnd ends a transaction without a request: nothing was ever added to it.
	TxnNothingToEnd
	// TxnWrongState refuses a call that the state does not allow (IllegalStateException).
	TxnWrongState
	// TxnInError refuses a call because an earlier one has failed.
	TxnInError
	// TxnCallTimeout gives the caller up after max.block.ms; what he asked for goes on.
	TxnCallTimeout
	// TxnCallPending refuses a call: one before it timed out and must be repeated first.
	TxnCallPending
	// TxnAbortableError is an error after which the transaction can only be aborted.
	TxnAbortableError
	// TxnFatalError is an error after which the producer can only be closed.
	TxnFatalError
	// TxnDropped drops a batch that was never sent, because its transaction is aborted.
	TxnDropped
	// HoldTxnPartition keeps a batch until its partition is in the transaction.
	HoldTxnPartition
	// ReadyTxnEnd sends a batch early because its transaction is ending.
	ReadyTxnEnd
	// TxnSequencesClose renumbers the batches behind one that was refused for good.
	TxnSequencesClose
	// TxnEpochGiven is the identity that EndTxn answers with (KIP-890 part 2).
	TxnEpochGiven
	// TxnRetry repeats a transactional request after an error.
	TxnRetry
	// TxnCoordinatorFound names the coordinator.
	TxnCoordinatorFound
	// TxnPending answers CONCURRENT_TRANSACTIONS: a change of state is being written.
	TxnPending
	// TxnCompleting answers CONCURRENT_TRANSACTIONS: markers are still being written.
	TxnCompleting
	// TxnFenced refuses an epoch that is not the current one.
	TxnFenced
	// TxnForeignPID refuses a producer id that is not the transactional id's.
	TxnForeignPID
	// TxnStateForbids refuses what the state of the transaction does not allow.
	TxnStateForbids
	// TxnNotAdded refuses a partition that is not in the transaction.
	TxnNotAdded
	// TxnNotCoordinator answers that another broker coordinates.
	TxnNotCoordinator
	// TxnLoading answers that the coordinator is still reading its log.
	TxnLoading
	// TxnTimeoutTooLong refuses a transaction.timeout.ms over transaction.max.timeout.ms.
	TxnTimeoutTooLong
	// TxnTimedOut aborts a transaction that is older than its timeout.
	TxnTimedOut
	// TxnFencing aborts the transaction of an instance that a new one replaces.
	TxnFencing
	// TxnExpired forgets a transactional id after transactional.id.expiration.ms.
	TxnExpired
	// TxnAlreadyDone answers a repeated call with what the first one did.
	TxnAlreadyDone
	// TxnAppendFailed takes a change of state back: its record was not written.
	TxnAppendFailed
	// TxnResumed sends the markers of a transaction that the log left in a Prepare state.
	TxnResumed
	// TxnInvalid refuses a request that contradicts itself.
	TxnInvalid
	// TxnNoProducerIDs answers that the broker has no producer id left to give.
	TxnNoProducerIDs
	// OffsetsUnstable refuses a group's position: an open transaction commits another one.
	OffsetsUnstable
	// TxnDroppedInError drops a batch that was never sent, because an error has left its
	// transaction nothing but an abort.
	TxnDroppedInError
)

var txnKeys = [...]string{
	"txn-done",
	"txn-nothing-to-end",
	"txn-wrong-state",
	"txn-in-error",
	"txn-call-timeout",
	"txn-call-pending",
	"txn-abortable-error",
	"txn-fatal-error",
	"txn-dropped",
	"hold-txn-partition",
	"ready-txn-end",
	"txn-sequences-close",
	"txn-epoch-given",
	"txn-retry",
	"txn-coordinator-found",
	"txn-pending",
	"txn-completing",
	"txn-fenced",
	"txn-foreign-pid",
	"txn-state-forbids",
	"txn-not-added",
	"txn-not-coordinator",
	"txn-loading",
	"txn-timeout-too-long",
	"txn-timed-out",
	"txn-fencing",
	"txn-expired",
	"txn-already-done",
	"txn-append-failed",
	"txn-resumed",
	"txn-invalid",
	"txn-no-producer-ids",
	"offsets-unstable",
	"txn-dropped-in-error",
}
