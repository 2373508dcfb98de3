package compare

import (
	"slices"
	"sort"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// state is what a transaction makes of its records.
type state uint8

const (
	// committed records are read; so are those without a transaction.
	committed state = iota
	aborted
	undecided
)

// span is an aborted transaction, from its first batch to its marker.
type span struct{ first, last int64 }

// spans are ascending lists, by producer.
type spans map[int64][]span

// covering returns the span that holds a batch.
func covering(list []span, e *inspect.Entry) (span, bool) {
	i := sort.Search(len(list), func(i int) bool { return list[i].last > e.BaseOffset })
	if i < len(list) && list[i].first <= e.BaseOffset {
		return list[i], true
	}
	return span{}, false
}

// ongoing is a transaction without a marker.
type ongoing struct {
	producer, first int64
	epoch           int16
	// run is the latest part of it that shows no sign of a missed marker.
	run run
}

// run is a producer's consecutive data batches with one epoch. first is none without any.
type run struct {
	first, last int64
	epoch       int16
}

// txns are the transactions of a log as a broker makes them out: a marker ends all that its
// producer has written since the one before. Only those that hide something are kept.
type txns struct {
	aborted spans
	// served replaces aborted for the producers whose entries in the transaction indexes differ.
	served spans
	// unmarked are the runs whose own marker is missing, each up to the batch that proves it.
	unmarked spans
	// producers are the keys of aborted, in the order of the log.
	producers []int64
	// next is the offset after the last batch, and gap the highest one that no batch covers.
	next, gap int64
	open      []ongoing
	// at is the place of a producer in open.
	at map[int64]int
}

func newTxns() txns {
	return txns{aborted: spans{}, served: spans{}, unmarked: spans{}, at: map[int64]int{}}
}

// take follows the log by one batch.
func (t *txns) take(e *inspect.Entry) {
	if e.BaseOffset > t.next {
		t.gap = e.BaseOffset - 1
	}
	t.next = e.NextOffset()
	if !e.Transactional() || !e.HasProducerID() {
		return
	}
	i, known := t.at[e.ProducerID]
	switch {
	case !e.Control() && !known:
		t.at[e.ProducerID] = len(t.open)
		t.open = append(t.open, ongoing{e.ProducerID, e.BaseOffset, e.ProducerEpoch,
			run{e.BaseOffset, e.LastOffset(), e.ProducerEpoch}})
	case known && (!e.Control() || e.Count == 0):
		t.extend(&t.open[i].run, e)
	case e.Control() && known && e.Marker.EndsTransaction():
		if e.Marker.Type == record.ControlAbort {
			if t.aborted[e.ProducerID] == nil {
				t.producers = append(t.producers, e.ProducerID)
			}
			t.aborted[e.ProducerID] = append(t.aborted[e.ProducerID],
				span{t.open[i].first, e.BaseOffset})
		}
		last := len(t.open) - 1
		t.open[i] = t.open[last]
		t.at[t.open[i].producer] = i
		t.open = t.open[:last]
		delete(t.at, e.ProducerID)
	}
}

// extend follows an open transaction by a data batch or an empty control batch.
//
// The cleaner empties a marker only after it has removed the transaction's records, so a replica
// that still has them fetched that marker too late. A broker ignores it
// (ProducerAppendInfo.append). A new epoch after missing offsets shows a marker that is gone.
func (t *txns) extend(r *run, e *inspect.Entry) {
	if r.first != none && (e.Control() || e.ProducerEpoch > r.epoch && t.gap > r.last) {
		t.unmarked[e.ProducerID] = append(t.unmarked[e.ProducerID], span{r.first, e.BaseOffset})
		r.first = none
	}
	if e.Control() {
		return
	}
	if r.first == none {
		r.first = e.BaseOffset
	}
	r.last, r.epoch = e.LastOffset(), e.ProducerEpoch
}

// stable is the last stable offset of a log that ends at an offset.
func (t *txns) stable(end int64) int64 {
	for _, o := range t.open {
		end = min(end, o.first)
	}
	return end
}

// state tells what has become of a batch.
func (t *txns) state(e *inspect.Entry) state {
	if !e.Transactional() || e.Control() {
		return committed
	}
	if i, ok := t.at[e.ProducerID]; ok && t.open[i].first <= e.BaseOffset {
		return undecided
	}
	list, differs := t.served[e.ProducerID]
	if !differs {
		list = t.aborted[e.ProducerID]
	}
	if _, ok := covering(list, e); ok {
		return aborted
	}
	return committed
}

// misindexed reports whether the transaction indexes and markers disagree about a batch.
func (t *txns) misindexed(e *inspect.Entry) bool {
	if len(t.served) == 0 || !e.Transactional() || e.Control() || e.Count == 0 {
		return false
	}
	_, marked := covering(t.aborted[e.ProducerID], e)
	state := t.state(e)
	return state != undecided && marked != (state == aborted)
}

// openSince is where the open transaction of a producer began, -1 if it has none.
func (t *txns) openSince(producer int64) int64 {
	if i, ok := t.at[producer]; ok {
		return t.open[i].first
	}
	return -1
}

// hanging lists what is open, by offset.
func (t *txns) hanging() []ongoing {
	return slices.SortedFunc(slices.Values(t.open), func(a, b ongoing) int {
		return int(min(max(a.first-b.first, -1), 1))
	})
}
