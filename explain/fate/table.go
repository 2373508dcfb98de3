package fate

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Table has the fates at the end of some steps. It is only to be read.
type Table struct {
	World *world.World
	// Rows are in the order of their calls. Markers are among them, and in no Sections.
	Rows []*Row
	// Errors are those that an application or an operator's command got, in the order of the first.
	Errors []Error
	// EmptyCommits have returned normally, and have stored nothing.
	EmptyCommits []Error
	// Unheard are the sends with acks=0 that were rejected or lost on their way. Nobody is told.
	Unheard []Error
	// Wiped had their OK, and are on no disk. Their partitions have no leader.
	Wiped []*Row
	// TimedOut counts the transactions that a coordinator has aborted after their timeout.
	TimedOut int
	// Warnings are about the settings that the simulator has taken otherwise than Kafka would.
	Warnings []event.Event
	// HasSuspendedTraffic says that a jump has held some traffic back.
	HasSuspendedTraffic bool
	// AutoCreated are the creations of the topics that a client has asked for.
	AutoCreated []event.Event
	// StableStarts are the resets at which "latest" was the last stable offset, below the high
	// watermark.
	StableStarts []event.Event
	// FailedUploads has each partition's first segment that remote storage did not take.
	FailedUploads []event.Event
	StaleValues   []StaleValue
	AbortedInputs []AbortedInput
	Gaps          []Gap
	Unread        []Unread
	Shortcuts     []Shortcut

	wasDark        bool // all brokers of a cluster have been down at once
	byID           map[ID]*Row
	logs           []*replica
	readers        []*reader
	routes         []route
	idle           map[memberAt]Idle
	abortedCommits []abortedCommit
	reprieves      []Reprieve
	rulings        []*Ruling
	// stoppedBehind has the obstacle of each copy when its mirror was last stopped.
	stoppedBehind map[Place]string
}

// Row is one call of send. Its Offset is that of its first write, or -1.
type Row struct {
	Record
	// Cluster is the one that it was sent to.
	Cluster int
	// Step and At are those of its call. Step is 0 if that was before the steps that were read, so
	// that only a part of its fate is known.
	Step   int
	At     api.Time
	Answer Answer
	// Harms are the kinds of damage that the audit has counted for it, and perhaps StaleHarm and
	// StrandedHarm.
	Harms   []string
	Journey Journey
	// SkewMS is how far its timestamp lay after its call, or 0 if that was less than a second, or
	// the broker has replaced it.
	SkewMS int64
	// Partitions is how many its topic had when it was given one of them.
	Partitions int

	number  int   // in Table.Rows
	request int64 // the message that has last carried it
	// requeued is why its producer has last put it back in the queue.
	requeued Retry
	first    *Row // the call that an outbox repeats with this one, or nil
	// hasDuplicate is set on the first call of a send, whichever call has made the duplicate.
	hasDuplicate bool
}

// Answer is what an application was told. Only Failed has a Code and a Why.
type Answer struct {
	Told Told
	Code errcode.Code
	Why  why.Why
}

// Told is the kind of an Answer.
type Told string

// The kinds.
const (
	OK             Told = "ok"
	Unacknowledged Told = "unacknowledged" // acks=0: it has left the producer
	Failed         Told = "failed"
	Waiting        Told = "waiting"
	Abandoned      Told = "abandoned" // its process has ended first
	Unknown        Told = "unknown"   // a hand-built batch, or a call before the first step
)

// ErrorName is what an application gets: the exception that its client throws by itself, or else
// the broker's code.
func ErrorName(c errcode.Code, reason why.Why) string { return eventview.ErrorName(c, reason) }

// State is what a log has done with a record.
type State string

// The states. A log has the record in the first four.
const (
	Readable    State = "readable"
	Uncommitted State = "uncommitted" // at or above the high watermark
	Undecided   State = "undecided"   // at or above the last stable offset
	Aborted     State = "aborted"
	Removed     State = "removed"
	Never       State = "never"
	Absent      State = "absent" // removed before the first step, or never there
)

// Cell is one write of a record to a log. A Never or an Absent has nothing but its State.
type Cell struct {
	State  State
	Offset int64
	// IsRemote says that only remote storage has it, and IsOnDisk that a segment's file still has a
	// Removed record, below the log start offset.
	IsRemote, IsOnDisk bool
	// Removal is the event that has removed it, with its Time, or nil.
	Removal *event.Event
	// Hold is what keeps an obsolete or expired record, or nil.
	Hold *trace.Decision
	// Successor is the newer record of its key that the Removal or the Hold names, or nil.
	Successor *Row
	// Missed is the tombstone that has removed it from another log, if this one has never had that,
	// and has no newer record of its key.
	Missed *Row
	// AbortedBy says what has led to the ABORT marker that this log has for it: "call", "timeout",
	// "init" or "mirror-stop". It is empty if there is none, or that is not known.
	AbortedBy string
	// SkewMS is that of its row.
	SkewMS int64
	// RollSkewMS is set if the active segment holds it, and that segment's first timestamp, from
	// which segment.ms counts, lay so far after its call.
	RollSkewMS int64

	firstAt api.Time // when the first replica of its cluster got it at this offset
}

// IsThere reports whether the log has the record.
func (c *Cell) IsThere() bool { return c.State != Removed && c.State != Never && c.State != Absent }

// Row finds a call, or returns nil.
func (t *Table) Row(id ID) *Row { return t.byID[id] }

// Read plays steps first to last again. It calls goOn now and then, unless that is nil, with the
// time that it has reached, and returns nil if that says no.
func Read(tl *trace.Timeline, first, last int, goOn func(api.Time) bool) *Table {
	const happeningsPerCall = 2000
	end := tl.World(last)
	l := NewLedger(NewWalker(end), tl.World(min(first-1, last)))
	count, goesOn := 0, true
	tl.Observe(first, last, nil, func(h trace.Happening, w *world.World) bool {
		l.Note(&h, w)
		count++
		goesOn = goOn == nil || count%happeningsPerCall != 0 || goOn(h.At)
		return goesOn
	})
	if !goesOn {
		return nil
	}
	return l.Close(end)
}
