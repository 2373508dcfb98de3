package forecast

import (
	"math"
	"slices"

	"highwater/core/log"
	"highwater/core/metadata"
)

// The names of the fields that are Kafka's configs.
const (
	CleanupPolicy    = "cleanup.policy"
	RetentionMs      = "retention.ms"
	RetentionBytes   = "retention.bytes"
	SegmentMs        = "segment.ms"
	SegmentBytes     = "segment.bytes"
	DeleteRetention  = "delete.retention.ms"
	DirtyRatio       = "min.cleanable.dirty.ratio"
	MinLag           = "min.compaction.lag.ms"
	MaxLag           = "max.compaction.lag.ms"
	FileDeleteDelay  = "file.delete.delay.ms"
	RetentionCheck   = "log.retention.check.interval.ms"
	CleanerBackoff   = "log.cleaner.backoff.ms"
	OffsetsRetention = "offsets.retention.minutes"
	CleanerEnable    = "log.cleaner.enable"
	CleanerThreads   = "log.cleaner.threads"
	CleanerBuffer    = "log.cleaner.dedupe.buffer.size"
	RemoteStorage    = "remote.storage.enable"
	SegmentJitter    = "segment.jitter.ms"
	IndexBytes       = "segment.index.bytes"
	IndexInterval    = "index.interval.bytes"
	InternalSegment  = "internal.segment.bytes"
	Preallocate      = "preallocate"
)

// The names of the workload's fields. Messages go to the whole topic, and Rate is the bytes to one
// partition. A topic has at most one of the two.
const (
	Messages   = "messages"
	Partitions = "partitions"
	Replicas   = "replicas"
	Rate       = "rate"
	RecordSize = "record"
	LiveData   = "live"
)

// Unit says what a field or an answer counts.
type Unit string

// The units.
const (
	Milliseconds   Unit = "ms"
	Minutes        Unit = "minutes"
	Bytes          Unit = "bytes"
	BytesPerDay    Unit = "bytes/day"
	Millionths     Unit = "ppm"
	PolicyBits     Unit = "policy"
	MessagesPerDay Unit = "messages/day"
	Count          Unit = "count"
	Switch         Unit = "switch"
)

// Policy is a value of cleanup.policy.
type Policy int64

// The policies.
const (
	Delete Policy = 1 << iota
	Compact
	CompactDelete = Compact | Delete
)

// Unlimited is the value of a limit that is switched off.
const Unlimited = -1

const (
	second  = 1000
	minute  = 60 * second
	hour    = 60 * minute
	day     = 24 * hour
	year    = 365 * day
	million = 1_000_000

	timerMax = 100 * year
	sizeMax  = 1_000_000_000_000_000
	rateMax  = 10_000_000_000 * (day / second)
)

// Field describes one input.
type Field struct {
	Name string
	Unit Unit
	// Default, Min and Max are in the field's unit.
	Default, Min, Max int64
	// Optional says that the field also takes Unlimited.
	Optional bool
	// Main marks the few fields that a form shows first.
	Main bool
	// Workload marks a field that is no Kafka config.
	Workload bool
	// Policies are those for which the field matters.
	Policies []Policy
	// Rare marks a field that is shown only if it differs from its default.
	Rare bool
}

// Title names the field in plain words.
func (f Field) Title() Text {
	if f.Rare && f.Name != CleanerEnable {
		return Say("forecast.field-unmodelled")
	}
	return Say("forecast.field." + f.Name)
}

// Matters reports whether the field can change an answer under a policy.
func (f Field) Matters(p Policy) bool { return slices.Contains(f.Policies, p) }

// Fields lists the inputs in the order of a form.
func Fields() []Field { return slices.Clone(fields[:]) }

var (
	always     = []Policy{Delete, Compact, CompactDelete}
	deleting   = []Policy{Delete, CompactDelete}
	compacting = []Policy{Compact, CompactDelete}

	topicDefaults  = log.DefaultConfig()
	brokerDefaults = metadata.DefaultConfig()
)

const fieldCount = 28

// Links leave out default values, so a default must never change.
var fields = [fieldCount]Field{
	{Name: CleanupPolicy, Unit: PolicyBits, Default: int64(Delete), Min: int64(Delete),
		Max: int64(CompactDelete), Main: true, Policies: always},
	{Name: Messages, Unit: MessagesPerDay, Max: 5_000_000 * (day / second),
		Main: true, Workload: true, Policies: always},
	{Name: Rate, Unit: BytesPerDay, Default: 1000 * (day / second), Max: rateMax,
		Workload: true, Policies: always},
	{Name: RecordSize, Unit: Bytes, Default: 1000, Min: 10, Max: 100 << 20,
		Main: true, Workload: true, Policies: always},
	{Name: Partitions, Unit: Count, Default: 1, Min: 1, Max: million,
		Main: true, Workload: true, Policies: always},
	{Name: Replicas, Unit: Count, Default: 1, Min: 1, Max: math.MaxInt16,
		Main: true, Workload: true, Policies: always},
	{Name: RetentionMs, Unit: Milliseconds, Default: topicDefaults.RetentionMs, Max: timerMax,
		Optional: true, Main: true, Policies: deleting},
	{Name: RetentionBytes, Unit: Bytes, Default: topicDefaults.RetentionBytes, Max: sizeMax,
		Optional: true, Main: true, Policies: deleting},
	{Name: SegmentMs, Unit: Milliseconds, Default: topicDefaults.SegmentMs, Min: 1, Max: timerMax,
		Optional: true, Main: true, Policies: always},
	{Name: SegmentBytes, Unit: Bytes, Default: topicDefaults.SegmentBytes, Min: 14, Max: 1<<31 - 1,
		Main: true, Policies: always},
	{Name: DeleteRetention, Unit: Milliseconds, Default: topicDefaults.DeleteRetentionMs,
		Max: timerMax, Optional: true, Main: true, Policies: compacting},
	{Name: LiveData, Unit: Bytes, Default: 100e6, Min: 1, Max: sizeMax,
		Main: true, Workload: true, Policies: compacting},
	{Name: DirtyRatio, Unit: Millionths, Default: topicDefaults.MinCleanableDirtyPPM, Max: million,
		Policies: compacting},
	{Name: MinLag, Unit: Milliseconds, Default: topicDefaults.MinCompactionLagMs, Max: timerMax,
		Optional: true, Policies: compacting},
	{Name: MaxLag, Unit: Milliseconds, Default: Unlimited, Min: 1, Max: timerMax,
		Optional: true, Policies: compacting},
	{Name: FileDeleteDelay, Unit: Milliseconds, Default: topicDefaults.FileDeleteDelayMs,
		Max: timerMax, Optional: true, Policies: always},
	{Name: RetentionCheck, Unit: Milliseconds, Default: brokerDefaults.RetentionCheckMS, Min: 1,
		Max: year, Policies: []Policy{Delete}},
	{Name: CleanerBackoff, Unit: Milliseconds, Default: brokerDefaults.CleanerBackoffMS, Max: year,
		Policies: compacting},
	{Name: OffsetsRetention, Unit: Minutes, Default: brokerDefaults.OffsetsRetentionMinutes, Min: 1,
		Max: 1<<31 - 1, Policies: always},
	{Name: CleanerEnable, Unit: Switch, Default: 1, Max: 1, Rare: true, Policies: compacting},
	{Name: CleanerThreads, Unit: Count, Default: 1, Max: math.MaxInt32,
		Rare: true, Policies: compacting},
	{Name: CleanerBuffer, Unit: Bytes, Default: 128 << 20, Max: sizeMax,
		Rare: true, Policies: compacting},
	{Name: RemoteStorage, Unit: Switch, Max: 1, Rare: true, Policies: always},
	{Name: SegmentJitter, Unit: Milliseconds, Max: timerMax, Optional: true,
		Rare: true, Policies: always},
	{Name: IndexBytes, Unit: Bytes, Default: topicDefaults.SegmentIndexBytes, Max: math.MaxInt32,
		Rare: true, Policies: always},
	{Name: IndexInterval, Unit: Bytes, Default: topicDefaults.IndexIntervalBytes,
		Max: math.MaxInt32, Rare: true, Policies: always},
	{Name: InternalSegment, Unit: Bytes, Default: Unlimited, Max: math.MaxInt32, Optional: true,
		Rare: true, Policies: always},
	{Name: Preallocate, Unit: Switch, Max: 1, Rare: true, Policies: always},
}

// fieldIndex is the position of a field in fields, or -1.
func fieldIndex(name string) int {
	return slices.IndexFunc(fields[:], func(f Field) bool { return f.Name == name })
}
