package logfiles

import (
	"sort"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Sweep is a pass of the cleaner as it runs. Its acts follow each other: the keys of the dirty part
// are read into the map, the files are written anew, the new ones take the names of the old ones.
type Sweep struct {
	Build, Line, Swap float32
	from, to          int64 // bases of the files that it replaces
	Dirty             int64 // the first offset that builds the map
	fates             map[int64]*event.Event
	starts            map[int64]float32 // bytes before each file that it reads
	bytes             float32
}

// swept reads a pass out of the step's events, nil if there is none.
func (s *Log) swept() *Sweep {
	w := &Sweep{from: -1, fates: map[int64]*event.Event{}, starts: map[int64]float32{}}
	var build, line, swap story.Window
	for i, win := range s.Wins {
		e := &s.In.Step.Events[i]
		if !s.About(e) {
			continue
		}
		switch e.Kind {
		case event.MapBuilt:
			build, w.Dirty = win, e.From
		case event.RecordRemoved, event.RecordKept:
			if len(w.fates) == 0 {
				line.From = win.From
			}
			w.fates[e.From], line.To = e, win.To
		case event.GroupSwapped:
			if w.from < 0 {
				w.from, swap = e.From, win
			}
			w.to, swap.To = e.To, win.To
		}
	}
	if w.from < 0 {
		return nil
	}
	if len(w.fates) == 0 {
		line.From = build.To
	}
	// A scene may give no time to the map or to the swap, and groups are swapped one by one.
	line.To = max(line.To, swap.From)
	build.To, swap.From = min(build.To, line.From), line.To
	w.Build, w.Line, w.Swap = s.progress(build), s.progress(line), s.progress(swap)
	for i := range s.Before.Segments {
		if seg := &s.Before.Segments[i]; w.holds(seg.BaseOffset) {
			w.starts[seg.BaseOffset] = w.bytes
			w.bytes += float32(seg.Size)
		}
	}
	return w
}

// progress is how far an act has come, which may take no time.
func (s *Log) progress(act story.Window) float32 {
	switch {
	case act.From < act.To:
		return act.Ease(s.In.Phase)
	case s.In.Phase < act.From:
		return 0
	}
	return 1
}

// holds tells that a pass replaces the file of a base.
func (w *Sweep) holds(base int64) bool { return w.from <= base && base <= w.to }

// wake is how many bytes behind the line a record is still on its way.
func (w *Sweep) wake() float32 { return w.bytes * 0.1 }

// Passed is how far the record of an offset is on its way out or into the new file.
func (s *Log) Passed(offset int64) float32 {
	w := s.Sweep
	i := s.Before.SegmentIndex(offset)
	if i < 0 {
		return w.Line
	}
	seg := &s.Before.Segments[i]
	at := w.starts[seg.BaseOffset]
	if j := view.BatchAt(seg, offset); j < len(seg.Positions) {
		at += float32(seg.Positions[j]) + float32(seg.Batches[j].Size())/2
	}
	return theme.Clamp((w.Line*(w.bytes+w.wake()) - at) / w.wake())
}

// moved is how many bytes of a new file a pass has written.
func (s *Log) moved(seg *log.Segment) int64 {
	for i := range seg.Batches {
		if s.Passed(seg.Batches[i].BaseOffset) < 1 {
			return int64(seg.Positions[i])
		}
	}
	return int64(seg.Size)
}

// sweptColumns returns the range of the columns that the pass reads, from an offset on.
func (s *Log) sweptColumns(columns []stage.Column, from int64) (first, end int) {
	for i, c := range columns {
		isBeyond := func(l *log.Log) bool {
			at := l.SegmentIndex(c.From)
			return at >= 0 && l.Segments[at].BaseOffset > s.Sweep.to
		}
		if isBeyond(s.Before) || isBeyond(s.After) { // the step may roll a segment
			break
		}
		end = i + 1
		if c.To <= from {
			first = end
		}
	}
	return first, end
}

// SweptPast reports whether the cleaner has passed the middle of column i. It takes as long for
// each of them.
func (s *Log) SweptPast(columns []stage.Column, i int) bool {
	first, end := s.sweptColumns(columns, s.Sweep.from)
	return s.Sweep.Line*float32(end-first) > float32(i-first)+0.5
}

// CleanerAmong is the line that builds the offset map, and then the one that rewrites the segments.
// It is nil outside a pass.
func (s *Log) CleanerAmong(columns []stage.Column) []stage.Cursor {
	w := s.Sweep
	if w == nil {
		return nil
	}
	from, progress := w.from, w.Line
	if w.Build < 1 {
		from, progress = w.Dirty, w.Build
	}
	first, end := s.sweptColumns(columns, from)
	at := float32(first) + float32(progress*float32(end-first))
	if i := int(at); i < end {
		return s.cleaner(stage.At(columns[i].From).Toward(columns[i].To, at-float32(i)))
	}
	return nil
}

// CleanerInBytes is the same line where it takes as long for each byte.
func (s *Log) CleanerInBytes() (cursors []stage.Cursor) {
	for _, f := range s.Files() {
		w := s.Sweep
		if !f.IsOld || f.Seg == nil || w.Build < 1 && f.Base < w.Dirty {
			continue
		}
		at := float32(f.Size) * w.Build
		if w.Build >= 1 {
			at = float32(w.Line*(w.bytes+w.wake())) - w.starts[f.Base]
		}
		i := sort.Search(len(f.Seg.Positions),
			func(i int) bool { return float32(f.Seg.Positions[i]) > at })
		if i > 0 && at <= float32(f.Size) && cursors == nil {
			batch := &f.Seg.Batches[i-1]
			cursors = s.cleaner(stage.At(batch.BaseOffset).Toward(batch.NextOffset(),
				(at-float32(f.Seg.Positions[i-1]))/float32(batch.Size())))
		}
	}
	return cursors
}

// cleaner has the reason for what happens to the record under it, unless several logs are drawn.
func (s *Log) cleaner(at stage.Place) []stage.Cursor {
	w, say := s.Sweep, s.In.Say("stage.map-read")
	if w.Build <= 0 || w.Line >= 1 {
		return nil
	} else if w.Build >= 1 {
		say = s.In.Say("stage.sweep")
	}
	e := w.fates[at.Offset]
	if e != nil && w.Build >= 1 && len(s.In.Cue.Scene.Cast.Topics) < 2 &&
		s.In.Texts.Has("sweep."+e.Why.Key()) {
		say = s.In.Say("sweep."+e.Why.Key(), "off", e.From,
			"a", eventview.RecordSuperseded(e).Successor)
	}
	return []stage.Cursor{{At: at, Tone: stage.Waiting,
		Says: s.In.Say("disk.cleaner", "text", say)}}
}

// ReplacedIn lists what the cleaner has replaced in this log in the steps from < n ≤ to.
func (s *Log) ReplacedIn(from, to int) (list []view.Replacement) {
	if s.In.Diary == nil {
		return nil
	}
	for _, r := range s.In.Diary.Replacements {
		isOfLog := r.Node == s.Node && r.Topic == s.Topic && r.Part == s.Part
		if isOfLog && from < r.Step && r.Step <= to {
			list = append(list, r)
		}
	}
	return list
}

// JustReplaced lists what the cleaner replaces on the way to the stop, up to a step.
func (s *Log) JustReplaced(step int) []view.Replacement {
	return s.ReplacedIn(max(s.In.Cue.From, s.In.Cue.Scene.From), step)
}

// Cleaning is what the cleaner says of the log, or nil. It changes only as the step ends.
func (s *Log) Cleaning() *view.Cleaning {
	const landed = 0.95
	return s.In.CleaningOf(s.Done >= landed, s.Node, s.Topic, s.Part)
}

// ComparesSegments reports whether the stop is about the dirty ratio. Its segments then say on
// which side of that ratio they count, and are as wide as their records are many.
func (s *Log) ComparesSegments() bool { return s.Asks("dirty-ratio") && s.Cleaning() != nil }
