package clusteraudit

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"
)

const (
	// maxRoundsBehind is how many rounds may bring a scan no closer to the high watermark.
	maxRoundsBehind = 100
	// emptyFetchesForGap is how many empty responses below the high watermark are taken to mean
	// that compaction has removed everything up to it.
	emptyFetchesForGap = 3
)

// replica is the progress of a scan on one broker.
type replica struct {
	broker                    int32
	start, localStart, next   int64
	highWatermark, lastStable int64
	// indexExtents holds the .txnindex entries for each of extents.
	extents, indexExtents []extent
	endsInGap             bool
	aborted               abortedList
	damaged               []offsetRange

	latest       chunk
	batchSize    int
	emptyFetches int
	stalledSince time.Time
}

// scan is one pass over a partition's in-sync replicas.
type scan struct {
	*Auditor
	partition *Partition
	spool     spool
	// replicas loses each replica that fails, and problems says why.
	replicas []*replica
	problems []*Problem
	notes    []string
	from     int64
	// target and targetStable are the highest high watermark and last stable offset that any
	// replica had when the scan began.
	target, targetStable int64
}

// each runs a step on all replicas at once, and drops those on which it fails.
func (s *scan) each(step func(*replica) error) {
	errs := make([]error, len(s.replicas))
	var wg sync.WaitGroup
	for i, r := range s.replicas {
		wg.Go(func() { errs[i] = step(r) })
	}
	wg.Wait()
	var kept []*replica
	for i, r := range s.replicas {
		if errs[i] == nil {
			kept = append(kept, r)
		} else {
			s.report(diagnose(r.broker, errs[i]))
		}
	}
	s.replicas = kept
}

func (s *scan) report(p *Problem) {
	if !slices.ContainsFunc(s.problems, func(old *Problem) bool { return *old == *p }) {
		s.problems = append(s.problems, p)
	}
}

func (s *scan) has(reason Reason) bool {
	return slices.ContainsFunc(s.problems, func(p *Problem) bool { return p.Reason == reason })
}

func (s *scan) skipsRemote() bool { return s.partition.config.tiered && !s.opt.Remote }

// findStart positions all replicas at the first offset that they have in common.
func (s *scan) findStart(ctx context.Context) {
	config := s.partition.config
	s.each(func(r *replica) (err error) {
		r.start, err = s.startOffset(ctx, s.partition, r.broker, false)
		if err == nil && config.tiered {
			r.localStart, err = s.startOffset(ctx, s.partition, r.broker, true)
		}
		return err
	})
	lowest := int64(math.MaxInt64)
	for _, r := range s.replicas {
		lowest, s.from = min(lowest, r.start), max(s.from, r.start)
		if s.skipsRemote() {
			s.from = max(s.from, r.localStart)
		}
	}
	for _, r := range s.replicas {
		r.next = s.from
		if r.start > lowest && !config.delete {
			s.report(problem(logStart, r.broker, "the log starts at %d, but at %d on another "+
				"replica, and the topic has no retention: segments may be lost", r.start, lowest))
		}
	}
	if lowest < s.from {
		why := "some replicas no longer have them"
		if !slices.ContainsFunc(s.replicas, func(r *replica) bool { return r.start == s.from }) {
			why = "they are in remote storage; use -remote to read them"
		}
		s.notes = append(s.notes, fmt.Sprintf("Offsets below %d were skipped: %s.", s.from, why))
	}
}

// read fetches in rounds until all replicas reach their current high watermarks in the same round.
// Stopping at a fixed offset would raise false alarms: a cleaner may have removed a record in
// favour of one beyond that offset.
func (s *scan) read(ctx context.Context) error {
	s.findStart(ctx)
	leastBehind, roundsBehind := int64(math.MaxInt64), 0
	// Without a rate limit, the temporary file is the bottleneck. Try to do without it.
	discarding := s.opt.Rate == 0 && s.partition.Scans == 1
	for round := 0; len(s.replicas) > 1; round++ {
		s.each(func(r *replica) error { return s.advance(ctx, r) })
		if round == 0 {
			s.setTarget()
		}
		if discarding && len(s.replicas) > 0 {
			discarding = s.discardCommon(ctx)
			if !discarding && round > 0 || s.listsConflict() {
				discarding = false
				s.rewind()
				continue
			}
		}
		if err := s.store(); err != nil {
			return problem(localError, noBroker, "cannot write a temporary file: %v; set TMPDIR "+
				"to a directory with more space", err)
		}
		var behind int64
		for _, r := range s.replicas {
			behind += max(r.highWatermark-r.next, 0)
		}
		switch {
		case s.end() < s.target:
			if behind == 0 { // Followers learn the high watermark after the leader.
				pause(ctx, retryPause/4)
			}
		case behind == 0 || s.identical():
			return nil
		case behind < leastBehind:
			leastBehind, roundsBehind = behind, 0
		default:
			roundsBehind++
			if roundsBehind > maxRoundsBehind {
				return problem(changing, noBroker, "the partition grows faster than it is read; "+
					"raise -rate")
			}
		}
	}
	return nil
}

func (s *scan) setTarget() {
	for _, r := range s.replicas {
		s.target = max(s.target, r.highWatermark)
		s.targetStable = max(s.targetStable, min(r.lastStable, r.highWatermark))
	}
}

// advance fetches a replica's next chunk.
func (s *scan) advance(ctx context.Context, r *replica) error {
	if s.skipsRemote() {
		start, err := s.startOffset(ctx, s.partition, r.broker, true)
		if err != nil {
			return err
		}
		if start > r.next {
			return problem(changing, r.broker, "segments left the local disk while they were read")
		}
	}
	// Only read_committed returns the aborted list, but it stops at the last stable offset.
	committed := r.next < r.lastStable || r.lastStable >= r.highWatermark
	resp, err := s.fetch(ctx, s.partition, r, committed)
	if err != nil {
		return err
	}
	r.latest, err = newChunk(r.broker, resp, r.next)
	if err != nil {
		return err
	}
	r.next, r.highWatermark, r.lastStable = r.latest.next, resp.HighWatermark, resp.LastStableOffset
	readable := r.highWatermark
	if committed {
		readable = min(readable, r.lastStable)
		r.latest.aborted, r.latest.listedBelow = resp.AbortedTransactions, readable
	}
	switch {
	case len(r.latest.data) > 0:
		r.emptyFetches, r.endsInGap, r.stalledSince = 0, false, time.Time{}
		r.batchSize = r.latest.lastSize
	case r.next < readable && r.next >= r.localStart:
		r.emptyFetches++
		if r.emptyFetches == emptyFetchesForGap {
			r.next, r.emptyFetches, r.endsInGap = readable, 0, true
		}
		pause(ctx, retryPause/4)
	case r.next >= s.target:
	case r.stalledSince.IsZero():
		r.stalledSince = time.Now()
	case time.Since(r.stalledSince) > s.opt.Timeout:
		return problem(lagging, r.broker, "the replica stops at offset %d of %d", r.next, s.target)
	}
	return nil
}

// discardCommon drops the last round's chunks if all begin with the shortest one, and positions
// every replica after it. Segments roll at different offsets, so equal logs give unequal chunks.
func (s *scan) discardCommon(ctx context.Context) bool {
	shortest := slices.MinFunc(s.replicas, func(a, b *replica) int {
		return len(a.latest.data) - len(b.latest.data)
	}).latest
	if slices.ContainsFunc(s.replicas, func(r *replica) bool {
		return r.endsInGap || len(r.latest.damaged) > 0 ||
			!bytes.HasPrefix(r.latest.data, shortest.data)
	}) {
		return false
	}
	for _, r := range s.replicas {
		r.latest.data = shortest.data
		r.aborted.follow(r.latest)
		r.next, r.latest = shortest.next, chunk{}
	}
	if len(shortest.data) == 0 && shortest.next < s.target {
		pause(ctx, retryPause)
	}
	return true
}

func (s *scan) rewind() {
	for _, r := range s.replicas {
		*r = replica{broker: r.broker, start: r.start, localStart: r.localStart, next: s.from}
	}
}

// store spools the chunks of the last round.
func (s *scan) store() (err error) {
	stored := make([]extent, len(s.replicas))
	for i, r := range s.replicas {
		if len(r.latest.data) == 0 {
			continue
		}
		twin := slices.IndexFunc(s.replicas[:i], func(other *replica) bool {
			return r.latest.first == other.latest.first &&
				bytes.Equal(r.latest.data, other.latest.data)
		})
		if twin >= 0 {
			stored[i] = stored[twin]
		} else {
			stored[i], err = s.spool.append(r.latest)
			if err != nil {
				return err
			}
		}
		r.aborted.follow(r.latest)
		index, err := s.spool.append(chunk{data: r.aborted.entries})
		if err != nil {
			return err
		}
		r.extents, r.indexExtents = append(r.extents, stored[i]), append(r.indexExtents, index)
		r.damaged = append(r.damaged, r.latest.damaged...)
	}
	for _, r := range s.replicas {
		r.latest = chunk{}
	}
	return nil
}

// end is the offset that every replica has reached.
func (s *scan) end() int64 {
	end := int64(math.MaxInt64)
	for _, r := range s.replicas {
		end = min(end, r.next)
	}
	return end
}

// identical reports whether all replicas have returned the same bytes.
func (s *scan) identical() bool {
	return !slices.ContainsFunc(s.replicas, func(r *replica) bool {
		return !slices.Equal(r.extents, s.replicas[0].extents)
	})
}

// listsConflict reports whether some replica's aborted list disagrees with its markers.
func (s *scan) listsConflict() bool {
	return slices.ContainsFunc(s.replicas, func(r *replica) bool {
		return r.aborted.conflict != nil
	})
}
