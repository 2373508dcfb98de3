package producer

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// Outcome is what the future of one send resolves to: an offset, or an error.
type Outcome struct {
	Send   SendID
	Batch  api.BatchID // 0 when the record never reached a batch
	TP     api.TP
	Offset int64 // NoOffset with acks=0, on a duplicate without offset, and on errors
	Code   errcode.Code
	Why    why.Why
	// Bytes is what a record needs, if it fails for want of room, and Limit what there is in all.
	Bytes, Limit int64
}

// Ok tells whether the send succeeded.
func (o Outcome) Ok() bool { return o.Code == errcode.None }

// NoteKind says what a note is about.
type NoteKind uint8

// The notes. A, B and C hold what the comment says.
const (
	NoteAppended   NoteKind = iota // record of send A added to Batch
	NoteBatchFull                  // Batch closed for appends; A records, B bytes
	NoteBlocked                    // send A waits; Why says for what
	NotePartition                  // sticky partition of the topic chosen; A bytes since the last
	NoteDrained                    // Batch taken off the deque; A base sequence, B count, C attempt
	NoteCompleted                  // Batch acknowledged; A base offset, B base sequence
	NoteRetry                      // Batch back in the deque at A; B back-off ms, C attempts
	NoteFailed                     // Batch failed to the application; A base sequence, B attempts
	NoteSplit                      // Batch was too large; A pieces
	NoteExpired                    // Batch reached delivery.timeout.ms; A age ms, B 1 = in retry
	NoteUnresolved                 // partition marked; A sequence after the expired batch
	NoteResolved                   // mark cleared; A that sequence, B last acknowledged
	NoteBumpWanted                 // epoch bump asked for; A base sequence, B last acknowledged
	NoteEpoch                      // identity is now PID A, epoch B (before: C)
	NoteRewritten                  // Batch renumbered; A new base sequence, B old, C new epoch
	NoteMuted                      // partition muted until the response
	NoteLate                       // response for a final Batch ignored
	NoteConnect                    // connection attempt to Node
	NoteConnected                  // connection to Node stands
	NoteDisconnect                 // connection to Node gone; A requests lost with it
	NoteTimeout                    // request A to Node is overdue; B age ms
	NoteMetadata                   // metadata update; A leaders changed
	NoteTxnState                   // TxnState B comes after A; Code of the error
	NoteTxnFound                   // coordinator of kind A is Node
	NoteTxnAdded                   // A partitions were added to the transaction; B in all
	NoteTxnRetry                   // request of kind A goes once more; B back-off ms
)

// Note is something that happened inside the client, flat and comparable.
type Note struct {
	Kind    NoteKind
	TP      api.TP
	Batch   api.BatchID
	Node    int32
	A, B, C int64
	Why     why.Why
	Code    errcode.Code
	// CreatedAt is when the batch of a NoteCompleted got its first record.
	CreatedAt api.Time
}

// Effects is everything a call asks of the world, in order.
type Effects struct {
	Connect  []int32       // nodes to open a connection to
	Close    []int32       // nodes whose connection is closed from this side
	Requests []api.Request // to carry, in order
	Outcomes []Outcome
	Notes    []Note
	// TxnOutcomes end calls of InitTransactions, BeginTransaction and the like.
	TxnOutcomes []TxnOutcome
}

// None tells whether the call did nothing.
func (e Effects) None() bool {
	return len(e.Connect)+len(e.Close)+len(e.Requests)+len(e.Outcomes)+len(e.Notes)+
		len(e.TxnOutcomes) == 0
}
