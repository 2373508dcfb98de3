package diskclean

import (
	"crypto/md5"
	"encoding/binary"
	"hash/maphash"
	"sync"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
)

// Clean makes one pass. Unless dir is empty or the pass hits one of Highwater's limits, it also
// applies the plan and writes the resulting partition to dir, completely or not at all.
func (p *Partition) Clean(s cleaner.Settings, dir string,
	visit cleaner.Visitor) (plan cleaner.Plan, written *cleaner.Result) {
	buffers := 3 * p.workers
	if p.huge {
		buffers = 1
	}
	h := &host{Partition: p, pages: make([]page, buffers),
		jobs:  make(chan func(*cleaner.Worker), buffers),
		seeds: [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}}
	if dir != "" {
		defer h.discard()
		h.create(dir)
	}
	var workers sync.WaitGroup
	defer workers.Wait()
	defer close(h.jobs)
	for range p.workers {
		workers.Go(func() {
			var w cleaner.Worker
			for job := range h.jobs {
				job(&w)
			}
		})
	}
	plan = cleaner.Stream(p.Log, s, p.options.Load.Now, visit, h)
	if dir == "" || plan.Death != nil && plan.Death.Own {
		return plan, nil
	}
	result := cleaner.Apply(p.Log, &plan)
	h.publish(p.Log, &plan)
	return plan, &result
}

// host implements cleaner.Host.
type host struct {
	*Partition
	output
	pages    []page
	jobs     chan func(*cleaner.Worker)
	seeds    [2]maphash.Seed
	mapBytes int
}

func (h *host) Buffers() int { return len(h.pages) }

func (h *host) Read(s *log.Segment, i, buffer int) []record.Batch {
	stored, first := s.Stored()
	p := &h.pages[buffer]
	p.load(stored.(*file), first+i)
	batches := p.batches[first+i-p.first:]
	return batches[:min(len(batches), s.BatchCount()-i)]
}

func (h *host) Start(job func(*cleaner.Worker)) (wait func()) {
	done := make(chan struct{})
	h.jobs <- func(w *cleaner.Worker) {
		job(w)
		close(done)
	}
	return func() { <-done }
}

// Hash treats keys with the same MD5 as one key, as Kafka does. No MD5 collision shorter than a
// block is known, so short keys get a faster hash.
func (h *host) Hash(key []byte) (sum [16]byte) {
	if len(key) >= md5.BlockSize {
		digest := md5.Sum(key)
		return h.shortHash(digest[:], 1)
	}
	return h.shortHash(key, 0)
}

// shortHash is seeded, so that chosen keys cannot crowd the map. The domains 0 and 1 keep a digest
// apart from a key with the same bytes.
func (h *host) shortHash(key []byte, domain int) (sum [16]byte) {
	binary.LittleEndian.PutUint64(sum[:], maphash.Bytes(h.seeds[domain], key))
	binary.LittleEndian.PutUint64(sum[8:], maphash.Bytes(h.seeds[1-domain], key))
	return sum
}

func (h *host) MapGrew(bytes int) {
	const step, smallMap = 1 << 20, 4 << 20
	if h.options.LimitHeap != nil && bytes > h.mapBytes+step {
		h.mapBytes = bytes
		h.options.LimitHeap(h.options.Memory - programCost + int64(max(bytes-smallMap, 0)))
	}
}
