package conversation

import "highwater/core/decision"

// Quantity names one of a turn's Numbers. Its text is the placeholder that a sentence has for it,
// such as {sequence}. Times are in milliseconds, and sizes in bytes.
type Quantity string

// The quantities that this package notes or reads. The core's reports may add others.
const (
	baseSequence     Quantity = "sequence"
	batchSize        Quantity = "size"
	compressedSize   Quantity = "each"
	Delay            Quantity = "delay"
	epochEnd         Quantity = "end"
	evictedSequence  Quantity = "evicted"
	fetchOffset      Quantity = "asked"
	firstSkipped     Quantity = "skipped"
	itemCount        Quantity = "count"
	openTxnStart     Quantity = "open"
	ownEpoch         Quantity = "own"
	PendingSends     Quantity = "pending"
	plainSize        Quantity = "plain"
	producerID       Quantity = "pid"
	recordEpoch      Quantity = "epoch"
	requestsInFlight Quantity = "flying"
	scanStart        Quantity = "start"
	sessionTimeout   Quantity = "timeout"
	stableOffset     Quantity = "stable"
	timeLeft         Quantity = "left"
	timestampAge     Quantity = "age"
	ToldFrom         Quantity = "told-from"
	ToldUntil        Quantity = "told-until"
	writeGap         Quantity = "gap"
)

// Number is one of the Numbers, or 0.
func (t *Turn) Number(name Quantity) int64 {
	for _, n := range t.Numbers {
		if n.Name == string(name) {
			return n.Value
		}
	}
	return 0
}

func (t *Turn) note(name Quantity, value int64) {
	t.Numbers = append(t.Numbers, decision.Number{Name: string(name), Value: value})
}
