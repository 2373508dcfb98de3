package logdir

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"highwater/core/log"
	"highwater/ops/inspect"
)

// Tests replace these to play the broker's part at exact moments.
var (
	sleep           = time.Sleep
	locked          = brokerHoldsLock
	recentlyWritten = func(t time.Time) bool { return time.Since(t).Abs() < patience }
)

// A broker gets patience to finish a write or a series of renames. A segment that does not grow
// for quietPeriod is taken to be idle.
const (
	pollInterval = 5 * time.Millisecond
	patience     = 2 * time.Second
	quietPeriod  = 100 * time.Millisecond
)

// await polls until done returns true, and reports whether it did in time.
func await(limit time.Duration, done func() bool) bool {
	for waited := time.Duration(0); !done(); {
		if waited >= limit {
			return false
		}
		pause := max(pollInterval, waited/8)
		sleep(pause)
		waited += pause
	}
	return true
}

// openDisk takes a snapshot. The active segment is measured after the leader epochs are opened, so
// a leader change in between needs a new snapshot.
func openDisk(d Dir) (*Snapshot, error) {
	for attempt := 1; ; attempt++ {
		s, err := openSettled(d, attempt > 1)
		if err != nil || !s.Live || attempt == Attempts {
			return s, err
		}
		if epochs := s.sibling(log.EpochCheckpointFile, ""); epochs == nil || !s.replaced(*epochs) {
			return s, nil
		}
		s.Close()
	}
}

// openSettled captures a directory between two of the broker's operations. A half-done operation
// that outlasts patience is captured as it is, and will be reported.
func openSettled(d Dir, knownLive bool) (s *Snapshot, err error) {
	root := filepath.Dir(realPath(d.Path))
	live, stable := knownLive || locked(root), false
	await(patience, func() bool {
		if s != nil {
			s.Close()
		}
		s = &Snapshot{Dir: d}
		stable, err = s.capture(root)
		if err != nil {
			return true
		}
		live = live || !stable || s.growing()
		return stable && !(live && s.midOperation())
	})
	if err == nil && !stable {
		err = fmt.Errorf("%s: %w", d.Path, ErrChanged)
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	s.Live = live
	if live {
		s.freezeActiveSegment()
		for i := range s.Files {
			s.Files[i].Live = true
		}
	}
	return s, nil
}

// Temporary reports whether a file is outside the log, so that its coming and going is irrelevant.
func Temporary(name string) bool {
	return slices.Contains([]string{".deleted", ".cleaned", ".tmp"}, filepath.Ext(name))
}

func listNames(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, pathError(dir, err)
	}
	var names []string
	for _, e := range entries {
		if e.Name() != "EXPECT.txt" { // the expected result in a recorded test directory
			names = append(names, e.Name())
		}
	}
	return names, nil
}

// capture opens the files and reports whether the directory stayed the same meanwhile. Checkpoints
// come first, so that they are never ahead of the log.
func (s *Snapshot) capture(root string) (stable bool, err error) {
	for _, name := range rootFiles {
		s.parent = append(s.parent, s.pin(filepath.Join(root, name)))
	}
	before, err := listNames(s.Path)
	if err != nil {
		return false, err
	}
	for _, name := range before {
		path := filepath.Join(s.Path, name)
		if Temporary(name) {
			if f := openFile(path, false); f.Data != nil {
				s.Files = append(s.Files, f)
			}
		} else if f := s.pin(path); f.Data != nil || inspect.LooksLikePartitionFile(name) {
			s.Files = append(s.Files, f)
		}
	}
	after, err := listNames(s.Path)
	before, after = slices.DeleteFunc(before, Temporary), slices.DeleteFunc(after, Temporary)
	return slices.Equal(before, after) &&
		s.Err() == nil && !slices.ContainsFunc(s.Files, s.replaced), err
}

func (s *Snapshot) pin(path string) inspect.File {
	f := openFile(path, true)
	if h, ok := f.Data.(*diskFile); ok {
		s.handles = append(s.handles, h)
	}
	return f
}

// replaced reports whether a name now refers to another file, as it does after a compaction.
func (s *Snapshot) replaced(f inspect.File) bool {
	if Temporary(f.Name) {
		return false
	}
	info, err := os.Stat(filepath.Join(s.Path, f.Name))
	if h, ok := f.Data.(*diskFile); ok {
		return err != nil || !os.SameFile(info, h.info)
	}
	return err == nil && info.Mode().IsRegular()
}

// midOperation recognises a half-done swap, deletion or roll.
func (s *Snapshot) midOperation() bool {
	return slices.ContainsFunc(s.Files, func(f inspect.File) bool {
		switch filepath.Ext(f.Name) {
		case ".swap":
			return true
		case ".snapshot":
			return f.Size == 0
		case ".log":
			return f.Size > 0 && s.sibling(f.Name, ".timeindex") == nil
		case ".index", ".timeindex", ".txnindex":
			return s.sibling(f.Name, ".log") == nil
		}
		return false
	})
}

// sibling returns the readable file with the same base offset and the given extension, or nil.
func (s *Snapshot) sibling(name, extension string) *inspect.File {
	name = strings.TrimSuffix(name, filepath.Ext(name)) + extension
	i, ok := slices.BinarySearchFunc(s.Files, name, func(f inspect.File, name string) int {
		return strings.Compare(f.Name, name)
	})
	if !ok || s.Files[i].Data == nil || s.Files[i].Denied {
		return nil
	}
	return &s.Files[i]
}
