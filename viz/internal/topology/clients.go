package topology

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func (s *scene) producers() {
	w, size := s.World, float32(104)
	if s.tall {
		size = 260
	}
	count := len(w.Producers) + len(w.Makers)
	for i, p := range w.Producers {
		s.producer(s.share(s.producerArea, i, count, size), p)
	}
	for i, m := range w.Makers {
		s.maker(s.share(s.producerArea, len(w.Producers)+i, count, size), m)
	}
}

func (s *scene) maker(b draw.Box, m *world.MirrorMaker) {
	card := s.client(b, m.ID, m.Up, "MirrorMaker 2", m.Name)
	card.Title.Words = card.Title.Words.At(draw.Middle)
	small := s.muted(theme.Small).At(draw.Middle)
	for _, link := range s.mirroring {
		if link.MirrorMaker && link.Name == m.Name {
			lag := s.in.Say("cluster.lag-of", "n", link.Lag)
			way := cluster.Letter(link.Source) + " → " + cluster.Letter(link.Target)
			card.Status = nodeview.Text{Forms: []string{way + " · " + lag, lag}, Words: small}
		}
	}
	if !m.Up {
		card.Status = node.Stopped.Text(s.in, small)
	}
	rows := textRows(b.Inset(3), 2)
	card.Draw(s.Kit, b, rows[0], rows[1])
}

// clientCard is a client in the grid.
type clientCard struct {
	nodeview.Target
	Title, Status nodeview.Text
	down          bool
}

// Draw draws the card with its target. The status goes under the title or, if its box is the same
// as the title's, after it. The result reports whether the status has found room.
func (c clientCard) Draw(k ui.Kit, b, title, status draw.Box) (fits bool) {
	const gap = 8
	actor := nodeview.Actor{ID: c.Object, Say: sentence(c.Say, cmp.Or(c.Status.Forms...)),
		Down: c.down}
	actor.Draw(k, b, func(k ui.Kit) {
		c.Mark(k, b)
		if width := c.Title.Write(k, title); status == title {
			_, status = title.CutLeft(width, gap)
		}
		fits = c.Status.Write(k, status) > 0
	})
	return fits
}

// client returns the card of a client, and registers its box for links.
func (s *scene) client(b draw.Box, id api.NodeID, up bool, titles ...string) clientCard {
	s.nodes[id] = b
	s.highlightNode(b, id)
	card := clientCard{down: !up}
	card.Object, card.Say = s.World.Name(id), titles[0]
	card.Title = nodeview.Text{Forms: titles, Words: s.T.Words(theme.Body).Bold(),
		Shape: nodeview.Client}
	return card
}

func acksOf(p *world.Producer) string {
	if acks := p.Client.Config.Acks; acks >= 0 {
		return "acks=" + number(int(acks))
	}
	return "acks=all"
}

func (s *scene) producer(b draw.Box, p *world.Producer) {
	name, config := p.Client.Name, p.Client.Config
	card := s.client(b, p.ID, !p.Client.Closed, s.in.Say("clients.producer", "name", name), name)
	card.Title.Words = s.T.Words(theme.Lead).Bold().At(draw.Middle)
	if s.hides(partDetails) && !p.Client.Closed {
		card.Draw(s.Kit, b, b.Pad(5, 2), draw.Box{})
		return
	}
	acks, mode := acksOf(p), "cluster.not-idempotent"
	if config.TransactionalID != "" {
		mode = "cluster.transactional"
	} else if config.EnableIdempotence {
		mode = "cluster.idempotent"
	}
	rows, small := textRows(b.Pad(5, 2), 4), s.muted(theme.Small).At(draw.Middle)
	pending := s.in.Say("cluster.pending", "n", p.Client.Pending())
	card.Status = nodeview.Text{Forms: []string{pending}, Words: small}
	if p.Client.Closed {
		card.Status = node.Stopped.Text(s.in, small)
	} else if p.Failed > 0 {
		card.Status.Forms[0] = s.in.Say("cluster.failed", "n", p.Failed)
		card.Status.Words = small.In(s.T.Gone.Edge)
	}
	if rows[3].Empty() {
		card.Status.Forms = []string{acks + " · " + card.Status.Forms[0], acks}
		card.Draw(s.Kit, b, rows[0], rows[1])
		return
	}
	card.Draw(s.Kit, b, rows[0], rows[3])
	s.label(rows[1], small.Mono(), acks)
	s.label(rows[2], small, s.in.Say(mode))
}

// assignment is a member of a group with its partitions. The member is nil for unassigned ones.
type assignment struct {
	member     *world.Member
	partitions []int // indexes into the group's
}

func (s *scene) assignments(g *world.GroupDescription) (list []assignment) {
	index := map[api.NodeID]int{}
	for i := range s.World.Members {
		if m := &s.World.Members[i]; m.Group == g.Name && m.Cluster == g.Cluster {
			index[m.ID], list = len(list), append(list, assignment{member: m})
		}
	}
	var unassigned assignment
	for i := range g.Partitions {
		owner := &unassigned
		if at, ok := index[g.Partitions[i].Owner]; ok {
			owner = &list[at]
		}
		owner.partitions = append(owner.partitions, i)
	}
	if len(unassigned.partitions) > 0 {
		list = append(list, unassigned)
	}
	return list
}

// Heights in a group's box, in lines of text.
const (
	groupTitleLines = 2.4
	memberLines     = 1.7
)

func (s *scene) groupLines(g *world.GroupDescription) float32 {
	return groupTitleLines + memberLines*float32(len(s.assignments(g))) +
		float32(len(g.Partitions)) + s.unreadLines(g)
}

func (s *scene) tallGroupsHeight() float32 {
	partitions, unread, unprocessed := 1, float32(0), float32(0)
	for i := range s.Groups {
		partitions = max(partitions, len(s.Groups[i].Partitions))
		unread = max(unread, s.unreadLines(&s.Groups[i]))
		unprocessed = max(unprocessed, s.unprocessedHeight(&s.Groups[i]))
	}
	return float32(46+15*min(partitions, 4)) + 7*unread + unprocessed
}

// groups draws the consumer groups, and after them the consumers of consume commands.
func (s *scene) groups() {
	const consumerLines = 2.6
	total := consumerLines * float32(len(cluster.ConsumerList(s.World)))
	for i := range s.Groups {
		total += s.groupLines(&s.Groups[i])
	}
	rest := s.flip(s.groupsArea)
	if !s.tall {
		rest = rest.Pad(0, max(rest.H-total*24, 0)/2)
	}
	unit := (rest.H + 6) / max(total, 1)
	next := func(lines float32) (b draw.Box) {
		b, rest = rest.CutTop(max(lines*unit-6, 0), 6)
		return s.flip(b)
	}
	for i := range s.Groups {
		s.group(next(s.groupLines(&s.Groups[i])), &s.Groups[i])
	}
	for i := range cluster.ConsumerList(s.World) {
		c, b := &cluster.ConsumerList(s.World)[i], next(consumerLines)
		title := s.in.Say("clients.consumer", "name", c.Name)
		s.client(b, c.ID, !c.Gone, title, c.Name).Draw(s.Kit, b, b.Pad(6, 2), draw.Box{})
	}
}

func (s *scene) group(b draw.Box, g *world.GroupDescription) {
	s.At(draw.Back, func() { s.Rect(b, draw.Fill(s.T.Panel).Edged(s.T.Line, 1).Round(10)) })
	title, list := s.in.Say("cluster.group", "name", g.Name), s.assignments(g)
	head, rest := b.Pad(5, 2).CutTop(min(max(b.H/7, 16), 28), 2)
	s.target(head, "group:"+g.Name+InCluster(g.Cluster), title)
	head = head.Pad(6, 0)
	_, head = head.CutLeft(s.label(head, s.T.Words(theme.Lead).Bold(), title, g.Name), 8)
	lag := s.in.Say("cluster.lag-of", "n", g.Lag)
	if !s.hides(partDetails) {
		s.label(head, s.muted(theme.Small).At(draw.End), g.State+" · "+lag, lag)
	}
	rest = s.unread(s.unprocessed(rest, g), g)
	if s.tall {
		rest.H = max(rest.H-3, 0)
		for i, a := range list {
			s.member(s.share(rest, i, len(list), rest.W), g, a, false)
		}
		return
	}
	unit := (rest.H - 16) / (s.groupLines(g) - groupTitleLines - s.unreadLines(g))
	table := unit >= 13 && rest.W >= 170
	if table {
		head, rest = rest.CutTop(14, 2)
		s.columns(head.Pad(6, 0), s.muted(theme.Tiny), protocolOf(list),
			s.in.Say("cluster.position"), s.in.Say("cluster.commit"), s.in.Say("cluster.lag"))
	}
	height := rest.H / float32(max(len(list), 1))
	for _, a := range list {
		if table {
			height = unit * (memberLines + float32(len(a.partitions)))
		}
		head, rest = rest.CutTop(max(height-4, 0), 4)
		s.member(head, g, a, table)
	}
}

// columns writes a row of a group's table: partition, position, committed offset and lag.
func (s *scene) columns(b draw.Box, words draw.Words, name, position, committed, lag string) {
	cell, rest := b.CutRight(b.W*0.15, 0)
	s.label(cell, words.At(draw.End), lag)
	cell, rest = rest.CutRight(b.W*0.28, 0)
	s.label(cell, words.At(draw.End), committed)
	width := s.label(rest, words.At(draw.End), position)
	_, rest = rest.CutRight(width, 4)
	s.label(rest, words, name)
}

// MemberState is the text key of a consumer's condition, and its tone.
func MemberState(w *world.World, m *world.Member) (string, view.Tone) {
	wait := w.MemberWait(m)
	tone := view.ToneWait
	switch {
	case wait == "" && m.Behind:
		return "member.behind", view.ToneWait
	case wait == "" && m.Busy():
		return "member.processing", view.ToneLive
	case wait == "":
		return "cluster.reading", view.ToneLive
	case !m.Polling() || m.Denied || m.Throws() || m.Rejected:
		tone = view.ToneGone
	}
	return "member." + string(wait), tone
}

// Offset formats an offset that may be unknown.
func Offset(n int64) string {
	if n < 0 {
		return "–"
	}
	return number(n)
}

// member draws a consumer with a line for each of its partitions or, in less room, their numbers.
func (s *scene) member(b draw.Box, g *world.GroupDescription, a assignment, table bool) {
	inner, count := b.Pad(6, 1.5), float32(len(a.partitions))
	head, rest := inner.CutTop(max(min(inner.H*1.3/(count+1.3), inner.W/9, 30), 15), 0)
	if m := a.member; m == nil {
		s.label(head, s.T.Words(theme.Small).In(s.T.Gone.Edge), s.in.Say("cluster.unassigned"))
	} else {
		title := s.in.Say("clients.consumer", "name", m.Name)
		card := s.client(b, m.ID, m.Running, title, m.Name, abbreviated(m.Name))
		if head.W < 220 || m.Processing > 0 || m.Config.Classic || m.Config.InstanceID != "" {
			card.Title.Forms = card.Title.Forms[1:]
		}
		state, tone := MemberState(s.World, m)
		words, notes := s.T.Words(theme.Tiny).In(s.in.Pair(tone).Edge), s.memberNotes(m, state)
		card.Status = nodeview.Text{Forms: notes, Words: words.At(draw.End)}
		if !card.Draw(s.Kit, b, head, head) && count == 0 {
			s.label(rest, words, notes...)
		}
		s.batchProgress(b, m)
	}
	if s.hides(partDetails) {
		return
	}
	height, numbers := rest.H/max(count, 1), ""
	for i, index := range a.partitions {
		p, row := &g.Partitions[index], draw.B(rest.X, rest.Y+height*float32(i), rest.W, height)
		name, short := s.World.PartName(p.TP.Topic, p.TP.Partition), "P"+s.partNumber(p.TP)
		numbers += short + " "
		if table {
			s.columns(row, s.T.Data(theme.Small), name, Offset(p.Position), Offset(p.Committed),
				Offset(p.Lag))
			continue
		}
		lag := " · " + s.in.Say("cluster.lag") + " " + Offset(p.Lag)
		commit := " · " + s.in.Say("cluster.commit") + " " + Offset(p.Committed)
		position := " · " + s.in.Say("cluster.position") + " " + Offset(p.Position)
		s.label(row, s.T.Words(theme.Tiny), name+position+commit+lag, short+commit+lag, name+lag,
			short+lag, short)
	}
	if height < 13 && count > 0 {
		s.label(rest, s.T.Words(theme.Small), numbers[:len(numbers)-1],
			view.Times(len(a.partitions)))
	}
}
