package logview

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Kind is what a record is. The values are those of view.RecordKind.
type Kind uint8

// The kinds of records.
const (
	Value     Kind = iota
	Tombstone      // dashed, with ∅ for its value
	Commit         // a diamond, like Abort and Reset
	Abort
	Empty // a batch whose records are gone
	Reset
)

// Mark is a set of things that have happened to a record.
type Mark uint16

// The marks. With Removed, Missed or Lost, the record is not in the log.
const (
	Removed    Mark = 1 << iota // by compaction or retention: dotted and struck out
	Missed                      // this replica never received it: red, dashed
	Lost                        // written, then truncated or overwritten: red ground, struck out
	Duplicate                   // a red second card behind it
	Unreadable                  // consumers cannot read it yet: pale
	ReadTwice                   // two bars along its lower edge
	Skipped                     // a consumer went past it unread: a broken bar along its lower edge
	Open                        // its transaction is open: hatched
	Aborted                     // crossed out
	Wrong                       // stale or out of order: a red ring
	Selected
	Intact // another run damaged it: a green ring

	absent = Removed | Missed | Lost
)

// Cell is how one record is drawn in a log. For example, a tombstone for alice that a follower has
// missed has her key, her colour, and the note "missed".
//
// It has no place and no offset; its row gives it those. A removed record whose key is unknown is
// Cell{Marks: Removed}.
type Cell struct {
	Key, Value string
	Kind       Kind
	Marks      Mark
	// Tint is the colour of the key; neutral if zero.
	Tint theme.Pair
	// Prefix is what all keys and all values begin with. A narrow cell leaves it out.
	Prefix [2]string
	// Note is a word such as "missed". It replaces the value of an absent record, and is a third
	// line in a cell that is high enough.
	Note string
	// Caption, if set, is two lines that replace the key and the value of an absent record.
	Caption [2]string
	// Px is the largest size of the text; if zero, it grows with the cell.
	Px float32
	// Quiet makes it a small neutral tile: the record is not the subject of the picture.
	Quiet bool
	// Dim keeps its name and size, but makes it pale: this stop is about other records.
	Dim bool
	// ID and Say are those of its group. Without them, its words stand in.
	ID, Say string
	// Names are those that prose has for it, besides that of its key or its kind.
	Names string
	// IsBelowStart says that it is Removed because the log starts after it.
	IsBelowStart bool
}

// The usual size of a record, and the least height that holds its key and its value, in points.
const (
	RecordWidth, RecordHeight = 64, 48
	RecordHeightLeast         = 32
)

// Words tells what is written on the cell.
func (c Cell) Words() string {
	sign, _ := Sign(theme.Light(), c.Kind)
	first, second := cmp.Or(sign, c.Key), c.Value
	switch {
	case c.Caption[0] != "":
		return strings.TrimSpace(c.Caption[0] + " " + c.Caption[1])
	case sign != "":
		second = ""
	case c.Kind == Tombstone:
		second = "tombstone"
	}
	text := strings.TrimSpace(first + " " + second)
	if c.Note != "" {
		return text + " (" + c.Note + ")"
	}
	return text
}

// Radius is that of a cell's corners. In a narrow cell they would run into the text.
func Radius(b draw.Box) float32 { return min(theme.Clamp(b.W/20-1.2)*6+2, max(b.H/4-3, 2)) }

// Width is the width of a column that shows the whole key and value at a text size.
func (c Cell) Width(t *theme.Theme, px float32) float32 {
	first, second := cmp.Or(c.Caption[0], c.Key), cmp.Or(c.Caption[1], c.Value)
	return max(t.Words(px).Bold().Width(first), t.Words(px).Width(second)) + 14
}

// Draw paints the cell into a box of any size. Text that does not fit is shortened or left out.
func (c Cell) Draw(k ui.Kit, b draw.Box) {
	if c.Say == "" && !c.Quiet {
		c.Say = c.Words()
	}
	if c.Marks&(Removed|Missed) != 0 {
		c.Names += " " + subject.NameGap
	}
	group := draw.Group{ID: cmp.Or(c.ID, c.Say), Role: draw.RoleRecord, Say: c.Say, Box: b,
		Names: strings.TrimSpace(c.Names + " " + c.names())}
	k.Group(group, func() { c.paint(k, b) })
}

// Relabel writes a label in the place of the key. The cell keeps the names of its record.
func (c *Cell) Relabel(label string) {
	c.Names += " " + c.names()
	c.Key = label
}

// names are those by which prose points at it.
func (c Cell) names() string {
	switch {
	case c.Kind == Commit || c.Kind == Abort || c.Kind == Reset:
		return subject.NameMarker
	case c.Kind == Empty && c.Key == "":
		return subject.PartPrefix + "empty-batch"
	case c.Key == "" || c.Quiet || strings.Contains(c.Key, " "):
		return ""
	case c.Kind == Tombstone:
		return subject.NameTombstone + " " + subject.KeyPrefix + c.Key
	}
	return subject.KeyPrefix + c.Key
}

func (c Cell) paint(k ui.Kit, b draw.Box) {
	if c.Tint == (theme.Pair{}) {
		c.Tint = k.T.Plain
	}
	if c.Quiet {
		c.drawTile(k, b)
		return
	}
	style, ink := c.style(k.T)
	style = style.Round(Radius(b))
	if c.Marks&Wrong != 0 && c.Kind == Value { // its own edge is the ring
		style, c.Marks = style.Edged(k.T.Gone.Edge, 3), c.Marks&^Wrong
	}
	k.At(draw.Boxes, func() {
		if word, _ := Sign(k.T, c.Kind); word != "" && c.Caption[0] == "" {
			letter := word[:1]
			if c.Note != "" && k.T.Words(theme.Tiny).Bold().Width(c.Note) <= b.W {
				word = c.Note
			}
			Diamond(k, letter, word, b, style.Round(0), ink)
			return
		}
		if c.Marks&Duplicate != 0 {
			k.Rect(b.Shift(3, -3), draw.Fill(k.T.Gone.Edge).Round(style.R))
		}
		k.Rect(b, style)
		if c.Marks&Open != 0 {
			k.Hatch(b.Inset(1), style.R, k.T.Hatch)
		}
		c.Label(k, b, ink)
	})
	k.At(draw.Fx, func() { c.Overlay(k, b) })
}

// LostStyle is the look of a lost record, and of a pile or a gap that stands for several.
func LostStyle(t *theme.Theme) draw.Style { return t.Gone.Style(1.6, 0).Dashed(4, 3) }

// style returns the look of the cell's shape and the colour of its key.
func (c Cell) style(t *theme.Theme) (draw.Style, draw.RGBA) {
	style, ink := c.Tint.Style(1.6, 0), c.Tint.Edge
	word, sign := Sign(t, c.Kind)
	switch {
	case c.Marks&Lost != 0:
		return LostStyle(t), t.Gone.Edge
	case c.Marks&Missed != 0:
		return draw.Fill(t.Paper).Edged(t.Gone.Edge, 2.2).Dashed(4, 4), t.Gone.Edge
	case c.Marks&Removed != 0:
		return draw.Fill(t.Card).Edged(t.Mute, 1.1).Dashed(2, 3), t.Mute
	case word != "":
		return sign.Style(1.8, 0), sign.Edge
	case c.Kind == Empty:
		style, ink = draw.Fill(t.Card).Edged(t.Mute, 1.4), t.Mute
	case c.Kind == Tombstone:
		style = draw.Fill(t.Card).Edged(ink, 2).Dashed(6, 4)
	case c.Marks&Unreadable != 0:
		style = draw.Fill(t.Card.Mix(c.Tint.Fill, 0.2)).Edged(t.Card.Mix(ink, 0.5), 1)
	case c.Dim:
		style = draw.Fill(t.Card.Mix(c.Tint.Fill, 0.55)).Edged(t.Card.Mix(ink, 0.35), 1)
	}
	if c.Marks&Duplicate != 0 {
		style = style.Edged(t.Gone.Edge, 2)
	}
	if c.Marks&Open != 0 {
		ink = t.Ink // the key's colour is too pale on stripes
	}
	return style, ink
}

// Overlay draws the marks that lie over or around the shape.
func (c Cell) Overlay(k ui.Kit, b draw.Box) {
	t := k.T
	line := func(s draw.Style, y float32) {
		k.Line(s.MayCross(), draw.P(b.X+2, y), draw.P(b.Right()-2, y))
	}
	ring := func(ink draw.RGBA) {
		k.Rect(b.Inset(-2.5), draw.Edge(ink, 2.5).Round(Radius(b)+2.5).MayCross())
	}
	if c.Marks&Aborted != 0 {
		y, rise := b.Mid().Y, min(7, b.H/4)
		k.Line(draw.Edge(t.Ink, 2).MayCross(), draw.P(b.X-2, y+rise), draw.P(b.Right()+2, y-rise))
	}
	if c.Marks&ReadTwice != 0 {
		line(draw.Edge(t.Wait.Edge, 2), b.Bottom()-1)
		line(draw.Edge(t.Wait.Edge, 2), b.Bottom()+2.5)
	}
	if c.Marks&Skipped != 0 {
		line(draw.Edge(t.Gone.Edge, 4).Dashed(4, 3), b.Bottom()+1)
	}
	if c.Marks&Wrong != 0 {
		ring(t.Gone.Edge)
	}
	if c.Marks&Intact != 0 {
		ring(t.Live.Edge)
	}
	if c.Marks&Selected != 0 {
		ring(t.Focus)
	}
}

// Sign returns the name and the tint of a control record, or "" for any other kind.
func Sign(t *theme.Theme, kind Kind) (string, theme.Pair) {
	switch kind {
	case Commit:
		return "COMMIT", theme.Pair{Fill: t.Card, Edge: t.Ink}
	case Abort:
		return "ABORT", theme.Pair{Fill: t.Ink, Edge: t.Ink}
	case Reset:
		return "RESET", t.State
	}
	return "", t.Plain
}

// Diamond draws a control record: a letter, and a word under it where there is room.
func Diamond(k ui.Kit, letter, word string, b draw.Box, style draw.Style, ink draw.RGBA) {
	m := b.Mid()
	w := Fitting(word, b.W, k.T.Words(theme.Small).Bold().In(ink)).At(draw.Middle)
	under := float32(0)
	if b.H >= 38 && w.Width(word) <= b.W {
		under = 15
	}
	m.Y -= under / 2
	half := min(b.W/2, (b.H-under)/2)
	k.Diamond(m, half, style)
	k.At(draw.Labels, func() {
		if half >= max(k.T.Least, theme.Tiny)-2 {
			inside := w.Size(min(half+2, theme.Lead))
			if style.Fill == ink {
				inside = inside.In(k.T.Paper)
			}
			k.TextIn(draw.B(m.X-half, m.Y-half, 2*half, 2*half), letter, inside)
		}
		if under > 0 {
			k.TextIn(draw.B(b.X, b.Bottom()-under, b.W, under), word, w)
		}
	})
}

// Pile draws n folded records as a pile of cards.
func Pile(k ui.Kit, b draw.Box, n int, style draw.Style, px float32) {
	labelledPile(k, b, fmt.Sprint("×", n), style, px)
}

// MorePile is the Pile of a machine, where "×2" would look like the duplicate that its card counts.
func MorePile(k ui.Kit, b draw.Box, n int, style draw.Style, px float32) {
	labelledPile(k, b, fmt.Sprint("+", n), style, px)
}

func labelledPile(k ui.Kit, b draw.Box, label string, style draw.Style, px float32) {
	k.At(draw.Boxes, func() {
		for i := range 3 {
			k.Rect(draw.B(b.X+float32(i), b.Y+float32(2*i), b.W-2, b.H-4), style)
		}
	})
	if b.H >= max(k.T.Least, theme.Tiny)+6 {
		Whole(k, draw.B(b.X+3, b.Y+4, b.W-4, b.H-4),
			k.T.Words(min(px, b.H-6)).Bold().At(draw.Middle), label)
	}
}
