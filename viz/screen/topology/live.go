package topology

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Live makes a flow the picture of a machine. Its logs and clients are those of one world at rest,
// and only its messages move. Nothing in it reads more than the end of the history.
type Live struct {
	// Now is the time on display, which is later than that of the world.
	Now api.Time
	// Worlds have the messages that may be in flight then, the latest world first.
	Worlds []*world.World
	// Recent are the latest LossTicks clock steps.
	Recent []event.Step
	// ReadAt returns when the records of a poll at some time set out. It is 0 if they do not move.
	ReadAt func(poll api.Time) api.Time
	// KeepsHarm keeps the records of the gravest harm in view, for a verdict that names them.
	KeepsHarm bool
}

// LossTicks is for how many clock steps a lost message leaves its mark.
const LossTicks = 25

// The sizes of a machine's flow, in points.
const (
	// The lane between the producers and the brokers is higher if its messages can be pressed.
	flightLane, pressedLane = 22, 84
	gripRow                 = 32 // under a log, for a pointer that can be dragged
	tagLine                 = 14 // of the words on a record's edge
	denseLine               = 16 // of words, on a phone
	liveColumns             = 7  // that a log has on a wide stage
)

const (
	rowLane      = "lane"
	rowTopic     = "topic"
	rowWatermark = "watermarks"
	rowLimit     = "mtro"
)

// moves are all that the machine has, whether or not they can be made now.
func (c *cast) moves() invite.Moves { return c.stops[0].Moves }

// pressesMessages reports whether some move is made on a request or a response.
func (c *cast) pressesMessages() bool {
	return len(c.moves().Where(func(m *invite.Move) bool { return isMessageKind(m.Object) })) > 0
}

// isDense is true of a machine on a phone, where it shares one screen with its line and its cards.
func (c *cast) isDense() bool {
	const phoneWidth = 480
	return c.live && c.width < phoneWidth
}

// makeLive gives the clients of a machine room for their buttons, beside their records.
func (c *cast) makeLive(clients *planner.Cast) {
	t := c.stops[0].Theme
	clients.ProducersAbove, clients.Dense = true, c.isDense()
	clients.UnlinkedConsumers = c.anyStop(readsAsTable) && c.names(partFollowers) &&
		len(c.replicaHosts()) > 1
	for i := range clients.Producers {
		p := &clients.Producers[i]
		buttons := invite.AtOnce(c.moves().On(p.Name), t)
		p.Records = max(buttons.BriefWidth(t)/clients.RecordLeast.X, 2)
		p.Named = true
		p.Lines[0].Texts = append(p.Lines[0].Texts, c.stops[0].Say("flow.connecting"))
		own := c.stops[0].After.Producer(p.Name)
		if c.names(partTransactions) && own != nil && own.Client.Config.TransactionalID != "" {
			p.Lines[0].Texts = append(p.Lines[0].Texts, c.stops[0].Say("flow.txn-commit"))
			p.Records++              // a waiting record beside the calls
			const widestShare = 0.52 // of the stage, so that a second producer stays beside it
			p.LeastWidth = min(buttons.BriefWidth(t), c.width*widestShare)
		}
		if c.drawsRequests() {
			p.Lines[0].Texts = append(p.Lines[0].Texts,
				c.stops[0].Say("flow.timeout", "ms", (8*api.Second).MS()))
		}
	}
	for i := range clients.Consumers {
		consumer := &clients.Consumers[i]
		consumer.Records = 3
		if keepsTable(c.stops[0].After.Member(consumer.Name)) { // no key gives way to a button
			consumer.Records += c.moves().On(consumer.Name).BriefWidth(t) / clients.RecordLeast.X
		}
	}
}

// liveBrokers keeps a column for the brokers' buttons, and a lane above them.
func (c *cast) liveBrokers(l *flowLayout, b *planner.Brokers) {
	const roomyWidth = 700 // below it, a wider column would cost the logs one of few records
	var widest float32
	for _, h := range l.hosts {
		t, buttons := c.stops[0].Theme, c.moves().On(h.broker.String())
		atOnce := invite.AtOnce(buttons, t)
		isLoneSwitch := len(atOnce) == 1 && atOnce[0].Power && atOnce[0].Place != ""
		if isLoneSwitch && c.width < roomyWidth { // its label gives way to the records
			widest = max(widest, atOnce.BriefWidth(t))
			continue
		}
		widest = max(widest, buttons.Widest(t))
		if !slices.ContainsFunc(buttons, invite.IsSpare) {
			continue
		}
		b.AsideLeast = invite.Height // for the power switch
		if c.width >= roomyWidth {   // a low broker has both in one row
			widest = max(widest, atOnce.BriefWidth(t))
		}
	}
	b.Note = draw.P(widest, 0)
	if l.byBroker() {
		b.Names = planner.NamesAsRoomAllows
	}
	if l.withRequests {
		b.Names, b.Name.Y, b.NameLeast.Y = planner.NamesAbove, textLine, textLine
	}
	if c.drawsLedgers() || l.sideBySide {
		l.nameWidth = cellGap
	}
	if widest > 0 {
		b.NameRow = invite.Height + 1
	}
	b.Width.Most = c.stops[0].W
}

// liveRows are the rows of a machine above and below its brokers.
func (c *cast) liveRows(rows *planner.Rows) {
	lane := planner.Row{Name: rowLane, Size: flightLane, Priority: keepBrokers, Named: true}
	if c.drawsRequests() {
		lane.Size = batchesRow + networkRow - flightLane
		if c.isDense() { // the network has the gap under the producer too
			lane.Size += flowGap
		}
		rows.Below = slices.Insert(rows.Below, 0, planner.Row{Name: rowTopic, Size: textLine})
	} else if c.pressesMessages() {
		lane.Size = pressedLane
	} else if c.isDense() && !c.names("timers") { // a countdown needs the usual lane
		lane.Size = denseLine
	}
	rows.Above = []planner.Row{lane}
}

// tighten lowers the rows of a log on a phone. The tags of its records keep their room.
func (c *cast) tighten(rows *[logRowCount]planner.Row) {
	if rows[logAbove].Size == textLine {
		rows[logAbove].Size = denseLine
	}
	switch {
	case c.names(partSegments):
	case c.names(partCleaner):
		rows[logTopMargin].Size, rows[logBottomMargin].Size = gapLeast, gapLeast
	case rows[logGap].Size == 0:
		rows[logGap] = planner.Row{Name: "tags", Size: cellGap, Least: 1, Priority: keepQuiet}
	}
}

func (f *flow) isLevel() bool {
	m := f.in.Machine
	return m != nil && m.Board != nil && m.Board.Level != nil
}

// liveWindow has a column for each of the newest records that some replica has, and for those
// to come. The records that the stop singles out are the last to leave.
func (f *flow) liveWindow(tp api.TP, b draw.Box) *window {
	pitch := f.cell.X + f.recordGap
	w := &window{box: b, count: max(int(b.W/pitch), 2), end: f.shownEnd(tp)}
	ahead := max(min(f.expected(tp, nil), w.count/2), 1)
	offsets := latest(w.end, w.count-ahead)
	if _, l := longestLog(f.World, tp); l != nil && (l.Config.Compact || f.draws(partSegments)) {
		ahead = max(min(f.freePlaces(l), w.count/2), 1)
		offsets, w.Cols = nil, f.keptColumns(tp, w.end, w.count-ahead)
	}
	for _, offset := range slices.Backward(offsets) {
		w.Cols = append(w.Cols, stage.Column{From: offset, To: offset + 1})
	}
	if len(offsets) > 1 && f.isLevel() {
		// A promise is about all records, so a pile counts those out of view.
		w.Cols[0].From = 0
		if !w.Cols[0].Single() {
			offsets = offsets[:len(offsets)-1]
		}
	}
	for offset := w.end; len(w.Cols) < w.count && offset < w.end+int64(ahead); offset++ {
		w.Cols = append(w.Cols, stage.Column{From: offset, To: offset + 1})
	}
	named := f.namedOffsets(tp)
	hidesNamed := len(offsets) > 0 && len(named) > 0 && slices.Min(named) < slices.Min(offsets)
	if hidesNamed || f.withRequests || f.in.Cue.Parts.Names(partCommits) && !f.draws(partSegments) {
		w.Cols = f.pinnedColumns(tp, w)
	}
	w.X, w.Pitch = b.X, b.W/float32(w.count)
	return w
}

// lostMark marks a record that a deposed leader still has, and that its successor lacks.
func (f *flow) lostMark(l *shownLog, offset int64) logview.Mark {
	shown := f.live != nil || f.in.Cue.Parts.Names(partAcks) && !f.in.Cue.Question
	for _, run := range logrow.Lost(f.in, l.tp.Topic, l.tp.Partition) {
		if shown && run.Covers(l.id, l.log, offset) {
			return logview.Lost
		}
	}
	return 0
}

// drawLost keeps the value of such a record, by which a machine's line names it.
func (f *flow) drawLost(cell logview.Cell, b draw.Box) {
	cell.Say = cell.Words() + " (" + f.in.Say("cell.lost") + ")"
	cell.Draw(f.Kit, b)
	f.tag(&cell, b, f.solid(f.T.Gone), f.in.Say("flow.lost"))
}

// damageWords name what is wrong with a record, the longest form first. A lost one says so itself.
func (f *flow) damageWords(marks logview.Mark) []string {
	say := f.in.Say
	switch {
	case marks&logview.Duplicate != 0:
		return []string{say("damage.mark.duplicated"), say("damage.mark.duplicated-short")}
	case marks&logview.Wrong != 0:
		return []string{say("damage.mark.resurrected"), say("damage.mark.resurrected-short")}
	case marks&logview.ReadTwice != 0:
		return []string{say("flow.again")}
	}
	return nil
}

// tagRecord says what is wrong with a record in a machine's log, or that it was saved or has its
// OK.
func (f *flow) tagRecord(l *shownLog, offset int64, cell *logview.Cell, b draw.Box) {
	switch {
	case f.live == nil:
	case l.leads && slices.Contains(f.saved[l.tp], offset):
		logrow.MarkSaved(f.Kit, f.in, cell, b)
	case cell.Marks&(logview.Wrong|logview.Duplicate) == logview.Wrong &&
		f.isReordered(l.id, l.tp, l.log, offset):
		f.nameReordering(cell, b)
	case l.harmed.markOf(offset) == logview.Wrong: // it is back only in a consumer
		word := f.in.Say("flow.stale")
		extra := f.overhang(word, b)
		f.tag(cell, draw.B(b.X-extra, b.Y, b.W+extra, b.H), f.solid(f.T.Gone), word)
	case f.damageWords(cell.Marks) != nil:
		f.nameDamage(cell, b)
	case slices.Contains(f.recognisedOffsets(), offset):
		f.tag(cell, b, f.solid(f.T.State), f.in.Say("requests.seen"), f.in.Say("ledger.once"))
	case f.in.Cue.Parts.Names(partAcks) && f.bearsOK(l, offset):
		tint := f.solid(f.T.Live)
		if len(f.saved) > 0 { // only their badges stand out
			tint = theme.Pair{Fill: f.T.Card, Edge: f.T.Mute}
		}
		f.tag(cell, b, tint, "OK")
	}
}

func (f *flow) isReordered(broker api.NodeID, tp api.TP, l *log.Log, offset int64) bool {
	covers := func(run world.DamagedRun) bool {
		return run.Kind == "reordered" && run.Covers(broker, l, offset)
	}
	return slices.ContainsFunc(logrow.Damage(f.in, tp.Topic, tp.Partition), covers)
}

func (f *flow) nameReordering(cell *logview.Cell, b draw.Box) {
	forms := []string{f.in.Say("damage.mark.reordered"), f.in.Say("flow.swapped")}
	if f.live.KeepsHarm { // the sandbox's cells are narrower than a game's
		forms = append(forms, f.in.Say("flow.late"))
	}
	f.tag(cell, b, f.solid(f.T.Gone), forms...)
}

// bearsOK reports whether an acknowledged record has its badge in this log. That is the leader's,
// unless the leader's log ends before the record.
func (f *flow) bearsOK(l *shownLog, offset int64) bool {
	if !l.leads {
		leader := f.World.Clusters[0].Partition(l.tp.Topic, l.tp.Partition).Leader
		if leader == 0 {
			return false
		}
		if led := cluster.Log(f.in.After, leader, l.tp.Topic, l.tp.Partition); led == nil ||
			offset < led.EndOffset {
			return false
		}
	}
	return f.World.IsAcknowledged(l.id, l.tp, offset)
}

// nameDamage says what is wrong with a machine's record.
func (f *flow) nameDamage(cell *logview.Cell, b draw.Box) {
	if f.live != nil {
		f.tag(cell, b, f.solid(f.T.Gone), f.damageWords(cell.Marks)...)
	}
}

// solid is the tint of pale words on a full colour.
func (f *flow) solid(tint theme.Pair) theme.Pair {
	return theme.Pair{Fill: tint.Edge, Edge: f.T.Pale}
}

// overhang is by how much the word of a tag is wider than its record.
func (f *flow) overhang(word string, record draw.Box) float32 {
	return max(f.T.Words(theme.Tiny).Bold().Width(word)+1-record.W, 0)
}

// tag writes the first form that fits on the lower edge of a record. Under a log with requests, it
// has room for two lines.
func (f *flow) tag(cell *logview.Cell, b draw.Box, tint theme.Pair, forms ...string) {
	const overlap, padding, radius = 3, 3, 4
	words := f.T.Words(theme.Tiny).Bold().In(tint.Edge).At(draw.Middle)
	var text string
	var rows []string
	var width float32
	for _, form := range slices.Backward(forms) {
		wrapped, widest := planner.Wrap(form, words, b.W), float32(0)
		for _, row := range wrapped {
			widest = max(widest, words.Width(row))
		}
		if widest <= b.W+1 && (len(wrapped) == 1 || len(wrapped) == 2 && f.withRequests) {
			text, rows, width = form, wrapped, min(widest+2*padding, b.W+padding)
		}
	}
	if text == "" {
		return
	}
	tag := draw.B(b.Mid().X-width/2, b.Bottom()-overlap, width, float32(len(rows))*tagLine+1)
	if b.H <= ledgerTile { // the value of a low record is close to its edge
		tag.Y += overlap - 1
	}
	f.Group(draw.Group{ID: "damage-" + cell.ID, Role: draw.RoleNote, Say: text, Box: tag}, func() {
		f.Faded(0.999, func() { // messages may pass under it
			f.At(draw.Over, func() {
				f.Rect(tag, draw.Fill(tint.Fill).Round(radius))
				f.writeRows(tag, rows, words)
			})
		})
	})
}

// writeRows divides the height of a box among some rows of text.
func (f *flow) writeRows(b draw.Box, rows []string, words draw.Words) {
	b.H /= float32(len(rows))
	for _, row := range rows {
		f.TextIn(b, row, words)
		b.Y += b.H
	}
}

// drawTopic names the only partition's topic: above the brokers or, if arrows cross there, below.
func (f *flow) drawTopic() {
	if len(f.partitions) > 1 || len(f.logs) == 0 || f.draws(partPartitionNames) {
		return
	}
	name := cluster.TopicName(f.World, f.partitions[0].Topic)
	words, b := f.muted(theme.Body).At(draw.End), f.Row(rowLane).Pad(flowGap, 0)
	if f.withRequests {
		b = f.Row(rowTopic).Pad(flowGap, 0)
	}
	if f.byBroker() {
		b, _ = b.CutRight(b.W/3, 0)
	} else { // records arrive at the right
		words = words.At(draw.Start)
	}
	b, _ = b.CutBottom(min(b.H, flightLane), 0)
	logview.Note(f.Kit, rowTopic, b, func() {
		f.label(f.besideLosses(b), words, f.in.Say("flow.topic", "name", name), name)
	})
}

// drawHeading writes above a partition's logs the size of its ISR and the minimum, in a machine
// about acks. Partitions that are side by side have their names there too.
func (f *flow) drawHeading(tp api.TP) {
	lane, logs := f.Row(rowLane).Pad(flowGap, 0), f.logsOfPartition(tp)
	if lane.Empty() || len(logs) == 0 {
		return
	}
	var forms []string
	p, words := f.World.Clusters[0].Partition(tp.Topic, tp.Partition), f.muted(theme.Body)
	if f.in.Cue.Parts.Names(partAcks) && len(logs) > 1 {
		least := p.MinISR(logs[0].log.Config)
		forms = []string{f.in.Say("machine.isr", "n", len(p.ISR), "least", least)}
		if len(p.ISR) < least {
			words = words.Bold().In(f.T.Gone.Edge)
		}
	}
	id := "isr"
	if f.sideBySide {
		id = f.World.PartName(tp.Topic, tp.Partition)
		lane.X, lane.W = logs[0].row.box.X, logs[0].row.box.W
		forms = []string{strings.Join(append([]string{id}, forms...), " · "),
			id + " · ISR " + number(len(p.ISR)), id}
	}
	if len(forms) > 0 {
		logview.Part(f.Kit, id, lane, func() { f.label(f.besideLosses(lane), words, forms...) })
	}
}

// isOutOfView reports whether a machine's replica ends before the records in view.
func (f *flow) isOutOfView(l *shownLog) bool {
	end := l.log.EndOffset
	return f.live != nil && end < l.window.end && end <= l.window.Cols[0].From
}

// drawLag says how far behind such a replica is. A leader is behind nobody, so it gives its end.
func (f *flow) drawLag(l *shownLog, ink draw.RGBA) {
	if !f.isOutOfView(l) {
		return
	}
	lag := endOffset(f.World, l.tp) - l.log.EndOffset
	forms := []string{f.in.Say("cluster.behind", "n", lag), f.in.Say("cluster.lag-of", "n", lag)}
	if l.log.EndOffset == 0 {
		forms[0] = f.emptyLogWords(l)
	} else if l.leads {
		forms = []string{f.in.Say("flow.ends", "n", l.log.EndOffset)}
	}
	f.label(l.window.box.Pad(flowGap, 0), f.T.Words(theme.Body).In(ink), forms...)
}

// takeFencing takes the countdown to a broker's fencing from the callouts, which have no room
// between a machine's rows, and returns it as a note for the broker's label.
func (f *flow) takeFencing(id api.NodeID) (note nodeview.Text) {
	isOwn := func(c view.Callout) bool {
		return c.Countdown && slices.Contains(c.Objects, id.String())
	}
	if !slices.ContainsFunc(f.in.Callouts, isOwn) {
		return note
	}
	for _, d := range f.World.Deadlines() {
		if d.Kind == world.BrokerFencing && d.Node == id {
			left := f.secondsUntil(d.At)
			note.Forms = []string{f.in.Say("countdown.fencing", "ms", left.MS()),
				f.in.Say("flow.fencing", "ms", left.MS())}
			note.Words = f.T.Words(theme.Tiny)
			f.in.Callouts = slices.DeleteFunc(slices.Clone(f.in.Callouts), isOwn)
		}
	}
	return note
}

// withButtons draws an actor's buttons at the right of a room, and returns the rest of it. What
// they leave does not depend on which of them can be pressed now.
func (f *flow) withButtons(object string, room draw.Box) draw.Box {
	if f.live == nil {
		return room
	}
	all := f.allButtons(object)
	width := all.Width(f.T) + invite.Gap
	if width > room.W/2 {
		width = all.BriefWidth(f.T)
	}
	buttons, rest := room.CutRight(min(width, room.W), invite.Gap)
	f.drawButtons(object, buttons)
	return rest
}

func (f *flow) drawButtons(object string, room draw.Box) {
	moves, all := f.in.Moves.On(object), f.allButtons(object)
	if room.W <= invite.Height { // only a power switch fits
		isNeeded := func(m *invite.Move) bool { return !invite.IsSpare(*m) }
		moves, all = moves.Where(isNeeded), all.Where(isNeeded)
	}
	invite.DrawAmong(f.Kit, moves, all, room)
}

// allButtons has one for each place that the layout keeps on an object.
func (f *flow) allButtons(object string) invite.Moves {
	return invite.AtOnce(f.in.Stops()[0].Moves.On(object), f.T)
}

// withoutButtons returns a broker's place without the room for its buttons, and that room: a column
// of their own, or the end of its name's row.
func (f *flow) withoutButtons(h *host) (place planner.Broker, buttons draw.Box) {
	place, buttons = *h.Broker, h.Aside
	moves := f.in.Moves.On(h.broker.String())
	if len(moves) > 0 && moves[0].Place != "" {
		moves = f.allButtons(h.broker.String())
	}
	if len(moves) > 0 && h.NameInLine {
		buttons, place.Name = h.Name.CutRight(moves.BriefWidth(f.T), invite.Gap)
		buttons.Y-- // level with the name
	}
	return place, buttons
}
