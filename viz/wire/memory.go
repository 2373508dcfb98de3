package wire

import (
	"fmt"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// slotsMax is how many batches of a producer a broker remembers.
const slotsMax = len(log.Producer{}.Batches)

// shelf is the places of what is remembered of one producer: its name, its last batches, and the
// sequence that must come next.
type shelf struct {
	name, next draw.Box
	first      draw.Box // the first of the places
	pitch      float32
}

func (s *scene) shelf(b draw.Box) shelf {
	px := s.room.text
	name, rest := b.CutLeft(px*3.4, 4)
	next := px * 4.6
	if s.slim {
		next = px * 4.4
	} else if px >= projectorText {
		next = px * 5.1
	}
	f := shelf{name: name, pitch: min((rest.W-next)/float32(slotsMax), px*3.4)}
	f.first = draw.B(rest.X, rest.Y+2, f.pitch-4, b.H-5)
	f.next = draw.B(rest.X+f.pitch*float32(slotsMax)+2, f.first.Y, next-4, f.first.H)
	return f
}

func (f *shelf) slot(i float32) draw.Box { return f.first.Shift(i*f.pitch, 0) }

// entries are the producers that a leader remembers, the newest as many as there is room for.
func (s *scene) entries(w *world.World, h *host, l *lane) []log.Producer {
	g := cluster.Log(w, h.node, l.topic, l.part)
	if g == nil {
		return nil
	}
	list := g.Producers.Entries
	return list[max(len(list)-s.memories(l.partID), 0):]
}

// memory draws what a leader remembers of producers: numbers, no records.
func (s *scene) memory(h *host, l *lane, b draw.Box) {
	w := s.world(h.node)
	list := s.entries(w, h, l)
	for i := range list {
		s.producerState(h, l, &list[i], draw.B(b.X, b.Y+float32(i)*s.room.slots, b.W, s.room.slots))
	}
	if len(list) == 0 {
		s.noProducerState(b)
	}
}

// producerState draws the row of one producer.
func (s *scene) producerState(h *host, l *lane, p *log.Producer, row draw.Box) {
	f := s.shelf(row)
	name := s.T.Words(s.room.text).Bold()
	text := s.fit(name, f.name.W, s.in.Say("net.pid", "pid", p.ID), fmt.Sprint(p.ID))
	s.At(draw.Labels, func() { s.TextIn(f.name, text, name) })
	s.next(p, f.next)
	s.slots(h, l, p, &f)
}

// noProducerState says why a leader remembers no producer.
func (s *scene) noProducerState(b draw.Box) {
	words := s.T.Words(s.room.text).In(s.T.Mute)
	room := draw.B(b.X, b.Y, b.W, s.room.slots)
	key := "net.remembers-plain"
	for _, p := range cluster.Producers(s.in.After) {
		if p.Client.Config.EnableIdempotence {
			key = "net.remembers-nothing"
		}
	}
	text := s.fit(words, room.W, s.in.Say(key), s.in.Say("net.remembers-none"))
	s.At(draw.Labels, func() { s.TextIn(room, text, words) })
}

// next says which sequence the broker would write.
func (s *scene) next(p *log.Producer, b draw.Box) {
	w := s.T.Words(s.room.text).Bold().In(s.T.Live.Edge)
	n := int64(p.LastSequence()) + 1
	text := s.in.Say("net.next", "n", n)
	w = view.Fitting(text, b.W-4, w)
	text = s.fit(w, b.W-4, text, fmt.Sprint(n))
	s.At(draw.Boxes, func() { s.Rect(b, draw.Edge(s.T.Live.Edge, 1.3).Round(6).Dashed(4, 3)) })
	s.At(draw.Labels, func() { s.TextIn(b.Pad(1, 0), text, w.At(draw.Middle)) })
}

func (s *scene) hollow(b draw.Box) {
	s.At(draw.Back, func() { s.Rect(b, draw.Edge(s.T.Line, 1.2).Round(6).Dashed(2, 3)) })
}

// slots draws the remembered batches, the newest at the right; one that is forgotten in this step
// slides out at the left and fades.
func (s *scene) slots(h *host, l *lane, p *log.Producer, f *shelf) {
	before, after := s.entry(s.in.Before, h, l, p.ID), s.entry(s.in.After, h, l, p.ID)
	t := s.turn(h.node)
	if before == nil || after == nil {
		before, after, t = p, p, 1
	}
	t = theme.InOut(t)
	for i := range slotsMax {
		s.hollow(f.slot(float32(i)))
	}
	clip := draw.B(f.first.X-3, f.first.Y-4, f.pitch*float32(slotsMax)+3, f.first.H+8)
	s.Clipped(clip, func() {
		for i, c := range before.Cached() {
			if j := slotOf(after, c); j >= 0 {
				s.slot(h, c, p.ID, f.slot(draw.Lerp(float32(i), float32(j), t)), 1)
			} else if t < 1 {
				s.slot(h, c, p.ID, f.slot(float32(i)-t), 1-t)
			}
		}
		for j, c := range after.Cached() {
			if slotOf(before, c) < 0 && t > 0 {
				s.slot(h, c, p.ID, f.slot(float32(j)+1-t), t)
			}
		}
	})
}

// entry finds what a broker remembers of a producer in a world.
func (s *scene) entry(w *world.World, h *host, l *lane, pid int64) *log.Producer {
	if g := cluster.Log(w, h.node, l.topic, l.part); g != nil {
		if p, ok := g.Producers.Producer(pid); ok {
			return &p
		}
	}
	return nil
}

func slotOf(p *log.Producer, c log.CachedBatch) int {
	for i, q := range p.Cached() {
		if q == c {
			return i
		}
	}
	return -1
}

// slot is one remembered batch by its sequences. One that a repeat has just matched is lit.
func (s *scene) slot(h *host, c log.CachedBatch, pid int64, b draw.Box, alpha float32) {
	style := s.T.State.Style(1.3, 6)
	w := s.T.Data(s.room.text).Bold().In(s.T.State.Edge).At(draw.Middle)
	if d, lit := s.matched(h); lit > 0 && d.Event.C == pid && d.Event.B == int64(c.LastSequence) {
		style, w = s.T.Wait.Style(1.3+2.2*lit, 6), w.In(s.T.Wait.Edge)
	}
	text := fmt.Sprint(c.LastSequence)
	if first := c.FirstSequence(); first != c.LastSequence {
		long := fmt.Sprintf("%d–%d", first, c.LastSequence)
		w = view.Fitting(long, b.W-3, w)
		text = s.fit(w, b.W-3, long, text)
	}
	s.Faded(alpha, func() {
		s.At(draw.Boxes, func() { s.Rect(b, style) })
		s.At(draw.Labels, func() { s.TextIn(b.Pad(1, 0), s.fit(w, b.W-2, text, ""), w) })
	})
	tip := s.in.Say("net.slot-tip", "from", int(c.FirstSequence()), "to", int(c.LastSequence),
		"offset", c.LastOffset)
	s.Hit(draw.Hit{Box: b, Tip: tip, Say: tip})
}

// isRepeat tells a decision that a batch is known.
func isRepeat(e *event.Event) bool { return e.Kind == event.Duplicate }
