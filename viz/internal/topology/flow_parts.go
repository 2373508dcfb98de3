package topology

import (
	"math"
	"slices"

	"highwater/viz/internal/fit"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/internal/parts/verdict"
	"highwater/viz/theme"
)

// A flow's parts nest in actors, so their table gives them only heights, and place their boxes.
type (
	flowTable = fit.Table[*flow]
	flowPart  = fit.Part[*flow]
)

// The rows of the table. A warning names those that found no room.
const (
	rowSenders      = "producers"
	rowTitle        = "title"
	rowAbove        = "offsets"
	rowRecords      = "records"
	rowQuiet        = "other-partitions"
	rowOthers       = "partition-list"
	rowPointers     = "positions"
	rowHostOutcome  = "outcome"
	rowBrokers      = "brokers"
	rowDamage       = "damage"
	rowGap          = "gaps"
	rowLinks        = "arrows"
	rowGroupTitle   = "groups"
	rowGroupOutcome = "group-outcome"
	rowCardName     = "consumers"
	rowCardStatus   = "consumer-states"
	rowHeld         = "records-read"
	rowCardOutcome  = "consumer-outcome"
	rowIdle         = "idle-consumers"
	rowCardGap      = "consumer-gaps"
)

// The priorities of the parts, from the first that is dropped.
const (
	keepQuiet = iota
	keepTitle
	keepOffsets
	keepSenders
	keepStatus
	keepPointers
	keepDamage
	keepIdle
	keepOthers
	keepHeld
	keepBrokers
	keepOutcome
)

const (
	panelMargin = 6
	gapLeast    = 3
	// logMargin is the space above and below the records of a log, as a share of a gap.
	logMargin = 0.75
)

// times is a part that the picture has n times, or not at all.
func times(n int, p flowPart) flowPart {
	if p.Count = n; n == 0 {
		p.Size = 0
	}
	return p
}

func onlyIf(present bool, p flowPart) flowPart {
	if !present {
		p.Size = 0
	}
	return p
}

// table has the parts that share the height with the logs.
func (d *draft) table() flowTable {
	const senderLeast, links, linksLeast = 42, 32, 16
	senders := flowPart{Name: rowSenders, Size: senderLeast + flowGap + cellGap, Least: senderLeast,
		Priority: keepSenders,
		Named:    d.cast.hasOutbox || d.cast.hasRemark() || d.cast.names(partController)}
	if d.cast.hasOutbox {
		senders.Size = d.cell.Y + 3*flowGap
		senders.Least += cellGap
	}
	table := append(d.hostTable(),
		onlyIf(d.sendersAt == sendersAbove, senders),
		onlyIf(d.cast.anyStop(d.listsBrokers), flowPart{Name: rowBrokers, Size: noteLine,
			Priority: d.brokersPriority(), Named: d.brokersPriority() == keepBrokers}),
		onlyIf(d.cast.anyStop(isDamaged),
			flowPart{Name: rowDamage, Size: noteLine, Priority: keepDamage, Named: true}))
	if d.readersAt == readersRight || len(d.cast.groups) == 0 {
		return table
	}
	arrows := flowPart{Name: rowLinks, Size: links, Least: linksLeast, Priority: fit.Essential}
	if d.readersAt == readersStacked {
		arrows.Size, arrows.Least = linksLeast, cellGap
	}
	return append(append(table, arrows), d.readerTable()...)
}

func (d *draft) hostTable() flowTable {
	const quiet, quietLeast = 26, 20
	rows := d.countRows(func(logRow) bool { return true })
	full := d.countRows(func(r logRow) bool { return !r.quiet })
	above := flowPart{Name: rowAbove, Size: textLine, Least: theme.Body + 3, Priority: keepOffsets,
		Named: len(d.cast.partitions) == 1}
	if d.cast.names(partLSO) {
		above = flowPart{Name: rowAbove, Size: logview.MarkerHeight, Priority: keepPointers,
			Named: true}
	}
	// A gap follows each log, and two lie between brokers. Each log has two margins.
	gaps := full + 2*len(d.hosts) - 1 + int(math.Ceil(2*logMargin*float64(full)))
	outcome, owners := d.hostOutcome()
	return flowTable{
		onlyIf(!d.byBroker() && owners == 0,
			flowPart{Name: rowTitle, Size: textLine, Priority: keepTitle}),
		times(owners, outcome),
		times(d.countRows(func(r logRow) bool { return r.first && !r.quiet }), above),
		{Name: rowRecords, Size: d.cell.Y, Least: d.leastHeight(), Count: full,
			Priority: fit.Essential},
		times(rows-full, flowPart{Name: rowQuiet, Size: quiet + flowGap,
			Least:    quietLeast + gapLeast,
			Priority: keepQuiet}),
		d.pointerPart(),
		onlyIf(!d.byBroker() && rows < len(d.cast.partitions),
			flowPart{Name: rowOthers, Size: textLine, Priority: keepOthers, Named: true}),
		{Name: rowGap, Size: flowGap, Least: gapLeast, Count: gaps, Priority: fit.Essential},
	}
}

// pointerPart is a line for each group under each leader's log.
func (d *draft) pointerPart() flowPart {
	const groupsUsual = 2
	part := flowPart{Name: rowPointers, Size: textLine, Least: theme.Body + 3,
		Priority: keepPointers, Named: d.cast.names(partPositions) || d.cast.names(partCommits)}
	if len(d.cast.groups) > groupsUsual { // dropping the small parts would not save so many lines
		part.Priority = keepQuiet
	}
	logs := d.countRows(func(r logRow) bool { return r.read && !r.quiet })
	return onlyIf(d.cast.shows(partPositions) || d.cast.shows(partCommits),
		times(logs*len(d.cast.groups), part))
}

// leastHeight is that of a record with its key and value, or of a marker with its word.
func (d *draft) leastHeight() float32 {
	const markerWithWord = 38
	if d.cast.hasMarkers {
		return markerWithWord
	}
	return logview.RecordHeightLeast
}

// hostOutcome is the row that a box keeps for its outcome, and the number of boxes that do.
func (d *draft) hostOutcome() (part flowPart, count int) {
	var names []string
	for _, h := range d.hosts {
		if d.hostOutcomeWidth == 0 && d.owns(h.owners) {
			names = append(names, h.owners...)
			count++
		}
	}
	return d.outcomePart(rowHostOutcome, d.hostColumn.W-2*flowGap-d.titleWidth(), names), count
}

// titleWidth is the room for the name of the box that has all logs.
func (d *draft) titleWidth() float32 {
	if d.byBroker() {
		return 0
	}
	return d.nameRoom(clusterTitle(d.cast.stops[0])) + cellGap
}

func (d *draft) owns(names []string) bool { return d.in.OutcomeRoom(outcomeWidth, names...).Y > 0 }

// outcomePart has room for the outcomes of some owners, and at least for their texts without notes.
// It is left out if they have none, or one that is too wide.
func (d *draft) outcomePart(name string, width float32, owners []string) flowPart {
	part := flowPart{Name: name, Priority: keepOutcome, Named: true}
	for _, stop := range d.cast.stops {
		for _, o := range stop.Outcomes {
			if o.Owner == "" || !slices.Contains(owners, o.Owner) {
				continue
			}
			size := verdict.Size(d.in.Theme, o, width)
			if size.X > width {
				return flowPart{Name: name}
			}
			o.Note = ""
			part.Size = max(part.Size, size.Y)
			part.Least = max(part.Least, verdict.Size(d.in.Theme, o, width).Y)
		}
	}
	return part
}

// readerTable has the parts of the consumers.
func (d *draft) readerTable() flowTable {
	const idle, idleLeast, oneLineHead = 44, 34, 215
	var frames, cards, idleLines, gaps, groupOutcomes, cardOutcomes int
	add := func(total *int, n int) {
		if d.readersAt == readersAbreast {
			n = max(n-*total, 0)
		}
		*total += n
	}
	var groups []string
	for _, g := range d.cast.groups {
		reading, others := d.cardLines(&g)
		add(&cards, len(reading))
		add(&idleLines, len(others))
		add(&gaps, 2*len(reading)+len(others)+1)
		add(&cardOutcomes, len(slices.DeleteFunc(reading,
			func(line []string) bool { return !d.keepsOutcome(&g, line) })))
		if g.framed() {
			add(&frames, 1)
		}
		if g.framed() && d.owns([]string{g.name}) {
			groups = append(groups, g.name)
			add(&groupOutcomes, 1)
		}
	}
	return flowTable{
		times(frames, flowPart{Name: rowGroupTitle, Size: nodeview.NameHeight + 2,
			Least: textLine + 2, Priority: fit.Essential}),
		times(cards, flowPart{Name: rowCardName, Size: nodeview.NameHeight + cellGap,
			Least: textLine + 2, Priority: fit.Essential}),
		onlyIf(d.cardWidth() < oneLineHead,
			times(cards, flowPart{Name: rowCardStatus, Size: textLine + 2,
				Least: theme.Body + 3, Priority: keepStatus, Named: frames == 0})),
		times(cards, flowPart{Name: rowHeld, Size: d.cell.Y, Least: d.leastHeight(),
			Priority: keepHeld, Named: true}),
		onlyIf(!d.outcomeBesideHeld(), times(cardOutcomes,
			d.outcomePart(rowCardOutcome, d.cardWidth()-flowGap, d.cardOwners()))),
		times(idleLines, flowPart{Name: rowIdle, Size: idle, Least: idleLeast, Priority: keepIdle,
			Named: true}),
		times(groupOutcomes, d.outcomePart(rowGroupOutcome, d.panelWidth()-2*panelMargin, groups)),
		times(gaps, flowPart{Name: rowCardGap, Size: flowGap, Least: gapLeast,
			Priority: fit.Essential}),
	}
}

// keepsOutcome reports whether a line of cards has room for an outcome. Cards that stand side by
// side are equally high.
func (d *draft) keepsOutcome(g *castGroup, line []string) bool {
	if d.readersAt == readersAbreast {
		return d.owns(d.cardOwners())
	}
	return d.owns(g.owners(line[0]))
}

// spareInCard is the width that the records leave of a card.
func (d *draft) spareInCard() float32 {
	records, tiles := d.cast.held()
	return d.cardWidth() - cardWidthFor(records, tiles, d.cell.X) - flowGap
}

// outcomeBesideHeld reports whether a consumer's outcome fits right of its records.
func (d *draft) outcomeBesideHeld() bool {
	part := d.outcomePart(rowCardOutcome, d.spareInCard(), d.cardOwners())
	return d.spareInCard() >= idleNarrowest && part.Size > 0 && part.Least <= d.cell.Y
}
