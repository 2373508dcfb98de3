package wire

import (
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// outboxWidth is the width in which the outbox has its two events side by side, in points.
const outboxWidth = 560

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
	if d.hides("outbox") {
		return
	}
	b, h := underGap(row), heading{name: d.in.Say("requests.outbox"), shape: nodeview.File}
	events, marked := d.outboxEvents()
	nodeview.Actor{ID: "outbox table", Say: h.name}.Draw(d.Kit, b, func(k ui.Kit) {
		left := max(d.drawHeading(k, h, b, nameRow(b)).Right()+nodeview.Padding, d.window.X)
		_, rest := b.Pad(0, 2).CutLeft(left-b.X, 0)
		var places [2]draw.Box
		if b.W < outboxWidth {
			places[0], places[1] = rest.CutTop(rest.H/2, 0)
		} else {
			places[0], places[1] = rest.CutLeft(rest.W/2, 0)
		}
		for i, event := range events {
			d.drawOutboxEvent(event, marked[event.Record], places[i])
		}
	})
}

func (d *diagram) drawOutboxEvent(event *view.Send, marked bool, b draw.Box) {
	state, ink := d.in.Say("requests.unmarked"), d.T.Wait.Edge
	if marked {
		state, ink = d.in.Say("requests.marked"), d.T.Mute
	}
	cell := d.in.Cell(event.Topic, &view.Record{Key: event.Record.Key, Value: event.Record.Value})
	cell.ID, cell.Say = cell.Words(), cell.Words()+" ("+state+")"
	place, rest := b.CutLeft(d.lineWidth(cell), logview.RecordGap)
	cell.Draw(d.Kit, around(place.Mid(), draw.P(place.W, min(lowCell, b.H-2))))
	view.Whole(d.Kit, rest, d.T.Words(theme.Body).Bold().In(ink), state)
}
