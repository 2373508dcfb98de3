package layers

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// clients describes a flow's clients to the planner. Members that share partitions are best beside
// the logs, where an arrow can lead from each log to its reader.
func (f *flow) clients(window *stage.Window) planner.Cast {
	const sharersBeside = 690
	c, t := f.cast, f.in.Theme
	shared := slices.ContainsFunc(c.groups, func(g castGroup) bool { return len(g.members) > 1 })
	clients := planner.Cast{Linked: true, Dense: c.isCompact(),
		ConsumersBelow: !c.isWhole && (!shared || c.width < sharersBeside)}
	clients.Record, clients.RecordLeast = window.Record(t)
	clients.LinksHaveLabel = clients.Dense && len(c.groups) == 2 && len(c.partitions) > 1
	for _, stop := range c.stops {
		clients.Outcomes = append(clients.Outcomes, stop.Outcomes...)
	}
	for _, name := range c.producers {
		clients.Producers = append(clients.Producers, f.producerRoom(name))
	}
	for _, name := range c.makers {
		clients.Producers = append(clients.Producers, planner.Client{Name: name, Named: true,
			Shape: nodeview.Client, Role: "MirrorMaker 2", Owners: []string{name},
			Lines: f.lineFor("A → B · " + f.in.Say("cluster.lag-of", "n", 100))})
	}
	if c.shows(partController) && !c.isWhole {
		clients.Producers = append(clients.Producers, f.controllerRoom())
	}
	for i := range c.groups {
		clients.Consumers = append(clients.Consumers, f.groupRoom(&c.groups[i]))
	}
	if c.isWhole {
		clients.Dense = clients.Dense || window.IsDense(c.width) || c.detail > withLines
		c.simplify(clients.Producers)
		c.simplify(clients.Consumers)
	} else if c.live {
		clients.ProducersAbove, clients.Dense = true, window.IsDense(c.width)
		clients.UnlinkedConsumers = c.hasNoReadLinks()
		f.makeRoomForButtons(&clients)
	}
	return clients
}

// lineFor is one that has room for some texts.
func (f *flow) lineFor(texts ...string) []planner.Line {
	return []planner.Line{{Texts: texts, Words: f.in.Theme.Words(theme.Body)}}
}

// simplify takes from a whole cluster's cards what its detail has no room for.
func (c *flowCast) simplify(clients []planner.Client) {
	const trayed = 3 // consumers, and their records
	var members int
	for _, g := range c.groups {
		members += len(g.members)
	}
	for i := range clients {
		client := &clients[i]
		c.simplify(client.Members)
		client.Named, client.SpareWidth = true, 0
		if c.live && client.Records > 0 {
			client.Records = trayed
		}
		if c.detail > withTrays || members > trayed {
			client.Records = 0
		}
		switch {
		case client.Members != nil && c.detail < onlyNames:
		case c.detail == withStatus:
			client.Role, client.Lines = "", client.Lines[:1]
		case c.detail == onlyNames:
			client.Role, client.Lines = "", nil
		}
	}
}

// makeRoomForButtons keeps it beside the records of a machine's clients.
func (f *flow) makeRoomForButtons(clients *planner.Cast) {
	const widestShare = 0.52 // of the stage, so that a second producer stays beside it
	const waiting, received, timeout = 2, 3, 8 * api.Second
	c, t, in := f.cast, f.in.Theme, f.cast.stops[0]
	for i := range clients.Producers {
		p := &clients.Producers[i]
		buttons, statuses := invite.AtOnce(in.Moves.On(p.Name), t), &p.Lines[0].Texts
		p.Records, p.Named = max(buttons.BriefWidth(t)/clients.RecordLeast.X, waiting), true
		*statuses = append(*statuses, in.Say("flow.connecting"))
		own := in.After.Producer(p.Name)
		if c.names(partTransactions) && own != nil && own.Client.Config.TransactionalID != "" {
			*statuses = append(*statuses, in.Say("flow.txn-commit"))
			p.Records++ // a waiting record beside the calls
			p.LeastWidth = min(buttons.BriefWidth(t), c.width*widestShare)
		}
		if c.lane == stage.AttemptsLane {
			*statuses = append(*statuses, in.Say("flow.timeout", "ms", timeout.MS()))
		}
	}
	for i := range clients.Consumers {
		consumer := &clients.Consumers[i]
		consumer.Records = received
		if keepsTable(in.After.Member(consumer.Name)) { // no key gives way to a button
			consumer.Records += in.Moves.On(consumer.Name).BriefWidth(t) / clients.RecordLeast.X
		}
	}
}

func (f *flow) controllerRoom() planner.Client {
	in := f.in
	texts := []string{in.Say("cluster.no-quorum-short"), in.Say("cluster.no-leader"),
		in.Say("cluster.leader-is", "n", cluster.Number(1))}
	if f.live == nil {
		texts = append(texts, in.Say("flow.elected", "n", cluster.Number(2)))
	}
	return planner.Client{Shape: nodeview.Server, Name: in.Say("cluster.controller"),
		Named: f.cast.names(partController), Priority: -1,
		Lines: []planner.Line{{Texts: texts, Words: in.Theme.Words(theme.Body).Bold()}}}
}

// producerRoom has a line for its status, and one for its remark.
func (f *flow) producerRoom(name string) planner.Client {
	c, in := f.cast, f.cast.stops[0]
	client := planner.Client{Name: name, Shape: nodeview.Client, Role: in.Say("cluster.producer"),
		Owners: []string{name}}
	if c.isWhole {
		client.Lines = append(f.lineFor(in.Say("cluster.pending-short", "n", 100)),
			f.lineFor(in.Say("cluster.not-idempotent-short"))...)
		return client
	}
	status := planner.Line{Words: f.in.Theme.Words(theme.Body).Bold()}
	if c.shows(partAcks) {
		status.Texts = []string{in.Say("cluster.waits")}
	}
	for _, stop := range c.stops {
		status.Texts = append(status.Texts, cmp.Or(f.atStop(stop).producerStatus(name).Forms...))
	}
	remark := c.remarkOn(name)
	client.Lines = append([]planner.Line{status}, f.lineFor(remark)...)
	client.Named = remark != "" || in.OutcomeRoom(1, name).Y > 0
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
func (c *flowCast) remarkOn(name string) (remark string) {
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

// hasFrame reports whether a group is drawn around its members. Otherwise its only card stands for
// it.
func (c *flowCast) hasFrame(g *castGroup) bool {
	return len(g.members) > 1 || c.isWhole && g.name != ""
}

// frameName tells a group's frame from that of its namesake in the other cluster.
func (f *flow) frameName(g *castGroup) string {
	return f.in.Say("cluster.group", "name", g.name) + cluster.InCluster(g.cluster)
}

func (f *flow) groupRoom(g *castGroup) planner.Client {
	c := f.cast
	if !c.hasFrame(g) {
		return f.consumerRoom(g, 0)
	}
	frame := planner.Client{Name: f.frameName(g), Owners: []string{g.name}, Named: true}
	titleHasLag := c.shows(partDetails) || c.shows(partCommits)
	frame.OutcomeBesideName = c.isCompact() && !titleHasLag
	for i := range g.members {
		frame.Members = append(frame.Members, f.consumerRoom(g, i))
	}
	sorting.Stable(frame.Members,
		func(a, b planner.Client) int { return cmp.Compare(b.Records, a.Records) })
	if f.hasGroupLines(g) {
		frame.Lines = append(f.lineFor(), f.lineFor()...)
	}
	return frame
}

// consumerRoom has a line for its status, one for its isolation level or its group, and one for its
// progress.
func (f *flow) consumerRoom(g *castGroup, index int) planner.Client {
	const twoDigits = 10
	const formsUsual = 2 // a status has more if it tells both a state and partitions
	c, in, m := f.cast, f.cast.stops[0], g.members[index]
	alone := !c.hasFrame(g)
	client := planner.Client{Name: m.name, Shape: nodeview.Client, Owners: []string{m.name},
		Priority: -index, Named: m.reads || alone, Lines: append(f.lineFor(), f.lineFor()...)}
	if client.Named {
		records, tiles := c.held()
		client.Records, client.SpareWidth = records, tiles*stage.TileRoom
	}
	if alone {
		client.Role, client.Owners = in.Say("flow.consumer"), []string{m.name, g.name}
	}
	if c.tellsProgress(m) {
		client.Lines = append(client.Lines,
			f.lineFor(f.progressTexts(twoDigits, twoDigits, twoDigits)[0])...)
	}
	status, detail := &client.Lines[0], &client.Lines[1]
	if c.isWhole {
		status.Texts, detail.Texts = []string{in.Say("member.rebalancing")},
			f.partitionForms(f.Partitions[:min(len(f.Partitions), 2)]...)[:1]
		if m.isSlow {
			status.Texts = append(status.Texts,
				in.Say("member.per-record", "ms", twoDigits)+" · "+in.Say("member.behind"))
		}
		return client
	}
	for _, stop := range c.stops {
		for _, other := range g.members { // so that all their cards are alike
			at := f.atStop(stop)
			at.read()
			text := at.consumerStatus(g, other.name, false)
			if c.isCompact() && len(text.Forms) > formsUsual {
				text.Forms = text.Forms[1:] // or else the cards could not stand side by side
			}
			status.Texts = append(status.Texts, cmp.Or(text.Forms...))
		}
	}
	slices.Sort(status.Texts)
	status.Texts, detail.Words = slices.Compact(status.Texts), detail.Words.Bold()
	switch {
	case c.names(partTransactions):
		detail.Texts, detail.Words = []string{"read_uncommitted"}, f.in.Theme.Data(theme.Body)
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
	return client
}

// addClients has every client of the cast, with what it holds.
func (f *flow) addClients(m *stage.Model) {
	for _, name := range f.cast.producers {
		m.Clients = append(m.Clients, f.producer(m, name))
	}
	for _, name := range f.cast.makers {
		m.Clients = append(m.Clients, f.maker(name))
	}
	if f.layout.HasCard(f.in.Say("cluster.controller")) && !f.hides(partController) {
		m.Clients = append(m.Clients, f.controller())
	}
	for i := range f.cast.groups {
		m.Clients = append(m.Clients, f.group(&f.cast.groups[i]))
	}
}
