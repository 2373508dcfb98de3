package main

import (
	"bufio"
	"fmt"
	"io"
	"iter"
	"math"
	"os"
	"path/filepath"
	"time"

	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

// mapFrom is the size from which a file is mapped instead of read: a partition may be larger than
// memory.
const mapFrom = 1 << 20

// readDirectory reads the files of a partition directory.
func readDirectory(dir string) ([]log.File, error) {
	p, err := openPartition(dir)
	if err != nil {
		return nil, err
	}
	defer p.Close()
	return readSnapshot(p.Snapshot)
}

// readSnapshot reads or maps all files of a directory, except a running broker's temporary ones.
func readSnapshot(s *logdir.Snapshot) ([]log.File, error) {
	if s.Only != "" {
		return nil, requireLogs(s)
	}
	var files []log.File
	for _, f := range logdir.WithoutSettings(s.Files) {
		path := filepath.Join(s.Path, f.Name)
		switch {
		case s.Live && logdir.Temporary(f.Name):
			continue
		case f.Fault != "":
			return nil, fmt.Errorf("%s: %s", path, f.Fault)
		case f.Size > math.MaxInt32:
			return nil, fmt.Errorf("%s has %d bytes; the maximum for a partition file is %d",
				path, f.Size, math.MaxInt32)
		}
		data, err := readFile(f)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		files = append(files, log.File{Name: f.Name, Data: data, Modified: f.Modified})
	}
	return files, nil
}

// readFile reads a file, or maps a large one that is on disk.
func readFile(f inspect.File) (data []byte, err error) {
	disk, ok := f.Data.(interface {
		Use(func(*os.File) error) error
	})
	if ok && f.Size >= mapFrom && disk.Use(func(file *os.File) error {
		data, err = mapped(file, f.Size)
		return err
	}) == nil {
		return data, nil
	}
	data = make([]byte, f.Size)
	_, err = io.ReadFull(io.NewSectionReader(f.Data, 0, f.Size), data)
	return data, err
}

// noFile says what stands in the place of a file.
func noFile(m os.FileMode) string { return logdir.NotAFile(m) }

// outside checks that a path to be written does not lie in a directory that is only read.
func outside(dir, path string) error {
	dir, path = resolved(dir), resolved(path)
	if rel, err := filepath.Rel(dir, path); err == nil && filepath.IsLocal(rel) {
		return fmt.Errorf("%s is inside the source directory; choose another output "+
			"directory", path)
	}
	for child := path; filepath.Dir(child) != child; child = filepath.Dir(child) {
		_, valid := inspect.PartitionName(filepath.Base(child))
		if _, err := os.Stat(child); err == nil && child != path {
			break
		}
		if !valid && logdir.IsRoot(filepath.Dir(child)) {
			return fmt.Errorf("%s would keep the broker from starting, because its name is not "+
				"TOPIC-PARTITION; choose an output directory outside log.dirs", child)
		}
	}
	return nil
}

// outsideRunningBroker rejects an output path in a log directory that is in use. A symbolic link
// can lead into that directory or out of it, and the broker follows both.
func outsideRunningBroker(path string) error {
	abs, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	for _, dir := range []string{abs, resolved(path)} {
		for ; filepath.Dir(dir) != dir; dir = filepath.Dir(dir) {
			if logdir.InUse(dir) {
				return fmt.Errorf("%s is in the log directory of a running broker, which may load "+
					"or delete it; choose an output directory outside %s", path, dir)
			}
		}
	}
	return nil
}

// resolved is a path without links, as far as it exists.
func resolved(path string) string {
	abs, err := filepath.Abs(path)
	if err != nil {
		return filepath.Clean(path)
	}
	if real, err := filepath.EvalSymlinks(abs); err == nil {
		return real
	}
	if parent := filepath.Dir(abs); parent != abs {
		return filepath.Join(resolved(parent), filepath.Base(abs))
	}
	return abs
}

// writeDirectory writes files with their modification times.
func writeDirectory(dir string, files []log.File) error {
	return fillDirectory(dir, func(write log.FileVisitor) error {
		for _, f := range files {
			piece := func(yield func([]byte) bool) { yield(f.Data) }
			if err := write(f.Name, f.Modified, piece); err != nil {
				return err
			}
		}
		return nil
	})
}

// fillDirectory makes a directory and writes the files that are named to write, piece by piece.
// If that fails, the error says that the directory is not complete.
func fillDirectory(dir string, each func(write log.FileVisitor) error) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return plain(err)
	}
	begun := false
	err := each(func(name string, modified int64, pieces iter.Seq[[]byte]) error {
		begun = true
		path := filepath.Join(dir, name)
		if err := writePieces(path, pieces); err != nil {
			return plain(err)
		}
		at := time.UnixMilli(modified)
		return plain(os.Chtimes(path, at, at))
	})
	if err != nil && begun {
		return fmt.Errorf("%w; the output in %s is incomplete", err, dir)
	}
	return err
}

// writePieces writes a new file; one that is there already stays as it is.
func writePieces(path string, pieces iter.Seq[[]byte]) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	w := bufio.NewWriterSize(f, 1<<20)
	for p := range pieces {
		if _, err = w.Write(p); err != nil {
			break
		}
	}
	if flushed := w.Flush(); err == nil {
		err = flushed
	}
	if closed := f.Close(); err == nil {
		err = closed
	}
	return err
}
