package wire

import (
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// card is a client on the stage: what it knows of itself and of its batches, and nothing else.
type card struct {
	id    api.NodeID
	box   draw.Box
	list  draw.Box // the room of its rows
	pitch float32  // from one row to the next; on a phone they stand beside each other
	rows  []placed
}

// placed is a row at its place, which may be on the way to another one.
type placed struct {
	row
	box   draw.Box
	alpha float32
}

// Heights of a card's parts on a phone.
const (
	phoneHead = 24
	phoneRow  = 46
)

// rowLeast is the least distance between two rows of a card.
const rowLeast = 27

// layCards stands the clients above each other, or side by side on a phone.
func (s *scene) layCards(area draw.Box) {
	const gap = 12
	list := cluster.Producers(s.in.After)
	if n := len(list); n > 0 {
		if s.up {
			area.W = (area.W - gap*float32(n-1)) / float32(n)
		} else {
			area.H = (area.H - gap*float32(n-1)) / float32(n)
		}
	}
	for _, p := range list {
		c := card{id: p.ID, box: area}
		if s.up {
			s.phoneCard(&c)
			area.X += area.W + gap
		} else {
			s.deskCard(&c)
			area.Y += c.box.H + gap
		}
		s.cards = append(s.cards, c)
	}
}

func (s *scene) phoneCard(c *card) {
	c.list = draw.B(c.box.X+5, c.box.Y+phoneHead, c.box.W-10, phoneRow-6)
	most := min(max(s.mostRows(c.id), 3), max(int(c.list.W/55), 1))
	c.pitch = c.list.W / float32(most)
	s.settle(c, most)
}

// deskCard makes a card as high as its rows, which have room for the most that there will be.
func (s *scene) deskCard(c *card) {
	head := s.headHeight()
	most := float32(max(s.mostRows(c.id), 1))
	c.pitch = min(max((c.box.H-head-8)/most, rowLeast), 88)
	c.list = draw.B(c.box.X+8, c.box.Y+head, c.box.W-16, min(c.box.H-head-4, most*c.pitch))
	rows := s.settle(c, max(int((c.list.H+2)/c.pitch), 1))
	c.box.H = min(c.box.H, head+max(rows*c.pitch, 4)+4)
}

func (s *scene) headHeight() float32 {
	if s.room.text < theme.Lead {
		return 26
	}
	return 54
}

// mostRows is how many batches a client has at most in one of its lives.
func (s *scene) mostRows(client api.NodeID) int {
	count, most := map[int32]int{}, 1
	list := s.in.Overview.Deliveries.Batches
	for i := range list {
		if b := &list[i]; b.Client == client {
			count[b.Life]++
			most = max(most, count[b.Life])
		}
	}
	return most
}

// fold leaves rows out if there is no room for all: first the oldest that are done, then the
// newest in the queue.
func fold(rows []row, room int) []row {
	over := len(rows) - room
	if over <= 0 {
		return rows
	}
	var out []row
	for i := range rows {
		if over > 0 && rows[i].state == rowDone {
			over--
			continue
		}
		out = append(out, rows[i])
	}
	return out[:min(len(out), room)]
}

// settle puts the rows of the worlds before and after on their way between their places, and
// returns how many there are.
func (s *scene) settle(c *card, room int) float32 {
	after := fold(s.rowsOf(s.in.After, s.step, c.id), room)
	before, t := after, float32(1)
	if s.in.Phase < 1 {
		before = fold(s.rowsOf(s.in.Before, s.step-1, c.id), room)
		t = theme.InOut(s.turn(c.id))
	}
	for i := range after {
		p := placed{row: after[i], box: s.rowAt(c, i), alpha: t}
		if j := rowOfKey(before, after[i].key); j >= 0 {
			p.box, p.alpha = s.rowAt(c, j).Lerp(p.box, t), 1
			if t < 0.5 {
				p.row = before[j]
			}
		}
		c.rows = append(c.rows, p)
	}
	for j := range before {
		if rowOfKey(after, before[j].key) < 0 && t < 1 {
			c.rows = append(c.rows, placed{row: before[j], box: s.rowAt(c, j), alpha: 1 - t})
		}
	}
	return draw.Lerp(float32(len(before)), float32(len(after)), t)
}

func rowOfKey(rows []row, k view.BatchKey) int {
	for i := range rows {
		if rows[i].key == k {
			return i
		}
	}
	return -1
}

func (s *scene) rowAt(c *card, i int) draw.Box {
	if s.up {
		return draw.B(c.list.X+float32(i)*c.pitch, c.list.Y, c.pitch-5, c.list.H)
	}
	return draw.B(c.list.X, c.list.Y+float32(i)*c.pitch, c.list.W, c.pitch-6)
}

// card draws a client.
func (s *scene) card(c *card) {
	p := cluster.Producer(s.world(c.id), c.id)
	if p == nil {
		return
	}
	s.cardHead(c, p)
	for i := range c.rows {
		if r := &c.rows[i]; r.alpha > 0 {
			s.Faded(r.alpha, func() { s.row(r) })
		}
	}
}

// cardHead draws the card with the client's name, and how it signs its batches or what holds it up.
func (s *scene) cardHead(c *card, p *world.Producer) {
	head, px := s.headHeight(), min(s.room.text+2, theme.Head)
	if s.up {
		head, px = phoneHead, theme.Body
	}
	name, status := p.Client.Name, s.T.Words(max(min(px-2, s.room.text), theme.Tiny)).In(s.T.Mute)
	id, tone := s.identity(p)
	if tone != view.TonePlain {
		status = status.In(s.in.Pair(tone).Edge)
	}
	title := s.in.Say("clients.producer", "name", name)
	part := nodeview.Card{Down: p.Client.Closed,
		Title:  nodeview.Text{Forms: []string{title, name}, Words: s.T.Words(px).Bold()},
		Status: nodeview.Text{Forms: []string{id, s.shortIdentity(p)}, Words: status},
		Target: nodeview.Target{Object: name, Tip: s.in.Say("net.client-tip"),
			Say:      s.in.Say("net.client", "name", name, "id", id),
			Selected: s.in.Select.Kind == view.SelectClient && s.in.Select.Node == p.ID}}
	b := draw.B(c.box.X+12, c.box.Y, c.box.W-24, head)
	first, second := draw.B(b.X, b.Y+6, b.W, 23), draw.B(b.X, b.Y+28, b.W, 20)
	if head <= 40 {
		room := b.W - status.Width(s.shortIdentity(p)) - 10
		part.Title.Words = view.Fitting(title, room, part.Title.Words)
		first, second, part.Status.Words = b, b, status.At(draw.End)
	}
	s.At(draw.Back, func() { part.Draw(s.Kit, c.box, first, second) })
}

// identity is how the client signs its batches, or what keeps it from sending.
func (s *scene) identity(p *world.Producer) (string, view.Tone) {
	c := &p.Client
	for i := range c.Partitions {
		if q := &c.Partitions[i]; q.Unresolved {
			return s.in.Say("net.unresolved", "n", int(q.UnresolvedSeq)), view.ToneGone
		}
	}
	switch {
	case c.Closed:
		return s.in.Say(node.Stopped.Key()), node.Stopped.Tone()
	case len(c.Calls) > 0 && c.Calls[0].Blocked != why.None:
		return s.in.Say("net.blocked"), view.ToneWait
	case !c.Config.EnableIdempotence:
		return s.in.Say("net.plain"), view.TonePlain
	case !c.ProducerID.Valid():
		return s.in.Say("net.no-pid"), view.TonePlain
	}
	text := s.shortIdentity(p)
	if next, one := nextSeq(c); one {
		text += " · " + s.in.Say("net.next-seq", "n", int(next))
	}
	return text, view.TonePlain
}

func (s *scene) shortIdentity(p *world.Producer) string {
	c := &p.Client
	if !c.Config.EnableIdempotence || !c.ProducerID.Valid() {
		return s.in.Say("net.no-pid-short")
	}
	return s.in.Say("net.pid", "pid", c.ProducerID.PID)
}

// nextSeq is the next sequence of a client that writes to one partition.
func nextSeq(c *producer.Client) (int32, bool) {
	next, n := int32(0), 0
	for i := range c.Partitions {
		if c.Partitions[i].Partition >= 0 {
			next = c.Partitions[i].NextSeq
			n++
		}
	}
	return next, n == 1
}

// tone is the tint of what the client believes of a row.
func (s *scene) tone(r *row) theme.Pair {
	switch r.state {
	case rowSent:
		if r.attempts > 0 {
			return s.T.Wait
		}
		return s.T.Flight
	case rowWaits:
		return s.T.Wait
	case rowDone:
		return s.T.Live
	case rowFailed, rowCrashed:
		return s.T.Gone
	}
	return s.T.Plain
}

// row draws one batch.
func (s *scene) row(r *placed) {
	pair := s.tone(&r.row)
	style := draw.Fill(s.T.Paper.Mix(pair.Fill, 0.35)).Edged(pair.Edge, 1.4).Round(8)
	if r.state == rowQueued || r.state == rowCrashed {
		style = style.Dashed(4, 3)
	}
	s.At(draw.Boxes, func() { s.Rect(r.box, style) })
	thing := fmt.Sprintf("select %s/B%d", s.in.After.Name(r.key.Client), r.key.Id)
	say := s.in.Say("net.row-say", "what", s.named(&r.row), "belief", s.belief(&r.row))
	s.Hit(draw.Hit{Box: ui.Target(r.box), Line: thing, Say: say, Tip: say})
	q := &s.in.Select
	s.chosen(r.box, q.Kind == view.SelectBatch && q.Node == r.key.Client && q.ID == int64(r.key.Id))
	if s.up {
		s.phoneWords(r, pair)
		return
	}
	in := r.box.Pad(9, 3)
	if s.left(&r.row) > 0 {
		radius := min((r.box.H-9)/2, 30)
		s.ring(&r.row, draw.P(in.Right()-radius+3, r.box.Mid().Y), radius, pair)
		in.W -= 2*radius + 5
	}
	if r.box.H < 44 {
		s.tightWords(&r.row, in, pair)
		return
	}
	top, bottom := in.CutTop(in.H/2, 0)
	s.rowName(&r.row, top, pair)
	text := s.belief(&r.row)
	if r.state == rowFailed {
		text = s.in.Say("net.failed-short")
	}
	words := view.Fitting(text, bottom.W, s.T.Words(s.room.text).In(pair.Edge))
	view.Whole(s.Kit, bottom, words, text, s.briefBelief(&r.row))
}

// briefBelief is a row's state in a word, for a row that is too narrow for more.
func (s *scene) briefBelief(r *row) string {
	switch r.state {
	case rowSent:
		return s.in.Say("disk.coming")
	case rowWaits:
		return s.in.Say("legend.retry")
	case rowQueued:
		return s.in.Say("net.queue")
	}
	return ""
}

// tightWords writes one line: what it is, and where the client was told that it is.
func (s *scene) tightWords(r *row, b draw.Box, pair theme.Pair) {
	if r.state == rowDone && r.offset >= 0 {
		w := s.T.Data(max(s.room.text-2, theme.Tiny)).In(pair.Edge).At(draw.End)
		text := fmt.Sprintf("✓ %d", r.offset)
		s.At(draw.Labels, func() { s.TextIn(b, text, w) })
		b.W -= w.Width(text) + 8
	}
	s.rowName(r, s.crossOut(r, b), pair)
}

// crossOut marks a failed batch at the end of a line and returns the rest of the line.
func (s *scene) crossOut(r *row, b draw.Box) draw.Box {
	if r.state == rowFailed || r.state == rowCrashed {
		at := draw.P(b.Right()-5, b.Mid().Y)
		s.At(draw.Labels, func() { s.Icon(ui.Cross, at, 10, s.T.Gone.Edge) })
		b.W -= 13
	}
	return b
}

// inPartition prefixes a row's label with its partition if the screen shows more than one.
func (s *scene) inPartition(r *row, label string) string {
	if len(s.parts) < 2 {
		return label
	}
	s.in.Explain(view.SymbolPartition)
	return strings.TrimSpace(fmt.Sprintf("P%d: %s", r.part, label))
}

// rowName writes the sequence and what is in the batch.
func (s *scene) rowName(r *row, b draw.Box, pair theme.Pair) {
	px := min(s.room.text, b.H-5)
	bold := s.T.Words(max(px, theme.Tiny)).Bold().In(pair.Edge)
	seq, used := s.inPartition(r, s.seqName(r)), float32(0)
	if seq != "" {
		used = min(bold.Width(seq)+9, b.W)
		s.At(draw.Labels, func() { s.TextIn(draw.B(b.X, b.Y, used-8, b.H), seq, bold) })
	}
	s.At(draw.Labels, func() {
		s.chip(r.topic, r.recs, draw.B(b.X+used, b.Y, b.W-used, b.H), bold.Px, false)
	})
}

// phoneWords writes a row that is a column: its sequence, and under it what it holds.
func (s *scene) phoneWords(r *placed, pair theme.Pair) {
	top, bottom := r.box.Pad(4, 2).CutTop(15, 1)
	bold := s.T.Words(theme.Tiny).Bold().In(pair.Edge)
	if s.left(&r.row) > 0 {
		s.ring(&r.row, draw.P(top.Right()-6, top.Mid().Y), 5, pair)
		top.W -= 14
	}
	top = s.crossOut(&r.row, top)
	seq := s.inPartition(&r.row, "")
	if r.seq >= 0 {
		seq = s.fit(bold, top.W, s.inPartition(&r.row, s.seqName(&r.row)),
			s.inPartition(&r.row, fmt.Sprint(r.seq)), "")
	} else if r.state == rowDone {
		seq = s.fit(bold, top.W, fmt.Sprintf("✓ %d", r.offset), "✓")
	}
	s.At(draw.Labels, func() {
		s.TextIn(top, seq, bold)
		s.chip(r.topic, r.recs, bottom, theme.Tiny, false)
	})
}
