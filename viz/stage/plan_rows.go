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
	hosts [][]seatedLog
	// shared has the rows of each partition, and gaps those between the hosts.
	shared [][]Row
	gaps   []Row
}

type seatedLog struct {
	partition int
	rows      []Row
	// hasShared is set on the first log of one of several partitions, which has its rows.
	hasShared bool
}

func newSeating(stops []*Model) *seating {
	first := stops[0]
	s := &seating{stops: stops, shared: make([][]Row, len(first.Partitions))}
	for i := range s.shared {
		for _, m := range stops {
			s.shared[i] = unite(s.shared[i], m.Partitions[i].Rows)
		}
		s.shared[i] = append(s.shared[i], Row{Name: rowRuler, Keep: keepRuler, Named: true})
	}
	hasLog := make([]bool, len(s.shared))
	for i := range first.Hosts {
		var logs []seatedLog
		for j, own := range first.Hosts[i].Logs {
			log := seatedLog{partition: own.Partition,
				rows:      []Row{{Name: rowRecords, Keep: fit.Essential}},
				hasShared: len(s.shared) > 1 && !hasLog[own.Partition]}
			for _, m := range stops {
				log.rows = unite(log.rows, m.Hosts[i].Logs[j].Rows)
			}
			logs, hasLog[own.Partition] = append(logs, log), true
		}
		s.hosts = append(s.hosts, logs)
	}
	for _, m := range stops {
		s.gaps = unite(s.gaps, m.Gaps)
	}
	return s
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
		old.IsForNarrow = old.IsForNarrow && row.IsForNarrow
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
func (p *planning) rows(s *seating, c planner.Columns, cramped bool) planner.Rows {
	sized := func(rows []Row) (list []planner.Row) {
		for _, row := range rows {
			list = append(list, p.sized(row, c, cramped))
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
	if len(s.shared) == 1 {
		rows.Above = sized(s.shared[0])
	}
	for i, logs := range s.hosts {
		var own []Row
		for _, log := range logs {
			if log.hasShared {
				own = append(own, s.shared[log.partition]...)
			}
			own = append(own, log.rows...)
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
}

func (p *planning) sized(r Row, c planner.Columns, cramped bool) planner.Row {
	row := planner.Row{Name: r.Name, Priority: r.Keep, Named: r.Named,
		Size: heights[r.Shape][0], Least: heights[r.Shape][1]}
	switch {
	case r.IsForNarrow && c.Name > 0:
		row.Size = 0
	case r.Name == rowRecords:
		row.Size, row.Least = usualLogRow(p.IsCompact), logRowLeast+sizeIf(c.Name > 0, 4)
		if cramped {
			row.Least = logRowCramped
		}
	case r.Name == rowRuler:
		row.Size, row.Least = flagRow-sizeIf(p.IsCompact, flagRow-textRow), textRow-1
	case r.Shape == Tables:
		row.Size = sizeIf(p.tableBeside(c) == 0, float32(tableRow*float32(p.headings))+4)
	case r.Title.Forms != nil && (c.Name == 0 || len(p.offsets) > 1): // it has a line of its own
		row.Size += textRow
	}
	return row
}
