package decision

// Test is the comparison on which a node has acted, with its numbers. For example, when a segment
// rolls by size, Value is its size, Added that of the next batch, and Limit is segment.bytes.
//
// It has always held in the simulation, so words may show it without checking it. The zero Test is
// none.
type Test struct {
	Rule Rule
	// Value is what was measured, and Limit what it was compared with. Of a minimum or a search,
	// Value is the result.
	Value, Limit int64
	// Added is a second term of the value, such as the size of the next batch.
	Added int64
	// Set is what a minimum was taken of, or what was searched.
	Set []Member
}

// Member is one number of a set, and the node that it belongs to, if any.
type Member struct {
	Node  int32
	Value int64
}

// Number is a fact besides the test, under the name that a sentence has for it.
type Number struct {
	Name  string
	Value int64
}

// Rule names a comparison together with its result, so one rule has one formula.
type Rule string

// The rules of a log.
const (
	SegmentBytes        Rule = "segment-bytes"
	SegmentMS           Rule = "segment-ms"
	CompactionLag       Rule = "compaction-lag"
	SegmentJitter       Rule = "segment-jitter"
	SegmentBase         Rule = "segment-base"
	IndexEntry          Rule = "index-entry"
	RetentionMS         Rule = "retention-ms"
	RetentionAhead      Rule = "retention-ahead"
	RetentionBytes      Rule = "retention-bytes"
	RetentionBytesAhead Rule = "retention-bytes-ahead"
	LocalRetentionMS    Rule = "local-retention-ms"
	LocalStart          Rule = "local-start"
	LogStart            Rule = "log-start"
)

// The rules of the cleaner.
const (
	Dirty         Rule = "dirty"
	NotDirty      Rule = "not-dirty"
	Superseded    Rule = "superseded"
	Uncleanable   Rule = "uncleanable"
	HorizonSet    Rule = "horizon-set"
	HorizonAhead  Rule = "horizon-ahead"
	HorizonPassed Rule = "horizon-passed"
	AboveMTRO     Rule = "above-mtro"
	BelowMTRO     Rule = "below-mtro"
	AboveMXRO     Rule = "above-mxro"
	BelowMXRO     Rule = "below-mxro"
	MTRO          Rule = "mtro"
	MTROKept      Rule = "mtro-kept"
	MXRO          Rule = "mxro"
)

// The rules of a write.
const (
	SequenceNext    Rule = "sequence-next"
	SequenceWrong   Rule = "sequence-wrong"
	Duplicate       Rule = "duplicate"
	ProducerEpoch   Rule = "producer-epoch"
	ProducerIdle    Rule = "producer-idle"
	RequestTimeout  Rule = "request-timeout"
	DeliveryTimeout Rule = "delivery-timeout"
)

// The rules of replication.
const (
	MinISR        Rule = "min-isr"
	EnoughISR     Rule = "enough-isr"
	HighWatermark Rule = "high-watermark"
	CaughtUp      Rule = "caught-up"
	Lagging       Rule = "lagging"
	Session       Rule = "session"
	Elected       Rule = "elected"
	Unclean       Rule = "unclean"
	Diverged      Rule = "diverged"
	Lacks         Rule = "lacks"
)

// The rules of consumers.
const (
	Stable     Rule = "stable"
	StaleEpoch Rule = "stale-epoch"
	FreshEpoch Rule = "fresh-epoch"
	Members    Rule = "members"
)

// The rules of mirrors.
const (
	EpochLead     Rule = "epoch-lead"
	AttemptsLeft  Rule = "attempts-left"
	AttemptsSpent Rule = "attempts-spent"
	Clamp         Rule = "clamp"
	Translation   Rule = "translation"
	BeyondEnd     Rule = "beyond-end"
)
