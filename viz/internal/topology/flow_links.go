package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
)

// drawLinks joins each log to those who write to it, copy it and read it.
func (f *flow) drawLinks() {
	for _, l := range f.logs {
		if !l.leads {
			f.copyLink(l)
			continue
		}
		for i := range f.senders {
			f.writeLink(&f.senders[i], l)
		}
	}
	for i := range f.panels {
		for j := range f.panels[i].cards {
			f.readLinks(&f.panels[i], &f.panels[i].cards[j])
		}
	}
	f.drawReadsAll()
}

// reaches reports whether a node can talk to a broker.
func (f *flow) reaches(id, broker api.NodeID) bool {
	return cluster.Up(f.World, broker) && !cluster.Cut(f.World, id, broker)
}

// ends are where arrows meet a log: at the edges of its broker, where that has a box of its own.
func (l *shownLog) ends() (left, right draw.Pt) {
	left, right = leftOf(l.row.box), rightOf(l.row.box)
	if l.host.broker != 0 {
		left.X, right.X = l.host.box.X, l.host.box.Right()
	}
	return left, right
}

func (f *flow) writeLink(s *sender, l *shownLog) {
	p := f.World.Producer(s.name)
	if p == nil {
		return
	}
	to, _ := l.ends()
	path := bend(rightOf(s.box), to)
	if f.sendersAt == sendersAbove { // down the left edge
		x := l.host.box.X - edgeGutter + 2
		path = []draw.Pt{leftOf(s.box), draw.P(x, s.box.Mid().Y)}
		if s != &f.senders[0] { // under the cards before it
			start, y := draw.P(s.box.Mid().X, s.box.Bottom()), s.box.Bottom()+gapLeast
			path = []draw.Pt{start, draw.P(start.X, y), draw.P(x, y)}
		}
		path = append(path, draw.P(x, to.Y), to)
	}
	f.arrow(s.name+">"+l.object, path, f.T.Wood, f.reaches(p.ID, l.id))
}

// copyLink leads from the leader's log to that of a running follower, along their right edge.
func (f *flow) copyLink(l *shownLog) {
	leader := f.leading(l.tp)
	if leader == nil || !cluster.Up(f.World, l.id) || !cluster.Up(f.World, leader.id) {
		return
	}
	_, from := leader.ends()
	_, to := l.ends()
	x := from.X + edgeGutter - 1 - float32(slices.Index(f.partitions, l.tp)%2*cellGap)
	path := []draw.Pt{from, draw.P(x, from.Y), draw.P(x, to.Y), to}
	f.arrow("copy>"+l.object, path, f.T.Wood, f.reaches(l.id, leader.id))
}

// logsOf lists the leaders' logs that a group has assigned to a member.
func (f *flow) logsOf(m *world.Member) (logs []*shownLog) {
	for _, l := range f.logs {
		if m != nil && l.leads && slices.ContainsFunc(f.progressIn(0, l.tp),
			func(x *world.GroupPartition) bool { return x.Owner == m.ID }) {
			logs = append(logs, l)
		}
	}
	return logs
}

// readLinks leads to a member from each of its logs or, if it stands under them, from their box.
func (f *flow) readLinks(p *panel, card *readerCard) {
	m := f.settled.World.Member(card.name)
	logs := f.logsOf(m)
	if len(logs) == 0 {
		return
	}
	if f.readersAt == readersRight {
		for _, l := range logs {
			_, from := l.ends()
			f.fetch(l.object+">"+m.Name, bend(from, leftOf(card.box)), p, m, l)
		}
		return
	}
	top := f.damageLine.Bottom()
	path := []draw.Pt{draw.P(f.fetchX(card), top), draw.P(f.fetchX(card), p.box.Y)}
	switch to := leftOf(card.box); {
	case f.readersAt == readersStacked:
		x := f.hostsBox().X + nodeview.Padding
		path = []draw.Pt{draw.P(x, top), draw.P(x, to.Y), to}
	case card.box.Y > p.cards[0].box.Y || path[0].X > card.box.Right():
		return // no straight line reaches it
	}
	f.fetch("fetch>"+m.Name, path, p, m, logs...)
}

// fetchX is where an arrow leads from the brokers down to a card.
func (f *flow) fetchX(card *readerCard) float32 {
	left := max(card.box.X, f.hostsBox().X)
	return max((left+card.box.Right())/2, left+edgeGutter)
}

// fetch draws the way from some logs to a member. If all of them hold it at their LSO, it is an
// attempt that stops short.
func (f *flow) fetch(id string, path []draw.Pt, p *panel, m *world.Member, logs ...*shownLog) {
	const stopsAt = 0.6 // of the way
	works, refused := m.Running, true
	for _, l := range logs {
		works = works && f.reaches(m.ID, l.id)
		refused = refused && slices.ContainsFunc(m.Owned, func(at world.Position) bool {
			return m.TP(at.Partition) == l.tp &&
				f.settled.World.PositionWait(m, at) == "open-transaction"
		})
	}
	if !works || !refused {
		f.arrow(id, path, f.groupInk(f.T, p), works)
		return
	}
	from, to := path[0], path[len(path)-1]
	if f.readersAt == readersStacked {
		from = path[1]
		f.At(draw.Links, func() { f.Line(draw.Edge(f.T.Flight.Edge, linkStroke), path[:2]...) })
	}
	end := draw.P(draw.Lerp(from.X, to.X, stopsAt), from.Y)
	if f.readersAt == readersAbreast {
		end = draw.P(from.X, draw.Lerp(from.Y, to.Y, stopsAt))
	}
	group := draw.Group{ID: id, Role: draw.RoleMessage, Box: around(end, flowGap, flowGap),
		Say: f.in.Say("flow.fetch-stops", "name", m.Name)}
	f.Group(group, func() { logview.Refusal(f.Kit, from, end, f.T.State.Edge) })
}

// drawReadsAll says between two consumers' arrows that neither belongs to one partition.
func (f *flow) drawReadsAll() {
	if f.readersAt != readersAbreast || len(f.panels) != 2 || len(f.partitions) < 2 {
		return
	}
	for _, p := range f.panels {
		if len(p.cards) != 1 || len(f.logsOf(f.World.Member(p.cards[0].name))) < len(f.partitions) {
			return
		}
	}
	left, right := &f.panels[0].cards[0], &f.panels[1].cards[0]
	top := f.damageLine.Bottom()
	b := draw.B(f.fetchX(left), top, f.fetchX(right)-f.fetchX(left), left.box.Y-top)
	logview.Note(f.Kit, "reads-all", b, func() {
		f.label(b.Pad(edgeGutter, 0), f.muted(theme.Body).At(draw.Middle),
			f.in.Say("flow.reads-all"), f.in.Say("flow.reads-all-short"))
	})
}

const linkStroke = 1.8

// arrow draws a path with a head, or red and dashed if nothing passes along it.
func (f *flow) arrow(id string, path []draw.Pt, ink draw.RGBA, works bool) {
	const head = 9
	tip := path[len(path)-1]
	group := draw.Group{ID: id, Role: draw.RoleMessage, Box: around(tip, head, head)}
	f.Group(group, func() {
		f.At(draw.Links, func() {
			if !works {
				f.Line(draw.Edge(f.T.Gone.Edge, linkStroke).Dashed(4, 4).MayCross(), path...)
				return
			}
			f.Line(draw.Edge(ink, linkStroke).MayCross(), path...)
			logview.Arrowhead(f.Kit, path[len(path)-2], tip, head, draw.Fill(ink).MayCross())
		})
	})
}

// bend is a curve that leaves one point and reaches the other from left to right.
func bend(from, to draw.Pt) []draw.Pt {
	const head, points = 8, 13
	end := draw.P(to.X-head, to.Y)
	middle := (from.X + end.X) / 2
	c := curve{from, draw.P(middle, from.Y), draw.P(middle, to.Y), end}
	path := make([]draw.Pt, points, points+1)
	for i := range path {
		path[i] = c.at(float32(i) / (points - 1))
	}
	return append(path, to)
}

func leftOf(b draw.Box) draw.Pt { return draw.P(b.X, b.Mid().Y) }

func rightOf(b draw.Box) draw.Pt { return draw.P(b.Right(), b.Mid().Y) }
