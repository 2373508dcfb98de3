package clusteraudit

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sort"

	"highwater/ops/inspect"
)

// segmentLimit keeps positions and relative offsets within a segment's 32 bits.
const segmentLimit = 1 << 30

// spool is the temporary file of one scan. Replicas that return the same bytes share them.
type spool struct {
	file     *os.File
	size     int64
	unlinked bool
}

// extent is a chunk stored in the spool.
type extent struct{ position, size, firstOffset int64 }

func (s *spool) append(c chunk) (e extent, err error) {
	if s.file == nil {
		s.file, err = os.CreateTemp("", "highwater-audit-")
		if err != nil {
			return e, err
		}
		// Where an open file can be unlinked, not even a crash leaves records behind.
		s.unlinked = os.Remove(s.file.Name()) == nil
	}
	e = extent{s.size, int64(len(c.data)), c.first}
	s.size += e.size
	_, err = s.file.Write(c.data)
	return e, err
}

func (s *spool) close() {
	if s.file == nil {
		return
	}
	s.file.Close()
	if !s.unlinked {
		os.Remove(s.file.Name())
	}
}

// files presents a replica as .log files, each with a .txnindex. An empty one tells ops/compare
// that the broker lists no aborted transaction there.
func (s *spool) files(r *replica) (segments, indexes []inspect.File) {
	for i := 0; i < len(r.extents); {
		batches, entries := &segment{file: s.file}, &segment{file: s.file}
		base := r.extents[i].firstOffset
		for ; i < len(r.extents) && batches.size < segmentLimit &&
			r.extents[i].firstOffset-base < segmentLimit; i++ {
			batches.add(r.extents[i])
			entries.add(r.indexExtents[i])
		}
		segments = append(segments, batches.named(base, ".log"))
		indexes = append(indexes, entries.named(base, ".txnindex"))
	}
	if len(segments) == 0 || r.endsInGap {
		segments = append(segments, new(segment).named(r.next, ".log"))
	}
	return segments, indexes
}

// segment joins extents. ends holds the position after each of them.
type segment struct {
	file    *os.File
	extents []extent
	ends    []int64
	size    int64
}

func (s *segment) add(e extent) {
	if e.size > 0 {
		s.size += e.size
		s.extents, s.ends = append(s.extents, e), append(s.ends, s.size)
	}
}

func (s *segment) named(base int64, suffix string) inspect.File {
	return inspect.File{Name: fmt.Sprintf("%020d%s", base, suffix), Size: s.size, Data: s}
}

// ReadAt implements io.ReaderAt.
func (s *segment) ReadAt(p []byte, at int64) (total int, err error) {
	i := sort.Search(len(s.ends), func(i int) bool { return s.ends[i] > at })
	for ; len(p) > 0 && err == nil; i++ {
		if i == len(s.ends) {
			return total, io.EOF
		}
		e, left := s.extents[i], s.ends[i]-at
		var n int
		n, err = s.file.ReadAt(p[:min(int64(len(p)), left)], e.position+e.size-left)
		p, at, total = p[n:], at+int64(n), total+n
	}
	return total, err
}

// saveReplica writes a partition directory. It leaves none behind on failure, since a partial
// replica would look like data loss.
func saveReplica(dir string, files []inspect.File) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	for _, f := range files {
		out, err := os.OpenFile(filepath.Join(dir, f.Name), os.O_WRONLY|os.O_CREATE, 0o600)
		if err == nil {
			_, err = io.Copy(out, io.NewSectionReader(f.Data, 0, f.Size))
			err = errors.Join(err, out.Close())
		}
		if err != nil {
			return errors.Join(err, os.RemoveAll(dir))
		}
	}
	return nil
}
