package stage

import (
	"cmp"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
)

// The widths of the picture, in points.
const (
	logLeast   = 260 // what a short log keeps for the words around it
	logPointed = 400 // the same, with pointers under it
	logLegible = 440 // the most that a log takes from the clients and the names
	// filedWidthLeast is what short segments keep for their labels.
	filedWidthLeast = 560
	sideGap         = 10
	narrowEdge      = 6 // between a narrow broker's edge and its columns

	chipWidth                  = 176
	tableWidth, headingWidth   = 200, 190
	cleanerWidth, cleanerLeast = logview.CleanerWidth, logview.CleanerLeast
)

// Scene is what a layout is planned from.
type Scene struct {
	planner.Stage
	// Cast has what the clients need at any stop.
	Cast planner.Cast
	// Apart has a model for each stop, all with the same hosts. Merged has the same stops with
	// fewer hosts, and is used where room is short. It may be nil.
	Apart, Merged []*Model
	// IsCompact spends little height on air.
	IsCompact bool
	// IsCentred is set if the picture will have free room on both sides.
	IsCentred bool
	// HasNamesAbove gives the logs the whole width of their hosts.
	HasNamesAbove bool
	// Window is set if the logs scroll. Such a scene has no Merged models.
	Window *Window
}

// Layout is where everything stands throughout a scene.
type Layout struct {
	*planner.Layout
	// IsMerged says which of the scene's models it is for.
	IsMerged bool
	// Axes has one for each partition.
	Axes []Axis

	hosts  []hostPlace
	shared [][]rowPlace // the rows of each partition, and last its ruler
	// poles has, for each partition, the offsets at which a cleaner is stopped.
	poles [][]int64
	// table is the width of one after the logs. Where it is 0, a table has a row.
	table float32
	// title is the width of a partition's name, if there are several.
	title float32
	// nameLines is the height of the most words under a broker's state.
	nameLines            float32
	isCompact, isCentred bool
	// px is the size of the labels of files.
	px float32

	// window is that of the scene, and cell and gap are the sizes of its records.
	window *Window
	cell   draw.Pt
	gap    float32
	// rowsBox spans the logs of a host. abreast of them share it, each in one of its columns.
	rowsBox draw.Box
	abreast int
	columns []int
}

// hostPlace is the place of a host and of its logs.
type hostPlace struct {
	*planner.Broker
	logs []logPlace
}

// logPlace has the rows of a log, from the top.
type logPlace struct {
	rows    []rowPlace
	records draw.Box
	// host and partition are its indexes.
	host, partition int
	// hasShared is set if the partition's own rows stand above it.
	hasShared        bool
	isMinor, inFiles bool

	// The rest is for a log that has a body.
	body    draw.Box
	lines   []linePlace
	shelves shelves
}

// rowPlace is empty if its row has found no room.
type rowPlace struct {
	Row
	box draw.Box
}

// planning is a layout in the making.
type planning struct {
	*Scene
	offsets []Stops // by partition
	legible float32 // the width of a log in which all named records can be read
	title   float32
	// headings is the most that a table has, and 0 without any.
	headings              int
	hasPointers, hasSweep bool
	hasBodies             bool
	// inset is the room of the diagrams that would stand beside the logs.
	inset Room
	// fillsWidth is set if a log or a diagram can use any width.
	fillsWidth bool
	flows      map[flowKey]*flowed
	// abreast and gap are those of a window's layout.
	abreast int
	gap     float32
}

// Plan gives replicas that are alike one host, before records get low or a named row is dropped.
func Plan(s Scene) *Layout {
	if s.Window != nil {
		return planWindow(s)
	} else if s.Merged == nil {
		s.Merged = s.Apart
	}
	s.Area, s.Cast.Dense = s.Area.Pad(0, 2), s.IsCompact
	s.Demands.Large = slices.DeleteFunc(slices.Clone(s.Demands.Large),
		func(name string) bool { return name == rowRecords }) // they grow along the axis
	p := &planning{Scene: &s, hasBodies: s.Apart[0].hasBodies(), flows: map[flowKey]*flowed{}}
	p.survey()
	apart, merged := newSeating(s.Apart, 0), newSeating(s.Merged, 0)
	choices := []choice{{seating: apart, lines: linesMost}, {seating: merged, lines: linesMost},
		{seating: merged, lines: linesMost, isCramped: true}}
	if p.hasBodies { // fewer lines go before squeezed ones
		choices = slices.Insert(choices, 2, choice{seating: merged, lines: 3},
			choice{seating: merged, lines: 2}, choice{seating: merged, lines: 1})
		choices[len(choices)-1].lines = 1
	}
	width := p.logWidth(apart)
	brokers := make([]planner.Brokers, len(choices))
	for i, ch := range choices {
		brokers[i] = p.brokers(ch, width)
	}
	l := &Layout{Layout: planner.Plan(s.Stage, s.Cast, brokers...), title: p.title,
		isCompact: s.IsCompact, isCentred: s.IsCentred, abreast: 1, px: p.px()}
	isNarrow := l.Name == 0 || s.Area.W < phoneWidth // squeezed, it has side names
	if isNarrow && s.Grows && len(merged.hosts) < len(apart.hosts) {
		// Or it would outgrow a phone.
		l.Layout, choices = planner.Plan(s.Stage, s.Cast, brokers[1:]...), choices[1:]
	}
	chosen := choices[l.Choice]
	l.IsMerged = chosen.seating == merged
	_, l.nameLines = p.measureNames(chosen.seating)
	l.table = p.besideLogs(l.Columns)
	l.place(chosen.seating)
	p.addAxes(l)
	if p.hasBodies {
		p.placeBodies(l, chosen)
	}
	return l
}

// choice is one way to fit the logs: on which hosts, and in how many lines each.
type choice struct {
	*seating
	lines     int
	isCramped bool
}

// survey reads what the stops ask of the width.
func (p *planning) survey() {
	partitions := p.Apart[0].Partitions
	p.offsets = make([]Stops, len(partitions))
	for _, m := range p.Apart {
		for i := range m.Partitions {
			p.offsets[i].List = append(p.offsets[i].List, &m.Partitions[i].Offsets)
		}
		m.eachMark(func(log *Log, mark Mark) {
			switch mark := mark.(type) {
			case Table:
				p.headings = max(p.headings, len(mark.Headings))
			case Pointer:
				p.hasPointers = p.hasPointers || log.Leads
			case Cleaner:
				p.hasSweep = p.hasSweep || !mark.HasLimit
			}
		})
	}
	for i := range p.offsets {
		p.offsets[i].Theme = p.Theme
		legible, _ := p.offsets[i].Widths()
		p.legible = max(p.legible, legible)
		if len(partitions) > 1 && !p.hasBodies {
			name := p.Theme.Data(theme.Body).Width(partitions[i].Name) + sideGap
			p.title = max(p.title, name)
		}
	}
	for _, m := range p.Apart {
		for _, h := range m.Hosts {
			for j := range h.Logs {
				log := &h.Logs[j]
				p.fillsWidth = p.fillsWidth || log.Body >= OnShelf
				for _, row := range log.Rows {
					p.fillsWidth = p.fillsWidth || row.Shape == Inset
					if row.Room.Width > 0 {
						p.inset = p.inset.join(row.Room)
					}
				}
				if state := log.State.styled(p.Theme); state.Forms != nil {
					p.title = max(p.title,
						state.Words.Width(state.Forms[len(state.Forms)-1])+sideGap)
				}
			}
		}
	}
	p.title = min(p.title, p.Area.W/3)
}

// addAxes leaves room before a log for a cleaner that is stopped at its start.
func (p *planning) addAxes(l *Layout) {
	l.poles = make([][]int64, len(p.offsets))
	var indent float32
	for _, m := range p.Apart {
		m.eachMark(func(log *Log, mark Mark) {
			c, _ := mark.(Cleaner)
			if !c.IsStopped {
				return
			}
			if !m.hasChips() || m.Partitions[log.Partition].Offsets.IsCloseUp {
				l.poles[log.Partition] = append(l.poles[log.Partition], c.Limit)
			}
			if l.Name == 0 && c.Limit <= m.Partitions[log.Partition].Offsets.From {
				indent = cleanerLeast
			}
		})
	}
	indent = max(indent, l.title)
	if p.hasBodies {
		l.Axes = make([]Axis, len(p.offsets))
		return
	}
	for _, stops := range p.offsets {
		l.Axes = append(l.Axes,
			stops.Axis(l.Brokers[0].Rows[0].X+indent, max(l.Rows-l.table-indent, 1)))
	}
}

func (p *planning) legibleWidth() float32 {
	return min(max(p.legible+p.title, logLeast), logLegible)
}

// brokers describes a seating to the planner.
func (p *planning) brokers(ch choice, width planner.Width) planner.Brokers {
	// A name with its state and a remark, with its state and some air, and with its state alone.
	const usualHeight, compactHeight, leastHeight, leastWidth = 59, 47, 43, 84
	s := ch.seating
	nameWidth, lines := p.measureNames(s)
	b := planner.Brokers{Width: width, Name: draw.P(nameWidth, usualHeight),
		NameLeast: draw.P(leastWidth, leastHeight), NameRow: sizeIf(p.IsCompact, flagRow+1),
		Rows: func(c planner.Columns) planner.Rows { return p.rows(ch, c) }}
	if s.anyHost(func(h *Host) bool { return h.Memory.Forms != nil }) {
		b.NameLeast.Y = usualHeight
	} else if p.IsCompact && lines == 0 {
		b.Name.Y = compactHeight
	}
	// Above the logs, each name would add a row that is mostly empty to that of a resting cleaner.
	savesRows := p.IsCompact && p.hasSweep && leastWidth+p.legible+2*narrowEdge <= p.Area.W
	if slices.ContainsFunc(s.stops, (*Model).hasChips) {
		b.Note = draw.P(chipWidth, flagRow)
	} else if savesRows {
		b.Names = planner.NamesBeside
	}
	if p.hasBodies && len(p.offsets) > 1 { // their names are only titles
		b.Name.Y, b.NameLeast.Y = flagRow, flagRow
	}
	if p.HasNamesAbove {
		b.Names, b.Head = planner.NamesAbove, p.measureHeads(s)
	}
	for i := range s.hosts {
		b.Owners = append(b.Owners, s.stops[0].Hosts[i].Owners)
	}
	return b
}

// measureNames returns the width of the widest label, and the height of the most words under a
// state.
func (p *planning) measureNames(s *seating) (width, linesHeight float32) {
	const noteLine = 16
	for _, m := range s.stops {
		for i := range m.Hosts {
			label, lines := m.Hosts[i].Label, float32(0)
			for _, text := range []nodeview.Text{label.Note, m.Hosts[i].Memory.styled(p.Theme)} {
				label.Note = text
				lines += sizeIf(text.Forms != nil, noteLine)
				width = max(width, label.Width(p.Theme))
			}
			linesHeight = max(linesHeight, lines)
		}
	}
	return width, linesHeight
}

// measureHeads returns the width of the widest label in one line, with all that follows it.
func (p *planning) measureHeads(s *seating) (most float32) {
	for _, m := range s.stops {
		for i := range m.Hosts {
			h := &m.Hosts[i]
			width := h.Label.WidthInLine(p.Theme)
			for _, text := range append([]Text{h.Memory}, h.Details...) {
				width += text.styled(p.Theme).Words.Width(cmp.Or(text.Forms...)) + sideGap
			}
			most = max(most, width)
		}
	}
	return most
}

// logWidth is that of a log with its table. A figure grows, and so never narrows its logs.
func (p *planning) logWidth(s *seating) planner.Width {
	const leastShare, besideLog = 0.75, 140
	legible := p.legibleWidth()
	width := planner.Width{Least: legible, Usual: legible}
	if p.hasPointers { // their words go on in the column of the outcomes
		var outcome float32
		for _, o := range p.Cast.Outcomes {
			if s.anyHost(func(h *Host) bool { return slices.Contains(h.Owners, o.Owner) }) {
				outcome = max(outcome, verdict.Size(p.Theme, o, logPointed-logLeast).X)
			}
		}
		width.Usual = max(legible, logPointed-outcome)
	}
	width.Most = width.Usual
	for _, stops := range p.offsets {
		if stops.isFiled() {
			width.Most = max(width.Most, filedWidthLeast, stops.flow(p.Area.W, linesMost).width)
			continue
		}
		axis := stops.Axis(p.title, p.Area.W)
		width.Most = max(width.Most, axis.Left(axis.End()))
	}
	if p.fillsWidth {
		width.Most = p.Area.W
	}
	if !p.Grows {
		width.Least = max(float32(leastShare*legible), logLeast)
	}
	table := p.tableBeside(planner.Columns{Name: 1, Rows: p.Area.W - besideLog})
	if table > 0 {
		width.Usual, width.Most = legible+table, width.Most+table
	}
	return width
}

// tableBeside is the width of the table after a log. It is 0 if the log would not be legible, and
// with several logs.
func (p *planning) tableBeside(c planner.Columns) float32 {
	width := tableWidth + float32(headingWidth*float32(p.headings-1))
	hasRoom := c.Name > 0 && p.legibleWidth()+width <= c.Rows
	return sizeIf(p.headings > 0 && hasRoom && len(p.offsets) == 1 && !p.hasBodies, width)
}

// place takes the boxes of all rows from the planner, in the order in which rows has listed them.
func (l *Layout) place(s *seating) {
	first := s.stops[0]
	l.shared = make([][]rowPlace, len(s.shared))
	for i := range first.Partitions {
		l.columns = append(l.columns, first.Partitions[i].Column)
	}
	for i, lines := range s.hosts {
		boxes := l.Brokers[i].Rows
		host := hostPlace{Broker: &l.Brokers[i], logs: make([]logPlace, len(first.Hosts[i].Logs))}
		for _, line := range lines {
			l.rowsBox = boxes[0]
			for _, j := range line.logs {
				own := &first.Hosts[i].Logs[j]
				log := logPlace{host: i, partition: own.Partition, inFiles: own.InFiles,
					hasShared: slices.Contains(line.heads, j),
					isMinor:   first.Partitions[own.Partition].IsMinor}
				log.rows = l.inColumn(line.rows, boxes[len(line.shared):], own.Partition)
				log.records = find(log.rows, rowRecords, 0)
				if log.isMinor {
					log.records = find(log.rows, rowMinor, 0)
					log.records = log.records.Pad(0, log.records.H/10)
				}
				if log.hasShared {
					l.shared[own.Partition] = l.inColumn(line.shared, boxes, own.Partition)
				}
				host.logs[j] = log
			}
			boxes = boxes[len(line.shared)+len(line.rows):]
		}
		l.hosts = append(l.hosts, host)
	}
	for i := 0; !s.hasSharedInside && i < len(s.shared[0]); i++ {
		row := s.shared[0][i]
		l.shared[0] = append(l.shared[0], rowPlace{Row: row, box: l.Row(row.Name)})
	}
}

// inColumn gives some rows a partition's part of their boxes.
func (l *Layout) inColumn(rows []Row, boxes []draw.Box, partition int) (places []rowPlace) {
	for i, row := range rows {
		places = append(places,
			rowPlace{Row: row, box: columnOf(boxes[i], l.columns[partition], l.abreast)})
	}
	return places
}

// find returns the box of a row, which is empty if the layout has none.
func find(rows []rowPlace, name string, index int) draw.Box {
	for i := range rows {
		if rows[i].Name == name && rows[i].Index == index {
			return rows[i].box
		}
	}
	return draw.Box{}
}

// Middle is the x of an offset's column in a partition.
func (l *Layout) Middle(partition int, offset int64) float32 {
	return l.Axes[partition].Left(offset) + l.Axes[partition].Width(offset)/2
}

func sizeIf(shown bool, size float32) float32 {
	if shown {
		return size
	}
	return 0
}

func byRank(a, b Row) int { return cmp.Or(cmp.Compare(a.Rank, b.Rank), a.Index-b.Index) }
