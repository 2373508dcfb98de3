package logview

import (
	"cmp"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// BarHeight is the usual height of a bar, in points.
const BarHeight = 22

// Bar is a stretch of time or of progress.
type Bar struct {
	// ID and Say are those of its group. Without Say, the first label stands in.
	ID, Say string
	Names   string // as in its group
	// Labels are its words, the fullest first.
	Labels []string
	// Tint is that of messages if zero. A Solid bar is filled with its dark colour.
	Tint  theme.Pair
	Solid bool
	// Foreseen leaves only a dashed outline.
	Foreseen bool
}

const barPadding = 6

// Width reaches from its left edge to the end of its fullest label.
func (bar Bar) Width(t *theme.Theme) float32 {
	return barPadding + t.Words(theme.Body).Bold().Width(cmp.Or(bar.Labels...))
}

// Draw draws the bar, and reports whether one of its labels has found room in it.
func (bar Bar) Draw(k ui.Kit, b draw.Box) (labelled bool) {
	const radius = 4
	tint := cmp.Or(bar.Tint, k.T.Flight)
	style, words := tint.Style(1.2, radius), k.T.Words(theme.Body).Bold().In(tint.Edge)
	if bar.Solid {
		style.Fill, words = tint.Edge, words.In(k.T.Pale)
	} else if bar.Foreseen {
		style.Fill = k.T.Paper
		style = style.Dashed(4, 3)
	}
	say := cmp.Or(bar.Say, cmp.Or(bar.Labels...))
	k.Group(draw.Group{ID: bar.ID, Role: draw.RoleBar, Say: say, Names: bar.Names, Box: b}, func() {
		k.At(draw.Boxes, func() { k.Rect(b, style) })
		labelled = b.H > words.Px+2 && Whole(k, b.Pad(barPadding, 0), words, bar.Labels...) > 0
	})
	return labelled
}

// Note makes a group of other words, so that the picture's description has them.
func Note(k ui.Kit, id string, b draw.Box, write func()) {
	k.Group(draw.Group{ID: id, Role: draw.RoleNote, Box: b}, write)
}

// Part is a Note that prose can point at, as part:NAME.
func Part(k ui.Kit, name string, b draw.Box, write func()) {
	k.Group(draw.Group{ID: name, Role: draw.RoleNote, Names: subject.PartPrefix + name, Box: b},
		write)
}
