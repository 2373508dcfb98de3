package logdir

import (
	"fmt"
	"io"
	"math"
	"path"
	"strings"

	"highwater/ops/archive"
	"highwater/ops/inspect"
)

// Limits of the archives in one input. Preallocated indexes make up most of a small broker's
// unpacked size, so the space that they may take (spoolMax) does not count zeros.
const (
	entriesMax  = 200_000
	unpackedMax = 64 << 30
	// entryMax admits the largest segment even where only its preallocated zeros would fit.
	entryMax = max(spoolMax, math.MaxInt32+1)
)

// Limit is one of the limits on archives.
type Limit string

// The limits.
const (
	LimitEntries  Limit = "entries"
	LimitEntry    Limit = "entry"
	LimitData     Limit = "data"
	LimitUnpacked Limit = "unpacked"
)

// LimitError means that an archive is too large to be read in place.
type LimitError struct {
	Limit Limit
	// Max is a number of entries, or of GiB.
	Max int
	// Entry is the member at which the limit was passed.
	Entry string
}

// Error names the limit that was exceeded.
func (e *LimitError) Error() string {
	what := map[Limit]string{LimitEntries: "entries", LimitEntry: "GiB for one file",
		LimitData: "GiB of data", LimitUnpacked: "GiB including preallocated space"}[e.Limit]
	return fmt.Sprintf("the archive exceeds the limit of %d %s at %s; unpack it first", e.Max, what,
		e.Entry)
}

// unpacker puts the content of archives into a spool.
type unpacker struct {
	spool   *spool
	entries int
	size    int64
}

// unpack returns an archive's entries, named ARCHIVE/ENTRY. Directory names end in a slash. A
// compressed partition file becomes that file, and any other compressed file stays as it is.
func (u *unpacker) unpack(f inspect.File) (files []inspect.File, err error) {
	err = archive.Walk(io.NewSectionReader(f.Data, 0, f.Size), 0, func(e archive.Entry) error {
		file := inspect.File{Name: strings.TrimSuffix(f.Name, path.Ext(f.Name)),
			Modified: f.Modified}
		if e.Info == nil && !inspect.LooksLikePartitionFile(baseName(file.Name)) {
			files = append(files, f)
			return nil
		}
		if e.Info != nil {
			file = inspect.File{Name: path.Join(f.Name, e.Name), Size: e.Info.Size(),
				Modified: max(e.Info.ModTime().UnixMilli(), 0)}
		}
		keep, err := u.add(&file, e)
		if keep {
			files = append(files, file)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("cannot unpack %s: %w", f.Name, err)
	}
	return files, nil
}

// add stores an entry's content. It checks the size that the entry declares before it reads.
func (u *unpacker) add(f *inspect.File, e archive.Entry) (keep bool, err error) {
	name := baseName(f.Name)
	u.entries++
	switch {
	case u.entries > entriesMax:
		return false, &LimitError{LimitEntries, entriesMax, name}
	case f.Size < 0 || f.Size > entryMax:
		return false, &LimitError{LimitEntry, entryMax >> 30, name}
	case f.Size > unpackedMax-u.size:
		return false, &LimitError{LimitUnpacked, unpackedMax >> 30, name}
	case strings.HasSuffix(e.Name, "/"):
		f.Name += "/"
		return true, nil
	case e.Info != nil && !e.Info.Mode().IsRegular():
		if inspect.LooksLikePartitionFile(name) {
			err = fmt.Errorf("%s is a link or special file; unpack the archive first", e.Name)
		}
		return false, err
	}
	content, err := u.spool.store(io.LimitReader(e.Content, entryMax+1))
	switch {
	case err == errSpoolFull:
		return false, &LimitError{LimitData, spoolMax >> 30, name}
	case err != nil:
		return false, fmt.Errorf("%s: %w", name, err)
	case content.Size() > entryMax:
		return false, &LimitError{LimitEntry, entryMax >> 30, name}
	}
	f.Data, f.Size = content, content.Size()
	u.size += f.Size
	return true, nil
}
