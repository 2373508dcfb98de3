package main

import (
	"fmt"
	"highwater/core/survey"
	"os"
	"path/filepath"
)

// Checkpoint files of a log directory, which lie beside its partitions.
const (
	cleanerCheckpoint  = "cleaner-offset-checkpoint"
	hwCheckpoint       = "replication-offset-checkpoint"
	startCheckpoint    = "log-start-offset-checkpoint"
	recoveryCheckpoint = "recovery-point-offset-checkpoint"
)

// checkpointMax bounds what is read of a checkpoint file.
const checkpointMax = 16 << 20

// beside looks a partition up in a checkpoint file beside its directory. there says that the file
// is there, known that it has the partition. A file that is not one of Kafka's is an error, as it
// is for a broker.
func beside(dir, file string) (offset int64, known, there bool, err error) {
	dir = resolved(dir)
	path := filepath.Join(filepath.Dir(dir), file)
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return 0, false, false, nil
	}
	data, err := readLimited(path, checkpointMax)
	if err != nil {
		return 0, false, true, err
	}
	offset, known, err = survey.Lookup(string(data), filepath.Base(dir))
	if err != nil {
		err = fmt.Errorf("%s:%w", path, err)
	}
	return offset, known, true, err
}

// readBeside takes from the checkpoint files beside the directory what no flag has said, and tells
// what it took.
func (c *cleaning) readBeside() error {
	for _, x := range []struct {
		flag, file string
		to         *int64
	}{
		{"start", startCheckpoint, &c.start},
		{"hw", hwCheckpoint, &c.hw},
		{"dirty", cleanerCheckpoint, &c.checkpoint},
	} {
		if c.given[x.flag] {
			continue
		}
		offset, known, there, err := beside(c.dir, x.file)
		if err != nil {
			return fmt.Errorf("%w; pass -%s to skip this file", err, x.flag)
		}
		if known {
			*x.to = offset
			c.read = append(c.read, fmt.Sprintf("-%s %d from %s", x.flag, offset, x.file))
		}
		if x.flag == "dirty" && !there {
			c.read = append(c.read, "no "+cleanerCheckpoint+
				" in the parent directory: pass the partition's entry with -dirty if it has one")
		}
	}
	return nil
}
