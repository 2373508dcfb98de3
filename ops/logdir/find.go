package logdir

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/wildcard"
)

// depthMax is how many levels below a path partitions are looked for.
const depthMax = 4

// Find returns the directories at or below a path: a partition or one of its files, a directory
// tree, an archive, or a directory inside an archive, as in logs.zip/kafka/orders-0.
func Find(path string) (*Source, error) {
	info, err := os.Stat(path)
	if err != nil {
		return findInArchive(filepath.Clean(path), pathError(path, err))
	}
	if !info.IsDir() {
		return findFile(path)
	}
	s := &Source{}
	if err := s.walk(diskDir(path), 0); err != nil {
		return nil, err
	}
	if len(s.Dirs) == 0 {
		return nil, fmt.Errorf("%s %w", path, ErrNoSegments)
	}
	return s, nil
}

func pathError(path string, err error) error {
	return fmt.Errorf("%s: %w", path, wildcard.Cause(path, errors.Unwrap(err)))
}

// realPath resolves links and relative names as far as it can.
func realPath(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

// IsRoot reports whether a directory is one of a broker's log.dirs.
func IsRoot(dir string) bool {
	return slices.ContainsFunc(rootFiles, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	})
}

// InUse reports whether a directory is a log directory that a running broker has locked.
func InUse(dir string) bool { return IsRoot(dir) && locked(dir) }

func diskDir(path string) Dir {
	target := realPath(path)
	return Dir{Name: filepath.Base(target), Path: path, InLogDir: IsRoot(filepath.Dir(target)),
		open: openDisk}
}

func findFile(path string) (*Source, error) {
	f := openFile(path, false)
	if f.Denied {
		f.Fault = os.ErrPermission.Error()
	}
	if f.Fault != "" {
		return nil, fmt.Errorf("%s: %s", path, f.Fault)
	}
	switch format := Identify(f); {
	case format == Archive && !isLog(f.Name):
		f.Name = filepath.ToSlash(filepath.Clean(path))
		s, err := FromFiles([]inspect.File{f})
		if err == nil && !strings.HasPrefix(s.Dirs[0].Path+"/", f.Name+"/") {
			s.Dirs[0].Only = s.Dirs[0].files[0].Name // one compressed file, not an archive
		}
		return s, err
	case format != "":
		return nil, &FormatError{path, format}
	}
	d := diskDir(filepath.Dir(path))
	d.Only = f.Name
	if !inspect.LooksLikePartitionFile(f.Name) {
		d.open, d.files = nil, []inspect.File{f}
	}
	return &Source{Dirs: []Dir{d}}, nil
}

// findInArchive resolves a path that leads through an archive, or returns notFound.
func findInArchive(path string, notFound error) (*Source, error) {
	archive := path
	for Identify(openFile(archive, false)) != Archive {
		if filepath.Dir(archive) == archive {
			return nil, notFound
		}
		archive = filepath.Dir(archive)
	}
	s, err := findFile(archive)
	if err != nil {
		return nil, err
	}
	example := s.Dirs[0].Path
	s.Dirs = slices.DeleteFunc(s.Dirs, func(d Dir) bool {
		return !strings.HasPrefix(d.Path+"/", filepath.ToSlash(path)+"/")
	})
	if len(s.Dirs) == 0 {
		s.Close()
		return nil, fmt.Errorf("%s: no such partition in the archive; try %s", path, example)
	}
	return s, nil
}

func (s *Source) walk(d Dir, depth int) error {
	if d.InLogDir && depth > 0 {
		s.Dirs = append(s.Dirs, d)
		return nil
	}
	entries, err := os.ReadDir(d.Path)
	if err != nil && depth == 0 {
		return pathError(d.Path, err)
	}
	// An unreadable directory is listed too, so that its error is shown.
	if err != nil || slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		return inspect.LooksLikePartitionFile(e.Name())
	}) {
		s.Dirs = append(s.Dirs, d)
		if !slices.ContainsFunc(entries, os.DirEntry.IsDir) || !IsRoot(d.Path) {
			return nil
		}
	}
	root := IsRoot(d.Path)
	for _, e := range entries {
		path := filepath.Join(d.Path, e.Name())
		if strings.HasSuffix(path, "-v1.log") && Identify(openFile(path, false)) == Redpanda {
			return &FormatError{path, Redpanda}
		}
		info, err := os.Stat(path)
		if err != nil || !info.IsDir() || depth == depthMax || ignoredByBroker(e.Name()) {
			continue
		}
		child := Dir{Name: e.Name(), Path: path, InLogDir: root, open: openDisk}
		if err := s.walk(child, depth+1); err != nil {
			return err
		}
	}
	return nil
}
