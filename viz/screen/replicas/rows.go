package replicas

import (
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/view"
)

// The rows that show= has no name for.
const (
	rowNotice  = "weakened"
	rowRuler   = "offsets"
	rowLimits  = "limits"
	rowCleaner = "cleaner"
	rowNotes   = "room for notes"

	rowEpochFlag = "epoch flag"
)

// The heights of rows, in points.
const (
	barRow, barRowLeast = logview.BarHeight + 4, 20
	flagRow             = logview.MarkerHeight + 2
	textRow             = 18
	logRow              = logview.RecordHeight + 2*logview.LogPadding
	logRowCompact       = logview.RecordHeight + 2*logview.LogPaddingLeast
	logRowLeast         = 46
	logRowCramped       = 36
)

// statusWidth is the most that a bar takes if it stands for no offsets, in points.
const statusWidth = 340

// The priorities of rows, among those of the planner. The lowest is dropped first.
const (
	keepNotes = iota
	keepConfigs
	keepEpochs
	keepFetches = planner.KeepProducers + iota
	keepTable
	keepRuler
	keepPageCache = planner.KeepConsumers + iota
	keepCleaner
	keepTransactions
	keepReaders
	keepAcks
	keepWatermarks
	keepNamedFetches
	keepRails = planner.KeepNamedProducers + iota
	keepLimits
	keepNotice = planner.KeepOutcomes + iota
)

// brokerPart is a row inside a broker.
type brokerPart struct {
	planner.Row
	// needed reports whether a replica has it at a stop; nil if all have.
	needed func(*scene, *lane) bool
	draw   func(*broker, draw.Box)
}

func sizeIf(shown bool, size float32) float32 {
	if shown {
		return size
	}
	return 0
}

// rows lists every part of the picture: those above the brokers, and theirs.
func (n *needs) rows(seats []seat, c planner.Columns, cramped bool) planner.Rows {
	var configs float32
	for _, s := range n.stops {
		configs = max(configs, s.configsHeight(n.area.W))
	}
	acks := n.anyStop(func(s *scene) bool { return s.hasAcks() || s.hasLosses() })
	limits := n.anyStop(func(s *scene) bool { return len(s.rounds()) > 0 })
	ruler := planner.Row{Name: rowRuler, Size: flagRow, Least: textRow - 1, Priority: keepRuler,
		Named: true}
	if n.in.Compact {
		ruler.Size = textRow
	}
	rows := planner.Rows{Cramped: cramped, Between: n.gapParts(),
		Header: []planner.Row{
			{Name: partConfigs, Size: configs, Priority: keepConfigs},
			{Name: rowNotice, Size: n.notice.Notice, Priority: keepNotice, Named: true},
		},
		Above: []planner.Row{
			{Name: rowLimits, Size: sizeIf(limits, flagRow), Priority: keepLimits,
				Named: n.anyStop((*scene).namesLimits)},
			{Name: partAcks, Size: sizeIf(acks, flagRow+sizeIf(c.Name == 0, textRow)),
				Priority: keepAcks, Named: n.anyStop((*scene).hasLosses)},
			ruler,
		}}
	parts := n.brokerParts(c, cramped)
	for i := range seats {
		var own []planner.Row
		for _, part := range parts {
			part.Size = sizeIf(n.has(&seats[i], part), part.Size)
			if part.Name == partCoordinator {
				part.Size = n.coordinatorHeight(&seats[i])
			}
			own = append(own, part.Row)
		}
		rows.Inside = append(rows.Inside, own)
		rows.Over = append(rows.Over, n.announcementRow(&seats[i]))
	}
	return rows
}

// has reports whether a seat needs a part at some stop.
func (n *needs) has(seat *seat, part brokerPart) bool {
	return part.needed == nil || n.anyStop(func(s *scene) bool {
		l := s.laneIn(seat)
		return l != nil && part.needed(s, l)
	})
}

// usualLogRow is the height of a log that is not squeezed.
func usualLogRow(in *view.Input) float32 {
	if in.Compact {
		return logRowCompact
	}
	return logRow
}

// recordsRow is the index of a broker's records among its parts.
const recordsRow = 3

// brokerParts are the rows of a broker, from top to bottom.
func (n *needs) brokerParts(c planner.Columns, cramped bool) []brokerPart {
	records := planner.Row{Name: partRecords, Size: usualLogRow(n.in),
		Least: logRowLeast + sizeIf(c.Name > 0, 4), Priority: fit.Essential}
	if cramped {
		records.Least = logRowCramped
	}
	cleaner := planner.Row{Name: rowCleaner, Size: cleanerHeight + 6, Least: cleanerHeight,
		Priority: keepCleaner, Named: true}
	watermarks := planner.Row{Name: partWatermarks, Size: flagRow, Least: logview.MarkerHeight,
		Priority: keepWatermarks}
	hasFlags := func(s *scene, l *lane) bool {
		return s.showsWatermarks(l) || c.Name == 0 && n.in.Bare && s.mayFetchGap(l)
	}
	hasCleaner := func(s *scene, l *lane) bool { return s.hasCleaner(l) || s.hasSweep(l) }
	return append([]brokerPart{
		{Row: cleaner, needed: hasCleaner, draw: (*broker).drawCleaner},
		{Row: watermarks, needed: hasFlags, draw: (*broker).drawWatermarks},
		{Row: planner.Row{Name: rowEpochFlag, Size: flagRow, Priority: keepEpochs, Named: true},
			needed: (*scene).hasEpochFlag, draw: (*broker).drawEpochFlag},
		recordsRow: {Row: records, draw: (*broker).drawLog},
		{needed: (*scene).hasBatchEpochs, draw: (*broker).drawBatchEpochs,
			Row: planner.Row{Name: "batch epochs", Size: textRow, Priority: keepEpochs}},
	}, n.partsUnderLog(c)...)
}

func (n *needs) partsUnderLog(c planner.Columns) []brokerPart {
	var producersHeight float32
	for _, s := range n.stops {
		producersHeight = max(producersHeight, float32(len(s.producers()))*(barRow+s.writersRow()))
	}
	bar := func(name string, priority int) planner.Row {
		return planner.Row{Name: name, Size: barRow, Least: barRowLeast, Priority: priority}
	}
	transactions := bar(partTransactions, keepTransactions)
	if producersHeight > 0 {
		transactions.Size, transactions.Least = producersHeight, 0
	}
	table := sizeIf(n.tableBeside(c) == 0, rowHeight+4+sizeIf(n.anyIsolated, rowHeight))
	return []brokerPart{
		{Row: bar(partPageCache, keepPageCache), needed: (*scene).hasUnflushed,
			draw: (*broker).drawUnflushed},
		{Row: bar(partEpochs, keepEpochs), needed: (*scene).hasEpochs, draw: (*broker).drawEpochs},
		{Row: transactions, needed: (*scene).hasTransactions, draw: (*broker).drawTransactions},
		{Row: bar(partProducerTimer, keepTransactions), needed: (*scene).hasProducerTimer,
			draw: (*broker).drawProducerTimer},
		{Row: bar(partMTRO, keepRails), needed: tombstoneRound.isShown,
			draw: tombstoneRound.drawRail},
		{Row: bar(partMXRO, keepRails), needed: markerRound.isShown, draw: markerRound.drawRail},
		{Row: planner.Row{Name: "pointers", Size: flagRow, Least: textRow, Priority: keepReaders},
			needed: (*scene).isRead, draw: (*broker).drawReaders},
		{Row: planner.Row{Name: partTable, Size: table, Priority: keepTable},
			needed: func(s *scene, _ *lane) bool { return s.hasTable() },
			draw:   (*broker).drawTable},
		{Row: planner.Row{Name: partCoordinator, Priority: keepTransactions},
			draw: (*broker).drawCoordinator},
	}
}

// announcementRow is for a message that waits above a seat. Only a phone keeps its gaps unequal.
func (n *needs) announcementRow(seat *seat) planner.Row {
	waits := n.in.Compact && n.has(seat, brokerPart{needed: (*scene).awaitsAnnouncement})
	return planner.Row{Name: "announcement", Size: sizeIf(waits, flagRow), Least: 1,
		Priority: keepNotes}
}

// gapParts widen the space between two brokers.
func (n *needs) gapParts() []planner.Row {
	const wire, note, countdown = 20, 16, 36
	cut := n.anyStop(func(s *scene) bool { return s.hasCuts(s.in.After) })
	wired := cut || n.anyStop(func(s *scene) bool { return s.in.Cue.Parts.Shows(partFetches) })
	priority := keepFetches
	if cut || n.anyStop(func(s *scene) bool { return s.in.Cue.Parts.Wants(partFetches) }) {
		priority = keepNamedFetches
	}
	announced := !n.in.Compact && n.anyStop((*scene).hasLateAnnouncement)
	noted := n.in.Scene != nil && (n.anyStop((*scene).hasNoteAtRecord) || announced)
	return []planner.Row{
		{Name: partFetches, Size: sizeIf(wired, wire), Priority: priority, Named: cut},
		{Name: partRemovalTimer, Size: sizeIf(n.anyStop((*scene).hasCountdown), countdown),
			Priority: keepNotes},
		{Name: rowNotes, Size: sizeIf(noted && !wired, note), Least: 1, Priority: keepNotes},
	}
}
