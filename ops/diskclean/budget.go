package diskclean

import (
	"fmt"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// DefaultMemory is the memory for everything except the offset map.
const DefaultMemory = 64_000_000

// Estimates of what each thing adds to the peak, in bytes.
const (
	// programCost is resident memory outside the Go heap.
	programCost = 21_000_000
	// fixedCost adds a small offset map and the indexes of the segment being written.
	fixedCost   = programCost + 11_000_000
	workerCost  = 4_000_000
	batchCopies = 8 // per worker
	// A batch above hugeBatch is read without read-ahead, which takes hugeCopies.
	hugeBatch       = 32 << 20
	hugeCopies      = 3
	recordCost      = 300
	encoderCost     = 3_000_000
	expansion       = 4 // of a compressed batch
	fileCost        = 600
	pageCost        = 16
	producerCost    = 500
	transactionCost = 128
	snapshotEntry   = 46
	txnIndexEntry   = 34
)

// LimitError says that a partition needs more memory than was allowed.
type LimitError struct {
	Need, Limit int64
	// Cause is the largest part of the need.
	Cause string
}

// Error states the need and the limit.
func (e *LimitError) Error() string {
	return fmt.Sprintf("because of its %s, this partition needs about %d MB besides the offset "+
		"map, and the limit is %d MB", e.Cause, e.Need/1e6+1, e.Limit/1e6)
}

// budget estimates, before the work starts, the state that has to stay in memory.
type budget struct {
	limit, files, pages, largestBatch int64
	// decoding is what the most expensive batch takes in a worker, besides its stored bytes.
	decoding                       int64
	snapshotBytes, largestSnapshot int64
	// lastSnapshot is the offset from which loading replays the log, or -1.
	lastSnapshot int64
	transactions int64
	// producers counts those in replayed batches. Past the limit, it counts their batches.
	producers int64
	seen      map[int64]bool
}

func (b *budget) addFile(f inspect.File) {
	b.files++
	switch filepath.Ext(f.Name) {
	case ".snapshot":
		b.snapshotBytes, b.largestSnapshot = b.snapshotBytes+f.Size, max(b.largestSnapshot, f.Size)
		if offset, err := strconv.ParseInt(strings.Split(f.Name, ".")[0], 10, 64); err == nil {
			b.lastSnapshot = max(b.lastSnapshot, offset)
		}
	case ".txnindex":
		b.transactions += f.Size / txnIndexEntry
	default:
		if readWhole(f.Name) {
			b.files += 4 * f.Size / fileCost
		}
	}
}

func (b *budget) addBatch(h *record.Header, recovered bool) {
	b.largestBatch = max(b.largestBatch, int64(h.BatchLength))
	decoding := int64(h.Count) * recordCost
	if h.Attributes.Codec() != record.None {
		decoding += encoderCost + int64(h.BatchLength)*expansion*batchCopies/2
	}
	b.decoding = max(b.decoding, decoding)
	if h.ProducerID < 0 || !recovered && (b.lastSnapshot < 0 || h.BaseOffset < b.lastSnapshot) {
		return
	}
	if h.Control() {
		b.transactions++
	}
	if !b.seen[h.ProducerID] {
		b.producers++
		if b.producers*producerCost < 4*b.limit {
			b.seen[h.ProducerID] = true
		}
	}
}

func (b *budget) huge() bool { return b.largestBatch > hugeBatch }

func (b *budget) batchBytes() int64 {
	if b.huge() {
		return b.largestBatch * hugeCopies
	}
	return b.largestBatch * batchCopies
}

// workers returns how many workers fit beside the state.
func (b *budget) workers() (int, error) {
	e, largest := LimitError{Need: fixedCost + workerCost, Limit: b.limit}, int64(-1)
	for _, part := range []struct {
		cause string
		bytes int64
	}{
		{"segments", b.files*fileCost + b.pages*pageCost},
		{"largest batch", b.batchBytes()},
		{"producers", b.snapshotBytes + (b.producers+b.largestSnapshot/snapshotEntry)*producerCost},
		{"transactions", b.transactions * transactionCost},
	} {
		e.Need += part.bytes
		if part.bytes > largest {
			e.Cause, largest = part.cause, part.bytes
		}
	}
	if e.Need > e.Limit {
		return 0, &e
	}
	if b.huge() {
		return 1, nil
	}
	// Headers only hint at the cost of decoding, so it limits the workers but refuses nothing.
	perWorker := workerCost + b.largestBatch*batchCopies + b.decoding
	extra := max(e.Limit-e.Need-b.decoding/2, 0) / perWorker
	return int(min(1+extra, int64(runtime.GOMAXPROCS(0)))), nil
}
