package diskclean

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sort"

	"highwater/core/log"
	"highwater/core/record"
)

// ErrChanged means that a segment was rewritten during the pass.
var ErrChanged = errors.New("the file changed while it was being read; try again, or use a copy")

// pageLimits end a page: the consecutive batches that are read and processed together.
type pageLimits struct{ bytes, batches, records int64 }

var defaultPage = pageLimits{bytes: 256 << 10, batches: 1024, records: 4096}

type pageStart struct{ position, batch int32 }

// file implements log.StoredFile.
type file struct {
	*io.SectionReader
	owner *Partition
	name  string
	// pages ends with the position and count after the last complete batch.
	pages     []pageStart
	unordered bool
}

// page is a buffer with the parsed batches of one page.
type page struct {
	file      *file
	first     int
	data      []byte
	batches   []record.Batch
	positions []int32
}

func (f *file) readInto(buffer *[]byte, position int64, n int) []byte {
	check(f.owner.ctx.Err())
	if cap(*buffer) < n {
		*buffer = make([]byte, n+min(n, hugeBatch)/8)
	}
	data := (*buffer)[:n]
	if read, err := f.ReadAt(data, position); read < n {
		check(fmt.Errorf("%s: %w", f.name, err))
	}
	return data
}

func (f *file) Read(position int64, n int) []byte {
	return f.readInto(&f.owner.buffer, position, n)
}

func (f *file) Layout() (batches int, end int32, unordered bool) {
	last := f.pages[len(f.pages)-1]
	return int(last.batch), last.position, f.unordered
}

func (f *file) Batch(i int) (*record.Batch, int32) {
	p := &f.owner.page
	p.load(f, i)
	return &p.batches[i-p.first], p.positions[i-p.first]
}

func (f *file) Spill(index []byte) log.StoredFile {
	p := f.owner
	var err error
	if p.spool == nil {
		p.spool, err = os.CreateTemp("", "highwater-indexes-")
		check(err)
		_ = os.Remove(p.spool.Name()) // Windows cannot remove an open file; Run does it there
	}
	start, err := p.spool.Seek(0, io.SeekEnd)
	check(err)
	_, err = p.spool.Write(index)
	check(err)
	return &file{SectionReader: io.NewSectionReader(p.spool, start, int64(len(index))), owner: p,
		name: p.spool.Name()}
}

// scan divides a .log file into pages and shows the header of each complete batch to visit.
func (f *file) scan(limits pageLimits, visit func(*record.Header)) {
	var (
		window               []byte
		h                    record.Header
		position, lastOffset int64
		count                int32
	)
	used := limits
	for ; f.Size()-position > record.MagicEnd; count++ {
		if len(window) < record.HeaderSize {
			n := defaultPage.bytes
			if h.Size() > 8<<10 { // skipping a large batch is cheaper than copying it
				n = record.HeaderSize
			}
			window = f.Read(position, int(min(n, f.Size()-position)))
		}
		err := h.Decode(window)
		size := record.LogOverhead + int64(h.BatchLength)
		if err != nil || size > f.Size()-position {
			break
		}
		if used.bytes+size > limits.bytes || used.batches >= limits.batches ||
			used.records >= limits.records {
			f.pages, used = append(f.pages, pageStart{int32(position), count}), pageLimits{}
		}
		used = pageLimits{used.bytes + size, used.batches + 1,
			used.records + int64(max(h.Count, 0))}
		f.unordered = f.unordered || count > 0 && h.BaseOffset <= lastOffset
		lastOffset = h.BaseOffset + int64(h.LastOffsetDelta)
		visit(&h)
		position, window = position+size, window[min(int(size), len(window)):]
	}
	f.pages = append(f.pages, pageStart{int32(position), count})
}

// load reads the page that holds batch i of a file.
func (p *page) load(f *file, i int) {
	if p.file == f && i >= p.first && i < p.first+len(p.batches) {
		return
	}
	next := sort.Search(len(f.pages), func(n int) bool { return int(f.pages[n].batch) > i })
	start, end := f.pages[next-1], f.pages[next]
	data := f.readInto(&p.data, int64(start.position), int(end.position-start.position))
	n := int(end.batch - start.batch)
	p.file, p.first = f, int(start.batch)
	p.batches, p.positions = slices.Grow(p.batches[:0], n)[:n], p.positions[:0]
	for j := range p.batches {
		b := &p.batches[j]
		err := b.Decode(data)
		size := record.LogOverhead + int(b.BatchLength)
		if err != nil || size > len(data) || j == n-1 && size != len(data) {
			check(fmt.Errorf("%s: %w", f.name, ErrChanged))
		}
		p.positions = append(p.positions, end.position-int32(len(data)))
		b.Bytes, data = data[:size:size], data[size:]
	}
}
