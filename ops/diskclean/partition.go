package diskclean

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
)

// Options say how to load a partition.
type Options struct {
	Load log.LoadOptions
	// Memory bounds everything except the offset map; 0 stands for DefaultMemory.
	Memory int64
	// LimitHeap, if set, is told how large the heap may be, as debug.SetMemoryLimit expects.
	LimitHeap func(bytes int64) int64

	page pageLimits
}

// Partition is a loaded log whose batches and indexes are on disk.
type Partition struct {
	Log    *log.Log
	Report log.LoadReport
	// Transactional says that the files hold transactional batches.
	Transactional bool

	ctx     context.Context
	options Options
	workers int
	// huge says that the batches are too large to read ahead.
	huge   bool
	buffer []byte
	page   page
	spool  *os.File
}

// failure carries an I/O error through the core.
type failure struct{ error }

func check(err error) {
	if err != nil {
		panic(failure{err})
	}
}

// Run loads a partition as a broker does and passes it to use. The partition is valid only during
// that call and on its goroutine. An I/O error ends the call and is returned.
func Run(ctx context.Context, files []inspect.File, o Options,
	use func(*Partition) error) (err error) {
	o.Memory, o.page = cmp.Or(o.Memory, DefaultMemory), cmp.Or(o.page, defaultPage)
	p := &Partition{ctx: ctx, options: o}
	defer func() {
		if p.spool != nil {
			p.spool.Close()
			os.Remove(p.spool.Name())
		}
		switch cause := recover().(type) {
		case nil:
		case failure:
			err = cause.error
		default:
			panic(cause)
		}
	}()
	if o.LimitHeap != nil {
		defer o.LimitHeap(o.LimitHeap(o.Memory - programCost))
	}
	p.Log, p.Report, err = log.Load(p.open(files), o.Load)
	if err != nil {
		return err
	}
	return use(p)
}

// readWhole reports whether loading needs a file in memory.
func readWhole(name string) bool {
	name = strings.TrimSuffix(name, log.SuffixSwap)
	return name == log.EpochCheckpointFile || name == log.PartitionMetadataFile ||
		filepath.Ext(name) == ".snapshot" || filepath.Ext(name) == ".txnindex"
}

// open scans the segments, checks the memory budget and then reads the small files.
func (p *Partition) open(files []inspect.File) []log.File {
	b := budget{limit: p.options.Memory, lastSnapshot: -1, seen: map[int64]bool{}}
	exists := map[string]bool{}
	for _, f := range files {
		if f.Fault != "" {
			check(fmt.Errorf("%s: %s", f.Name, f.Fault))
		} else if f.Size > math.MaxInt32 {
			check(fmt.Errorf("%s has %d bytes; the maximum for a partition file is %d", f.Name,
				f.Size, math.MaxInt32))
		}
		b.addFile(f)
		exists[f.Name] = true
	}
	opened := make([]log.File, len(files))
	for i, f := range files {
		stored := &file{SectionReader: io.NewSectionReader(f.Data, 0, f.Size), owner: p,
			name: f.Name}
		opened[i] = log.File{Name: f.Name, Modified: f.Modified, Stored: stored}
		base, isLog := strings.CutSuffix(strings.TrimSuffix(f.Name, log.SuffixSwap), ".log")
		if !isLog {
			continue
		}
		recovered := !p.options.Load.Clean || !exists[base+".index"] && f.Size > 0
		stored.scan(p.options.page, func(h *record.Header) {
			p.Transactional = p.Transactional || h.Attributes.Transactional()
			b.addBatch(h, recovered)
		})
		b.pages += int64(len(stored.pages))
		if recovered {
			b.snapshotBytes += b.producers * snapshotEntry
		}
	}
	var err error
	p.huge = b.huge()
	p.workers, err = b.workers()
	check(err)
	for i := range opened {
		if f := &opened[i]; readWhole(f.Name) {
			f.Data, f.Stored = f.Stored.(*file).readInto(new([]byte), 0, int(files[i].Size)), nil
		}
	}
	return opened
}
