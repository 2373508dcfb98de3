package invite

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a button, in points.
const (
	Height = 30
	Gap    = 6

	padding, iconSize, iconGap       = 12, 15, 5
	haloWidth, stackedGap, haloedGap = 4, 5, 11
	// The values of a setting are square, as those of a figure's control are.
	settingRadius = 8
)

// Move is a button that the picture offers now, such as "Switch off" on broker 1, whose Line is
// "kill b1" or the lesson's own command for that.
//
// A press does nothing but send Line, so whatever can be pressed can also be typed and tested.
type Move struct {
	// Line is its command, Label its verb, and Name what it is called without the picture.
	Line, Label, Name string
	// Object is the name of what it is made on, and From that of what is dragged there.
	Object, From string
	// Key is the key whose colour it has, in Tint.
	Key  string
	Tint theme.Pair
	// Place, if set, is shared by those of its object's buttons that take turns there.
	Place string
	// Power makes it a power switch, which can do without its label.
	Power bool
	// Setting names its row under a machine, and Chosen marks the value in effect.
	Setting string
	Chosen  bool
	// Choice is the command with which it sets a figure's control, if it does.
	Choice string
	// Urges is set for a move that the picture waits for, or suggests as the first.
	Urges bool
	// Quiet is set while a replay has the controls, and Pressed just before that makes the move.
	Quiet, Pressed bool
	// Hidden is set for one that only has its room kept.
	Hidden bool
	// ButtonOnly leaves a click on its object to select that, as on a lesson's page.
	ButtonOnly bool
	// Term is what prose calls its button, and UrgingTerm is added while it urges.
	Term, UrgingTerm string

	isSpare bool
}

// Spare returns a move that is left to its object's menu, if the screen has kept no room for it.
func Spare(m Move) Move {
	m.isSpare = true
	return m
}

// IsSpare reports whether a move comes from Spare.
func IsSpare(m Move) bool { return m.isSpare }

// Moves are those of one moment.
type Moves []Move

// Where returns those that pass a test.
func (ms Moves) Where(test func(*Move) bool) Moves {
	return slices.DeleteFunc(slices.Clone(ms), func(m Move) bool { return !test(&m) })
}

// On returns those that are pressed on an object.
func (ms Moves) On(object string) Moves {
	return ms.Where(func(m *Move) bool { return m.Object == object && m.From == "" })
}

func labelWords(t *theme.Theme) draw.Words { return t.Words(theme.Body).Bold().At(draw.Middle) }

// Width is that of the button with its label.
func (m *Move) Width(t *theme.Theme) float32 {
	width := labelWords(t).Width(m.Label) + 2*padding
	if m.Power {
		width += iconSize + iconGap - padding/3
	}
	return max(width, Height)
}

// gaps are those in a row and in a column. They are wider if all the buttons have a halo.
func (ms Moves) gaps() (across float32, down int) {
	if slices.ContainsFunc(ms, func(m Move) bool { return !m.Urges }) {
		return Gap, stackedGap
	}
	return Gap + 2*haloWidth, haloedGap
}

// widths are those of the buttons. Where they are brief, a power switch has no label.
func (ms Moves) widths(t *theme.Theme, brief bool) (each []float32, sum float32) {
	gap, _ := ms.gaps()
	for i := range ms {
		width := ms[i].Width(t)
		if brief && ms[i].Power {
			width = Height
		}
		each, sum = append(each, width), sum+width+gap
	}
	return each, max(sum-gap, 0)
}

// Width is that of the buttons in one row.
func (ms Moves) Width(t *theme.Theme) float32 {
	_, sum := ms.widths(t, false)
	return sum
}

// BriefWidth is the least that they need in one row.
func (ms Moves) BriefWidth(t *theme.Theme) float32 {
	_, sum := ms.widths(t, true)
	return sum
}

// Widest is the width of the widest button.
func (ms Moves) Widest(t *theme.Theme) float32 {
	each, _ := ms.widths(t, false)
	return slices.Max(append(each, 0))
}

// Column is the size of the buttons above each other.
func (ms Moves) Column(t *theme.Theme) draw.Pt {
	_, gap := ms.gaps()
	return draw.P(ms.Widest(t), float32(len(ms)*(Height+gap)-gap))
}

// Places returns the box of each button, at the right of a room: in a row, or else above each
// other, or else in a row without the labels of power switches.
func (ms Moves) Places(t *theme.Theme, room draw.Box) []draw.Box {
	boxes := make([]draw.Box, len(ms))
	widths, sum := ms.widths(t, false)
	column := ms.Column(t).Y
	across, down := ms.gaps()
	if sum > room.W && column <= room.H {
		width := min(ms.Widest(t), room.W)
		for i := range boxes {
			y := room.Mid().Y - column/2 + float32(i*(Height+down))
			boxes[i] = draw.B(room.Right()-width, y, width, Height)
		}
		return boxes
	}
	if sum > room.W {
		widths, sum = ms.widths(t, true)
	}
	scale := min(room.W/max(sum, 1), 1)
	x := room.Right() - float32(sum*scale)
	for i, width := range widths {
		boxes[i] = draw.B(x, room.Mid().Y-Height/2, width*scale, Height)
		x += float32((width + across) * scale)
	}
	return boxes
}

// Draw draws the buttons at the right of a room.
func (ms Moves) Draw(k ui.Kit, room draw.Box) {
	for i, b := range ms.Places(k.T, room) {
		ms[i].Draw(k, b)
	}
}

// AtOnce leaves one of the buttons that take turns: the widest of a place, or else the first power
// switch.
func AtOnce(ms Moves, t *theme.Theme) (kept Moves) {
	for _, m := range ms {
		i := slices.IndexFunc(kept,
			func(other Move) bool { return m.sharesPlace(other) || m.Power && other.Power })
		if i < 0 {
			kept = append(kept, m)
		} else if m.sharesPlace(kept[i]) && m.Width(t) > kept[i].Width(t) {
			kept[i] = m
		}
	}
	return kept
}

func (m *Move) sharesPlace(other Move) bool { return m.Place != "" && m.Place == other.Place }

// DrawAmong draws each button in its place among all that its object has at once, so that none
// moves when another comes or goes. If one has no place there, it is Moves.Draw.
func DrawAmong(k ui.Kit, ms, all Moves, room draw.Box) {
	lacksPlace := func(m Move) bool { return !slices.ContainsFunc(all, m.sharesPlace) }
	if slices.ContainsFunc(ms, lacksPlace) {
		ms.Draw(k, room)
		return
	}
	boxes := all.Places(k.T, room)
	for _, m := range ms {
		m.Draw(k, boxes[slices.IndexFunc(all, m.sharesPlace)])
	}
}

// Draw draws the button in a box, and makes that its target.
func (m *Move) Draw(k ui.Kit, b draw.Box) {
	m.Paint(k, b)
	m.Target(k, b)
}

// Target lets a press in a box make the move.
func (m *Move) Target(k ui.Kit, b draw.Box) {
	k.At(draw.Over, func() {
		k.Hit(draw.Hit{Box: ui.Target(b), Line: m.Line, Say: m.Name, Off: m.Chosen})
	})
}

// Paint draws the button without a target.
func (m *Move) Paint(k ui.Kit, b draw.Box) {
	t := k.T
	tint := cmp.Or(m.Tint, theme.Pair{Fill: t.Card, Edge: t.Ink})
	style, words := tint.Style(1.5, Height/2), labelWords(t).In(tint.Edge)
	switch {
	case m.Pressed:
		style, words = draw.Fill(t.Line).Edged(t.Mute, 1).Round(Height/2), words.In(t.Ink)
	case m.Chosen:
		style, words = draw.Fill(t.Wood).Round(settingRadius), words.In(t.Pale)
	case m.Quiet:
		style, words = draw.Fill(t.Card).Edged(t.Line, 1).Round(Height/2), words.In(t.Mute)
	case m.Setting != "":
		style = draw.Fill(t.Card).Edged(t.Wood, 1.5).Round(settingRadius)
	case m.Urges && m.Key == "":
		style, words = draw.Fill(t.Ink).Round(Height/2), words.In(t.Paper)
	}
	names := m.Term
	if m.Urges {
		names += " " + m.UrgingTerm
	}
	group := draw.Group{ID: m.Line, Role: draw.RoleNote, Names: names, Box: b, IsMove: true}
	k.Group(group, func() {
		k.At(draw.Over, func() {
			if m.Urges {
				Halo(k, b, Height/2)
			}
			k.Rect(b, style)
			m.writeLabel(k, b, words)
		})
	})
}

func (m *Move) writeLabel(k ui.Kit, b draw.Box, words draw.Words) {
	text := b.Pad(padding/2, 0)
	switch {
	case !m.Power:
		text = b.Pad(padding/4, 0)
		k.TextIn(text, shortened(m.Label, words, text.W), words)
	case b.W+1 < m.Width(k.T):
		drawPower(k, b.Mid(), words.Colour)
	default:
		_, text = text.CutLeft(iconSize+iconGap, 0)
		drawPower(k, draw.P(b.X+Height/2, b.Mid().Y), words.Colour)
		k.TextIn(text, m.Label, words)
	}
}

// shortened fits a label by cutting the start of its last word, if that is a numbered name: such
// names differ at their ends.
func shortened(label string, words draw.Words, room float32) string {
	if words.Width(label) <= room || strings.TrimRight(label, "0123456789") == label {
		return label
	}
	start := strings.LastIndexByte(label, ' ') + 1
	for i := start; i < len(label); i++ {
		beginsPart := strings.ContainsAny(label[max(i-1, start):i], "-_.") ||
			strings.Trim(label[i:], "0123456789") == ""
		if short := label[:start] + "…" + label[i:]; beginsPart && words.Width(short) <= room {
			return short
		}
	}
	return label
}

// powerRing is the open ring of the power sign, around the origin and with a radius of 1.
var powerRing = []draw.Pt{{X: -0.57, Y: -0.82}, {X: -0.87, Y: -0.5}, {X: -1, Y: -0.09},
	{X: -0.94, Y: 0.34}, {X: -0.71, Y: 0.71}, {X: -0.38, Y: 0.92}, {X: 0, Y: 1},
	{X: 0.38, Y: 0.92}, {X: 0.71, Y: 0.71}, {X: 0.94, Y: 0.34}, {X: 1, Y: -0.09},
	{X: 0.87, Y: -0.5}, {X: 0.57, Y: -0.82}}

func drawPower(k ui.Kit, c draw.Pt, ink draw.RGBA) {
	const radius, stroke = 6, 1.7
	ring := make([]draw.Pt, len(powerRing))
	for i, p := range powerRing {
		ring[i] = draw.P(c.X+float32(radius*p.X), c.Y+0.5+float32(radius*p.Y))
	}
	k.Line(draw.Edge(ink, stroke), ring...)
	k.Line(draw.Edge(ink, stroke), draw.P(c.X, c.Y-radius-1), c)
}

// Halo marks what waits for the reader's hand.
func Halo(k ui.Kit, b draw.Box, radius float32) {
	const share = 0.4
	ink := k.T.Wait.Fill.Mix(k.T.Wait.Edge, share)
	k.Rect(b.Inset(-haloWidth/2), draw.Edge(ink, haloWidth).Round(radius+haloWidth/2).MayCross())
}

// Find returns the box of an object in a frame: the group that has its name, such as an actor, or
// else its click target.
func Find(f *draw.Frame, object string) (draw.Box, bool) {
	if group, isCommit := strings.CutPrefix(object, "commit:"); isCommit {
		object = "commit-" + group
	}
	for _, g := range f.Groups {
		if g.ID == object && !g.Box.Empty() {
			return g.Box, true
		}
	}
	for _, h := range f.Hits {
		if name, selects := strings.CutPrefix(h.Line, "select "); selects && name == object &&
			h.Drag == draw.NoDrag {
			return h.Box, true
		}
	}
	return draw.Box{}, false
}

// Drawn reports whether a frame has a target for the move.
func (m *Move) Drawn(f *draw.Frame) bool {
	return slices.ContainsFunc(f.Hits, func(h draw.Hit) bool { return h.Line == m.Line })
}
