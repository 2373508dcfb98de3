package topology

import (
	"cmp"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func (s *scene) producers() {
	w, size := s.World, float32(92)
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
	card := s.client(b, m.ID, "MirrorMaker 2", m.Name)
	card.Title.Words = card.Title.Words.At(draw.Middle)
	small := s.muted(theme.Small).At(draw.Middle)
	for _, link := range s.mirroring {
		if link.MirrorMaker && link.Name == m.Name {
			lag := s.in.Say("cluster.lag-of", "n", link.Lag)
			way := cluster.Letter(link.Source) + " → " + cluster.Letter(link.Target)
			card.Status = nodeview.Text{Forms: []string{way + " · " + lag, lag}, Words: small}
		}
	}
	if exception := m.Worker.Failure(); exception != "" {
		card.Status = node.TaskFailed.Text(s.in, small)
		longest := card.Status.Forms[0] + ": " + exception
		card.Status.Forms = append([]string{longest}, card.Status.Forms...)
	}
	if !m.Up {
		card.Status = node.Stopped.Text(s.in, small)
	}
	rows := textRows(b.Inset(3), 2)
	card.Draw(s.Kit, b, rows[0], rows[1])
}

// clientCard is a client in the grid.
type clientCard struct {
	actor         actor.Actor
	Title, Status nodeview.Text
}

// Draw draws the card with its target. The status goes under the title or, if its box is the same
// as the title's, after it. The result reports whether the status has found room.
func (c clientCard) Draw(k ui.Kit, b, title, status draw.Box) (fits bool) {
	const gap = 8
	c.actor.Telling(cmp.Or(c.Status.Forms...)).Draw(k, b, b, func(k ui.Kit) {
		width := c.Title.Write(k, title)
		if status == title {
			_, status = title.CutLeft(width, gap)
		}
		fits = c.Status.Write(k, status) > 0
	})
	return fits
}

// client returns the card of a client, and registers its box for links.
func (s *scene) client(b draw.Box, id api.NodeID, titles ...string) clientCard {
	s.nodes[id] = b
	card := clientCard{actor: s.focusing(actor.Client(s.in, s.World, id, s.World.Name(id)))}
	card.Title = nodeview.Text{Forms: titles, Words: s.T.Words(nodeview.NameSize).Bold(),
		Shape: nodeview.Client}
	return card
}

func acksOf(p *world.Producer) string {
	if acks := p.Client.Config.Acks; acks >= 0 {
		return "acks=" + number(int(acks))
	}
	return "acks=all"
}

// producer draws its name and, in the order in which they keep their room, its notes.
func (s *scene) producer(b draw.Box, p *world.Producer) {
	s.drawClient(s.client(b, p.ID, p.Client.Name), b, s.producerNotes(p))
}

// drawClient draws a card with a line for each note that has room. There is at least one.
func (s *scene) drawClient(card clientCard, b draw.Box, notes []nodeview.Text) {
	inner := b.Pad(min(b.W/14, nodeview.Padding), 2)
	card.Status = notes[0]
	rows := textRows(inner, 1+len(notes))
	if rows[1].Empty() {
		rows[1] = rows[0]
	}
	card.Draw(s.Kit, b, rows[0], rows[1])
	for i, note := range notes[1:] {
		note.Write(s.Kit, rows[2+i])
	}
}

func (s *scene) note(ink draw.RGBA, forms ...string) nodeview.Text {
	return nodeview.Text{Forms: forms, Words: s.T.Words(theme.Body).In(ink)}
}

// producerNotes are a producer's trouble, how it differs from the defaults, and its role.
func (s *scene) producerNotes(p *world.Producer) (notes []nodeview.Text) {
	add := func(ink draw.RGBA, key string, args ...any) {
		notes = append(notes, s.note(ink, s.in.Say(key, args...)))
	}
	config, details := p.Client.Config, !s.hides(partDetails)
	switch {
	case p.Client.Closed:
		add(s.T.Gone.Edge, node.Stopped.Key())
	case details && p.Failed > 0:
		add(s.T.Gone.Edge, "cluster.failed", "n", p.Failed)
	case details && (s.full || s.writesStand):
		n := p.Client.Pending()
		notes = append(notes, s.note(s.T.Mute, s.in.Say("cluster.pending", "n", n),
			s.in.Say("cluster.pending-short", "n", n)))
	}
	if details && (s.full || config.Acks >= 0) {
		notes = append(notes, s.note(s.T.Ink, acksOf(p)))
	}
	switch {
	case !details:
	case config.TransactionalID != "":
		add(s.T.Ink, "cluster.transactional")
	case !config.EnableIdempotence && config.Acks < 0: // other acks rule it out
		notes = append(notes, s.note(s.T.Ink, s.in.Say("cluster.not-idempotent"),
			s.in.Say("cluster.not-idempotent-short")))
	case config.EnableIdempotence && s.full:
		add(s.T.Ink, "cluster.idempotent")
	}
	add(s.T.Mute, "clients.role-producer")
	return notes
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
	briefLines      = 2.7 // of a member outside the full picture
)

func (s *scene) groupLines(g *world.GroupDescription) float32 {
	if !s.full {
		return groupTitleLines + briefLines*float32(len(s.assignments(g))) + s.unreadLines(g)
	}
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
	if !s.full {
		partitions = 2 // a state, and one line for all
	}
	return float32(46+15*min(partitions, 4)) + 7*unread + unprocessed
}

// groups draws the consumer groups, and after them the consumers of consume commands.
func (s *scene) groups() {
	const consumerLines = 2.6
	if s.stacked { // they stand side by side, as on a tall stage
		s.tall = true
		defer func() { s.tall = false }()
	}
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
		s.client(b, c.ID, title, c.Name).Draw(s.Kit, b, b.Pad(6, 2), draw.Box{})
	}
}

func (s *scene) group(b draw.Box, g *world.GroupDescription) {
	s.At(draw.Back, func() { s.Rect(b, draw.Fill(s.T.Panel).Edged(s.T.Line, 1).Round(10)) })
	title, list := s.in.Say("cluster.group", "name", g.Name), s.assignments(g)
	head, rest := b.Pad(5, 2).CutTop(min(max(b.H/5, 16), 28), 2)
	s.target(head, "group:"+g.Name+InCluster(g.Cluster), title)
	head = head.Pad(6, 0)
	s.groupTitle(head, g, title)
	rest = s.unread(s.unprocessed(rest, g), g)
	if s.tall {
		rest.H = max(rest.H-3, 0)
		for i, a := range list {
			s.member(s.share(rest, i, len(list), rest.W), g, a, false)
		}
		return
	}
	unit := (rest.H - 16) / (s.groupLines(g) - groupTitleLines - s.unreadLines(g))
	table := s.full && !s.hides(partDetails) && unit >= 13 && rest.W >= 170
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

// groupTitle writes a group's name, which leaves room for its lag.
func (s *scene) groupTitle(b draw.Box, g *world.GroupDescription, title string) {
	const lagWidth = 48
	_, name := b.CutRight(min(lagWidth, b.W/3), 0)
	_, b = b.CutLeft(s.label(name, s.T.Words(theme.Lead).Bold(), title, g.Name), 6)
	forms := []string{s.in.Say("cluster.lag-of", "n", g.Lag)}
	if s.full {
		forms = []string{g.State + " · " + forms[0], forms[0]}
	}
	if !s.hides(partDetails) {
		s.label(b, s.muted(theme.Body).At(draw.End), forms...)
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

// member draws a consumer: what is unusual about it, and its partitions on one line or in a table.
func (s *scene) member(b draw.Box, g *world.GroupDescription, a assignment, table bool) {
	rows := textRows(b.Pad(6, 1), 2)
	if table {
		rows[0], rows[1] = s.partitionTable(b, g, a), draw.Box{}
	}
	m := a.member
	if m == nil {
		s.label(rows[0], s.T.Words(theme.Body).In(s.T.Gone.Edge), s.in.Say("cluster.unassigned"))
		s.partitionNote(g, a).Write(s.Kit, rows[1])
		return
	}
	card := s.client(b, m.ID, m.Name, abbreviated(m.Name))
	state, tone := MemberState(s.World, m)
	status := s.note(s.in.Pair(tone).Edge, s.memberNotes(m, state)...)
	switch {
	case table && len(a.partitions) > 0:
		card.Status = status
		card.Status.Words = status.Words.At(draw.End)
		card.Draw(s.Kit, b, rows[0], rows[0])
	case len(a.partitions) == 0 || s.hides(partDetails):
		s.drawClient(card, b, []nodeview.Text{status})
	case tone == view.ToneLive && len(status.Forms) == 1:
		s.drawClient(card, b, []nodeview.Text{s.partitionNote(g, a)})
	default:
		s.drawClient(card, b, []nodeview.Text{status, s.partitionNote(g, a)})
	}
	s.batchProgress(b, m)
}

// partitionNote names the partitions of an assignment, with their lag once that is large.
func (s *scene) partitionNote(g *world.GroupDescription, a assignment) nodeview.Text {
	const notableLag = 5
	var names, numbers []string
	var lag int64
	for _, index := range a.partitions {
		p := &g.Partitions[index]
		names = append(names, s.World.PartName(p.Topic, p.Partition))
		numbers = append(numbers, "P"+s.partNumber(p.TP))
		lag += max(p.Lag, 0)
	}
	long, short := strings.Join(names, ", "), strings.Join(numbers, " ")
	if s.full || lag > notableLag {
		behind := " · " + s.in.Say("cluster.lag-of", "n", lag)
		return s.note(s.T.Mute, long+behind, short+behind, short, view.Times(len(names)))
	}
	return s.note(s.T.Mute, long, short, view.Times(len(names)))
}

// partitionTable writes a row for each partition of an assignment, and returns the line above them.
func (s *scene) partitionTable(b draw.Box, g *world.GroupDescription, a assignment) draw.Box {
	inner, count := b.Pad(6, 1.5), float32(len(a.partitions))
	head, rest := inner.CutTop(max(min(inner.H*1.3/(count+1.3), inner.W/9, 30), 15), 0)
	height := rest.H / max(count, 1)
	for i, index := range a.partitions {
		p, row := &g.Partitions[index], draw.B(rest.X, rest.Y+height*float32(i), rest.W, height)
		s.columns(row, s.T.Data(theme.Small), s.World.PartName(p.Topic, p.Partition),
			Offset(p.Position), Offset(p.Committed), Offset(p.Lag))
	}
	return head
}
