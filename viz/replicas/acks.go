package replicas

import (
	"slices"
	"strings"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// promise is what a producer knows of a record: it is written at this offset, or it waits for word.
type promise struct {
	offset int64
	key    string
	fate   fate
}

type fate uint8

const (
	waits fate = iota
	confirmed
	broken // lost
)

// promises are what producers have been told, and what they wait for.
func (s *scene) promises() []promise {
	var out []promise
	lost := s.lost()
	for i := range s.copies.Acks {
		a := &s.copies.Acks[i]
		if a.Step > s.in.Step.N || a.Topic != s.topic || a.Part != s.part {
			continue
		}
		// A lost record is listed as such. Its key may be shortened.
		if j := slices.IndexFunc(lost, func(p promise) bool {
			return p.offset == a.Offset && strings.HasPrefix(a.Key, strings.TrimSuffix(p.key, "…"))
		}); j >= 0 {
			lost = slices.Delete(lost, j, j+1)
			continue
		}
		out = append(out, promise{offset: a.Offset, key: a.Key, fate: confirmed})
	}
	if l := s.leading(); l != nil {
		out = append(out, s.waiting(l)...)
	}
	return out
}

// waiting are the records in the leader's log whose producers have no answer yet.
func (s *scene) waiting(l *lane) []promise {
	var out []promise
	for i := range s.in.Overview.Deliveries.Batches {
		b := &s.in.Overview.Deliveries.Batches[i]
		if b.Made > s.in.Step.N || b.Ended != 0 && b.Ended <= s.in.Step.N || b.Topic != s.topic ||
			b.Part != s.part {
			continue
		}
		for _, o := range view.PlacesOf(l.After, b.Heads) {
			for j := range b.Records {
				out = append(out, promise{o + int64(j), b.Records[j].Key, waits})
			}
		}
	}
	return out
}

// shownPromises are the promises about the subject, and the lost records.
func (s *scene) shownPromises() []promise {
	list := slices.DeleteFunc(s.promises(), func(p promise) bool {
		held := s.copies.Last(s.topic, s.part, p.offset, s.in.Step.N)
		return !s.hasAcks() || held == nil || !s.in.Cue.About(s.topic, s.part, &held.Record)
	})
	if s.in.Cue.Question || !s.hasLosses() {
		return list
	}
	return append(list, s.lost()...)
}

// acks writes over the columns what producers know of them.
func (s *scene) acks(b draw.Box) {
	t := s.in.Theme
	list := s.shownPromises()
	name, at := s.in.Say("replicas.acks"), draw.B(b.X, b.Y, s.room.side, b.H)
	if s.room.side == 0 { // behind the last column
		x := s.ax.Left(s.ax.End()) + 6
		at = draw.B(x, b.Y, b.Right()-x, b.H)
		if width := t.Words(theme.Small).Width(name) + 1; width > at.W && s.forgot < 0 &&
			(s.remark(&s.lanes[0]) == nil && len(s.group(&s.lanes[0])) == 1 ||
				b.W >= 350 && !s.lanes[0].deposed) {
			// or at the end of the first broker's name row
			at = draw.B(b.Right()-width, b.Bottom(), width, max(14, t.Least+4))
		}
	}
	w := view.Fitting(name, at.W, t.Words(min(s.room.text, theme.Body)).In(t.Mute))
	if !s.countLosses(at) && w.Width(name) <= at.W && len(list) > 0 {
		s.At(draw.Labels, func() { s.TextIn(at, name, w) })
	}
	for _, c := range s.ax.Cols {
		if p, ok := promiseIn(list, c); ok {
			s.promise(p, draw.B(s.ax.Left(c.From), b.Y, s.ax.Width(c.From), b.H).Pad(4, 2))
		}
	}
}

func (s *scene) promise(p promise, b draw.Box) {
	t := s.in.Theme
	pair, icon, say := t.Live, ui.Check, "replicas.acked"
	switch p.fate {
	case waits:
		pair, icon, say = t.Wait, ui.Clock, "replicas.waits"
	case broken:
		pair, icon, say = t.Gone, ui.Cross, "replicas.broken"
	}
	s.At(draw.Boxes, func() { s.Rect(b, pair.Style(1.2, b.H/2)) })
	w := view.Fitting(p.key, b.W-30, t.Words(s.room.text).Bold().In(pair.Edge))
	text, ok := p.key, w.Width(p.key) <= b.W-24 && b.W >= 44
	if p.fate == broken {
		w = w.Struck()
	}
	s.At(draw.Labels, func() {
		if !ok && p.fate == broken && view.Whole(s.Kit, b.Pad(3, 0), w.At(draw.Middle), text) > 0 {
			return
		}
		if !ok || text == "" {
			s.Icon(icon, b.Mid(), min(b.H*0.5, 12), pair.Edge)
			return
		}
		x := b.Mid().X - (w.Width(text)+18)/2
		s.Icon(icon, draw.P(x+6, b.Mid().Y), min(b.H*0.5, 12), pair.Edge)
		s.TextIn(draw.B(x+18, b.Y, w.Width(text)+1, b.H), text, w)
	})
	tip := s.in.Say(say, "key", p.key, "offset", p.offset, "topic",
		cluster.TopicName(s.in.After, s.topic))
	s.Hit(draw.Hit{Box: ui.Target(b), Tip: tip, Say: tip})
}
