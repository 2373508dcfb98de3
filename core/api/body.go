package api

import (
	"highwater/core/errcode"
	"highwater/core/key"
	"highwater/core/record"
	"highwater/core/why"
)

// Body is the part of a request or response that depends on its kind: a pointer to a struct that
// never changes once it is sent.
type Body interface {
	isBody()
	Mix(k *key.Key)
}

// FetchRequest is the fetch of a follower or of a consumer. A consumer's ListOffsets request has
// the same form, with a timestamp in place of each offset.
type FetchRequest struct {
	Replica   NodeID
	Epoch     int64 // broker epoch of the replica (KIP-903)
	MaxWaitMS int64
	// Steady says that the answer before had nothing new. It is not on the wire: if this one has
	// nothing either, both sides let it stand for all that would follow in vain.
	Steady bool
	// ReadCommitted is a consumer's isolation level.
	ReadCommitted bool
	Parts         []FetchPart
}

// FetchPart asks for one partition.
type FetchPart struct {
	TP
	LeaderEpoch int32 // the leader epoch that the follower knows
	Offset      int64 // its log end offset
	LastEpoch   int32 // the epoch of its last record, -1 if it has none or says none (KIP-595)
	LogStart    int64 // its log start offset
	MaxBytes    int64 // how much it wants at most; a larger batch comes by itself
	// MCCO and MXFO are how far its log is clean. Kafka has no such fields: see
	// coordinate.Proposed.
	MCCO, MXFO int64
}

// FetchResponse is a leader's answer, in the order of the request.
type FetchResponse struct{ Parts []FetchedPart }

// FetchedPart answers for one partition.
type FetchedPart struct {
	TP
	Code     errcode.Code
	HW       int64
	LogStart int64
	// LastStable is the leader's last stable offset. No follower acts on it.
	LastStable int64
	// Diverges says that the follower's history parts from the leader's: the leader's largest
	// epoch not above the one asked for is Epoch, and it ended at EndOffset. There is no data then.
	Diverges  bool
	Epoch     int32
	EndOffset int64
	Batches   []record.Batch
	Size      int
	// Aborted are the transactions that a read_committed consumer has to leave out.
	Aborted []AbortedTxn
	// Leader and LeaderEpoch say who leads, if the one who was asked does not (KIP-951).
	Leader      NodeID
	LeaderEpoch int32
	// MTRO and MXRO are how far all logs are clean. Kafka has no such fields either.
	MTRO, MXRO int64
}

// ListOffsetsRequest asks a leader for an end of its log (OffsetsRequest with timestamp -1 or -2),
// or with Local for the first offset on the leader's own disk (-4).
type ListOffsetsRequest struct {
	TP
	LeaderEpoch     int32
	Earliest, Local bool
}

// ListOffsetsResponse is the offset that was asked for.
type ListOffsetsResponse struct {
	TP
	Code            errcode.Code
	Earliest, Local bool
	Offset          int64
}

// RegisterBrokerRequest is BrokerRegistrationRequest: Incarnation tells one life of a broker from
// another, PreviousEpoch is the broker epoch that a clean shutdown left behind, -1 if none did.
type RegisterBrokerRequest struct {
	Broker        NodeID
	Incarnation   int64
	PreviousEpoch int64
	Rack          string
}

// RegisterBrokerResponse gives the broker epoch.
type RegisterBrokerResponse struct {
	Code  errcode.Code
	Epoch int64
}

// HeartbeatRequest is BrokerHeartbeatRequest.
type HeartbeatRequest struct {
	Broker         NodeID
	Epoch          int64
	MetadataOffset int64 // how far the broker has read __cluster_metadata
	WantFence      bool
	WantShutDown   bool
}

// HeartbeatResponse says how the controller sees the broker now.
type HeartbeatResponse struct {
	Code           errcode.Code
	Fenced         bool
	ShouldShutDown bool
	// Steady says that the controller learnt nothing new: it is not on the wire, and lets the
	// simulation leave out the heartbeats that follow.
	Steady bool
}

// MetadataLogRequest asks for the records of __cluster_metadata from an offset on.
type MetadataLogRequest struct {
	Broker NodeID
	Offset int64
}

// AlterPartitionRequest proposes an ISR (KIP-497). Epochs are the broker epochs of its members as
// the leader knows them, -1 where it does not (KIP-903).
type AlterPartitionRequest struct {
	TP
	Broker         NodeID
	BrokerEpoch    int64
	LeaderEpoch    int32
	PartitionEpoch int32
	ISR            []NodeID
	Epochs         []int64
	Recovered      bool // LeaderRecoveryState.RECOVERED
	// Reason is why the leader asks, for who watches: it is not on the wire.
	Reason why.Why
}

// AlterPartitionResponse is the state of the partition after the change, or why there is none.
type AlterPartitionResponse struct {
	TP
	Code           errcode.Code
	Leader         NodeID
	LeaderEpoch    int32
	PartitionEpoch int32
	ISR            []NodeID
}

// AllocateProducerIDsRequest asks for the next block of producer ids.
type AllocateProducerIDsRequest struct {
	Broker NodeID
	Epoch  int64
}

// AllocateProducerIDsResponse is a block of producer ids that nobody else has.
type AllocateProducerIDsResponse struct {
	First int64
	Count int32
}

func (*FetchRequest) isBody()           {}
func (*FetchResponse) isBody()          {}
func (*ListOffsetsRequest) isBody()     {}
func (*ListOffsetsResponse) isBody()    {}
func (*RegisterBrokerRequest) isBody()  {}
func (*RegisterBrokerResponse) isBody() {}
func (*HeartbeatRequest) isBody()       {}
func (*HeartbeatResponse) isBody()      {}
func (*MetadataLogRequest) isBody()     {}
func (*AlterPartitionRequest) isBody()  {}
func (*AlterPartitionResponse) isBody() {}

func (*AllocateProducerIDsRequest) isBody()  {}
func (*AllocateProducerIDsResponse) isBody() {}

// IsBody marks a body that another package defines, such as an image of the metadata.
type IsBody struct{}

func (IsBody) isBody() {}
