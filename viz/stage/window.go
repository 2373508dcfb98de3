package stage

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
)

// Window describes logs that scroll. They cannot be planned from their offsets, so all records get
// one size, the same as in the clients, and each moment chooses its own columns.
type Window struct {
	// Records are those whose words must fit.
	Records []Worded
	// Longest is the number of records that a log should hold, and Wanted that of its places where
	// there is room.
	Longest, Wanted float32
	Tags            TagRoom
	Lane            Lane

	IsLarge bool
	// IsRunning is set for a cluster whose clock runs. Its logs fill the width.
	IsRunning bool
	// IsOneBox is set if the only host stands for all brokers, and has the leaders' logs.
	IsOneBox bool
	// IsAbreast gives each partition a column, so that the hosts keep their height.
	IsAbreast bool
	// IsCrowded lets records lose their words, so that a large cluster stays whole.
	// If it IsSqueezed, they may become mere tiles.
	IsCrowded, IsSqueezed bool
	// HasWholeRecords keeps the words of the records even then.
	HasWholeRecords bool
}

// TagRoom is the widest kind of words that the records have on their edges.
type TagRoom uint8

// The kinds.
const (
	NoTags TagRoom = iota
	WordTags
	BadgeTags
	NumberedTags
	PhraseTags
)

// Lane is what passes between the producers and the first host.
type Lane uint8

// The lanes.
const (
	NoLane        Lane = iota
	PlainLane          // a heading
	CountdownLane      // a heading and a countdown
	PressedLane        // messages with buttons
	AttemptsLane       // arrows from batches that stand above their columns
	LedgersLane        // the same, with the clients' records in the columns of the log
)

// The sizes of a window, in points.
const (
	cellGap, filedGap, poleGap = 4, 8, 12 // between records: plain, with files, with a flag
	gapLeast                   = 3
	tagLine                    = 14 // of the words on a record's edge
	denseLine                  = 16 // of words, on a phone
	phoneWidth                 = 480

	batchHeight = 40
	batchesRow  = logview.MarkerHeight + batchHeight + cellGap

	ledgerHead, ledgerTile = invite.Height + 2, 36
	ledgerCard             = ledgerHead + ledgerTile + tagLine + 2
)

// leastCell is the size in which every record can be read, and a marker has its word.
func (w *Window) leastCell(t *theme.Theme) draw.Pt {
	const margins, widest, markerWithWord = 6, 110, 38
	widths := [...]float32{NoTags: 38, WordTags: 41, BadgeTags: 43, NumberedTags: 49,
		PhraseTags: 68}
	size, words := draw.P(widths[w.Tags], logview.RecordHeightLeast), t.Words(theme.Body)
	if w.Lane == LedgersLane {
		size.Y = ledgerTile
	}
	for _, r := range w.Records {
		width := max(words.Bold().Width(r.Key), words.Width(r.Value))
		if r.Signs != nil {
			width, size.Y = words.Bold().Width(r.Signs[0]), markerWithWord
		}
		size.X = max(size.X, min(width+margins, widest))
	}
	return size
}

// usualCell is the size of a record where there is room.
func (w *Window) usualCell(t *theme.Theme) draw.Pt {
	const largeWidth, largeHeight = 88, 70
	size := draw.P(logview.RecordWidth, logview.RecordHeight)
	if w.IsLarge {
		size = draw.P(largeWidth, largeHeight)
	} else if w.Lane == LedgersLane {
		size.Y = ledgerTile
	}
	return draw.P(max(size.X, w.leastCell(t).X), size.Y)
}

// Record is the usual and the least room of one in a client.
func (w *Window) Record(t *theme.Theme) (usual, least draw.Pt) {
	usual, least = w.usualCell(t), w.leastCell(t)
	return draw.P(usual.X+cellGap, usual.Y), draw.P(least.X+cellGap, least.Y)
}

// IsDense reports whether the picture shares a phone's screen with its words and its cards.
func (w *Window) IsDense(width float32) bool { return w.IsRunning && width < phoneWidth }

// planWindow lays out a scene whose logs scroll.
func planWindow(s Scene) *Layout {
	const edge = 2
	s.Area, s.Demands.Large = s.Area.Pad(0, edge), nil // large records are as high as they are wide
	p, cast := &planning{Scene: &s, abreast: 1}, s.Cast
	p.surveyWindow()
	seats := newSeating(s.Apart, p.abreast)
	if s.Window.Lane == LedgersLane { // their cards are rows of the picture
		cast = planner.Cast{Record: cast.Record, RecordLeast: cast.RecordLeast, Dense: true}
	}
	l := &Layout{Layout: planner.Plan(s.Stage, cast, p.windowBrokers(seats)), title: p.title,
		window: s.Window, gap: p.gap, abreast: p.abreast, isCompact: s.IsCompact}
	l.cell = p.cellIn(l.Columns)
	l.place(seats)
	for _, host := range l.hosts {
		for _, log := range host.logs {
			if !log.isMinor {
				l.cell.Y = min(l.cell.Y, log.records.H-2*p.marginOf(log.records.H, l.cell.Y))
			}
		}
	}
	l.placeTrays(&s)
	bottom := l.Body.Bottom()
	l.eachCard(func(card *planner.Card) { bottom = max(bottom, card.Box.Bottom()+filedGap) })
	if spare := s.Area.Bottom() - bottom; s.Window.IsCrowded && !s.IsCentred && spare > textRow {
		s.IsCentred, s.Area = true, s.Area.Pad(0, spare/2-textRow/2-edge) // it gets all the height
		return planWindow(s)
	}
	return l
}

// surveyWindow sizes the names of the logs and the gaps between records, and finds how many
// partitions can stand side by side.
func (p *planning) surveyWindow() {
	const plainName, nameShare = 40, 0.3
	p.title, p.gap = cellGap, cellGap
	columns := 1
	for _, m := range p.Apart {
		for i := range m.Partitions {
			columns = max(columns, m.Partitions[i].Column+1)
		}
		for i := range m.Hosts {
			for j := range m.Hosts[i].Logs {
				switch log := &m.Hosts[i].Logs[j]; {
				case log.Name.IsData || log.State.Forms != nil:
					name := p.Theme.Data(theme.Body).Width(m.Partitions[log.Partition].Name)
					p.title = max(p.title,
						min(max(name, logview.RecordWidth)+poleGap, p.Area.W*nameShare))
				case log.Name.Forms != nil:
					p.title = max(p.title, plainName)
				}
				if slices.ContainsFunc(m.Hosts[i].Logs[j].Rows, isInRuler) {
					p.gap = poleGap
				}
			}
		}
	}
	if p.Window.IsAbreast {
		p.abreast = p.fitAbreast(columns)
	}
}

func isInRuler(r Row) bool { return r.InRuler }

// fitAbreast breaks some columns into lines of equal length, as far as the height has room.
func (p *planning) fitAbreast(columns int) int {
	const columnLeast, lineLeast, clientsHeight, besideShare = 76, 30, 190, 0.6
	width, height := p.Area.W*besideShare, p.Area.H-clientsHeight/3
	if p.Area.W < 2*phoneWidth { // the clients stand above and below
		width, height = p.Area.W-columnLeast, p.Area.H-clientsHeight
	}
	wanted := (columns-1)/max(int(width/columnLeast), 2) + 1
	lines := min(wanted, max(int(height/lineLeast)/len(p.Apart[0].Hosts), 1))
	return (columns-1)/lines + 1
}

// windowBrokers describes the hosts to the planner.
func (p *planning) windowBrokers(s *seating) planner.Brokers {
	const columnsLeast, columnsUsual = 3, 6
	const nameWidth, nameWidthLeast, nameHeight, nameHeightLeast = 90, 76, 59, 43
	w, first := p.Window, s.stops[0]
	b := planner.Brokers{Linked: !w.IsOneBox, Names: planner.NamesBeside,
		Name: draw.P(nameWidth, nameHeight), NameLeast: draw.P(nameWidthLeast, nameHeightLeast),
		Rows: func(c planner.Columns) planner.Rows { return p.windowRows(s, c) }}
	logOf := func(columns, cell float32) float32 {
		return p.title + cellGap + float32(columns*(cell+p.gap))
	}
	least := w.leastCell(p.Theme).X
	b.Width = planner.Width{Least: logOf(min(w.Longest, columnsLeast), least),
		Usual: logOf(min(w.Longest, columnsUsual), least),
		Most:  logOf(w.Wanted, w.usualCell(p.Theme).X)}
	for i := range first.Hosts {
		b.Owners = append(b.Owners, first.Hosts[i].Owners)
	}
	switch {
	case w.IsOneBox:
		title := nodeview.Label{Name: first.Hosts[0].Label.Name, Shape: nodeview.Server}
		b.Names, b.Name = planner.NamesAbove, draw.P(title.Width(p.Theme), textRow)
		b.NameLeast = b.Name
	case w.Lane == AttemptsLane:
		b.Names, b.Name.Y, b.NameLeast.Y = planner.NamesAbove, textRow, textRow
	case w.IsCrowded:
		p.crowd(s, &b)
	case w.IsRunning:
		b.Names = planner.NamesAsRoomAllows
	}
	if w.IsRunning {
		b.Width.Most = p.Area.W
		p.reserveButtons(first.Hosts, &b)
	}
	return b
}

// crowd gives the partitions their width. The hosts keep only their numbers, if a narrow picture
// has no height for names above the logs.
func (p *planning) crowd(s *seating, b *planner.Brokers) {
	const columnLeast, columnUsual, numberWidth, namedHeight, clientsHeight = 44, 96, 30, 74, 150
	b.Width = planner.Width{Least: columnLeast * float32(p.abreast), Most: p.Area.W,
		Usual: max(columnUsual*float32(p.abreast), b.Width.Usual)}
	b.Width.Least = max(b.Width.Least, min(b.Width.Usual, p.Area.W/3))
	if p.Area.W >= phoneWidth {
		return
	}
	b.NameLeast.X = numberWidth
	if len(s.hosts[0]) == 1 && namedHeight*float32(len(s.hosts))+clientsHeight <= p.Area.H {
		b.Names = planner.NamesAsRoomAllows
	}
}

// cellIn is the size of a record with which the logs and the consumers hold all of theirs.
func (p *planning) cellIn(c planner.Columns) draw.Pt {
	const upright, twoLines, runningPlaces = 0.95, 40, 5.01
	usual, least := p.Window.usualCell(p.Theme), p.Window.leastCell(p.Theme)
	room := columnOf(draw.Box{W: c.Rows}, 0, p.abreast).W - p.title - cellGap
	width := min(c.Record-cellGap, room/max(p.Window.Longest, 1)-p.gap)
	width = max(width, min(least.X, room/2))
	height := min(usual.Y, max(width*upright, twoLines))
	if p.abreast > 1 { // its logs are short, and its brokers' buttons need the height
		width, height = min(width, least.X), usual.Y
		if p.Window.IsCrowded {
			width = min(max(width, room/runningPlaces-p.gap), usual.X)
			height = max(height, width+textRow/2)
		}
	} else if p.IsCompact {
		height = min(height, max(logview.HeightForLabel(width), logview.RecordHeight))
	}
	return draw.P(width, height)
}

// columnOf is one partition's part of a row.
func columnOf(row draw.Box, column, abreast int) draw.Box {
	gap := min(filedGap, row.W/float32(12*abreast))
	if abreast > 1 {
		pitch := (row.W + gap) / float32(abreast)
		row.X, row.W = row.X+float32(pitch*float32(column%abreast)), pitch-gap
	}
	return row
}

// CellHeight is that of every record.
func (l *Layout) CellHeight() float32 { return l.cell.Y }

// HasNumbersOnly reports whether the hosts have no room for their names and states.
func (l *Layout) HasNumbersOnly() bool {
	const nameLeast = 50
	return l.Name > 0 && l.Name < nameLeast
}

// HasRuler reports whether the offsets of a partition have found room.
func (l *Layout) HasRuler(partition int) bool {
	return !find(l.shared[partition], rowRuler, 0).Empty()
}

// Places is how many columns a partition's logs have room for.
func (l *Layout) Places(partition int) int {
	const twoLeast = 44
	width := l.windowOf(partition).W
	if l.window.IsRunning && width >= twoLeast {
		return max(int(width/(l.cell.X+l.gap)), 2)
	}
	return max(int(width/(l.cell.X+l.gap)), 1)
}

// windowOf is the room for a partition's columns, as far as its width goes.
func (l *Layout) windowOf(partition int) draw.Box {
	_, b := columnOf(l.rowsBox, l.columns[partition], l.abreast).CutLeft(l.title, 0)
	return b
}

// Scrolled is the layout with the columns of one moment, for each partition.
func (l *Layout) Scrolled(columns [][]Column) *Layout {
	own := *l
	own.Axes = make([]Axis, len(columns))
	for i, cols := range columns {
		b, places := l.windowOf(i), float32(max(l.Places(i), len(cols)))
		if !l.window.IsRunning {
			b.W = min(b.W, float32(places*(l.cell.X+l.gap)))
		}
		own.Axes[i] = Axis{Cols: cols, X: b.X, Pitch: b.W / places, Limit: b.Right()}
	}
	return &own
}

// cellAt is the box of an offset's record in a log or, if that is out of view, the nearest one.
func (l *Layout) cellAt(log *logPlace, offset int64) draw.Box {
	axis, b := &l.Axes[log.partition], log.records
	b = b.Pad(0, max((b.H-l.cell.Y)/2, min(gapLeast, b.H/20)))
	b.X, b.W = max(min(axis.Left(offset), axis.Limit-axis.Pitch), axis.X), axis.Pitch
	gap := l.gap
	if log.inFiles {
		gap = max(gap, filedGap)
	}
	return b.Pad(min(gap, b.W/6)/2, 0)
}
