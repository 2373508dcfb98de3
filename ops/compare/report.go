package compare

import "highwater/ops/inspect"

// Replica is one directory of the partition.
type Replica struct {
	Name string
	// Files are its segments and indexes. Where a segment has an .index or a .txnindex, the
	// transactions that end in it are aborted only if its .txnindex lists them.
	Files []inspect.File
	// Start is the entry of log-start-offset-checkpoint, 0 without one.
	Start int64
	// CheckpointedEnd is the highest offset that a checkpoint calls flushed or committed, or 0.
	CheckpointedEnd int64
}

// Options say how the replicas are to be compared.
type Options struct {
	// Keys is how many keys are held at once, 0 for a million.
	Keys int
	// Most is how many divergences are told in full, 0 for fifty.
	Most int
	// Uncompacted says that the cleaner never touches the topic: a record that is missing is lost.
	Uncompacted bool
	// Compacted confirms that the topic is compacted. With neither set, compaction is assumed.
	Compacted bool
	// Tiered says that the segments before a replica's first one are in remote storage.
	Tiered bool
	// Topic is the topic's name. Kafka's own topics need other repair steps.
	Topic string
}

// Kind is the name of a divergence.
type Kind uint8

// The kinds. The first four are what becomes of a replica that was away for longer than
// delete.retention.ms while the others were cleaned.
const (
	// DeletedComesBack: one replica has the record of a key that was deleted.
	DeletedComesBack Kind = iota
	// AbortedBecomesCommitted: the ABORT marker is missing, and a later COMMIT ends both.
	AbortedBecomesCommitted
	// CommittedBecomesAborted: the COMMIT marker is missing, and a later ABORT ends both.
	CommittedBecomesAborted
	// StuckLSO: the marker is missing, and none follows.
	StuckLSO
	// RecordMissing: one replica has an older record of the key, or none where nothing is cleaned.
	RecordMissing
	// OtherRecord: the same offset holds another record.
	OtherRecord
)

// String is the name that programs read.
func (k Kind) String() string {
	return [...]string{"deleted-comes-back", "aborted-becomes-committed",
		"committed-becomes-aborted", "stuck-lso", "record-missing", "other-record"}[k]
}

// Reading is what a reader of committed records gets for a key, or up to where it gets anything.
type Reading struct {
	// Offset is that of the newest record of the key, -1 if the replica has none. For StuckLSO it
	// is the last stable offset.
	Offset int64
	// Value is its value, the first ValueMax bytes; nil for a tombstone.
	Value []byte
	Size  int
}

// Gone tells that the key has no value.
func (r *Reading) Gone() bool { return r.Offset < 0 || r.Value == nil }

// ValueMax is how much of a value is kept, and how much of a key KeyText shows.
const ValueMax = 100

// Divergence is one difference that a reader sees.
type Divergence struct {
	Kind Kind
	// Replica is the one in which something is wrong, 0 or 1; see Ambiguous.
	Replica int
	// Offset is where it shows: the record, or the beginning of the transaction that does not end.
	Offset int64
	// Key is the whole key of the record, nil if it has none.
	Key []byte
	// Producer is the id of the transaction's producer, -1 if there is none.
	Producer int64
	// Readings are what the two replicas give.
	Readings [2]Reading
	// Unconfirmed says that both replicas have a later batch that is too large to read. If that
	// batch overwrites the key, they agree on it.
	Unconfirmed bool
	// Overwritten says that the key's latest value agrees, but only one replica returns the record
	// at Offset. Readings then describe that record.
	Overwritten bool
	// WrongIndex says that the replica's transaction index contradicts its own marker.
	WrongIndex bool

	ambiguous bool
	otherwise Kind
}

// Side is what is known of one replica.
type Side struct {
	Name string
	// Start is the log start offset, End the log end offset, Stable the last stable offset as far
	// as the files tell it.
	Start, End, Stable int64
	Batches            int64
	// Only counts the readable records that the other one does not have, Keyless those among them
	// without a key.
	Only, Keyless int64
	// Unread counts the batches that are damaged or too large to be looked into.
	Unread int64
	// TooLarge counts those of them that are intact but exceed a limit. Limit names the limit for
	// the first one, which begins at LimitOffset.
	TooLarge    int64
	Limit       string
	LimitOffset int64
	// Exposed counts the records that are committed here and aborted on the other replica.
	Exposed int64
	// Misindexed counts the batches about which its transaction indexes and markers disagree.
	Misindexed int64
	// MarkersOnly says that some aborted transactions were not checked against such an index.
	MarkersOnly bool
	// LostBelow is the base offset of the first segment if earlier ones were lost, else 0.
	LostBelow int64
	// LostUpTo is Replica.CheckpointedEnd if the log ends before it, else 0.
	LostUpTo int64
}

// Report is the result.
type Report struct {
	Sides [2]Side
	// From is the first offset that both can have.
	From int64
	// Rewritten counts the batches that hold other bytes at the same offset, Epochs those that
	// differ in the leader epoch, which the CRC does not cover.
	Rewritten, Epochs int64
	// Retimed counts those of the former whose records have other timestamps. No cleaner does that:
	// the directories were not copied from each other.
	Retimed int64
	// Others counts the offsets at which the replicas hold different records.
	Others int64
	// Found are the divergences by offset, More counts the others.
	Found []Divergence
	More  int64
	// Ruler shows both along their offsets.
	Ruler   Ruler
	txns    [2]txns
	options Options
	// firstOthers describes what each replica has at the first offset that Others counts.
	firstOthers [2]string
	// labelShift turns a side into its index in a Group.
	labelShift [2]int
	// contested says that another pair of the Group contradicts this one's repair steps.
	contested bool
	// guessedDelete says that a lagging replica has a tombstone in an open transaction, which
	// counts as committed by a marker of the other. If its own marker was an ABORT that is gone,
	// the value under it is live, and no divergence lists that key.
	guessedDelete [2]bool
	// grouped says that the Group has other replicas too.
	grouped bool
}

// Hidden tells that a reader of committed records does not get a batch from a replica: because its
// transaction was aborted, or has not ended.
func (r *Report) Hidden(replica int, e *inspect.Entry) bool {
	return r.txns[replica].state(e) != committed
}

// Same tells that readers get the same from both.
func (r *Report) Same() bool { return len(r.Found) == 0 }

// Complete tells that nothing was left out of the comparison.
func (r *Report) Complete() bool { return r.Sides[0].Unread+r.Sides[1].Unread == 0 }

// damaged reports that something was left out for another reason than its size.
func (r *Report) damaged() bool {
	a, b := &r.Sides[0], &r.Sides[1]
	return a.Unread+b.Unread > a.TooLarge+b.TooLarge
}

// clip copies the first bytes of a value.
func clip(p []byte) []byte {
	if p == nil {
		return nil
	}
	return append([]byte{}, p[:min(len(p), ValueMax)]...)
}
