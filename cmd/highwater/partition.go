package main

import (
	"fmt"
	"path/filepath"

	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

// partition is a snapshot of a directory, or of one file with the others of its segment.
type partition struct {
	*logdir.Snapshot
	name   string
	files  []inspect.File
	source *logdir.Source
}

// Close releases the files.
func (p *partition) Close() {
	p.Snapshot.Close()
	p.source.Close()
}

func errManyPartitions(path string, dirs []logdir.Dir) error {
	return fmt.Errorf("%s holds %d directories; specify one partition, for example %s", path,
		len(dirs), dirs[len(dirs)-1].Path)
}

// openPartition opens the only partition at or below a path, which may be an archive.
func openPartition(path string) (*partition, error) {
	source, err := logdir.Find(path)
	if err != nil {
		return nil, err
	}
	if len(source.Dirs) > 1 {
		source.Close()
		return nil, errManyPartitions(path, source.Dirs)
	}
	s, err := source.Dirs[0].Open()
	if err != nil {
		source.Close()
		return nil, err
	}
	return &partition{s, s.Name, s.Files, source}, nil
}

// openLogs opens a partition directory whose segments are all readable.
func openLogs(path string) (*partition, error) {
	p, err := openPartition(path)
	if err != nil {
		return nil, err
	}
	if err := requireLogs(p.Snapshot); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// requireLogs rejects unreadable segments, whose records would otherwise seem to be missing.
func requireLogs(s *logdir.Snapshot) error {
	logs := inspect.Logs(s.Files)
	if s.Only != "" {
		return fmt.Errorf("%s is not a partition directory", filepath.Join(s.Path, s.Only))
	}
	if len(logs) == 0 {
		return fmt.Errorf("%s has no .log file: its segments were lost or not copied, or it is "+
			"not a partition directory", s.Path)
	}
	for _, f := range logs {
		if f.Denied {
			f.Fault = "permission denied; run as the broker's user"
		}
		if f.Fault != "" {
			return fmt.Errorf("%s: %s", filepath.Join(s.Path, f.Name), f.Fault)
		}
	}
	return nil
}
