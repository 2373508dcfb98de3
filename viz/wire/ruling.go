package wire

import (
	"fmt"

	"highwater/core/why"
	"highwater/viz/draw"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// What a broker decides of a batch: it holds it against what it remembers. One that is known stands
// under its place and gives back the old offset, one that does not follow stands under the place
// that it cannot take, and goes back.

// topical is how much a verdict is what the moment is about.
func (s *scene) topical(d *view.Decision) float32 {
	switch {
	case s.step < d.Step || s.step > d.Until:
		return 0
	case s.in.Phase >= 1:
		if s.step == d.Until && d.Until > d.Step {
			return 0
		}
		return 1
	case s.step == d.Step:
		for i, win := range s.play.Wins {
			if s.in.Step.Events[i] == d.Event {
				return win.Ease(s.in.Phase)
			}
		}
	case s.step == d.Until:
		return 1 - theme.Clamp(s.in.Phase/remainsFade)
	}
	return 1
}

// matched is the verdict by which a broker has just recognised a batch, and how much it is topical.
func (s *scene) matched(h *host) (*view.Decision, float32) {
	list := s.in.Overview.Deliveries.Decisions
	for i := range list {
		if d := &list[i]; d.Event.Node == h.node && isRepeat(&d.Event) {
			if t := s.topical(d); t > 0 {
				return d, t
			}
		}
	}
	return nil, 0
}

// rulings draws the verdict of a leader that the moment is about: the last one, if there are more.
func (s *scene) rulings(h *host, l *lane, b draw.Box) {
	list := s.in.Overview.Deliveries.Decisions
	for i := len(list) - 1; i >= 0; i-- {
		d := &list[i]
		if d.Event.Node != h.node || d.Event.Topic != l.topic || d.Event.Part != l.part {
			continue
		}
		if t := s.topical(d); t > 0 {
			s.Faded(t, func() { s.ruling(h, l, d, b, t) })
			return
		}
	}
}

// ruling draws one verdict: the batch under the place that it was held against, and the words
// beside it, where there is more room.
func (s *scene) ruling(h *host, l *lane, d *view.Decision, b draw.Box, t float32) {
	v := s.verdict(d)
	at := s.against(h, l, d, b)
	words := s.T.Words(s.room.text).Bold().In(v.pair.Edge)
	room := b
	if v.seq != "" {
		w := max(words.Width(v.seq)+14, at.W)
		x := min(max(at.Mid().X-w/2, b.X), b.Right()-w)
		card := draw.B(draw.Lerp(b.X-30, x, theme.Out(t)), b.Y+5, w, b.H-9)
		s.At(draw.Boxes, func() {
			s.Rect(card, v.pair.Style(1.6, 6))
			s.Triangle(draw.P(card.Mid().X, card.Y-5), draw.Up, 5, draw.Fill(v.pair.Edge))
		})
		s.At(draw.Labels, func() { s.TextIn(card.Pad(1, 0), v.seq, words.At(draw.Middle)) })
		left, right := draw.B(b.X, b.Y, card.X-b.X-8, b.H), draw.B(card.Right()+8, b.Y,
			b.Right()-card.Right()-8, b.H)
		room = right
		if left.W > right.W {
			room, words = left, words.At(draw.End)
		}
	}
	room = draw.B(room.X, room.Y+5, room.W, room.H-9)
	text := s.fit(words, room.W, v.text, v.short, "")
	if text == "" {
		words = view.Fitting(v.short, room.W, words)
		text = s.fit(words, room.W, v.short, "")
	}
	code := d.Event.Code.String()
	if w := view.Fitting(code, room.W, words); s.in.Cue.Quotes(code) &&
		w.Width(code) <= room.W {
		text, words = code, w
	}
	s.At(draw.Labels, func() { s.TextIn(room, text, words) })
	s.Hit(draw.Hit{Box: b, Tip: v.long, Say: v.text + " " + v.long})
}

// against is the place of memory that a batch was held against.
func (s *scene) against(h *host, l *lane, d *view.Decision, b draw.Box) draw.Box {
	f := s.shelf(draw.B(b.X, b.Y, b.W, s.room.slots))
	list := s.entries(s.world(h.node), h, l)
	for i := range list {
		if p := &list[i]; p.ID == d.Event.C {
			for j, c := range p.Cached() {
				if isRepeat(&d.Event) && int64(c.LastSequence) == d.Event.B {
					return f.slot(float32(j))
				}
			}
			if d.Event.Why == why.SequenceBehind { // it would be before the oldest
				return f.slot(-1)
			}
			return f.next
		}
	}
	return f.first
}

// verdict is a decision in words.
type verdict struct {
	seq         string // of the batch, empty without one
	text, short string
	long        string // why
	pair        theme.Pair
}

// verdict puts a decision into words.
func (s *scene) verdict(d *view.Decision) verdict {
	e := &d.Event
	if d.Again != "" {
		return verdict{pair: s.T.Gone, text: s.in.Say("net.ruled-" + d.Again),
			short: s.in.Say("net.ruled-"+d.Again+"-short", "n", e.From),
			long:  s.in.Say("net."+d.Again+"-text", "n", e.From, "at", d.First)}
	}
	args := story.LocalArgs(s.in.Texts, s.in.Lang, s.in.After, *e)
	v := verdict{pair: s.T.Gone, text: e.Code.String(), short: e.Code.String()}
	if key := "why." + e.Why.Key(); s.in.Texts.Has(key) {
		v.long, _ = story.Sourced(s.in.Say(key, args...))
	}
	if isRepeat(e) {
		v.pair, v.seq = s.T.Wait, seqs(e.A, e.B)
		v.text, v.short = s.in.Say("net.ruled-known", "n", e.From),
			s.in.Say("net.ruled-known-short", "n", e.From)
		return v
	}
	switch e.Why {
	case why.SequenceBehind:
		v.seq = seqs(e.From, e.To)
		v.text, v.short = s.in.Say("net.ruled-old"), s.in.Say("net.ruled-old-short")
	case why.SequenceGap, why.SequenceNotZero, why.SequenceUnknownNotZero:
		v.seq = seqs(e.From, e.To)
		v.text, v.short = s.in.Say("net.ruled-order", "n", e.A),
			s.in.Say("net.ruled-order-short", "n", e.A)
	case why.TooFewInSync:
		v.text, v.short = s.in.Say("net.ruled-few", "n", e.B, "min", e.A),
			s.in.Say("net.ruled-few-short", "n", e.B, "min", e.A)
	}
	return v
}

// seqs are the sequences of a batch.
func seqs(from, to int64) string {
	if to > from {
		return fmt.Sprintf("%d–%d", from, to)
	}
	return fmt.Sprint(from)
}
