package logfiles

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Search is a search for a record, and the way to it.
type Search struct {
	log.Path
	Event *event.Event
	// atIndex is set if a step has told it only as far as the index.
	atIndex bool
}

// The shares of a search's time at which it reaches the time index, the offset index and the file.
const ReachesTimes, ReachesOffsets, ReachesFile = 0.2, 0.4, 0.6

// searched is the search of the step that plays or has just been played, nil if it has none.
func (s *Log) searched() *Search {
	if turn := s.In.Steps; turn != nil && turn.Sought != nil && s.About(turn.Sought) {
		p, _ := s.After.PathTo(turn.Sought.From)
		return &Search{Path: p, Event: turn.Sought, atIndex: true}
	}
	if n := s.In.Step.N; n <= s.In.Cue.Scene.From && n < s.In.Cue.To {
		return nil // it belongs to the scene before
	}
	for i := range s.In.Step.Events {
		e := &s.In.Step.Events[i]
		if e.Kind != event.LookedUp || !s.About(e) || e.To < 0 {
			continue
		}
		p, _ := s.After.PathTo(e.From)
		if e.From < 0 {
			p, _ = s.After.PathToTime(eventview.LookedUp(e).TimestampMS)
		}
		return &Search{Path: p, Event: e}
	}
	return nil
}

// Scan is how far a search has come in the file.
func (s *Log) Scan() float32 {
	if s.Search.atIndex {
		return 0
	}
	return theme.Phase(s.Done, ReachesFile, 1)
}

// Scanned reports whether the search has read the batch at an offset by now.
func (s *Log) Scanned(offset int64) bool {
	p := s.Search
	if p == nil || offset > p.Event.To || offset < p.Segment {
		return false
	}
	seg := &s.After.Segments[s.After.SegmentIndex(p.Segment)]
	scan := eventview.LookedUp(p.Event)
	ahead := int64(seg.Positions[view.BatchAt(seg, offset)]) - scan.Position
	return ahead >= 0 && float32(ahead) < float32(scan.ScannedBytes)*s.Scan()
}

// Start is a broker that is down, or that starts in this step.
type Start struct {
	IsDown bool
	// IsClean says that its last stop was orderly.
	IsClean bool
}

// begins is what the moment has of a start; nil while the broker runs.
func (s *Log) begins() *Start {
	w := s.World()
	if !cluster.Up(w, s.Node) {
		return &Start{IsDown: true, IsClean: cluster.Clean(w, s.Node)}
	}
	for i := range s.In.Step.Events {
		if e := &s.In.Step.Events[i]; e.Kind == event.BrokerUp && e.Node == s.Node {
			return &Start{IsClean: eventview.BrokerUp(e).StoppedCleanly}
		}
	}
	return nil
}

// Recovers reports whether the broker starts after an unclean stop.
func (s *Log) Recovers() bool { return s.Start != nil && !s.Start.IsDown && !s.Start.IsClean }

// IsAboutSnapshot reports whether the stop is about restoring producer state.
func (s *Log) IsAboutSnapshot() bool { return s.In.Cue.Parts.Wants("snapshot") }

// flushNote says on which side of the recovery point a segment lies, or that its batches were
// replayed, if the stop shows that.
func (s *Log) flushNote(f *File) string {
	switch {
	case s.IsAboutSnapshot() && s.Recovers() && f.Base >= s.Now().Unflushed()[0].BaseOffset:
		return s.In.Say("start.replayed")
	case !s.In.Cue.Parts.Wants("page-cache"):
		return ""
	case view.SegEnd(f.Seg) <= s.Now().RecoveryPoint:
		return s.In.Say("start.flushed")
	default:
		return s.In.Say("start.unflushed")
	}
}

// Readings are the latest read of each consumer of the partition.
func (s *Log) Readings() (list []*view.Reading) {
	for i := range s.In.Readings {
		r := &s.In.Readings[i]
		if r.Topic != s.Topic || r.Part != s.Part || r.Step > s.In.Step.N {
			continue
		}
		known := slices.IndexFunc(list, func(o *view.Reading) bool { return o.Client == r.Client })
		if known >= 0 {
			list[known] = r
		} else {
			list = append(list, r)
		}
	}
	return list
}

// IsReading reports whether a read plays now.
func (s *Log) IsReading(r *view.Reading) bool { return r.Step == s.In.Step.N && s.Done < 1 }

// Unread returns the offsets that were deleted before a group read them.
func (s *Log) Unread() (list []view.Offsets) {
	for _, p := range logrow.Readers(s.In, s.Node.Cluster(), s.Topic, s.Part) {
		if p.Deleted.From < p.Deleted.To {
			list = append(list, view.Offsets(p.Deleted))
		}
	}
	for _, run := range logrow.Damage(s.In, s.Topic, s.Part) {
		if run.Kind == "skipped" && run.Cluster == s.Node.Cluster() {
			list = append(list, view.Offsets{From: run.From, To: run.To})
		}
	}
	return list
}
