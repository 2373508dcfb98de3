package main

import (
	"fmt"
	"path/filepath"

	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
	"highwater/ops/survey"
)

// Checkpoint files of a log directory, which lie beside its partitions.
const (
	cleanerCheckpoint  = "cleaner-offset-checkpoint"
	hwCheckpoint       = "replication-offset-checkpoint"
	startCheckpoint    = "log-start-offset-checkpoint"
	recoveryCheckpoint = "recovery-point-offset-checkpoint"
)

// checkpointFlags are the flags that replace a checkpoint.
var checkpointFlags = map[string]string{
	startCheckpoint: "start", hwCheckpoint: "hw", cleanerCheckpoint: "dirty",
}

// beside looks a partition up in a checkpoint file of its log directory. file is nil without one,
// and known says that it lists the partition. A malformed file is an error, as it is for a broker.
func beside(s *logdir.Snapshot, name string) (offset int64, known bool, file *logdir.Checkpoint,
	err error) {
	if file, err = s.Checkpoint(name); file == nil {
		return 0, false, nil, err
	}
	offset, known, err = survey.Lookup(file.Text, s.Name)
	if err != nil {
		err = fmt.Errorf("%s:%w", filepath.Join(s.Path, "..", name), err)
	}
	return offset, known, file, err
}

// qualifyHighWatermark says how far a checkpoint that is older than the log can be trusted.
func (c *cleaning) qualifyHighWatermark(p *partition, written int64) {
	lowerBound, obsolete := survey.StaleHighWatermark(p.files, c.hw, written)
	if lowerBound {
		c.read = append(c.read, "the checkpoint is older than the last write, so this high "+
			"watermark is only a lower bound")
	}
	if obsolete {
		c.hw = -1
		c.read = append(c.read, "its segment has rolled since, so the log end is used instead")
	}
}

// readBeside takes from the checkpoint files beside the directory what no flag has said, and notes
// what it took and what has to be assumed.
func (c *cleaning) readBeside(p *partition) error {
	c.unchecked = nil
	for _, x := range []struct {
		file string
		to   *int64
	}{{startCheckpoint, &c.start}, {hwCheckpoint, &c.hw}, {cleanerCheckpoint, &c.checkpoint}} {
		flag := checkpointFlags[x.file]
		if c.given[flag] {
			continue
		}
		offset, known, file, err := beside(p.Snapshot, x.file)
		if err != nil {
			return fmt.Errorf("%w; pass -%s to skip this file", err, flag)
		}
		if known {
			*x.to = offset
			c.read = append(c.read, fmt.Sprintf("-%s %d from %s", flag, offset, x.file))
		}
		switch {
		case x.file == hwCheckpoint && known:
			c.qualifyHighWatermark(p, file.Modified)
		case x.file == startCheckpoint && file == nil:
			c.skip("log-start", "the log start offset (assumed to be the first segment's; see "+
				"-start)")
		case x.file == cleanerCheckpoint && file == nil:
			c.skip("cleaner-checkpoint", "earlier compactions (no "+cleanerCheckpoint+
				" in the parent directory, so all of the log counts as dirty; see -dirty)")
		}
	}
	if c.hw < 0 {
		c.skip("high-watermark", "the high watermark (assumed to be the log end; see -hw)")
	}
	return nil
}

func (c *cleaning) skip(key, text string) {
	c.unchecked = append(c.unchecked, notChecked(key, text))
}

func notChecked(key, text string) inspect.Unchecked {
	return inspect.Unchecked{Key: key, First: inspect.NoOffset, Last: inspect.NoOffset, Text: text}
}

// noteAdjusted says where a broker, and so the answer, departs from the given offsets.
func (c *cleaning) noteAdjusted(l *log.Log) {
	if c.hw > l.EndOffset {
		c.read = append(c.read, fmt.Sprintf("a high watermark of %d is above the log end, so %d "+
			"is used", c.hw, l.EndOffset))
	}
	if c.checkpoint > l.EndOffset || c.checkpoint >= 0 && c.checkpoint < l.LogStart {
		c.read = append(c.read, fmt.Sprintf("a first dirty offset of %d is outside the log, so "+
			"%d is used", c.checkpoint, l.LogStart))
	}
}
