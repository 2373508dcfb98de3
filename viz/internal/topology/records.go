package topology

import (
	"highwater/core/log"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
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
	had := l.EndOffset
	old := cluster.Log(s.in.Before, r.id, r.tp.Topic, r.tp.Partition)
	if old != nil && s.change < 1 {
		had = old.EndOffset
	}
	r.log, r.end = l, s.end(r.id, r.tp, l)
	var words []caption
	for i, x := range w.slots {
		place := w.start + float32(i)
		opacity := min(1, 1+3*place, 1+3*(float32(w.count-1)-place))
		if x.offset >= had && !x.ghost() {
			opacity = min(opacity, s.change)
		}
		var worded *pin
		if cell, _ := w.at(place); x.gap > 0 && x.offset < r.end {
			s.gap(cell, min(x.gap, r.end-x.offset))
		} else if x.gap == 0 && opacity > 0 {
			s.Faded(opacity, func() { worded = s.drawSlot(r, w, x, place) })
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

// drawSlot draws a record and its offset, and returns the pin whose word is still to be written.
func (s *scene) drawSlot(r *replica, w *window, x slot, place float32) (worded *pin) {
	b, ruler := w.at(place)
	spare := s.spare[column{r.id.Cluster(), r.tp}]
	if above := draw.B(b.X, spare.Bottom()-13, b.W, 13); ruler.Empty() && r.leads && !s.tall &&
		spare.Holds(above, 0) {
		ruler = above // low replicas share the leader's offsets
	}
	b = b.Pad(min(b.W/26, 3), min(b.H/20, 2))
	var c logview.Cell
	switch {
	case x.ghost():
		if worded = ghost(r, x.pin); worded == nil {
			return nil
		}
		c = s.remembered(worded)
		c.Marks = worded.marks
	case x.offset >= r.end || x.offset < r.log.LogStart && x.pin == nil,
		s.stop == nil && s.isLost(r.id, r.tp, r.log, x.offset):
		return nil
	default:
		c, worded = s.cell(b, r, x)
	}
	if c.Marks&(logview.Wrong|logview.Intact) != 0 { // room for the ring
		b = b.Pad(min(b.W/16, 2.5), theme.Clamp(b.H-28)*1.5)
	}
	if s.stop != nil || x.pin == nil && worded == nil {
		s.in.DrawCell(s.Kit, c, b)
	} else {
		if worded != nil && w.words.Empty() {
			if inside, fits := s.withWord(c, worded, b); fits {
				c, worded = inside, nil
			}
		}
		c.Draw(s.Kit, b) // without the usual note, which would replace the value
	}
	if !ruler.Empty() && x.offset >= 0 {
		logview.Offset(s.Kit, ruler, x.offset, x.offset+1, min(ruler.H-3, theme.Body))
	}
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
	return s.T.Key(KeyTint(r.Key))
}

// cell returns what a replica has at an offset, and makes it selectable.
func (s *scene) cell(b draw.Box, of *replica, x slot) (c logview.Cell, worded *pin) {
	offset := x.offset
	marks, worded := s.marksAt(of, offset)
	r := s.recordAt(of.log, offset)
	if r == nil || offset < of.log.LogStart {
		if x.pin != nil {
			c = s.remembered(x.pin)
		}
		c.Marks = logview.Removed | marks&^logview.Duplicate
		return c, worded
	}
	s.target(b, of.object+"/"+number(offset), s.in.Say("cluster.record", "n", offset))
	c = logview.Cell{Key: r.Key, Value: r.Value, Kind: logview.Kind(r.Kind), Tint: s.tint(r),
		Marks: marks}
	if offset >= of.log.LastStableOffset() {
		c.Marks |= logview.Unreadable
	}
	if r.Txn && r.Kind <= view.KindTombstone {
		if view.Aborted(of.log, r) {
			c.Marks |= logview.Aborted
		} else if offset >= of.log.LastStableOffset() {
			c.Marks |= logview.Open
		}
	}
	for _, sel := range [2]*view.Selection{&s.in.Select, &s.in.Cue.Focus} {
		if sel.Kind == view.SelectRecord && sel.ID == offset && sel.Node == of.id &&
			sel.Topic == of.tp.Topic && sel.Part == of.tp.Partition {
			c.Marks |= logview.Selected
		}
	}
	return c, worded
}
