package inspect

import "fmt"

// Timestamps are milliseconds. Numbers below and above these are far from any clock: what is meant
// is seconds, or microseconds.
const (
	secondsBelow = 100_000_000_000     // March 1973
	microsAbove  = 100_000_000_000_000 // November 5138
)

// lateAfterMs is how long after its last record a transaction counts as hanging: the longest
// timeout that a coordinator grants by default, and the five minutes that a broker adds
// (transaction.max.timeout.ms, ProducerStateManager.LATE_TRANSACTION_BUFFER_MS).
const lateAfterMs = (15 + 5) * 60 * 1000

// oddTimes tells of the first segment whose largest timestamp is that of no clock.
func (d *directory) oddTimes() {
	for i := range d.report.Segments {
		s := &d.report.Segments[i]
		what := fmt.Sprintf("the largest timestamp of the segment is %s UTC", Clock(s.MaxTimestamp))
		switch {
		case s.Batches == 0:
			continue
		case s.MaxTimestamp > microsAbove:
			d.found.file(Warning, "time-far-ahead", s.File, NoOffset,
				what+": a producer may have written microseconds",
				"Until then, retention.ms deletes neither this segment nor later ones. "+
					"Check the producer's clock and units, and set "+
					"message.timestamp.after.max.ms to reject such records. To free space, "+
					"see highwater explain delete-records; that "+
					"deletes valid records too.")
			return
		case s.MaxTimestamp > 0 && s.MaxTimestamp < secondsBelow:
			d.found.file(Warning, "time-far-back", s.File, NoOffset,
				what+": a producer may have written seconds",
				"With cleanup.policy=delete, the next retention check deletes the segment; "+
					"back it up if you need it. Check the producer's clock and units, or "+
					"set message.timestamp.type=LogAppendTime.")
			return
		}
	}
}

// openTransactions tells of the oldest open one, behind which nobody reads who reads committed
// records, and how long its producer has been silent by the timestamps of the log.
func (d *directory) openTransactions() {
	open, newest := 0, int64(-1)
	var oldest *Producer
	for i := range d.producers.list {
		p := &d.producers.list[i]
		if p.OpenFirst == NoOffset {
			continue
		}
		if open++; oldest == nil || p.OpenFirst < oldest.OpenFirst {
			oldest = p
		}
	}
	if open == 0 {
		return
	}
	segments := d.report.Segments
	for i := range segments {
		newest = max(newest, segments[i].MaxTimestamp)
	}
	level, key, age := Note, "txn-open", ""
	if silent := newest - oldest.LastTimestamp; oldest.LastTimestamp >= 0 && silent > lateAfterMs {
		level, key = Warning, "txn-hanging"
		age = fmt.Sprintf("; its last write is %d minutes older than the newest record",
			silent/60_000)
		if hours := silent / 3_600_000; hours >= 2 {
			age = fmt.Sprintf("; its last write is %d hours older than the newest record",
				hours)
		}
	}
	d.found.file(
		level,
		key,
		segments[len(segments)-1].File,
		NoOffset,
		fmt.Sprintf(
			"%s open; the oldest belongs to producer %d and starts at offset %d%s",
			plural(
				int64(open),
				"transaction is",
				"transactions are",
			),
			oldest.ID,
			oldest.OpenFirst,
			age,
		),
		fmt.Sprintf(
			"Compaction and read_committed consumers stop at offset %d. The transaction may "+
				"be running or hanging, or this replica may have missed its marker. Run "+
				"kafka-transactions.sh find-hanging with this broker's --broker-id, and "+
				"highwater compare against another replica. If it hangs on the leader, see "+
				"highwater explain abort-transaction; an abort discards "+
				"the transaction's records.",
			oldest.OpenFirst,
		),
	)
}
