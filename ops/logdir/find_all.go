package logdir

import (
	"fmt"
	"os"
	"path/filepath"

	"highwater/ops/inspect"
)

// FindAll is Find for several paths, such as the matches of a glob. Each directory is listed once,
// and several files of one partition stand for all of it.
func FindAll(paths []string) (*Source, error) {
	if len(paths) == 1 {
		return Find(paths[0])
	}
	all, seen := &Source{}, map[string]int{}
	for _, path := range paths {
		s, err := findMatch(path)
		if err != nil {
			all.Close()
			return nil, err
		}
		all.parts = append(all.parts, s)
		for _, d := range s.Dirs {
			if i, ok := seen[d.identity()]; !ok {
				seen[d.identity()] = len(all.Dirs)
				all.Dirs = append(all.Dirs, d)
			} else if all.Dirs[i].Only != d.Only {
				all.Dirs[i].Only = ""
			}
		}
	}
	if len(all.Dirs) == 0 {
		return nil, fmt.Errorf("the input %w", ErrNoSegments)
	}
	return all, nil
}

// identity is equal for two paths to the same input. A link with another name in a log directory
// is a separate input, and so is a renamed segment.
func (d Dir) identity() string {
	if inspect.LooksLikePartitionFile(d.Only) {
		d.Only = ""
	}
	return filepath.Join(realPath(d.Path), d.Name, d.Only)
}

// findMatch treats an entry of a log directory as a scan of that directory does: it skips the
// broker's own files and lists directories without segments. A log directory may be empty.
func findMatch(path string) (*Source, error) {
	s := &Source{}
	info, err := os.Stat(path)
	abs, absErr := filepath.Abs(path)
	switch name := filepath.Base(abs); {
	case err != nil || absErr != nil:
	case IsRoot(path):
		return s, s.walk(diskDir(path), 0)
	case !IsRoot(filepath.Dir(abs)):
	case isRootFile(name), ignoredByBroker(name), name == "bootstrap.checkpoint",
		!info.IsDir() && (name[0] == '.' || Temporary(name)):
		return s, nil
	case info.IsDir():
		s.Dirs = []Dir{{Name: name, Path: path, InLogDir: true, open: openDisk}}
		return s, nil
	}
	return Find(path)
}
