package logdir

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"highwater/ops/archive"
	"highwater/ops/inspect"
)

// ErrNoSegments means that the input holds no partition.
var ErrNoSegments = errors.New("has no segment files; specify a partition directory such as " +
	"topic-0, a log directory, an archive or a .log file")

// Source is the set of directories found in a user's input.
type Source struct {
	Dirs  []Dir
	spool spool
	parts []*Source
}

// Close releases the unpacked archives.
func (s *Source) Close() {
	s.spool.close()
	for _, part := range s.parts {
		part.Close()
	}
}

// Dir is a partition directory, or any other directory in a log directory.
type Dir struct {
	Name, Path string
	// InLogDir says that the parent directory has a broker's checkpoints or meta.properties.
	InLogDir bool
	// Only is the file that was named, if the input was a single file. Path is its directory.
	Only string
	// Wrap, if set, intercepts the reads of Check, for example to cancel them.
	Wrap func(io.ReaderAt) io.ReaderAt

	// open reads a directory on disk. Without it, files and parent hold the content.
	open          func(Dir) (*Snapshot, error)
	files, parent []inspect.File
}

// rootFiles are the files by which a log directory is recognised.
var rootFiles = []string{"cleaner-offset-checkpoint", "replication-offset-checkpoint",
	"log-start-offset-checkpoint", "recovery-point-offset-checkpoint", "meta.properties"}

func isRootFile(name string) bool { return slices.Contains(rootFiles, name) }

// ignoredByBroker reports whether LogManager.loadLogs skips a subdirectory.
func ignoredByBroker(name string) bool { return name == "remote-log-index-cache" }

func baseName(name string) string { return path.Base(filepath.ToSlash(name)) }

func isLog(name string) bool {
	return strings.HasSuffix(name, ".log") && inspect.LooksLikePartitionFile(name)
}

func hasFile(files []inspect.File, match func(name string) bool) bool {
	return slices.ContainsFunc(files, func(f inspect.File) bool { return match(f.Name) })
}

// FromFiles finds the partitions among files whose names are slash-separated paths. Archives are
// unpacked, also those in archives, unless they merely lie in a directory tree that has partitions.
// A directory's name ends in a slash, and its Fault says that it could not be listed.
func FromFiles(all []inspect.File) (*Source, error) {
	s := &Source{Dirs: group(all)}
	u, tried := unpacker{spool: &s.spool}, map[string]bool{}
	for depth := 0; depth == 0 || len(s.Dirs) == 0 && depth < archive.DepthMax; depth++ {
		var unpacked []inspect.File
		for _, f := range all {
			entries := []inspect.File{f}
			beside := len(s.Dirs) > 0 && strings.Contains(f.Name, "/")
			if !beside && !tried[f.Name] && Identify(f) == Archive {
				var err error
				entries, err = u.unpack(f)
				if err != nil {
					s.Close()
					return nil, err
				}
				tried[f.Name] = len(entries) == 1 && entries[0].Name == f.Name
			}
			unpacked = append(unpacked, entries...)
		}
		all, s.Dirs = unpacked, group(unpacked)
	}
	if len(s.Dirs) > 0 {
		return s, nil
	}
	defer s.Close()
	for _, f := range all {
		if format := Identify(f); format == Redpanda || format != "" && len(all) == 1 {
			return nil, &FormatError{f.Name, format}
		}
	}
	return nil, fmt.Errorf("the input %w", ErrNoSegments)
}

// group sorts files into directories. Of two files with one path the later wins, as in tar.
func group(files []inspect.File) []Dir {
	byPath := map[string]inspect.File{}
	for _, f := range files {
		byPath[f.Name] = f
	}
	content := map[string][]inspect.File{}
	for _, name := range slices.Sorted(maps.Keys(byPath)) {
		f, dir := byPath[name], path.Dir(name)
		_, f.Name = path.Split(name)
		if f.Name != "" {
			content[dir] = append(content[dir], f)
		} else if content[dir] == nil {
			content[dir] = []inspect.File{}
		}
	}
	var dirs []Dir
	for _, dir := range slices.Sorted(maps.Keys(content)) {
		d := Dir{Name: path.Base(dir), Path: dir, files: content[dir]}
		if dir != "." {
			d.parent = content[path.Dir(dir)]
		} else if logs := inspect.Logs(d.files); len(logs) > 0 {
			d.Name, d.Path = logs[0].Name, logs[0].Name
		}
		d.InLogDir = hasFile(d.parent, isRootFile)
		if fault := byPath[dir+"/"].Fault; fault != "" {
			d.open = func(Dir) (*Snapshot, error) { return nil, fmt.Errorf("%s: %s", dir, fault) }
		}
		if !ignoredByBroker(d.Name) &&
			(d.InLogDir || d.open != nil || hasFile(d.files, inspect.LooksLikePartitionFile)) {
			dirs = append(dirs, d)
		}
	}
	return dirs
}
