package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// drawLinks joins each log to those who write to it, copy it and read it.
func (f *flow) drawLinks() {
	for _, l := range f.logs {
		if !l.leads {
			f.copyLink(l)
			continue
		}
		for i := range f.Producers {
			f.writeLink(&f.Producers[i], l)
			f.electionLink(&f.Producers[i], l)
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

// linked is what arrows meet: the log, widened to its broker where that has a box of its own.
func (l *shownLog) linked() draw.Box {
	b := l.host.Box
	if l.host.broker != 0 {
		return draw.B(b.X, l.row.box.Y, b.W, l.row.box.H)
	}
	return l.row.box
}

// writesTo reports whether a producer uses a partition's topic, now or at some stop. With only one
// topic on stage, every producer is there for it.
func (f *flow) writesTo(name string, tp api.TP) bool {
	uses := func(in *view.Input) bool {
		p := in.After.Producer(name)
		if p == nil {
			return false
		}
		topic, isKnown := p.Client.Topic(tp.Topic)
		return isKnown && topic.IsUsed()
	}
	hasOneTopic := f.partitions[0].Topic == f.partitions[len(f.partitions)-1].Topic
	return hasOneTopic || uses(f.in) || slices.ContainsFunc(f.in.Stops(), uses)
}

func (f *flow) writeLink(card *planner.Card, l *shownLog) {
	p := f.World.Producer(card.Client.Name)
	if p == nil || !f.writesTo(card.Client.Name, l.tp) {
		return
	}
	id, route := card.Client.Name+">"+l.object, f.Route(card, l.linked())
	if f.withRequests && f.in.InSteps ||
		!f.bypassesLogs() && f.carries(card.Client.Name, l, route) { // no second arrow
		return
	}
	whole := draw.Group{ID: "route " + id, Role: draw.RoleMessage, Names: subject.NameRoute}
	for _, point := range route {
		whole.Box = whole.Box.Join(around(point, planner.Arrowhead, planner.Arrowhead))
	}
	f.Group(whole, func() {
		stage.DrawLink(f.Kit, id, subject.AnyRequest, route, f.T.Wood, f.reaches(p.ID, l.id))
	})
}

// electionLink leads from the controller to the leader that it has elected, below the producer's
// link. It is left out where the controller does not stand beside the brokers.
func (f *flow) electionLink(card *planner.Card, l *shownLog) {
	if card.Client.Shape != nodeview.Server || card.Side != draw.Left || f.elected() != l.id ||
		!f.draws(partController) {
		return
	}
	_, lower := l.linked().CutTop(l.linked().H/2, 0)
	stage.DrawLink(f.Kit, "elects>"+l.object, subject.PartPrefix+"election",
		f.Route(card, lower), f.T.State.Edge, true)
}

// copyLink joins the leader's log to that of a running follower, along their right edge. It has no
// direction, since the follower asks and the leader responds.
func (f *flow) copyLink(l *shownLog) {
	leader := f.leading(l.tp)
	if leader == nil || !cluster.Up(f.World, l.id) || !cluster.Up(f.World, leader.id) {
		return
	}
	route := f.BetweenBrokers(leader.row.box, l.row.box, slices.Index(f.partitions, l.tp))
	if f.carries(leader.id.String(), l, route) {
		return
	}
	pen := draw.Edge(f.T.Wood, stage.LinkStroke)
	if !f.reaches(l.id, leader.id) {
		pen = draw.Edge(f.T.Gone.Edge, stage.LinkStroke).Dashed(4, 4)
	}
	group := draw.Group{ID: "copy>" + l.object, Role: draw.RoleMessage,
		Names: subject.PartPrefix + "fetch",
		Box:   around(route[len(route)-1], planner.Arrowhead, planner.Arrowhead)}
	f.Group(group, func() { f.At(draw.Links, func() { f.Line(pen.MayCross(), route...) }) })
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
func (f *flow) readLinks(p *panel, card *planner.Card) {
	m := f.settled.World.Member(card.Client.Name)
	logs := f.logsOf(m)
	if len(f.logs) == 1 && f.logs[0].leads && f.in.Cue.Parts.Names(partFreshTable) {
		route := f.Route(card, f.logs[0].linked())
		slices.Reverse(route)
		stage.DrawLink(f.Kit, "table>"+card.Client.Name, "", route, f.T.Flight.Edge, true)
		return
	}
	if f.live != nil && keepsTable(m) && f.byBroker() && len(f.hosts) > 1 {
		return // the layout has no lane for an arrow
	}
	if card.Side == draw.Down && len(logs) > 0 {
		f.fetch("fetch>"+m.Name, f.routeFromBelow(p, card, logs), p, m, logs...)
		return
	}
	for _, l := range logs {
		f.fetch(l.object+">"+m.Name, f.Route(card, l.linked()), p, m, l)
	}
}

// routeFromBelow leads from a member under the brokers to their box. That of a lone consumer goes
// around the followers to the leader, and meets it below the producers' links.
func (f *flow) routeFromBelow(p *panel, card *planner.Card, logs []*shownLog) []draw.Pt {
	isAlone := len(f.Consumers) == 1 && p.frame == nil && len(logs) == 1
	hasLane := card.Box.X < f.Body.X &&
		!slices.ContainsFunc(f.Producers, func(c planner.Card) bool { return c.Side == draw.Left })
	if !isAlone || !hasLane || !f.byBroker() || logs[0] == f.logs[len(f.logs)-1] {
		return f.Route(card, f.Body)
	}
	leader := logs[0].linked()
	foot, _ := leader.CutBottom(planner.Arrowhead, 0)
	return f.AroundBrokers(card, foot)
}

// fetch draws a member's route backwards, from some logs. If all of them hold it at their LSO, it
// is an attempt that stops short.
func (f *flow) fetch(id string, path []draw.Pt, p *panel, m *world.Member, logs ...*shownLog) {
	const stopsAt = 0.6 // of the way
	slices.Reverse(path)
	// A restarted member reads nothing until it has joined, though its old session has the logs.
	works, refused := m.Running && m.Epoch != 0, true
	for _, l := range logs {
		works = works && f.reaches(m.ID, l.id)
		refused = refused && slices.ContainsFunc(m.Owned, func(at world.Position) bool {
			return m.TP(at.Partition) == l.tp &&
				f.settled.World.PositionWait(m, at) == "open-transaction"
		})
	}
	if !works || !refused {
		stage.DrawLink(f.Kit, id, subject.PartPrefix+"fetch", path, f.groupInk(f.T, p), works)
		return
	}
	from, to := path[len(path)-2], path[len(path)-1]
	end := draw.P(draw.Lerp(from.X, to.X, stopsAt), draw.Lerp(from.Y, to.Y, stopsAt))
	if p.cards[0].Side == draw.Right { // its route is a curve
		from, end = path[0], draw.P(draw.Lerp(path[0].X, to.X, stopsAt), path[0].Y)
	} else if len(path) > 2 {
		f.At(draw.Links, func() {
			f.Line(draw.Edge(f.T.Flight.Edge, stage.LinkStroke), path[:len(path)-1]...)
		})
	}
	group := draw.Group{ID: id, Role: draw.RoleMessage, Box: around(end, flowGap, flowGap),
		Say: f.in.Say("flow.fetch-stops", "name", m.Name)}
	f.Group(group, func() { logview.Refusal(f.Kit, from, end, f.T.State.Edge) })
}

// drawReadsAll says between two consumers' arrows that neither belongs to one partition.
func (f *flow) drawReadsAll() {
	if len(f.panels) != 2 || len(f.partitions) < 2 {
		return
	}
	for _, p := range f.panels {
		if p.frame != nil || p.cards[0].Side != draw.Down ||
			len(f.logsOf(f.World.Member(p.cards[0].Client.Name))) < len(f.partitions) {
			return
		}
	}
	left, right := f.Route(&f.Consumers[0], f.Body), f.Route(&f.Consumers[1], f.Body)
	b := draw.B(left[0].X, f.Body.Bottom(), right[0].X-left[0].X, left[0].Y-f.Body.Bottom())
	if b.Empty() { // one stands under the other
		return
	}
	logview.Note(f.Kit, "reads-all", b, func() {
		f.label(b.Pad(2*flowGap, 0), f.muted(theme.Body).At(draw.Middle),
			f.in.Say("flow.reads-all"), f.in.Say("flow.reads-all-short"))
	})
}
