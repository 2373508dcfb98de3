package nodeview

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Label is the name of a broker or a cluster, with its state in a tag.
type Label struct {
	Target
	Name  string
	Shape Shape
	State []string // longest first; nil if there is none
	Tint  theme.Pair
	Px    float32 // the size of the words around it
	Note  Text    // after the state, where there is room
	// Others are the nodes that the label also names. They share its click target.
	Others []Target
}

// hit divides the click target among the label's nodes.
func (l Label) hit(k ui.Kit, b draw.Box) {
	width := b.W / float32(1+len(l.Others))
	for i, target := range append([]Target{l.Target}, l.Others...) {
		part := draw.B(b.X+float32(i)*width, b.Y, width, b.H)
		if len(l.Others) > 0 {
			part = ui.Target(part)
		}
		target.hit(k, part)
	}
}

// Sizes of a label, in points.
const (
	tagMargins                  = 14
	nameLine, tagLine, noteLine = 20, 19, 16
)

// state is the longest form of the state that fits a tag of a width, or else the shortest.
func (l Label) state(t *theme.Theme, width float32) string {
	return logview.FirstFitting(t.Words(theme.Tiny).Bold(), width-tagMargins, l.State...)
}

// Width is what Beside needs for the longest forms.
func (l Label) Width(t *theme.Theme) float32 {
	return 1 + max(l.Shape.Width(NameSize)+t.Words(NameSize).Bold().Width(l.Name),
		t.Words(theme.Body).Bold().Width(cmp.Or(l.State...))+tagMargins,
		l.Note.Words.Width(cmp.Or(l.Note.Forms...)))
}

// WidthInLine is what Above needs.
func (l Label) WidthInLine(t *theme.Theme) float32 {
	const gap = 8
	width := l.Shape.Width(l.Px) + t.Words(l.Px).Bold().Width(l.Name) + gap + 1
	if l.State != nil {
		width += t.Words(theme.Body).Bold().Width(l.State[0]) + tagMargins + gap
	}
	return width + l.Note.Words.Width(cmp.Or(l.Note.Forms...))
}

// Beside draws the name above the state and the note, as near to the height y as a box allows. It
// returns what is left under them.
func (l Label) Beside(k ui.Kit, b draw.Box, y float32) (under draw.Box) {
	const both = nameLine + tagLine
	_, b = b.CutTop(max(min(y-both/2.0-b.Y, b.H-both), 0), 0)
	row, under := b.CutTop(min(max(b.H-noteLine, noteLine), nameLine, b.H), 0)
	if len(l.State) == 0 {
		row, under = b.CutTop(nameLine, 0)
	}
	Text{Forms: []string{l.Name}, Words: k.T.Words(NameSize).Bold(), Shape: l.Shape}.Write(k, row)
	if len(l.State) > 0 {
		row, under = under.CutTop(min(under.H, tagLine), 0)
		l.drawState(k, row)
	}
	if note, rest := under.CutTop(min(under.H, noteLine), 0); l.Note.Write(k, note) > 0 {
		under = rest
	}
	b.H = under.Y - b.Y
	l.hit(k, ui.Target(b))
	return under
}

// drawState draws the state as a tag or, in a small row, as plain words.
func (l Label) drawState(k ui.Kit, row draw.Box) {
	text, words := l.state(k.T, row.W), k.T.Words(theme.Body).In(l.Tint.Edge)
	if row.H >= tagLine-2 && words.Bold().Width(text)+tagMargins <= row.W {
		k.At(draw.Labels, func() { k.Tag(row.X, row.Y, row.H, text, l.Tint, words.Bold()) })
		return
	}
	if l.Tint.Fill == k.T.Off().Fill {
		words = words.In(k.T.Ink)
	}
	Text{Forms: l.State, Words: words}.Write(k, row)
}

// Above draws the name and the state in a row, and returns the rest of the row.
func (l Label) Above(k ui.Kit, b draw.Box) (rest draw.Box) {
	const gap = 8
	name := k.T.Words(l.Px).Bold()
	width := l.Shape.Width(l.Px)
	shortestTag := k.T.Words(theme.Tiny).Bold().Width(l.state(k.T, 0)) + tagMargins
	if width+name.Width(l.Name)+gap+shortestTag <= b.W {
		l.Shape.Before(k, b, l.Px)
	} else {
		width = 0
	}
	k.At(draw.Labels, func() {
		_, after := b.CutLeft(width, 0)
		width += k.TextIn(after, l.Name, name)
		text, words := l.state(k.T, b.W-width), k.T.Words(max(l.Px-3, theme.Tiny)).Bold()
		if text != "" && width+gap+words.Width(text)+tagMargins <= b.W {
			width += gap + k.Tag(b.X+width+gap, b.Y+1, b.H-3, text, l.Tint, words)
		}
	})
	_, rest = b.CutLeft(width, gap)
	l.hit(k, draw.B(b.X, b.Y, width, max(b.H, draw.TargetMin)))
	width = l.Note.Write(k, rest)
	if width > 0 {
		_, rest = rest.CutLeft(width, gap)
	}
	return rest
}
