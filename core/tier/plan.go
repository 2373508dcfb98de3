package tier

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/log"
	"highwater/core/why"
	"highwater/text/sorting"
)

// Next is the segment that is copied next, if it ends at or below an offset; -1 if there is none.
// What retention or a command has taken from the beginning of the log is left out
// (RLMCopyTask.candidateLogSegments).
func Next(l *log.Log, until int64) int {
	from := max(l.CopiedUpTo()+1, l.LogStart)
	i := max(l.SegmentIndex(from), 0)
	if i+1 < len(l.Segments) && l.NextBase(i) <= until {
		return i
	}
	return -1
}

// With are the copies of a log and a new one. One that begins where an older one did takes its
// place for good if leaders of the same epochs have copied more than that: nobody will delete the
// older one (RemoteLogLeaderEpochState.handleSegmentWithCopySegmentFinishedState).
func With(copies []log.RemoteSegment, made log.RemoteSegment) []log.RemoteSegment {
	all := append(slices.Clone(copies), made)
	for i := range copies {
		if r := &all[i]; !r.Unlisted && r.BaseOffset == made.BaseOffset {
			r.Unlisted = !slices.ContainsFunc(r.Written(), func(s log.Span) bool {
				return !made.Has(s.Epoch) || highest(copies, s.Epoch) <= made.LastOf(s.Epoch)
			})
		}
	}
	return all
}

// highest is the last offset of an epoch that was copied.
func highest(copies []log.RemoteSegment, epoch int32) int64 {
	last := int64(-1)
	for i := range copies {
		last = max(last, copies[i].LastOf(epoch))
	}
	return last
}

// Start is where the log begins for a leader that begins to copy: with the first copy or, if there
// is none, with the first file (RemoteLogManager.findLogStartOffset).
func Start(l *log.Log) int64 {
	for _, e := range l.Epochs.Entries {
		first := int64(math.MaxInt64)
		for i := range l.Remote {
			if r := &l.Remote[i]; r.Has(e.Epoch) {
				first = min(first, r.BaseOffset)
			}
		}
		if first < math.MaxInt64 {
			return first
		}
	}
	return l.LocalStart()
}

// Expiry is a copy that goes, by its place among those of the log.
type Expiry struct {
	At int
	log.Removal
}

// Expired are the copies that the retention of the whole log takes, in the order in which they go:
// too old, one too many, or out of the log's reach already
// (RLMExpirationTask.cleanupExpiredRemoteLogSegments).
func Expired(l *log.Log, now int64) []Expiry {
	var going []Expiry
	s := measured(l)
	for _, i := range ascending(l) {
		if r := &l.Remote[i]; !r.Unlisted && (r.In(l) || r.Next <= l.LogStart) {
			g := expiry(i, r)
			if !s.takes(l, r, now, &g) {
				break
			}
			going = append(going, g)
		}
	}
	for i := range l.Remote {
		if r := &l.Remote[i]; !r.Unlisted && r.Next > l.LogStart && r.Before(l) {
			g := expiry(i, r)
			g.Why = why.CopyOfAnotherHistory
			going = append(going, g)
		}
	}
	return going
}

// All are all copies of a log, which go for one reason.
func All(l *log.Log, reason why.Why) []Expiry {
	going := make([]Expiry, 0, len(l.Remote))
	for i := range l.Remote {
		g := expiry(i, &l.Remote[i])
		g.Why = reason
		going = append(going, g)
	}
	return going
}

func expiry(at int, r *log.RemoteSegment) Expiry {
	return Expiry{At: at, Removal: log.Removal{Base: r.BaseOffset, Next: r.Next,
		Size: int64(r.Size), Batches: len(r.Batches)}}
}

// ascending are the places of the copies by their offsets.
func ascending(l *log.Log) []int {
	order := make([]int, len(l.Remote))
	for i := range order {
		order[i] = i
	}
	sorting.Stable(order, func(a, b int) int {
		return cmp.Compare(l.Remote[a].BaseOffset, l.Remote[b].BaseOffset)
	})
	return order
}

// size is that of a log in both tiers, each segment counted once: as a broker counts it, and as it
// is. Copies below the log start that the store has not deleted count for a broker
// (RLMExpirationTask.buildRetentionSizeData).
type size struct{ counted, real int64 }

func measured(l *log.Log) (s size) {
	for i := range l.Remote {
		r := &l.Remote[i]
		if r.Leaving || !r.In(l) {
			continue
		}
		s.counted += int64(r.Size)
		if r.Next > l.LogStart {
			s.real += int64(r.Size)
		}
	}
	for i := range l.Segments {
		if x := &l.Segments[i]; x.BaseOffset >= l.HighestRemote { // onlyLocalLogSegmentsSize
			s.counted += int64(x.Size)
			s.real += int64(x.Size)
		}
	}
	return s
}

// takes tells whether the oldest copy that is left goes, and fills in why.
func (s *size) takes(l *log.Log, r *log.RemoteSegment, now int64, g *Expiry) bool {
	limit, most := l.Config.RetentionMs, l.Config.RetentionBytes
	largest, left := r.LargestTimestamp(), s.counted-g.Size
	switch {
	case r.Next <= l.LogStart:
		g.Why, g.A, g.B = why.CopyBelowStart, r.Next, l.LogStart
		return true // and still it counts
	case limit >= 0 && now-largest >= limit:
		g.Why, g.A, g.B, g.C = why.TotalRetentionMs, now-largest, limit, largest
	case most < 0 || left < most:
		return false
	case s.real-g.Size < most:
		g.Why, g.A, g.B, g.C = why.UndeletedCounted, s.counted, s.real-g.Size, most
	default:
		g.Why, g.A, g.B, g.C = why.TotalRetentionBytes, s.counted, left, most
	}
	s.counted, s.real = left, s.real-g.Size
	return true
}

// ExpiresAt is the moment, in ms, at which time alone lets the next copy go.
func ExpiresAt(l *log.Log) int64 {
	if len(l.Remote) == 0 || l.Config.RetentionMs < 0 {
		return math.MaxInt64
	}
	return l.Remote[0].LargestTimestamp() + l.Config.RetentionMs
}
