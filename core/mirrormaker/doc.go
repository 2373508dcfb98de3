// Package mirrormaker is MirrorMaker 2 (4.2) as a value that is moved on by calls: it copies topics
// from one cluster to another, and translates the offsets of consumer groups.
//
//	source cluster                    Worker                         target cluster
//	orders ─────────────Fetch──▶ source task ─────────────Produce──▶ A.orders
//	                                 │  └─ where it stands ────────▶ mm2-offsets.A.internal
//	mm2-offset-syncs.B.internal ◀────┘ now and then: offset 909 has become 907
//	          └─────────Fetch──▶ checkpoint task ─────────Produce──▶ A.checkpoints.internal
//	groups ─────────────────────────┘ └─ sync.group.offsets ───────▶ groups
//
// A program that holds a Worker calls Start, Tick when Wake says so, Answer with what came back for
// a request, and Stop for an orderly end; each returns the requests to carry out. A worker that is
// not called any more has been killed: whatever it knew stands in the internal topics, or nowhere.
//
// Invariants:
//   - A record that was copied and whose offset was not flushed is copied again after a kill.
//   - The stored offset never passes a record that was refused, so a new task meets it again.
//   - A translated offset never lies behind a record that the group has not read.
//   - A worker holds no clock: equal ones given equal calls end equal.
//
// It does not know a broker, nor how a request reaches one.
package mirrormaker
