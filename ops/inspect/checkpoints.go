package inspect

import (
	"fmt"
	"slices"
)

// Checkpoint files of a log directory.
const (
	recoveryCheckpoint = "recovery-point-offset-checkpoint"
	hwCheckpoint       = "replication-offset-checkpoint"
	startCheckpoint    = "log-start-offset-checkpoint"
	cleanerCheckpoint  = "cleaner-offset-checkpoint"
)

// Checkpoint is what one checkpoint file of the log directory says about a partition.
type Checkpoint struct {
	// File is the file's name, such as recovery-point-offset-checkpoint.
	File string
	// Offset is the partition's entry, or NoOffset if it has none.
	Offset int64
	// Fault says why the file could not be read or parsed.
	Fault string
}

// checkpoint returns the partition's entry in a file, or NoOffset, and whether the file was read.
func (o *Options) checkpoint(file string) (offset int64, read bool) {
	for _, c := range o.Checkpoints {
		if c.File == file && c.Fault == "" {
			return c.Offset, true
		}
	}
	return NoOffset, false
}

// CheckEnd returns the findings about checkpoints that are unreadable or above a log end offset.
// With live, a broker is using the directory.
func CheckEnd(checkpoints []Checkpoint, end int64, live bool) []Finding {
	var found findings
	opt := Options{Checkpoints: checkpoints}
	for _, c := range checkpoints {
		if c.Fault != "" {
			found.file(Warning, "checkpoint-file", c.File, NoOffset,
				"the file cannot be used: "+c.Fault,
				"If the broker cannot read it either, the whole log directory goes offline.")
		}
	}
	beyond := func(level Level, key, file, name, kafka string) bool {
		offset, _ := opt.checkpoint(file)
		if offset > end {
			found.add(Finding{Level: level, Key: key, File: file, Position: NoOffset, First: end,
				Last: offset - 1, Kafka: kafka,
				What: fmt.Sprintf("the %s is %d, but the log ends at %d", name, offset, end)})
		}
		return offset > end
	}
	// A truncation rewrites the recovery point at once (LogManager.truncateTo), but leaves the high
	// watermark and the log start offset to periodic tasks.
	periodic := Warning
	if live {
		periodic = Note
	}
	lost := beyond(Error, "recovery-point-beyond", recoveryCheckpoint, "recovery point",
		"The broker had flushed these offsets, so segments were lost or cut short, unless this is "+
			"an incomplete copy. A broker starts without them and reuses the offsets if it is the "+
			"leader. Run highwater compare against another replica before starting it.") ||
		beyond(periodic, "high-watermark-beyond", hwCheckpoint, "checkpointed high watermark",
			"These committed offsets are not in the files: they were lost, as in a power failure, "+
				"or the log was truncated or copied within seconds of the checkpoint. Run "+
				"highwater compare against another replica before starting the broker.")
	beyond(periodic, "log-start-beyond", startCheckpoint, "checkpointed log start offset",
		"If it is still so at startup, the broker deletes all segments. Back them up.")
	if !lost {
		beyond(Note, "cleaner-checkpoint-beyond", cleanerCheckpoint, "first dirty offset",
			"The cleaner ignores the entry and starts from the log start offset.")
	}
	return found.list
}

// checkCheckpoints compares the log with the checkpoints beside it.
func (d *directory) checkCheckpoints() {
	if d.opt.Partial || d.denied || d.found.incomplete {
		return
	}
	end, known := d.end()
	if !known {
		end = 1<<63 - 1
	}
	// Lost records matter more than any other finding of their level, so they come first.
	for _, f := range slices.Backward(CheckEnd(d.opt.Checkpoints, end, d.live)) {
		d.found.addFirst(f)
	}
}

// end returns the log end offset. It is not known if damage hides the last segment's last batches.
func (d *directory) end() (offset int64, known bool) {
	segments := d.afterSwaps()
	if len(segments) == 0 {
		return d.opt.LogStart, true
	}
	last := &segments[len(segments)-1]
	return last.next, last.Result == "end" || last.torn && last.Good == last.Walked
}

// closedCleanly reports whether the last segment's indexes are trimmed and the recovery point is at
// its end, as a clean shutdown leaves them.
func (w *walker) closedCleanly(last *parts, end int64) bool {
	flushed, _ := w.opt.checkpoint(recoveryCheckpoint)
	return flushed == end && last.index != nil && !last.inUse()
}

// checkStart reports a log that starts after its leader epochs. Retention and DeleteRecords trim
// the epochs with the log (UnifiedLog.maybeIncrementLogStartOffset); tiered storage does not.
func (d *directory) checkStart() {
	first := &d.report.Segments[0]
	if len(d.epochs) == 0 || d.opt.Config.RemoteStorage {
		return
	}
	if start := max(d.epochs[0].StartOffset, d.opt.LogStart); start < first.Base {
		d.found.add(Finding{Level: Note, Key: "log-start-missing", File: epochsName,
			Position: NoOffset, First: start, Last: first.Base - 1,
			What: fmt.Sprintf("the leader epochs cover offsets from %d, but the first segment "+
				"starts at %d", start, first.Base),
			Kafka: "This is normal with tiered storage. Otherwise the first segments were " +
				"probably lost, because retention also trims the epochs. Run highwater compare " +
				"against another replica."})
	}
}
