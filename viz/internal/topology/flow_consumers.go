package topology

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// reader is a consumer of either kind, in one world.
type reader struct {
	id            api.NodeID
	member        *world.Member // nil for that of a consume command
	readCommitted bool
}

func readerNamed(w *world.World, name string) (r reader, exists bool) {
	if m := w.Member(name); m != nil {
		return reader{id: m.ID, member: m, readCommitted: m.Config.ReadCommitted}, true
	}
	if c := w.Consumer(name); c != nil {
		return reader{id: c.ID, readCommitted: c.Committed}, true
	}
	return r, false
}

// card returns that of a member, or nil.
func (p *panel) card(name string) *readerCard {
	for i := range p.cards {
		if p.cards[i].name == name {
			return &p.cards[i]
		}
	}
	return nil
}

// groupInk is the colour of a group's name, links and pointers. Without pointers, all have one.
func (f *flow) groupInk(t *theme.Theme, p *panel) draw.RGBA {
	inks := [...]draw.RGBA{t.Flight.Edge, t.Wait.Edge, t.State.Edge, t.Ink}
	for i := range f.panels {
		if p == &f.panels[i] && (f.draws(partPositions) || f.draws(partCommits)) {
			return inks[i%len(inks)]
		}
	}
	return inks[0]
}

// drawPanel draws a group around its members.
func (f *flow) drawPanel(p *panel) {
	drawCards := func() {
		for i := range p.cards {
			f.drawConsumer(p, &p.cards[i])
		}
	}
	if p.title.Empty() {
		drawCards()
		return
	}
	titles := f.groupTitles(p)
	actor := nodeview.Actor{ID: "group:" + p.group, Say: titles[0], Edge: f.verdictEdge(p.group),
		Down: f.settled.described(p) == nil}
	actor.Draw(f.Kit, p.box, func(k ui.Kit) {
		drawName(k, p.title.Pad(flowGap, 0), nodeview.NoShape, f.groupInk(k.T, p), titles...)
		if !actor.Down {
			f.target(p.title, actor.ID, actor.Say)
		}
		drawCards()
		f.in.DrawOutcome(k, p.outcome, p.group)
	})
}

// described returns a group's state, or nil before it exists.
func (m *Summary) described(p *panel) *world.GroupDescription {
	for i := range m.Groups {
		if g := &m.Groups[i]; g.Name == p.group {
			return g
		}
	}
	return nil
}

// groupTitles name a group, the fullest first.
func (f *flow) groupTitles(p *panel) []string {
	titles := []string{f.in.Say("cluster.group", "name", p.group), p.group}
	if g := f.counted.described(p); g != nil &&
		(f.draws(partDetails) || f.draws(partCommits) && g.Lag > 0) {
		return slices.Insert(titles, 0, titles[0]+" · "+f.in.Say("cluster.lag-of", "n", g.Lag))
	}
	return titles
}

func (f *flow) drawConsumer(p *panel, card *readerCard) {
	title := f.in.Say("clients.consumer", "name", card.name)
	r, exists := readerNamed(f.settled.World, card.name)
	if !exists {
		f.drawAbsent(card.name, title, card.box, card.title, card.status)
		return
	}
	held := f.heldBy(r)
	status := f.consumerStatus(p, r, held)
	detail, object := f.consumerDetail(p, r)
	actor := nodeview.Actor{ID: card.name, Down: r.member != nil && !r.member.Running,
		Say:  sentence(title, cmp.Or(detail.Forms...), cmp.Or(status.Forms...)),
		Edge: f.verdictEdge(card.owners...)}
	actor.Draw(f.Kit, card.box, func(k ui.Kit) {
		f.target(card.box, card.name, title)
		f.highlightNode(card.box, r.id)
		_, decided := f.in.OutcomeTone(card.owners...)
		large := status
		large.Words = large.Words.Size(nodeview.NameSize).Bold().At(draw.Middle)
		if !decided && large.Write(k, card.outcome) > 0 {
			status.Forms = nil
		}
		rest := drawName(k, card.title, nodeview.Client, k.T.Ink, card.name, abbreviated(card.name))
		head := cardHead{beside: rest, under: card.status}
		head.write(k, status)
		if b := head.write(k, detail); object != "" {
			f.target(b, object, detail.Forms[0])
		}
		if p.title.Empty() {
			f.label(head.beside, f.muted(theme.Body), f.in.Say("flow.consumer"))
		}
		f.drawHeld(held, card.held)
		f.in.DrawOutcome(k, card.outcome, card.owners...)
	})
}

// cardHead is the room that is still free beside a consumer's name, and under it.
type cardHead struct{ beside, under draw.Box }

// write puts a text under the name or else beside it, and returns its box.
func (h *cardHead) write(k ui.Kit, text nodeview.Text) (b draw.Box) {
	if width := text.Write(k, h.under); width > 0 {
		b, h.under = h.under.CutLeft(width, flowGap)
		return b
	}
	text.Words = text.Words.At(draw.End)
	if width := text.Write(k, h.beside); width > 0 {
		b, h.beside = h.beside.CutRight(width, flowGap)
	}
	return b
}

// consumerDetail is a consumer's isolation level, or the group that its card stands for, with the
// object that a click on it selects.
func (f *flow) consumerDetail(p *panel, r reader) (detail nodeview.Text, object string) {
	switch {
	case f.in.Cue.Parts.Names(partLSO):
		level := "read_uncommitted"
		if r.readCommitted {
			level = "read_committed"
		}
		return nodeview.Text{Forms: []string{level}, Words: f.T.Data(theme.Body)}, ""
	case p.title.Empty() && p.group != "":
		words := f.T.Words(theme.Body).Bold().In(f.groupInk(f.T, p))
		return nodeview.Text{Forms: f.groupTitles(p), Words: words}, "group:" + p.group
	}
	return detail, ""
}

// consumerStatus says why a member does not read, or else what it reads.
func (f *flow) consumerStatus(p *panel, r reader, held []heldRecord) nodeview.Text {
	say := func(ink draw.RGBA, forms ...string) nodeview.Text {
		return nodeview.Text{Forms: forms, Words: f.T.Words(theme.Body).In(ink)}
	}
	m := r.member
	if m == nil {
		return nodeview.Text{}
	}
	switch state, tone := MemberState(f.settled.World, m); {
	case state == "member.no-partitions" && m.Epoch == 0: // it has yet to join its group
		return nodeview.Text{}
	case state == "member.rebalancing" && m.Records == 0 && !f.draws(partDetails):
		return nodeview.Text{} // the rebalance interrupts nothing
	case tone != view.ToneLive:
		return say(f.in.Pair(tone).Edge, f.in.Say(state))
	case slices.ContainsFunc(held,
		func(h heldRecord) bool { return h.undecided && h.progress == 1 }):
		return say(f.T.Wait.Edge, f.in.Say("flow.does-not-wait"))
	case len(f.partitions) == 1 || p.title.Empty():
		return nodeview.Text{}
	}
	var numbers []string
	for _, owned := range m.Owned {
		numbers = append(numbers, f.partNumber(m.TP(owned.Partition)))
	}
	return say(f.groupInk(f.T, p),
		f.in.Say("cluster.reads", "n", len(numbers), "list", strings.Join(numbers, ", ")),
		"P"+strings.Join(numbers, " P"))
}
