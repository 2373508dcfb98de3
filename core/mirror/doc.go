// Package mirror is cluster mirroring (KIP-1279) as rules over values: how the copy of a partition
// in another cluster goes from state to state, and what is kept of that in __mirror_state. No Kafka
// that is released has it; names and numbers are those of its authors' prototype in autumn 2026.
//
//	                     ┌──────────────── pause ──▶ PAUSING ──▶ PAUSED ── resume ─┐
//	LOG_ALIGNMENT ──▶ EPOCH_FENCING ──▶ MIRRORING ◀────────────────────────────────┘
//	   ▲ start                            │  ▲ └─ the source has lost records ─▶ ULE_RECOVERY
//	STOPPED ◀── STOPPING ◀── stop ────────┘  └──────────────────────────────────────┘
//	                          any state ── error ──▶ FAILED ── timer ──▶ the state that failed
//
// The leader of the copy holds a Partition and asks Next what to do; whoever leads the partition of
// __mirror_state asks Judge whether a change of state stands. A state is written first, and only
// then acted on: a leader that takes over reads it, writes it again and goes on from there.
//
// Invariants: each record of a partition has a version one above the one before; who was overtaken,
// by a new leader or by another change, is fenced; where the copy stopped (Last) is written once.
//
// It sends nothing and has no log: that is the broker's. Where public texts say nothing or
// contradict each other, README.md says what is done here.
package mirror
