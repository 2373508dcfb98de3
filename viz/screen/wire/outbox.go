package wire

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// outboxWidth is the width in which the outbox has its two events side by side, in points.
const outboxWidth = 560

// outboxGap is the room for the arrows from the outbox to the producer, in points.
const outboxGap = 18

func (l *layout) outboxRow() part {
	extra := outboxGap - 2*footerGap + when(l.area.W < outboxWidth, lowCell)
	return part{Name: "outbox", Size: when(l.outbox, footerRow+extra),
		Least: footerRowLeast + footerGap + extra, Priority: keepOutbox}
}

// outboxEvents returns the application's last two events. It marks an event as sent when any send
// of it is acknowledged.
func (d *diagram) outboxEvents() (events []*view.Send, marked map[view.SentRecord]bool) {
	const most = 2
	deliveries := d.in.Overview.Deliveries
	step, _ := shownStep(d.in)
	marked = map[view.SentRecord]bool{}
	for i := range deliveries.Sends {
		s := &deliveries.Sends[i]
		if s.Client != d.client || s.Step > d.in.Cue.To {
			continue
		}
		if _, known := marked[s.Record]; !known {
			events = append(events, s)
		}
		marked[s.Record] = marked[s.Record] ||
			s.Step <= step && !deliveries.Pending(s, step) && !deliveries.Failed(s, step)
	}
	return events[max(len(events)-most, 0):], marked
}

// drawOutbox is the part "outbox": a table in the application's database.
func (d *diagram) drawOutbox(row draw.Box) {
	if row.Empty() || d.hides("outbox") {
		return
	}
	gap, b := row.CutBottom(outboxGap, 0)
	h := heading{name: d.in.Say("requests.outbox"), shape: nodeview.File}
	events, marked := d.outboxEvents()
	table := actor.Bystander(d.in, "outbox table", h.name)
	table.Names = subject.PartPrefix + "outbox"
	table.Draw(d.Kit, b, draw.Box{}, func(k ui.Kit) {
		left := max(d.drawHeading(k, h, b, nameRow(b)).Right()+nodeview.Padding, d.window.X)
		_, rest := b.Pad(0, 2).CutLeft(left-b.X, 0)
		var places [2]draw.Box
		if b.W < outboxWidth {
			places[0], places[1] = rest.CutTop(rest.H/2, 0)
		} else {
			places[0], places[1] = rest.CutLeft(rest.W/2, 0)
		}
		for i, event := range events {
			card := d.drawOutboxEvent(event, marked[event.Record], places[i])
			if i == len(events)-1 {
				d.drawOutboxArrows(event.Record, card, gap)
			}
		}
	})
}

func (d *diagram) drawOutboxEvent(event *view.Send, marked bool, b draw.Box) (card draw.Box) {
	state, ink := d.in.Say("requests.unmarked"), d.T.Wait.Edge
	if marked {
		state, ink = d.in.Say("requests.marked"), d.T.Mute
	}
	cell := d.in.Cell(event.Topic, &view.Record{Key: event.Record.Key, Value: event.Record.Value})
	cell.ID, cell.Say = cell.Words(), cell.Words()+" ("+state+")"
	place, rest := b.CutLeft(d.lineWidth(cell), logview.RecordGap)
	card = around(place.Mid(), draw.P(place.W, min(lowCell, b.H-2)))
	cell.Draw(d.Kit, card)
	logview.Whole(d.Kit, rest, d.T.Words(theme.Body).Bold().In(ink), state)
	return card
}

// drawOutboxArrows leads from an event's card to each batch in which the application has sent it.
func (d *diagram) drawOutboxArrows(record view.SentRecord, card, gap draw.Box) {
	const head, stroke = 7, 1.6
	from, bend := draw.P(card.Mid().X, card.Bottom()), gap.Y+gap.H/3
	for _, t := range d.trips {
		column := d.box(t.column, gap)
		shown := d.visible(column) * d.reached(t.Sent)
		if t.Previous >= 0 || shown == 0 || !slices.Contains(t.records, record) {
			continue
		}
		tip := draw.P(column.Mid().X, gap.Bottom())
		d.Faded(shown, func() {
			d.At(draw.Links, func() {
				d.Line(draw.Edge(d.T.Mute, stroke).MayCross(), from, draw.P(from.X, bend),
					draw.P(tip.X, bend), tip)
				d.Triangle(tip, draw.Down, head, draw.Fill(d.T.Mute))
			})
		})
	}
}
