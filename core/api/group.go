package api

import (
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/key"
	"highwater/core/why"
)

// The requests that only a group's coordinator serves.
const (
	JoinGroup RequestKind = iota + 128
	SyncGroup
	Heartbeat
	LeaveGroup
	ConsumerGroupHeartbeat
	OffsetCommit
)

// ConsumerRequests are all the kinds that a member of a group sends.
var ConsumerRequests = [...]RequestKind{FetchMetadata, FindCoordinator, JoinGroup, SyncGroup,
	Heartbeat, LeaveGroup, ConsumerGroupHeartbeat, OffsetFetch, ListOffsets, OffsetForLeaderEpoch,
	Fetch, OffsetCommit}

// The timestamps with which ListOffsets asks for an end of a log.
const (
	LatestTimestamp   int64 = -1
	EarliestTimestamp int64 = -2
)

// Generations and member epochs with a meaning of their own.
const (
	NoGeneration     int32 = -1
	JoinEpoch        int32 = 0
	LeaveEpoch       int32 = -1
	StaticLeaveEpoch int32 = -2
)

// MemberID stands for Kafka's random member ID, and also tells which process it was given to.
type MemberID struct {
	Client NodeID
	// Incarnation counts the client's processes. Number is 0 while the process has no ID.
	Incarnation int32
	Number      int64
}

// Member is what each request of a member says of its sender (ConsumerGroupMetadata).
type Member struct {
	Group string
	MemberID
	// InstanceID is empty unless the member is static.
	InstanceID string
	// Generation is the member epoch under KIP-848.
	Generation int32
}

// Subscription is what a member tells its coordinator, and through that its group's leader.
type Subscription struct {
	// Name is the client.id.
	Name  string
	Topic int32
	// Owned are the partitions that it got in the generation OwnedIn, and still has.
	Owned                            assignor.Set
	OwnedIn                          int32
	Strategy                         assignor.Strategy
	SessionTimeout, RebalanceTimeout Span
}

// Subscriber is a member as a classic group's leader sees it: with its subscription in the
// JoinGroup response, and with its partitions too in the SyncGroup request.
type Subscriber struct {
	MemberID
	InstanceID string
	Subscription
	Assigned assignor.Set
}

// GroupRequest is the body of every request of a consumer to its coordinator. The APIs share most
// of their fields, and each leaves the others zero.
type GroupRequest struct {
	Member
	Subscription Subscription // of JoinGroup and ConsumerGroupHeartbeat
	Members      []Subscriber // of the leader's SyncGroup
	Offsets      []TxnOffset  // of OffsetCommit; OffsetFetch names only their partitions
	Reason       why.Why      // of joining or leaving (KIP-800)
}

// GroupResponse is the body of every response to a GroupRequest.
type GroupResponse struct {
	Code errcode.Code
	// Member has the ID and the generation that the coordinator gives.
	Member Member
	// Members is set for the leader, which assigns with Assignor unless it SkipsAssignment.
	Members         []Subscriber
	Assignor        assignor.Strategy
	SkipsAssignment bool
	Assigned        assignor.Set // of SyncGroup and ConsumerGroupHeartbeat
	Offsets         []TxnOffset  // of OffsetFetch, with -1 for none
}

// MetadataRequest names a consumer's topic, and then the others of a group that it leads. The
// response has them in that order, under the numbers that their names have now, and with no
// partitions if they do not exist. It has the leaders of the first.
type MetadataRequest struct {
	Topics         []int32
	AllowsCreation bool
}

// AbortedTxn tells a consumer from which offset on a producer's records do not count.
type AbortedTxn struct{ ProducerID, FirstOffset int64 }

func (*GroupRequest) isBody()    {}
func (*GroupResponse) isBody()   {}
func (*MetadataRequest) isBody() {}

// Mix hands what is said to a key.
func (b *GroupRequest) Mix(k *key.Key) { MixFields(k, b) }

// Mix hands what is said to a key.
func (b *GroupResponse) Mix(k *key.Key) { MixFields(k, b) }

// Mix hands what is said to a key.
func (b *MetadataRequest) Mix(k *key.Key) { MixFields(k, b) }
