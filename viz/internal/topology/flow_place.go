package topology

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
)

// sender is the place of a producer. All but its box and its title may be empty.
type sender struct {
	name                                        string
	box, title, status, remark, outbox, outcome draw.Box
	remarkLines                                 []string
}

// panel is the place of a consumer group. Without a title, its only card stands for it.
type panel struct {
	group               string
	cards               []readerCard
	box, title, outcome draw.Box
}

// readerCard is the place of a consumer. All but its box and its title may be empty.
type readerCard struct {
	name                              string
	owners                            []string
	box, title, status, held, outcome draw.Box
}

// stack hands out the rows of a column, from the top.
type stack struct{ draw.Box }

func (s *stack) take(height float32) draw.Box {
	row := draw.B(s.X, s.Y, s.W, height)
	s.Y += height
	return row
}

// place gives every actor its box, once the parts have their heights.
func (d *draft) place() {
	d.cell.Y = d.heights.Size(rowRecords)
	if held := d.readerHeights.Size(rowHeld); held > 0 {
		d.cell.Y = min(d.cell.Y, held)
	}
	top := d.hostColumn.Y + d.heights.Size(rowSenders)
	bottom := d.placeHosts(top)
	if d.readersAt == readersRight { // the middles of the two columns are level
		excess := (d.placePanels(top) - bottom) / 2
		d.placeHosts(top + max(excess, 0))
		d.placePanels(top + max(-excess, 0))
	} else if len(d.cast.groups) > 0 {
		d.placePanels(bottom + d.heights.Size(rowLinks))
		d.senderColumn.H = bottom - d.senderColumn.Y
	}
	switch {
	case d.sendersAt == sendersLeft:
		d.placeSendersLeft()
	case d.heights.Size(rowSenders) > 0:
		d.placeSendersAbove()
	}
}

// placeHosts stacks the brokers and the lines under them, and returns where they end.
func (d *draft) placeHosts(top float32) float32 {
	for i := range d.hosts {
		d.placeHost(&d.hosts[i], top)
		top = d.hosts[i].box.Bottom() + d.heights.Size(rowGap)
	}
	rest := stack{d.hostColumn.Pad(flowGap, 0)}
	rest.Y = d.hostsBox().Bottom()
	d.brokerLine = rest.take(d.heights.Size(rowBrokers))
	d.damageLine = rest.take(d.heights.Size(rowDamage))
	return rest.Y
}

// hostsBox is the box around all brokers.
func (l *flowLayout) hostsBox() draw.Box { return l.hosts[0].box.Join(l.hosts[len(l.hosts)-1].box) }

func (d *draft) placeHost(h *host, top float32) {
	size, gap := d.heights.Size, d.heights.Size(rowGap)
	inner := d.hostColumn.Pad(flowGap, 0)
	rows := stack{draw.B(inner.X+d.brokerWidth, top+gap, inner.W-d.brokerWidth, 0)}
	if size(rowQuiet) == 0 {
		h.rows = slices.DeleteFunc(h.rows, func(r logRow) bool { return r.quiet })
	}
	if h.broker == 0 {
		d.placeTitle(h, &rows)
	}
	for i := range h.rows {
		row := &h.rows[i]
		if row.quiet {
			row.box = rows.take(size(rowQuiet)).Pad(0, gap/2)
			continue
		}
		if row.first {
			row.above = rows.take(size(rowAbove))
		}
		row.box = rows.take(d.cell.Y + float32(2*logMargin*gap))
		if row.read {
			row.pointers = rows.take(size(rowPointers) * float32(len(d.cast.groups)))
		}
		rows.take(gap)
	}
	h.others = rows.take(size(rowOthers)).Shift(0, -gap/2)
	if h.broker != 0 {
		h.title = draw.B(inner.X, h.rows[0].box.Y, d.brokerWidth-cellGap, h.rows[0].box.H)
		rows.X, rows.W = inner.X, inner.W
		if d.owns(h.owners) {
			h.outcome = rows.take(size(rowHostOutcome)).Shift(0, -gap/2)
		}
	}
	h.box = draw.B(d.hostColumn.X, top, d.hostColumn.W, rows.Y-top)
	if d.hostOutcomeWidth > 0 && h.rows[0].box.H >= logview.RecordHeightLeast+flowGap {
		h.outcome, _ = h.rows[0].box.CutRight(outcomeWidth, 0)
	}
}

// placeTitle gives the box of all logs its first line, which also holds its outcome.
func (d *draft) placeTitle(h *host, rows *stack) {
	line := rows.take(max(d.heights.Size(rowTitle), d.heights.Size(rowHostOutcome)))
	h.title = draw.B(line.X, line.Y, d.titleWidth(), min(line.H, nodeview.NameHeight))
	if d.heights.Size(rowHostOutcome) > 0 {
		_, h.outcome = line.CutLeft(h.title.W, 0)
	}
}

// placePanels places the groups from a height on, and returns where they end.
func (d *draft) placePanels(top float32) (bottom float32) {
	d.panels = nil
	area := draw.B(d.readerColumn.X, top, d.readerColumn.W, 0)
	for i := range d.cast.groups {
		b := area
		if d.readersAt == readersAbreast {
			b = equalColumn(area, i, len(d.cast.groups), flowGap)
		} else if i > 0 {
			b.Y = bottom + d.readerHeights.Size(rowCardGap)
		}
		d.panels = append(d.panels, d.placePanel(&d.cast.groups[i], b))
		bottom = max(bottom, d.panels[i].box.Bottom())
	}
	return bottom
}

func (d *draft) placePanel(g *castGroup, b draw.Box) panel {
	size, gap := d.readerHeights.Size, d.readerHeights.Size(rowCardGap)
	p, rows := panel{group: g.name}, stack{b}
	if g.framed() {
		rows.Box = b.Pad(panelMargin, 0)
		p.title = rows.take(size(rowGroupTitle))
	}
	reading, idle := d.cardLines(g)
	if size(rowIdle) == 0 {
		idle = nil
	}
	for n, line := range slices.Concat(reading, idle) {
		for i, name := range line {
			card := readerCard{name: name, owners: g.owners(name),
				box: equalColumn(rows.Box, i, len(line), panelMargin)}
			if n < len(reading) {
				d.divideCard(&card, d.keepsOutcome(g, line))
			} else {
				card.box.H = size(rowIdle)
				lines := textRows(card.box.Pad(panelMargin, 1), 2)
				card.title, card.status = lines[0], lines[1]
			}
			p.cards = append(p.cards, card)
		}
		p.box = p.cards[len(p.cards)-1].box
		rows.take(p.box.H + gap)
	}
	if g.framed() {
		if d.owns([]string{g.name}) {
			p.outcome = rows.take(size(rowGroupOutcome)).Shift(0, -gap/2)
		}
		p.box = draw.B(b.X, b.Y, b.W, rows.Y-b.Y)
	}
	return p
}

// divideCard gives a consumer's card its rows, and so its height.
func (d *draft) divideCard(card *readerCard, withOutcome bool) {
	size, gap := d.readerHeights.Size, d.readerHeights.Size(rowCardGap)
	rows := stack{card.box.Pad(flowGap, 0)}
	card.title = rows.take(size(rowCardName))
	card.status = rows.take(size(rowCardStatus)).Shift(0, -gap/2)
	card.held = rows.take(min(size(rowHeld), d.cell.Y))
	switch {
	case !withOutcome:
	case !d.outcomeBesideHeld():
		card.outcome = rows.take(size(rowCardOutcome)).Pad(-flowGap/2, 0).Shift(0, gap/2)
	case card.held.H > 0:
		card.outcome, card.held = card.held.CutRight(d.spareInCard(), 0)
		card.outcome = card.outcome.Pad(0, -gapLeast)
	}
	card.box.H = rows.Y + gap - card.box.Y
}

// placeSendersLeft stacks the controller and the producers, level with the logs.
func (d *draft) placeSendersLeft() {
	const head = nodeview.NameHeight + textLine + flowGap
	area, count := d.senderColumn, float32(len(d.cast.producers))
	outcome := d.outcomePart(rowHostOutcome, area.W-flowGap, d.cast.producers).Size
	height := head + outcome
	if d.cast.hasOutbox {
		height += d.cell.Y + flowGap
	}
	if d.cast.hasRemark() {
		height += remarkHeight + flowGap
	}
	if d.hasController(area.H >= (count+1)*(head+flowGap)) {
		d.controller, area = area.CutTop(min(head, area.H/2), flowGap)
	}
	pitch := min(height+flowGap, (area.H+flowGap)/max(count, 1))
	total := float32(pitch*count) - flowGap
	area.Y = max(min(d.logsBox().Mid().Y-total/2, area.Bottom()-total), area.Y)
	for _, name := range d.cast.producers {
		s := sender{name: name, box: draw.B(area.X, area.Y, area.W, pitch-flowGap)}
		text, rest := s.box.Pad(flowGap, 0).CutTop(head, 0)
		lines := textRows(text.Pad(0, gapLeast), 2)
		s.title, s.status = lines[0], lines[1]
		if d.cast.remarkOn(name) != nil {
			var remark draw.Box
			remark, rest = rest.CutTop(remarkHeight, flowGap)
			d.placeRemark(&s, remark)
		}
		if rest.H >= outcome {
			s.outcome, rest = rest.Pad(-flowGap/2, 0).CutBottom(outcome, 0)
		}
		if d.cast.hasOutbox && rest.H > d.cell.Y {
			s.outbox = draw.B(rest.Mid().X-d.cell.X/2, rest.Y, d.cell.X, d.cell.Y)
		}
		d.senders = append(d.senders, s)
		area.Y += pitch
	}
}

// logsBox is the box around all logs.
func (l *flowLayout) logsBox() (all draw.Box) {
	for _, h := range l.hosts {
		for _, row := range h.rows {
			all = all.Join(row.box)
		}
	}
	return all
}

// placeSendersAbove puts the producers and the controller in a row.
func (d *draft) placeSendersAbove() {
	const controllerWidth, producerWidth, textLeast = 108, 190, 70
	area, count := d.senderColumn, len(d.cast.producers)
	area.H = d.heights.Size(rowSenders) - d.heights.Size(rowGap) - gapLeast
	if d.hasController(count <= 1) {
		d.controller, area = area.CutRight(controllerWidth, flowGap)
	}
	if !d.cast.hasRemark() {
		area.W = min(area.W, float32(count*producerWidth))
	}
	for i, name := range d.cast.producers {
		s := sender{name: name, box: equalColumn(area, i, count, flowGap)}
		text := s.box.Pad(flowGap, 1)
		if d.cast.hasOutbox && text.W >= textLeast+d.cell.X {
			s.outbox, text = text.CutRight(d.cell.X, cellGap)
			s.outbox = s.outbox.Pad(0, max(s.outbox.H-d.cell.Y, 0)/2)
		}
		if d.cast.remarkOn(name) != nil {
			d.placeRemark(&s, equalColumn(text, 1, 2, flowGap))
			text = equalColumn(text, 0, 2, flowGap)
		}
		lines := textRows(text, 2)
		s.title, s.status = lines[0], lines[1]
		d.senders = append(d.senders, s)
	}
}

// hasController reports whether the controller is drawn. Unless a stop names it, that takes room.
func (d *draft) hasController(room bool) bool {
	return d.cast.names(partController) || d.cast.shows(partController) && room
}
