package api

import (
	"strconv"

	"highwater/core/errcode"
	"highwater/core/record"
)

// NoProducerID, NoProducerEpoch, NoSequence and NoOffset are what the protocol writes for "none".
const (
	NoProducerID    int64 = -1
	NoProducerEpoch int16 = -1
	NoSequence      int32 = -1
	NoOffset        int64 = -1
	NoNode          int32 = -1
	AnyPartition    int32 = -1
)

// TP names a partition: the index of its topic in the world, and its number.
type TP struct{ Topic, Partition int32 }

// Compare orders partitions by topic, then number.
func (p TP) Compare(q TP) int {
	if p.Topic != q.Topic {
		return int(p.Topic) - int(q.Topic)
	}
	return int(p.Partition) - int(q.Partition)
}

// PIDEpoch is the identity under which batches are numbered.
type PIDEpoch struct {
	PID   int64
	Epoch int16
}

// Valid tells whether a broker has handed out this identity.
func (p PIDEpoch) Valid() bool { return p.PID != NoProducerID }

// BatchID names a batch of a client, counted from 1; pieces of a split batch get new ones.
type BatchID int64

// RequestID is the correlation id of a request, counted from 1 in a client.
type RequestID int64

// Leader is the leader of a partition as the client believes.
type Leader struct {
	TP
	Node  int32 // NoNode when there is none
	Epoch int32
}

// RequestKind is the API of a request.
type RequestKind uint8

// What clients ask of brokers, then what brokers ask of each other and of the controller.
const (
	Produce RequestKind = iota
	InitProducerID
	FetchMetadata

	// Fetch is a follower asking its leader for records.
	Fetch
	// ListOffsets is a follower asking its leader where the log begins or ends.
	ListOffsets
	// RegisterBroker is a broker that has started and tells the controller of itself.
	RegisterBroker
	// BrokerHeartbeat keeps a broker's session, and asks to be unfenced or to shut down.
	BrokerHeartbeat
	// FetchMetadataLog is a broker asking the controller for what is new in __cluster_metadata.
	FetchMetadataLog
	// AlterPartition is a leader asking the controller for another ISR.
	AlterPartition
	// AllocateProducerIDs is a broker asking the controller for a block of producer ids.
	AllocateProducerIDs
	// OffsetForLeaderEpoch is a follower asking its leader where an epoch ended. It asks and is
	// answered as in a fetch, without records.
	OffsetForLeaderEpoch
)

var requestNames = map[RequestKind]string{Produce: "Produce", InitProducerID: "InitProducerId",
	FetchMetadata: "Metadata", Fetch: "Fetch", ListOffsets: "ListOffsets",
	OffsetForLeaderEpoch: "OffsetForLeaderEpoch",
	RegisterBroker:       "BrokerRegistration", BrokerHeartbeat: "BrokerHeartbeat",
	FetchMetadataLog: "FetchMetadataLog", AlterPartition: "AlterPartition",
	FindCoordinator: "FindCoordinator", AddPartitionsToTxn: "AddPartitionsToTxn",
	AddOffsetsToTxn: "AddOffsetsToTxn", TxnOffsetCommit: "TxnOffsetCommit", EndTxn: "EndTxn",
	WriteTxnMarkers: "WriteTxnMarkers", AllocateProducerIDs: "AllocateProducerIds",
	CollectCleanOffsets:      "CollectCleanOffsets",
	AnnounceRemovableOffsets: "AnnounceRemovableOffsets",
	ReadMirrorStates:         "ReadMirrorStates",
	WriteMirrorStates:        "WriteMirrorStates",
	DescribeClusterMirrors:   "DescribeClusterMirrors",
	OffsetFetch:              "OffsetFetch",
	DescribeConfigs:          "DescribeConfigs",
	IncrementalAlterConfigs:  "IncrementalAlterConfigs",
	BumpLeaderEpochs:         "BumpLeaderEpochs",
	JoinGroup:                "JoinGroup", SyncGroup: "SyncGroup", Heartbeat: "Heartbeat",
	LeaveGroup: "LeaveGroup", OffsetCommit: "OffsetCommit",
	ConsumerGroupHeartbeat: "ConsumerGroupHeartbeat"}

// String is Kafka's name of the API.
func (k RequestKind) String() string {
	if s, ok := requestNames[k]; ok {
		return s
	}
	return "request-" + strconv.Itoa(int(k))
}

// Request is what the client puts on a connection. A Produce request holds at most one batch of a
// partition.
type Request struct {
	ID        RequestID
	Kind      RequestKind
	Node      int32
	SentAt    Time
	TimeoutMS int64
	Acks      int16
	Parts     []RequestPart
	// Body is what a request carries that is neither Produce, InitProducerID nor FetchMetadata.
	Body Body
}

// RequestPart is the batch of one partition in a Produce request.
type RequestPart struct {
	TP
	Batch BatchID
	Data  record.Batch // the bytes as sent, which stay when the client rewrites its batch
	// Sends numbers the call of send behind each record. No broker reads it.
	Sends []int64
}

// Response is what a broker answers to a Request.
type Response struct {
	Request RequestID
	Kind    RequestKind
	Node    int32
	// Code is the error of an InitProducerID answer.
	Code       errcode.Code
	ProducerID PIDEpoch
	Parts      []ResponsePart // of Produce
	Topics     []TopicMeta    // of FetchMetadata
	Leaders    []Leader       // of FetchMetadata, and leader hints of Produce (KIP-951)
	Brokers    []int32        // of FetchMetadata: live brokers
	// OldFetch says, of FetchMetadata, that the broker is older than Kafka 2.7. (It has said so
	// when the connection was opened: ApiVersions.)
	OldFetch bool
	// Body is what the answer to a request with a Body carries.
	Body Body
	// RecordErrors, of Produce, are the records for which their batches were rejected (KIP-467).
	RecordErrors []RecordError
}

// RecordError lets a client tell an invalid record from the others of its batch. Index counts from
// the first record of the request's batch for that partition.
type RecordError struct {
	TP    TP
	Index int
}

// ResponsePart is the answer for one partition of a Produce request.
type ResponsePart struct {
	TP
	Code           errcode.Code
	BaseOffset     int64
	LogStartOffset int64
}

// TopicMeta is a topic in a metadata answer.
type TopicMeta struct{ Topic, Partitions int32 }
