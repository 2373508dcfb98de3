package clusteraudit

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"highwater/ops/clientconfig"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

const (
	parallelScans = 4
	maxScans      = 4
	maxFetchSize  = 2 << 20
)

// Options configure an audit.
type Options struct {
	// Bootstrap is a comma-separated list of HOST:PORT.
	Bootstrap string
	Client    clientconfig.Config
	// Topics selects topics; without any, all compacted topics are audited.
	Topics []TopicPattern
	// Rate limits the bytes per second from all brokers together; 0 means no limit.
	Rate float64
	// Timeout is how long to wait for an unreachable or lagging replica.
	Timeout time.Duration
	// Limit is the most findings to list per pair of replicas.
	Limit int
	// Remote includes offsets that are only in tiered storage.
	Remote bool
	// SaveTo, if set, is the directory for the replicas of diverged partitions.
	SaveTo string
}

// Auditor audits one cluster.
type Auditor struct {
	opt       Options
	client    *client
	cache     metadataCache
	limiter   *rate.Limiter
	fetchSize int32
	// comparing bounds memory: each comparison can hold a million keys.
	comparing sync.Mutex

	finished, bytesRead, throttledMs atomic.Int64
}

// New validates the addresses. It does not connect yet.
func New(opt Options) (*Auditor, error) {
	c, err := newClient(opt)
	if err != nil {
		return nil, err
	}
	limit, size := rate.Inf, maxFetchSize
	if opt.Rate > 0 {
		limit, size = rate.Limit(opt.Rate), int(min(max(opt.Rate/20, 1024), maxFetchSize))
	}
	return &Auditor{opt: opt, client: c, limiter: rate.NewLimiter(limit, size),
		fetchSize: int32(size)}, nil
}

// Close closes the connections.
func (a *Auditor) Close() { a.client.close() }

// Progress counts the work done so far.
type Progress struct{ Partitions, Bytes, ThrottledMs int64 }

// Progress may be called while Run is running.
func (a *Auditor) Progress() Progress {
	return Progress{a.finished.Load(), a.bytesRead.Load(), a.throttledMs.Load()}
}

// Run checks the planned partitions. If ctx is cancelled, the unfinished ones are NotChecked.
func (a *Auditor) Run(ctx context.Context, r *Report) {
	queue := make(chan *Partition)
	var wg sync.WaitGroup
	for range parallelScans {
		wg.Go(func() {
			for p := range queue {
				if p.config.err == nil {
					a.check(ctx, p)
				}
				a.finished.Add(1)
			}
		})
	}
	for _, p := range r.Partitions {
		queue <- p
	}
	close(queue)
	wg.Wait()
}

// check scans a partition until a scan finds nothing, or confirms the previous scan's findings.
func (a *Auditor) check(ctx context.Context, p *Partition) {
	var previous findings
	for again := true; again && ctx.Err() == nil; {
		if p.Scans == maxScans {
			p.Problems = append(p.Problems, problem(changing, noBroker, "the partition changed "+
				"during each of %d scans; try again with a higher -rate", maxScans))
			break
		}
		p.Scans++
		s := &scan{Auditor: a, partition: p}
		found, err := s.run(ctx, previous)
		if err != nil {
			s.report(diagnose(noBroker, err))
		}
		p.Problems, p.Notes = s.problems, s.notes
		switch {
		case len(p.Findings) > 0:
			p.Status = Diverged
			return
		case len(found) > 0:
			previous = found
		case len(s.problems) == 0:
			p.Status, p.Agreeing = Consistent, s.agreeing()
			return
		default:
			again = err == nil && s.has(changing)
			if !again && len(previous) == 0 {
				p.Agreeing = s.agreeing()
			}
		}
	}
	if ctx.Err() != nil {
		p.Problems = []*Problem{diagnose(noBroker, ctx.Err())}
	}
	if len(previous) > 0 {
		p.Notes = append(p.Notes, "A difference was seen but not confirmed. Audit it again.")
	}
}

// agreeing lists the replicas of a scan without differences, if no problem concerns any of them.
func (s *scan) agreeing() (brokers []int32) {
	for _, r := range s.replicas {
		brokers = append(brokers, r.broker)
	}
	if len(brokers) < 2 || slices.ContainsFunc(s.problems, func(p *Problem) bool {
		return p.Broker == noBroker || slices.Contains(brokers, p.Broker)
	}) {
		return nil
	}
	return brokers
}

// run scans once and returns all differences. It records the confirmed ones in the partition.
func (s *scan) run(ctx context.Context, previous findings) (findings, error) {
	defer s.spool.close()
	p, began := s.partition, time.Now()
	if err := s.readAssigned(ctx); err != nil || len(s.replicas) < 2 {
		return nil, err
	}
	p.From, p.To = s.from, s.end()
	ms := p.config.deleteRetentionMs
	if p.config.compact && ms >= 0 && time.Since(began).Milliseconds() > ms {
		s.notes = append(s.notes, "The scan took longer than delete.retention.ms.")
	}
	// ops/compare cannot be cancelled, but it ends at once when its input is closed.
	defer context.AfterFunc(ctx, s.spool.close)()
	found := findings{}
	truncated := s.compareRecords(found)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	s.compareStableOffsets(found)
	p.Findings = found.confirmedBy(previous)
	if len(p.Findings) == 0 {
		return found, nil
	}
	shareReadings(p.Findings)
	p.Truncated, p.starts = truncated, map[int32]int64{}
	for _, r := range s.replicas {
		p.starts[r.broker] = r.start
	}
	return found, s.save()
}

// readAssigned reads the in-sync replicas, and checks that they were not reassigned meanwhile.
func (s *scan) readAssigned(ctx context.Context) error {
	p := s.partition
	before, err := s.assignment(ctx, p, metadataMaxAge)
	if err != nil {
		return err
	}
	s.problems = before.problems()
	for _, id := range before.inSync {
		s.replicas = append(s.replicas, &replica{broker: id})
	}
	if err := s.read(ctx); err != nil {
		return err
	}
	maxAge := metadataMaxAge
	if s.has(brokerError) || p.Scans > 1 {
		maxAge = 0
	}
	after, err := s.assignment(ctx, p, maxAge)
	if err != nil {
		return err
	}
	p.Leader, p.Replicas, p.assigned = after.leader, after.replicas, after
	if !slices.Equal(before.replicas, after.replicas) {
		s.report(problem(changing, noBroker, "the partition was reassigned while it was read"))
	}
	return nil
}

func (s *scan) save() error {
	if s.opt.SaveTo == "" {
		return nil
	}
	for _, r := range s.replicas {
		dir := filepath.Join(s.opt.SaveTo, fmt.Sprint("broker-", r.broker), s.partition.Name())
		segments, aborted := s.spool.files(r)
		settings := memoryFile(logdir.SettingsFile, []byte(s.partition.config.properties))
		// A broker has no empty transaction index.
		aborted = slices.DeleteFunc(aborted, func(f inspect.File) bool { return f.Size == 0 })
		files := slices.Concat(segments, offsetIndexes(segments), aborted, []inspect.File{settings})
		if err := saveReplica(dir, files); err != nil {
			return problem(localError, r.broker, "cannot save the replica: %v", err)
		}
		s.partition.Saved = append(s.partition.Saved, dir)
	}
	return nil
}
