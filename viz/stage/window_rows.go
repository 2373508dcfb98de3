package stage

import (
	"slices"
	"strconv"

	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
)

// The rows that only a window has.
const (
	rowMinor   = "other records"
	rowLane    = "lane"
	rowResults = "results"
	rowTags    = "tags"
	rowLogGap  = "log gaps"
)

// windowRows lists every row of a picture whose logs scroll.
func (p *planning) windowRows(s *seating, c planner.Columns) planner.Rows {
	const ledgerLink = 7
	rows, cell := p.rows(choice{seating: s, isCramped: p.Window.IsCrowded}, c), p.cellIn(c)
	rows.Record.X, rows.Record.Y = cell.X+cellGap, cell.Y
	for i := range rows.Over {
		rows.Over[i] = planner.Row{Name: rowLane + strconv.Itoa(i), Priority: fit.Essential}
		for _, m := range s.stops {
			var height float32
			for j := range m.Hosts[i].Above {
				height += m.Hosts[i].Above[j].height(p.abreast, c.Name > 0, p.lineOfWords())
			}
			rows.Over[i].Size = max(rows.Over[i].Size, height)
		}
	}
	lane := &rows.Over[0]
	lane.Name, lane.Size = rowLane, max(lane.Size, p.laneHeight())
	if p.Window.Lane == LedgersLane {
		rows.Below = []planner.Row{{Name: rowResults, Size: ledgerLink + ledgerCard,
			Priority: fit.Essential}}
	} else if !p.Window.IsCrowded {
		lane.Priority, lane.Named = KeepDetail, true
	}
	return rows
}

// lineOfWords is the height of a heading.
func (p *planning) lineOfWords() float32 {
	if p.Window.IsDense(p.Area.W) {
		return denseLine
	}
	return flagRow
}

func (p *planning) laneHeight() float32 {
	const pressed, network, ledger = 84, 48, 59
	switch p.Window.Lane {
	case CountdownLane:
		return flagRow
	case PressedLane:
		return pressed
	case AttemptsLane: // on a phone, the network has the gap under the producer too
		return batchesRow + network + sizeIf(p.Window.IsDense(p.Area.W), filedGap)
	case LedgersLane:
		return ledgerCard + ledger
	case PlainLane:
		return p.lineOfWords()
	}
	return 0
}

// margin is the usual room above and below the records of a log.
func (p *planning) margin() float32 {
	hasBars := slices.ContainsFunc(p.Apart[0].Hosts[0].Logs, func(log Log) bool {
		return !log.InFiles && slices.ContainsFunc(log.Rows, func(r Row) bool {
			return r.Shape == Bars
		})
	})
	if p.IsCompact || p.Window.Lane == LedgersLane || hasBars && p.Window.IsDense(p.Area.W) {
		return logview.LogPaddingLeast
	}
	return logview.LogPadding
}

// marginLeast is that room in a squeezed log.
const marginLeast = 2

// marginOf is that room in a log of some height, whose records would like another.
func (p *planning) marginOf(height, cell float32) float32 {
	least := min(p.Window.leastCell(p.Theme).Y, cell) + 2*marginLeast
	ease := theme.Phase(height, least, cell+2*p.margin())
	return marginLeast + float32(ease*(p.margin()-marginLeast))
}

// fitToWindow changes the heights that a row has beside logs that do not scroll.
func (p *planning) fitToWindow(r Row, row *planner.Row, c planner.Columns) {
	const minor, minorLeast, crowdedLeast, tileLeast, grip = 34, 23, 24, 14, 32
	w := p.Window
	switch {
	case r.Name == rowRecords:
		row.Size = p.cellIn(c).Y + 2*p.margin()
		row.Least = w.leastCell(p.Theme).Y + 2*marginLeast
		if w.IsSqueezed && !w.HasWholeRecords {
			row.Least = tileLeast
		} else if w.IsCrowded && !w.HasWholeRecords {
			row.Least = crowdedLeast
		}
	case r.Name == rowMinor:
		row.Size, row.Least = minor, minorLeast
	case r.Name == rowRuler && p.gap == poleGap: // it has a flag
		*row = planner.Row{Name: r.Name, Size: logview.MarkerHeight, Priority: KeepPointers,
			Named: !w.IsCrowded}
	case r.Name == rowRuler:
		row.Size, row.Least = min(textRow, p.lineOfWords()), denseLine
		row.Priority = KeepBackground
		row.Named = !w.IsCrowded && (w.IsRunning || len(p.Apart[0].Partitions) == 1)
	case r.Name == rowLogGap:
		row.Size, row.Least = filedGap-sizeIf(p.IsCompact || w.IsCrowded, cellGap), gapLeast
	case r.Name == rowTags:
		row.Size, row.Least = p.tagRoom()
		if w.IsCrowded || p.hasBadgesOverFiles() { // they would cover the words of a later row
			row.Priority = KeepWires
		}
	case r.InRuler:
		row.Size = 0
	case r.Shape == Flags:
		row.Size, row.Least = logview.MarkerHeight+cellGap, 0
	case r.Shape == Pointers && w.IsRunning && !w.IsCrowded && w.Lane != LedgersLane:
		row.Size, row.Least = grip, grip // they can be dragged
	case r.Shape == Pointers:
		row.Size, row.Least = textRow, denseLine
	}
}

// tagRoom is the usual and the least height under a log for the words on its records' edges.
func (p *planning) tagRoom() (usual, least float32) {
	switch w := p.Window; {
	case w.Lane == AttemptsLane:
		return tagLine, tagLine
	case w.Lane == LedgersLane, w.IsCrowded:
		return filedGap, filedGap
	case w.IsDense(p.Area.W) && w.Tags == BadgeTags:
		return cellGap, 1
	case p.hasBadgesOverFiles():
		return cellGap, marginLeast
	}
	return 0, 0
}

// hasBadgesOverFiles reports whether a saved record's badge may hang over the name of its file.
func (p *planning) hasBadgesOverFiles() bool {
	return p.Window.IsRunning &&
		slices.ContainsFunc(p.Apart[0].Hosts[0].Logs, func(log Log) bool { return log.InFiles })
}
