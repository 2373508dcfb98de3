package view

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The cards of a picture with a subject, in points.
const (
	columnWidth    = 12.4 // in sizes of the text
	columnGap      = 22
	columnAreaMin  = 660 // the width from which cards can stand beside the logs
	heldRow        = 48  // the height of a card that has its cells after its title
	heldWidthLeast = 64
	heldMost       = 3   // cells; a longer reading is told in words
	comparedLeast  = 300 // the height in which one of two runs keeps its cards
)

// heldCell is a record that a consumer has received, or a key that it has not found.
type heldCell struct {
	cell   logview.Cell
	offset int64 // -1 for a key that it has not found
}

// LayClientsBeside is like LayClients, but a wide picture with a subject has its cards in a column
// after the logs. The column is kept free at every stop, so that the logs hold still.
func LayClientsBeside(in *Input, area draw.Box, weakened []string,
	filter func(*Action) bool) (*Clients, draw.Box) {
	if in.Cue.Subject == nil || area.W < columnAreaMin || len(weakened) > 0 {
		return LayClients(in, area, weakened, filter)
	}
	c := newClients(in, area)
	c.beside, c.tall = true, true
	if area.W >= 1000 && area.H >= 380 {
		c.px = theme.Head
	}
	c.collect(filter, area)
	width := columnWidth * c.px
	for i := range c.cards {
		if card := &c.cards[i]; len(card.held) == 0 {
			width = max(width, c.width(card))
		}
	}
	column, rest := area.CutRight(min(width, area.W/3), columnGap)
	c.stack(column)
	return c, rest
}

// stack places the cards in a column, and drops the least important ones that do not fit.
func (c *Clients) stack(column draw.Box) {
	height := func(card *clientCard) float32 {
		if len(card.held) > 0 {
			return 7.4 * c.px
		}
		return 2*c.px + 22
	}
	for len(c.cards) > 0 {
		total, least := float32(-cardGap), 0
		for i := range c.cards {
			total += height(&c.cards[i]) + cardGap
			if c.cards[i].rank < c.cards[least].rank {
				least = i
			}
		}
		c.in.Need(column.H, total)
		if total > column.H {
			c.cards = slices.Delete(c.cards, least, least+1)
			continue
		}
		top := (column.H - total) / 2
		if !slices.ContainsFunc(c.cards, func(x clientCard) bool { return len(x.held) > 0 }) {
			top = min(top, column.H/10) // near the first log, which usually leads
		}
		_, column = column.CutTop(top, 0)
		for i := range c.cards {
			c.cards[i].box, column = column.CutTop(height(&c.cards[i]), cardGap)
		}
		return
	}
}

// keepSubject leaves the cards of the clients that the subject names, that write or read in the
// transition, or whose last request was rejected in it. Writes of other records are left out.
func (c *Clients) keepSubject(area draw.Box) {
	cue := &c.in.Cue
	compared := c.in.Name != "" && area.H < comparedLeast
	var kept []clientCard
	for _, card := range c.cards {
		card.actions = c.withoutFiller(card.actions)
		var moves, rejected bool
		for _, a := range card.actions {
			if a.Step > cue.From {
				moves = moves || a.Kind == Wrote || a.Kind == Consumed
				rejected = a.Kind == Rejected || a.Kind == Failed || a.Kind == Stalled
			}
			if a.Kind == Consumed {
				card.held = c.received(a, cue.End)
			}
		}
		// An earlier stop has shown it, or this one is about the setup.
		moves = moves && !cue.Repeated && !cue.Parts.Wants("configs")
		asked := card.rank == cardNamed || cue.Parts.Shows("clients") ||
			card.id == TxnCoordinator || moves && !slices.Contains(cue.Parts.Hidden, "clients")
		if rejected || (card.id == 0 || asked) && !compared {
			kept = append(kept, card)
		}
	}
	c.cards = kept
}

// withoutFiller narrows each write to the subject's offsets. One that has none is dropped, with the
// attempts that led to it and its acknowledgement.
func (c *Clients) withoutFiller(actions []*Action) (kept []*Action) {
	var settled int // how many of the kept actions no later write can take back
	var filler bool
	for _, a := range actions {
		switch {
		case a.Kind == Wrote:
			records := c.subjectRecords(a, c.in.Cue.End)
			if filler = len(records) == 0; filler {
				kept = kept[:settled]
				continue
			}
			narrowed := *a
			narrowed.First, narrowed.Last = records[0].Offset, records[len(records)-1].Offset
			kept = append(kept, &narrowed)
		case a.Kind != Acknowledged || !filler:
			kept = append(kept, a)
		}
		if a.Kind != Sending && a.Kind != Rejected {
			settled = len(kept)
		}
	}
	return kept
}

// subjectRecords are the records of the subject among the offsets of an action.
func (c *Clients) subjectRecords(a *Action, w *world.World) (records []Record) {
	add := func(r *Record) {
		if r.Kind <= KindTombstone && c.in.Cue.About(a.Topic, a.Part, r) {
			records = append(records, *r)
		}
	}
	if a.Kind != Wrote || c.in.Copies == nil {
		c.in.Cache.eachIn(cluster.Log(w, a.Broker, a.Topic, a.Part), a.First, a.Last+1, add)
		return records
	}
	for i := range c.in.Copies.Held { // the log may have lost them since
		h := &c.in.Copies.Held[i]
		if h.Step == a.Step && h.Node == a.Broker && h.Topic == a.Topic && h.Part == a.Part &&
			a.First <= h.Offset && h.Offset <= a.Last {
			add(&h.Record)
		}
	}
	return records
}

// received is what a consumer holds of the subject after a read: the latest value of each key or,
// if it keeps no table, the records themselves.
func (c *Clients) received(a *Action, w *world.World) (held []heldCell) {
	consumer := cluster.Consumer(w, a.Client)
	if consumer == nil || consumer.Reading.Keys == 0 || consumer.Reading.Keys > world.RowsMax {
		l := cluster.Log(w, a.Broker, a.Topic, a.Part)
		for _, r := range c.subjectRecords(a, w) {
			if !Aborted(l, &r) {
				held = append(held, heldCell{cell: c.in.Cell(a.Topic, &r), offset: r.Offset})
			}
		}
	} else {
		held = c.tableCells(a, consumer.Reading.Rows, w)
	}
	if len(held) > heldMost || a.Rereads > 0 {
		return nil
	}
	return held
}

// tableCells are the subject's rows of a consumer's table. Without any, a consumer that has read
// from the beginning shows that it lacks the subject's key.
func (c *Clients) tableCells(a *Action, rows []world.Row, w *world.World) (held []heldCell) {
	inLog := c.subjectRecords(a, w)
	for _, row := range rows {
		r := Record{Offset: row.Offset, Key: row.Key, Value: row.Value}
		if c.in.Cue.About(a.Topic, a.Part, &r) ||
			slices.ContainsFunc(inLog, func(x Record) bool { return x.Offset == r.Offset }) {
			held = append(held, heldCell{cell: c.in.Cell(a.Topic, &r), offset: r.Offset})
		}
	}
	keys := c.in.Cue.Subject.Keys
	if len(held) > 0 || len(keys) != 1 || a.First > 0 ||
		slices.ContainsFunc(rows, func(row world.Row) bool { return row.Key == keys[0].Name }) {
		return held
	}
	lacking := logview.Cell{Marks: logview.Removed,
		Caption: [2]string{keys[0].Name, c.in.Say("clients.not-found")}}
	return []heldCell{{cell: lacking, offset: -1}}
}

// heldWidth is the width that cells need in a row.
func (c *Clients) heldWidth(held []heldCell) (width float32) {
	for _, h := range held {
		width += max(h.cell.Width(c.in.Theme, theme.Body), heldWidthLeast)
	}
	return width
}

// hold draws the cells of a consumer's card, which have come the share t of their way from the log.
func (c *Clients) hold(k ui.Kit, card *clientCard, a *Action, slot draw.Box, t float32) {
	held := c.received(a, c.in.After)
	room, _ := card.box.Pad(4, 4).CutRight(min(c.heldWidth(card.held), card.box.W-8), 0)
	if c.beside {
		_, room = card.box.Pad(6, 8).CutTop(c.px+8, 0)
	}
	scale := room.W / max(c.heldWidth(held), 1)
	for i, h := range held {
		var place draw.Box
		place, room = room.CutLeft(c.heldWidth(held[i:i+1])*scale, 0)
		place = place.Pad(2, 0)
		switch {
		case t >= 1:
			h.cell.Draw(k, place)
		case h.offset < 0:
			k.Faded(t, func() { h.cell.Draw(k, place) })
		default:
			from := c.cellBox(k, a, h.offset, slot)
			InFlight(k, func() { h.cell.Draw(k, from.Lerp(place, theme.InOut(t))) })
		}
	}
}

// cellBox is where the picture has a record of the log that an action concerns, or else the slot.
func (c *Clients) cellBox(k ui.Kit, a *Action, offset int64, slot draw.Box) draw.Box {
	line := fmt.Sprintf("select %s/%s/%d", c.in.After.PartName(a.Topic, a.Part), a.Broker, offset)
	for _, hit := range slices.Backward(k.Hits) {
		if hit.Line == line {
			return hit.Box
		}
	}
	return slot
}

// Sender returns the card of the client that writes an offset to a broker in the step that plays;
// false if the picture has no subject, or no such card.
func (in *Input) Sender(broker api.NodeID, topic, part int32, offset int64) (draw.Box, bool) {
	if in.clients == nil || in.Cue.Subject == nil {
		return draw.Box{}, false
	}
	for _, card := range in.clients.cards {
		if slices.ContainsFunc(card.actions, func(a *Action) bool {
			return a.Kind == Wrote && a.Step == in.Step.N && a.Broker == broker &&
				a.Topic == topic && a.Part == part && a.First <= offset && offset <= a.Last
		}) {
			return card.box, true
		}
	}
	return draw.Box{}, false
}

// arrow joins a card and a log, and points the way that the records have gone.
func (c *Clients) arrow(k ui.Kit, card *clientCard, a *Action, slot draw.Box) {
	const head = 9
	end, turn := draw.P(slot.X+2, slot.Mid().Y), card.box.X-columnGap/2-2
	start, toCard := draw.P(card.box.X, card.box.Mid().Y), draw.Right
	if card.box.Y+head < end.Y && end.Y < card.box.Bottom()-head {
		start.Y = end.Y
	}
	path := []draw.Pt{start, {X: turn, Y: start.Y}, {X: turn, Y: end.Y}, end}
	switch last := &c.cards[len(c.cards)-1]; {
	case c.beside:
	case card == last && card.box.Right()+head < slot.Right()-4:
		turn, toCard = slot.Right()-4, draw.Left
		start = draw.P(card.box.Right(), card.box.Mid().Y)
		path = []draw.Pt{start, {X: turn, Y: start.Y}, {X: turn, Y: end.Y}, end}
	default:
		turn, toCard = slot.Right()-4, draw.Up
		start = draw.P(min(max(turn, card.box.X+head), card.box.Right()-head), card.box.Bottom())
		below := start.Y + head + 2
		path = []draw.Pt{start, {X: start.X, Y: below}, {X: turn, Y: below},
			{X: turn, Y: end.Y}, end}
	}
	ink := k.T.Mute
	if a.Kind == Rejected || a.Kind == Stalled {
		ink = k.T.Gone.Edge
	}
	k.At(draw.Links, func() { k.Line(draw.Edge(ink, 1.8).MayCross(), path...) })
	k.At(draw.Fx, func() {
		switch a.Kind {
		case Consumed:
			k.Triangle(start, toCard, head, draw.Fill(ink))
		case Rejected, Stalled:
			SymbolRejected.draw(k, draw.B(end.X-2, end.Y-head, 2*head, 2*head))
		default:
			k.Triangle(end, draw.Left, head, draw.Fill(ink))
		}
	})
}

// drawSubjectCard draws a card of a picture with a subject. done is its latest finished action, and
// playing the one that has come the share t of its way; either may be nil.
func (c *Clients) drawSubjectCard(k ui.Kit, card *clientCard, done, playing *Action, t float32,
	target Target) {
	status, tone := "", TonePlain
	if done != nil && (done.Kind != Consumed || len(card.held) == 0) {
		status, tone = c.in.status(done)
	}
	if config := c.config(card); config != "" && tone != ToneGone {
		status = config
	}
	c.card(k, card, status, tone)
	if playing != nil {
		slot, shown := target(playing)
		switch {
		case playing.Kind == Consumed && len(card.held) > 0:
			c.hold(k, card, playing, slot, t)
			return
		case shown && playing.Kind != Wrote: // a written record flies as its own cell
			c.fly(k, card, playing, slot, t)
		}
	}
	if done == nil {
		return
	}
	slot, shown := target(done)
	if done.Kind == Consumed && len(card.held) > 0 {
		c.hold(k, card, done, slot, 1)
	}
	joined := []ActionKind{Consumed, Rejected, Stalled, Sending}
	if c.beside {
		joined = append(joined, Wrote)
	}
	if shown && slices.Contains(joined, done.Kind) && c.isLatest(done) {
		c.arrow(k, card, done, slot)
	}
}

// config is a producer's main config, at a stop that shows configs; empty for any other card.
func (c *Clients) config(card *clientCard) string {
	p := cluster.Producer(c.in.Cue.End, card.id)
	switch {
	case p == nil || c.in.Cue.Subject == nil || !c.in.Cue.Parts.Wants("configs"):
		return ""
	case p.Client.Config.TransactionalID != "":
		return "transactional.id=" + p.Client.Config.TransactionalID
	case p.Client.Config.Acks < 0:
		return "acks=all"
	}
	return fmt.Sprint("acks=", p.Client.Config.Acks)
}

// isLatest reports whether no client with a card has done anything since an action.
func (c *Clients) isLatest(done *Action) bool {
	for _, card := range c.cards {
		if card.id != TxnCoordinator && slices.ContainsFunc(card.actions, func(a *Action) bool {
			return done.Step < a.Step && a.Step <= c.in.Step.N && done.Kind != Rejected
		}) {
			return false
		}
	}
	return done.Step > c.in.Cue.From || done.Kind == Consumed
}
