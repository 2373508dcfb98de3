package view

import (
	"slices"

	"highwater/core/log"
	"highwater/core/record"
)

// placesMax is how many batches from the end of a log are searched for one.
const placesMax = 2000

// PlacesOf finds where a batch is in a log: it may be there more than once.
func PlacesOf(l *log.Log, heads []record.Header) []int64 {
	if l == nil || len(heads) == 0 {
		return nil
	}
	var out []int64
	left := placesMax
	for i := len(l.Segments) - 1; i >= 0 && left > 0; i-- {
		batches := l.Segments[i].Batches
		for j := len(batches) - 1; j >= 0 && left > 0; j-- {
			left--
			if hasBatch(heads, &batches[j].Header) {
				out = append(out, batches[j].BaseOffset)
			}
		}
	}
	slices.Reverse(out)
	return out
}

// hasBatch tells that one of the headers is of the same batch as b. A leader changes offset and
// epoch, which the CRC does not cover.
func hasBatch(heads []record.Header, b *record.Header) bool {
	return slices.ContainsFunc(heads, func(a record.Header) bool {
		return a.CRC == b.CRC && a.Count == b.Count && a.BaseSequence == b.BaseSequence &&
			a.ProducerID == b.ProducerID && a.ProducerEpoch == b.ProducerEpoch
	})
}
