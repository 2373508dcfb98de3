package logview

import (
	"cmp"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// MarkerHeight is that of a marker's label, in points.
const MarkerHeight = 20

// FlagName names the group of a marker's label, if the marker's own box is its pole.
const FlagName = subject.PartPrefix + "flag"

const markerPadding, poleWidth = 7, 3

// Marker is a small label for a number or a limit that Kafka keeps, such as a producer's last
// sequence number or the LSO. It is not a transaction marker, which is a record, and so a Cell.
//
// It only shows the text that it is given, and has no place of its own.
type Marker struct {
	// ID and Say are those of its group. Without Say, the label stands in.
	ID, Say string
	Names   string // as in its group
	Label   string
	// Tint is that of states if zero. A Hollow marker has its light fill, any other its dark one.
	Tint   theme.Pair
	Hollow bool
	// Gone strikes it out.
	Gone bool
}

// Width is that of its label.
func (m Marker) Width(t *theme.Theme) float32 {
	return t.Words(theme.Body).Bold().Width(m.Label) + 2*markerPadding
}

// Badge draws it as a pill around a point, and returns its box.
func (m Marker) Badge(k ui.Kit, middle draw.Pt) draw.Box {
	width := m.Width(k.T)
	b := draw.B(middle.X-width/2, middle.Y-MarkerHeight/2, width, MarkerHeight)
	m.draw(k, b, MarkerHeight/2, draw.Box{})
	return b
}

// Hang draws it as a flag around a point, for a pole that comes from above.
func (m Marker) Hang(k ui.Kit, middle draw.Pt) {
	width := m.Width(k.T)
	m.draw(k, draw.B(middle.X-width/2, middle.Y-MarkerHeight/2, width, MarkerHeight), flagRadius,
		draw.Box{})
}

const flagRadius = 3

// Flag draws it on a pole at x, which reaches from the top of an area to its bottom. The label
// flies to the right, as far as the area allows; its box is the result.
func (m Marker) Flag(k ui.Kit, x float32, area draw.Box) draw.Box {
	pole, width := draw.B(x-poleWidth/2.0, area.Y, poleWidth, area.H), m.Width(k.T)
	b := draw.B(max(min(pole.X, area.Right()-width), area.X), area.Y, width, MarkerHeight)
	_, pole = pole.CutTop(MarkerHeight-flagRadius, 0)
	m.draw(k, b, flagRadius, pole)
	return b
}

func (m Marker) draw(k ui.Kit, b draw.Box, radius float32, pole draw.Box) {
	t := k.T
	tint := cmp.Or(m.Tint, t.State)
	style, words := draw.Fill(tint.Edge), t.Words(theme.Body).Bold().In(t.Pale).At(draw.Middle)
	if m.Gone {
		style, words = draw.Fill(t.Card).Edged(t.Mute, 1).Dashed(2, 3), words.In(t.Mute).Struck()
	} else if m.Hollow {
		style, words = tint.Style(1.2, 0), words.In(tint.Edge)
	}
	group := draw.Group{ID: m.ID, Role: draw.RoleMarker, Say: cmp.Or(m.Say, m.Label),
		Names: m.Names, Box: cmp.Or(pole, b)}
	k.Group(group, func() {
		k.At(draw.Fx, func() {
			if !pole.Empty() {
				k.Rect(pole, draw.Fill(tint.Edge).MayCross())
			}
			k.Rect(b, style.Round(radius))
			k.TextIn(b, m.Label, words)
		})
		if m.Names != "" && !pole.Empty() {
			k.Group(draw.Group{ID: "flag", Role: draw.RoleMarker, Names: FlagName, Box: b},
				func() {})
		}
	})
}

// Refusal draws an attempt that does not get through: a level or upright line that ends at a bar.
func Refusal(k ui.Kit, from, to draw.Pt, ink draw.RGBA) {
	const half, thickness = 14, 3
	bar := draw.B(to.X-half, to.Y-thickness/2.0, 2*half, thickness)
	if from.Y == to.Y {
		bar = draw.B(to.X-thickness/2.0, to.Y-half, thickness, 2*half)
	}
	k.At(draw.Fx, func() {
		k.Line(draw.Edge(k.T.Flight.Edge, 2), from, to)
		k.Rect(bar, draw.Fill(ink).Round(1))
	})
}

// Broom draws the sign of the log cleaner in a square.
func Broom(k ui.Kit, b draw.Box, ink draw.RGBA) {
	at := func(x, y float32) draw.Pt { return draw.P(b.X+float32(x*b.W), b.Y+float32(y*b.H)) }
	pen := draw.Edge(ink, 1.4)
	k.Line(pen, at(0.5, 0), at(0.5, 0.45))
	k.Poly(pen, at(0.28, 0.45), at(0.72, 0.45), at(0.9, 1), at(0.1, 1))
	k.Line(pen, at(0.4, 0.72), at(0.37, 1))
	k.Line(pen, at(0.6, 0.72), at(0.63, 1))
}
