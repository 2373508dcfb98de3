package stage

import (
	"slices"
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
)

// TrayHeight is that of a cell in a client's card beside logs that do not scroll, in points.
const TrayHeight = 42

// TileRoom is what a record outside the subject takes of a tray, in points.
const TileRoom = 16 + cellGap

// Tray is the records that a client holds: those that it has yet to send, or has received.
type Tray struct {
	Kind  TrayKind
	Cells []Received
	// Count is the number of records in a Queue or in Batches, which may have cells for fewer.
	Count int
	// First is the offset above which Batches begin.
	First int64
	// Instead stands in an outline where no record has come.
	Instead Text
}

// TrayKind is how a tray places its cells.
type TrayKind uint8

// The kinds of trays.
const (
	Latest  TrayKind = iota // as many of the last as fit
	Outbox                  // one, or an empty place
	Queue                   // the first that fit, and the number of the others
	Batches                 // the same, in the columns of the first log
	Ledger                  // the last that fit, in those columns
)

// Received is a record in a client's tray, or on its way there.
type Received struct {
	logview.Cell
	// Left is the share of its way that it has yet to come.
	Left float32
	// From is the command that selects the record in its log, from which it flies. It may be empty.
	From string
	// Fetch, if set, are the lines of a request that keeps its place at first.
	Fetch []string
	// Replaces, if set, stands in its place until it has arrived.
	Replaces *logview.Cell

	// Tag stands on its lower edge, and Number above it.
	Tag, Number Chip
	// Batch is the same for the cells that are sent together.
	Batch int
	// IsPinned keeps it in view, even if later ones then have no room.
	IsPinned bool
}

// TrayWidth is the width that a cell needs in a client's card.
func TrayWidth(t *theme.Theme, c logview.Cell) float32 {
	return max(c.Width(t, theme.Body), logview.RecordWidth)
}

// placeTrays gives the clients of a ledger their rows, and lowers the cell to the trays' height.
func (l *Layout) placeTrays(s *Scene) {
	l.eachCard(func(card *planner.Card) {
		if card.Records.H > 0 && card.Side != draw.Up && card.Side != draw.Left &&
			!l.window.IsCrowded {
			l.cell.Y = min(l.cell.Y, card.Records.H)
		}
	})
	if l.window.Lane != LedgersLane {
		return
	}
	card := func(client *planner.Client, side draw.Side, row draw.Box) []planner.Card {
		b := draw.B(l.hosts[0].Box.X, row.Y, l.hosts[0].Box.W, row.H)
		head, rest := b.Pad(filedGap, 0).CutTop(ledgerHead, 0)
		label := nodeview.Label{Name: client.Name, Shape: client.Shape, Px: nodeview.NameSize}
		name, status := head.CutLeft(label.Width(s.Theme), filedGap)
		rest.H = min(rest.H-tagLine/2, ledgerTile)
		return []planner.Card{{Client: client, Side: side, Box: b, Name: name, Records: rest,
			Lines: []draw.Box{status}}}
	}
	host, results := &l.hosts[0], l.Row(rowResults)
	l.Producers = card(&s.Cast.Producers[0], draw.Up,
		draw.Box{Y: host.Box.Y - host.GapAbove, H: min(ledgerCard, host.GapAbove-gapLeast)})
	results, _ = results.CutBottom(min(ledgerCard, results.H-gapLeast), 0)
	l.Consumers = card(&s.Cast.Consumers[0], draw.Down, results)
}

// trayRow is the height of a tray that stands in the columns of a log.
type trayRow struct {
	y, height float32
	// foot is the lower edge of the card, from which its requests leave.
	foot            float32
	hasButtonsAbove bool
}

func (l *Layout) trayRow(card *planner.Card) trayRow {
	row := trayRow{y: card.Records.Y, height: card.Records.H, foot: card.Box.Bottom()}
	switch {
	case l.window == nil:
	case l.window.Lane == LedgersLane:
		row.hasButtonsAbove = true
	case l.window.Lane != AttemptsLane, len(l.Producers) == 0:
	case card.Client == l.Producers[0].Client && l.hosts[0].GapAbove >= batchesRow:
		row.y, row.height = row.foot+logview.MarkerHeight-gapLeast, batchHeight
		row.foot += batchesRow
	}
	return row
}

// columnPlaces has the box of each cell of a tray in the log's columns, which is empty for one that
// has no room. rest is the place after them.
func (l *Layout) columnPlaces(t *Tray, card *planner.Card) (places []draw.Box, rest draw.Box) {
	axis, row := &l.Axes[0], l.trayRow(card)
	room, first := l.Places(0), 0
	rest = l.cellAt(&l.hosts[0].logs[0], 0)
	if t.Kind == Ledger {
		first, rest.X = max(len(t.Cells)-room, 0), axis.X+l.gap/2
	} else {
		room = min(max(t.Count, 1), room)
		rest.X = min(l.cellAt(&l.hosts[0].logs[0], t.First).X,
			axis.Limit-float32(float32(room)*axis.Pitch)+l.gap/2)
		if t.Count > room {
			room-- // for their count
		}
	}
	rest.Y, rest.H = row.y, row.height
	places = make([]draw.Box, len(t.Cells))
	for i := first; i < min(len(places), first+room); i++ {
		places[i], rest = rest, rest.Shift(axis.Pitch, 0)
	}
	return places, rest
}

// outbox is the place from which a producer's records leave.
func (l *Layout) outbox(card *planner.Card) draw.Box {
	if card.Records.Empty() {
		return around(card.Box.Mid(), l.cell.X, l.cell.Y)
	}
	return around(card.Records.Mid(), min(l.cell.X, card.Records.W), min(l.cell.Y, card.Records.H))
}

func (p *painter) paintTray(t *Tray, card *planner.Card, room draw.Box) {
	switch {
	case t.Kind >= Batches:
		p.paintInColumns(t, card)
	case t.Instead.Forms != nil:
		p.paintInstead(t.Instead, room)
	case room.Empty():
	case p.window == nil:
		p.paintNarrowed(t.Cells, room)
	case t.Kind == Outbox && t.Cells == nil:
		p.paintVacancy(p.outbox(card))
	case t.Kind == Outbox:
		t.Cells[0].Draw(p.Kit, p.outbox(card))
	case t.Kind == Queue && !p.window.IsRunning:
		p.paintQueue(t, p.outbox(card))
	case t.Kind == Queue:
		p.paintQueue(t, room)
	default:
		p.paintLatest(t.Cells, room.Pad(0, max(room.H-p.cell.Y, 0)/2))
	}
}

func (p *painter) paintInstead(text Text, room draw.Box) {
	const margin, radius = 12, 6
	text.IsBold, text.Anchor = true, draw.Middle
	styled := text.styled(p.T)
	room.W = min(room.W, styled.Words.Width(text.Forms[0])+2*margin)
	if room.H < labelRow {
		return
	}
	logview.Note(p.Kit, "response", room, func() {
		outline := draw.Edge(text.Tone.Pair(p.T).Edge, 1.4).Round(radius).Dashed(5, 4)
		p.At(draw.Boxes, func() { p.Rect(room, outline) })
		styled.Write(p.Kit, room)
	})
}

// paintVacancy outlines a place that is empty for now.
func (p *painter) paintVacancy(b draw.Box) {
	outline := draw.Edge(p.T.Line.Mix(p.T.Mute, 0.4), 1).Dashed(3, 3).Round(logview.Radius(b))
	p.At(draw.Back, func() { p.Rect(b, outline) })
}

// paintNarrowed draws all of a client's records from the left of a box.
func (p *painter) paintNarrowed(cells []Received, b draw.Box) {
	var total float32
	for i := range cells {
		total += TrayWidth(p.T, cells[i].Cell)
	}
	scale := min(b.W/total, 1)
	b = b.Pad(0, max(b.H-TrayHeight, 0)/2)
	for i := range cells {
		var place draw.Box
		place, b = b.CutLeft(float32(scale*TrayWidth(p.T, cells[i].Cell))-cellGap, cellGap)
		p.paintReceived(&cells[i], place)
	}
}

func (p *painter) paintQueue(t *Tray, room draw.Box) {
	left, words := t.Count, p.T.Words(theme.Body).Bold()
	withCount := p.cell.X + cellGap + words.Width("+"+strconv.Itoa(left)) + 1
	for i := 0; i < len(t.Cells) && (room.W >= withCount || left == 1 && room.W >= p.cell.X); i++ {
		var place draw.Box
		place, room = room.CutLeft(p.cell.X, cellGap)
		t.Cells[i].Draw(p.Kit, place.Pad(0, max(place.H-p.cell.Y, 0)/2))
		left--
	}
	if left > 0 {
		nodeview.Text{Forms: []string{"+" + strconv.Itoa(left)}, Words: words}.Write(p.Kit, room)
	}
}

func (p *painter) widthOf(cells ...Received) (sum float32) {
	for i := range cells {
		if cells[i].Quiet {
			sum += TileRoom
		} else {
			sum += p.cell.X + cellGap
		}
	}
	return sum - cellGap
}

// paintLatest draws as many records as fit. Tiles give way first. Dots stand for earlier records,
// and for later ones that would push a pinned one out of view.
func (p *painter) paintLatest(cells []Received, room draw.Box) {
	const dotsWidth, dotsGap = 12, 2
	dots := func(b draw.Box) { logview.Gap(p.Kit, b, 0, p.T.Words(theme.Body).In(p.T.Mute)) }
	pinned := slices.IndexFunc(cells, func(c Received) bool { return c.IsPinned })
	hidesPinned := func() bool { return p.widthOf(cells[pinned:]...) > room.W-dotsWidth-dotsGap }
	if pinned >= 0 && p.widthOf(cells...) > room.W && hidesPinned() {
		var b draw.Box
		b, room = room.CutRight(dotsWidth, dotsGap)
		dots(b)
		for len(cells) > pinned+1 && hidesPinned() {
			cells = cells[:len(cells)-1]
		}
	}
	cells = slices.Clone(cells)
	for hasDots := false; len(cells) > 0 && p.widthOf(cells...) > room.W; {
		oldest := slices.IndexFunc(cells, func(c Received) bool { return c.Quiet })
		if oldest < 0 && !hasDots {
			var b draw.Box
			b, room = room.CutLeft(dotsWidth, dotsGap)
			dots(b)
			hasDots = true
		}
		cells = slices.Delete(cells, max(oldest, 0), max(oldest, 0)+1)
	}
	for i := range cells {
		var place draw.Box
		place, room = room.CutLeft(p.widthOf(cells[i]), cellGap)
		p.paintReceived(&cells[i], place)
	}
}

// paintReceived draws a record in its place, or on its way there from its log. It does not fly over
// other hosts: its request keeps the place, until it appears there.
func (p *painter) paintReceived(r *Received, place draw.Box) {
	const appearsFrom = 0.6
	if r.Left == 0 {
		r.Draw(p.Kit, place)
		r.Tag.drawOn(p.Kit, &r.Cell, place, place, false)
		return
	}
	if r.Replaces != nil {
		r.Replaces.Draw(p.Kit, place)
	}
	var from draw.Box
	for i := len(p.Hits) - 1; i >= 0 && r.From != "" && from.Empty(); i-- {
		if p.Hits[i].Line == r.From {
			from = p.Hits[i].Box
		}
	}
	done := 1 - r.Left
	isUnder := p.window != nil && len(p.hosts) > 1 && place.Y > p.Body.Bottom()
	if isUnder && !from.Empty() {
		if r.Fetch != nil && done > 0 && done < appearsFrom && r.Replaces == nil {
			logview.Note(p.Kit, "fetch "+r.ID, place,
				func() { p.paintFetchCard(place, r.Fetch, place.Right()+filedGap) })
		}
		from, done = draw.Box{}, theme.Phase(done, appearsFrom, 1)
	}
	if from.Empty() {
		p.Faded(done, func() { r.Draw(p.Kit, place) })
		return
	}
	nodeview.InFlight(p.Kit, func() { r.Draw(p.Kit, from.Lerp(place, theme.InOut(done))) })
}

func (p *painter) paintInColumns(t *Tray, card *planner.Card) {
	const frameGap, frameRadius = 1.5, 8
	places, rest := p.columnPlaces(t, card)
	left := t.Count
	var batch draw.Box
	for i, place := range places {
		if place.Empty() {
			continue
		}
		cell := &t.Cells[i]
		p.paintReceived(cell, place)
		cell.Number.drawPill(p.Kit, draw.B(place.Mid().X-p.Axes[0].Pitch/2,
			place.Y-logview.MarkerHeight, p.Axes[0].Pitch, logview.MarkerHeight))
		batch, left = batch.Join(place), left-1
		if i+1 < len(places) && !places[i+1].Empty() && t.Cells[i+1].Batch == cell.Batch {
			continue
		}
		if t.Kind == Batches && batch.W > place.W+1 {
			frame := draw.Edge(p.T.Mute, 1).Round(frameRadius).MayCross()
			p.At(draw.Links, func() { p.Rect(batch.Inset(-frameGap), frame) })
		}
		batch = draw.Box{}
	}
	if t.Kind == Batches && t.Count == 0 && rest.Meet(card.Name).Empty() {
		p.paintVacancy(rest)
	} else if left > 0 {
		nodeview.Text{Forms: []string{"+" + strconv.Itoa(left)},
			Words: p.T.Words(theme.Body).Bold().At(draw.Middle)}.Write(p.Kit, rest)
	}
}
