package stage

import (
	"math"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
)

// A log that is not OneLine has a body: one row of its host, which it divides by itself. Each of
// its lines or files repeats the rows that have a mark there.

// The sizes around a body, in points.
const (
	// From wideLeast on, a diagram may stand beside it, and its labels are larger.
	wideLeast, insetGap = 576, 18
	linesApart          = 6
	rowApart            = "apart"
)

// linePlace is one line of a log.
type linePlace struct {
	axis    Axis
	rows    []rowPlace
	records draw.Box
	// Column has the offsets whose marks stand in it.
	Column
}

// isWhole reports whether a row belongs to a log as a whole, and not to some of its offsets.
func (r *Row) isWhole() bool { return r.Shape == Tables || r.Shape >= Gauges }

func (m *Model) hasBodies() bool {
	return slices.ContainsFunc(m.Hosts, func(h Host) bool {
		return slices.ContainsFunc(h.Logs, func(l Log) bool { return l.Body != OneLine })
	})
}

// offset is where a place stands among the offsets, with the share of the next one.
func (p Place) offset() (whole int64, share float32) {
	var ahead float32
	for _, leg := range p.Legs {
		ahead = draw.Lerp(ahead, float32(leg.To-p.Offset), leg.Done)
	}
	steps := float32(math.Floor(float64(ahead)))
	return p.Offset + int64(steps), ahead - steps
}

// settled is the same place without the way to it, which may lead through other lines.
func (p Place) settled() Place {
	whole, share := p.offset()
	return At(whole).Toward(whole+1, share)
}

// has reports whether a place lies in some offsets.
func (c Column) has(p Place) bool {
	whole, _ := p.offset()
	return c.From <= whole && whole < c.To
}

// within returns a mark as it stands in some offsets, or nil. One without any stands at the end.
func within(mark Mark, c Column) Mark {
	var isIn bool
	switch m := mark.(type) {
	case Line:
		m.At = m.At.settled()
		mark, isIn = m, c.has(m.At)
	case Pointer:
		m.At = m.At.settled()
		mark, isIn = m, c.has(m.At)
	case Span:
		m.From, m.To = m.From.settled(), m.To.settled()
		isIn = c.has(m.From) || m.From.Offset < c.From && c.From < m.To.Offset
		if !c.has(m.From) {
			m.ID, m.From, m.Spills = m.ID+" on", At(c.From), false
		}
		mark = m
	case Segment:
		isIn = c.From < m.To && m.From < c.To
	case Cleaner:
		isIn = c.has(m.Way)
	case Chip:
		isIn = c.has(At(m.Offset))
	case Badge:
		isIn = c.has(At(m.Offset))
	case Arc:
		isIn = c.has(At(m.From)) && c.has(At(m.To))
	default:
		isIn = c.To == math.MaxInt64
	}
	if !isIn {
		return nil
	}
	return mark
}

// rowsWithin lists the rows that have a mark in some offsets of a log at some stop.
func (s *seating) rowsWithin(host, log int, body Body, c Column) (rows []Row) {
	for _, m := range s.stops {
		own := &m.Hosts[host].Logs[log]
		for i := 0; own.Body == body && i < len(own.Rows); i++ {
			row := &own.Rows[i]
			hasMark := slices.ContainsFunc(row.Marks,
				func(m Mark) bool { return within(m, c) != nil })
			// Chips are known only once there are columns, and may stand anywhere.
			mayHaveChips := row.Marks == nil && (row.Shape == Pills || row.Shape == Tags)
			if !row.isWhole() && row.Shape != Labels && (hasMark || mayHaveChips) {
				rows = unite(rows, []Row{*row})
			}
		}
	}
	return rows
}

// offsetsOfLine are those of a line's columns. The first line and the last have all beyond them.
func (f *flowed) offsetsOfLine(n int) Column {
	c := Column{From: math.MinInt64, To: math.MaxInt64}
	if n > 0 {
		c.From = f.Cols[f.breaks[n]].From
	}
	if n+1 < len(f.breaks) {
		c.To = f.Cols[f.breaks[n+1]].From
	}
	return c
}

// flowed returns the lines of a partition in a width. Logs that share it have one.
func (p *planning) flowed(s *seating, partition int, width float32, lines int) *flowed {
	var logs int
	for i := range s.stops[0].Hosts {
		for _, log := range s.stops[0].Hosts[i].Logs {
			if log.Partition == partition {
				logs++
			}
		}
	}
	if logs > 1 || !p.hasBodies {
		lines = 1
	}
	key := flowKey{partition: partition, lines: lines, width: width}
	if p.flows[key] == nil {
		p.flows[key] = p.offsets[partition].flow(width, lines)
	}
	return p.flows[key]
}

type flowKey struct {
	partition, lines int
	width            float32
}

// lineRows lists the rows of each line of a log. It is nil if no stop draws that InLines.
func (p *planning) lineRows(ch choice, host, log int, width float32) (lines [][]Row) {
	if !slices.ContainsFunc(ch.stops,
		func(m *Model) bool { return m.Hosts[host].Logs[log].Body == InLines }) {
		return nil
	}
	partition := ch.stops[0].Hosts[host].Logs[log].Partition
	f := p.flowed(ch.seating, partition, width, ch.lines)
	for n := range f.breaks {
		own := []Row{{Name: rowRecords, Keep: fit.Essential},
			{Name: rowApart, Shape: Air, Rank: math.MaxInt, Keep: fit.Essential}}
		axis := f.line(n, 0, 0)
		if slices.Contains(axis.begins, true) {
			own = append(own, SegmentRow)
		}
		if slices.Contains(axis.quiet, false) && host == 0 && len(p.offsets) == 1 {
			own = append(own, Row{Name: rowRuler, Rank: -1})
		}
		rows := unite(ch.rowsWithin(host, log, InLines, f.offsetsOfLine(n)), own)
		hasPointers, hasTimers := hasShape(rows, Pointers), hasShape(rows, Timers)
		lines = append(lines, slices.DeleteFunc(rows, func(r Row) bool {
			return r.Shape == Arcs && hasPointers || r.Shape == Notes && hasTimers
		}))
	}
	return lines
}

func hasShape(rows []Row, shape RowShape) bool {
	return slices.ContainsFunc(rows, func(r Row) bool { return r.Shape == shape })
}

// linesTable has the heights of the rows of all lines.
func (p *planning) linesTable(lines [][]Row, isCramped bool) (table fit.Table[struct{}]) {
	const rulerRow, keysOnly = 16, 24
	for _, rows := range lines {
		for _, row := range rows {
			sized := p.sized(row, planner.Columns{}, isCramped)
			if (row.Shape == Notes || row.Shape == Timers) && hasShape(rows, Arcs) {
				sized.Size -= heights[Arcs][0] / 2 // it begins among them
			}
			switch row.Name {
			case SegmentRow.Name:
				if isCramped && len(p.offsets) > 1 { // the logs are compared by their records
					sized.Priority = KeepAir
				}
			case rowRuler:
				sized.Size, sized.Least = rulerRow, rulerRow
			case rowApart:
				sized.Name, sized.Size, sized.Least = "", linesApart, 2
			case rowRecords:
				sized.Size, sized.Least = logRow+sizeIf(p.offsets[0].List[0].IsLarge, textRow),
					logview.RecordHeightLeast+4
				if isCramped && len(lines) == 1 {
					sized.Least = keysOnly
				}
			}
			table = append(table, sized)
		}
	}
	return table
}

// bodyRoom is the height that the bodies of all logs take.
func (p *planning) bodyRoom(ch choice, c planner.Columns) (room Room) {
	width := c.Rows - p.besideLogs(c)
	for i := range ch.stops[0].Hosts {
		for j := range ch.stops[0].Hosts[i].Logs {
			var lines Room
			for _, row := range p.linesTable(p.lineRows(ch, i, j, width), ch.isCramped) {
				lines.Height += row.Size
				lines.Least += sizeIf(row.Priority == fit.Essential || row.Named,
					min(max(row.Least, sizeIf(row.Least == 0, row.Size)), row.Size))
			}
			room = room.join(lines)
			shelves := p.shelvesOf(ch.seating, i, j)
			for _, m := range ch.stops {
				log := &m.Hosts[i].Logs[j]
				own := log.Room
				if log.Body == OnShelf {
					own = shelves.room(&log.Shelf, p.px())
				}
				if ch.isCramped {
					own.Least = min(own.Least, p.Area.H/4/float32(len(m.Hosts)), logRow)
				}
				room = room.join(own)
			}
		}
	}
	if p.besideLogs(c) > 0 {
		room.Height, room.Least = max(room.Height, p.inset.Height), max(room.Least,
			sizeIf(!ch.isCramped, p.inset.Least))
	}
	return room
}

// px is the size of the labels in a body.
func (p *planning) px() float32 { return LabelPx(p.Area.W) }

// besideLogs is the width of a table or a diagram after the logs.
func (p *planning) besideLogs(c planner.Columns) float32 {
	if p.inset.Width > 0 && p.Area.W >= wideLeast && len(p.offsets) == 1 {
		return min(p.inset.Width, c.Rows/2) + insetGap
	}
	return p.tableBeside(c)
}

// placeBodies divides each body into its lines.
func (p *planning) placeBodies(l *Layout, ch choice) {
	for i := range l.hosts {
		for j := range l.hosts[i].logs {
			log := &l.hosts[i].logs[j]
			log.body, _ = log.records.CutLeft(log.records.W-l.table, 0)
			log.shelves = p.shelvesOf(ch.seating, i, j)
			lines := p.lineRows(ch, i, j, log.body.W)
			if lines == nil {
				continue
			}
			f := p.flowed(ch.seating, log.partition, log.body.W, ch.lines)
			plan := p.linesTable(lines, ch.isCramped).Fit(log.body.H, p.Demands)
			l.Dropped = append(l.Dropped, plan.Dropped...)
			if f.hidesNamed && l.Lacking > 0 {
				l.Dropped = append(l.Dropped, rowRecords)
			}
			l.Axes[log.partition] = f.Axis
			box, sizes := log.body, plan.Table
			for n, rows := range lines {
				line := linePlace{axis: f.line(n, box.X, box.Right()), Column: f.offsetsOfLine(n)}
				for _, row := range rows {
					box.H, sizes = sizes[0].Size, sizes[1:]
					line.rows = append(line.rows, rowPlace{Row: row, box: box})
					box.Y += box.H
				}
				line.records = find(line.rows, rowRecords, 0)
				log.lines = append(log.lines, line)
			}
			if len(lines) == 1 {
				l.Axes[log.partition], log.records = log.lines[0].axis, log.lines[0].records
			}
		}
	}
}
