package topology

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/internal/readlog"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Read is a response to a consumer.
type Read = readlog.Read

// Reads lists the responses in which the consumers of a run receive records, in order.
func Reads(run readlog.Run) []Read {
	return slices.DeleteFunc(readlog.Scan(run), func(r Read) bool { return r.Records == 0 })
}

// groupPanel is a group with the cards of its consumers, in lines.
type groupPanel struct {
	group string // empty for the consumers that have none
	// Those that read have room for records. The idle ones follow them.
	reading, idle []api.NodeID
	box           draw.Box
}

// The sizes of a panel, in points.
const (
	panelMargin            = 4
	idleCard, tallIdleCard = 26, 38
	heldCellMost           = 72
)

// listPanels finds the consumers at the stop. One that has stopped without reading is left out.
func (f *flow) listPanels() {
	add := func(group string, id api.NodeID, owns, running bool) {
		reads := owns || slices.ContainsFunc(f.reads,
			func(r Read) bool { return r.Consumer == id && r.Step <= f.in.Cue.To })
		if !reads && !running && !f.in.Cue.Subject.HasClient(f.end.Name(id)) {
			return
		}
		i := slices.IndexFunc(f.panels, func(p *groupPanel) bool { return p.group == group })
		if i < 0 {
			i, f.panels = len(f.panels), append(f.panels, &groupPanel{group: group})
		}
		if p := f.panels[i]; reads || len(p.reading) < len(Partitions(f.end)) {
			p.reading = append(p.reading, id)
		} else {
			p.idle = append(p.idle, id)
		}
	}
	for i := range f.end.Members {
		m := &f.end.Members[i]
		add(m.Group, m.ID, len(m.Owned) > 0, m.Running)
	}
	for _, c := range cluster.ConsumerList(f.end) {
		add(c.Group, c.ID, false, !c.Gone)
	}
}

// groupInk is the colour of a group's name, links and pointers.
func (f *flow) groupInk(group string) draw.RGBA {
	inks := [...]draw.RGBA{f.T.Flight.Edge, f.T.Wait.Edge, f.T.State.Edge, f.T.Ink}
	i := slices.IndexFunc(f.panels, func(p *groupPanel) bool { return p.group == group })
	return inks[max(i, 0)%len(inks)]
}

// cardLine is cards that stand side by side.
type cardLine struct {
	ids    []api.NodeID
	height float32
}

func (f *flow) cardLines(p *groupPanel, cell float32) (lines []cardLine) {
	reading, idle, idleHeight := 1, 1, float32(idleCard)
	if f.tall {
		reading, idle, idleHeight = max(3-len(f.panels), 1), 3, tallIdleCard
	}
	for ids := range slices.Chunk(p.reading, reading) {
		lines = append(lines, cardLine{ids: ids, height: f.line() + min(cell, heldCellMost) + 5})
	}
	for ids := range slices.Chunk(p.idle, idle) {
		lines = append(lines, cardLine{ids: ids, height: idleHeight})
	}
	return lines
}

func (f *flow) panelHeight(p *groupPanel, cell float32) float32 {
	height := f.line()
	for _, line := range f.cardLines(p, cell) {
		height += line.height + panelMargin
	}
	return height
}

// panelsHeight is the height of all panels: stacked or, on a tall stage, side by side.
func (f *flow) panelsHeight(cell float32) (height float32) {
	for _, p := range f.panels {
		if f.tall {
			height = max(height, f.panelHeight(p, cell))
		} else {
			height += f.panelHeight(p, cell) + flowGap
		}
	}
	return height
}

// placePanels places the groups and their cards, which shrink if the area is too low.
func (f *flow) placePanels(area draw.Box) {
	if area.H < idleCard {
		f.panels = nil
		return
	}
	cell := f.cell.Y
	for cell > cellLeast && f.panelsHeight(cell) > area.H {
		cell--
	}
	total := f.panelsHeight(cell)
	scale := min(area.H/max(total, 1), 1)
	top := area.Y + (area.H-total*scale+flowGap)/2
	for i, p := range f.panels {
		p.box = draw.B(area.X, top, area.W, f.panelHeight(p, cell)*scale)
		top += p.box.H + flowGap*scale
		if f.tall {
			p.box = f.share(area, i, len(f.panels), area.W)
		}
		_, rest := p.box.Pad(panelMargin, 0).CutTop(f.line()*scale, 0)
		for _, line := range f.cardLines(p, cell) {
			var b draw.Box
			b, rest = rest.CutTop(line.height*scale, panelMargin*scale)
			pitch := (b.W + panelMargin) / float32(len(line.ids))
			for j, id := range line.ids {
				f.nodes[id] = draw.B(b.X+pitch*float32(j), b.Y, pitch-panelMargin, b.H)
			}
		}
	}
}

func (f *flow) drawPanel(p *groupPanel) {
	ids := slices.DeleteFunc(slices.Concat(p.reading, p.idle), func(id api.NodeID) bool {
		return f.World.MemberByID(id) == nil && cluster.Consumer(f.World, id) == nil
	})
	if len(ids) > 0 && p.group != "" {
		f.drawGroup(p)
	}
	for _, id := range ids {
		f.drawConsumer(id, slices.Contains(p.reading, id))
	}
}

// drawGroup draws a panel's ground, with the group's name above the first card.
func (f *flow) drawGroup(p *groupPanel) {
	title, ink := f.in.Say("cluster.group", "name", p.group), f.groupInk(p.group)
	f.Rect(p.box, draw.Fill(f.T.Panel).Edged(ink, 1.2).Round(10))
	first := f.nodes[slices.Concat(p.reading, p.idle)[0]]
	head, _ := p.box.CutTop(first.Y-p.box.Y, 0)
	f.target(head, "group:"+p.group, title)
	head = head.Pad(10, 1)
	words := f.T.Words(max(f.namePx, theme.Lead)).Bold().In(ink)
	_, head = head.CutLeft(f.label(head, words, title, p.group), 8)
	for i := range f.Groups {
		if g := &f.Groups[i]; g.Name == p.group && f.draws("client-details") {
			f.label(head, f.muted(theme.Body).At(draw.End), f.in.Say("cluster.lag-of", "n", g.Lag))
		}
	}
}

func (f *flow) drawConsumer(id api.NodeID, reading bool) {
	b, name, m := f.nodes[id], f.World.Name(id), f.World.MemberByID(id)
	card := f.client(b, id, m == nil || m.Running, f.in.Say("clients.consumer", "name", name))
	card.Title = nodeview.Text{Forms: []string{name}, Words: f.T.Words(f.namePx).Bold(),
		Shape: nodeview.Client}
	if m != nil {
		card.Status = f.memberStatus(m)
	}
	switch inner := b.Pad(6, 1); {
	case reading && b.H >= cellLeast:
		const margin, narrowest = 2, 52
		cellMost := min(f.cell.X, max((b.H-f.line()-2*margin)*1.3, narrowest))
		nodeview.Consumer{Card: card, Held: f.heldBy(id), Margin: margin, CellMost: cellMost,
			Scrolls: true, Reduced: f.in.Reduced}.Draw(f.Kit, b)
	case !reading && b.H >= tallIdleCard-4:
		title, status := inner.CutTop(b.H/2-1, 0)
		card.Status.Words = card.Status.Words.At(draw.Start)
		card.Draw(f.Kit, b, title, status)
	default:
		card.Draw(f.Kit, b, inner, inner)
	}
}

// memberStatus says why a member does not read, or else which of several partitions it reads.
func (f *flow) memberStatus(m *world.Member) nodeview.Text {
	state, tone := MemberState(f.World, m)
	words := f.T.Words(f.namePx).At(draw.End)
	if state == "member.no-partitions" && m.Epoch == 0 { // it has yet to join its group
		return nodeview.Text{Words: words}
	}
	if tone != view.ToneLive {
		words = words.In(f.in.Pair(tone).Edge)
		return nodeview.Text{Forms: []string{f.in.Say(state)}, Words: words}
	}
	if len(Partitions(f.end)) == 1 {
		return nodeview.Text{Words: words}
	}
	var numbers []string
	for _, p := range m.Owned {
		numbers = append(numbers, f.partNumber(m.TP(p.Partition)))
	}
	list := strings.Join(numbers, ", ")
	return nodeview.Text{Words: words.In(f.groupInk(m.Group)),
		Forms: []string{f.in.Say("cluster.reads", "n", len(numbers), "list", list),
			"P" + strings.Join(numbers, " P")}}
}

// heldBy lists the latest records that a consumer has received, as far as the logs still have them.
func (f *flow) heldBy(id api.NodeID) (held []nodeview.Held) {
	const heldMax = 24
	committedOnly := false
	if m := f.World.MemberByID(id); m != nil {
		committedOnly = m.Config.ReadCommitted
	} else if c := cluster.Consumer(f.World, id); c != nil {
		committedOnly = c.Committed
	}
	for _, read := range slices.Backward(f.reads) {
		if read.Consumer != id || read.Step > f.in.Step.N || len(held) >= heldMax {
			continue
		}
		progress := float32(1)
		if read.Step == f.in.Step.N {
			progress = f.progress(read.Event)
		}
		broker, l := longestLog(f.in.After, read.TP)
		if p := f.in.After.Clusters[0].Partition(read.TP.Topic, read.TP.Partition); p != nil {
			if leader := f.leaderLog(0, read.TP); leader != nil {
				broker, l = p.Leader, leader
			}
		}
		shared := f.rowOf(&replica{id: broker, tp: read.TP, log: l})
		row := f.rowOn(read.TP, broker)
		for offset := read.To - 1; l != nil && offset >= max(read.From, read.To-heldMax); offset-- {
			r := logrow.RecordAt(f.in, l, offset)
			if r == nil || r.Kind > view.KindTombstone || committedOnly && shared.Log.Aborted(r) {
				continue
			}
			h := nodeview.Held{Cell: shared.Cell(r), From: row.boxOf(offset),
				Progress: inTurn(progress, offset-read.From, read.To-read.From)}
			h.Cell.Marks &^= logview.Selected
			held = append(held, h)
		}
	}
	slices.Reverse(held)
	return held
}
