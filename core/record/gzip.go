package record

import (
	"bytes"
	"errors"
	"io"

	"github.com/klauspost/compress/gzip"
)

// gzipLevel comes within 1 % of zlib's default, which Kafka uses, on 16 KiB batches of JSON. go.mod
// pins the encoder, because the standard library's output changes between Go releases.
const gzipLevel = 7

// gzip writes one member without name and time (GzipCompression).
func (b *Builder) gzip(raw []byte) {
	out := bytes.NewBuffer(b.blob)
	if b.gz == nil {
		b.gz, _ = gzip.NewWriterLevel(out, gzipLevel) // only impossible levels are refused
	} else {
		b.gz.Reset(out)
	}
	_, err := b.gz.Write(raw)
	if err == nil {
		err = b.gz.Close()
	}
	if err != nil {
		panic(err) // a bytes.Buffer takes everything
	}
	b.blob = out.Bytes()
}

// gunzip reads members until the bytes end. What follows the first member and is not another
// one is ignored, as java.util.zip.GZIPInputStream does.
func (s *Scratch) gunzip(blob []byte) *Error {
	s.src.Reset(blob)
	for first := true; s.src.Len() > 0; first = false {
		if err := s.openMember(); err != nil {
			if first {
				return broken(0, "%v", err)
			}
			return nil
		}
		for {
			s.room(1)
			n, err := s.gz.Read(s.out[len(s.out):cap(s.out)])
			if s.out = s.out[:len(s.out)+n]; len(s.out) > s.limit() {
				return s.tooLarge(len(blob) - s.src.Len())
			}
			if err == io.EOF {
				break
			}
			if err != nil {
				return broken(len(blob)-s.src.Len(), "%v", err)
			}
		}
	}
	return nil
}

func (s *Scratch) openMember() (err error) {
	if s.gz == nil {
		s.gz = new(gzip.Reader)
	}
	if err = s.gz.Reset(&s.src); err == nil {
		s.gz.Multistream(false)
	} else if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return err
}
