package disk

import (
	"slices"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/viz/draw"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// state is what a file is to its log.
type state uint8

const (
	closed state = iota
	active
	deleted
	staged // what a pass has written, .cleaned or .swap, beside the files that it is to replace
)

// file is a .log file at the moment that is drawn. What it is moves by whole batches; only where it
// stands, and how pale it is while it comes or goes, lies between two worlds.
type file struct {
	seg     *log.Segment // nil for a .deleted one, of which the log keeps only the name
	base    int64
	size    int64 // bytes that are written
	state   state
	due     int64   // when a .deleted one goes
	here    float32 // 0 not there, 1 there
	was, is key     // how its row is found before and after the step
	old     bool    // a pass reads it
	fresh   bool    // a pass writes it
}

// isOpen reports whether a file is the active one, or is being created to become that.
func (s *shot) isOpen(f *file) bool {
	return f.state == active || f.state == closed && f.here < 0.5 && f.base >= s.before.EndOffset
}

// list pairs the files of both logs; those that are on their way out come first.
func (s *shot) list() []file {
	a, b := s.before, s.after
	var out []file
	for i := range a.Segments {
		if a != b && same(b, &a.Segments[i]) < 0 {
			out = append(out, s.leaves(&a.Segments[i]))
		}
	}
	last := -1
	for j := range b.Segments {
		f := s.stays(&b.Segments[j])
		if !f.fresh && (last < 0 || f.here >= 0.5) {
			last = len(out)
		}
		out = append(out, f)
	}
	if last >= 0 {
		out[last].state = active
	}
	return append(append(out, s.staged()...), s.doomed()...)
}

// activeFile is the one that takes records at this moment. A step may fill and roll several, so it
// need not be the active segment of either log.
func (s *shot) activeFile() file {
	for _, f := range s.list() {
		isFilling := f.seg != nil && !f.fresh && f.size < int64(f.seg.Size) // as its roll begins
		if f.state == active || isFilling {
			return f
		}
	}
	return s.stays(s.after.ActiveSegment())
}

// staged are the files that a pass had written when its broker died, and those that the broker has
// thrown away at its start.
func (s *shot) staged() []file {
	var out []file
	a, b := s.before, s.after
	add := func(seg *log.Segment, here float32) {
		k := key{seg.BaseOffset, staged}
		out = append(out, file{seg: seg, base: seg.BaseOffset, size: int64(seg.Size), state: staged,
			here: here, was: k, is: k})
	}
	for i := range b.Staged {
		here := float32(1)
		if len(a.Staged) == 0 {
			here = s.t
		}
		add(&b.Staged[i], here)
	}
	for i := range a.Staged {
		if seg := &a.Staged[i]; len(b.Staged) == 0 && !slices.ContainsFunc(b.Segments,
			func(x log.Segment) bool { return becomes(seg, &x) }) {
			add(seg, 1-s.t)
		}
	}
	return out
}

// becomes tells that a staged file has got the name of the one that it replaces.
func becomes(s, x *log.Segment) bool {
	return s.Suffix == log.SuffixSwap && s.BaseOffset == x.BaseOffset && s.Size == x.Size
}

// loaded tells that a broker starts in the step that plays, and puts its files in order.
func (s *shot) loaded() bool {
	return slices.ContainsFunc(s.in.Step.Events, func(e event.Event) bool {
		return e.Kind == event.BrokerUp && e.Node == s.node
	})
}

// same finds the file of a log that s is or has become, -1 if there is none.
func same(l *log.Log, s *log.Segment) int {
	for i := range l.Segments {
		if x := &l.Segments[i]; view.SameSegment(s, x) || view.SameSegment(x, s) {
			return i
		}
	}
	return -1
}

// stays is a file of the later log.
func (s *shot) stays(seg *log.Segment) file {
	k := key{seg.BaseOffset, closed}
	f := file{seg: seg, base: seg.BaseOffset, was: k, is: k, here: 1, size: s.written(seg)}
	if s.before == s.after || same(s.before, seg) >= 0 {
		return f
	}
	for i := range s.before.Staged {
		if becomes(&s.before.Staged[i], seg) {
			f.was = key{seg.BaseOffset, staged}
			return f
		}
	}
	if w := s.sweep; w != nil && w.holds(seg.BaseOffset) {
		f.fresh, f.was, f.size = true, key{-1, deleted}, s.moved(seg)
		f.here = theme.Clamp(12 * w.line)
		return f
	}
	f.here = theme.Phase(s.rolled(f.base), offeredAt, 1)
	if s.showsCodecs() { // its batch is packed in it
		f.here = theme.Phase(s.rolled(f.base), 0, appearsBy)
	}
	return f
}

// offeredAt is the share of a roll's time in which only the write that causes it arrives.
const offeredAt = 0.7

// rolled is how far the roll that makes a segment has come.
func (s *shot) rolled(base int64) float32 {
	return s.when(event.Rolled, func(e *event.Event) bool { return e.From == base })
}

// offered is how far a batch that the step writes has come into view. One that rolls the segment
// does so before the roll.
func (s *shot) offered(offset int64) float32 {
	rolls := slices.ContainsFunc(s.in.Step.Events, func(e event.Event) bool {
		return e.Kind == event.Rolled && s.about(&e) && e.From == offset
	})
	if rolls && offset >= s.before.EndOffset {
		return theme.Phase(s.rolled(offset), 0, entersBy/2)
	}
	return s.fallen(offset)
}

// leaves is a file of the earlier log that retention takes or a pass replaces.
func (s *shot) leaves(seg *log.Segment) file {
	f := file{seg: seg, base: seg.BaseOffset, here: 1, size: int64(seg.Size),
		was: key{seg.BaseOffset, closed}, is: key{seg.BaseOffset, deleted}}
	if s.loaded() { // nobody reads it, so that it goes at once
		f.here = 1 - s.t
		return f
	}
	t := s.when(event.SegmentRemoved, func(e *event.Event) bool { return e.From == f.base })
	if w := s.sweep; w != nil && w.holds(f.base) {
		f.old, t = true, w.swap
	}
	last := seg.BaseOffset == s.before.ActiveSegment().BaseOffset
	if last && s.when(event.Rolled, func(e *event.Event) bool { return e.To == f.base }) < 0.5 {
		f.state = active
	}
	if t >= 0.5 {
		f.state, f.seg = deleted, nil
		f.due = s.in.After.Now.MS() + s.after.Config.FileDeleteDelayMs
	}
	return f
}

// doomed are the files that wait for file.delete.delay.ms, and those whose time is over just now.
func (s *shot) doomed() []file {
	var out []file
	for i := range s.after.Doomed {
		d := &s.after.Doomed[i]
		switch {
		case !isLog(d):
		case waited(s.before, d):
			out = append(out, waits(d, 1))
		case !s.leaving(d.Base): // a pass has written the same once more
			out = append(out, waits(d, s.t))
		}
	}
	for i := range s.before.Doomed {
		d := &s.before.Doomed[i]
		if s.before != s.after && isLog(d) && !waited(s.after, d) {
			gone := s.when(event.FileGone, func(e *event.Event) bool { return e.From == d.Base })
			out = append(out, waits(d, 1-gone))
		}
	}
	return out
}

// leaving tells that the file of a base is drawn on its way out.
func (s *shot) leaving(base int64) bool {
	i := s.before.SegmentIndex(base)
	if i < 0 {
		return false
	}
	seg := &s.before.Segments[i]
	return seg.BaseOffset == base && same(s.after, seg) < 0
}

func waits(d *log.DoomedFile, here float32) file {
	k := key{d.Base, deleted}
	return file{base: d.Base, size: d.Size, state: deleted, due: d.Due, here: here, was: k, is: k}
}

// waited tells that a log has this very file among the deleted ones.
func waited(l *log.Log, d *log.DoomedFile) bool {
	return slices.ContainsFunc(l.Doomed, func(o log.DoomedFile) bool {
		return o.Name == d.Name && o.Size == d.Size && o.DeletedAt == d.DeletedAt
	})
}

// fallen is how far a batch has come that the step writes; 1 if it was there before.
func (s *shot) fallen(offset int64) float32 {
	if offset < s.before.EndOffset {
		return 1
	}
	for i, win := range s.wins {
		e := &s.in.Step.Events[i]
		if arrives(e) && s.about(e) && e.From <= offset && offset <= e.To {
			return win.Ease(s.falling())
		}
	}
	return 1
}

// falling is the phase for what is written: all of it has landed shortly before the step is over.
func (s *shot) falling() float32 { return min(s.in.Phase/0.985, 1) }

func arrives(e *event.Event) bool { return e.Kind == event.Appended || e.Kind == event.Fetched }

// end is the offset up to which all batches have landed.
func (s *shot) end() int64 {
	end := s.after.EndOffset
	for i, win := range s.wins {
		e := &s.in.Step.Events[i]
		if arrives(e) && s.about(e) && win.Ease(s.falling()) < 1 {
			return min(end, e.From)
		}
	}
	return end
}

// written is how many bytes of a file have been written: whole batches.
func (s *shot) written(seg *log.Segment) int64 {
	if i := view.BatchAt(seg, s.upTo); i < len(seg.Positions) {
		return int64(seg.Positions[i])
	}
	return int64(seg.Size)
}

// shift is how far the files have moved to their new rows: as those go that make room, and at once
// where none does.
func (s *shot) shift() float32 {
	all := story.Window{From: 2}
	for i, win := range s.wins {
		k := s.in.Step.Events[i].Kind
		if k == event.SegmentRemoved || k == event.FileGone {
			all.From, all.To = min(all.From, win.From), win.To
		}
	}
	if all.From < 2 {
		return theme.InOut(all.Ease(s.in.Phase))
	}
	if n := len(s.after.Segments); n == len(s.before.Segments)+1 && s.sweep == nil && s.wide() {
		return theme.InOut(theme.Phase(s.rolled(s.after.Segments[n-1].BaseOffset), offeredAt, 1))
	}
	return theme.InOut(theme.Clamp(6 * s.t))
}

// rowOf is where a file stands now, between its rows before, during and after the step.
func (s *shot) rowOf(f *file, a, mid, b *shelf) draw.Box {
	p, had := a.of(f.was)
	q, has := b.of(f.is)
	m, _ := mid.of(f.is)
	switch {
	case !has:
		return p
	case !had:
		p = m
	}
	if s.before == s.after {
		return q
	}
	return p.Lerp(m, s.shift()).Lerp(q, theme.InOut(theme.Clamp(8*s.t-7)))
}
