package wire

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// outboxRows is the part "outbox": a table in the application's database with its latest events.
// The application marks an event as sent when any send of it is acknowledged.
func (d *diagram) outboxRows() (rows []func(draw.Box)) {
	deliveries, client := d.in.Overview.Deliveries, d.client
	step, _ := shownStep(d.in)
	var events []*view.Send
	marked := map[view.SentRecord]bool{}
	for i := range deliveries.Sends {
		s := &deliveries.Sends[i]
		if s.Client != client || s.Step > d.in.Cue.To {
			continue
		}
		if _, known := marked[s.Record]; !known {
			events = append(events, s)
		}
		marked[s.Record] = marked[s.Record] ||
			s.Step <= step && !deliveries.Pending(s, step) && !deliveries.Failed(s, step)
	}
	most := 2
	if d.area.H < acrossHeight-2*bandPadding {
		most = 1
	}
	events = slices.Delete(events, 0, max(len(events)-most, 0))
	for i, event := range events {
		rows = append(rows, func(b draw.Box) {
			if i == 0 {
				height := b.H*float32(len(events)) - bandPadding
				d.drawOutboxTable(draw.B(b.X, b.Y+bandPadding, b.W, height))
			}
			d.drawOutboxEvent(event, marked[event.Record], b.Shift(0, bandPadding/2))
		})
	}
	return rows
}

// outboxHead is the width of the table's name.
func (d *diagram) outboxHead() float32 {
	if d.up {
		return 68
	}
	return headWidth
}

func (d *diagram) drawOutboxTable(b draw.Box) {
	d.At(draw.Back, func() { d.Rect(b, draw.Edge(d.T.Mute, 1.2).Round(6)) })
	name := draw.B(b.X+7, b.Mid().Y-tagHeight/2, d.outboxHead()-8, tagHeight)
	if b.H >= 2*tagHeight+bandPadding {
		name.Y -= tagHeight / 2
		view.Whole(d.Kit, name.Shift(0, tagHeight), d.T.Words(theme.Body).In(d.T.Mute),
			d.in.Say("requests.outbox-table"))
	}
	view.Whole(d.Kit, name, d.T.Words(cellText).Bold(), d.in.Say("requests.outbox"))
}

func (d *diagram) drawOutboxEvent(event *view.Send, marked bool, b draw.Box) {
	_, b = b.CutLeft(d.outboxHead(), 0)
	place, status := b.CutLeft(d.cellWidth(true), 8)
	cell := d.in.Cell(event.Topic, &view.Record{Key: event.Record.Key, Value: event.Record.Value})
	cell.Px = cellText
	cell.Draw(d.Kit, around(place.Mid(), draw.P(place.W, lowCell)))
	key, ink := "requests.unmarked", d.T.Gone.Edge
	if marked {
		key, ink = "requests.marked", d.T.Live.Edge
	}
	view.Whole(d.Kit, status, d.T.Words(theme.Body).Bold().In(ink), d.in.Say(key))
}
