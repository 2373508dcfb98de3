package logfiles

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/text/sorting"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// File is a .log file at the moment that is drawn. What it is moves by whole batches; only where it
// stands, and how pale it is while it comes or goes, lies between two worlds.
type File struct {
	Seg     *log.Segment // nil for a .deleted one, of which the log keeps only the name
	Base    int64
	Size    int64 // bytes that are written
	State   stage.FileState
	Due     int64         // when a .deleted one goes
	Here    float32       // 0 not there, 1 there
	Was, Is stage.FileKey // how its row is found before and after the step
	IsOld   bool          // a pass reads it
	IsFresh bool          // a pass writes it
}

// IsOpen reports whether a file is the active one, or is being created to become that.
func (s *Log) IsOpen(f *File) bool {
	return f.State == stage.Active || f.State == stage.Rolled && f.Here < 0.5 &&
		f.Base >= s.Before.EndOffset
}

// Files pairs the files of both logs; those that are on their way out come first.
func (s *Log) Files() []File {
	if s.files != nil {
		return s.files
	}
	a, b := s.Before, s.After
	var out []File
	for i := range a.Segments {
		if a != b && SameFile(b, &a.Segments[i]) < 0 {
			out = append(out, s.leaves(&a.Segments[i]))
		}
	}
	last := -1
	for j := range b.Segments {
		f := s.stays(&b.Segments[j])
		if !f.IsFresh && (last < 0 || f.Here >= 0.5) {
			last = len(out)
		}
		out = append(out, f)
	}
	if last >= 0 {
		out[last].State = stage.Active
	}
	s.files = slices.Concat(out, s.staged(), s.doomed())
	return s.files
}

// ActiveFile is the one that takes records at this moment. A step may fill and roll several, so it
// need not be the active segment of either log.
func (s *Log) ActiveFile() File {
	for _, f := range s.Files() {
		isFilling := f.Seg != nil && !f.IsFresh && f.Size < int64(f.Seg.Size) // as its roll begins
		if f.State == stage.Active || isFilling {
			return f
		}
	}
	return s.stays(s.After.ActiveSegment())
}

// staged are the files that a pass had written when its broker died, and those that the broker has
// thrown away at its start.
func (s *Log) staged() []File {
	var out []File
	a, b := s.Before, s.After
	add := func(seg *log.Segment, here float32) {
		k := stage.FileKey{Base: seg.BaseOffset, State: stage.Staged}
		out = append(out,
			File{Seg: seg, Base: seg.BaseOffset, Size: int64(seg.Size), State: stage.Staged,
				Here: here, Was: k, Is: k})
	}
	for i := range b.Staged {
		here := float32(1)
		if len(a.Staged) == 0 {
			here = s.Done
		}
		add(&b.Staged[i], here)
	}
	for i := range a.Staged {
		if seg := &a.Staged[i]; len(b.Staged) == 0 && !slices.ContainsFunc(b.Segments,
			func(x log.Segment) bool { return becomes(seg, &x) }) {
			add(seg, 1-s.Done)
		}
	}
	return out
}

// becomes tells that a staged file has got the name of the one that it replaces.
func becomes(s, x *log.Segment) bool {
	return s.Suffix == log.SuffixSwap && s.BaseOffset == x.BaseOffset && s.Size == x.Size
}

// loaded tells that a broker starts in the step that plays, and puts its files in order.
func (s *Log) loaded() bool {
	return slices.ContainsFunc(s.In.Step.Events, func(e event.Event) bool {
		return e.Kind == event.BrokerUp && e.Node == s.Node
	})
}

// SameFile finds the file of a log that s is or has become, -1 if there is none.
func SameFile(l *log.Log, s *log.Segment) int {
	for i := range l.Segments {
		if x := &l.Segments[i]; view.SameSegment(s, x) || view.SameSegment(x, s) {
			return i
		}
	}
	return -1
}

// stays is a file of the later log.
func (s *Log) stays(seg *log.Segment) File {
	k := stage.FileKey{Base: seg.BaseOffset, State: stage.Rolled}
	f := File{Seg: seg, Base: seg.BaseOffset, Was: k, Is: k, Here: 1, Size: s.written(seg)}
	if s.Before == s.After || SameFile(s.Before, seg) >= 0 {
		return f
	}
	for i := range s.Before.Staged {
		if becomes(&s.Before.Staged[i], seg) {
			f.Was = stage.FileKey{Base: seg.BaseOffset, State: stage.Staged}
			return f
		}
	}
	if w := s.Sweep; w != nil && w.holds(seg.BaseOffset) {
		f.IsFresh, f.Was, f.Size = true, stage.FileKey{Base: -1, State: stage.Renamed}, s.moved(seg)
		f.Here = theme.Clamp(12 * w.Line)
		return f
	}
	f.Here = theme.Phase(s.Rolled(f.Base), OfferedAt, 1)
	if s.ShowsCodecs() { // its batch is packed in it
		f.Here = theme.Phase(s.Rolled(f.Base), 0, AppearsBy)
	}
	return f
}

// In these shares of a roll's time, the write that causes it has come into view, has entered the
// room that is left, and is no longer alone in moving.
const AppearsBy, EntersBy, OfferedAt = 0.15, 0.22, 0.7

// Rolled is how far the roll that makes a segment has come.
func (s *Log) Rolled(base int64) float32 {
	return s.When(event.Rolled, func(e *event.Event) bool { return e.From == base })
}

// Offered is how far a batch that the step writes has come into view. One that rolls the segment
// does so before the roll.
func (s *Log) Offered(offset int64) float32 {
	rolls := slices.ContainsFunc(s.In.Step.Events, func(e event.Event) bool {
		return e.Kind == event.Rolled && s.About(&e) && e.From == offset
	})
	if rolls && offset >= s.Before.EndOffset {
		return theme.Phase(s.Rolled(offset), 0, EntersBy/2)
	}
	return s.Fallen(offset)
}

// leaves is a file of the earlier log that retention takes or a pass replaces.
func (s *Log) leaves(seg *log.Segment) File {
	f := File{Seg: seg, Base: seg.BaseOffset, Here: 1, Size: int64(seg.Size),
		Was: stage.FileKey{Base: seg.BaseOffset, State: stage.Rolled},
		Is:  stage.FileKey{Base: seg.BaseOffset, State: stage.Renamed}}
	if s.loaded() { // nobody reads it, so that it goes at once
		f.Here = 1 - s.Done
		return f
	}
	t := s.When(event.SegmentRemoved, func(e *event.Event) bool { return e.From == f.Base })
	if w := s.Sweep; w != nil && w.holds(f.Base) {
		f.IsOld, t = true, w.Swap
	}
	last := seg.BaseOffset == s.Before.ActiveSegment().BaseOffset
	if last && s.When(event.Rolled, func(e *event.Event) bool { return e.To == f.Base }) < 0.5 {
		f.State = stage.Active
	}
	if t >= 0.5 {
		f.State, f.Seg = stage.Renamed, nil
		f.Due = s.In.After.Now.MS() + s.After.Config.FileDeleteDelayMs
	}
	return f
}

// doomed are the files that wait for file.delete.delay.ms, and those whose time is over just now.
func (s *Log) doomed() []File {
	var out []File
	for i := range s.After.Doomed {
		d := &s.After.Doomed[i]
		switch {
		case !IsLog(d):
		case Waited(s.Before, d):
			out = append(out, waits(d, 1))
		case !s.leaving(d.Base): // a pass has written the same once more
			out = append(out, waits(d, s.Done))
		}
	}
	for i := range s.Before.Doomed {
		d := &s.Before.Doomed[i]
		if s.Before != s.After && IsLog(d) && !Waited(s.After, d) {
			gone := s.When(event.FileGone, func(e *event.Event) bool { return e.From == d.Base })
			out = append(out, waits(d, 1-gone))
		}
	}
	return out
}

// leaving tells that the file of a base is drawn on its way out.
func (s *Log) leaving(base int64) bool {
	i := s.Before.SegmentIndex(base)
	if i < 0 {
		return false
	}
	seg := &s.Before.Segments[i]
	return seg.BaseOffset == base && SameFile(s.After, seg) < 0
}

func waits(d *log.DoomedFile, here float32) File {
	k := stage.FileKey{Base: d.Base, State: stage.Renamed}
	return File{Base: d.Base, Size: d.Size, State: stage.Renamed, Due: d.Due, Here: here, Was: k,
		Is: k}
}

// Waited reports whether a log has this very file among the deleted ones.
func Waited(l *log.Log, d *log.DoomedFile) bool {
	return slices.ContainsFunc(l.Doomed, func(o log.DoomedFile) bool {
		return o.Name == d.Name && o.Size == d.Size && o.DeletedAt == d.DeletedAt
	})
}

// Fallen is how far a batch has come that the step writes; 1 if it was there before.
func (s *Log) Fallen(offset int64) float32 {
	if offset < s.Before.EndOffset {
		return 1
	}
	for i, win := range s.Wins {
		e := &s.In.Step.Events[i]
		if arrives(e) && s.About(e) && e.From <= offset && offset <= e.To {
			return win.Ease(s.Falling())
		}
	}
	return 1
}

// Falling is the phase for what is written: all of it has landed shortly before the step is over.
func (s *Log) Falling() float32 { return min(s.In.Phase/0.985, 1) }

// IsLog reports whether a deleted file had records, and is no index.
func IsLog(d *log.DoomedFile) bool { return strings.HasSuffix(d.Name, ".log"+log.SuffixDeleted) }

// SegmentAt returns the segment with a base offset in the first log that has one, or nil.
func SegmentAt(base int64, logs ...*log.Log) *log.Segment {
	for _, l := range logs {
		if i := l.SegmentIndex(base); i >= 0 && l.Segments[i].BaseOffset == base {
			return &l.Segments[i]
		}
	}
	return nil
}

func arrives(e *event.Event) bool { return e.Kind == event.Appended || e.Kind == event.Fetched }

// end is the offset up to which all batches have landed.
func (s *Log) end() int64 {
	end := s.After.EndOffset
	for i, win := range s.Wins {
		e := &s.In.Step.Events[i]
		if arrives(e) && s.About(e) && win.Ease(s.Falling()) < 1 {
			return min(end, e.From)
		}
	}
	return end
}

// written is how many bytes of a file have been written: whole batches.
func (s *Log) written(seg *log.Segment) int64 {
	if i := view.BatchAt(seg, s.UpTo); i < len(seg.Positions) {
		return int64(seg.Positions[i])
	}
	return int64(seg.Size)
}

// Shift is how far the files have moved to their new rows: as those go that make room, and at once
// where none does.
func (s *Log) Shift() float32 {
	all := story.Window{From: 2}
	for i, win := range s.Wins {
		k := s.In.Step.Events[i].Kind
		if k == event.SegmentRemoved || k == event.FileGone {
			all.From, all.To = min(all.From, win.From), win.To
		}
	}
	if all.From < 2 {
		return theme.InOut(all.Ease(s.In.Phase))
	}
	if n := len(s.After.Segments); n == len(s.Before.Segments)+1 && s.Sweep == nil &&
		s.HasLongBatches() {
		return theme.InOut(theme.Phase(s.Rolled(s.After.Segments[n-1].BaseOffset), OfferedAt, 1))
	}
	return theme.InOut(theme.Clamp(6 * s.Done))
}

// StockOf lists the files of a log, in the order of their rows.
func StockOf(l *log.Log) stage.Stock {
	stock := stage.Stock{Limit: l.Config.SegmentSize(), Longest: l.Config.SegmentSize()}
	add := func(base, size int64, state stage.FileState) {
		stock.Keys = append(stock.Keys, stage.FileKey{Base: base, State: state})
		stock.Longest = max(stock.Longest, size)
	}
	for i := range l.Segments {
		add(l.Segments[i].BaseOffset, int64(l.Segments[i].Size), stage.Rolled)
	}
	for i := range l.Staged {
		add(l.Staged[i].BaseOffset, 0, stage.Staged)
	}
	for i := range l.Doomed {
		if d := &l.Doomed[i]; IsLog(d) {
			add(d.Base, d.Size, stage.Renamed)
		}
	}
	sorting.Stable(stock.Keys, func(a, b stage.FileKey) int { return cmp.Compare(a.Base, b.Base) })
	return stock
}
