package stage

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// drawOn writes the first label that fits on the lower edge of a record, in two lines if it may.
// One that overhangs has the width of some free room. It returns where the tag ends.
func (c *Chip) drawOn(k ui.Kit, cell *logview.Cell, b, free draw.Box, mayWrap bool) (end float32) {
	if !c.Overhangs {
		free = b
	}
	const overlap, padding, radius, heightLeast = 3, 3, 4, 22
	if c.Labels == nil || b.H < heightLeast && (c.Tone == Good || b.H < tagLine) {
		return 0
	} else if c.IsLarge {
		DrawBadge(k, c.Labels[0], cell, b)
		return b.Right()
	}
	fill, ink := c.Tone.Pair(k.T).Edge, k.T.Pale
	if c.IsBare {
		fill, ink = k.T.Card, k.T.Mute
	}
	words := k.T.Words(theme.Tiny).Bold().In(ink).At(draw.Middle)
	var text string
	var rows []string
	var width float32
	for _, label := range slices.Backward(c.Labels) {
		room := max(free.W, b.W)
		wrapped, widest := planner.Wrap(label, words, room), float32(0)
		for _, row := range wrapped {
			widest = max(widest, words.Width(row))
		}
		if widest <= room+1 && (len(wrapped) == 1 || len(wrapped) == 2 && mayWrap) {
			text, rows, width = label, wrapped, min(widest+2*padding, max(b.W, widest)+padding)
		}
	}
	if text == "" {
		return 0
	}
	tag := draw.B(b.Mid().X-width/2, b.Bottom()-overlap, width, float32(len(rows))*tagLine+1)
	if c.Overhangs && width <= free.W+padding {
		tag.X = max(min(tag.X, free.Right()-width), free.X)
	}
	if b.H <= ledgerTile { // the value of a low record is close to its edge
		tag.Y += overlap - 1
	}
	k.Group(draw.Group{ID: "damage-" + cell.ID, Role: draw.RoleNote, Say: text, Box: tag}, func() {
		k.Faded(0.999, func() { // messages may pass under it
			k.At(draw.Over, func() {
				k.Rect(tag, draw.Fill(fill).Round(radius))
				writeRows(k, tag, rows, words)
			})
		})
	})
	return tag.Right()
}

// DrawBadge puts a green ring around a record that a change has saved, and a label on its lower
// edge.
func DrawBadge(k ui.Kit, label string, cell *logview.Cell, b draw.Box) {
	const overlap, overhang, height, radius, ring = 4, 1.5, 15, 4, 3
	words := logview.Fitting(label, b.W, k.T.Words(theme.Body).Bold().In(k.T.Pale).At(draw.Middle))
	width := max(b.W+2*overhang, words.Width(label)+overhang)
	badge := draw.B(b.Mid().X-width/2, b.Bottom()-overlap, width, height)
	group := draw.Group{ID: "saved-" + cell.ID, Role: draw.RoleNote, Box: badge,
		Say: cell.Words() + ": " + label}
	k.Group(group, func() {
		pen := draw.Edge(k.T.Live.Edge, ring).Round(logview.Radius(b)).MayCross()
		k.At(draw.Fx, func() { k.Rect(b, pen) })
		k.At(draw.Over, func() {
			k.Rect(badge, draw.Fill(k.T.Live.Edge).Round(radius))
			k.TextIn(badge.Shift(0, -1), label, words) // small letters look low
		})
	})
}

func (c *Chip) marker(t *theme.Theme) logview.Marker {
	return logview.Marker{ID: c.ID, Say: c.Say, Names: c.Names, Tint: c.Tone.Pair(t),
		Hollow: !c.IsSolid}
}

// drawPill draws the first label that fits the width of a box.
func (c *Chip) drawPill(k ui.Kit, b draw.Box) {
	badge := c.marker(k.T)
	for _, badge.Label = range c.Labels {
		if badge.Width(k.T) > b.W+sizeIf(c.Overhangs, cellGap) {
			continue
		}
		drawn := badge.Badge(k, b.Mid())
		if c.Tip != "" {
			k.Hit(draw.Hit{Box: ui.Target(drawn), Tip: c.Tip, Say: c.Tip})
		}
		return
	}
}

func (c Chip) paint(r *rowPainter) {
	column := r.column(c.Offset, r.box)
	if !c.IsBare {
		c.drawPill(r.Kit, column)
		return
	}
	words := r.T.Words(theme.Body).Bold().In(c.Tone.Pair(r.words.T).Edge).At(draw.Middle)
	r.Group(draw.Group{ID: c.ID, Role: draw.RoleNote, Say: c.Say, Names: c.Names, Box: column},
		func() { logview.Whole(r.words, column, words, c.Labels...) })
}

// paintOthers writes across some neighbouring tiles, once in a picture.
func (r *rowPainter) paintOthers(offsets Column) {
	const margin, radius = 4, 4
	isTile := func(c Cell) bool {
		return c.Shape == Record && offsets.has(At(c.From)) &&
			c.Motion.Kind == Rests && c.Forms != nil && c.Forms[0].Quiet &&
			c.Forms[0].Kind == logview.Value &&
			c.Forms[0].Marks&^logview.Unreadable == 0
	}
	words := r.T.Words(theme.Body).In(r.T.Mute).At(draw.Middle)
	var run draw.Box
	for i := 0; i < len(r.log.Cells) && r.log.Others != nil && !r.hasNamedTiles; i++ {
		cells := r.log.Cells[i:]
		if !isTile(cells[0]) {
			continue
		}
		run = run.Join(r.column(cells[0].From, r.logPlace.records))
		if len(cells) > 1 && isTile(cells[1]) && cells[1].From == cells[0].To {
			continue
		}
		label := logview.FirstFitting(words, run.W-2*margin, r.log.Others...)
		plate := around(run.Mid(), words.Width(label)+2*margin, denseLine+1)
		r.hasNamedTiles = plate.W <= run.W && plate.H < run.H
		if r.hasNamedTiles {
			r.Group(draw.Group{ID: "others", Role: draw.RoleNote, Box: plate}, func() {
				r.At(draw.Fx, func() {
					r.Rect(plate,
						draw.Fill(r.T.Card).Edged(r.T.Card.Mix(r.T.Mute, 0.5), 1).Round(radius))
					r.TextIn(plate, label, words)
				})
			})
		}
		run = draw.Box{}
	}
}
