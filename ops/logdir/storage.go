//go:build !js

package logdir

import (
	"io"
	"os"
)

const spoolMax = 8 << 30

// storage is a temporary file. Where possible it is unlinked at once, so that an interrupted
// command leaves nothing behind.
type storage struct {
	file     *os.File
	unlinked bool
}

func (s *storage) write(p []byte, at int64) (_ *io.SectionReader, err error) {
	if s.file == nil {
		s.file, err = os.CreateTemp("", "highwater-archive-")
		if err != nil {
			return nil, err
		}
		s.unlinked = os.Remove(s.file.Name()) == nil
	}
	_, err = s.file.WriteAt(p, at)
	return io.NewSectionReader(s.file, at, int64(len(p))), err
}

func (s *storage) close() {
	if s.file == nil {
		return
	}
	s.file.Close()
	if !s.unlinked {
		os.Remove(s.file.Name())
	}
}
