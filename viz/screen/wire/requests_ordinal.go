package wire

import (
	"fmt"
	"math"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Batches without sequence numbers can look alike, and then nothing shows which was sent first.
// Those that a producer holds for one partition at the same time are therefore marked "1st", "2nd"
// and so on, wherever they are drawn. The marks are the picture's, and no part of a request.

// ordinalsMost is the longest row of batches that is marked. A longer one is a stream.
const ordinalsMost = 3

// ordinalOf is a batch's place in its row, from 1, or 0 if it has no mark.
func (p *plot) ordinalOf(key view.BatchKey) int {
	deliveries := p.in.Overview.Deliveries
	own := deliveries.Find(key)
	if own == nil || own.Seq >= 0 {
		return 0
	}
	var row []view.BatchKey
	var heldUntil int
	for i := range deliveries.Batches {
		b := &deliveries.Batches[i]
		if b.Client != own.Client || b.Life != own.Life || b.Topic != own.Topic ||
			b.Part != own.Part {
			continue
		}
		if b.Made > heldUntil && slices.Contains(row, key) {
			break
		} else if b.Made > heldUntil {
			row = nil
		}
		row, heldUntil = append(row, b.BatchKey), max(heldUntil, b.Ended)
		if b.Ended == 0 {
			heldUntil = math.MaxInt
		}
	}
	if len(row) < 2 || len(row) > ordinalsMost {
		return 0
	}
	return slices.Index(row, key) + 1
}

// ordinal is the mark of a batch. It has no label if the batch has none.
func (d *diagram) ordinal(id string, key view.BatchKey) (m logview.Marker) {
	if n := d.ordinalOf(key); n > 0 {
		keys := [ordinalsMost]string{"requests.sent-1", "requests.sent-2", "requests.sent-3"}
		m = logview.Marker{ID: "ordinal of " + id, Label: d.in.Say(keys[n-1]), Hollow: n > 1,
			Tint: theme.Pair{Fill: d.T.Card, Edge: d.T.Ink}}
	}
	return m
}

// markOf tells a request's batch from the others: by its sequences, or else by its ordinal.
func (d *diagram) markOf(id string, t *trip) logview.Marker {
	if d.sequenceOf(t) == "" {
		return d.ordinal(id, t.key)
	}
	return d.badge(id, d.sequenceOf(t), t.width, !d.inSpotlight(t))
}

// drawMark puts a mark, if there is one, around a point.
func (d *diagram) drawMark(m logview.Marker, at draw.Pt) (b draw.Box) {
	if m.Label != "" {
		b = m.Badge(d.Kit, at)
		d.taken = append(d.taken, b)
	}
	return b
}

// cargoBox is that of a batch in flight, at the tip of its arrow.
func cargoBox(t *trip, tip draw.Pt) draw.Box {
	return around(tip, draw.P(t.width, logview.RecordHeightLeast))
}

// drawCargo draws the batch of a request in flight, with its mark.
func (d *diagram) drawCargo(t *trip, tip draw.Pt, shown float32) {
	b := cargoBox(t, tip)
	d.silently(func() { d.drawMoving(fmt.Sprint("cargo ", t.index), t, b, shown) })
	if d.in.Phase >= 1 { // or labels would jump as it passes
		d.taken = append(d.taken, b.Join(b.Shift(0, -logview.MarkerHeight)))
	}
}

// silently draws what a request's sentence has told already, and so no description should.
func (d *diagram) silently(paint func()) {
	first := len(d.Groups)
	paint()
	for i := first; i < len(d.Groups); i++ {
		d.Groups[i].Say = ""
	}
}

// drawMoving draws a batch between the producer and its place in the log.
func (d *diagram) drawMoving(id string, t *trip, b draw.Box, shown float32) {
	d.Faded(shown, func() {
		nodeview.InFlight(d.Kit, func() {
			n := t.cellCount()
			for i := range n {
				c := d.sentCell(&t.batchCells, i)
				c.ID = fmt.Sprint(id, ".", i)
				c.Draw(d.Kit, d.cellOf(b, i))
			}
			if m := d.markOf(id, t); m.Label != "" {
				m.Badge(d.Kit, draw.P(b.Mid().X, b.Y-markRise))
			}
		})
	})
}

// markRise is how far the middle of a mark is above its record, in points.
const markRise = logview.MarkerHeight/2 - 2
