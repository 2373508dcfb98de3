package topology

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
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
func (p *panel) card(name string) *planner.Card {
	for i := range p.cards {
		if p.cards[i].Client.Name == name {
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
	if p.frame == nil {
		drawCards()
		return
	}
	titles := f.groupTitles(p)
	group := actor.Group(f.in, p.group, f.settled.described(p) != nil)
	group.Say = titles[0]
	group.Draw(f.Kit, p.frame.Box, p.frame.Name, func(k ui.Kit) {
		f.label(p.frame.Name, k.T.Words(nodeview.NameSize).Bold().In(f.groupInk(k.T, p)), titles...)
		drawCards()
		f.in.DrawOutcome(k, p.frame.Outcome, p.group)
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

// groupTitles name a group, the fullest first. A negative lag is left out.
func groupTitles(in *view.Input, group string, lag int64) []string {
	titles := []string{in.Say("cluster.group", "name", group), group}
	if lag >= 0 {
		return slices.Insert(titles, 0, titles[0]+" · "+in.Say("cluster.lag-of", "n", lag))
	}
	return titles
}

func (f *flow) groupTitles(p *panel) []string {
	if g := f.counted.described(p); g != nil &&
		(f.draws(partDetails) || f.draws(partCommits) && g.Lag > 0) {
		return groupTitles(f.in, p.group, g.Lag)
	}
	return groupTitles(f.in, p.group, -1)
}

func (f *flow) drawConsumer(p *panel, card *planner.Card) {
	name := card.Client.Name
	var held []heldRecord
	var detail nodeview.Text
	var object string
	if r, exists := readerNamed(f.settled.World, name); exists {
		held = f.heldBy(r)
		detail, object = f.consumerDetail(p, r)
	}
	status := f.consumerStatus(p, name, held, p.frame != nil)
	consumer := f.focusing(actor.Consumer(f.in, f.settled.World, name)).Awaited().
		Telling(cmp.Or(detail.Forms...), cmp.Or(status.Forms...))
	consumer.Owners = card.Client.Owners
	// Until there is an outcome, the status is written large in its place.
	large := nodeview.Text{Words: status.Words.Size(nodeview.NameSize).Bold().At(draw.Middle)}
	if _, decided := f.in.OutcomeTone(consumer.Owners...); !decided && consumer.Exists() &&
		!card.Outcome.Empty() && large.Words.Width(cmp.Or(status.Forms...)) <= card.Outcome.W {
		large.Forms, status.Forms = status.Forms, nil
	}
	consumer.DrawCard(f.Kit, card, []nodeview.Text{status, detail}, func(k ui.Kit) {
		large.Write(k, card.Outcome)
		if object != "" && !card.Lines[1].Empty() {
			b, _ := card.Lines[1].CutLeft(detail.Words.Width(detail.Forms[0]), 0)
			f.target(b.Pad(0, -1), object, detail.Forms[0])
		}
		room := f.withButtons(name, card.Records)
		f.drawHeld(held, room.Pad(0, max(room.H-f.cell.Y, 0)/2))
	})
}

// consumerDetail is a consumer's isolation level, or the group that its card stands for, with the
// object that a click on it selects.
func (f *flow) consumerDetail(p *panel, r reader) (detail nodeview.Text, object string) {
	switch {
	case f.in.Cue.Parts.Names(partTransactions):
		level := "read_uncommitted"
		if r.readCommitted {
			level = "read_committed"
		}
		return nodeview.Text{Forms: []string{level}, Words: f.T.Data(theme.Body)}, ""
	case p.frame == nil && p.group != "" && !keepsTable(r.member):
		words := f.T.Words(theme.Body).Bold().In(f.groupInk(f.T, p))
		return nodeview.Text{Forms: f.groupTitles(p), Words: words}, "group:" + p.group
	}
	return detail, ""
}

// consumerStatus says why a consumer does not read or else, if it shares a topic, what it reads.
func (f *flow) consumerStatus(p *panel, name string, held []heldRecord, shares bool) nodeview.Text {
	say := func(ink draw.RGBA, forms ...string) nodeview.Text {
		return nodeview.Text{Forms: forms, Words: f.T.Words(theme.Body).In(ink)}
	}
	r, exists := readerNamed(f.settled.World, name)
	m := r.member
	if !exists {
		return say(f.T.Mute, f.in.Say("flow.not-started"))
	} else if f.in.Cue.Parts.Names(partFreshTable) {
		return say(f.T.Mute, f.in.Say("flow.would-get"))
	} else if m == nil {
		return nodeview.Text{}
	}
	switch state, tone := MemberState(f.settled.World, m); {
	case state == "member.no-partitions" && m.Epoch == 0: // it has yet to join its group
		return nodeview.Text{}
	case state == "member.rebalancing" && m.Records == 0 && !f.draws(partDetails):
		return nodeview.Text{} // the rebalance interrupts nothing
	case !m.Running && shares && len(f.partitions) > 1 && len(f.logsOf(m)) > 0:
		return say(f.in.Pair(tone).Edge, f.stillAssigned(m, f.in.Say(state))...)
	case state == "member.paused" && shares && len(f.partitions) > 1 && len(m.Owned) > 0:
		return say(f.in.Pair(tone).Edge, f.withPartitions(f.in.Say(state), f.ownedBy(m))...)
	case tone != view.ToneLive:
		return say(f.in.Pair(tone).Edge, f.in.Say(state))
	case f.skippedBy(m) > 0:
		word := f.in.Say("damage.mark.skipped")
		return say(f.T.Gone.Edge, word+": "+number(f.skippedBy(m)), word)
	case slices.ContainsFunc(held,
		func(h heldRecord) bool { return h.undecided && h.progress == 1 }):
		return say(f.T.Wait.Edge, f.in.Say("flow.does-not-wait"))
	case keepsTable(m) && len(m.Owned) == 1:
		return say(f.T.Ink, f.tableStatus(m))
	case len(f.partitions) == 1 || !shares:
		return nodeview.Text{}
	}
	return say(f.groupInk(f.T, p), f.partitionForms(f.ownedBy(m))...)
}

// ownedBy lists the numbers of a member's partitions.
func (f *flow) ownedBy(m *world.Member) (numbers []string) {
	for _, owned := range m.Owned {
		numbers = append(numbers, f.partNumber(m.TP(owned.Partition)))
	}
	return numbers
}

// skippedBy counts, in the sandbox, the records that a member's group has passed over in the
// partitions that it owns. No log may have them any more, so its card is their only place.
func (f *flow) skippedBy(m *world.Member) (count int64) {
	if f.live == nil || !f.live.KeepsHarm {
		return 0
	}
	for _, d := range f.Damage {
		for _, owned := range m.Owned {
			if d.Kind == "skipped" && d.Cause.Group == m.Group && d.TP == m.TP(owned.Partition) {
				count += d.Count
			}
		}
	}
	return count
}

// partitionForms name some partitions by their numbers, the fullest form first.
func (f *flow) partitionForms(numbers []string) []string {
	return []string{
		f.in.Say("cluster.reads", "n", len(numbers), "list", strings.Join(numbers, ", ")),
		"P" + strings.Join(numbers, " P")}
}

// stillAssigned adds to a stopped member's state the partitions that its group has yet to take.
func (f *flow) stillAssigned(m *world.Member, state string) []string {
	var numbers []string
	for _, l := range f.logsOf(m) {
		numbers = append(numbers, f.partNumber(l.tp))
	}
	return f.withPartitions(state, numbers)
}

// withPartitions writes some partitions after a state, the fullest form first.
func (f *flow) withPartitions(state string, numbers []string) (forms []string) {
	for _, partitions := range f.partitionForms(numbers) {
		forms = append(forms, state+" · "+partitions)
	}
	return append(forms, state)
}
