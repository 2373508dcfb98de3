// Package tier is tiered storage (KIP-405) as a broker decides on it: which closed segments go to
// the object store next, which copies have outlived the retention of the whole log, and what the
// store is like.
//
//	events-0      206          412          618 active
//	disk          ·      ┌────────────┬───────────────
//	store   ─────────────┴────────────┤
//	        log start    local start  copied up to here
//
// Invariants: nothing above the last stable offset is copied; a segment leaves the disk only when
// its broker has seen a copy of it, which is not to say that there is one still; a Store never
// changes once it is handed out, so that brokers and clones share it.
//
// It moves nothing and keeps no time: core/broker does, and sim tells every broker what lies
// in the store, which brokers learn from __remote_log_metadata.
package tier
