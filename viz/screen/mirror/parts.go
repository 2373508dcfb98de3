package mirror

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/screen/epochruler"
	"highwater/viz/theme"
	"highwater/viz/view"
)

type (
	table = fit.Table[*scene]
	part  = fit.Part[*scene]
)

// The parts that a lesson can name.
const (
	partRecords        = "records"
	partOutcome        = "outcome"
	partClients        = "clients"
	partWatermarks     = "watermarks"
	partFollowers      = "followers"
	partReplicas       = sitelogs.PartReplicas
	partPositions      = "positions"
	partEpochs         = "epochs"
	partProducerEpochs = "producer-epochs"
	partLosses         = "losses"
	partStates         = sitelogs.PartStates
	partMachine        = sitelogs.PartMachine
	partLifeCycle      = sitelogs.PartLifeCycle
	partStopSteps      = sitelogs.PartStopSteps
	partEpochRuler     = sitelogs.PartEpochRuler
	partCosts          = sitelogs.PartCosts
	partTiles          = sitelogs.PartTiles
	partGroupSync      = "group-sync"
	partSyncs          = "offset-syncs"
	partTranslation    = "translation"
	partSiteEpochs     = "site-epochs"
	partClusterIDs     = "cluster-ids"
)

// The other rows.
const (
	rowNotice  = "weakened-rules"
	rowRoof    = "names"
	rowOffsets = "offsets"
	rowMarks   = "marks"
	rowDeleted = "deleted"
	rowGap     = "mirror"
	rowMargin  = "margins"

	rowEpochFlag  = "epoch flag"
	rowLowOutcome = "low outcome"
	rowCopyName   = "copy name"
	rowMarkDetail = "mark detail"
)

// The priorities of the parts, from the first that is dropped.
const (
	keepOffsets = iota
	keepEpochs
	keepFlags
	keepStates
	keepEpochRuler
	keepCosts
	keepMachine
	keepNotice
	keepOutcome
	keepClients
	keepMarks
)

// The heights of the picture, in points.
const (
	labelRow   = sitecanvas.LabelRow
	textLeast  = sitecanvas.TextLeast
	partsApart = sitecanvas.PartsApart
	logMargin  = sitecanvas.LogMargin
)

func (p *planner) anyStop(test func(*scene) bool) bool { return slices.ContainsFunc(p.stops, test) }

// anyLog reports whether a test holds for some log at some stop.
func (p *planner) anyLog(test func(*scene, *sitelogs.Lane) bool) bool {
	return p.anyStop(func(s *scene) bool {
		return slices.ContainsFunc(s.Logs, func(l *sitelogs.Lane) bool { return test(s, l) })
	})
}

// asksFor reports whether a stop names one of some parts.
func (p *planner) asksFor(parts ...string) bool {
	return p.anyStop(func(s *scene) bool {
		return slices.ContainsFunc(parts, s.In.Cue.Parts.Names)
	})
}

func onlyIf(present bool, row part) part {
	if !present {
		row.Size = 0
	}
	return row
}

// size chooses the height of a row.
func (p *planner) size(usual, compact float32) float32 {
	if p.in.Compact {
		return compact
	}
	return usual
}

// isGame is true of a machine in a figure. That gets the height that it needs, so its rows shrink
// only as far as they keep all their words and whole buttons.
func (p *planner) isGame() bool { return p.in.Machine != nil && p.in.Bare }

// least chooses the least height of a row.
func (p *planner) least(usual, inGame float32) float32 {
	if p.isGame() {
		return inGame
	}
	return usual
}

// table lists every part of the picture.
func (p *planner) table() table {
	gapLeast := p.least(21, invite.Height+sitePadding+2*(textLeast+1))
	if p.copiers != nil {
		gapLeast = copiersGapLeast
	}
	rows := table{
		{Name: rowNotice, Size: p.notice.H, Priority: keepNotice, Named: p.in.Name == ""},
		onlyIf(len(p.seats) > 1, part{Name: rowGap, Size: p.gapHeight(), Least: gapLeast,
			Count: len(p.seats) - 1, Priority: fit.Essential}),
	}
	counts := map[string]int{}
	for site := range p.seats {
		for _, key := range p.rowsOf(site) {
			counts[key.part]++
		}
		rows = append(rows, p.feet(site)...)
	}
	for _, row := range append(p.siteParts(), p.layerParts...) {
		row.Count = counts[row.Name]
		rows = append(rows, onlyIf(row.Count > 0, row))
	}
	return append(rows, p.partsUnderSites()...)
}

// gapHeight is that of the space between two sites.
func (p *planner) gapHeight() float32 {
	const usual, withButtons, oneOfSeveral, compact = 54, 76, 44, 40
	switch {
	case p.copiers != nil:
		return p.size(copiersGap, copiersGapCompact)
	case p.hasTies(), p.hasTranslation():
		return tiesHeight
	case p.in.Machine != nil && !p.wide && p.asksFor(partGroupSync):
		return withButtons
	case len(p.seats) > 2:
		return p.size(oneOfSeveral, compact)
	}
	return p.size(usual, compact)
}

// marginHeight is less where a phone's screen is shared with a text, or with the sites' ties.
func (p *planner) marginHeight() float32 {
	const usual, tight = 6, 4
	if !p.wide && p.hasTies() {
		return tight
	}
	return p.size(usual, tight)
}

// siteParts has the sizes of the rows inside a site.
func (p *planner) siteParts() table {
	const roof, roofCompact, roofLeast, marks, marksLeast = 28, 24, 21, 28, 20
	const deletedLeast = labelRow + partsApart
	const outcomeLeast = theme.Lead + 5
	selected := p.anyStop((*scene).selectsRecord)
	outcome := part{Name: partOutcome, Least: outcomeLeast, Priority: keepOutcome, Named: true}
	low := outcome
	low.Name = rowLowOutcome
	for site := range p.seats {
		if p.outcomeRow(site) == rowLowOutcome {
			low.Size = max(low.Size, p.outcomeHeight(site)+partsApart)
		} else {
			outcome.Size = max(outcome.Size, p.outcomeHeight(site)+partsApart)
		}
	}
	return table{
		onlyIf(p.gable == 0, part{Name: rowRoof, Size: p.size(roof, roofCompact),
			Least: p.least(roofLeast, roof), Priority: fit.Essential}),
		{Name: rowMargin, Size: p.marginHeight(), Least: 2, Priority: fit.Essential},
		{Name: rowOffsets, Size: textLeast + 1, Least: textLeast, Priority: keepOffsets,
			Named: p.tiles == nil},
		{Name: rowCopyName, Size: labelRow, Least: textLeast, Priority: keepFlags},
		{Name: rowMarkDetail, Size: textLeast, Priority: keepEpochs},
		{Name: partWatermarks, Size: logview.MarkerHeight, Priority: keepFlags,
			Named: p.anyLog(func(s *scene,
				l *sitelogs.Lane) bool {
				return len(s.troubles(l)) > 0
			})},
		{Name: partEpochs, Size: logview.BarHeight, Least: logview.MarkerHeight,
			Priority: keepEpochs, Named: selected || p.asksFor(partEpochs, partProducerEpochs)},
		{Name: partSiteEpochs, Size: labelRow + logMargin, Priority: keepFlags, Named: true},
		{Name: rowEpochFlag, Size: logrow.EpochFlagHeight, Priority: keepEpochs, Named: true},
		{Name: partPositions, Size: labelRow + logMargin, Least: labelRow, Priority: keepFlags,
			Named: p.asksFor(partPositions)},
		{Name: rowMarks, Size: marks, Least: marksLeast, Priority: keepMarks,
			Named: p.tiles != nil || p.asksFor(partLosses, "mirror-end") ||
				p.anyLog(func(s *scene, l *sitelogs.Lane) bool { return s.onlyMarks(l) != nil })},
		{Name: rowDeleted, Size: p.size(marks, deletedLeast), Least: deletedLeast,
			Priority: keepOffsets},
		p.recordsPart(), p.clientsPart(), onlyIf(p.gable == 0, outcome), low,
	}
}

func (p *planner) recordsPart() part {
	const cells, cellsLeast, withMarker, tiles, lengths, tilesLeast = 54, 37, 44, 50, 40, 23
	const tilesCompact = 46
	row := part{Name: partRecords, Size: cells, Least: cellsLeast, Priority: fit.Essential}
	switch {
	case p.tiles != nil && p.tiles.named:
		row.Size = p.size(tiles, tilesCompact)
		row.Least = p.least(tilesLeast, logview.RecordHeightLeast+2*logMargin)
	case p.tiles != nil:
		row.Size, row.Least = lengths, tilesLeast
	case p.gable > 0: // a key and its value share a line
		row.Least = tilesLeast + 1
	case p.anyLog((*scene).namesMarker):
		row.Least = withMarker
	}
	return row
}

// clientsPart is the row of the clients on a narrow stage. Beside the logs, it is the height that
// all but the first add to their site.
func (p *planner) clientsPart() part {
	row := part{Name: partClients, Priority: keepClients, Named: p.tiles != nil || p.in.Name == ""}
	lines := float32(p.clientLines())
	if p.wide {
		row.Size, row.Least = max(lines-1, 0)*labelRow, 1
		row.Priority = fit.Essential
	} else {
		row.Size = lines*cardHeight + min(lines, 1)*wireLength/2
		row.Least = lines * p.least(cardLeast, twoLineCard+cardsApart)
		if p.in.Machine != nil || p.hasTies() { // it has to fit a phone's screen
			row.Size = lines * cardHeight
		}
	}
	return row
}

func (p *planner) outcomeHeight(site int) float32 {
	return p.in.OutcomeRoom(p.body.W-2*sitePadding, p.seats[site].owners...).Y
}

// outcomeRow names the row of a site's outcome. Only on a phone do those differ in height.
func (p *planner) outcomeRow(site int) string {
	for other := range p.seats {
		if p.in.Compact && p.outcomeHeight(site) < p.outcomeHeight(other) {
			return rowLowOutcome
		}
	}
	return partOutcome
}

// rowsOf lists the rows of a site, from the top.
func (p *planner) rowsOf(site int) []rowKey {
	keys := []rowKey{{part: rowRoof}, {part: rowMargin}}
	visited := (p.writers.reserved[0]|p.readers.reserved[0])&(1<<site) != 0
	clientsLast := p.wide || site > 0 && p.hasTies()
	if visited && !clientsLast {
		keys = append(keys, rowKey{part: partClients}, rowKey{part: footOf(site, underClients)})
	}
	for i, id := range p.seats[site].logs {
		if p.isAtSide(site, id) { // it has the rows of the log beside it
			continue
		}
		add := func(part string, needed func(*scene, *sitelogs.Lane) bool) {
			if p.anyLog(func(s *scene, l *sitelogs.Lane) bool {
				return l.Site == site && l.ID == id && needed(s, l)
			}) {
				keys = append(keys, rowKey{part: part, log: id})
			}
		}
		isCopy := func(*scene, *sitelogs.Lane) bool { return p.copiers != nil && site > 0 }
		add(rowCopyName, isCopy)
		add(rowEpochFlag, (*scene).hasEpochFlag)
		keys = append(keys, p.layerKeys(logKey{site: site, id: id}, true)...)
		add(rowOffsets, func(s *scene, l *sitelogs.Lane) bool {
			hasTiles := p.tiles != nil && p.tiles.named && (i == 0 || !l.IsReplica)
			return s.Scale() == 1 && (site+i == 0 || l.Source != nil || hasTiles)
		})
		add(partWatermarks, (*scene).hasFlags)
		keys = append(keys, rowKey{part: partRecords, log: id})
		add(partSiteEpochs, func(s *scene, _ *sitelogs.Lane) bool {
			return p.tiles != nil && s.hasTileEpochs()
		})
		add(partPositions, (*scene).hasPointerRow)
		add(rowMarks, (*scene).hasMarks)
		add(rowMarkDetail, isCopy)
		if p.widthBesideOutcome(site) == 0 {
			add(rowDeleted, (*scene).listsReplaced)
		}
		add(rowMargin, func(s *scene, l *sitelogs.Lane) bool {
			return l.Follows && s.hasMarks(l) || l.Relay != nil && s.followsRecord()
		})
		add(partEpochs,
			func(s *scene, _ *sitelogs.Lane) bool { return s.showsEpochs() || s.selectsRecord() })
		keys = append(keys, p.layerKeys(logKey{site: site, id: id}, false)...)
		keys = append(keys, rowKey{part: footOf(site, id), log: id})
	}
	if visited && clientsLast {
		if !p.wide {
			keys = append(keys, rowKey{part: rowMargin})
		}
		keys = append(keys, rowKey{part: partClients}, rowKey{part: footOf(site, underClients)})
	}
	if p.outcomeHeight(site) > 0 {
		keys = append(keys, rowKey{part: p.outcomeRow(site)})
	}
	return append(keys, rowKey{part: footOf(site, "")}, rowKey{part: rowMargin})
}

func (p *planner) partsUnderSites() table {
	const states, statesLeast = 26, 20
	withMirror := func(shows func(*scene) bool) bool {
		return p.anyStop(func(s *scene) bool { return s.Link != nil && shows(s) })
	}
	ruler := part{Name: partEpochRuler, Size: epochruler.Height + partsApart,
		Least:    epochruler.Height + partsApart,
		Priority: keepOffsets, Draw: (*scene).drawEpochRuler}
	if p.asksFor(partEpochRuler) {
		ruler.Size, ruler.Priority, ruler.Named = epochruler.HeightLarge+partsApart, keepEpochRuler,
			true
	}
	return table{
		onlyIf(withMirror((*scene).showsStates), part{Name: partStates, Size: states + partsApart,
			Least: statesLeast + partsApart, Priority: keepStates, Draw: (*scene).drawStates,
			Named: p.in.Select.Kind == view.SelectMirror || p.asksFor(partStates)}),
		onlyIf(withMirror(func(s *scene) bool { return s.In.Cue.Parts.Shows(partEpochRuler) }),
			ruler),
		onlyIf(p.anyStop((*scene).showsCosts), p.costsPart()),
		onlyIf(withMirror((*scene).showsMachine), p.machinePart()),
		onlyIf(p.asksFor(partLifeCycle), p.lifeCyclePart()),
		onlyIf(p.asksFor(partStopSteps), stopStepsPart()),
	}
}

// hasFlags reports whether anything stands above a log. A source's watermarks are beside the point.
func (s *scene) hasFlags(l *sitelogs.Lane) bool {
	return l.Copy != nil && s.In.Cue.Parts.Shows(partWatermarks) || len(s.troubles(l)) > 0
}

// hasPointerRow reports whether a log of cells has pointers. Those of tiles are among its marks.
func (s *scene) hasPointerRow(l *sitelogs.Lane) bool {
	return !s.needsTiles() && s.In.Cue.Parts.Shows(partPositions) && len(l.Readers) > 0
}

// namesMarker reports whether a log has a control record of the subject.
func (s *scene) namesMarker(l *sitelogs.Lane) bool {
	return slices.ContainsFunc(l.Has, func(r *view.Record) bool {
		return r.Kind > view.KindTombstone && s.In.Cue.About(s.Topic, s.Part, r)
	})
}

func (s *scene) showsEpochs() bool {
	return !(s.needsTiles() && s.hasTileEpochs()) &&
		(s.In.Cue.Parts.Shows(partEpochs) || s.In.Cue.Parts.Wants(partProducerEpochs))
}

func (s *scene) showsStates() bool {
	return !s.IsLive() &&
		(s.In.Cue.Parts.Shows(partStates) || s.In.Select.Kind == view.SelectMirror)
}

func (s *scene) selectsRecord() bool {
	return s.In.Select.Kind == view.SelectRecord && s.In.Select.Topic == s.Topic
}

func (s *scene) drawStates(b draw.Box) {
	_, b = b.CutTop(partsApart, 0)
	if s.Link != nil && s.showsStates() {
		logview.Part(s.Kit, partStates, b, func() { s.state(b.Pad(sitePadding, 0)) })
	}
}

func (s *scene) drawEpochRuler(b draw.Box) {
	_, b = b.CutTop(partsApart, 0)
	if s.Link != nil && s.In.Cue.Parts.Shows(partEpochRuler) {
		logview.Part(s.Kit, partEpochRuler, b, func() { epochruler.Draw(&s.Canvas, b) })
	}
}
