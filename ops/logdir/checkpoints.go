package logdir

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/survey"
)

const (
	recoveryCheckpoint = "recovery-point-offset-checkpoint"
	metaProperties     = "meta.properties"
)

// parsedCheckpoint is the content of one version of a checkpoint file.
type parsedCheckpoint struct {
	size, modified int64
	entries        map[string]int64
	fault          string
}

// checkpoints returns what the checkpoint files beside a partition say about it.
func (c *Checker) checkpoints(s *Snapshot) (list []inspect.Checkpoint) {
	for _, f := range s.parent {
		if !isRootFile(f.Name) || f.Name == metaProperties || f.Data == nil {
			continue
		}
		list = append(list, c.parse(s, f).of(f.Name, s.Name))
	}
	return list
}

// LogStart returns a partition's entry in log-start-offset-checkpoint, or 0. A malformed file is an
// error, as it is for a broker.
func (c *Checker) LogStart(s *Snapshot) (int64, error) {
	for _, x := range c.checkpoints(s) {
		switch {
		case x.File != survey.StartCheckpoint:
		case x.Fault != "":
			return 0, fmt.Errorf("%s: %s", filepath.Join(s.Path, "..", x.File), x.Fault)
		default:
			return max(x.Offset, 0), nil
		}
	}
	return 0, nil
}

// CheckpointedEnd returns the offset that a log must reach according to the readable checkpoints,
// or 0. A running broker's high watermark does not count: it may be older than a truncation.
func (c *Checker) CheckpointedEnd(s *Snapshot) (end int64) {
	for _, x := range c.checkpoints(s) {
		if x.File == recoveryCheckpoint || x.File == survey.HWCheckpoint && !s.Live {
			end = max(end, x.Offset)
		}
	}
	return end
}

// ParseCheckpoints returns what checkpoint files, given as texts by name, say about a partition.
func ParseCheckpoints(partition string, texts map[string]string) (list []inspect.Checkpoint) {
	for _, name := range rootFiles {
		if text, ok := texts[name]; ok && name != metaProperties {
			var p parsedCheckpoint
			p.read(text)
			list = append(list, p.of(name, partition))
		}
	}
	return list
}

func (p *parsedCheckpoint) read(text string) {
	var err error
	p.entries, err = survey.Entries(text)
	if err != nil {
		p.entries, p.fault = nil, "line "+err.Error()
	}
}

func (p *parsedCheckpoint) of(file, partition string) inspect.Checkpoint {
	offset, listed := p.entries[partition]
	if !listed {
		offset = inspect.NoOffset
	}
	return inspect.Checkpoint{File: file, Offset: offset, Fault: p.fault}
}

func (c *Checker) parse(s *Snapshot, f inspect.File) *parsedCheckpoint {
	c.mu.Lock()
	defer c.mu.Unlock()
	path := filepath.Join(filepath.Dir(s.Path), f.Name)
	if onDisk, ok := f.Data.(*diskFile); ok {
		path = onDisk.path
	}
	if p := c.parsed[path]; p != nil && p.size == f.Size && p.modified == f.Modified {
		return p
	}
	p := &parsedCheckpoint{size: f.Size, modified: f.Modified}
	if file, err := s.Checkpoint(f.Name); err != nil {
		p.fault = err.Error()
	} else {
		p.read(file.Text)
	}
	if c.parsed == nil {
		c.parsed = map[string]*parsedCheckpoint{}
	}
	c.parsed[path] = p
	return p
}

// usesZooKeeper reports whether meta.properties has version 0, which KRaft does not write. If the
// file is missing or unreadable, KRaft is not ruled out.
func (s *Snapshot) usesZooKeeper() bool {
	file, err := s.Checkpoint(metaProperties)
	return err == nil && file != nil && slices.Contains(strings.Fields(file.Text), "version=0")
}

// Absent returns the paths of the partitions that have a recovery point above 0 in a checked log
// directory, but no directory there. The other checkpoints keep entries of deleted partitions.
func (c *Checker) Absent(dirs []Dir) (paths []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	present, roots := map[string]bool{}, map[string]Dir{}
	note := func(root, directory string) {
		name, _ := inspect.PartitionName(directory)
		present[filepath.Join(root, name)] = true
	}
	for _, d := range dirs {
		root := filepath.Dir(d.Path)
		note(root, d.Name)
		roots[root] = d
	}
	for root, d := range roots {
		if d.open != nil {
			root = filepath.Dir(realPath(d.Path))
		}
		p := c.parsed[filepath.Join(root, recoveryCheckpoint)]
		if p == nil {
			continue
		}
		if d.open != nil { // the user may have named only some partitions
			entries, err := os.ReadDir(root)
			if err != nil {
				continue
			}
			for _, e := range entries {
				note(root, e.Name())
			}
		}
		for name := range p.entries {
			if p.entries[name] > 0 && !present[filepath.Join(root, name)] {
				paths = append(paths, filepath.Join(d.Path, "..", name))
			}
		}
	}
	slices.Sort(paths)
	return paths
}
