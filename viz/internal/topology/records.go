package topology

import (
	"cmp"

	"highwater/core/log"
	"highwater/internal/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// records draws a replica's window, and the consumers under that of a leader. It returns a pin
// whose word found no room, if there is one.
func (s *scene) records(r *replica, w *window) (unnamed *pin) {
	l := cluster.Log(s.in.After, r.id, r.tp.Topic, r.tp.Partition)
	if l == nil || w.box.H < 4 || w.box.W < 8 {
		return nil
	}
	if behind := s.aim(w, r, l); behind > 0 && !s.behind(w, behind) {
		return nil
	}
	r.log, r.end = l, s.end(r.id, r.tp, l)
	row := s.rowOf(r, w)
	var words []caption
	for i, x := range w.slots {
		place := w.start + float32(i)
		opacity := min(1, 1+3*place, 1+3*(float32(w.count-1)-place))
		var worded *pin
		if cell, _ := w.at(place); x.gap > 0 && x.offset < r.end {
			s.gap(cell, min(x.gap, r.end-x.offset))
		} else if x.gap == 0 && opacity > 0 {
			s.Faded(opacity, func() { worded = s.drawSlot(r, row, w, x, place) })
		}
		if n := len(words) - 1; worded != nil && n >= 0 && words[n].to == i-1 &&
			words[n].pin.word == worded.word {
			words[n].to = i
		} else if worded != nil {
			words = append(words, caption{worded, i, i})
		}
	}
	unnamed = s.captions(w, words)
	if r.leads {
		s.lastStable(l, w)
		s.pointers(r, w)
	}
	return unnamed
}

// behind says how far a replica lags, in the place of the newest offsets. It reports whether pinned
// records remain in the window.
func (s *scene) behind(w *window, n int64) bool {
	for len(w.slots) > 0 && w.slots[len(w.slots)-1].pin == nil {
		w.slots = w.slots[:len(w.slots)-1]
	}
	free := w.box
	if share := float32(len(w.slots)) / float32(w.count); w.column {
		_, free = free.CutTop(share*free.H, 0)
	} else if share > 0 {
		_, free = free.CutLeft(share*free.W, 8)
	}
	s.label(free, s.muted(theme.Small), s.in.Say("cluster.behind", "n", n),
		s.in.Say("cluster.lag-of", "n", n), "-"+number(n))
	return len(w.slots) > 0
}

// rowOf is a replica's log with only the records in view: a live run has no time to read more.
func (s *scene) rowOf(r *replica, w *window) *logrow.Row {
	l := &strip.Log{Node: r.id, Topic: r.tp.Topic, Part: r.tp.Partition, Before: r.log,
		After: r.log, Now: r.log}
	if s.change < 1 {
		l.Before = cmp.Or(cluster.Log(s.in.Before, r.id, l.Topic, l.Part), r.log)
	}
	for _, x := range w.slots {
		record := s.recordAt(r.log, x.offset)
		if record == nil || x.ghost() || x.offset < r.log.LogStart {
			continue
		}
		l.Has = append(l.Has, record)
		if x.offset < l.Before.EndOffset {
			l.Had = l.Has
		}
	}
	return &logrow.Row{Kit: s.Kit, In: s.in, Play: &strip.Play{T: s.change}, Log: l, Pale: true,
		Still: true}
}

// drawSlot draws a record and its offset, and returns the pin whose word is still to be written.
func (s *scene) drawSlot(r *replica, row *logrow.Row, w *window, x slot, place float32) *pin {
	b, ruler := w.at(place)
	spare := s.spare[column{r.id.Cluster(), r.tp}]
	if above := draw.B(b.X, spare.Bottom()-13, b.W, 13); ruler.Empty() && r.leads && !s.tall &&
		spare.Holds(above, 0) {
		ruler = above // low replicas share the leader's offsets
	}
	b = b.Pad(min(b.W/26, 3), min(b.H/20, 2))
	marks, worded := s.marksAt(r, x.offset)
	switch {
	case x.ghost():
		worded = ghost(r, x.pin)
		if worded == nil {
			return nil
		}
		worded = s.drawCell(s.remembered(worded, worded.marks), w, b, x.pin, worded)
	case x.offset >= r.end || x.offset < r.log.LogStart && x.pin == nil,
		s.stop == nil && s.isLost(r.id, r.tp, r.log, x.offset):
		return nil
	default:
		row.Place(logrow.Painter{
			Record: func(record *view.Record, b draw.Box) {
				c := row.Cell(record)
				c.Tint, c.Marks = s.tint(record), c.Marks|marks
				if row.Selects(&s.in.Cue.Focus, record.Offset) {
					c.Marks |= logview.Selected
				}
				if min(b.W, b.H) >= draw.TargetMin*2/3 {
					row.Target(record, ui.Target(b), "")
				}
				worded = s.drawCell(c, w, b, x.pin, worded)
			},
			Absent: func(_ strip.Column, b draw.Box) {
				c := s.remembered(x.pin, logview.Removed|marks&^logview.Duplicate)
				worded = s.drawCell(c, w, b, x.pin, worded)
			},
		}, x.offset, b)
	}
	opacity := float32(1)
	if x.offset >= row.Log.Before.EndOffset && !x.ghost() {
		opacity = s.change // it comes with its record
	}
	if !ruler.Empty() && x.offset >= 0 && opacity > 0 {
		s.Faded(opacity, func() {
			logview.Offset(s.Kit, ruler, x.offset, x.offset+1, min(ruler.H-3, theme.Body))
		})
	}
	return worded
}

// drawCell draws a cell. It returns worded unless that pin's word has found room inside.
func (s *scene) drawCell(c logview.Cell, w *window, b draw.Box, pinned, worded *pin) *pin {
	if c.Marks&(logview.Wrong|logview.Intact) != 0 { // room for the ring
		b = b.Pad(min(b.W/16, 2.5), theme.Clamp(b.H-28)*1.5)
	}
	if s.stop != nil || pinned == nil && worded == nil {
		s.in.DrawCell(s.Kit, c, b)
		return worded
	}
	if worded != nil && w.words.Empty() {
		if inside, fits := s.withWord(c, worded, b); fits {
			c, worded = inside, nil
		}
	}
	c.Draw(s.Kit, b) // without the usual note, which would replace the value
	return worded
}

func (s *scene) recordAt(l *log.Log, offset int64) (found *view.Record) {
	if segment := l.Holding(offset); segment != nil {
		s.in.Cache.Each(segment, offset, offset+1, func(r *view.Record) { found = r })
	}
	return found
}

func (s *scene) tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.T.Plain
	}
	if lesson := s.in.Overview; lesson != nil && lesson.Tint(r.Key) >= 0 {
		return s.T.Key(lesson.Tint(r.Key))
	}
	return s.T.Key(subject.Colour(r.Key))
}
