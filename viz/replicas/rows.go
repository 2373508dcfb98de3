package replicas

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/fit"
	"highwater/viz/internal/logview"
)

// The rows that show= has no name for.
const (
	rowNotice    = "weakened"
	rowWriters   = "producers"
	rowConsumers = "consumers"
	rowLimits    = "limits"
	rowName      = "names"
	rowCleaner   = "cleaner"
	rowGap       = "gaps"
	rowNotes     = "room for notes"
)

// The heights of rows, in points.
const (
	barRow, barRowLeast = logview.BarHeight + 4, 20
	flagRow             = logview.MarkerHeight + 2
	textRow             = 18
	nameRow, nameLeast  = 25, 21
	logRow              = logview.RecordHeight + 2*logview.LogPadding
	logRowLeast         = 46
	logRowCramped       = 36
	// nameColumn is what a name leaves out of a narrow broker's outcome.
	nameColumn = 122
)

// The priorities of rows. The lowest is dropped first.
const (
	keepNotes = iota
	keepConfigs
	keepEpochs
	keepWriters
	keepFetches
	keepTable
	keepRuler
	keepConsumers
	keepPageCache
	keepCleaner
	keepTransactions
	keepReaders
	keepAcks
	keepWatermarks
	keepNamedFetches
	keepNamedWriters
	keepRails
	keepLimits
	keepOutcome
	keepNotice
)

type part = fit.Part[*broker]

// brokerPart is a row inside a broker.
type brokerPart struct {
	fit.Part[*broker]
	// needed reports whether a replica has it at a stop; nil if all have.
	needed func(*scene, *lane) bool
}

func sizeIf(shown bool, size float32) float32 {
	if shown {
		return size
	}
	return 0
}

// topParts are the rows above the brokers.
func (p *planner) topParts() fit.Table[*broker] {
	var configs float32
	for _, s := range p.stops {
		configs = max(configs, s.configsHeight(p.area.W-p.clients.Left))
	}
	acks := p.anyStop(func(s *scene) bool { return s.hasAcks() || s.hasLosses() })
	limits := p.anyStop(func(s *scene) bool { return len(s.rounds()) > 0 })
	return fit.Table[*broker]{
		{Name: partConfigs, Size: configs, Priority: keepConfigs, Draw: (*broker).drawConfigs},
		{Name: rowNotice, Size: p.clients.Notice, Priority: keepNotice, Named: true},
		{Name: rowWriters, Size: p.clients.Above, Priority: p.writersPriority(),
			Named: p.clients.AboveNamed},
		{Name: rowLimits, Size: sizeIf(limits, flagRow), Priority: keepLimits,
			Named: p.anyStop((*scene).namesLimits)},
		{Name: partAcks, Size: sizeIf(acks, flagRow+sizeIf(p.side == 0, textRow)),
			Priority: keepAcks, Named: p.anyStop((*scene).hasLosses), Draw: (*broker).drawAcks},
		{Name: "offsets", Size: flagRow, Least: textRow - 1, Priority: keepRuler, Named: true,
			Draw: (*broker).drawRuler},
	}
}

func (p *planner) writersPriority() int {
	if p.clients.AboveNamed {
		return keepNamedWriters
	}
	return keepWriters
}

// readersPart is the row of consumers under the brokers.
func (p *planner) readersPart() part {
	return part{Name: rowConsumers, Size: p.clients.Below, Priority: keepConsumers,
		Named: p.clients.BelowNamed}
}

// brokerParts are the rows of a broker, from top to bottom.
func (p *planner) brokerParts(seats []seat, cramped bool) []brokerPart {
	padding := part{Size: 7, Least: 4, Priority: fit.Essential}
	records := part{Name: partRecords, Size: logRow, Least: logRowLeast + sizeIf(p.side > 0, 4),
		Priority: fit.Essential, Draw: (*broker).drawLog}
	if cramped {
		padding.Least, records.Least = 2, logRowCramped
	}
	above := []brokerPart{
		{Part: padding},
		{Part: part{Name: rowName, Size: sizeIf(p.side == 0, nameRow), Least: nameLeast,
			Priority: fit.Essential}},
		{Part: p.outcomePart(seats)},
		{needed: (*scene).hasCleaner, Part: part{Name: rowCleaner, Size: cleanerHeight + 6,
			Least: cleanerHeight, Priority: keepCleaner, Named: true, Draw: (*broker).drawCleaner}},
		{needed: (*scene).showsWatermarks, Part: part{Name: partWatermarks, Size: flagRow,
			Least: logview.MarkerHeight, Priority: keepWatermarks, Draw: (*broker).drawWatermarks}},
		{Part: records},
		{needed: (*scene).hasBatchEpochs, Part: part{Name: "batch epochs", Size: textRow,
			Priority: keepEpochs, Draw: (*broker).drawBatchEpochs}},
	}
	return append(append(above, p.partsUnderLog()...), brokerPart{Part: padding})
}

func (p *planner) partsUnderLog() []brokerPart {
	var producers float32
	for _, s := range p.stops {
		producers = max(producers, float32(len(s.producers())))
	}
	bars := func(name string, priority int, paint func(*broker, draw.Box)) part {
		return part{Name: name, Size: barRow, Least: barRowLeast, Priority: priority, Draw: paint}
	}
	transactions := bars(partTransactions, keepTransactions, (*broker).drawTransactions)
	if producers > 0 {
		transactions.Size, transactions.Least = producers*producerRows, 0
	}
	table := sizeIf(p.reads == 0, rowHeight+4+sizeIf(p.anyIsolated, rowHeight))
	return []brokerPart{
		{needed: (*scene).hasUnflushed,
			Part: bars(partPageCache, keepPageCache, (*broker).drawUnflushed)},
		{needed: (*scene).hasEpochs, Part: bars(partEpochs, keepEpochs, (*broker).drawEpochs)},
		{needed: (*scene).hasTransactions, Part: transactions},
		{needed: tombstoneRound.isShown, Part: bars(partMTRO, keepRails, tombstoneRound.drawRail)},
		{needed: markerRound.isShown, Part: bars(partMXRO, keepRails, markerRound.drawRail)},
		{needed: (*scene).isRead, Part: part{Name: "pointers", Size: flagRow, Least: textRow,
			Priority: keepReaders, Draw: (*broker).drawReaders}},
		{needed: func(s *scene, _ *lane) bool { return s.hasTable() },
			Part: part{Name: partTable, Size: table, Priority: keepTable,
				Draw: (*broker).drawTable}},
	}
}

// outcomePart is the height that a narrow broker adds to its name's row, for its outcome.
func (p *planner) outcomePart(seats []seat) part {
	const usual, least = 34, 22 // for the broker's state and remark, or its state alone
	outcome := part{Name: partOutcome, Priority: keepOutcome, Named: true}
	if p.side > 0 {
		return outcome
	}
	shared := sizeIf(!p.anyStop((*scene).hasReports), nameLeast)
	for i := range seats {
		room := p.in.OutcomeRoom(p.area.W-2*narrowEdge-nameColumn, seats[i].names...)
		outcome.Size = max(outcome.Size, room.Y+2-shared, usual)
	}
	if !p.anyStop(func(s *scene) bool { return s.forgot >= 0 }) {
		outcome.Least = least
	}
	return outcome
}

// gapParts together are the space between two brokers.
func (p *planner) gapParts(gaps int) fit.Table[*broker] {
	const gap, gapLeast, wire, note, countdown = 10, 4, 20, 16, 36
	if gaps == 0 {
		return nil
	}
	cut := p.anyStop(func(s *scene) bool { return s.hasCuts(s.in.After) })
	wired := cut || p.anyStop(func(s *scene) bool { return s.in.Cue.Parts.Shows(partFetches) })
	priority := keepFetches
	if cut || slices.Contains(p.in.Demands().Named, partFetches) {
		priority = keepNamedFetches
	}
	noted := p.in.Scene != nil && p.anyStop((*scene).hasNoteAtRecord)
	return fit.Table[*broker]{
		{Name: rowGap, Size: gap, Least: gapLeast, Count: gaps, Priority: fit.Essential},
		{Name: partFetches, Size: sizeIf(wired, wire), Count: gaps, Priority: priority, Named: cut},
		{Name: partRemovalTimer, Size: sizeIf(p.anyStop((*scene).hasCountdown), countdown),
			Count: gaps, Priority: keepNotes},
		{Name: rowNotes, Size: sizeIf(noted && !wired, note), Least: 1, Count: gaps,
			Priority: keepNotes},
	}
}
