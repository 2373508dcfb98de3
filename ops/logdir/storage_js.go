package logdir

import (
	"bytes"
	"io"
)

const spoolMax = 1 << 30

// storage is memory in a browser.
type storage struct{}

func (storage) write(p []byte, _ int64) (*io.SectionReader, error) {
	return io.NewSectionReader(bytes.NewReader(bytes.Clone(p)), 0, int64(len(p))), nil
}

func (storage) close() {}
