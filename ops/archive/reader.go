package archive

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
)

// DepthMax is how many archives and layers of compression may enclose a file.
const DepthMax = 6

// bufferedZipMax limits a zip archive that cannot be read in place, such as one in a pipe.
const bufferedZipMax = 256 << 20

// ErrTooDeep means that archives are nested deeper than DepthMax.
var ErrTooDeep = fmt.Errorf("more than %d levels of archives and compression", DepthMax)

// Entry is a member of an archive, or the content of a file that is not an archive.
type Entry struct {
	// Name is a relative, slash-separated path. It is empty, and Info nil, outside an archive.
	Name string
	Info fs.FileInfo
	// Content is valid during the visit only. If the member cannot be opened, reading it fails.
	Content io.Reader
	// Depth counts the enclosing archives and layers of compression.
	Depth int
}

// Walk decompresses a file and visits its members, or the content itself if that is no archive. It
// does not look into members: to do so, call it again with the member's Content and Depth. A zip
// archive is read in place if in is an *io.SectionReader.
func Walk(in io.Reader, depth int, visit func(Entry) error) error {
	buffered := bufio.NewReaderSize(in, 64<<10)
	head, err := buffered.Peek(HeadSize)
	if err != nil && err != io.EOF {
		return err
	}
	switch format := Detect(head); {
	case format == "":
		return visit(Entry{Content: buffered, Depth: depth})
	case !format.Readable():
		return fmt.Errorf("%s archives are not supported; unpack it first", format)
	case depth >= DepthMax:
		return ErrTooDeep
	case format == Tar:
		return walkTar(buffered, depth+1, visit)
	case format == Zip:
		file, ok := in.(*io.SectionReader)
		if !ok {
			file, err = bufferZip(buffered)
			if err != nil {
				return err
			}
		}
		return walkZip(file, depth+1, visit)
	default:
		content, err := format.decompress(buffered)
		if err != nil {
			return fmt.Errorf("cannot decompress: %w", err)
		}
		return Walk(content, depth+1, visit)
	}
}

func walkTar(in io.Reader, depth int, visit func(Entry) error) error {
	for archive := tar.NewReader(in); ; {
		h, err := archive.Next()
		if err == io.EOF {
			break
		}
		if err != nil {
			return err
		}
		switch h.Typeflag {
		case tar.TypeXGlobalHeader:
			continue
		case tar.TypeLink:
			h.Typeflag = tar.TypeSymlink // a hard link would look like an empty file
		}
		if err := visitMember(Entry{h.Name, h.FileInfo(), archive, depth}, visit); err != nil {
			return err
		}
	}
	// A compressed stream's checksum follows the padding. Without it, a damaged archive would pass
	// for damaged content.
	_, err := io.Copy(io.Discard, io.LimitReader(in, 64<<20))
	return err
}

func bufferZip(in io.Reader) (*io.SectionReader, error) {
	data, err := io.ReadAll(io.LimitReader(in, bufferedZipMax+1))
	if len(data) > bufferedZipMax {
		return nil, fmt.Errorf("a zip archive in a stream exceeds %d MiB; save it as a file first",
			bufferedZipMax>>20)
	}
	return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data))), err
}

func walkZip(in *io.SectionReader, depth int, visit func(Entry) error) error {
	archive, err := zip.NewReader(in, in.Size())
	if err != nil {
		return err
	}
	for _, f := range archive.File {
		if f.Flags&1 != 0 {
			return errors.New("the archive is encrypted; unpack it first")
		}
		content, err := f.Open()
		if err != nil {
			content = io.NopCloser(failingReader{err})
		}
		err = visitMember(Entry{f.Name, f.FileInfo(), content, depth}, visit)
		err = errors.Join(err, content.Close())
		if err != nil {
			return err
		}
	}
	return nil
}

type failingReader struct{ err error }

func (r failingReader) Read([]byte) (int, error) { return 0, r.err }

// visitMember normalises the name, which ends in a slash for a directory, and leaves out the file
// attributes that macOS adds.
func visitMember(e Entry, visit func(Entry) error) error {
	name := strings.ReplaceAll(e.Name, `\`, "/")
	e.Name = path.Clean("/" + name)[1:]
	if e.Info.IsDir() || strings.HasSuffix(name, "/") {
		e.Name += "/"
	}
	if strings.HasPrefix(e.Name, "__MACOSX/") || strings.HasPrefix(path.Base(e.Name), "._") {
		return nil
	}
	return visit(e)
}
