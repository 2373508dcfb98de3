package logscan

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"highwater/ops/archive"
	"highwater/text/charset"
)

// Limits on the input. Compressed text is read to its end unless it is both longer than
// expansionFrom and expansionMax times its stored size, which takes little but repetition.
const (
	maxLine       = 64 << 20
	expansionFrom = 128 << 20
	expansionMax  = 500
)

var (
	errNotText   = errors.New("not a text log; for a partition's files, use `highwater inspect`")
	errExpansion = fmt.Errorf("the text exceeds %d MiB and %d times its compressed size; "+
		"decompress it first", expansionFrom>>20, expansionMax)
)

// Read adds a log, a compressed log or an archive of logs to the report. The name may be empty.
// After an error, the lines before it stay in the report, and the report names the file.
func (s *Scanner) Read(name string, in io.Reader) error {
	m := &meter{}
	err := s.unpack(name, m.watch(in), 0, m)
	s.Skip(cmp.Or(name, "-"), err)
	if err != nil && name != "" {
		return fmt.Errorf("%s: %w", name, err)
	}
	return err
}

// Skip lists a file that was not read to its end. It does nothing if err is nil.
func (s *Scanner) Skip(name string, err error) {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		err = e.Err
	}
	switch {
	case errors.Is(err, errNotText):
		s.report.Skipped = append(s.report.Skipped, name)
	case err != nil:
		s.report.Incomplete = append(s.report.Incomplete, Incomplete{name, err.Error()})
	}
}

func (s *Scanner) unpack(name string, in io.Reader, depth int, m *meter) error {
	err := archive.Walk(in, depth, func(e archive.Entry) error {
		switch {
		case e.Info == nil:
			return s.readText(name, &meteredText{e.Content, m})
		case !e.Info.Mode().IsRegular():
			return nil
		}
		err := s.unpack(name+"/"+e.Name, e.Content, e.Depth, m)
		if errors.Is(err, errExpansion) || errors.Is(err, archive.ErrTooDeep) {
			return err
		}
		s.Skip(name+"/"+e.Name, err)
		return nil
	})
	if err == io.ErrUnexpectedEOF {
		return fmt.Errorf("the file is cut short (%w)", err)
	}
	return err
}

func (s *Scanner) readText(name string, in io.Reader) error {
	buffered := bufio.NewReader(in)
	head, err := buffered.Peek(charset.HeadSize)
	if bytes.IndexByte(head, 0) >= 0 && !charset.IsText(head) {
		return errNotText
	}
	if err == io.EOF {
		err = nil
	}
	if failed := s.readLines(name, charset.NewReader(head, buffered)); failed != nil {
		return failed
	}
	return err
}

// meter counts the bytes of one input as they are stored, and the text that comes of them.
type meter struct{ stored, text int64 }

// watch counts what is read from in. A regular file keeps its random access, for zip archives.
func (m *meter) watch(in io.Reader) io.Reader {
	if f, ok := in.(*os.File); ok && f != os.Stdin {
		if info, err := f.Stat(); err == nil && info.Mode().IsRegular() && info.Size() > 0 {
			return io.NewSectionReader(meteredFile{f, m}, 0, info.Size())
		}
	}
	return io.TeeReader(in, m)
}

func (m *meter) Write(p []byte) (int, error) {
	m.stored += int64(len(p))
	return len(p), nil
}

type meteredFile struct {
	file  io.ReaderAt
	meter *meter
}

func (f meteredFile) ReadAt(p []byte, at int64) (int, error) {
	n, err := f.file.ReadAt(p, at)
	f.meter.stored += int64(n)
	return n, err
}

type meteredText struct {
	in    io.Reader
	meter *meter
}

func (t *meteredText) Read(p []byte) (int, error) {
	if m := t.meter; m.text > expansionFrom && m.text > expansionMax*m.stored {
		return 0, errExpansion
	}
	n, err := t.in.Read(p)
	t.meter.text += int64(n)
	return n, err
}
