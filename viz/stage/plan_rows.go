package stage

import (
	"slices"

	"highwater/text/sorting"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
)

// The stage's own rows. A warning names those that have found no room.
const (
	rowRecords = "records"
	rowRuler   = "offsets"
	rowNotice  = "weakened"
	rowHeld    = "announcement"
	rowBridge  = "bridge"
)

// The heights of rows, in points.
const (
	barRow, barRowLeast = logview.BarHeight + 4, 20
	flagRow             = logview.MarkerHeight + 2
	textRow             = 18
	tableRow            = 15
	cleanerHeight       = 24
	logRow              = logview.RecordHeight + 2*logview.LogPadding
	logRowCompact       = logview.RecordHeight + 2*logview.LogPaddingLeast
	logRowLeast         = 46
	logRowCramped       = 36
	bridgeRow           = 28
)

// The values of Row.Keep, in the order in which rows are dropped. The planner drops the clients'
// cards between them.
const (
	KeepAir = iota
	keepHeader
	KeepBackground // what a log has been through
	KeepWires      = planner.KeepProducers + iota
	KeepTable
	keepRuler
	KeepDetail = planner.KeepConsumers + iota
	KeepCleaner
	KeepSpans
	KeepPointers
	KeepChips
	KeepLines
	KeepNamedWires
	KeepRails = planner.KeepNamedProducers + iota
	KeepLimits
	keepNotice = planner.KeepOutcomes + iota
)

// seating has every row that some stop has, for one choice of hosts.
type seating struct {
	stops []*Model
	hosts [][]seatedLine
	// shared has the rows above each partition. They stand above all hosts, unless hasSharedInside.
	shared          [][]Row
	hasSharedInside bool
	// gaps are the rows between the hosts, and below those under the last.
	gaps, below []Row
}

// seatedLine is some logs of a host that stand side by side, and so share their rows.
type seatedLine struct {
	// logs are indexes into the host's. heads are those that are the first of their partitions.
	logs, heads []int
	// shared are the rows of those partitions.
	shared, rows []Row
}

// newSeating puts so many logs that scroll side by side. With 0 they do not scroll.
func newSeating(stops []*Model, abreast int) *seating {
	first := stops[0]
	s := &seating{stops: stops, shared: make([][]Row, len(first.Partitions)),
		hasSharedInside: abreast > 0 || len(first.Partitions) > 1}
	for _, m := range stops {
		for i := range m.Partitions {
			for _, row := range m.Partitions[i].Rows {
				if row.Rank > 0 {
					s.below = unite(s.below, []Row{row})
				} else {
					s.shared[i] = unite(s.shared[i], []Row{row})
				}
			}
		}
		s.gaps, s.below = unite(s.gaps, m.Gaps), unite(s.below, m.Footer)
	}
	for i := range s.shared {
		if !first.Partitions[i].IsMinor && !first.hasBodies() {
			s.shared[i] = append(s.shared[i], Row{Name: rowRuler, Keep: keepRuler, Named: true})
		}
	}
	hasHead := make([]bool, len(s.shared))
	for i := range first.Hosts {
		lines := s.linesOf(i, abreast)
		for n := range lines {
			s.fill(&lines[n], i, hasHead)
			if abreast > 0 {
				lines[n].rows = unite(lines[n].rows, []Row{{Name: rowTags, Rank: 1}})
			}
			if abreast > 0 && n < len(lines)-1 && lines[n].rows[0].Name != rowMinor {
				lines[n].rows = append(lines[n].rows, Row{Name: rowLogGap, Keep: fit.Essential})
			}
		}
		s.hosts = append(s.hosts, lines)
	}
	return s
}

// linesOf groups the logs of a host. Side by side, every host has the same lines.
func (s *seating) linesOf(host, abreast int) (lines []seatedLine) {
	first := s.stops[0]
	for i := 0; abreast > 1 && i < len(first.Partitions); i++ {
		for len(lines) <= first.Partitions[i].Column/abreast {
			lines = append(lines, seatedLine{})
		}
	}
	for j, log := range first.Hosts[host].Logs {
		if abreast > 1 {
			line := &lines[first.Partitions[log.Partition].Column/abreast]
			line.logs = append(line.logs, j)
		} else {
			lines = append(lines, seatedLine{logs: []int{j}})
		}
	}
	if lines == nil { // its name needs the height
		return []seatedLine{{}}
	}
	return lines
}

// fill gives a line the rows of its logs. hasHead marks the partitions that an earlier one has.
func (s *seating) fill(line *seatedLine, host int, hasHead []bool) {
	line.rows = []Row{{Name: rowRecords, Keep: fit.Essential}}
	for _, j := range line.logs {
		partition := s.stops[0].Hosts[host].Logs[j].Partition
		if s.stops[0].Partitions[partition].IsMinor {
			line.rows[0] = Row{Name: rowMinor, Keep: KeepAir}
		}
		for _, m := range s.stops {
			log := &m.Hosts[host].Logs[j]
			for i := range log.Rows {
				if log.Body == OneLine || log.Rows[i].isWhole() {
					line.rows = unite(line.rows, log.Rows[i:i+1])
				}
			}
		}
		if s.hasSharedInside && !hasHead[partition] {
			line.heads, hasHead[partition] = append(line.heads, j), true
			line.shared = unite(line.shared, s.shared[partition])
		}
	}
}

// unite adds the rows of one more stop.
func unite(known, rows []Row) []Row {
	for _, row := range rows {
		i := slices.IndexFunc(known,
			func(r Row) bool { return r.Name == row.Name && r.Index == row.Index })
		if i < 0 {
			row.Marks = nil
			known = append(known, row)
			continue
		}
		old := &known[i]
		old.Keep, old.Named = max(old.Keep, row.Keep), old.Named || row.Named
		old.IsForNarrow, old.Room = old.IsForNarrow && row.IsForNarrow, old.Room.join(row.Room)
	}
	sorting.Stable(known, byRank)
	return known
}

func (s *seating) anyHost(test func(*Host) bool) bool {
	return slices.ContainsFunc(s.stops, func(m *Model) bool {
		for i := range m.Hosts {
			if test(&m.Hosts[i]) {
				return true
			}
		}
		return false
	})
}

// rows lists every row of the picture with its heights.
func (p *planning) rows(ch choice, c planner.Columns) planner.Rows {
	s, cramped := ch.seating, ch.isCramped
	var body Room
	if p.hasBodies {
		body = p.bodyRoom(ch, c)
	}
	sized := func(rows []Row) (list []planner.Row) {
		for _, row := range rows {
			own := p.sized(row, c, cramped)
			if p.hasBodies && row.Name == rowRecords {
				own.Size, own.Least = max(body.Height, 1), body.Least
			}
			list = append(list, own)
		}
		return list
	}
	header := planner.Row{Name: s.stops[0].Header.ID, Priority: keepHeader}
	notice := planner.Row{Name: rowNotice, Priority: keepNotice, Named: true}
	for _, m := range s.stops {
		header.Size = max(header.Size, m.Header.height(p.Theme, p.Area.W))
		notice.Size = max(notice.Size, m.Notice.Height(p.Theme, p.Area.W))
	}
	rows := planner.Rows{Cramped: cramped, Header: []planner.Row{header, notice}}
	hasWire := slices.ContainsFunc(s.gaps, func(r Row) bool { return r.Shape == Wire })
	rows.Between = sized(slices.DeleteFunc(slices.Clone(s.gaps),
		func(r Row) bool { return hasWire && r.Shape == Air }))
	if !s.hasSharedInside {
		rows.Above = sized(s.shared[0])
	}
	rows.Below = sized(s.below)
	for i, lines := range s.hosts {
		var own []Row
		for _, line := range lines {
			own = slices.Concat(own, line.shared, line.rows)
		}
		rows.Inside, rows.Over = append(rows.Inside, sized(own)), append(rows.Over, p.held(s, i))
	}
	return rows
}

// held is for a message that waits above a host. Only a phone keeps its gaps unequal.
func (p *planning) held(s *seating, host int) planner.Row {
	waits := slices.ContainsFunc(s.stops, func(m *Model) bool {
		return slices.ContainsFunc(m.Messages, func(message Message) bool {
			return message.Shape == Held && !message.IsRefused && m.host(message.To) == host
		})
	})
	if s.stops[0].Hosts[host].Bridge.ID != "" {
		return planner.Row{Name: rowBridge, Size: bridgeRow, Least: flagRow - 2,
			Priority: fit.Essential}
	}
	return planner.Row{Name: rowHeld, Size: sizeIf(waits && p.IsCompact, flagRow), Least: 1,
		Priority: KeepAir}
}

// usualLogRow is the height of a log that is not squeezed.
func usualLogRow(isCompact bool) float32 {
	if isCompact {
		return logRowCompact
	}
	return logRow
}

// heights has the usual and the least one of each shape. A least one of 0 cannot shrink.
var heights = [...][2]float32{
	Flags: {flagRow, logview.MarkerHeight}, Bars: {barRow, barRowLeast}, Pills: {flagRow},
	Tags: {textRow}, Pointers: {flagRow, textRow}, Sweep: {cleanerHeight + 6, cleanerHeight},
	Tables: {}, Wire: {20}, Countdown: {36}, Air: {16, 1},
	Labels: {labelRow}, Beside: {labelRow + logRow, labelRow + logRowCramped}, Arcs: {22, 6},
	Notes: {34, 1}, Timers: {48, 1}, Gauges: {48, 34}, Maps: {28}, Inset: {},
}

func (p *planning) sized(r Row, c planner.Columns, cramped bool) planner.Row {
	row := planner.Row{Name: r.Name, Priority: r.Keep, Named: r.Named,
		Size: heights[r.Shape][0], Least: heights[r.Shape][1]}
	switch {
	case p.Window != nil:
		p.fitToWindow(r, &row, c)
	case r.IsForNarrow && c.Name > 0:
		row.Size = 0
	case r.Name == rowRecords:
		row.Size, row.Least = usualLogRow(p.IsCompact), logRowLeast+sizeIf(c.Name > 0, 4)
		if cramped {
			row.Least = logRowCramped
		}
	case r.Name == rowRuler && p.HasNamesAbove: // it would stand far from the records
		row.Size = 0
	case r.Name == rowRuler:
		row.Size, row.Least = flagRow-sizeIf(p.IsCompact, flagRow-textRow), textRow-1
	case r.Shape == Inset && (r.Room.Width == 0 || p.besideLogs(c) == 0):
		row.Size, row.Least = r.Room.Height, r.Room.Least
	case r.Shape == Tables:
		row.Size = sizeIf(p.tableBeside(c) == 0, float32(tableRow*float32(p.headings))+4)
	// It has a line of its own.
	case r.Title.Forms != nil && !p.hasBodies && (c.Name == 0 || len(p.offsets) > 1):
		row.Size += textRow
	}
	return row
}
