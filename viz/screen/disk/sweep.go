package disk

import (
	"sort"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// sweep is a pass of the cleaner as it runs. Its acts follow each other: the keys of the dirty part
// are read into the map, the files are written anew, the new ones take the names of the old ones.
type sweep struct {
	build, line, swap float32
	from, to          int64 // bases of the files that it replaces
	dirty             int64 // the first offset that builds the map
	fates             map[int64]*event.Event
	starts            map[int64]float32 // bytes before each file that it reads
	bytes             float32
}

// swept reads a pass out of the step's events, nil if there is none.
func (s *shot) swept() *sweep {
	w := &sweep{from: -1, fates: map[int64]*event.Event{}, starts: map[int64]float32{}}
	var build, line, swap story.Window
	for i, win := range s.wins {
		e := &s.in.Step.Events[i]
		if !s.about(e) {
			continue
		}
		switch e.Kind {
		case event.MapBuilt:
			build, w.dirty = win, e.From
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
	w.build, w.line, w.swap = s.progress(build), s.progress(line), s.progress(swap)
	for i := range s.before.Segments {
		if seg := &s.before.Segments[i]; w.holds(seg.BaseOffset) {
			w.starts[seg.BaseOffset] = w.bytes
			w.bytes += float32(seg.Size)
		}
	}
	return w
}

// progress is how far an act has come, which may take no time.
func (s *shot) progress(act story.Window) float32 {
	switch {
	case act.From < act.To:
		return act.Ease(s.in.Phase)
	case s.in.Phase < act.From:
		return 0
	}
	return 1
}

// holds tells that a pass replaces the file of a base.
func (w *sweep) holds(base int64) bool { return w.from <= base && base <= w.to }

// wake is how many bytes behind the line a record is still on its way.
func (w *sweep) wake() float32 { return w.bytes * 0.1 }

// passed is how far the record of an offset is on its way out or into the new file.
func (s *shot) passed(offset int64) float32 {
	w := s.sweep
	i := s.before.SegmentIndex(offset)
	if i < 0 {
		return w.line
	}
	seg := &s.before.Segments[i]
	at := w.starts[seg.BaseOffset]
	if j := view.BatchAt(seg, offset); j < len(seg.Positions) {
		at += float32(seg.Positions[j]) + float32(seg.Batches[j].Size())/2
	}
	return theme.Clamp((w.line*(w.bytes+w.wake()) - at) / w.wake())
}

// moved is how many bytes of a new file a pass has written.
func (s *shot) moved(seg *log.Segment) int64 {
	for i := range seg.Batches {
		if s.passed(seg.Batches[i].BaseOffset) < 1 {
			return int64(seg.Positions[i])
		}
	}
	return int64(seg.Size)
}

// broom draws where the cleaner is in a file that is drawn to scale.
func (s *shot) broom(f *file, b draw.Box, k float32) {
	w := s.sweep
	at := float32(f.size) * w.build
	if w.build >= 1 {
		at = w.line*(w.bytes+w.wake()) - w.starts[f.base]
	} else if f.base < w.dirty {
		return
	}
	i := sort.Search(len(f.seg.Positions), func(i int) bool {
		return float32(f.seg.Positions[i]) > at
	})
	if i > 0 && at <= float32(f.size) {
		s.cleaner(b, b.X+at*k, f.seg.Batches[i-1].BaseOffset)
	}
}

// sweptSlots returns the range of the slots that the pass reads, from an offset on.
func (s *shot) sweptSlots(g *grid, from int64) (first, end int) {
	for i, x := range g.slots {
		isBeyond := func(l *log.Log) bool {
			at := l.SegmentIndex(x.From)
			return at >= 0 && l.Segments[at].BaseOffset > s.sweep.to
		}
		if x.staged || isBeyond(s.before) || isBeyond(s.after) { // the step may roll a segment
			break
		}
		if end = i + 1; x.To <= from {
			first = end
		}
	}
	return first, end
}

// sweptPast reports whether the cleaner has passed the middle of a slot.
func (s *shot) sweptPast(g *grid, i int) bool {
	first, end := s.sweptSlots(g, s.sweep.from)
	return s.sweep.line*float32(end-first) > float32(i-first)+0.5
}

// sweepCells draws where the cleaner is among equal cells. It takes as long for each of them.
func (s *shot) sweepCells(g *grid) {
	w := s.sweep
	if w == nil {
		return
	}
	from, progress := w.from, w.line
	if w.build < 1 {
		from, progress = w.dirty, w.build
	}
	first, end := s.sweptSlots(g, from)
	at := float32(first) + progress*float32(end-first)
	if i := int(at); i < end {
		x := &g.slots[i]
		s.cleaner(g.lines[x.line].track, x.box.X+(at-float32(i))*x.box.W, x.From)
	}
}

// cleaner draws the line that builds the offset map and then the one that rewrites the segment,
// with the reason for what happens to the record under it.
func (s *shot) cleaner(track draw.Box, x float32, offset int64) {
	w, t := s.sweep, s.in.Theme
	if w.build <= 0 || w.line >= 1 {
		return
	}
	say := s.in.Say("stage.map-read")
	if w.build >= 1 {
		say = s.in.Say("stage.sweep")
		if e := w.fates[offset]; e != nil && !s.layout.sharesLabels() &&
			s.in.Texts.Has("sweep."+e.Why.Key()) {
			say = s.in.Say("sweep."+e.Why.Key(), "off", e.From, "a", e.A)
		}
	}
	s.cursor(track, x, t.Wait.Edge)
	say = s.in.Say("disk.cleaner", "text", say)
	half := min(logview.CleanerWidthFor(t, say), s.box.W) / 2
	x = max(min(x, s.box.Right()-half), s.box.X+half)
	y := track.Y - logview.MarkerHeight/4
	if s.form() == asCells { // the titles and the offsets are above the cells
		y = min(track.Bottom(), s.box.Bottom()-logview.MarkerHeight) + logview.MarkerHeight/2
	}
	box := draw.B(x-half, y-logview.MarkerHeight/2, 2*half, logview.MarkerHeight)
	group := draw.Group{ID: "sweep", Role: draw.RoleMarker, Say: say, Box: box,
		Names: subject.NameCleaner}
	nodeview.InFlight(s.Kit, func() {
		s.Group(group, func() { logview.CleanerSaying(s.Kit, box, say) })
	})
}
