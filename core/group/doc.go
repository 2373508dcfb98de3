// Package group is the group coordinator: the members of a Group under the classic protocol and
// KIP-848, the committed offsets in a Ledger, and the records of both in __consumer_offsets.
//
//	JoinGroup, SyncGroup, heartbeats ──▶ Call ──▶ Record ──┐                     ┌──▶ Load
//	                                                       ├─▶ __consumer_offsets┤
//	OffsetCommit, TxnOffsetCommit ──────────────▶ Batch ───┘                     └──▶ Ledger
//
// Offsets that are committed as part of a transaction count from its COMMIT marker on, and never
// after an ABORT; until then a reader that wants stable offsets is sent away.
//
// It does not know who coordinates, or when a record is replicated: core/broker does.
package group
