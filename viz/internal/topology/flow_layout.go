package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/node"
	"highwater/viz/theme"
)

// The sizes of a flow, in points.
const (
	tallFlowWidth = 560 // a narrower stage has the producers above the logs and the consumers below
	tallGutter    = 14  // left of the logs, for the producers' arrows
	copyGutter    = 18  // right of the logs, for the followers' arrows
	flowGap       = 6

	// The height of a cell: with key and value, in a figure, and on a large stage.
	cellLeast, cellUsual, cellMost = 32, 50, 96
	// lowestCell is a tile without words.
	lowestCell = 12
	// columnLeast is wide enough for a key of five letters.
	columnLeast = 41

	trackMargin = 4
	quietRow    = 24 // the height of a log without any record of the subject
	senderRow   = 38
)

// logRow is one log, or several neighbouring ones of which none holds a record of the subject.
type logRow struct {
	tp     api.TP
	broker api.NodeID // 0 if the row shows whichever replica leads
	folded int32      // the number of further partitions that it stands for
	quiet  bool       // it is drawn low
	// pinned are the offsets of the records that the subject names.
	pinned []int64
	// ruled is set if it has offsets above it, and groups counts its lines of pointers.
	ruled  bool
	groups int

	track, pointers draw.Box
	window          *window // nil until it is drawn, and if it has no log
}

// follows reports whether the row shows another replica than that of a leader.
func (r *logRow) follows(leader api.NodeID) bool { return r.broker != 0 && r.broker != leader }

// rowHeight is the height of a row with cells of a given height.
func (f *flow) rowHeight(r *logRow, cell float32) float32 {
	if r.quiet {
		return quietRow
	}
	height := cell + 2*trackMargin + f.line()*float32(r.groups)
	if r.ruled {
		height += f.ruler()
	}
	return height
}

// listRows makes a row for each partition at the stop or, with followers, for each replica.
func (f *flow) listRows(followers bool) {
	const replicaRowsMax = 6
	f.rows = nil
	partitions, groups := Partitions(f.end), 0
	if f.draws("positions") || f.draws("commits") {
		groups = len(f.panels)
	}
	for _, tp := range partitions {
		brokers := []api.NodeID{0}
		replicas := f.end.Clusters[0].Partition(tp.Topic, tp.Partition).Replicas
		if followers && len(partitions)*len(replicas) <= replicaRowsMax {
			brokers = replicas
		}
		pinned := f.subjectOffsets(tp)
		for i, id := range brokers {
			row := &logRow{tp: tp, broker: id, pinned: pinned, ruled: i == 0}
			if i == len(brokers)-1 {
				row.groups = groups
			}
			f.rows = append(f.rows, row)
		}
	}
	if !f.in.Cue.Subject.HasAll() {
		f.quietenAside()
	}
	f.hasBrokers = len(f.brokerNotes(f.end)) > 0
}

// quietenAside lowers the rows without a named record, if others have one.
func (f *flow) quietenAside() {
	if slices.ContainsFunc(f.rows, func(r *logRow) bool { return len(r.pinned) > 0 }) {
		f.eachRow(func(r *logRow) { r.quiet = len(r.pinned) == 0 && r.broker == 0 })
	}
}

// foldLastRows lets one row stand for the last partitions, until the others can be read.
func (f *flow) foldLastRows(fits func() bool) {
	const rowsLeast = 2
	for i := len(f.rows) - 1; i >= rowsLeast && len(f.rows) > rowsLeast+1 && !fits(); i-- {
		if i < len(f.rows) && f.rows[i].broker == 0 {
			f.rows[i].quiet = true
			f.foldQuietRows()
		}
	}
}

// foldQuietRows lets one row stand for neighbouring quiet partitions of a topic.
func (f *flow) foldQuietRows() {
	var rows []*logRow
	for _, row := range f.rows {
		last := len(rows) - 1
		if row.quiet && last >= 0 && rows[last].quiet && rows[last].tp.Topic == row.tp.Topic {
			rows[last].folded += 1 + row.folded
		} else {
			rows = append(rows, row)
		}
	}
	f.rows = rows
}

func (f *flow) rowsHeight(cell float32) (height float32) {
	for _, row := range f.rows {
		height += f.rowHeight(row, cell) + flowGap
	}
	if f.hasBrokers {
		height += noteLine + flowGap
	}
	if f.hasDamage {
		height += noteLine
	}
	return height
}

// height is that of the whole picture with cells of a given height.
func (f *flow) height(cell float32, senders bool) float32 {
	if !f.tall {
		return f.rowsHeight(cell)
	}
	height := f.rowsHeight(cell) + f.panelsHeight(cell)
	if senders {
		height += senderRow + flowGap
	}
	return height
}

// fit gives up what matters least until cells with a key and a value fit a height. It reports
// whether the producers remain.
func (f *flow) fit(room float32) (senders bool) {
	const oneLineCell = 22
	senders = true
	if !f.in.Cue.Parts.Names("followers") && f.height(cellLeast, senders) > room {
		f.listRows(false)
	}
	for _, giveUp := range []func(){
		f.quietenAside,
		f.foldQuietRows,
		func() { f.hasBrokers = f.hasBrokers && f.brokerNotes(f.end)[0].state != node.Online },
		func() { f.hasDamage = f.hasDamage && !f.in.Cue.HasOutcome },
		func() { senders = !f.tall || f.in.Name == "" }, // both runs of a comparison have the same
		func() { f.rows = slices.DeleteFunc(f.rows, func(r *logRow) bool { return r.quiet }) },
		func() { f.eachRow(func(r *logRow) { r.ruled = false }) },
		func() { f.eachRow(func(r *logRow) { r.groups = min(r.groups, 1) }) },
		func() { f.eachRow(func(r *logRow) { r.groups = 0 }) },
		func() { senders = !f.tall },
		func() { f.hasDamage = false },
		func() { f.foldLastRows(func() bool { return f.height(oneLineCell, senders) <= room }) },
	} {
		if f.height(cellLeast, senders) > room {
			giveUp()
		}
	}
	f.hasBrokers = f.hasBrokers && f.rowsHeight(lowestCell) <= room+flowGap
	for len(f.rows) > 1 && f.rowsHeight(lowestCell) > room+flowGap {
		f.rows = f.rows[:len(f.rows)-1]
	}
	return senders
}

func (f *flow) eachRow(do func(*logRow)) {
	for _, row := range f.rows {
		do(row)
	}
}

// arrange places the producers, the rows and the consumers, centred in an area.
func (f *flow) arrange(area draw.Box) {
	const largeWidth, largeHeight = 1000, 400
	area = area.Pad(0, 3)
	f.tall = area.W < tallFlowWidth
	f.namePx = theme.Body
	if area.W >= largeWidth && area.H >= largeHeight {
		f.namePx = theme.Head
	}
	f.listPanels()
	f.listRows(f.draws("followers"))
	f.hasDamage = f.isDamaged()
	f.in.Need(area.H, max(f.height(cellUsual, true), f.panelsHeight(cellUsual)))
	senders := f.fit(area.H)
	producers, logs, consumers := f.divide(area)
	head, columns := f.headWidth(), f.columns()
	column := max((logs.W-head-trackMargin)/columns, columnLeast)
	most := float32(cellMost)
	if len(f.rows) > 1 { // rows come and go, and cells should not change much with them
		most = min(max(f.in.H/6, cellUsual), most)
	}
	f.cell = draw.P(column, min(max(column*0.95, cellUsual), most))
	if len(f.panels) == 0 && !consumers.Empty() { // only the empty end of the logs gives way later
		logs.W = consumers.Right() - logs.X
	}
	for f.cell.Y > lowestCell && f.height(f.cell.Y, senders) > area.H {
		f.cell.Y--
	}
	f.cell.X = min(column, max(f.cell.Y*1.6, 64))
	// The gaps share a part of the height that is left over.
	spare := max(area.H-f.height(f.cell.Y, senders), 0)
	air := min(spare/float32(len(f.rows)+3), f.cell.Y/3)
	top := area.Y + (spare-air*float32(len(f.rows)-1)+flowGap)/2
	if f.tall {
		top -= air
	}
	if f.tall && senders {
		producers = draw.B(logs.X, top, logs.W, senderRow)
		top += senderRow + flowGap + air
	}
	bottom := f.placeRows(logs, top, air)
	if f.tall {
		height := min(f.panelsHeight(f.cell.Y), area.Bottom()-bottom)
		consumers = draw.B(area.X, bottom, area.W, height)
	}
	f.placeSenders(producers)
	f.placePanels(consumers)
}

// divide shares the width. On a tall stage the logs have all of it. Consumers count from the
// lesson's first stop on, so that the records stay where they are.
func (f *flow) divide(area draw.Box) (producers, logs, consumers draw.Box) {
	gutter := min(max(area.W/24, 26), 56)
	if f.tall {
		_, logs = area.CutLeft(tallGutter, 0)
	} else {
		producers, logs = area.CutLeft(min(max(area.W*0.14, 100), 170), gutter)
	}
	readers := len(f.panels) + len(f.last.Members) + len(cluster.ConsumerList(f.last))
	if !f.tall && readers > 0 {
		consumers, logs = logs.CutRight(min(area.W*0.29, 400), gutter)
	}
	if slices.ContainsFunc(f.rows, func(r *logRow) bool { return r.broker != 0 }) {
		logs.W -= copyGutter
	}
	return producers, logs, consumers
}

// columns is how many records the longest log has at the stop or at the lesson's end.
func (f *flow) columns() float32 {
	longest := int64(3)
	for _, row := range f.rows {
		longest = max(longest, endOffset(f.end, row.tp), endOffset(f.last, row.tp))
	}
	if len(f.panels)+len(f.last.Members) == 0 && !f.tall {
		longest += 2 // for the learner's records
	}
	return float32(longest)
}

// placeRows stacks the rows and the lines under them from a height on, and returns their end.
func (f *flow) placeRows(logs draw.Box, top, air float32) float32 {
	for _, row := range f.rows {
		row.track = draw.B(logs.X, top, logs.W, f.rowHeight(row, f.cell.Y))
		top += row.track.H + flowGap + air
		if row.quiet {
			continue
		}
		row.pointers, row.track = row.track.CutBottom(f.line()*float32(row.groups), 0)
		if row.ruled {
			_, row.track = row.track.CutTop(f.ruler(), 0)
		}
	}
	if f.hasBrokers {
		f.brokerBox = draw.B(logs.X+7, top-air, logs.W-7, noteLine)
		top += noteLine + flowGap
	}
	if f.hasDamage {
		f.damageBox = draw.B(logs.X+7, top-air-flowGap/2, logs.W-7, noteLine)
		top += noteLine
	}
	return top
}
