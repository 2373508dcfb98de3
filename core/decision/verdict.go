package decision

// Verdict says what a node does, where its event and the event's reason do not say all of it. The
// empty Verdict adds nothing to them.
type Verdict string

// Decisions that emit no event.
const (
	WaitsForFollower Verdict = "waits-for-follower" // the high watermark, for an ISR member
	WaitsForJoining  Verdict = "waits-for-joining"  // for a follower that is about to join the ISR
	WaitsForFetch    Verdict = "waits-for-fetch"    // for one that has not fetched yet
	WaitsForMinISR   Verdict = "waits-for-min-isr"
	ProposesJoin     Verdict = "proposes-join"
	ProposesRemoval  Verdict = "proposes-removal"
	LacksRecords     Verdict = "lacks-records" // a leader does, and they were reported as written
	KeepsSegment     Verdict = "keeps-segment"
	KeepsRecord      Verdict = "keeps-record"
	DropsHeader      Verdict = "drops-header"
	RecallsReport    Verdict = "recalls-report" // a cleaner goes by an old lowest report
	Resumes          Verdict = "resumes"        // a member does, at its group's committed offset
	Sends            Verdict = "sends"          // an application calls send
	Rewinds          Verdict = "rewinds"
	SkipsRecords     Verdict = "skips-records" // MirrorMaker 2 passes uncopied records
)

// Verdicts that a message passes on.
const (
	Replicated  Verdict = "replicated" // an OK: all of an ISR of several have the batch
	AloneInISR  Verdict = "alone-in-isr"
	OnlyReplica Verdict = "only-replica"
	EpochNear   Verdict = "near" // a mirror asks for a higher leader epoch
	Stopping    Verdict = "stopping"
)

// Verdicts on a write.
const (
	Shrunk Verdict = "shrunk" // the ISR is, but not below its minimum
	Evicts Verdict = "evicts" // the oldest batch leaves the producer's state
)

// The controller's verdicts.
const (
	Enough       Verdict = "enough"
	BelowMinimum Verdict = "below-minimum"
	EmptyISR     Verdict = "empty"
	FromISR      Verdict = "from-isr" // another member of the ISR takes over
	Forced       Verdict = "forced"   // an unclean election that an operator has asked for
	Reassigned   Verdict = "reassigned"
)

// What holds a record, where its reason does not say all of it.
const (
	AwaitsCheck   Verdict = "awaits-check"   // the next check of retention deletes its segment
	AwaitsPass    Verdict = "awaits-pass"    // the cleaner removes it when it next wakes
	PartlyExpired Verdict = "partly-expired" // its segment has a newer record
	BehindYounger Verdict = "behind-younger" // an earlier segment has not expired
	FromFuture    Verdict = "from-future"    // the oldest segment has a timestamp in the future
	NewerIsActive Verdict = "newer-is-active"
)

// Verdicts of coordinated compaction.
const (
	HeldByMTRO Verdict = "held-by-mtro"
	BelowLimit Verdict = "below"
)

// Verdicts on a read.
const (
	Blocked       Verdict = "blocked"
	Filtered      Verdict = "filtered"
	Unstable      Verdict = "unstable"
	Gap           Verdict = "gap"     // the log has no record or marker at some of the offsets
	Differs       Verdict = "differs" // another replica in the ISR would have given another result
	LastPartition Verdict = "last"
)

// Verdicts of mirrors.
const (
	GivesUp      Verdict = "gives-up"
	Clamped      Verdict = "clamped"
	ByCheckpoint Verdict = "checkpoint"
	Behind       Verdict = "behind"
)
