package wire

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// way is the line on which the messages of a batch travel: from the row of the batch to the door of
// a broker.
type way struct{ client, broker draw.Pt }

// endsOf are the client and the broker of a message.
func endsOf(m *cluster.Message) (client, node api.NodeID) {
	if m.Answer {
		return m.To, m.From
	}
	return m.From, m.To
}

// wayOf finds the way between the row of a batch, or the head of its client's card, and a broker.
func (s *scene) wayOf(k view.BatchKey, node api.NodeID) (way, float32) {
	var w way
	pitch := float32(40)
	for i := range s.cards {
		c := &s.cards[i]
		if c.id != k.Client {
			continue
		}
		w.client = draw.P(c.box.Right(), c.box.Y+s.headHeight()/2)
		if s.up {
			w.client = draw.P(c.box.Mid().X, c.box.Bottom())
		}
		pitch = c.pitch
		for j := range c.rows {
			if r := &c.rows[j]; r.key == k && s.up {
				w.client.X = r.box.Mid().X
			} else if r.key == k {
				w.client.Y = r.box.Mid().Y
			}
		}
		w.broker = s.door(c, node, w.client)
	}
	return w, pitch
}

// door is where a way from a card ends at a broker: on the same height, or, where the card is
// higher than the broker's, in the same order.
func (s *scene) door(c *card, node api.NodeID, from draw.Pt) draw.Pt {
	if s.up {
		return draw.P(from.X, s.hosts[0].box.Y)
	}
	for i := range s.hosts {
		b := s.hosts[i].box
		if s.hosts[i].node != node {
			continue
		}
		const edge = 16
		top, bottom := b.Y+edge, b.Bottom()-edge
		first, last := c.box.Y+s.headHeight()/2, c.box.Bottom()-c.pitch/2
		span := max(min(last-first, bottom-top), 0)
		start := min(max(first, top), max(bottom-span, top))
		if last <= first {
			return draw.P(b.X, start)
		}
		return draw.P(b.X, start+span*theme.Clamp((from.Y-first)/(last-first)))
	}
	return from
}

// shift moves a way to its side: requests go above, answers below.
func (w way) shift(d float32) way {
	w.client.Y += d
	w.broker.Y += d
	return w
}

// at is a point of the way: 0 is the client, 1 the broker.
func (w way) at(t float32) draw.Pt {
	return draw.P(draw.Lerp(w.client.X, w.broker.X, t), draw.Lerp(w.client.Y, w.broker.Y, t))
}

// lineState is what the connection between two nodes is like.
type lineState struct {
	key  string // of the text
	tone view.Tone
	cut  bool
	ms   int64
}

// lineOf looks at the link and the newest connection of a client to a broker.
func (s *scene) lineOf(w *world.World, client, node api.NodeID) lineState {
	c := cluster.Link(w, client, node)
	switch {
	case cluster.Cut(w, client, node):
		return lineState{key: "net.conn-cut", tone: view.ToneGone, cut: true}
	case c == nil:
		return lineState{key: "net.conn-none"}
	case !c.Open:
		return lineState{key: "net.conn-opening", tone: view.ToneWait}
	case view.SinceStart(c.StalledTo) > s.clock && c.StalledTo > 0:
		return lineState{key: "net.conn-stalled", tone: view.ToneWait,
			ms: int64(view.SinceStart(c.StalledTo)-s.clock) / 1000}
	case c.BrokenUp || c.BrokenDown:
		return lineState{key: "net.conn-broken"}
	}
	return lineState{key: "net.conn-open", tone: view.ToneLive}
}

// links draws the connections of a client to the brokers that lead, and says what is wrong with
// them; a click between the two selects one. A healthy one is left out if it would run through the
// order diagram.
func (s *scene) links(c *card, order draw.Box) {
	for i := range s.hosts {
		h := &s.hosts[i]
		if h.box.H == 0 || s.up && i > 0 {
			continue
		}
		l := s.lineOf(s.world(c.id), c.id, h.node)
		s.linkHit(c, h, &l)
		if !s.leadsAny(h) || s.up && !l.cut {
			continue
		}
		w, _ := s.wayOf(view.BatchKey{Client: c.id}, h.node)
		edge := s.T.Line
		if l.tone == view.ToneGone || l.tone == view.ToneWait {
			edge = s.in.Pair(l.tone).Edge
			s.linkWord(c, h, &l)
		} else if order.Has(w.at(0.5)) {
			continue
		}
		end := w.broker
		if l.cut { // the cross stands where messages are lost
			end = w.at(2*view.CutAt - 1)
			logview.CutLink(s.Kit, end, w.broker)
		}
		s.At(draw.Links, func() { s.Line(draw.Edge(edge, 1.6).Dashed(2, 6), w.client, end) })
	}
}

func (s *scene) leadsAny(h *host) bool {
	for _, l := range h.lanes {
		if l.leads > 0.5 {
			return true
		}
	}
	return false
}

// linkWord says what is wrong with a connection, above its ways.
func (s *scene) linkWord(c *card, h *host, l *lineState) {
	if s.up {
		return
	}
	from, to := c.box.Right(), h.box.X
	words := s.T.Words(s.room.text).Bold().In(s.in.Pair(l.tone).Edge)
	text := s.in.Say(l.key, "ms", l.ms)
	if words.Width(text) > to-from-12 {
		text = s.in.Say(l.key + "-short")
	}
	if words.Width(text) > to-from-12 {
		return
	}
	w, _ := s.wayOf(view.BatchKey{Client: c.id}, h.node)
	m := w.at(view.CutAt)
	width := words.Width(text)
	x := min(max(m.X-width/2, from+6), to-6-width)
	if slope := w.broker.Y - w.client.Y; slope > 20 {
		x = max(m.X-width-14, from+6) // beside a way that goes down
	}
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(x, m.Y+10, width+1, words.Px+5), text, words)
	})
}

// linkHit makes the room between a client and a broker answer to a pointer.
func (s *scene) linkHit(c *card, h *host, l *lineState) {
	b := draw.B(c.box.Right()+2, h.box.Y, h.box.X-c.box.Right()-4, h.box.H)
	if s.up {
		b = draw.B(c.box.X, c.box.Bottom()+1, c.box.W, h.box.Y-c.box.Bottom()-2)
	}
	if b.H < 24 || b.W < 24 {
		return
	}
	state := s.in.Say(l.key, "ms", l.ms)
	s.At(draw.Back, func() {
		s.Hit(draw.Hit{Box: b, Line: fmt.Sprintf("select %s/%s", s.in.After.Name(c.id), h.node),
			Say: s.in.Say("net.conn", "client", s.in.After.Name(c.id), "n", int(h.node), "state",
				state), Tip: s.in.Say("net.conn-tip")})
	})
	q := &s.in.Select
	s.chosen(b.Inset(4), q.Kind == view.SelectLink && q.Node == c.id && q.ID == int64(h.node))
}
