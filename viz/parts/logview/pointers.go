package logview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Level says which watermark it is.
type Level uint8

// The watermarks, from left to right.
const (
	LSO Level = iota
	HW
	LEO
)

// Watermark is a line across a log, just before an offset.
type Watermark struct {
	Level  Level
	X      float32
	Offset int64
}

// Line draws the watermark from the top of a box to its bottom.
func (m Watermark) Line(k ui.Kit, b draw.Box) {
	k.At(draw.Fx, func() {
		pole := draw.Edge(m.Marker(k.T).Tint.Edge, poleWidth).MayCross()
		k.Line(pole, draw.P(m.X, b.Y), draw.P(m.X, b.Bottom()))
	})
}

// Marker is the watermark's name and offset, in its colour.
func (m Watermark) Marker(t *theme.Theme) Marker {
	name := [...]string{"LSO", "HW", "LEO"}[m.Level]
	tint := [...]theme.Pair{t.State, t.Flight, {Fill: t.Card, Edge: t.Mute}}[m.Level]
	return Marker{ID: name, Label: fmt.Sprint(name, " ", m.Offset), Tint: tint,
		Hollow: m.Level == LEO, Names: strings.ToLower(name)}
}

// Flag is a marker with the place of its pole.
type Flag struct {
	Marker
	X float32
}

// Flags draws flags, given from left to right, whose poles reach through an area. Their labels make
// way for each other.
func Flags(k ui.Kit, flags []Flag, area draw.Box) {
	const gap = 2
	starts, right := make([]float32, len(flags)), area.Right()
	for i, f := range slices.Backward(flags) {
		starts[i] = min(f.X-poleWidth/2.0, right-f.Width(k.T))
		right = starts[i] - gap
	}
	left := area.X - poleWidth/2.0
	for i, f := range flags {
		own := draw.B(max(starts[i], left), area.Y, f.Width(k.T), area.H)
		left = f.Flag(k, f.X, own).Right() + gap
	}
}

// Pointer is a consumer's position, or its committed offset, under a log.
type Pointer struct {
	X         float32
	Label     string
	Short     string  // the label where Label does not fit
	Committed bool    // hollow
	Pending   bool    // hollow and dashed
	Px        float32 // the largest size of the label; 0 for any that fits the row
	Left      bool    // the label prefers the left side
	// Ink is that of messages if zero. A Ringed one keeps its label clear of a halo.
	Ink          draw.RGBA
	Ringed, Bold bool
}

// Draw paints the pointer and its label within a row, and returns where they end.
func (p Pointer) Draw(k ui.Kit, row draw.Box) float32 {
	ink, size := cmp.Or(p.Ink, k.T.Flight.Edge), min(row.H-3, 15)
	style, w := draw.Fill(ink), k.T.Words(min(row.H-4, cmp.Or(p.Px, theme.Head))).In(ink)
	if p.Pending {
		style = draw.Fill(k.T.Card).Edged(k.T.Wait.Edge, 1.5).Dashed(3, 2)
	} else if p.Committed {
		style = draw.Fill(k.T.Card).Edged(ink, 1.5)
	}
	if p.Bold || !p.Pending && !p.Committed {
		w = w.Bold()
	}
	gap := size/2 + 4
	if p.Ringed {
		gap += size/2 + 1
	}
	k.At(draw.Fx, func() { k.Triangle(draw.P(p.X, row.Y+1), draw.Up, size, style) })
	return beside(k, row, p.X, gap, w, !p.Left, p.Label, p.Short)
}

// beside writes the first text that fits a row at a gap from x, and returns where both end.
func beside(k ui.Kit, row draw.Box, x, gap float32, w draw.Words, right bool,
	texts ...string) float32 {
	least := max(w.Least, theme.Tiny)
	if row.H < least+2 {
		return x + gap
	}
	w.Px = max(min(w.Px, row.H-3), least)
	before := draw.B(row.X, row.Y, x-gap-row.X, row.H)
	after := draw.B(x+gap, row.Y, row.Right()-x-gap, row.H)
	for _, text := range texts {
		for _, right := range [2]bool{right, !right} {
			if text == "" {
				break
			} else if !right && Whole(k, before, w.At(draw.End), text) > 0 {
				return x + gap
			} else if right {
				if width := Whole(k, after, w, text); width > 0 {
					return after.X + width + gap
				}
			}
		}
	}
	return x + gap
}
