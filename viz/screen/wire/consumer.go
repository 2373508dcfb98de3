package wire

import (
	"fmt"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// reading is a record that the consumer has read, or a run of records outside the subject.
type reading struct {
	id    recordID
	cell  logview.Cell
	count int
	shown float32
}

// readings is all that the consumer reads in the scene, up to the stop.
func (d *diagram) readings() (list []reading) {
	cue := &d.in.Cue
	for _, a := range cue.Actions {
		part, first := partID{a.Topic, a.Part}, len(list)
		isOwnRead := a.Kind == view.Consumed && a.Client == d.consumer
		isInScene := cue.Scene.From < a.Step && a.Step <= cue.To
		if !isOwnRead || !isInScene || d.logs[part] == nil {
			continue
		}
		for _, r := range d.logs[part].Has {
			if r.Offset < a.First || r.Offset > a.Last || r.Kind > view.KindTombstone {
				continue
			}
			next := reading{id: recordID{part, r.Offset}, cell: d.logCell(part, r), count: 1,
				shown: d.reached(requestlog.Moment{Step: a.Step, Event: a.Event})}
			if n := len(list); n > first && next.cell.Quiet && list[n-1].cell.Quiet {
				list[n-1].count++
				continue
			}
			next.cell.ID = fmt.Sprint(len(list))
			next.cell.Marks &= logview.Duplicate
			if !next.cell.Quiet &&
				slices.ContainsFunc(list, func(o reading) bool { return o.id == next.id }) {
				next.cell.Marks |= logview.Duplicate
			}
			list = append(list, next)
		}
	}
	return list
}

// drawConsumer draws the consumer with what it has read.
func (d *diagram) drawConsumer(row draw.Box) {
	name, b := ScopeOf(d.in).End.Name(d.consumer), underGap(row)
	consumer := actor.Consumer(d.in, d.in.After, name)
	h := clientHeading(&consumer)
	consumer.Draw(d.Kit, b, draw.Box{}, func(k ui.Kit) {
		outcome, shelf := b.CutBottom(d.in.OutcomeRoom(b.W-2*nodeview.Padding, name).Y, 0)
		d.in.DrawOutcome(k, outcome.Pad(nodeview.Padding, 0).Shift(0, -2), name)
		head := nameRow(shelf)
		if !d.layout.narrow {
			head = draw.Box{}
			h.lines = []nodeview.Text{remark(k, k.T.Mute, d.in.Say("requests.consumer"))}
		}
		left := max(d.drawHeading(k, h, shelf, head).Right()+nodeview.Padding, d.window.X)
		height := min(shelf.H-footerGap, d.layout.rows.Size("records"))
		d.drawReadings(draw.B(left, shelf.Mid().Y-height/2, d.window.Right()-left, height))
	})
}

// drawReadings draws records in a row, each coming from its log. The oldest give way.
func (d *diagram) drawReadings(b draw.Box) {
	const squeezed = 0.7 // of a cell's width
	list, cell := d.readings(), d.cell
	if fitting := b.W/float32(max(len(list), 1)) - logview.RecordGap; fitting >= cell*squeezed {
		cell = min(cell, fitting)
	}
	widthOf := func(r *reading) float32 {
		switch {
		case r.cell.Quiet:
			return tileLeast
		case b.H < logview.RecordHeightLeast:
			return d.lineWidth(r.cell)
		}
		return cell
	}
	first, room := len(list), b.W
	for first > 0 && widthOf(&list[first-1]) <= room {
		first--
		room -= widthOf(&list[first]) + logview.RecordGap
	}
	for _, r := range list[first:] {
		b.W = widthOf(&r)
		switch from, inLog := d.recordAt[r.id]; {
		case r.shown <= 0:
		case r.count > 1:
			d.Faded(r.shown, func() { d.drawPile(r.cell.ID, b, r.count) })
		case r.shown < 1 && inLog && !d.in.Reduced && d.visible(from) > 0:
			nodeview.InFlight(d.Kit, func() {
				r.cell.Draw(d.Kit, from.Lerp(b,
					theme.InOut(r.shown)))
			})
		default:
			d.Faded(r.shown, func() { d.drawCell(r.cell, b) })
		}
		b.X += b.W + logview.RecordGap
	}
}

// lineWidth is that of a low cell, which has its key and its value in one line.
func (s *scene) lineWidth(c logview.Cell) float32 {
	const margins, most = 10, 140
	return min(s.T.Words(theme.Body).Bold().Width(c.Key+" "+c.Value)+margins, most)
}
