package topology

import (
	"cmp"
	"slices"
	"strings"

	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// panel is the place of a consumer group. Without a frame, its only card stands for it.
type panel struct {
	group string
	frame *planner.Card
	cards []planner.Card
}

func panelsOf(cards []planner.Card) (panels []panel) {
	for i := range cards {
		owners := cards[i].Client.Owners
		p := panel{group: owners[len(owners)-1], cards: cards[i : i+1]}
		if cards[i].Members != nil {
			p.frame, p.cards = &cards[i], cards[i].Members
		}
		panels = append(panels, p)
	}
	return panels
}

// clients describes the clients to the planner. Members that share partitions are best beside the
// logs, where an arrow can lead from each log to its reader.
func (c *cast) clients(stageWidth float32) planner.Cast {
	const sharersBeside = 690
	usual, least := c.usualCell(), c.leastCell()
	shared := slices.ContainsFunc(c.groups, func(g castGroup) bool { return len(g.members) > 1 })
	clients := planner.Cast{Linked: true, ConsumersBelow: !shared || stageWidth < sharersBeside,
		Record: draw.P(usual.X+cellGap, usual.Y), RecordLeast: draw.P(least.X+cellGap, least.Y),
		Dense: c.isCompact()}
	clients.LinksHaveLabel = clients.Dense && len(c.groups) == 2 && len(c.partitions) > 1
	for _, stop := range c.stops {
		clients.Outcomes = append(clients.Outcomes, stop.Outcomes...)
	}
	for _, name := range c.producers {
		clients.Producers = append(clients.Producers, c.producer(name))
	}
	if c.shows(partController) {
		in := c.stops[0]
		texts := []string{in.Say("cluster.no-quorum-short"), in.Say("cluster.no-leader"),
			in.Say("cluster.leader-is", "n", cluster.Number(1))}
		if !c.live {
			texts = append(texts, in.Say("flow.elected", "n", cluster.Number(2)))
		}
		clients.Producers = append(clients.Producers, planner.Client{Shape: nodeview.Server,
			Name: in.Say("cluster.controller"), Named: c.names(partController), Priority: -1,
			Lines: []planner.Line{{Texts: texts, Words: in.Theme.Words(theme.Body).Bold()}}})
	}
	for i := range c.groups {
		clients.Consumers = append(clients.Consumers, c.group(&c.groups[i]))
	}
	return clients
}

// atStop is the flow at rest, as far as the words of its clients need it.
func (c *cast) atStop(stop *view.Input) *flow {
	summary := &Summary{World: stop.After}
	l := &flowLayout{}
	for _, p := range c.partitions {
		l.partitions = append(l.partitions, p.tp)
	}
	return &flow{scene: &scene{Kit: ui.Kit{T: stop.Theme}, in: stop, Summary: summary},
		flowLayout: l, settled: summary}
}

// producer has a line for its status, and one for its remark.
func (c *cast) producer(name string) planner.Client {
	in := c.stops[0]
	status := planner.Line{Words: in.Theme.Words(theme.Body).Bold()}
	if c.shows(partAcks) {
		status.Texts = []string{in.Say("cluster.waits")}
	}
	for _, stop := range c.stops {
		status.Texts = append(status.Texts, cmp.Or(c.atStop(stop).producerStatus(name).Forms...))
	}
	remark := planner.Line{Texts: []string{c.remarkOn(name)}, Words: in.Theme.Words(theme.Body)}
	client := planner.Client{Name: name, Shape: nodeview.Client, Role: in.Say("cluster.producer"),
		Lines: []planner.Line{status, remark}, Owners: []string{name},
		Named: remark.Texts[0] != "" || in.OutcomeRoom(1, name).Y > 0}
	if c.names(partHash) {
		client.Lines = append(client.Lines, c.hashLines()...)
	}
	if c.hasOutbox {
		client.Records = 1
	}
	return client
}

func isNoteOn(name string) func(view.Callout) bool {
	return func(c view.Callout) bool { return !c.Countdown && slices.Contains(c.Objects, name) }
}

// remarkOn returns a short note that every stop has on a producer. That tells what the producer is
// doing, and so stands in its card, where it stays between the stops.
func (c *cast) remarkOn(name string) (remark string) {
	const widthMost = 270
	for _, stop := range c.stops {
		i := slices.IndexFunc(stop.Callouts, isNoteOn(name))
		if i < 0 || stop.Scene == nil {
			return ""
		}
		text := strings.Join(stop.Callouts[i].Forms[0], " ")
		if remark != "" && remark != text || stop.Theme.Words(theme.Body).Width(text) > widthMost {
			return ""
		}
		remark = text
	}
	return remark
}

// group is a frame around several members, or the card of the only one.
func (c *cast) group(g *castGroup) planner.Client {
	if len(g.members) == 1 {
		return c.consumer(g, 0)
	}
	frame := planner.Client{Name: c.stops[0].Say("cluster.group", "name", g.name),
		Owners: []string{g.name}, Named: true}
	titleHasLag := c.shows(partDetails) || c.shows(partCommits)
	frame.OutcomeBesideName = c.isCompact() && !titleHasLag
	for i := range g.members {
		frame.Members = append(frame.Members, c.consumer(g, i))
	}
	sorting.Stable(frame.Members,
		func(a, b planner.Client) int { return cmp.Compare(b.Records, a.Records) })
	return frame
}

// consumer has a line for its status, and one for its isolation level or its group.
func (c *cast) consumer(g *castGroup, index int) planner.Client {
	const twoDigits = 10
	const formsUsual = 2 // a status has more if it tells both a state and partitions
	in, m, alone := c.stops[0], g.members[index], len(g.members) == 1
	client := planner.Client{Name: m.name, Shape: nodeview.Client, Owners: []string{m.name},
		Priority: -index, Named: m.reads || alone}
	if client.Named {
		records, tiles := c.held()
		client.Records, client.SpareWidth = records, tiles*(heldTile+cellGap)
	}
	status := planner.Line{Words: in.Theme.Words(theme.Body)}
	for _, stop := range c.stops {
		for _, other := range g.members { // so that all their cards are alike
			text := c.atStop(stop).consumerStatus(&panel{}, other.name, nil, !alone)
			if c.isCompact() && len(text.Forms) > formsUsual {
				text.Forms = text.Forms[1:] // or else the cards could not stand side by side
			}
			status.Texts = append(status.Texts, cmp.Or(text.Forms...))
		}
	}
	slices.Sort(status.Texts)
	status.Texts = slices.Compact(status.Texts)
	detail := planner.Line{Words: status.Words.Bold()}
	switch {
	case c.names(partTransactions):
		detail = planner.Line{Texts: []string{"read_uncommitted"}, Words: in.Theme.Data(theme.Body)}
		status.Texts = append(status.Texts, in.Say("flow.does-not-wait"))
	case !alone:
		status.Texts = append(status.Texts, in.Say("member.rebalancing"))
	case keepsTable(in.After.Member(m.name)):
		status.Texts = append(status.Texts, in.Say("flow.reads-on", "n", twoDigits))
	case g.name != "" && (c.shows(partCommits) || c.shows(partDetails)):
		detail.Texts = groupTitles(in, g.name, twoDigits)[:1]
	case g.name != "":
		detail.Texts = groupTitles(in, g.name, -1)[:1]
	}
	client.Lines = []planner.Line{status, detail}
	if alone {
		client.Role, client.Owners = in.Say("flow.consumer"), []string{m.name, g.name}
	}
	return client
}
