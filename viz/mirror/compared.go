package mirror

import (
	"cmp"
	"fmt"
	"strconv"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// comparison draws a topic that a mirror and MirrorMaker 2 both replicate. The three logs have
// different offsets, so a column holds the same records rather than the same offsets.
type comparison struct {
	*scene
	relay    *cluster.Relay
	copyName string // of the topic that MirrorMaker 2 writes
	was, now [rowCount]census
	boxes    [rowCount]draw.Box
	extra    float32 // the number of columns after the first
	most     int64   // the number of records that fills the first column
}

// arrowGutter is the room beside the logs for the arrows between them.
const arrowGutter = 22

func (s *scene) compared(end *scene) view.Target {
	c, seats := s.comparison(end), s.room.seats
	if c.relay.From < len(s.lanes) {
		s.drawSeat(&s.lanes[c.relay.From], seats[sourceRow].box, sourceRow,
			func(words ui.Kit) { c.drawRow(words, sourceRow, c.relay.From) })
	}
	if c.relay.To < len(s.lanes) {
		both := seats[mirrorRow].box.Join(seats[makerRow].box)
		s.drawSeat(&s.lanes[c.relay.To], both, makerRow, func(words ui.Kit) {
			c.drawRow(words, mirrorRow, c.relay.To)
			c.drawRow(words, makerRow, c.relay.To)
		})
	}
	if s.in.Cue.Parts.Shows(partCosts) {
		logview.Note(s.Kit, partCosts, s.room.costs, func() { s.costTable(s.room.costs) })
	}
	return func(a *view.Action) (draw.Box, bool) {
		return seats[c.rowOfAction(a)].box, a.Kind != view.Consumed || s.in.Phase < 1
	}
}

func (c *comparison) rowOfAction(a *view.Action) int {
	switch {
	case a.Topic == c.relay.Copy:
		return makerRow
	case a.Broker.Cluster() == c.relay.From:
		return sourceRow
	}
	return mirrorRow
}

// comparison counts the records of this moment, on a scale that holds for the whole scene.
func (s *scene) comparison(end *scene) *comparison {
	if end.relay == nil {
		end = s.room.stops[0]
	}
	c := &comparison{scene: s, relay: end.relay, now: s.censuses(end.relay),
		most:     s.room.replicated,
		copyName: cluster.TopicName(end.in.After, end.relay.Copy)}
	c.was = c.now
	if before := *s.in; before.Phase < 1 {
		before.After, before.Phase, before.Step.N = before.Before, 1, before.Step.N-1
		if earlier := sceneOf(s.Kit, &before); earlier != nil {
			c.was = earlier.censuses(end.relay)
		}
	}
	c.extra = s.room.failoverColumns
	for row := range c.boxes {
		log := s.room.overLog(row, partRecords)
		if s.room.side == 0 {
			log.W -= arrowGutter
		}
		c.boxes[row] = log.Inset(blockMargin)
	}
	return c
}

// blockMargin is the space between a log's edge and its blocks.
const blockMargin = 3

// drawRow draws a topic of a cluster.
func (c *comparison) drawRow(words ui.Kit, row, in int) {
	label, name := c.label(&c.lanes[in]), cluster.TopicName(c.in.After, c.topic)
	exists := c.lanes[in].made
	switch {
	case row == makerRow:
		name, exists = c.copyName, c.scene.relay != nil
		label.State, label.Tint, label.Target = []string{"MirrorMaker 2"}, c.T.Wait,
			nodeview.Target{}
		if exists {
			label.Target = nodeview.Target{Object: c.relay.Name, Say: name + " · " + label.State[0]}
		}
	case row == mirrorRow && c.link != nil:
		kind := c.in.Say("mirror.bill-mirror")
		label.State, label.Object = []string{kind + " · " + cmp.Or(label.State...), kind},
			c.link.Name
	}
	label.Name += ": " + name
	c.drawLabel(words, label, row)
	ground := c.boxes[row].Inset(-blockMargin)
	if !exists {
		c.noTopic(name, ground)
		return
	}
	logview.Log{ID: name, Say: name}.Draw(c.Kit, ground, func() {
		switch {
		case c.in.Cue.Question && c.now[sourceRow].stranded > 0 && c.extra > 0:
			logview.Note(c.Kit, "withheld", ground, func() { c.withheld(row) })
			return
		case c.showsSyncs(row):
			logview.Note(c.Kit, "offset-syncs", ground, func() { c.offsetSyncs(c.column(row, 0)) })
		default:
			c.blocks(row)
		}
		logview.Note(c.Kit, partPositions, ground, func() { c.readers(words, row) })
	})
	c.inflow(row)
}

// origin is where a row's new records come from: the card of the producer that writes them in this
// step, or else the mirror's row.
func (c *comparison) origin(row int, place draw.Box) draw.Box {
	for _, a := range c.in.Cue.Actions {
		if a.Kind != view.Wrote || a.Step != c.in.Step.N || c.rowOfAction(&a) != row {
			continue
		}
		if card, shown := c.in.Sender(a.Broker, a.Topic, a.Part, a.First); shown {
			return place.Shift(card.Mid().X-place.Mid().X, card.Mid().Y-place.Mid().Y)
		}
	}
	return c.column(max(row, mirrorRow), 2)
}

// inflow draws the arrow by which records reach a destination, or its cut link.
func (c *comparison) inflow(row int) {
	if row == sourceRow || c.relay.To >= len(c.lanes) {
		return
	}
	b := c.boxes[row]
	from := draw.P(b.X-blockMargin-arrowGutter/2, b.Y-4)
	if c.room.side == 0 {
		from = draw.P(b.Right()+blockMargin+arrowGutter/2, b.Y)
	}
	to, source := draw.P(from.X, b.Y+min(b.H, 26)), c.lanes[c.relay.From].Node
	cut, runs := c.linkCut(c.relay.From, c.relay.To), c.link != nil && !c.link.Ended()
	if m := c.in.After.Maker(c.relay.Name); row == makerRow && m != nil {
		cut, runs = cluster.Cut(c.in.After, source, m.ID), c.relay.Up
	}
	if row == mirrorRow && runs && c.link.To == c.relay.From { // a failback
		from, to = to, from
	}
	switch {
	case cut:
		c.in.Explain(view.SymbolCut)
		logview.CutLink(c.Kit, from, to)
	case !runs || !c.lanes[c.relay.From].up:
	case row == makerRow:
		c.bypass()
	default:
		c.shaft(from, to, c.T.Flight.Edge)
	}
}

// bypass draws MirrorMaker 2's arrow, which leads from the source past the mirror's row.
func (c *comparison) bypass() {
	const out, head = arrowGutter + blockMargin, 10
	source, copied, ink := c.boxes[sourceRow], c.boxes[makerRow], c.T.Wait.Edge
	edge, side, direction := source.X, draw.Right, float32(-1)
	if c.room.side == 0 {
		edge, side, direction = source.Right(), draw.Left, 1
	}
	turn := edge + float32(direction*out)
	tip := draw.P(edge+direction, copied.Mid().Y)
	c.At(draw.Links, func() {
		c.Line(draw.Edge(ink, 2), draw.P(edge+direction, source.Mid().Y),
			draw.P(turn, source.Mid().Y), draw.P(turn, tip.Y), tip)
		c.Triangle(tip, side, head, draw.Fill(ink))
	})
}

// column is the place of a block: the replicated records, then three narrower columns.
func (c *comparison) column(row, n int) draw.Box {
	b := c.boxes[row]
	narrow := max(b.W*0.21, min(b.W*0.265, 80))
	if n == 0 {
		return draw.B(b.X, b.Y, b.W-c.extra*narrow-4, b.H)
	}
	return draw.B(b.Right()-max(c.extra+1-float32(n), 1)*narrow, b.Y, narrow-4, b.H)
}

// blocks draws the records of a row. Those that arrive by replication travel from their source.
func (c *comparison) blocks(row int) {
	t, was, now := c.T, c.was[row], c.now[row]
	// Only the records that were not replicated in time have colour.
	fresh, lagging := draw.Fill(t.Card).Edged(t.Flight.Edge, 1.8).Round(6), t.Wait.Style(1.8, 6)
	echoed := fresh.Edged(t.Gone.Edge, 1.8)
	absent, gone := "mirror.block-missing", draw.Edge(t.Wait.Edge, 1.8)
	if c.bill().Final {
		absent, gone = "mirror.block-lost", t.Gone.Style(1.6, 0)
		c.in.Explain(view.SymbolLost)
	}
	own, late, echo := c.column(row, 2), c.column(row, 3), c.column(row, 3)
	if now.echoed > 0 && now.missing == 0 && late.W < 180 { // too narrow for two labels
		own, late = c.column(row, 1), own
	} else if now.echoed > 0 {
		late, echo = late.CutLeft(late.W/2-1, 2)
	}
	if c.extra == 0 { // the mirror has yet to copy anything
		was.replicated, was.stranded = was.replicated+was.stranded, 0
	}
	for _, x := range []struct {
		was, now int64
		at, from draw.Box
		label    string
		style    draw.Style
	}{
		{was.replicated, now.replicated, c.column(row, 0), c.column(sourceRow, 0), "", c.quiet()},
		{was.stranded, now.stranded, c.column(row, 1), c.column(row, 1), "mirror.block-stranded",
			lagging},
		{was.missing, now.missing, c.column(row, 1), c.column(row, 1), absent,
			gone.Round(6).Dashed(4, 3)},
		{was.fresh, now.fresh, own, c.origin(row, own), "mirror.block-fresh", fresh},
		{was.late, now.late, late, c.column(sourceRow, 1), "mirror.block-late", lagging},
		{was.echoed, now.echoed, echo, c.column(sourceRow, 2), "mirror.block-echoed", echoed},
	} {
		if x.now > x.was && x.from != x.at {
			view.InFlight(c.Kit, func() {
				c.block(x.from.Lerp(x.at, theme.InOut(c.in.Phase)), x.now-x.was, x.label, x.style)
			})
		}
		if x.was == 0 && x.from == x.at {
			c.Faded(c.play.T, func() { c.block(x.at, x.now, x.label, x.style) })
		} else if x.now == 0 { // truncated, or copied at last
			c.Faded(1-c.play.T, func() { c.block(x.at, x.was, x.label, x.style) })
		} else {
			c.block(x.at, x.was, x.label, x.style)
		}
	}
}

// withheld draws a row while a question is open: how much has reached each destination would answer
// it, so the source is one block and a destination has no length.
func (c *comparison) withheld(row int) {
	b, w := c.boxes[row], c.T.Words(c.room.text).Bold().At(draw.Middle)
	if b.H < 16 {
		return
	}
	style, text := draw.Edge(c.T.Mute, 1.4).Dashed(4, 3).Round(6), "?"
	if row == sourceRow {
		style, text = c.T.Plain.Style(1.4, 6), view.Times(c.now[row].replicated+c.now[row].stranded)
	}
	c.At(draw.Boxes, func() { c.Rect(b, style) })
	view.Whole(c.Kit, b, w, text)
}

// showsSyncs reports whether a row has the offset syncs instead of its records.
func (c *comparison) showsSyncs(row int) bool {
	return row == sourceRow && c.extra == 0 && c.in.Cue.Parts.Wants("offset-syncs")
}

// offsetSyncs draws the source's log with a tick at each offset sync that MirrorMaker 2 keeps.
func (c *comparison) offsetSyncs(b draw.Box) {
	c.At(draw.Boxes, func() { c.Rect(b, c.quiet()) })
	w, free := c.T.Words(theme.Small), b.X
	if b.H >= 40 {
		view.Whole(c.Kit, draw.B(b.X+6, b.Y+1, b.W-12, 17), w.Bold(), c.in.Say("mirror.syncs"))
	}
	for _, offset := range c.relay.Syncs {
		x := b.X + 2 + (b.W-4)*theme.Clamp(float32(offset)/float32(c.most))
		c.At(draw.Fx, func() {
			c.Line(draw.Edge(c.T.Wait.Edge, 3), draw.P(x, b.Bottom()-6), draw.P(x, b.Bottom()))
		})
		text := strconv.FormatInt(offset, 10)
		if b.H < 40 && free == b.X { // there is no room for a title
			text = c.in.Say("mirror.syncs-short", "n", offset)
		}
		width := w.Width(text) + 1
		if x = max(min(x-width/2, b.Right()-width-3), b.X+3); x >= free && b.H >= 24 {
			free = x + 4 + view.Whole(c.Kit, draw.B(x, b.Bottom()-23, width, 17), w, text)
		}
	}
}

// quiet is the look of records that are not the subject.
func (c *comparison) quiet() draw.Style { return draw.Fill(c.T.Card.Mix(c.T.Mute, 0.12)).Round(6) }

// block draws so many records. label is the key of the text under their count, and may be empty.
func (c *comparison) block(b draw.Box, n int64, label string, style draw.Style) {
	if n <= 0 || b.H < 16 {
		return
	}
	group := draw.Group{ID: cmp.Or(label, "replicated"), Role: draw.RoleRecord, Say: view.Times(n),
		Box: b}
	if label != "" {
		group.Say += " " + c.in.Say(label)
	}
	c.Group(group, func() {
		c.At(draw.Boxes, func() { c.Rect(b, style) })
		c.blockWords(b, n, label)
	})
}

func (c *comparison) blockWords(b draw.Box, n int64, label string) {
	w, count := c.T.Words(c.room.text).At(draw.Middle), view.Times(n)
	if label == "" {
		top, _ := b.Pad(6, 0).CutTop(min(labelRow, b.H), 0)
		view.Whole(c.Kit, top, c.T.Words(theme.Body).In(c.T.Mute), count)
		return
	}
	text := c.in.Say(label)
	if line := w.Px + 3; b.H >= 2*line+4 {
		top := draw.B(b.X+2, b.Mid().Y-line, b.W-4, line)
		view.Whole(c.Kit, top, w.Bold(), count)
		view.Whole(c.Kit, top.Shift(0, line), w, text)
	} else {
		view.Whole(c.Kit, b.Pad(2, 0), w, count+" "+text, count)
	}
	c.Hit(draw.Hit{Box: b, Tip: count + " " + text, Say: count + " " + text})
}

// readers marks how far each group had read in the source and, under a destination, the records
// that it read a second time. The cost table adds up the same numbers.
func (c *comparison) readers(words ui.Kit, row int) {
	b := c.column(row, 0)
	line := c.room.overLog(row, partPositions)
	if line.Empty() || !c.in.Cue.Parts.Shows(partPositions) {
		return
	}
	at := func(o int64) float32 { return b.X + b.W*theme.Clamp(float32(o)/float32(c.most)) }
	free, y := b.X, b.Bottom()+2
	for _, g := range c.progress(c.relay.From) {
		text, again := c.reader(row, &g)
		if text == "" || !logrow.FollowsAll(c.in) && !c.in.Cue.Subject.HasClient(g.Group) {
			continue
		}
		x, ink := at(g.Offset), c.T.Flight.Edge
		c.At(draw.Fx, func() {
			if again == 0 && b.H > labelRow && !c.showsSyncs(row) {
				c.Line(draw.Edge(ink, 3).MayCross(), draw.P(x, b.Y+labelRow), draw.P(x, b.Bottom()))
			}
			if again == 0 {
				c.in.Explain(view.SymbolCommitted)
				logview.Pointer{X: x, Committed: true}.Draw(c.Kit, draw.B(x, y-5, 0, 10))
				return
			}
			c.in.Explain(view.SymbolReadTwice)
			from := min(at(g.Offset-again), x-12)
			ink = c.T.Wait.Edge
			width := (x - from) * c.readSoFar(row, g.Group)
			c.Rect(draw.B(from, b.Y, width, b.H), draw.Fill(ink.Fade(0.3)).MayCross())
			logview.Cell{Marks: logview.ReadTwice}.Overlay(c.Kit,
				draw.B(from-2, b.Y, width+4, b.H-2))
		})
		w := c.T.Words(c.room.text - 1).Bold().In(words.T.Flight.Edge)
		if again > 0 {
			w = w.In(words.T.Wait.Edge)
		}
		x = max(min(x-w.Width(text)/2, c.boxes[row].Right()-w.Width(text)-1), free)
		free = x + 10 +
			view.Whole(c.Kit, draw.B(x, line.Y+1, c.boxes[row].Right()-x, line.H-1), w, text)
	}
}

// readSoFar is how much of its read a group has done in a row: 1 unless it reads in this step.
func (c *comparison) readSoFar(row int, group string) float32 {
	for _, a := range c.in.Cue.Actions {
		if a.Kind == view.Consumed && a.Step == c.in.Step.N && a.Group() == group &&
			(a.Topic == c.relay.Copy) == (row == makerRow) {
			return c.play.T
		}
	}
	return 1
}

// reader describes a group in a row: its offset there or, once it has read there, how many records
// it read twice. The text is empty if the group has no offset in the row. It moves g to where
// the mark belongs.
func (c *comparison) reader(row int, g *cluster.Position) (text string, again int64) {
	if row == sourceRow {
		return c.groupAt(g.Group, g.Offset), 0
	}
	bill, topic, offset := c.bill(), c.topic, g.Offset
	if again = bill.Of(g.Group).Mirror; row == makerRow {
		topic, again = c.relay.Copy, bill.Of(g.Group).Maker
	}
	for _, a := range c.in.Cue.Actions {
		switch {
		case a.Group() != g.Group || a.Topic != topic || a.Step > c.in.Step.N ||
			a.Broker.Cluster() != c.relay.To:
		case a.Kind == view.Consumed && a.Step > c.in.Told(): // the count comes after the read
			return text, again
		case a.Kind == view.Consumed:
			return c.in.Say("mirror.reread", "name", g.Group, "n", again), again
		default:
			text = c.groupAt(g.Group, a.Last+1)
			offset = a.Last + 1
		}
	}
	g.Offset = offset
	return text, 0
}

// groupAt labels a group's offset. A narrow log has room for two labels only without their noun.
func (c *comparison) groupAt(group string, offset int64) string {
	if c.room.side == 0 && len(c.progress(c.relay.From)) > 1 {
		return fmt.Sprint(group, ": ", offset)
	}
	return c.in.Say("mirror.group", "name", group, "n", offset)
}
