package logdir

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/ops/inspect"
)

// ErrChanged means that no consistent view of a directory could be read.
var ErrChanged = errors.New("files were deleted or truncated while they were read; run the " +
	"command again, or use a file system snapshot")

// Snapshot is the content of a directory at one moment.
type Snapshot struct {
	Dir
	Files []inspect.File
	// Live says that a running broker is using the directory.
	Live bool

	handles []*diskFile
}

// Open takes a snapshot, which the caller must close.
func (d Dir) Open() (s *Snapshot, err error) {
	if d.open == nil {
		s = &Snapshot{Dir: d, Files: slices.Clone(d.files)}
	} else {
		s, err = d.open(d)
		if err != nil {
			return nil, err
		}
	}
	for i := range s.Files {
		s.Files[i].Lender = &processLender
	}
	// Among other partition files, foreign content is damage: a broker would try to load it.
	if len(s.Files) == 1 && isLog(s.Files[0].Name) && !d.InLogDir {
		if format := Identify(s.Files[0]); format != "" {
			s.Close()
			return nil, &FormatError{s.Files[0].Name, format}
		}
	}
	if d.Only != "" && !s.narrow() {
		s.Close()
		return nil, ErrChanged
	}
	return s, nil
}

// narrow keeps the named file, first, and the other files of its segment.
func (s *Snapshot) narrow() bool {
	var named, others []inspect.File
	base := inspect.BaseOffset(s.Only)
	for _, f := range s.Files {
		isOfSegment := base >= 0 && inspect.BaseOffset(f.Name) == base
		haveOneExtension := strings.Count(f.Name, ".") == 1 && strings.Count(s.Only, ".") == 1
		switch {
		case f.Name == s.Only:
			named = append(named, f)
		case isOfSegment && f.Data != nil && haveOneExtension:
			others = append(others, f)
		}
	}
	s.Files = append(named, others...)
	return len(named) > 0
}

// Close releases the files.
func (s *Snapshot) Close() {
	for _, h := range s.handles {
		h.close()
	}
}

// Err returns ErrChanged if a read has failed because of a deletion or truncation.
func (s *Snapshot) Err() error {
	if slices.ContainsFunc(s.handles, func(h *diskFile) bool { return h.lost.Load() }) {
		return fmt.Errorf("%s: %w", s.Path, ErrChanged)
	}
	return nil
}

// checkpointMax is the largest checkpoint file that is read.
const checkpointMax = 16 << 20

// Checkpoint is a checkpoint file of the log directory.
type Checkpoint struct {
	Text string
	// Modified is in milliseconds since 1970.
	Modified int64
}

// Checkpoint reads a checkpoint file as it was before the snapshot, or returns nil without one.
func (s *Snapshot) Checkpoint(name string) (*Checkpoint, error) {
	for _, f := range s.parent {
		if f.Name != name || f.Data == nil {
			continue
		}
		if f.Size > checkpointMax {
			return nil, fmt.Errorf("%s is larger than %d bytes", name, checkpointMax)
		}
		text, err := io.ReadAll(io.NewSectionReader(f.Data, 0, f.Size))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		return &Checkpoint{string(text), f.Modified}, nil
	}
	return nil, nil
}
