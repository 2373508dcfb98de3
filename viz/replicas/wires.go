package replicas

import (
	"slices"

	"highwater/core/event"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/story"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// messageWidth is the room that a fetch request or response needs on a phone.
const messageWidth = 156

// wires draws what followers and their leader say to each other: a follower asks from where its log
// ends, which tells the leader that it has everything below, and the answer brings records and the
// high watermark. A follower's wire is the gap at its leader's side.
func (s *scene) wires() {
	for i := range s.lanes {
		l := &s.lanes[i]
		if s.leader == 0 || l.Node == s.leader || l.shownBy != nil {
			continue
		}
		gap, right := s.gapOf(i), s.gapOf(i).Right()
		// Between two followers, a message would seem to go from one to the other.
		if gap.H < 17 || s.hasCuts(s.in.After) || !s.nextToLeader(i) { // put it after the log
			_, gap = gap.CutLeft(s.ax.Left(l.After.EndOffset)-gap.X+8, 0)
			gap.Y, gap.H = l.logBox().Y+1, l.room.box-2
			if gap.W < messageWidth && s.room.name > 0 && s.forgot < 0 { // or after its name
				gap = draw.B(right-messageWidth, l.box.Y, messageWidth, s.room.name)
			} else if gap.W < messageWidth && s.room.reads > 0 &&
				!s.in.Cue.Wants(view.ConsumerTable) {
				gap.W += s.room.reads // or over its table
				l.covered = len(s.fetches(s.in.After, l)) > 0
			}
		}
		s.wire(l, gap, i > 0 && s.leaderAt() < i)
	}
}

// nextToLeader reports whether no other lane is drawn between a lane and the leader's.
func (s *scene) nextToLeader(i int) bool {
	own, leader := s.lanes[i].box.Y, s.lanes[s.leaderAt()].box.Y
	return !slices.ContainsFunc(s.lanes, func(l lane) bool {
		return min(own, leader) < l.box.Y && l.box.Y < max(own, leader)
	})
}

func (s *scene) leaderAt() int {
	for i := range s.lanes {
		if s.lanes[i].Node == s.leader {
			return i
		}
	}
	return 0
}

// wire shows the messages of one follower that travel now. below tells that it is under its leader.
func (s *scene) wire(l *lane, gap draw.Box, below bool) {
	after := s.fetches(s.in.After, l)
	if s.in.Phase >= 1 {
		for _, f := range after {
			s.message(l, &f, gap, below, 0.5, 1)
		}
		return
	}
	still := max(s.in.Beat.Still(), 0.3)
	for _, f := range s.fetches(s.in.Before, l) {
		if p := theme.Clamp(s.in.Phase / still); p < 1 || cluster.Travels(after, f.ID) {
			if cluster.Travels(after, f.ID) {
				p = 0
			}
			s.message(l, &f, gap, below, 0.5+theme.InOut(p)*0.5, 1-p*p)
		}
	}
	for _, f := range after {
		if !cluster.Travels(s.fetches(s.in.Before, l), f.ID) {
			p := theme.Phase(s.in.Phase, 0.7, 1)
			s.message(l, &f, gap, below, theme.Out(p)*0.5, p)
		}
	}
	for _, n := range s.news(l) {
		p := theme.Phase(s.in.Phase, n.win.From, n.win.To)
		s.message(l, &n.Fetch, gap, below, p, min(1, 4*(1-p), 8*p))
	}
}

func (s *scene) fetches(w *cluster.World, l *lane) []cluster.Fetch {
	var out []cluster.Fetch
	follower, leader := l.After, s.lanes[s.leaderAt()].After
	if w == s.in.Before { // a message is news until the end of the step in which it arrives
		follower, leader = l.Before, s.lanes[s.leaderAt()].Before
	}
	for _, f := range cluster.Fetches(w, s.topic, s.part) {
		news := f.Last >= 0 || f.HW > follower.HW
		if !f.Answer { // it tells the leader of records that it does not know to be copied
			news = f.Offset > leader.HW
		}
		if news && f.Follower == l.Node && f.Leader == s.leader {
			out = append(out, f)
		}
	}
	return out
}

// news is an answer that came and went between the two worlds of a step, and when it was on its
// way.
type news struct {
	cluster.Fetch
	win story.Window
}

// news are the answers that have brought a follower records, or a new high watermark, in a step in
// which more than one message went.
func (s *scene) news(l *lane) []news {
	if s.in.Step.Cause.Kind == event.CauseMessage {
		return nil // it was on the wire before
	}
	var out []news
	for i, w := range s.play.Wins {
		if e := &s.in.Step.Events[i]; e.Kind == event.Fetched && l.About(e) {
			out = append(out, news{cluster.Fetch{Answer: true, Offset: e.From, Last: e.To, HW: -1},
				story.Window{From: w.From - 0.12, To: w.From + 0.04}})
		}
	}
	if len(out) == 0 && l.After.HW > l.Before.HW {
		out = append(out, news{cluster.Fetch{Answer: true, Offset: -1, Last: -1, HW: l.After.HW},
			story.Window{From: 0.1, To: 0.6}})
	}
	return out
}

// message is a card on its way: way is 0 at the sender and 1 at the receiver.
func (s *scene) message(l *lane, f *cluster.Fetch, gap draw.Box, below bool, way, alpha float32) {
	t := s.in.Theme
	text, at := strip.Saying(s.in, f)
	down := below == f.Answer
	h := min(gap.H-2, s.room.text+13)
	w := t.Words(min(s.room.text, h-4)).Bold().In(t.Flight.Edge)
	if w.Px < theme.Tiny || w.Px > h-3 {
		return
	}
	width := w.Width(text) + 34
	if width > gap.W {
		return
	}
	y := draw.Lerp(gap.Y+1, gap.Bottom()-1-h, way)
	if !down {
		y = draw.Lerp(gap.Bottom()-1-h, gap.Y+1, way)
	}
	x := min(max(s.ax.Left(at)+s.ax.Width(at)/2-width/2, gap.X), gap.Right()-width)
	b := draw.B(x, y, width, h)
	side, tip := draw.Down, draw.P(b.X+14, b.Mid().Y+5)
	if !down {
		side, tip = draw.Up, draw.P(b.X+14, b.Mid().Y-5)
	}
	s.Faded(alpha, func() {
		s.At(draw.Fx, func() {
			s.Rect(b, t.Flight.Style(1.6, 8))
			s.Triangle(tip, side, 10, draw.Fill(t.Flight.Edge))
			s.TextIn(draw.B(b.X+25, b.Y, width-27, h), text, w)
			if f.ID != 0 {
				s.Hit(draw.Hit{Box: ui.Target(b), Line: "select " + cluster.MessageName(f.ID),
					Say: text})
			}
		})
	})
}
