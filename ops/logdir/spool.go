package logdir

import (
	"bytes"
	"errors"
	"io"
)

const blockSize = 256 << 10

var zeroBlock [blockSize]byte

var errSpoolFull = errors.New("the spool is full")

// spool keeps unpacked files in blocks, without each block's trailing zeros.
type spool struct {
	storage
	used   int64
	buffer bytes.Buffer
}

// spooled is one unpacked file. A nil block holds only zeros.
type spooled []*io.SectionReader

func (s *spool) store(in io.Reader) (*io.SectionReader, error) {
	var blocks spooled
	for size := int64(0); ; {
		s.buffer.Reset()
		n, err := s.buffer.ReadFrom(io.LimitReader(in, blockSize))
		if err != nil || n == 0 {
			return io.NewSectionReader(blocks, 0, size), err
		}
		var block *io.SectionReader
		if p := s.buffer.Bytes(); !bytes.Equal(p, zeroBlock[:n]) {
			p = bytes.TrimRight(p, "\x00")
			if s.used+int64(len(p)) > spoolMax {
				return nil, errSpoolFull
			}
			block, err = s.write(p, s.used)
			if err != nil {
				return nil, err
			}
			s.used += int64(len(p))
		}
		blocks, size = append(blocks, block), size+n
	}
}

// ReadAt expects a range within the file.
func (s spooled) ReadAt(p []byte, at int64) (n int, err error) {
	clear(p)
	for n < len(p) {
		part := p[n:min(len(p), n+int(blockSize-at%blockSize))]
		if block := s[at/blockSize]; block != nil {
			if _, err := block.ReadAt(part, at%blockSize); err != nil && err != io.EOF {
				return n, err
			}
		}
		n, at = n+len(part), at+int64(len(part))
	}
	return n, nil
}
