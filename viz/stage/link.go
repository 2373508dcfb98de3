package stage

import (
	"cmp"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Link joins a log to a client, or to the same partition on another host. It exists only where
// messages pass.
type Link struct {
	ID   string
	Kind LinkKind
	// From is the name of a client, or the ID of the leader's host. Host has the log.
	From, Host string
	Partition  int
	Tone       Tone
	// IsCut makes it dashed. One that Fails also ends in a cross.
	IsCut, Fails bool
	// Refusal, if set, stops a read short of its client, and says why.
	Refusal string
	// Select is the command that a click on its middle gives, and Say the name of that click.
	Select, Say string
}

// LinkKind is what passes along a link.
type LinkKind uint8

// The kinds of links.
const (
	Writes LinkKind = iota
	Reads           // it points at the client
	Copies          // without a direction, since the follower asks and the leader responds
	Elects
	Feeds // a short arrow between two rows of records
)

// Route is a way that a message can take between two actors, which go by their nodes.
type Route struct {
	From, To string
	// Partition is that of the log which it meets, or -1 if it meets the host.
	Partition int
	// Host is the ID of the one at its end.
	Host string
	Way  []draw.Pt
}

// Routes joins each host to the clients and to the other hosts. Where logs scroll, the ways to the
// logs follow.
func (l *Layout) Routes(m *Model) (routes []Route) {
	const titleReach = 28 // the top of a host, which a message for none of its logs meets
	for i := range m.Hosts {
		h, box := &m.Hosts[i], l.hosts[i].Box
		if l.window != nil {
			box, _ = box.CutTop(titleReach, 0)
		}
		l.eachCard(func(card *planner.Card) {
			routes = append(routes, Route{From: card.Client.Name, To: h.allNodes(), Partition: -1,
				Host: h.ID, Way: l.wayToHost(card, i, box)})
		})
		for j := i + 1; j < len(m.Hosts); j++ {
			routes = append(routes, Route{From: h.allNodes(), To: m.Hosts[j].allNodes(),
				Partition: -1, Host: m.Hosts[j].ID, Way: l.between(i, j)})
		}
	}
	for i := 0; l.window != nil && i < len(m.Hosts); i++ {
		for j := range m.Hosts[i].Logs {
			routes = append(routes, l.routesTo(m, i, j)...)
		}
	}
	return routes
}

func (l *Layout) wayToHost(card *planner.Card, host int, box draw.Box) []draw.Pt {
	if l.window != nil && card.Side == draw.Down && len(l.hosts[host].logs) > 0 {
		return l.wayFromBelow(card, &l.hosts[host].logs[0])
	}
	return l.Route(card, box)
}

// routesTo leads to a log from the clients that use it, and from the earlier hosts that have it.
func (l *Layout) routesTo(m *Model, host, index int) (routes []Route) {
	log, place := &m.Hosts[host].Logs[index], &l.hosts[host].logs[index]
	add := func(from string, way []draw.Pt) {
		routes = append(routes, Route{From: from, To: log.Node, Partition: log.Partition,
			Host: m.Hosts[host].ID, Way: way})
	}
	for _, name := range m.Partitions[log.Partition].Users {
		switch card := l.card(name); {
		case card == nil:
		case l.window.Lane >= AttemptsLane && card.Side == draw.Up:
			x := l.cellAt(place, log.Told).Mid().X
			add(name, []draw.Pt{{X: x, Y: l.trayRow(card).foot}, {X: x, Y: l.hosts[host].Box.Y}})
		default:
			add(name, l.wayTo(card, place))
		}
	}
	for i := range host {
		for j := range m.Hosts[i].Logs {
			if other := &m.Hosts[i].Logs[j]; other.Partition == log.Partition {
				add(other.Node, l.wayBetween(&l.hosts[i].logs[j], place))
			}
		}
	}
	return routes
}

// linked is what arrows meet: the log, widened to its host if that is a broker.
func (l *Layout) linked(log *logPlace) draw.Box {
	b := l.hosts[log.host].Box
	switch {
	case l.window != nil && l.window.IsOneBox:
		return log.records
	case l.window != nil && l.abreast > 1: // it must not seem to lead to the first of them
		return b
	case l.window != nil || len(l.Axes) > 1:
		b.Y, b.H = log.records.Y, log.records.H
	}
	return b
}

// wayTo leads from a client to a log.
func (l *Layout) wayTo(card *planner.Card, log *logPlace) []draw.Pt {
	if l.window != nil && card.Side == draw.Down {
		return l.wayFromBelow(card, log)
	}
	return l.Route(card, l.linked(log))
}

// wayFromBelow leads from a client under the hosts to their box. That of a lone consumer goes
// around the followers to the leader, and meets it below the producers' links.
func (l *Layout) wayFromBelow(card *planner.Card, log *logPlace) []draw.Pt {
	isAlone := len(l.Consumers) == 1 && l.Consumers[0].Members == nil && len(l.Axes) == 1
	hasLane := card.Box.X < l.Body.X &&
		!slices.ContainsFunc(l.Producers, func(c planner.Card) bool { return c.Side == draw.Left })
	if !isAlone || !hasLane || log.host == len(l.hosts)-1 {
		return l.Route(card, l.Body)
	}
	foot, _ := l.linked(log).CutBottom(planner.Arrowhead, 0)
	return l.AroundBrokers(card, foot)
}

func (l *Layout) wayBetween(from, to *logPlace) []draw.Pt {
	return l.BetweenBrokers(from.records, to.records, l.columns[from.partition])
}

// between is the way from one host to another, on a side that has no clients if there is one.
func (l *Layout) between(from, to int) []draw.Pt {
	hasClients := func(side draw.Side) bool {
		return slices.ContainsFunc(slices.Concat(l.Producers, l.Consumers),
			func(c planner.Card) bool { return c.Side == side })
	}
	way := l.BetweenBrokers(l.hosts[from].Box, l.hosts[to].Box, 0)
	if hasClients(draw.Right) && !hasClients(draw.Left) && l.isCentred {
		for i := range way {
			way[i].X = l.Body.X + l.Body.Right() - way[i].X
		}
	}
	return way
}

// paintLinks draws those that would take the same way only once.
func (p *painter) paintLinks() {
	var ways [][]draw.Pt
	for _, link := range p.model.Links {
		way := p.wayOf(&link)
		isSame := func(other []draw.Pt) bool { return slices.Equal(way, other) }
		if way == nil || link.Kind != Copies && slices.ContainsFunc(ways, isSame) {
			continue
		}
		ways = append(ways, way)
		if card := p.card(link.From); link.Kind == Reads && p.window != nil &&
			card.Side == draw.Down {
			link = p.joinedReads(link)
		}
		p.paintLink(&link, way)
	}
	p.paintBetweenReads()
}

func (p *painter) wayOf(link *Link) []draw.Pt {
	log, card := p.logOn(link.Host, link.Partition), p.card(link.From)
	leader := p.logOn(link.From, link.Partition)
	switch {
	case log == nil:
	case link.Kind == Copies && leader != nil:
		return p.wayBetween(leader, log)
	case card == nil:
	case link.Kind == Feeds:
		x, host := p.hosts[log.host].Box.Right()-filedGap, p.hosts[log.host].Box
		if card.Side == draw.Down {
			return []draw.Pt{{X: x, Y: p.hosts[len(p.hosts)-1].Box.Bottom()}, {X: x, Y: card.Box.Y}}
		}
		return []draw.Pt{{X: x, Y: card.Box.Bottom()}, {X: x, Y: min(host.Y, p.hosts[0].Box.Y)}}
	case link.Kind == Reads:
		way := p.wayTo(card, log)
		slices.Reverse(way)
		if card.Side == draw.Down && p.window != nil && p.window.IsOneBox &&
			len(p.model.Footer) == 0 { // no words are in its way
			way[0].Y = min(way[0].Y, p.hosts[len(p.hosts)-1].Box.Bottom())
		}
		return way
	case link.Kind == Writes:
		return p.wayTo(card, log)
	case card.Side == draw.Left: // an election, below the producer's link
		_, lower := p.linked(log).CutTop(p.linked(log).H/2, 0)
		return p.Route(card, lower)
	}
	return nil
}

// joinedReads is the one link of a client under the hosts, which stands for all of its own.
func (p *painter) joinedReads(first Link) Link {
	first.ID = "fetch>" + first.From
	for _, other := range p.model.Links {
		if other.Kind == Reads && other.From == first.From {
			first.IsCut = first.IsCut || other.IsCut
			if other.Refusal == "" {
				first.Refusal = ""
			}
		}
	}
	return first
}

func (p *painter) paintLink(link *Link, way []draw.Pt) {
	ink, name := link.Tone.Pair(p.T).Edge, PartName("fetch")
	switch {
	case p.window == nil:
		name = subject.AnyRequest
	case link.Kind == Writes:
		ink, name = p.T.Wood, subject.AnyRequest
	case link.Kind == Elects:
		name = PartName("election")
	}
	arrow := func() { DrawLink(p.Kit, link.ID, name, way, ink, !link.IsCut && !link.Fails) }
	switch {
	case link.Kind == Feeds:
		p.At(draw.Links, func() { p.paintArrow(draw.Edge(p.T.Mute, 1.4), way, 7) })
	case link.Kind == Copies:
		p.paintCopyLink(link, way)
	case link.Refusal != "" && !link.IsCut:
		p.paintRefusal(link, way)
	case link.Kind == Writes && p.window != nil:
		whole := draw.Group{ID: "route " + link.ID, Role: draw.RoleMessage,
			Names: subject.NameRoute}
		for _, point := range way {
			whole.Box = whole.Box.Join(around(point, planner.Arrowhead, planner.Arrowhead))
		}
		p.Group(whole, arrow)
	default:
		arrow()
	}
	if link.Fails {
		p.paintCross(way)
	}
	if link.Select != "" {
		p.Hit(draw.Hit{Box: around(along(way, 0.5), draw.TargetMin, draw.TargetMin).Meet(
			draw.B(0, 0, p.W, p.H)), Line: link.Select, Say: link.Say})
	}
}

func (p *painter) paintCopyLink(link *Link, way []draw.Pt) {
	pen := draw.Edge(p.T.Wood, LinkStroke)
	if link.IsCut {
		pen = draw.Edge(p.T.Gone.Edge, LinkStroke).Dashed(4, 4)
	}
	group := draw.Group{ID: link.ID, Role: draw.RoleMessage, Names: PartName("fetch"),
		Box: around(way[len(way)-1], planner.Arrowhead, planner.Arrowhead)}
	p.Group(group, func() { p.At(draw.Links, func() { p.Line(pen.MayCross(), way...) }) })
}

// paintRefusal ends a read at a bar, before it has reached its client.
func (p *painter) paintRefusal(link *Link, way []draw.Pt) {
	const stopsAt = 0.6 // of the way
	from, to := way[len(way)-2], way[len(way)-1]
	end := along([]draw.Pt{from, to}, stopsAt)
	if p.card(link.From).Side == draw.Right { // its way is a curve
		from, end = way[0], draw.P(draw.Lerp(way[0].X, to.X, stopsAt), way[0].Y)
	} else if len(way) > 2 {
		pen := draw.Edge(p.T.Flight.Edge, LinkStroke)
		p.At(draw.Links, func() { p.Line(pen, way[:len(way)-1]...) })
	}
	group := draw.Group{ID: link.ID, Role: draw.RoleMessage, Say: link.Refusal,
		Box: around(end, filedGap, filedGap)}
	p.Group(group, func() { logview.Refusal(p.Kit, from, end, p.T.State.Edge) })
}

func (p *painter) paintCross(way []draw.Pt) {
	const radius = planner.Arrowhead
	from, tip := way[len(way)-2], way[len(way)-1]
	if from.X == tip.X && from.Y < tip.Y { // clear of the broker's name
		tip.Y -= radius
	}
	p.At(draw.Fx, func() {
		p.Circle(tip, radius, draw.Fill(p.T.Gone.Edge).MayCross())
		p.Icon(ui.Cross, tip, radius, p.T.Pale)
	})
}

// paintBetweenReads writes between the links of two consumers that stand side by side.
func (p *painter) paintBetweenReads() {
	text := p.model.BetweenReads
	if text.Forms == nil || len(p.Consumers) != 2 || p.Consumers[0].Side != draw.Down {
		return
	}
	left, right := p.Route(&p.Consumers[0], p.Body)[0], p.Route(&p.Consumers[1], p.Body)[0]
	if b := draw.B(left.X, p.Body.Bottom(), right.X-left.X, left.Y-p.Body.Bottom()); !b.Empty() {
		text.Anchor = draw.Middle
		text.write(p.Kit, b.Pad(2*filedGap, 0))
	}
}

// paintArrow draws a path with a head, if it is long enough for that.
func (p *painter) paintArrow(pen draw.Style, path []draw.Pt, head float32) {
	last := len(path) - 1
	if draw.Length(path, false) >= head && path[last] != path[last-1] {
		p.Line(pen.MayCross(), path...)
		logview.Arrowhead(p.Kit, path[last-1], path[last], head, draw.Fill(pen.Edge).MayCross())
	}
}

// along is the point at a share of a way.
func along(way []draw.Pt, share float32) draw.Pt {
	part := draw.PathUpTo(way, theme.Clamp(share))
	return cmp.Or(part[len(part)-1], way[0])
}

func around(c draw.Pt, w, h float32) draw.Box { return draw.B(c.X-w/2, c.Y-h/2, w, h) }
