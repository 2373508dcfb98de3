package producer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// TxnState is the state of the TransactionManager. Prepared states of KIP-939 are left out.
type TxnState uint8

// The states.
const (
	Uninitialized TxnState = iota
	Initializing
	Ready
	InTransaction
	CommittingTransaction
	AbortingTransaction
	AbortableError
	FatalError
)

var txnStateNames = [...]string{"UNINITIALIZED", "INITIALIZING", "READY", "IN_TRANSACTION",
	"COMMITTING_TRANSACTION", "ABORTING_TRANSACTION", "ABORTABLE_ERROR", "FATAL_ERROR"}

// String is Kafka's name of the state.
func (s TxnState) String() string { return txnStateNames[s] }

// MayBecome is TransactionManager.State.isTransitionValid.
func (s TxnState) MayBecome(to TxnState) bool {
	switch to {
	case Uninitialized:
		return s == Ready || s == AbortableError
	case Initializing:
		return s == Uninitialized || s.completing()
	case Ready:
		return s == Initializing || s.completing()
	case InTransaction:
		return s == Ready
	case CommittingTransaction:
		return s == InTransaction
	case AbortingTransaction:
		return s == InTransaction || s == AbortableError
	case AbortableError:
		return s == InTransaction || s == CommittingTransaction || s == AbortableError ||
			s == Initializing
	}
	return true // everything may become fatal
}

func (s TxnState) completing() bool {
	return s == CommittingTransaction || s == AbortingTransaction
}

func (s TxnState) failed() bool { return s == AbortableError || s == FatalError }

// TxnOp is a transactional call of the application.
type TxnOp uint8

// The calls. NoTxnOp stands for none.
const (
	NoTxnOp TxnOp = iota
	InitTransactions
	BeginTransaction
	CommitTransaction
	AbortTransaction
	SendOffsetsToTransaction
)

var txnOpNames = [...]string{"", "initTransactions", "beginTransaction", "commitTransaction",
	"abortTransaction", "sendOffsetsToTransaction"}

// String is the name of the method.
func (o TxnOp) String() string { return txnOpNames[o] }

// TxnCallID names one transactional call of the application, counted from 1 in a client.
type TxnCallID int64

// ResultID names a TransactionalRequestResult: what a caller waits for. 0 is nobody's.
type ResultID int64

// Txn is the TransactionManager of a producer with a transactional.id.
type Txn struct {
	State     TxnState
	LastError errcode.Code // in the error states; else errcode.None

	// Version is the finalized feature transaction.version, as far as the client has heard; V2
	// whether the transaction that is open goes by version 2 (KIP-890 part 2).
	Version int16
	V2      bool
	// BumpDue is clientSideEpochBumpRequired: after the end of the transaction the epoch is raised
	// by InitProducerId. With version 2, EndTxn does that.
	BumpDue bool
	Started bool // something was added to the transaction: it must be ended by a request

	// Partitions that are to be added, are being added, and are in the transaction; ordered.
	New, Pending, Added []api.TP
	Offsets             []api.TxnOffset // pendingTxnOffsetCommits, ordered by partition

	Coordinator      int32 // NoNode when it must be looked up
	GroupCoordinator int32
	// Lost and GroupLost tell that the connection to a coordinator has gone since it was found.
	Lost, GroupLost bool

	Queue   []TxnRequest // a binary heap by priority; the first goes next
	Current TxnRequest   // taken off the queue: waits for its node or its back-off; or is out
	// Waiting tells that Current is not out yet, InFlight is its request when it is.
	Waiting    bool
	InFlight   api.RequestID
	SleepUntil api.Time // back-off of Current, during which the Sender thread sleeps; 0 before

	Call       TxnCall    // the call that blocks the application; Op NoTxnOp when none does
	Transition Transition // PendingStateTransition
	NextCall   TxnCallID
	NextResult ResultID

	reached  bool // a transaction coordinator has been ready for a request
	poisoned bool // the last error is an invalid transition: an IllegalStateException
}

// TxnCall is a transactional call that has not returned.
type TxnCall struct {
	ID        TxnCallID
	Op        TxnOp
	Result    ResultID
	StartedAt api.Time
}

// Transition is the last change of state that a call has begun: until its caller has seen the
// outcome, no other change may begin (KAFKA-14016). A call that timed out must be repeated.
type Transition struct {
	Op     TxnOp // NoTxnOp when there is none
	Result ResultID
	Done   bool
	Code   errcode.Code
	Why    why.Why
}

// TxnRequest is a TxnRequestHandler: a request of the TransactionManager that is not answered.
type TxnRequest struct {
	Kind      api.RequestKind
	Body      api.Body
	Result    ResultID
	Bump      bool  // InitProducerId that raises the epoch after a transaction
	Retry     bool  // it has been out before
	BackoffMS int64 // instead of retry.backoff.ms, when it is less; 0 when not set
	// Then is the body of the TxnOffsetCommit that follows AddOffsetsToTxn.
	Then api.Body
}

// priority is TransactionManager.Priority.
func (r *TxnRequest) priority() int {
	switch {
	case r.Kind == api.FindCoordinator:
		return 0
	case r.Kind == api.InitProducerID && !r.Bump:
		return 1
	case r.Kind == api.EndTxn:
		return 3
	case r.Bump:
		return 4
	}
	return 2
}

// needs is coordinatorType: whose coordinator the request goes to; false for anybody.
func (r *TxnRequest) needs() (api.CoordinatorType, bool) {
	switch r.Kind {
	case api.FindCoordinator:
		return 0, false
	case api.TxnOffsetCommit:
		return api.GroupCoordinator, true
	}
	return api.TransactionCoordinator, true
}

// TxnOutcome is how a transactional call ended.
type TxnOutcome struct {
	Call TxnCallID
	Op   TxnOp
	Code errcode.Code // None when it succeeded
	Why  why.Why
}

// Ok tells whether the call succeeded.
func (o TxnOutcome) Ok() bool { return o.Code == errcode.None }

// Exception is the Java class that the application catches; empty when the call succeeded. Of a
// plain KafkaException that only wraps an earlier error, it is the cause.
func (o TxnOutcome) Exception() string {
	switch {
	case o.Ok():
		return ""
	case o.Why == why.TxnWrongState || o.Why == why.TxnCallPending:
		return "IllegalStateException"
	case o.Why == why.TxnCallTimeout:
		return "TimeoutException"
	case o.Code == errcode.UnknownServerError:
		return "KafkaException" // "Unexpected error in …", from the client itself
	case o.Code == errcode.IllegalGeneration || o.Code == errcode.UnknownMemberID:
		return "CommitFailedException"
	}
	return o.Code.Exception()
}

// transactional tells whether the producer has a transactional.id.
func (c *Client) transactional() bool { return c.Config.TransactionalID != "" }

// LearnTransactionVersion tells the finalized level of transaction.version, which any ApiVersions
// answer holds. It matters from the next initialisation or the end of the open transaction on.
func (c *Client) LearnTransactionVersion(version int16) { c.Txn.Version = version }

// takeVersion is TransactionManager.maybeUpdateTransactionV2Enabled. An upgrade between two
// transactions raises the epoch, so that nothing of version 1 can be mistaken.
func (c *Client) takeVersion(initial bool) {
	was := c.Txn.V2
	c.Txn.V2 = c.Txn.Version >= 2
	if !initial && !was && c.Txn.V2 {
		c.Txn.BumpDue = true
	}
}

// bumpsItself is needToTriggerEpochBumpFromClient; every coordinator since 2.5 can do it, which
// the client knows once it has reached one.
func (x *Txn) bumpsItself() bool { return !x.V2 && x.reached }

func (x *Txn) clone() Txn {
	y := *x
	y.New, y.Pending, y.Added = slices.Clone(x.New), slices.Clone(x.Pending), slices.Clone(x.Added)
	y.Offsets, y.Queue = slices.Clone(x.Offsets), slices.Clone(x.Queue)
	return y
}

// busy tells whether a request or a caller waits.
func (x *Txn) busy() bool {
	return len(x.Queue) > 0 || x.Waiting || x.InFlight != 0 || x.Call.Op != NoTxnOp
}

// InTxnCall tells whether a transactional call of the application waits.
func (c *Client) InTxnCall() bool { return c.Txn.Call.Op != NoTxnOp }

// contains tells whether an ordered set of partitions holds one.
func contains(set []api.TP, tp api.TP) bool {
	_, ok := slices.BinarySearchFunc(set, tp, api.TP.Compare)
	return ok
}

// joined is the set with one partition more.
func joined(set []api.TP, tp api.TP) []api.TP {
	i, ok := slices.BinarySearchFunc(set, tp, api.TP.Compare)
	if ok {
		return set
	}
	return slices.Insert(set, i, tp)
}
