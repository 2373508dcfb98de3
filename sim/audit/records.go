package audit

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/record"
	"highwater/text/sorting"
)

// Describe returns what is remembered of a record.
func Describe(r *record.Record, epoch int32) Record {
	d := Record{Offset: r.Offset, Epoch: epoch, Key: shorten(r.Key), Value: shorten(r.Value),
		Tombstone: r.Value == nil, Related: -1}
	if d.Key != string(r.Key) {
		d.wholeKey = string(r.Key)
	}
	if d.Value != string(r.Value) {
		d.wholeValue = string(r.Value)
	}
	return d
}

// Whole returns the key and the value as they were written. Only these may be compared.
func (r Record) Whole() (key, value string) {
	return cmp.Or(r.wholeKey, r.Key), cmp.Or(r.wholeValue, r.Value)
}

func shorten(b []byte) string {
	text := []rune(string(b[:min(len(b), 4*maxText+1)]))
	if len(text) > maxText {
		return string(text[:maxText]) + "…"
	}
	return string(text)
}

// parse reads a batch that a simulated producer has made, and so cannot be corrupt.
func parse(data []byte) record.Batch {
	b, err := record.Parse(data)
	if err != nil {
		panic(err)
	}
	return b
}

func decode(data []byte) []record.Record {
	b := parse(data)
	records, err := b.Records()
	if err != nil {
		panic(err)
	}
	return records
}

// records describes n records of a write, from an offset on.
func (w *Write) records(from, n int64) (list []Record) {
	for i, r := range decode(w.Data)[from-w.From:][:n] {
		r.Offset = from + int64(i)
		list = append(list, Describe(&r, w.Epoch))
	}
	return list
}

// writesIn returns the writes of any cluster and epoch that overlap some offsets, by offset.
func (a *Audit) writesIn(tp api.TP, from, to int64) (list []*Write) {
	for _, s := range a.streams {
		for w := s.latest; w != nil && s.tp == tp; w = w.previous {
			if w.From < to && from < w.To {
				list = append(list, w)
			}
		}
	}
	sorting.Stable(list, func(x, y *Write) int { return cmp.Compare(x.From, y.From) })
	return list
}

// lastWritten describes n records from an offset on, which a log may no longer have.
func (a *Audit) lastWritten(cluster int, tp api.TP, from, n int64) (list []Record) {
	writes := a.writesIn(tp, from, from+n)
	for offset := from; offset < from+n; offset++ {
		last := latestAt(writes, cluster, offset)
		if last == nil { // a transaction marker
			list = append(list, Record{Offset: offset, Related: -1})
		} else {
			list = append(list, last.records(offset, 1)...)
		}
	}
	return list
}

// latestAt finds the write that has an offset, or nil. It prefers that of a given cluster and,
// within one cluster, that of the latest epoch.
func latestAt(writes []*Write, cluster int, offset int64) (last *Write) {
	for _, w := range writes {
		switch {
		case offset < w.From || offset >= w.To:
		case last == nil, w.Cluster == last.Cluster && w.Epoch > last.Epoch,
			w.Cluster != last.Cluster && w.Cluster == cluster:
			last = w
		}
	}
	return last
}

// writeAt is the write of the latest epoch that has an offset in a cluster, or nil.
func (a *Audit) writeAt(cluster int, tp api.TP, offset int64) *Write {
	w := latestAt(a.writesIn(tp, offset, offset+1), cluster, offset)
	if w == nil || w.Cluster != cluster {
		return nil
	}
	return w
}
