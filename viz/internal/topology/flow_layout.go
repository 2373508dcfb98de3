package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/internal/fit"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a flow, in points.
const (
	flowGap  = 8 // between boxes, and inside a broker's or a client's
	textLine = 18

	tallFlowWidth  = 480 // a narrower stage has the producers above the logs
	threeAbreast   = 640 // from here on, producers, logs and consumers can stand side by side
	sharersAbreast = 690 // and from here on, a group of several members always does
	linkGutter     = 34  // between boxes, for arrows
	edgeGutter     = 16  // for arrows that run along the boxes

	cellNarrowest, cellWidest = 38, 110
	cellGap                   = 4
	poleGap                   = 12 // between records, for the pole of a flag
	heldTile                  = 16 // a record outside the subject, in a consumer

	cardNarrowest, cardUsual = 120, 230
	cardBesideLogs           = 180
	idleNarrowest            = 96
	outcomeWidth             = 160 // beside records
)

// sendersAt is where the producers stand.
type sendersAt uint8

const (
	sendersLeft sendersAt = iota
	sendersAbove
	sendersOff
)

// readersAt is where the consumers stand.
type readersAt uint8

const (
	readersRight   readersAt = iota
	readersAbreast           // under the brokers, side by side
	readersStacked           // under the brokers, one under another
)

// arrangement is one way to put the clients around the brokers.
type arrangement struct {
	sendersAt sendersAt
	readersAt readersAt
}

// flowLayout is where everything stands throughout a scene.
type flowLayout struct {
	arrangement
	partitions []api.TP
	cell       draw.Pt // the size of every named record
	recordGap  float32 // between two records of a log
	// A log has its name at its start, and may have its broker's outcome at its end.
	nameWidth, hostOutcomeWidth float32

	hosts   []host
	senders []sender
	panels  []panel
	// The controller, the line of brokers without a box, and that of the damage may each be empty.
	controller, brokerLine, damageLine draw.Box

	shortage fit.Shortage
}

// draft is a layout in the making. It has its widths first, and its heights once it is fitted.
type draft struct {
	flowLayout
	in   *view.Input
	cast *cast
	// The columns of the three kinds of actors reach over the whole height.
	senderColumn, hostColumn, readerColumn draw.Box
	brokerWidth                            float32 // of a broker's name, left of its logs
	// The heights of the parts. The consumers have their own if they stand beside the logs.
	heights, readerHeights flowTable
}

// layOutFlow chooses the first arrangement that has room for all that the scene names. If none has,
// fewer partitions get a row.
func layOutFlow(in *view.Input, area draw.Box) *flowLayout {
	const edge, rowsUsual = 2, 4
	area = area.Pad(0, edge)
	c := castOf(in)
	rows := len(c.partitions)
	best := c.bestDraft(in, area, rows)
	lacking := best.shortage.Lacking
	for rows > rowsUsual && len(best.shortage.Dropped) > 0 ||
		rows > 1 && best.heights.Size(rowRecords) < textLine {
		rows--
		best = c.bestDraft(in, area, rows)
	}
	best.shortage.Lacking = lacking
	if best.readersAt == readersRight {
		side := best.readerTable().Fit(area.H, fit.Demands{})
		best.readerHeights = side.Table
		best.shortage.Lacking = max(best.shortage.Lacking, side.Lacking)
		best.shortage.Dropped = append(best.shortage.Dropped, side.Dropped...)
	}
	best.place()
	for _, p := range c.partitions {
		best.partitions = append(best.partitions, p.tp)
		if p.pointedAt && best.countRows(func(r logRow) bool { return r.mayShow(p.tp) }) == 0 {
			best.shortage.Dropped = append(best.shortage.Dropped, p.name)
		}
	}
	return &best.flowLayout
}

func (c *cast) bestDraft(in *view.Input, area draw.Box, rowsMost int) *draft {
	choices := [][]host{c.leaderHosts(rowsMost)}
	if replicas := c.replicaHosts(); replicas != nil && c.names(partFollowers) {
		choices[0] = replicas
	} else if replicas != nil && c.shows(partFollowers) {
		choices = slices.Insert(choices, 0, replicas)
	}
	var drafts []*draft
	var tables []flowTable
	for _, hosts := range choices {
		for _, a := range c.arrangements(area.W) {
			d := &draft{flowLayout: flowLayout{arrangement: a, hosts: hosts}, in: in, cast: c}
			d.divide(area)
			drafts = append(drafts, d)
			tables = append(tables, d.table())
		}
	}
	demands := fit.Demands{Named: in.Demands().Named} // large records are as high as they are wide
	plan, index := fit.First(area.H, demands, tables...)
	d := drafts[index]
	d.heights, d.readerHeights, d.shortage = plan.Table, plan.Table, plan.Shortage
	return d
}

// arrangements lists those that a width allows, the clearest first. Members that share partitions
// are best beside the logs, where an arrow can lead from each log to its reader.
func (c *cast) arrangements(width float32) []arrangement {
	beside := arrangement{sendersAt: sendersLeft, readersAt: readersRight}
	below := arrangement{sendersAt: sendersLeft, readersAt: readersAbreast}
	stacked := arrangement{sendersAt: sendersAbove, readersAt: readersStacked}
	abreast := arrangement{sendersAt: sendersAbove, readersAt: readersAbreast}
	if width < threeAbreast {
		beside.sendersAt = sendersOff
	}
	records, _ := c.held()
	crowded := float32(len(c.groups))*cardNarrowest > width
	shared := slices.ContainsFunc(c.groups, func(g castGroup) bool { return g.framed() })
	card := cardWidthFor(records, 0, c.leastCell())
	if shared {
		card += 2 * panelMargin
	}
	holdsAll := c.readingCards()*card <= width
	switch tall := width < tallFlowWidth; {
	case tall && crowded:
		return []arrangement{stacked}
	case tall && (holdsAll || c.readingCards() == 1):
		return []arrangement{abreast}
	case tall:
		return []arrangement{stacked, abreast}
	case len(c.groups) == 0:
		return []arrangement{below}
	case crowded, shared && width >= sharersAbreast:
		return []arrangement{beside}
	}
	return []arrangement{below, beside}
}

// readingCards counts the consumers that need room for records.
func (c *cast) readingCards() (n float32) {
	for _, g := range c.groups {
		reading, _ := g.split()
		n += float32(max(len(reading), 1))
	}
	return n
}

// leastCell is the width in which every named record can be read.
func (c *cast) leastCell() float32 {
	const margins = 6
	return min(max(c.textWidth+margins, cellNarrowest), cellWidest)
}

// cardWidthFor is the width of a consumer's card that holds some records and tiles.
func cardWidthFor(records, tiles, cell float32) float32 {
	return float32(records*(cell+cellGap)) + float32(tiles*(heldTile+cellGap)) + 2*flowGap
}

// usualCell is the size of a record where there is room.
func (d *draft) usualCell() draw.Pt {
	const largeWidth, largeHeight = 88, 70
	size := draw.P(logview.RecordWidth, logview.RecordHeight)
	if slices.Contains(d.in.Cue.Scene.Large, rowRecords) {
		size = draw.P(largeWidth, largeHeight)
	}
	return draw.P(max(size.X, d.cast.leastCell()), size.Y)
}

// divide shares the width among the producers, the brokers and the consumers, and sizes a record.
func (d *draft) divide(area draw.Box) {
	const readersShare, upright, twoLines = 0.38, 0.95, 40
	usual, left, right := d.usualCell(), float32(0), float32(0)
	switch {
	case len(d.cast.producers) == 0 && !d.cast.shows(partController):
		d.sendersAt = sendersOff
	case d.sendersAt == sendersLeft:
		left = d.senderWidth(area.W) + linkGutter
	case d.sendersAt == sendersAbove:
		left = edgeGutter
	}
	if d.byBroker() {
		right = edgeGutter
	}
	d.recordGap = cellGap
	if d.cast.names(partLSO) {
		d.recordGap = poleGap
	}
	margins := d.hostMargins(area.W)
	readers := d.readersWidth(usual.X)
	if d.readersAt == readersRight {
		readers = min(readers, area.W*readersShare)
		// The consumers give way if the logs then have room for every record.
		logs := margins + float32(d.cast.columns*(d.cast.leastCell()+d.recordGap))
		if spare := area.W - left - logs - right - linkGutter; spare >= cardBesideLogs {
			readers = min(readers, spare)
		}
		right += readers + linkGutter
	}
	hosts := margins + float32(d.columnsWanted()*(usual.X+d.recordGap))
	whole := area.Pad(max(area.W-max(left+hosts+right, readers, tallFlowWidth), 0)/2, 0)
	d.hostColumn = draw.B(whole.X+left, whole.Y, whole.W-left-right, whole.H)
	d.senderColumn, d.readerColumn = d.hostColumn, whole
	if d.sendersAt == sendersLeft {
		d.senderColumn, _ = whole.CutLeft(left-linkGutter, 0)
	}
	switch d.readersAt {
	case readersRight:
		d.readerColumn, _ = whole.CutRight(readers, 0)
	case readersStacked:
		_, d.readerColumn = whole.CutLeft(left, linkGutter-flowGap)
	}
	width := min(usual.X, (d.hostColumn.W-margins)/max(d.cast.columns, 1)-d.recordGap)
	if records, _ := d.cast.held(); len(d.cast.groups) > 0 {
		width = min(width, (d.cardWidth()-cardWidthFor(records, 0, 0))/records)
	}
	d.cell.X = max(width, min(d.cast.leastCell(), (d.hostColumn.W-margins)/2))
	d.cell.Y = min(usual.Y, max(d.cell.X*upright, twoLines))
}

// columnsWanted leaves a log an open end and, in a task, room for the learner's records.
func (d *draft) columnsWanted() float32 {
	const openEnd, withLabel, least, inTask = 0.8, 2.2, 3, 6
	columns := max(d.cast.columns, least)
	if d.cast.anyStop(func(stop *view.Input) bool {
		return stop.Panel != nil && stop.Panel.InTask
	}) {
		columns = max(columns, inTask)
	}
	if len(d.cast.groups) > 0 && d.cast.shows(partPositions) {
		return columns + withLabel
	}
	return columns + openEnd
}

func (d *draft) senderWidth(stage float32) float32 {
	const usual, withTransaction, share = 116, 166, 0.25
	width := float32(usual)
	if d.cast.names(partLSO) || d.cast.hasRemark() {
		width = withTransaction
	}
	for _, name := range d.cast.producers {
		width = max(width, d.nameRoom(name)+2*flowGap,
			d.in.OutcomeRoom(outcomeWidth, name).X+flowGap)
	}
	return min(width, stage*share)
}

// nameRoom is the width of an actor's name with its shape.
func (d *draft) nameRoom(name string) float32 {
	return nodeview.Client.Width(nodeview.NameSize) +
		d.in.Theme.Words(nodeview.NameSize).Bold().Width(name) + 1
}

// hostMargins sizes what a broker's box has left and right of its records, and returns the sum.
func (d *draft) hostMargins(stage float32) float32 {
	const logName, nameShare, brokerNarrow, brokerWide = 40, 0.3, 76, 100
	d.nameWidth = logName
	if d.byBroker() {
		d.nameWidth, d.brokerWidth = cellGap, brokerWide
		if stage < tallFlowWidth {
			d.brokerWidth = brokerNarrow
		}
	}
	for _, h := range d.hosts {
		if room := d.in.OutcomeRoom(outcomeWidth, h.owners...); h.broker != 0 && room.X > 0 &&
			stage >= threeAbreast && d.readersAt != readersRight {
			d.hostOutcomeWidth = outcomeWidth + flowGap
		}
	}
	if len(d.cast.partitions) > 1 || d.cast.shows(partPartitionNames) ||
		d.cast.shows(partBrokerNames) {
		for _, p := range d.cast.partitions {
			width := max(d.in.Theme.Data(theme.Body).Width(p.name), logview.RecordWidth)
			d.nameWidth = max(d.nameWidth, min(width+flowGap+cellGap, stage*nameShare))
		}
	}
	return d.brokerWidth + d.nameWidth + d.hostOutcomeWidth + 2*flowGap + cellGap
}

// readersWidth is the width that the consumers would like.
func (d *draft) readersWidth(cell float32) float32 {
	records, tiles := d.cast.held()
	card := cardWidthFor(records, tiles, cell)
	if d.readersAt == readersAbreast && d.in.OutcomeRoom(outcomeWidth, d.cardOwners()...).X > 0 {
		card += outcomeWidth
	}
	card = max(card, cardUsual) + 2*flowGap
	if d.readersAt == readersAbreast {
		return card * d.cast.readingCards()
	}
	for _, g := range d.cast.groups {
		_, idle := g.split()
		card = max(card, float32(len(idle)*(idleNarrowest+flowGap)))
	}
	return card
}

// cardOwners are all names whose outcome would stand in a consumer's card.
func (d *draft) cardOwners() (names []string) {
	for _, g := range d.cast.groups {
		for _, m := range g.members {
			names = append(names, g.owners(m.name)...)
		}
	}
	return names
}

// panelWidth is the width of every group.
func (d *draft) panelWidth() float32 {
	if d.readersAt != readersAbreast {
		return d.readerColumn.W
	}
	return equalColumn(d.readerColumn, 0, len(d.cast.groups), flowGap).W
}

// cardLines breaks a group's cards into lines.
func (d *draft) cardLines(g *castGroup) (reading, idle [][]string) {
	abreast := 1
	if d.readersAt == readersAbreast {
		abreast = max(int(d.panelWidth()/cardNarrowest), 1)
	}
	withRecords, others := g.split()
	return slices.Collect(slices.Chunk(withRecords, abreast)),
		slices.Collect(slices.Chunk(others, max(int(d.panelWidth()/(idleNarrowest-flowGap)), 1)))
}

// cardWidth is that of the narrowest card with records.
func (d *draft) cardWidth() float32 {
	width := d.panelWidth()
	for _, g := range d.cast.groups {
		if reading, _ := d.cardLines(&g); g.framed() && len(reading) > 0 {
			width = min(width, (d.panelWidth()-panelMargin)/float32(len(reading[0]))-panelMargin)
		}
	}
	return width
}

// equalColumn is the i-th of n equal columns of a box.
func equalColumn(b draw.Box, i, n int, gap float32) draw.Box {
	pitch := (b.W + gap) / float32(max(n, 1))
	return draw.B(b.X+float32(pitch*float32(i)), b.Y, pitch-gap, b.H)
}
