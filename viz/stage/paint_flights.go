package stage

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// A picture can be paused at any moment, so what travels between logs that scroll covers none of
// their records. It follows the clients' links, or those between the hosts.

// The size of a message on such a way, in points.
const signWidth, signHeight = 26, 20

// turnsAt is the share of its way at which a copy is level with its follower's log.
const turnsAt = 0.6

// ends finds the log that a message is about, and the card or the other log at its far end. For a
// message between hosts, log is the follower's.
func (l *Layout) ends(m *Model, message *Message) (log, leader *logPlace, card *planner.Card) {
	near, far := message.To, message.From
	card = l.card(message.To)
	if card != nil || message.Beside == message.From {
		near, far = far, near
	}
	if card == nil {
		card = l.card(far)
	}
	return l.logIn(m, near, message.Partition), l.logIn(m, far, message.Partition), card
}

// paintFetch draws a follower's request as an arrow that grows towards its leader, or the dashed
// way back. The request's card keeps the place of the records that it asks for.
func (p *painter) paintFetch(m *Message) {
	const stroke, head = 3, 11
	log, leader, _ := p.ends(p.model, m)
	if log == nil || leader == nil {
		return
	}
	way, pen := p.wayBetween(log, leader), draw.Edge(p.T.Flight.Edge, stroke)
	group := draw.Group{ID: m.ID, Role: draw.RoleMessage, Say: m.Say, Names: PartName("fetch"),
		Box: around(way[1], head, head)}
	p.Group(group, func() {
		place, request := p.cellAt(log, m.Offset), way
		place.X = p.Axes[log.partition].Left(m.Offset) + p.gap
		if m.Lines != nil && (!m.IsResponse || m.Done < turnsAt) {
			if card := p.paintFetchCard(place, m.Lines, way[1].X); !card.Empty() {
				last := p.cellAt(leader, p.model.Partitions[log.partition].End-1)
				request[0].X = card.Right()
				request[len(way)-1].X = min(last.Right()+filedGap, way[len(way)-1].X)
			}
		}
		if m.IsResponse {
			way = p.wayBetween(leader, log)
			pen = pen.Dashed(5, 4)
		} else {
			way = draw.PathUpTo(request, theme.InOut(m.Done))
		}
		p.At(draw.Fx, func() { p.paintArrow(pen, way, head) })
		if m.Done >= 1 && m.Finding[1] != nil {
			p.paintFinding(m.Finding, way[len(way)-1], p.hosts[leader.host].Box)
		}
	})
}

func (p *painter) paintFinding(lines [2][]string, tip draw.Pt, host draw.Box) {
	const clear = 5 // of the arrow's head
	for i, y := range [2]float32{tip.Y - clear - textRow, tip.Y + clear} {
		row := draw.B(tip.X, y, host.Right()-tip.X-cellGap, textRow)
		if host.Holds(row, 0) {
			text := Text{Forms: lines[i], Ink: p.T.Flight.Edge, IsBold: true}
			p.At(draw.Fx, func() { text.write(p.Kit, row) })
		}
	}
}

// paintFetchCard draws a request at the start of the place that it asks for, unless it would reach
// past a limit. It returns its box, which is then empty.
func (p *painter) paintFetchCard(b draw.Box, lines []string, limit float32) draw.Box {
	const padding, radius, lineMost = 4, 8, 19
	words := p.T.Words(theme.Body).Bold().In(p.T.Flight.Edge).At(draw.Middle)
	b.W = max(words.Width(lines[0]), words.Width(lines[1])) + 2*padding
	if b.Right() > limit || b.H < 2*theme.Body+padding {
		return draw.Box{}
	}
	nodeview.InFlight(p.Kit, func() {
		p.Rect(b, p.T.Flight.Style(1.6, radius).MayCross())
		writeRows(p.Kit, b.Pad(0, max(b.H/2-lineMost, 0)), lines, words)
	})
	return b
}

// writeRows divides the height of a box among some rows of text.
func writeRows(k ui.Kit, b draw.Box, rows []string, words draw.Words) {
	b.H /= float32(len(rows))
	for _, row := range rows {
		k.TextIn(b, row, words)
		b.Y += b.H
	}
}

// paintArrival draws a record on its way into a log that scrolls. It reports false if the picture
// lacks the sender.
func (r *rowPainter) paintArrival(c *Cell, to draw.Box) bool {
	cell, done := c.FormIn(r.T, to), c.Motion.Done
	card, source := r.card(c.Motion.From), r.logOn(c.Motion.From, r.partition)
	var at draw.Box
	switch {
	case card != nil:
		from := r.outbox(card)
		at = from.Lerp(to, theme.InOut(done))
		if from.Right() < r.axis.X && to.X > r.axis.X+to.W {
			at = overLog(from, to, r.place.Box.Y, done)
		}
	case source != nil:
		at = r.copyPlace(source.records.Mid().Y, to, done)
		if at.H < (to.H+signHeight)/2 {
			cell = asSign(r.T, cell, at)
		}
	default:
		return false
	}
	if done > 0 {
		nodeview.InFlight(r.Kit, func() { cell.Draw(r.Kit, at) })
	}
	return true
}

// overLog is where a record is on a way that passes above a log and comes down at its end, so that
// it never seems to overwrite another. It shrinks to stay under a ceiling.
func overLog(from, to draw.Box, ceiling, done float32) draw.Box {
	const risen, descends = 0.25, 0.75
	const heightLeast, heightMost = 24, 40
	height := min(max(to.Y-ceiling, heightLeast), heightMost)
	x := draw.Lerp(from.X, to.X, theme.InOut(theme.Phase(done, 0, descends)))
	above := draw.B(x, max(to.Y-height, 0), to.W, height)
	from.X = x
	return from.Lerp(above, theme.InOut(theme.Phase(done, 0, risen))).
		Lerp(to, theme.InOut(theme.Phase(done, descends, 1)))
}

// copyPlace is where a copy is on its way from the height of its leader to its cell. It passes
// beside the hosts, and shrinks if there is little room.
func (r *rowPainter) copyPlace(fromY float32, to draw.Box, done float32) draw.Box {
	const widthLeast, wholeFrom = 32, 38
	x := min(r.place.Box.Right()+gapLeast, r.W-widthLeast)
	lane := draw.B(x, 0, min(to.W, r.W-x), to.H)
	if lane.W < wholeFrom {
		lane.H = signHeight
	}
	lane.Y = draw.Lerp(fromY, to.Mid().Y, theme.InOut(theme.Phase(done, 0, turnsAt))) - lane.H/2
	return lane.Lerp(to, theme.InOut(theme.Phase(done, turnsAt, 1)))
}

// asSign leaves a record its value, for a box with one line. Its colour tells the key.
func asSign(t *theme.Theme, c logview.Cell, b draw.Box) logview.Cell {
	c.Say = c.Words()
	if c.Value != "" {
		c.Relabel(c.Value)
		c.Value = ""
	}
	if !logview.Holds(t, b, c.Key) {
		c.Key = strings.TrimPrefix(c.Key, "#")
	}
	return c
}

// takesDetours reports whether a straight way to a log may cross another log, a name or a button.
func (p *painter) takesDetours() bool {
	hasNameAbove := !p.window.IsOneBox && p.hosts[0].NameInLine
	return len(p.hosts) > 1 || hasNameAbove && p.window.Lane != PressedLane
}

// paintParcel draws a record or a word between a log and a client, or between two logs.
func (p *painter) paintParcel(m *Message) {
	const arrives = 0.9 // it then fades on its way, and appears in its cell
	log, leader, card := p.ends(p.model, m)
	if log == nil || card == nil && leader == nil {
		return
	}
	cell, isRecord := p.cellAt(log, m.Offset), m.Cell.ID != ""
	if m.IsLost {
		p.paintLoss(m, card, log, cell)
		return
	}
	var at, way draw.Box
	var entered float32
	isStraight := card != nil && card.Side == draw.Up && p.window.IsRunning && !p.takesDetours()
	switch {
	case isStraight:
		at, way = p.straight(m, card, cell)
	case isRecord:
		entered = theme.Phase(m.Done, arrives, 1)
		at = p.detour(m, log, leader, card, theme.Phase(m.Done, 0, arrives))
		landing := m.Cell
		if entered > 0 && m.Lands {
			landing.ID += "-landing"
			p.Faded(entered, func() { landing.Draw(p.Kit, cell) })
		}
	default:
		at = p.detour(m, log, leader, card, m.Done)
	}
	group := draw.Group{ID: m.ID, Role: draw.RoleMessage, Say: m.Say, Names: m.Names, Box: at}
	switch {
	case at.Empty():
		return
	case isRecord && isStraight:
		nodeview.InFlight(p.Kit, func() { m.Cell.Draw(p.Kit, at) })
	case isRecord:
		sign := asSign(p.T, m.Cell, at)
		nodeview.InFlight(p.Kit, func() { p.Faded(1-entered, func() { sign.Draw(p.Kit, at) }) })
	case isStraight:
		p.Group(group, func() { DrawToken(p.Kit, at.Mid(), m.Label, m.Tone.Pair(p.T), theme.Body) })
	default:
		p.Group(group, func() { p.paintSign(m, at) })
	}
	if m.Select != "" {
		p.Hit(draw.Hit{Box: ui.Target(at).Meet(draw.B(0, 0, p.W, p.H)), Line: m.Select, Say: m.Say})
	}
	p.paintMoves(m, at, way.Join(at))
}

// straight is the place of a message right above its column, and its whole way.
func (p *painter) straight(m *Message, card *planner.Card, cell draw.Box) (at, way draw.Box) {
	const tokenWidth, tokenHeight = 44, 26
	from, to := cell, cell
	from.Y = card.Box.Bottom()
	if m.IsResponse {
		from = around(draw.P(cell.Mid().X, cell.Y-tokenHeight/2), tokenWidth, tokenHeight)
		to = around(draw.P(cell.Mid().X, card.Box.Bottom()), tokenWidth, tokenHeight)
	}
	return from.Lerp(to, m.Done), from.Join(to)
}

// detour takes a place on a link, behind the messages that are there already. It is empty if their
// queue reaches back beyond the start.
func (p *painter) detour(m *Message, log, leader *logPlace, card *planner.Card,
	done float32) draw.Box {
	const half = signWidth / 2
	var way []draw.Pt
	y := log.records.Mid().Y
	switch {
	case card == nil:
		x := min(p.hosts[0].Box.Right()+half, p.W-half)
		way = []draw.Pt{{X: x, Y: leader.records.Mid().Y}, {X: x, Y: y}}
	case card.Side == draw.Up && p.window.IsRunning:
		x := max(p.hosts[0].Box.X-half, half)
		way = []draw.Pt{{X: x, Y: card.Box.Bottom() + signHeight/2}, {X: x, Y: y}}
	default:
		way = p.wayTo(card, log)
		margin := min(half/draw.Length(way, false), 0.5) // clear of both ends
		done = draw.Lerp(margin, 1-margin, done)
	}
	if card != nil && m.To == card.Client.Name {
		slices.Reverse(way)
	}
	width := max(signWidth, p.T.Words(theme.Tiny).Bold().Width(m.Short)+narrowEdge)
	for step := (signHeight + 1) / draw.Length(way, false); done >= 0; done -= step {
		at := around(along(way, done), width, signHeight)
		at.X = max(min(at.X, p.W-width), 0)
		if !slices.ContainsFunc(p.parcels, func(b draw.Box) bool { return !b.Meet(at).Empty() }) {
			p.parcels = append(p.parcels, at)
			return at
		}
	}
	return draw.Box{}
}

// paintSign draws a message that is small enough to follow a link.
func (p *painter) paintSign(m *Message, b draw.Box) {
	tint := m.Tone.Pair(p.T)
	nodeview.InFlight(p.Kit, func() {
		p.Rect(b, tint.Style(1, filedGap))
		p.TextIn(b, m.Short, p.T.Words(theme.Tiny).Bold().In(tint.Edge).At(draw.Middle))
	})
}

// paintLoss draws a cross between a client and a cell, where a message has broken.
func (p *painter) paintLoss(m *Message, card *planner.Card, log *logPlace, cell draw.Box) {
	const radius = 13
	if card == nil {
		return
	}
	at := draw.P(cell.Mid().X, (card.Box.Bottom()+p.hosts[0].Box.Y)/2)
	if card.Side != draw.Up || p.window.IsCrowded {
		at = along(p.wayTo(card, log), 0.5)
		at.X = max(at.X, radius)
	}
	group := draw.Group{ID: m.ID, Role: draw.RoleMessage, Say: m.Say,
		Box: around(at, 2*radius, 2*radius)}
	p.losses = append(p.losses, group.Box)
	p.Group(group, func() {
		p.At(draw.Fx, func() { // at rest, so that a countdown keeps clear of it
			p.Circle(at, radius, p.T.Gone.Style(1.6, 0).MayCross())
			p.Icon(ui.Cross, at, radius, p.T.Gone.Edge)
		})
	})
}

// besideLosses returns the widest part of a label's room that no cross of a lost message covers.
func (p *painter) besideLosses(room draw.Box) draw.Box {
	for _, cross := range p.losses {
		if room.Meet(cross).Empty() {
			continue
		}
		left, right := cross.X-room.X, room.Right()-cross.Right()
		if right > left {
			room.X = cross.Right() + filedGap
		}
		room.W = max(left-filedGap, right-filedGap, 0)
	}
	return room
}

// paintMoves draws the buttons of a message beside it. Their target is its whole way, so that it
// holds still under a finger.
func (p *painter) paintMoves(m *Message, at, way draw.Box) {
	host := &p.hosts[0]
	y := max(min(at.Mid().Y, host.Box.Y-invite.Height/2), host.Box.Y-host.GapAbove+invite.Height/2)
	for _, move := range m.Moves {
		if m.HidesMoves {
			move.Target(p.Kit, way)
			continue
		}
		width := move.Width(p.T) // the label prefers the left: later messages fly at the right
		button := draw.B(at.X-invite.Gap-width, y-invite.Height/2, width, invite.Height)
		if button.X < p.Body.X {
			button.X = at.Right() + invite.Gap
		}
		p.Faded(0.999, func() { move.Paint(p.Kit, button) }) // other messages may pass it
		move.Target(p.Kit, way.Join(draw.B(button.X, way.Y, width, way.H)))
	}
}

// WayOf leads from the batch of an Attempt to the door of its host. It is nil if the batch has no
// room.
func (l *Layout) WayOf(m *Model, attempt *Message) []draw.Pt {
	log, _, card := l.ends(m, attempt)
	if log == nil || card == nil {
		return nil
	}
	door := draw.P(l.cellAt(log, attempt.Offset).Mid().X, l.hosts[log.host].Box.Y)
	start := draw.P(door.X, l.trayRow(card).foot)
	if attempt.Batch == NoBatch {
		return []draw.Pt{start, door}
	}
	var batch draw.Box
	tray := &m.Clients[0].Tray
	places, _ := l.columnPlaces(tray, card)
	for i, place := range places {
		if tray.Cells[i].Batch == attempt.Batch {
			batch = batch.Join(place)
		}
	}
	start.X = batch.Mid().X
	if batch.Empty() {
		return nil
	} else if tray.Kind == Batches {
		start.Y = batch.Bottom()
	}
	if attempt.IsUpright {
		door.X = start.X
	}
	return []draw.Pt{start, door}
}

// paintAttempt draws an arrow along which a label travels. That of a response is dashed.
func (p *painter) paintAttempt(m *Message) {
	const head, starts, ends = 9, 0.2, 0.74
	way, pen := p.WayOf(p.model, m), draw.Edge(p.T.Flight.Edge, 2.2).MayCross()
	if way == nil {
		return
	} else if m.IsResponse {
		slices.Reverse(way)
		pen = draw.Edge(p.T.Flight.Edge, 1.6).Dashed(5, 4).MayCross()
	}
	tint := m.Cell.Tint
	if m.Tone != Plain {
		tint = m.Tone.Pair(p.T)
	}
	token := func() {
		DrawToken(p.Kit, along(way, draw.Lerp(starts, ends, theme.Clamp(m.Done))), m.Label, tint,
			theme.Tiny)
	}
	if m.Batch == NoBatch {
		token()
		return
	}
	group := draw.Group{ID: m.ID, Role: draw.RoleMessage, Names: m.Names, Say: m.Say,
		Box: around(way[0], filedGap, 1).Join(around(way[1], filedGap, 1))}
	p.Group(group, func() {
		if m.IsLost {
			p.paintBroken(pen, way, m.Label)
			return
		}
		p.At(draw.Links, func() { p.paintArrow(pen, way, head) })
		token()
	})
}

// paintBroken ends the way of a message in a cross, and writes a text in the rest of that way.
func (p *painter) paintBroken(pen draw.Style, way []draw.Pt, text string) {
	const lineEnds, crossAt, textAt, crossSize, textWidth, rowHeight = 0.26, 0.35, 0.66, 16, 57, 15
	cross := along(way, crossAt)
	p.At(draw.Links, func() {
		p.Line(pen, way[0], along(way, lineEnds))
		p.Icon(ui.Cross, cross, crossSize, p.T.Gone.Edge)
	})
	words := p.T.Words(theme.Tiny).In(p.T.Gone.Edge).At(draw.Middle)
	rows := planner.Wrap(text, words, textWidth)
	b := around(along(way, textAt), textWidth, float32(len(rows))*rowHeight)
	if way[1].Y < cross.Y { // its lane may be low
		b.Y = min(b.Y, cross.Y-crossSize/2-b.H)
	} else {
		b.Y = max(b.Y, cross.Y+crossSize/2)
	}
	p.At(draw.Labels, func() { writeRows(p.Kit, b, rows, words) })
}
