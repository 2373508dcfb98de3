package world

import (
	"cmp"
	"hash/crc32"
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/replica"
	"highwater/text/sorting"
)

// Reading is what a consumer got that read a partition from its beginning.
type Reading struct {
	// From is the first offset asked for, Next the position after the last record.
	From, Next int64
	// Epoch is the leader epoch of the last record, -1 if there was none.
	Epoch int32
	// Records is how many records it got, Tombstones how many of them had a null value.
	Records, Tombstones int64
	// Rows is the table that it would build, the last value of each key, by offset: the first
	// RowsMax of them. Keys is how many there are.
	Rows []Row
	Keys int64
	// RemoteFetches is how many fetches only the object store could answer, with RemoteBytes.
	RemoteFetches, RemoteBytes int64
}

// RowsMax is how many rows of a table are kept.
const RowsMax = 64

// rowBytes is how much of a value a row shows.
const rowBytes = 48

// Row is one key of a consumer's table. Its Key is whole, and its Value shortened.
type Row struct {
	Key, Value string
	Offset     int64
}

// TableRow is a Row that can be compared with another replica's, however long its value is.
type TableRow struct {
	Row
	restSum uint32 // the checksum of what Value leaves out
}

// SameValue compares the whole values of two rows.
func (r TableRow) SameValue(other TableRow) bool {
	return r.Value == other.Value && r.restSum == other.restSum
}

// Table returns all the rows of Read by their keys, however many there are.
func Table(l *log.Log, committed bool) map[string]TableRow {
	rows := map[string]TableRow{}
	Poll(l, committed, l.LogStart, func(r *record.Record) bool {
		switch {
		case r.Key == nil:
		case r.Value == nil:
			delete(rows, string(r.Key))
		default:
			rest := r.Value[min(len(r.Value), rowBytes):]
			rows[string(r.Key)] = TableRow{Row: rowOf(r), restSum: crc32.ChecksumIEEE(rest)}
		}
		return true
	})
	return rows
}

func rowOf(r *record.Record) Row {
	return Row{Key: string(r.Key), Value: text(r.Value), Offset: r.Offset}
}

// Read reads a log from its start to its end, as a consumer does: aborted transactions are left
// out if committed, control records always (Fetcher.CompletedFetch).
func Read(l *log.Log, committed bool) Reading { return ReadFrom(l, committed, l.LogStart) }

// ReadFrom reads a log from an offset on.
func ReadFrom(l *log.Log, committed bool, from int64) Reading {
	t := table{at: make(map[string]int)}
	t.From = from
	t.Next, t.Epoch = Poll(l, committed, from, t.add), log.UndefinedEpoch
	if t.Next > from {
		t.Epoch, _ = l.Epochs.EpochAt(t.Next - 1)
	}
	t.remote(l)
	return t.close()
}

// remote counts the fetches that only the object store can answer.
func (t *table) remote(l *log.Log) {
	for at := t.From; at < t.Next && l.OnlyRemote(at); {
		r := l.Fetch(at, log.ReadUncommitted, consumer.FetchBytes)
		if len(r.Batches) == 0 {
			return
		}
		t.RemoteFetches++
		t.RemoteBytes += int64(r.Size)
		at = r.Next(at)
	}
}

// Poll hands a consumer's records to a function, from an offset on, until that wants no more, and
// returns where it would read on. Aborted transactions are left out if committed, control records
// always (Fetcher.CompletedFetch). A record is valid only during the call.
func Poll(l *log.Log, committed bool, from int64, take func(*record.Record) bool) int64 {
	iso := log.ReadUncommitted
	if committed {
		iso = log.ReadCommitted
	}
	for {
		ask := api.FetchPart{Offset: from, LastEpoch: log.UndefinedEpoch}
		r := replica.Read(l, ask, iso, consumer.FetchBytes)
		if len(r.Batches) == 0 || r.Batches[len(r.Batches)-1].NextOffset() <= from {
			return from
		}
		if !consumer.Walk(consumer.Visible(r.Batches, r.Aborted), from,
			func(r *record.Record, _ int32) bool {
				from = r.Offset
				return take(r)
			}) {
			return from
		}
		from = r.Batches[len(r.Batches)-1].NextOffset()
	}
}

type table struct {
	Reading
	rows []Row
	at   map[string]int // key to its index in rows
}

func (t *table) add(r *record.Record) bool {
	t.Records++
	if r.Value == nil {
		t.Tombstones++
	}
	if r.Key == nil {
		return true
	}
	i, known := t.at[string(r.Key)]
	if known {
		t.rows[i].Offset = -1
	}
	if r.Value == nil {
		return true
	}
	t.at[string(r.Key)] = len(t.rows)
	t.rows = append(t.rows, rowOf(r))
	return true
}

func (t *table) close() Reading {
	live := slices.DeleteFunc(t.rows, func(r Row) bool { return r.Offset < 0 })
	sorting.Stable(live, func(a, b Row) int { return cmp.Compare(a.Offset, b.Offset) })
	t.Keys = int64(len(live))
	t.Rows = slices.Clone(live[:min(len(live), RowsMax)])
	return t.Reading
}

// text shows bytes as far as they are text.
func text(b []byte) string {
	s := string(b[:min(len(b), rowBytes)])
	if len(b) > rowBytes {
		s += "…"
	}
	return s
}
