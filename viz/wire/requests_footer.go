package wire

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/internal/requestlog"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The widths of what stands under a diagram, in points.
const (
	followerWidth = 156
	stateWidth    = 284
)

// The heights of a row under the diagram.
const footerRowUsual, footerRowLow = 42, 34

func (d *diagram) footerRowHeight() float32 {
	if !d.up && d.area.H >= acrossHeight-bandPadding {
		return footerRowUsual
	}
	return footerRowLow
}

// footerRow is a row under the diagram, and the optional parts in it.
type footerRow struct {
	parts []string
	draw  func(draw.Box)
}

// unnamedHeight is the room for the parts that are drawn although no stop has named them.
func unnamedHeight(in *view.Input) float32 {
	const rows = 2
	if parts := &in.Cue.Parts; parts.Shows("order") && !parts.Names("order") {
		return rows * footerRowLow
	}
	return 0
}

// dropOrder is the order in which a small stage gives up the rows, by their first parts.
var dropOrder = []string{"followers", "producer-state", "order", "clients", "outbox"}

// footerRows returns the rows that there is room for. Those that a stop has named are dropped only
// when no diagram would be left.
func (d *diagram) footerRows(logsAlone bool) []footerRow {
	const acrossRoomy, downRoomy, lowBand = 170, 250, lowCell + 3*bandPadding
	further := float32(len(d.parts) - 1)
	roomy, least := acrossRoomy+further*(lowBand+tagHeight), (further+2)*lowBand
	if logsAlone {
		roomy, least = (further+1)*lowBand, (further+1)*lowBand
	} else if d.up {
		roomy, least = downRoomy, downLeast-footerRowLow
	}
	rows, parts := d.allFooterRows(), &d.in.Cue.Parts
	drop := func(room float32, keep func(part string) bool) {
		for _, part := range dropOrder {
			for i := len(rows) - 1; i >= 0; i-- {
				left := d.area.H - float32(len(rows))*d.footerRowHeight()
				if left < room && rows[i].parts[0] == part &&
					!slices.ContainsFunc(rows[i].parts, keep) {
					rows = slices.Delete(rows, i, i+1)
				}
			}
		}
	}
	drop(roomy, func(part string) bool { return part == needed || parts.Names(part) })
	drop(least, parts.Wants)
	drop(least, func(string) bool { return false })
	return rows
}

// needed stands among a row's parts if it has a broker in trouble, or a consumer of the subject.
const needed = "needed"

// allFooterRows returns a row for each optional part that has something to say.
func (d *diagram) allFooterRows() (rows []footerRow) {
	parts := &d.in.Cue.Parts
	var order []footerRow
	for _, id := range d.parts {
		if parts.Shows("order") && (parts.Names("order") || d.in.Overview.Deliveries.Told()) {
			order = append(order, footerRow{parts: []string{"order"},
				draw: func(b draw.Box) { d.drawOrder(id, b) }})
		}
	}
	if d.in.Name != "" { // two runs need the room, and are compared by their results
		return order
	}
	rows = d.leaderRows()
	if parts.Names("outbox") { // few applications have one, so the full picture assumes none
		for _, row := range d.outboxRows() {
			rows = append(rows, footerRow{parts: []string{"outbox"}, draw: row})
		}
	}
	if consumer := d.consumer(); consumer != 0 {
		row := footerRow{parts: []string{"clients"},
			draw: func(b draw.Box) { d.drawConsumer(consumer, b) }}
		if d.in.Cue.Subject.HasClient(d.in.Cue.End.Name(consumer)) {
			row.parts = append(row.parts, needed)
		}
		rows = append(rows, row)
	}
	return slices.Concat(rows, d.memberRows(), order)
}

// memberRows has a row for each of the first members of consumer groups.
func (d *diagram) memberRows() (rows []footerRow) {
	const most = 2
	for _, m := range d.in.AtStop().After.Members {
		row := footerRow{parts: []string{"clients"}, draw: func(b draw.Box) { d.drawMember(&m, b) }}
		subject := d.in.Cue.Subject
		if subject.HasClient(m.Name) || subject.HasClient(m.Group) {
			row.parts = append(row.parts, needed)
			rows = slices.Insert(rows, 0, row)
		} else if d.in.Cue.Parts.Shows("clients") {
			rows = append(rows, row)
		}
	}
	return rows[:min(len(rows), most)]
}

// drawMember draws a member with its position and its group's commit in the current partition.
func (d *diagram) drawMember(m *world.Member, b draw.Box) {
	id, words := d.currentPart(), d.T.Words(theme.Body)
	var offsets []string
	for _, r := range logrow.Readers(d.in, 0, id.topic, id.part) {
		if r.Committed() && r.Group == m.Group || r.Client == m.ID {
			offsets = append(offsets, d.pointerWords(&r))
		}
	}
	title := d.in.Say("clients.member", "name", m.Name, "group", m.Group)
	card := nodeview.Card{Down: !m.Running,
		Title:  nodeview.Text{Forms: []string{title, m.Name}, Words: words.Bold()},
		Status: nodeview.Text{Forms: []string{strings.Join(offsets, " · ")}, Words: words},
		Target: nodeview.Target{Object: m.Name, Say: title,
			Selected: d.in.Select.Kind == view.SelectClient && d.in.Select.Node == m.ID}}
	_, b = b.CutTop(bandPadding, 0)
	d.At(draw.Back, func() { card.Draw(d.Kit, b, b.Pad(7, 0), b.Pad(7, 0)) })
}

// leaderRows are the leader's producer state and its followers, in one row if that is wide enough.
func (d *diagram) leaderRows() (rows []footerRow) {
	if d.in.Cue.Parts.Shows("producer-state") {
		rows = append(rows, footerRow{parts: []string{"producer-state"}, draw: d.drawState})
	}
	atStop := d.followers(d.in.AtStop().After)
	if len(atStop) == 0 {
		return rows
	}
	row := footerRow{parts: []string{"followers"}, draw: d.drawFollowers}
	if slices.ContainsFunc(atStop, inTrouble) {
		row.parts = append(row.parts, needed)
	}
	width := float32(max(len(atStop), 2))*followerWidth - 10
	if len(rows) == 0 || d.area.W < headWidth+stateWidth+width ||
		slices.ContainsFunc(atStop, func(r node.Replica) bool { return r.Deposed }) {
		return append(rows, row)
	}
	return []footerRow{{parts: append(rows[0].parts, row.parts...), draw: func(b draw.Box) {
		right, left := b.CutRight(width, 0)
		d.drawState(left)
		d.drawFollowers(right)
	}}}
}

func inTrouble(r node.Replica) bool { return troubleOf(r) != node.InSync }

// followers returns the first partition's followers in a world. Without the part "followers", it
// returns only those in trouble, unless a stop has hidden that part.
func (d *diagram) followers(w *world.World) (list []node.Replica) {
	id := d.parts[0]
	p := cluster.PartitionOf(w, id.topic, id.part)
	if p == nil {
		return nil
	}
	for _, broker := range slices.Sorted(slices.Values(p.Replicas)) {
		r := node.ReplicaOf(w, broker, id.topic, id.part)
		shown := d.in.Cue.Parts.Shows("followers") || inTrouble(r) && !d.hides("followers")
		if shown && broker != cluster.LeaderOf(w, id.topic, id.part) {
			list = append(list, r)
		}
	}
	return list
}

// drawFollowers gives each follower its state. If they do not all fit, the healthy ones go.
func (d *diagram) drawFollowers(b draw.Box) {
	const tagMargins = 24
	w, id := d.world(api.Controller(0)), d.parts[0]
	if cluster.LeaderOf(w, id.topic, id.part) != d.logs[id].Node { // the band already has the next
		w = d.in.After
	}
	list, words := d.followers(w), d.T.Words(theme.Body).Bold()
	name := func(r node.Replica) string {
		return d.in.Say("stage.broker", "n", cluster.Number(r.ID))
	}
	width := float32(0)
	for _, r := range list {
		text := words.Width(name(r) + d.in.Say(troubleOf(r).Key()))
		width = max(width, nodeview.Server.Width(theme.Body)+text+tagMargins)
	}
	most := max(int((b.W-7)/width), 1)
	if most == 1 && !slices.ContainsFunc(list, inTrouble) {
		most = 2 // a name alone will do
	}
	for i := len(list) - 1; i >= 0 && len(list) > most; i-- {
		if !inTrouble(list[i]) {
			list = slices.Delete(list, i, i+1)
		}
	}
	list = list[:min(len(list), max(most, 2))]
	width = min((b.W-7)/float32(max(len(list), 1)), max(width, followerWidth+20))
	for i, r := range list {
		label, state := r.Label(d.in, name(r), theme.Body), troubleOf(r)
		label.Tip = d.in.Say("net.broker-tip")
		if !r.Condition.Halted() {
			label.State, label.Tint = state.Text(d.in, words).Forms, state.Tint(d.in)
		}
		label.Above(d.Kit, draw.B(b.X+7+float32(i)*width, b.Mid().Y-lowCell/2+3, width-2, lowCell))
	}
}

// drawOrder is the part "order": how what consumers can read differs from what was sent.
func (d *diagram) drawOrder(id partID, b draw.Box) {
	if d.in.Cue.Question { // it would give the answer away
		return
	}
	name, words := d.in.Say("order.read"), d.T.Words(theme.Body).In(d.T.Mute)
	if len(d.parts) > 1 {
		name = d.partName(id)
	}
	width := float32(headWidth - 7)
	if d.up {
		width = words.Width(name) + 8
	}
	head, rest := draw.B(b.X+7, b.Mid().Y-lowCell/2+3, b.W-7, lowCell).CutLeft(width, 0)
	view.Whole(d.Kit, head, words, name)
	result := d.compare(id)
	text, tone := result.word(d.in)
	if tone != view.TonePlain {
		words = words.Bold().In(d.in.Pair(tone).Edge)
	}
	gravest, _, _ := strings.Cut(text, "; ")
	if view.Whole(d.Kit, rest, words, text, gravest) == 0 {
		short, _ := view.FitText(words, gravest, "", rest.W)
		view.Whole(d.Kit, rest, words, short)
	}
}

// consumer is the one whose records are drawn: the last to have read by the stop, or 0.
func (d *diagram) consumer() (id api.NodeID) {
	cue := &d.in.Cue
	for i := range cue.Actions {
		a := &cue.Actions[i]
		if a.Kind == view.Consumed && a.Step <= cue.To &&
			(cue.Parts.Shows("clients") || cue.Subject.HasClient(cue.End.Name(a.Client))) {
			id = a.Client
		}
	}
	return id
}

// shelved is a record in a row of records.
type shelved struct {
	id    recordID
	cell  logview.Cell
	shown float32
}

// drawConsumer draws everything that a consumer has read. Each record comes from its log.
func (d *diagram) drawConsumer(id api.NodeID, b draw.Box) {
	var records []shelved
	for i := range d.in.Cue.Actions {
		a := &d.in.Cue.Actions[i]
		part := partID{a.Topic, a.Part}
		if a.Kind != view.Consumed || a.Client != id || a.Step > d.in.Cue.To ||
			d.logs[part] == nil {
			continue
		}
		for _, r := range d.logs[part].Has {
			if r.Offset < a.First || r.Offset > a.Last || r.Kind > view.KindTombstone {
				continue
			}
			record := shelved{id: recordID{part, r.Offset}, cell: d.logCell(part, r),
				shown: d.reached(requestlog.Moment{Step: a.Step, Event: a.Event})}
			record.cell.Marks &= logview.Duplicate
			again := slices.ContainsFunc(records, func(o shelved) bool { return o.id == record.id })
			if again && !record.cell.Quiet {
				record.cell.Marks |= logview.Duplicate
			}
			records = append(records, record)
		}
	}
	_, b = b.CutTop(bandPadding, 0)
	name, words := d.in.Cue.End.Name(id), d.T.Words(theme.Body).Bold()
	title := d.in.Say("clients.consumer", "name", name)
	card := nodeview.Card{Target: nodeview.Target{Object: name, Say: title, Tip: title,
		Selected: d.in.Select.Kind == view.SelectClient && d.in.Select.Node == id}}
	if d.up {
		title = name
	}
	head, rest := b.CutLeft(min(words.Width(title)+16, b.W/2), 6)
	d.At(draw.Back, func() { card.Frame(d.Kit, b) })
	card.Mark(d.Kit, head)
	view.Whole(d.Kit, head.Pad(7, 0), words, title, name)
	d.drawShelf(records, around(rest.Mid(), draw.P(rest.W-8, lowCell)))
}

// drawShelf draws records in a row. The oldest are left out if they do not fit.
func (d *diagram) drawShelf(records []shelved, b draw.Box) {
	const gap, tile = 5, 7
	widthOf := func(r *shelved) float32 {
		switch {
		case r.cell.Quiet:
			return tile + gap
		case b.H < tallCell:
			return d.T.Words(theme.Body).Bold().Width(r.cell.Key+" "+r.cell.Value) + 10 + gap
		}
		return d.cellWidth(false) + gap
	}
	first, total := len(records), float32(-gap)
	for first > 0 && total+widthOf(&records[first-1]) <= b.W {
		first--
		total += widthOf(&records[first])
	}
	for i := first; i < len(records); i++ {
		r := &records[i]
		box := draw.B(b.X, b.Y, widthOf(r)-gap, b.H)
		b.X += widthOf(r)
		from, inLog := d.recordAt[r.id]
		switch {
		case r.shown <= 0:
		case r.shown < 1 && inLog && !d.in.Reduced && d.window.Has(from.Mid()):
			box = from.Lerp(box, theme.InOut(r.shown))
			view.InFlight(d.Kit, func() { r.cell.Draw(d.Kit, box) })
		default:
			d.Faded(r.shown, func() { r.cell.Draw(d.Kit, box) })
		}
	}
}

// logsAlone is the picture without the producer, and that of a stage too low for a time axis.
func (d *diagram) logsAlone() {
	d.logs = map[partID]*strip.Log{}
	height := min(d.area.H/float32(len(d.parts)), 2*tallCell)
	for i, id := range d.parts {
		d.logs[id] = d.leaderLog(id)
		b := draw.B(d.area.X, d.area.Y+float32(i)*height, d.area.W, height-bandPadding)
		var records []shelved
		for _, r := range d.logs[id].Has {
			records = append(records,
				shelved{cell: d.logCell(id, r), shown: d.arrived(id, r.Offset)})
		}
		card, tone := d.leaderCard(id)
		head, rest := b.CutLeft(min(headWidth, max(b.W/4, tallCell*2)), 0)
		d.drawCard(card, b, head, tone)
		size := draw.P(rest.W-8, lowCell)
		if rest.H >= tallCell+2*bandPadding {
			size.Y = tallCell
		}
		d.drawShelf(records, around(rest.Mid(), size))
	}
	d.area.H = height * float32(len(d.parts))
}
