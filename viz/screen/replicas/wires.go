package replicas

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/planner"
	"highwater/viz/parts/stepview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// messageWidth is the room that a fetch request or response needs on a phone.
const messageWidth = 156

// wires draws what followers and their leader say to each other: a follower asks from where its log
// ends, which tells the leader that it has everything below, and the answer brings records and the
// high watermark. A follower's wire is the gap at its leader's side.
func (s *scene) wires() {
	leader := slices.IndexFunc(s.seats,
		func(x seat) bool { return slices.Contains(x.nodes, s.leader) })
	for i := range s.seats {
		seat := &s.seats[i]
		l := s.laneIn(seat)
		if leader < 0 || i == leader || l == nil {
			continue
		}
		gap := s.gapOf(seat)
		_, afterLog := s.logBox(seat).CutLeft(s.ax.Left(l.After.EndOffset)-s.ax.X, sideGap)
		// Between two followers, a message would seem to go from one to the other.
		far := max(i-leader, leader-i) > 1 && afterLog.W >= messageWidth
		if far || gap.H < textRow || s.hasCuts(s.in.After) {
			gap = afterLog
		}
		s.wire(l, gap, leader < i)
	}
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
	wire := logrow.Wire{Kit: s.Kit, In: s.in, Gap: gap, Px: theme.Body, Below: below,
		Left: func(at int64, width float32) float32 {
			return s.ax.Left(at) + s.ax.Width(at)/2 - width/2
		}}
	wire.Draw(s.fetches(s.in.Before, l), s.fetches(s.in.After, l))
	if s.in.Phase >= 1 {
		return
	}
	for _, n := range s.news(l) {
		p := theme.Phase(s.in.Phase, n.win.From, n.win.To)
		wire.Card(&n.Fetch, p, min(1, 4*(1-p), 8*p))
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

// wireLane is the room beside the brokers in which the messages of the steps travel, in points.
const wireLane, wireLaneLeast = 20, 16

func (x *seat) nodeNames() string { return strings.Join(x.names, " ") }

// stepWires joins each broker to the others and to the clients.
func (s *scene) stepWires(clients *view.Clients) {
	const stroke = 1.5
	for i := range s.seats {
		from := &s.seats[i]
		clients.DeclareWires(s.Kit, from.nodeNames(), from.Box)
		for j := i + 1; j < len(s.seats); j++ {
			to := &s.seats[j]
			way := s.between(from, to)
			if j == i+1 { // together these make up the longer ways
				s.At(draw.Links, func() { s.Line(draw.Edge(s.T.Line, stroke).MayCross(), way...) })
			}
			s.in.Steps.Takes(s.Kit,
				stepview.Wire{From: from.nodeNames(), To: to.nodeNames(), Way: way})
		}
	}
}

// between is the way from one broker to another, on a side that has no clients if there is one.
func (s *scene) between(from, to *seat) []draw.Pt {
	hasClients := func(side draw.Side) bool {
		return slices.ContainsFunc(slices.Concat(s.Producers, s.Consumers),
			func(c planner.Card) bool { return c.Side == side })
	}
	way := s.BetweenBrokers(from.Box, to.Box, 0)
	if hasClients(draw.Right) && !hasClients(draw.Left) && s.in.Scene != nil { // which is centred
		for i := range way {
			way[i].X = s.Body.X + s.Body.Right() - way[i].X
		}
	}
	return way
}
