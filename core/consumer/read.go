package consumer

import (
	"cmp"
	"errors"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/text/sorting"
)

// These are the rules by which every consumer reads: a member of a group, and one that is only
// asked to read a log at once.

// Visible returns the batches that can have records for the application. It leaves out control
// batches, and the transactions that the response lists as aborted (CompletedFetch).
func Visible(batches []record.Batch, aborted []api.AbortedTxn) (visible []record.Batch) {
	if len(aborted) == 0 && !slices.ContainsFunc(batches, record.Batch.Control) {
		return batches
	}
	var producers []int64
	aborted = slices.Clone(aborted) // they come in the order of their markers
	sorting.Stable(aborted,
		func(a, b api.AbortedTxn) int { return cmp.Compare(a.FirstOffset, b.FirstOffset) })
	for _, b := range batches {
		for len(aborted) > 0 && aborted[0].FirstOffset <= b.LastOffset() {
			producers, aborted = append(producers, aborted[0].ProducerID), aborted[1:]
		}
		isOwn := func(id int64) bool { return id == b.ProducerID }
		switch {
		case b.Control():
			if end, err := record.ParseControl(b); err == nil && end.Type == record.ControlAbort {
				producers = slices.DeleteFunc(producers, isOwn)
			}
		case !b.Transactional() || !slices.ContainsFunc(producers, isOwn):
			visible = append(visible, b)
		}
	}
	return visible
}

var errEnough = errors.New("the consumer has enough")

// Walk hands the records from an offset on to a function, each with its leader epoch, until that
// returns false. It reports whether it has got to the end. A record is valid only during the call.
func Walk(batches []record.Batch, from int64, take func(*record.Record, int32) bool) bool {
	var scratch record.Scratch
	for i := range batches {
		err := batches[i].Walk(&scratch, func(r *record.Record) error {
			if r.Offset >= from && !take(r, batches[i].LeaderEpoch) {
				return errEnough
			}
			return nil
		})
		if errors.Is(err, errEnough) {
			return false
		}
	}
	return true
}

// Each hands the records that were returned to a function.
func (p *Polled) Each(take func(r *record.Record, epoch int32)) {
	Walk(p.Batches, p.From, func(r *record.Record, epoch int32) bool {
		if r.Offset < p.To {
			take(r, epoch)
		}
		return r.Offset < p.To
	})
}

// End returns the first offset that the isolation level hides.
func (c *Config) End(l *log.Log) int64 {
	if c.ReadCommitted {
		return l.LastStableOffset()
	}
	return l.HW
}

// Validate is what a leader's responses would make of a position, from its log.
// Unless the reason is why.None, the position must move to the returned offset, which is -1 if the
// reset policy forbids that.
func (c *Config) Validate(p *Position, l *log.Log) (int64, why.Why) {
	policy, reason := c.Reset, why.PositionOutOfRange
	_, epochEnd, known := l.EndOffsetForEpoch(p.Epoch)
	switch {
	case p.Seek != "":
		policy, reason = p.Seek, why.ApplicationSeeked
	case p.Offset < 0:
		reason = why.NoCommittedOffset
	case known && epochEnd < p.Offset: // KIP-320
		reason = why.PositionTruncated
		if policy != NoReset {
			return epochEnd, reason
		}
	case p.Offset >= l.LogStart && p.Offset <= l.EndOffset,
		p.Paused: // only a fetch finds out that an offset is out of range
		return p.Offset, why.None
	}
	switch policy {
	case Earliest:
		return l.LogStart, reason
	case Latest:
		return max(c.End(l), l.LogStart), reason
	}
	return -1, reason
}
