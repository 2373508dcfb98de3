package wire

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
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

// footerRow is the height of a row under the diagram.
func (d *diagram) footerRow() float32 {
	if !d.up && d.area.H+d.footer.H >= acrossHeight-bandPadding {
		return 42
	}
	return 34
}

// footerRows returns the optional parts under the diagram, each to be drawn in a row.
func (d *diagram) footerRows() (rows []func(draw.Box)) {
	if d.in.Name != "" { // two runs need the room
		return nil
	}
	followers, state := d.in.Cue.Parts.Shows("followers"), d.in.Cue.Parts.Shows("producer-state")
	if followers && state && d.area.W >= headWidth+stateWidth+2*followerWidth-10 {
		rows = append(rows, func(b draw.Box) {
			right, left := b.CutRight(2*followerWidth-10, 0)
			d.drawState(left)
			d.drawFollowers(right)
		})
	} else {
		if state {
			rows = append(rows, d.drawState)
		}
		if followers {
			rows = append(rows, d.drawFollowers)
		}
	}
	if d.in.Cue.Parts.Shows("outbox") {
		rows = append(rows, d.outboxRows()...)
	}
	if consumer := d.consumer(); consumer != 0 {
		rows = append(rows, func(b draw.Box) { d.drawConsumer(consumer, b) })
	}
	return rows
}

// currentPart is the partition that was last written to.
func (d *diagram) currentPart() partID {
	for _, t := range slices.Backward(d.trips) {
		if d.reached(t.Handled) > 0 {
			return t.part
		}
	}
	return d.parts[0]
}

// drawFollowers says of each follower whether it is in sync.
func (d *diagram) drawFollowers(b draw.Box) {
	id := d.parts[0]
	replicas := cluster.PartitionOf(d.in.After, id.topic, id.part).Replicas
	followers := slices.DeleteFunc(slices.Clone(replicas),
		func(n api.NodeID) bool { return n == d.logs[id].Node })
	slices.Sort(followers)
	width := min((b.W-7)/float32(max(len(followers), 1)), followerWidth+20)
	for i, follower := range followers {
		replica := node.ReplicaOf(d.world(follower), follower, id.topic, id.part)
		name := d.in.Say("stage.broker", "n", cluster.Number(follower))
		label := replica.Label(d.in, name, theme.Body)
		label.Tip = d.in.Say("net.broker-tip")
		if label.State == nil { // being in sync is what this part is about
			label.State = []string{d.in.Say(replica.State().Key())}
		}
		label.Above(d.Kit, draw.B(b.X+7+float32(i)*width, b.Mid().Y-lowCell/2+3, width-2, lowCell))
	}
}

// drawState draws what the leader remembers of the newest producers.
func (d *diagram) drawState(b draw.Box) {
	l := &lane{partID: d.currentPart()}
	h := &host{node: d.logs[l.partID].Node}
	b = draw.B(b.X+7, b.Mid().Y-d.room.slots/2+4, b.W-7, d.room.slots)
	list := d.entries(d.world(h.node), h, l)
	if len(list) > 1 && !slices.ContainsFunc(d.trips,
		func(t *trip) bool { return t.ProducerID == list[0].ID }) {
		list = list[1:] // the older one has sent none of these requests
	}
	if len(list) == 0 {
		view.Whole(d.Kit, b, d.T.Words(theme.Body).In(d.T.Mute), d.in.Say("requests.no-state"),
			d.in.Say("net.remembers-none"))
		return
	}
	words, name := d.T.Words(theme.Body).In(d.T.Mute), d.in.Say("requests.remembers")
	if len(d.parts) > 1 {
		name = d.in.Say("order.part", "n", int(l.part))
	}
	if width := words.Width(name) + 8; b.W >= width+stateWidth-14 {
		if !d.up {
			width = headWidth - 7
		}
		var head draw.Box
		head, b = b.CutLeft(width, 0)
		view.Whole(d.Kit, head, words, name)
	}
	list = list[max(len(list)-max(int(b.W/stateWidth), 1), 0):]
	width := min(b.W/float32(len(list)), stateWidth+60)
	for i := range list {
		d.producerState(h, l, &list[i], draw.B(b.X+float32(i)*width, b.Y, width-4, b.H))
	}
}

// consumer is the one whose records are drawn: the last to have read by the stop, or 0.
func (d *diagram) consumer() (id api.NodeID) {
	cue := &d.in.Cue
	for i := range cue.Actions {
		a := &cue.Actions[i]
		if a.Kind == view.Consumed && a.Step <= cue.To && (cue.Parts.Shows("clients") ||
			cue.Subject != nil && cue.Subject.HasClient(cue.End.Name(a.Client))) {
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

// logsAlone is the picture of a stage that is too low for a time axis.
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
		card, _ := d.leaderCard(id)
		head, rest := b.CutLeft(tallCell*2, 0)
		d.At(draw.Back, func() { card.Frame(d.Kit, b) })
		card.Mark(d.Kit, head)
		card.Title.Words = d.T.Words(theme.Body).Bold()
		card.Title.Write(d.Kit, head.Pad(7, 0))
		size := draw.P(rest.W-8, lowCell)
		if rest.H >= tallCell+2*bandPadding {
			size.Y = tallCell
		}
		d.drawShelf(records, around(rest.Mid(), size))
	}
}
