package stage

import (
	"cmp"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Painted is what only the painter has found out, and the picture around the stage needs.
type Painted struct {
	// Legend explains the marks whose words have found no room.
	Legend []Symbol
	// Outcome is the room of the latest outcome that an actor has taken.
	Outcome draw.Box
	// Handle is the track on which a span's end can be dragged. It may be empty.
	Handle draw.Box
}

// CutLegend is the symbol of a cut link that has no room for its names.
const CutLegend Symbol = -1

// painter draws one model.
type painter struct {
	ui.Kit
	*Layout
	Painted
	model    *Model
	hasChips bool
	diagrams func(Places)
	// parcels and losses are the messages that have been drawn so far.
	parcels, losses []draw.Box
	// hasNamedTiles is set once the picture has said what its tiles are.
	hasNamedTiles bool
}

// Paint draws a model that has the hosts and the logs of its layout.
func Paint(k ui.Kit, l *Layout, m *Model) Painted { return PaintWith(k, l, m, func(Places) {}) }

// PaintWith also draws diagrams, as parts of each log that is in files.
func PaintWith(k ui.Kit, l *Layout, m *Model, diagrams func(Places)) Painted {
	p := &painter{Kit: k, Layout: l, model: m, hasChips: m.hasChips(), diagrams: diagrams}
	m.Notice.Draw(k, l.Row(rowNotice))
	m.Header.drawParagraph(k, l.Row(m.Header.ID))
	for i := 0; l.window == nil && i < len(m.Partitions); i++ {
		p.paintShared(i, false)
	}
	// Where records flow, the picture is told in their order.
	for i := range m.Clients {
		if card := l.card(m.Clients[i].Name); l.window != nil && card != nil && l.sends(card) {
			p.paintClient(&m.Clients[i])
		}
	}
	for i := range m.Hosts {
		p.paintDividers(i, Zone)
		p.paintHost(i)
		p.paintBridge(i)
	}
	for _, row := range m.Footer {
		if b := l.Row(row.Name).Pad(filedGap, 0); !b.Empty() && row.Marks != nil {
			words := row.Marks[0].(Words)
			words.drawLine(k, b)
		}
	}
	for i := range m.Partitions { // a limit follows from the logs, and so is told after them
		p.paintShared(i, true)
	}
	p.paintTies()
	p.paintMessages()
	p.paintWires()
	p.paintCuts()
	for i := range m.Clients {
		if card := l.card(m.Clients[i].Name); l.window == nil || card != nil && !l.sends(card) {
			p.paintClient(&m.Clients[i])
		}
	}
	p.paintLinks()
	for i := range m.Hosts {
		p.paintDividers(i, Heading)
	}
	return p.Painted
}

// sends reports whether a card stands among the producers.
func (l *Layout) sends(card *planner.Card) bool {
	return slices.ContainsFunc(l.Producers,
		func(c planner.Card) bool { return c.Client == card.Client })
}

// rowPainter draws the marks of one row. In a row of the partition, it has no host and no log.
type rowPainter struct {
	*painter
	// words writes on the host's own ground, which is dark while it is offline.
	words     ui.Kit
	partition int
	axis      *Axis
	host      *Host
	place     *hostPlace
	log       *Log
	logPlace  *logPlace
	// row is the name of the one in box.
	row string
	box draw.Box
	// isInBody is set for one line or file of a log.
	isInBody bool
	// isFiled marks the cells of the log that a segment has drawn.
	isFiled []bool
}

// paintShared draws above all logs of a partition either its lines, or everything else.
func (p *painter) paintShared(partition int, areLines bool) {
	r := rowPainter{painter: p, words: p.Kit, partition: partition, axis: &p.Axes[partition]}
	for i := range p.model.Hosts {
		h := &p.model.Hosts[i]
		has := slices.ContainsFunc(h.Logs, func(l Log) bool { return l.Partition == partition })
		if has && len(p.Axes) > 1 { // they stand inside it
			r.words = h.kit(p.Kit)
			break
		}
	}
	places, id := p.shared[partition], "heading"
	if areLines {
		id = "lines"
	}
	r.inPartition(id, func() {
		for i := range p.model.Partitions[partition].Rows {
			row := &p.model.Partitions[partition].Rows[i]
			if row.Rank > 0 {
				r.paintHangingRow(row)
			} else if (row.Shape == Flags) == areLines {
				r.paintRow(row, find(places, row.Name, row.Index))
			}
		}
		if !areLines {
			r.paintRuler(find(places, rowRuler, 0))
		}
	})
}

// inPartition keeps the marks of several partitions apart, since those have the same IDs.
func (r *rowPainter) inPartition(id string, paint func()) {
	if len(r.Axes) == 1 || r.log != nil && (r.window != nil || r.log.Body != OneLine) {
		paint()
		return
	}
	name := r.model.Partitions[r.partition].Name
	r.Group(draw.Group{ID: id + " of " + name, Partition: name}, paint)
}

// paintRuler writes the heading of every column: the partition, the offsets and the table.
func (r *rowPainter) paintRuler(row draw.Box) {
	if row.H == 0 {
		return
	}
	r.axis.Ruler(r.words, row, theme.Body)
	side, _ := row.CutLeft(r.Name, 0)
	if len(r.Axes) > 1 {
		side.W = max(r.title-sideGap, 0)
	}
	forms := r.model.Partitions[r.partition].Ruler
	if len(r.axis.Cols) > 0 || len(forms) > 1 {
		logview.Whole(r.words, side, r.T.Words(theme.Body).In(r.words.T.Mute).At(draw.End),
			forms...)
	}
	var table Table
	r.model.eachMark(func(_ *Log, mark Mark) {
		if own, isTable := mark.(Table); isTable {
			table = own
		}
	})
	if r.table > 0 && table.Headings != nil {
		table.paintHeadings(r.Kit, r.tableBox(row))
	}
}

func (r *rowPainter) paintRow(row *Row, box draw.Box) {
	if r.log != nil && box.H == 0 && (r.window != nil || row.Shape != Flags) && !r.isInBody {
		r.paintUnlabelled(row)
	}
	if box.H == 0 && row.Shape != Labels && (row.Shape != Tables || r.table == 0) {
		return
	}
	r.row, r.box = row.Name, box
	if row.Title.Forms != nil {
		r.paintTitle(row.Title)
	}
	var lines []Line
	var pointers []Pointer
	var arcs []Arc
	for _, mark := range row.Marks {
		switch mark := mark.(type) {
		case Line:
			if mark.IsBare {
				r.paintBare(&mark)
			} else {
				lines = append(lines, mark)
			}
		case Pointer:
			pointers = append(pointers, mark)
		case Arc:
			arcs = append(arcs, mark)
		case interface{ paint(*rowPainter) }:
			mark.paint(r)
		}
	}
	r.paintLines(lines)
	r.paintPointers(pointers)
	r.paintArcs(arcs)
}

// paintTitle writes before the columns or, where there is no room, in a line above the marks.
func (r *rowPainter) paintTitle(title Text) {
	row, text := r.box, title.styled(r.words.T)
	var heading draw.Box
	r.box, heading = row.CutBottom(flagRow, 0)
	if heading.H == 0 {
		heading, _ = row.CutLeft(r.axis.X-row.X-narrowEdge, 0)
	} else {
		heading.W = max(r.end()-heading.X, text.Words.Width(text.Forms[0]))
	}
	logview.Whole(r.words, heading, text.Words.At(draw.End), text.Forms...)
}

// paintHost draws a host with all that it holds.
func (p *painter) paintHost(i int) {
	// Half the height of a name with its state, and the height from which four lines fit.
	const halfLabel, fourLines, memoryLine = 25, 76, 16
	const underOffsets = 20
	h, place := &p.model.Hosts[i], &p.hosts[i]
	label := h.Label
	if h.Memory.Forms != nil && p.window == nil && (p.Name == 0 || place.Box.H < fourLines) {
		label.Note.Forms = nil
	}
	if place.NameInLine && p.hasChips { // the chip takes their place
		label.Note.Forms, label.Shape = nil, nodeview.NoShape
	}
	if h.Number != "" && p.HasNumbersOnly() {
		label = nodeview.Label{Target: label.Target, Name: h.Number, Px: label.Px}
	}
	name := p.T.Words(max(p.T.Least, theme.Tiny)).Bold()
	if h.Number != "" && p.Name > 0 && name.Width(label.Name) > place.Name.W {
		label.Name = h.Number
	}
	y := place.Box.Mid().Y
	switch {
	case len(place.logs) == 0:
	case p.window != nil: // a label has up to three lines, and stays under the offsets
		log := place.logs[0].records
		y = max(log.Mid().Y-textRow/2, log.Y+underOffsets)
	case p.Name > 0:
		y = min(place.logs[0].records.Mid().Y, place.Name.Bottom()-p.nameLines-halfLabel)
	default:
		y = place.logs[0].records.Mid().Y
	}
	broker, buttons := p.withoutButtons(h.Buttons, *place.Broker)
	for j := range h.Logs {
		if row := p.vacatedRow(&h.Logs[j], &place.logs[j]); !row.Empty() {
			broker.Box.H = row.Y - broker.Box.Y
		}
	}
	h.DrawBroker(p.Kit, &broker, label, y, func(words ui.Kit, afterName draw.Box) {
		memory := afterName
		if !place.NameInLine && p.window == nil {
			memory.H = min(memory.H, memoryLine)
		}
		if p.Name > 0 || !p.hasChips {
			_, memory = memory.CutLeft(h.Memory.write(words, memory), 0)
		}
		if place.NameInLine && h.Details != nil {
			for _, text := range h.Details {
				_, memory = memory.CutLeft(sideGap/2, 0)
				_, memory = memory.CutLeft(text.write(words, memory), sideGap/2)
			}
		}
		for j := range h.Logs {
			log := &h.Logs[j]
			r := rowPainter{painter: p, words: words, partition: log.Partition,
				axis: &p.Axes[log.Partition], host: h, place: place, log: log,
				logPlace: &place.logs[j]}
			if log.InFiles && p.window == nil {
				r.isFiled = make([]bool, len(log.Cells))
			}
			r.inPartition("log", r.paintLog)
		}
		p.paintButtons(h.Buttons, buttons)
		p.paintChip(&h.Chip, place, afterName)
		p.paintOutcome(words, &h.Actor, place.Outcome)
		paintInterim(words, h.Interim, place.Outcome)
	})
}

func (p *painter) paintOutcome(k ui.Kit, a *Actor, room draw.Box) {
	if a.Outcome.Owner != "" && !room.Empty() {
		verdict.Draw(k, a.Outcome, room)
		p.Painted.Outcome = room
	}
}

// records is the row of the log's cells, from its first column up to the table.
func (r *rowPainter) records() draw.Box { return r.spanning(r.logPlace.records) }

func (r *rowPainter) spanning(row draw.Box) draw.Box {
	return draw.B(r.axis.X, row.Y, row.Right()-sizeIf(!r.isInBody, r.table)-r.axis.X, row.H)
}

// tableBox is the part of a row that the column of the tables takes.
func (p *painter) tableBox(row draw.Box) draw.Box {
	left := p.hosts[0].logs[0].records.Right() - p.table + sideGap
	return draw.B(left, row.Y, p.table-sideGap, row.H)
}

// widened adds to the row the column after the log, while that is empty.
func (r *rowPainter) widened() draw.Box {
	row := r.box
	if r.window == nil && r.host.Outcome.Text == "" && !r.hasChips && r.table == 0 {
		row.W += r.Columns.Outcome
	}
	return row
}

// x is where a place stands. One beyond the columns stands at their end.
func (r *rowPainter) x(at Place) float32 { return min(max(r.axis.XOf(at), r.axis.X), r.end()) }

// end is the right edge of the window, or else of the last column.
func (r *rowPainter) end() float32 { return cmp.Or(r.axis.Limit, r.axis.Left(r.axis.End())) }

// column is the part of a row that an offset has.
func (r *rowPainter) column(offset int64, row draw.Box) draw.Box {
	return draw.B(r.axis.Left(offset), row.Y, r.axis.Width(offset), row.H)
}

// logOn returns the place of a partition's log on a host, or nil.
func (p *painter) logOn(host string, partition int) *logPlace {
	return p.logIn(p.model, host, partition)
}

func (l *Layout) logIn(m *Model, host string, partition int) *logPlace {
	i := m.host(host)
	for j := 0; i >= 0 && j < len(l.hosts[i].logs); j++ {
		if log := &l.hosts[i].logs[j]; log.partition == partition && log.records.H > 0 {
			return log
		}
	}
	return nil
}

// chipBox is the place of a host's chip, after its logs.
func (p *painter) chipBox(place *hostPlace) draw.Box {
	box := place.Aside
	box.H = logview.MarkerHeight
	return box.Shift(0, sizeIf(p.Name > 0, 3))
}

// paintChip draws a host's chip after its logs, or after its name.
func (p *painter) paintChip(c *Chip, place *hostPlace, afterName draw.Box) {
	box, badge := p.chipBox(place), c.marker(p.T)
	if place.NameInLine {
		box.X, box.W = afterName.X, afterName.W
	}
	for _, badge.Label = range c.Labels {
		if width := badge.Width(p.T); width <= box.W {
			badge.Badge(p.Kit, draw.P(box.X+sizeIf(p.Name == 0, box.W-width)+width/2, box.Mid().Y))
			return
		}
	}
}

// PartName is the name by which prose points at a part.
func PartName(part string) string { return subject.PartPrefix + part }
