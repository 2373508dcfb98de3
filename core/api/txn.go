package api

import "highwater/core/errcode"

// The requests of transactions. They are counted apart from the others.
const (
	FindCoordinator RequestKind = iota + 32
	AddPartitionsToTxn
	AddOffsetsToTxn
	TxnOffsetCommit
	EndTxn
	WriteTxnMarkers
)

// CoordinatorType is what a coordinator coordinates (FindCoordinatorRequest.CoordinatorType).
type CoordinatorType uint8

// The coordinators: of a consumer group, and of a transactional id.
const (
	GroupCoordinator CoordinatorType = iota
	TransactionCoordinator
)

// FindCoordinatorRequest asks any broker who coordinates a key.
type FindCoordinatorRequest struct {
	Key     string
	KeyType CoordinatorType
}

// FindCoordinatorResponse names the coordinator. TransactionVersion is the finalized level of
// the feature transaction.version, which a client really learns from ApiVersions on the same
// connection.
type FindCoordinatorResponse struct {
	ErrorCode          errcode.Code
	NodeID             int32
	TransactionVersion int16
}

// InitProducerIDRequest is the body of InitProducerId with a transactional id; ProducerID and
// ProducerEpoch are set when a producer that has them wants its epoch raised (KIP-360). The
// answer is in Code and ProducerID of the response.
type InitProducerIDRequest struct {
	TransactionalID      string
	TransactionTimeoutMS int32
	ProducerID           int64
	ProducerEpoch        int16
}

// ProduceTxn is what a Produce request says of the transaction its batches belong to. Version is
// 12 or more when the broker is to add the partitions itself (KIP-890 part 2).
type ProduceTxn struct {
	TransactionalID string
	Version         int16
}

// AddPartitionsToTxnRequest adds partitions to a transaction, or with VerifyOnly asks whether they
// are in it. A client sends versions up to 3; brokers send 4 and more.
type AddPartitionsToTxnRequest struct {
	TransactionalID string
	ProducerID      int64
	ProducerEpoch   int16
	Partitions      []TP
	VerifyOnly      bool
	// TransactionVersion is 2 when a broker adds for a client of transaction version 2.
	TransactionVersion int16
}

// AddPartitionsToTxnResponse has an error for each partition; ErrorCode is for the whole request.
type AddPartitionsToTxnResponse struct {
	TransactionalID string
	ErrorCode       errcode.Code
	Results         []PartitionError
}

// PartitionError is the answer about one partition.
type PartitionError struct {
	TP
	ErrorCode errcode.Code
}

// AddOffsetsToTxnRequest adds the partition of __consumer_offsets that holds a group.
type AddOffsetsToTxnRequest struct {
	TransactionalID string
	ProducerID      int64
	ProducerEpoch   int16
	GroupID         string
}

// AddOffsetsToTxnResponse is the answer.
type AddOffsetsToTxnResponse struct{ ErrorCode errcode.Code }

// TxnOffset is the offset that a group commits for a partition, with the leader epoch of the record
// before it, -1 if that is not known.
type TxnOffset struct {
	TP
	CommittedOffset      int64
	CommittedLeaderEpoch int32
}

// TxnOffsetCommitRequest writes offsets of a group as part of a transaction. Version is 5 or more
// when the group coordinator is to add its partition itself (KIP-890 part 2).
type TxnOffsetCommitRequest struct {
	TransactionalID string
	GroupID         string
	ProducerID      int64
	ProducerEpoch   int16
	GenerationID    int32 // -1 when the application gave no metadata of its group (KIP-447)
	MemberID        MemberID
	InstanceID      string
	Offsets         []TxnOffset
	Version         int16
}

// TxnOffsetCommitResponse has an error for each partition.
type TxnOffsetCommitResponse struct{ Results []PartitionError }

// EndTxnRequest ends a transaction. Version is 5 or more with transaction version 2.
type EndTxnRequest struct {
	TransactionalID string
	ProducerID      int64
	ProducerEpoch   int16
	Committed       bool
	Version         int16
}

// EndTxnResponse is the answer. From version 5 on it holds the identity to go on with; before,
// and on errors, NoProducerID and NoProducerEpoch.
type EndTxnResponse struct {
	ErrorCode     errcode.Code
	ProducerID    int64
	ProducerEpoch int16
}

// WriteTxnMarkersRequest is what a transaction coordinator sends to a leader of partitions.
type WriteTxnMarkersRequest struct{ Markers []TxnMarker }

// TxnMarker is the marker of one transaction, for partitions that one broker leads.
// TransactionVersion lets the leader check epochs of version 2 strictly (KIP-1228).
type TxnMarker struct {
	ProducerID         int64
	ProducerEpoch      int16
	TransactionResult  bool // true commits
	Partitions         []TP
	CoordinatorEpoch   int32
	TransactionVersion int16
}

// WriteTxnMarkersResponse has an answer for each marker of the request, in its order.
type WriteTxnMarkersResponse struct{ Markers []TxnMarkerResult }

// TxnMarkerResult is the answer about one marker: an error for each partition.
type TxnMarkerResult struct {
	ProducerID int64
	Results    []PartitionError
}

func (*FindCoordinatorRequest) isBody()     {}
func (*FindCoordinatorResponse) isBody()    {}
func (*InitProducerIDRequest) isBody()      {}
func (*ProduceTxn) isBody()                 {}
func (*AddPartitionsToTxnRequest) isBody()  {}
func (*AddPartitionsToTxnResponse) isBody() {}
func (*AddOffsetsToTxnRequest) isBody()     {}
func (*AddOffsetsToTxnResponse) isBody()    {}
func (*TxnOffsetCommitRequest) isBody()     {}
func (*TxnOffsetCommitResponse) isBody()    {}
func (*EndTxnRequest) isBody()              {}
func (*EndTxnResponse) isBody()             {}
func (*WriteTxnMarkersRequest) isBody()     {}
func (*WriteTxnMarkersResponse) isBody()    {}
