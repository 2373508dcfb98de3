package cleaner

import (
	"errors"

	"highwater/core/log"
	"highwater/core/record"
)

// Host supplies what a streaming pass needs from outside the core: files and threads.
type Host interface {
	// Read returns one or more consecutive batches of a segment, starting at batch i. They stay
	// valid until the next call with the same buffer number, which is below Buffers.
	Read(s *log.Segment, i, buffer int) []record.Batch
	// Buffers is the number of reads whose batches may be in progress at once.
	Buffers() int
	// Start runs a job, possibly in parallel, on a worker that no other running job has.
	Start(job func(*Worker)) (wait func())
	// Hash returns a 128-bit hash of a key. Jobs call it concurrently.
	Hash(key []byte) [16]byte
	// MapGrew reports the size of the offset map.
	MapGrew(bytes int)
	// Write appends to the .log file of a cleaned segment.
	Write(base int64, data []byte)
	// Finish completes a cleaned segment, which has indexes but no batches.
	Finish(s *log.Segment)
}

// Worker holds the decoders and encoders of one thread. The zero value is ready.
type Worker struct{ p *pass }

// Stream is Walk for a log that is too large for memory. The cleaned segments go to the host, and
// the plan has only their names, sizes and times. The result does not depend on how jobs are
// scheduled: transactions, the offset map and the output advance in log order, on the caller's
// thread.
func Stream(l *log.Log, s Settings, now int64, visit Visitor, host Host) Plan {
	p := newPass(l, s, now, false, visit)
	keys := newDenseMap(p.plan.Slots, p.plan.Choice.FirstDirty)
	p.m, p.host = keys, host
	p.scanner = &stream{pass: p, keys: keys, chunks: make([]chunk, host.Buffers())}
	return p.run()
}

type stream struct {
	*pass
	keys   *denseMap
	chunks []chunk
	// large repeats, on the caller's thread, a job with a batch that exceeds record.DefaultLimit.
	// So only one such batch is in memory at a time.
	large Worker
}

// chunk is the input and output of one job.
type chunk struct {
	first   int
	batches []record.Batch
	wait    func()
	// resume is the batch at which the job starts. overflow says that it stopped there because
	// the batch decodes to more than its worker holds.
	resume   int
	overflow bool
	// outcomes has one element per batch. keys and verdicts hold the records of all of them.
	outcomes []batchOutcome
	keys     []hashed
	verdicts []RecordVerdict
	filtered []filtered
	singles  singles
}

type batchOutcome struct {
	// from and to bound the batch's records in chunk.keys or chunk.verdicts.
	from, to int
	err      error
}

// pipeline reads a segment from batch i on. For each chunk it calls prepare in order, work in
// parallel, and commit in order until that returns false.
func (p *stream) pipeline(s *log.Segment, i int, prepare func(*chunk), work func(*pass, *chunk),
	commit func(*chunk) bool) {
	started, more := 0, true
	for finished := 0; ; finished++ {
		for ; more && i < s.BatchCount() && started-finished < len(p.chunks); started++ {
			buffer := started % len(p.chunks)
			c := &p.chunks[buffer]
			c.first, c.batches = i, p.host.Read(s, i, buffer)
			i += len(c.batches)
			c.outcomes = append(c.outcomes[:0], make([]batchOutcome, len(c.batches))...)
			c.resume, c.overflow = 0, false
			prepare(c)
			c.wait = p.host.Start(func(w *Worker) { work(p.assign(w), c) })
		}
		if finished == started {
			return
		}
		c := &p.chunks[finished%len(p.chunks)]
		c.wait()
		if more && c.overflow {
			w := p.assign(&p.large)
			w.scratch.Limit = record.BatchLimit
			work(w, c)
		}
		more = more && commit(c)
	}
}

// assign gives a worker the parts of the pass that are constant within a segment.
func (p *stream) assign(worker *Worker) *pass {
	if worker.p == nil {
		worker.p = &pass{}
		worker.p.bind()
	}
	w := worker.p
	w.l, w.settings, w.m, w.host, w.visit = p.l, p.settings, p.m, p.host, p.visit
	w.plan = Plan{Choice: p.plan.Choice, Now: p.plan.Now, LatestOffset: p.plan.LatestOffset}
	w.oldHorizon, w.tombstones, w.markers = p.oldHorizon, p.tombstones, p.markers
	return w
}

// outgrown reports that a batch decodes to more than an ordinary worker holds. Other limits are
// met only after a record has been visited.
func (p *pass) outgrown(b *record.Batch, err error) bool {
	exceedsWorkersLimit := p.scratch.Limit < record.BatchLimit && record.IsOverLimit(err)
	return exceedsWorkersLimit && b.Codec() != record.None && p.scratch.LargestRecord() == 0
}

// defers reports that batch i is too large for an ordinary worker, and leaves the rest of the
// chunk to stream.large.
func (c *chunk) defers(w *pass, i int, err error) bool {
	if !w.outgrown(&c.batches[i], err) {
		return false
	}
	c.resume, c.overflow = i, true
	return true
}

func (p *stream) mapBatches(s *log.Segment, first int, txns *txnTracker) {
	p.pipeline(s, first, func(*chunk) {}, hashChunk, func(c *chunk) bool {
		for i := range c.batches {
			put := func() error { return p.putKeys(c, &c.outcomes[i]) }
			if !p.mapBatch(s, &c.batches[i], txns, put) {
				return false
			}
		}
		p.host.MapGrew(p.keys.Bytes())
		return true
	})
}

func hashChunk(w *pass, c *chunk) {
	keys := c.keys[:c.outcomes[c.resume].from]
	add := func(r *record.Record) error {
		keys = append(keys, w.mapKey(r))
		return nil
	}
	for i := c.resume; i < len(c.batches); i++ {
		o := &c.outcomes[i]
		o.from = len(keys)
		o.err = w.walk(&c.batches[i], add)
		if c.defers(w, i, o.err) {
			break
		}
		o.to = len(keys)
	}
	c.keys = keys
}

func (p *stream) putKeys(c *chunk, o *batchOutcome) error {
	for i := o.from; i < o.to; i++ {
		if i%together == 0 {
			p.keys.prefetch(c.keys[i:min(i+together, len(c.keys))])
		}
		if err := p.mapRecord(c.keys[i]); err != nil {
			return err
		}
	}
	return o.err
}

func (p *stream) filterBatches(g *Group, out *output, s *log.Segment) {
	prepare := func(c *chunk) {
		if len(c.filtered) < len(c.batches) {
			c.filtered = make([]filtered, len(c.batches))
		}
		for i := range c.batches {
			c.outcomes[i].err = p.retention(&c.filtered[i].filter, &c.batches[i])
		}
	}
	p.pipeline(s, 0, prepare, filterChunk, func(c *chunk) bool {
		for i, o := range c.outcomes {
			c.filtered[i].verdict.Records = c.verdicts[o.from:o.to]
			if !p.commit(g, out, s, c.first+i, &c.filtered[i], o.err) {
				return false
			}
		}
		return true
	})
}

// singleHeadersMax bounds the memory of singles: a record with more headers is left out.
const singleHeadersMax = 16

var errManyHeaders = errors.New("too many record headers")

// singles holds the records of consecutive batches that have one uncompressed record each. Their
// keys are looked up together, because a cache miss for each batch would dominate the pass.
type singles struct {
	decoded [together]bool
	records [together]record.Record
	keys    [together]hashed
	headers []record.RecordHeader
}

// load skips other batches, including invalid ones, and leaves them to filterBatch.
func (s *singles) load(w *pass, batches []record.Batch) {
	var i int
	s.headers = s.headers[:0]
	keep := func(r *record.Record) error {
		if len(r.Headers) > singleHeadersMax {
			return errManyHeaders
		}
		s.keys[i].hash = w.host.Hash(r.Key)
		s.records[i] = *r
		if len(r.Headers) > 0 {
			s.headers = append(s.headers, r.Headers...)
			s.records[i].Headers = s.headers[len(s.headers)-len(r.Headers):]
		}
		return nil
	}
	for i = range batches {
		b := &batches[i]
		s.decoded[i] = b.Count == 1 && b.Attributes.Codec() == record.None &&
			w.scratch.Walk(b, keep) == nil
	}
	w.m.lookUp(s.keys[:len(batches)])
}

func (s *singles) filterBatch(w *pass, i int, f *filtered) error {
	if !s.decoded[i] {
		return w.filterBatch(f)
	}
	r := &s.records[i]
	w.kept, w.verdicts = w.kept[:0], w.verdicts[:0]
	w.note(&f.filter, r, w.record(&f.filter, r, s.keys[i].offset))
	return w.conclude(f)
}

func filterChunk(w *pass, c *chunk) {
	if c.resume == 0 {
		c.verdicts = c.verdicts[:0]
	}
	for i := c.resume; i < len(c.outcomes); i++ {
		o := &c.outcomes[i]
		if i%together == 0 {
			c.singles.load(w, c.batches[i:min(i+together, len(c.batches))])
		}
		if o.err != nil {
			return
		}
		if err := c.singles.filterBatch(w, i%together, &c.filtered[i]); err != nil {
			if !c.defers(w, i, err) {
				o.err = err
			}
			return
		}
		o.from = len(c.verdicts)
		if len(w.verdicts) > 0 {
			c.verdicts = append(c.verdicts, w.verdicts...)
		}
		o.to = len(c.verdicts)
	}
}
