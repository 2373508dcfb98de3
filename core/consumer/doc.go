// Package consumer is the Kafka consumer (the Java client of 4.2) as a value that is moved on by
// calls, under the classic protocol and KIP-848. A Member is the application that polls a Client.
//
//	FindCoordinator ▶ JoinGroup, SyncGroup ▶ OffsetFetch ▶ ListOffsets ▶ Fetch ▶ buffer ▶ poll
//	                  or ConsumerGroupHeartbeat            or OffsetForLeaderEpoch          │
//	                  Heartbeat and Metadata, meanwhile                   OffsetCommit ◀────┘
//
// A program that holds a Client calls OnConnect, OnDisconnect and OnResponse for what the network
// does, and then RunOnce until its Effects are None. Wake says when to do so again.
//
// Invariants:
//   - A Client holds no clock: time is an argument, and two equal clients given equal calls end
//     equal. Its backoffs have no jitter.
//   - It knows of brokers only what their responses have said.
package consumer
