package wire

import (
	"highwater/core/event"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// token is a part of a message as it is seen: on its way, at the broker's door, or breaking. It
// stays beside the batch that it is about, whatever its client thinks of it by now.
type token struct {
	m      *cluster.Message
	key    view.BatchKey
	part   int
	pos    float32 // 0 at the sender, 1 at the receiver
	alpha  float32 // less than 1 on its way in or out
	broken float32 // 0 whole, 1 broken
	door   bool    // it has arrived and waits at the broker
	busy   bool    // it is being worked on
	again  bool    // a retry, or the answer to one
}

// clockOf is the time now, between the worlds before and after, in microseconds since the start.
func clockOf(in *view.Input) float64 {
	a, b := view.SinceStart(in.Before.Now), view.SinceStart(in.After.Now)
	if in.Phase >= 1 || a == b {
		return b
	}
	return a + (b-a)*float64(in.Beat.Passed(in.Phase))
}

// shown tells that both ends of a message are on the stage.
func (s *scene) shown(m *cluster.Message) bool {
	client, node := endsOf(m)
	if m.Internal() || !client.IsClient() {
		return false
	}
	a, b := false, false
	for i := range s.cards {
		a = a || s.cards[i].id == client
	}
	for i := range s.hosts {
		b = b || s.hosts[i].node == node && s.hosts[i].box.H > 0
	}
	return a && b
}

// tokens lists what is between clients and brokers at this moment.
func (s *scene) tokens() []token {
	var out []token
	after, before := s.in.After, s.in.Before
	was, now := cluster.Messages(before), cluster.Messages(after)
	for i := range was {
		m := &was[i]
		if !s.shown(m) {
			continue
		}
		if n := cluster.MessageNamed(after, m.ID); n != nil {
			out = s.token(out, n, m, 1)
		} else if s.in.Phase < 1 {
			out = s.ending(out, before, m)
		}
	}
	for i := range now {
		m := &now[i]
		if s.in.Phase < 1 && s.shown(m) && cluster.MessageNamed(before, m.ID) == nil {
			out = s.token(out, m, m, s.eventAt(event.Sent, m.ID))
		}
	}
	return append(out, s.remains()...)
}

// token adds a message with its parts: m as it is after the step, was as it was before.
func (s *scene) token(out []token, m, was *cluster.Message, alpha float32) []token {
	if alpha <= 0 {
		return out
	}
	all := s.in.Overview.Deliveries
	t := token{m: m, alpha: alpha, door: m.Arrived, pos: all.WayOf(s.in.After, m, s.clock)}
	if m.Arrived && !was.Arrived && s.eventAt(event.Arrived, m.ID) < 1 {
		t.pos, t.door = all.WayOf(s.in.Before, was, s.clock), false
	}
	t.busy = t.door && cluster.Busy(s.in.After, m.ID)
	return s.parted(out, t)
}

// parted adds a token for each part of a message.
func (s *scene) parted(out []token, t token) []token {
	t.again = s.in.Overview.Deliveries.Again(t.m)
	for i := range max(len(t.m.Request.Parts), 1) {
		t.part = i
		t.key = s.in.Overview.Deliveries.Owner(t.m, i)
		out = append(out, t)
	}
	return out
}

// ending is a message that arrives or breaks in this step.
func (s *scene) ending(out []token, w *world.World, m *cluster.Message) []token {
	t := token{m: m, pos: s.in.Overview.Deliveries.WayOf(w, m, s.clock), alpha: 1, door: m.Arrived}
	switch {
	case s.has(event.Lost, m.ID):
		t.broken = s.eventAt(event.Lost, m.ID)
	case s.has(event.Arrived, m.ID):
		t.alpha = 1 - s.eventAt(event.Arrived, m.ID)
	default: // it was at the broker, and is answered or forgotten
		t.alpha, t.busy = 1-s.turn(m.To), true
	}
	if t.alpha <= 0 {
		return out
	}
	return s.parted(out, t)
}

// remains are the pieces of what was lost: they lie there as long as the client waits for that very
// request, and at least until the next step.
func (s *scene) remains() []token {
	var out []token
	list := s.in.Overview.Deliveries.Losses
	now := s.step
	if s.in.Phase < 1 {
		now--
	}
	for i := range list {
		l := &list[i]
		if l.Step > now || !s.shown(&l.Message) {
			continue
		}
		alpha, after := missed(s.in.Before, l), missed(s.in.After, l)
		t := float32(1)
		if client, _ := endsOf(&l.Message); s.in.Phase < 1 && alpha > 0 {
			t = s.turn(client) // it gives the request up
		} else if s.in.Phase < 1 {
			t = theme.Clamp(s.in.Phase / remainsFade)
		}
		if l.Step == now {
			alpha = 1
		}
		if s.in.Phase < 1 {
			alpha = draw.Lerp(alpha, after, t)
		}
		if alpha > 0 {
			t := token{m: &l.Message, broken: 1, pos: l.Pos, alpha: alpha}
			out = s.parted(out, t)
		}
	}
	return out
}

// missed is 1 while the client waits in a world for the answer that a loss has taken away.
func missed(w *world.World, l *view.Loss) float32 {
	client, _ := endsOf(&l.Message)
	p := cluster.Producer(w, client)
	if p == nil || p.Client.Closed || !cluster.Connected(w, l.Message.Conn) {
		return 0
	}
	for i := range p.Client.Nodes {
		for j := range p.Client.Nodes[i].InFlight {
			if p.Client.Nodes[i].InFlight[j].ID == l.Message.Request.ID {
				return 1
			}
		}
	}
	return 0
}

// remainsFade is the phase of the next step at which pieces that nobody misses are gone.
const remainsFade = 0.3

// eventAt is how far the event of a kind about a message is; 1 without such an event.
func (s *scene) eventAt(k event.Kind, msg int64) float32 {
	for i, win := range s.play.Wins {
		if e := &s.in.Step.Events[i]; e.Kind == k && e.Msg == msg {
			return win.Ease(s.in.Phase)
		}
	}
	return 1
}

func (s *scene) has(k event.Kind, msg int64) bool {
	for i := range s.in.Step.Events {
		if e := &s.in.Step.Events[i]; e.Kind == k && e.Msg == msg {
			return true
		}
	}
	return false
}
