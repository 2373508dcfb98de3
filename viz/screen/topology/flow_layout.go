package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a flow, in points.
const (
	flowGap  = 8
	textLine = 18
	gapLeast = 3

	cellNarrowest, cellWidest = 38, 110
	cellWithSequence          = 49
	cellWithTag               = 41
	cellWithBadge             = 43
	cellGap                   = 4
	poleGap                   = 12 // between records, for the pole of a flag
	heldTile                  = 16 // a record outside the subject, in a consumer
)

// The rows of a flow. A warning names those that found no room.
const (
	rowAbove    = "offsets"
	rowRecords  = "records"
	rowQuiet    = "other records"
	rowOthers   = "partition-list"
	rowPointers = "positions"
	rowBrokers  = "brokers"
	rowDamage   = "damage"
)

// The priorities of the rows, among those of the planner. The lowest is dropped first.
const (
	keepQuiet    = iota - 1
	keepOffsets  = iota
	keepPointers = planner.KeepProducers + iota
	keepDamage
	keepOthers
	keepBrokers = planner.KeepConsumers + iota
)

// flowLayout is where everything stands throughout a scene.
type flowLayout struct {
	*planner.Layout
	partitions []api.TP
	cell       draw.Pt // the size of every named record
	recordGap  float32 // between two records of a log
	nameWidth  float32 // at the start of a log
	labelsSlow bool    // a slow follower says so under its name
	// withRequests is set if a machine draws the part "requests".
	withRequests bool
	withLedgers  bool // likewise
	// sideBySide gives each partition of a machine a column, so that its brokers keep their height.
	sideBySide bool

	hosts  []host
	panels []panel
}

// layOutFlow plans a scene. If it has no room for all that it names, fewer partitions get a row.
func layOutFlow(in *view.Input, area draw.Box, live bool) *flowLayout {
	const edge, rowsUsual = 2, 4
	c := castOf(in, live)
	c.width = area.W
	if live {
		c.columns = liveColumns
		if c.names(partSegments) {
			c.columns = filedColumns
		}
	}
	stage := planner.Stage{Area: area.Pad(0, edge), Theme: in.Theme, Grows: in.Bare}
	stage.Demands.Feet = in.Demands().Feet
	stage.Demands.Named = in.Demands().Named // large records are as high as they are wide
	clients, rows := c.clients(area.W), len(c.partitions)
	if c.drawsLedgers() {
		return c.planLedgers(stage, clients)
	}
	if live {
		c.makeLive(&clients)
	}
	l := c.plan(stage, clients, rows)
	lacking := l.Lacking
	for rows > rowsUsual && len(l.Dropped) > 0 || rows > 1 && l.cell.Y < textLine {
		rows--
		l = c.plan(stage, clients, rows)
	}
	l.Lacking, l.panels = lacking, panelsOf(l.Consumers)
	for _, p := range c.partitions {
		if p.pointedAt && l.countRows(func(r logRow) bool { return r.mayShow(p.tp) }) == 0 {
			l.Dropped = append(l.Dropped, p.name)
		}
	}
	return l
}

// plan gives every broker a box if that is asked for, and otherwise has one box for the leaders.
func (c *cast) plan(stage planner.Stage, clients planner.Cast, rowsMost int) *flowLayout {
	choices := []*flowLayout{{hosts: c.leaderHosts(rowsMost)}}
	if replicas := c.replicaHosts(); replicas != nil && c.names(partFollowers) {
		choices[0].hosts = replicas
	} else if replicas != nil && c.shows(partFollowers) {
		choices = slices.Insert(choices, 0, &flowLayout{hosts: replicas})
	}
	var brokers []planner.Brokers
	for _, l := range choices {
		for _, p := range c.partitions {
			l.partitions = append(l.partitions, p.tp)
		}
		l.sideBySide = c.live && l.byBroker() && len(c.partitions) > 1
		l.withRequests = c.drawsRequests()
		l.labelsSlow = !c.live && len(c.partitions) == 1
		brokers = append(brokers, c.brokers(l, stage.Area.W))
	}
	planned := planner.Plan(stage, clients, brokers...)
	l := choices[planned.Choice]
	l.Layout, l.cell = planned, c.cellIn(l, planned.Columns)
	for i := range l.hosts {
		l.place(&l.hosts[i], &planned.Brokers[i])
	}
	for _, p := range panelsOf(planned.Consumers) {
		for _, card := range p.cards {
			if card.Records.H > 0 {
				l.cell.Y = min(l.cell.Y, card.Records.H)
			}
		}
	}
	return l
}

// brokers describes the hosts of a layout to the planner, and sizes the names of their logs.
func (c *cast) brokers(l *flowLayout, stageWidth float32) planner.Brokers {
	const logName, nameShare, columnsLeast, columnsUsual = 40, 0.3, 3, 6
	const brokerWidth, brokerWidthLeast, brokerHeight, brokerHeightLeast = 90, 76, 59, 43
	in := c.stops[0]
	b := planner.Brokers{Linked: l.byBroker(), Names: planner.NamesBeside,
		Name:      draw.P(brokerWidth, brokerHeight),
		NameLeast: draw.P(brokerWidthLeast, brokerHeightLeast),
		Rows:      func(columns planner.Columns) planner.Rows { return c.rows(l, columns) }}
	l.nameWidth, l.recordGap = cellGap, cellGap
	if !l.byBroker() {
		title := nodeview.Label{Name: clusterTitle(in), Shape: nodeview.Server}
		b.Names, b.Name = planner.NamesAbove, draw.P(title.Width(in.Theme), textLine)
		b.NameLeast, l.nameWidth = b.Name, logName
	}
	if c.names(partTransactions) {
		l.recordGap = poleGap
	}
	if len(c.partitions) > 1 || c.shows(partPartitionNames) || c.shows(partLeader) {
		for _, p := range c.partitions {
			width := max(in.Theme.Data(theme.Body).Width(p.name), logview.RecordWidth)
			l.nameWidth = max(l.nameWidth, min(width+flowGap+cellGap, stageWidth*nameShare))
		}
	}
	logOf := func(columns, cell float32) float32 {
		return l.nameWidth + cellGap + float32(columns*(cell+l.recordGap))
	}
	b.Width = planner.Width{Least: logOf(min(c.columns, columnsLeast), c.leastCell().X),
		Usual: logOf(min(c.columns, columnsUsual), c.leastCell().X),
		Most:  logOf(c.columnsWanted(), c.usualCell().X)}
	for _, h := range l.hosts {
		b.Owners = append(b.Owners, h.owners)
	}
	if c.live {
		c.liveBrokers(l, &b)
	}
	return b
}

// leastCell is the size in which every named record can be read, and a marker has its word.
func (c *cast) leastCell() draw.Pt {
	const margins, markerWithWord = 6, 38
	size := draw.P(min(max(c.textWidth+margins, cellNarrowest), cellWidest),
		logview.RecordHeightLeast)
	if c.drawsLedgers() {
		size = draw.P(max(size.X, ledgerTileWide), ledgerTile)
	} else if c.drawsRequests() {
		size.X = max(size.X, cellWithSequence)
	} else if c.live && c.names(partCommits) {
		size.X = max(size.X, cellWithTag)
	} else if c.live && c.names(partAcks) {
		size.X = max(size.X, cellWithBadge)
	}
	if c.hasMarkers {
		size.Y = markerWithWord
	}
	return size
}

// usualCell is the size of a record where there is room.
func (c *cast) usualCell() draw.Pt {
	const largeWidth, largeHeight = 88, 70
	size := draw.P(logview.RecordWidth, logview.RecordHeight)
	if slices.Contains(c.stops[0].Cue.Scene.Large, rowRecords) {
		size = draw.P(largeWidth, largeHeight)
	} else if c.drawsLedgers() {
		size.Y = ledgerTile
	}
	return draw.P(max(size.X, c.leastCell().X), size.Y)
}

// cellIn is the size of a record with which the logs and the consumers hold all of theirs.
func (c *cast) cellIn(l *flowLayout, columns planner.Columns) draw.Pt {
	const upright, twoLines = 0.95, 40
	room := l.columnOf(api.TP{}, draw.Box{W: columns.Rows}).W - l.nameWidth - cellGap
	width := min(columns.Record-cellGap, room/max(c.columns, 1)-l.recordGap)
	width = max(width, min(c.leastCell().X, room/2))
	height := min(c.usualCell().Y, max(width*upright, twoLines))
	if l.sideBySide { // its logs are short, and its brokers' buttons need the height
		width, height = min(width, c.leastCell().X), c.usualCell().Y
	} else if c.isCompact() {
		height = min(height, max(logview.HeightForLabel(width), logview.RecordHeight))
	}
	return draw.P(width, height)
}

// columnsWanted leaves a log an open end and, in a task, room for the learner's records.
func (c *cast) columnsWanted() float32 {
	const openEnd, withLabel, least, inTask = 0.8, 2.2, 3, 6
	columns := max(c.columns, least)
	if c.anyStop(func(stop *view.Input) bool { return stop.Panel != nil && stop.Panel.InTask }) {
		columns = max(columns, inTask)
	}
	if len(c.groups) > 0 && c.shows(partPositions) {
		return columns + withLabel
	}
	return columns + openEnd
}

// rows lists the rows inside the hosts, and the lines under them.
func (c *cast) rows(l *flowLayout, columns planner.Columns) planner.Rows {
	cell := c.cellIn(l, columns)
	rows := planner.Rows{Record: draw.P(cell.X+cellGap, cell.Y)}
	others := planner.Row{Name: rowOthers, Priority: keepOthers, Named: true}
	if !l.byBroker() && len(l.hosts[0].rows) < len(c.partitions) {
		others.Size = textLine
	}
	for _, h := range l.hosts {
		if l.sideBySide {
			h.rows = []logRow{h.sharedRow()}
		}
		var inside []planner.Row
		for i := range h.rows {
			own := c.logRows(&h.rows[i], cell.Y, i == len(h.rows)-1)
			inside = append(inside, own[:]...)
		}
		rows.Inside = append(rows.Inside, append(inside, others))
	}
	damage := planner.Row{Name: rowDamage, Priority: keepDamage, Named: true}
	if c.anyStop(isDamaged) {
		damage.Size = noteLine
	}
	watermark := planner.Row{Name: rowWatermark, Priority: keepPointers, Named: true}
	if c.names(partWatermarks) {
		watermark.Size = logview.MarkerHeight + cellGap
	}
	limit := planner.Row{Name: rowLimit, Priority: keepPointers, Named: true}
	if c.names(partCleaner) && len(l.hosts) > 1 {
		limit.Size = logview.MarkerHeight + cellGap
	}
	rows.Below = []planner.Row{watermark, limit, c.brokersRow(l), damage}
	if c.drawsLedgers() {
		ledgerRows(&rows)
	} else if c.live {
		c.liveRows(&rows)
	}
	return rows
}

// The rows of one log, from top to bottom.
const (
	logAbove = iota
	logTopMargin
	logRecords
	logBottomMargin
	logTags
	logSegments
	logCleaner
	logPointers
	logGap
	logRowCount
)

func (c *cast) logRows(log *logRow, height float32, isLast bool) (rows [logRowCount]planner.Row) {
	const quiet, quietLeast, margin, marginLeast, groupsUsual = 34, 23, 6, 2, 2
	if log.quiet {
		rows[logRecords] = planner.Row{Name: rowQuiet, Size: quiet, Least: quietLeast,
			Priority: keepQuiet}
		return rows
	}
	switch {
	case log.first && c.names(partTransactions):
		rows[logAbove] = planner.Row{Name: rowAbove, Size: logview.MarkerHeight,
			Priority: keepPointers, Named: true}
	case log.first:
		rows[logAbove] = planner.Row{Name: rowAbove, Size: textLine, Least: theme.Body + 3,
			Priority: keepOffsets, Named: len(c.partitions) == 1 || c.live}
	}
	rows[logRecords] = planner.Row{Name: rowRecords, Size: height, Least: c.leastCell().Y,
		Priority: fit.Essential}
	rows[logTopMargin] = planner.Row{Name: "log margins", Size: margin, Least: marginLeast,
		Priority: fit.Essential}
	if c.isCompact() {
		rows[logTopMargin].Size = gapLeast
	}
	rows[logBottomMargin] = rows[logTopMargin]
	if c.names(partSegments) {
		rows[logSegments] = planner.Row{Name: partSegments, Size: segmentsRow,
			Priority: keepPointers, Named: true}
	}
	if c.names(partCleaner) {
		rows[logCleaner] = planner.Row{Name: partCleaner, Size: cleanerRow,
			Priority: keepPointers, Named: true}
	}
	if log.read && (c.shows(partPositions) || c.shows(partCommits)) {
		lines := float32(len(c.groups))
		rows[logPointers] = planner.Row{Name: rowPointers, Size: lines * textLine,
			Least: lines * (theme.Body + 3), Priority: keepPointers,
			Named: c.names(partPositions) || c.names(partCommits)}
		if c.live && !c.drawsLedgers() {
			rows[logPointers].Size, rows[logPointers].Least = lines*gripRow, lines*gripRow
		}
		if lines > groupsUsual { // dropping the small parts would not save so many lines
			rows[logPointers].Priority = keepQuiet
		}
	}
	if c.drawsRequests() {
		rows[logAbove].Size += memoryRow
		rows[logAbove].Least += memoryRow
		rows[logGap] = planner.Row{Name: rowDamage, Size: tagLine, Priority: fit.Essential}
	}
	if !isLast {
		rows[logGap] = planner.Row{Name: "log gaps", Size: flowGap, Least: gapLeast,
			Priority: fit.Essential}
		if c.isCompact() {
			rows[logGap].Size = cellGap
		}
	}
	if c.drawsLedgers() { // the tags of its records stand above the pointers
		rows[logTopMargin].Size, rows[logBottomMargin].Size = gapLeast, gapLeast
		rows[logTags] = planner.Row{Name: "tags", Size: flowGap, Priority: fit.Essential}
	} else if c.isDense() {
		c.tighten(&rows)
	}
	return rows
}

// place takes a host's boxes from the planner, and lowers the cell to the height of its logs.
func (l *flowLayout) place(h *host, b *planner.Broker) {
	const quietMargin = 0.1 // of its height
	h.Broker, h.others = b, b.Rows[len(b.Rows)-1]
	for i := range h.rows {
		log, rows := &h.rows[i], slices.Clone(b.Rows)
		if !l.sideBySide {
			rows = rows[i*logRowCount:]
		}
		for j := range rows {
			rows[j] = l.columnOf(log.choices[0], rows[j])
		}
		log.above, log.segments, log.pointers = rows[logAbove], rows[logSegments], rows[logPointers]
		log.cleaner = rows[logCleaner]
		if log.quiet {
			log.box = rows[logRecords].Pad(0, quietMargin*rows[logRecords].H)
		} else {
			log.box = rows[logTopMargin].Join(rows[logBottomMargin])
			l.cell.Y = min(l.cell.Y, rows[logRecords].H)
		}
	}
	h.rows = slices.DeleteFunc(h.rows, func(r logRow) bool { return r.quiet && r.box.Empty() })
}
