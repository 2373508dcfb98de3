package desktop

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"highwater/desktop/prose"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// selection is the part of a page's text that the reader has dragged over, or has found.
type selection struct {
	paragraphs    []placedText // of the last frame, in view or not
	anchor, caret textPlace

	// query has the keyboard while finding is set.
	query   field
	finding bool
}

type placedText struct {
	*prose.Text
	corner draw.Pt
}

// textPlace is an offset in the plain text of a paragraph.
type textPlace struct{ paragraph, offset int }

func compareTextPlaces(a, b textPlace) int {
	return cmp.Or(cmp.Compare(a.paragraph, b.paragraph), cmp.Compare(a.offset, b.offset))
}

func (s *selection) ends() (first, last textPlace) {
	if compareTextPlaces(s.anchor, s.caret) > 0 {
		return s.caret, s.anchor
	}
	return s.anchor, s.caret
}

// within returns the selected part of a paragraph.
func (s *selection) within(paragraph int) (from, to int) {
	first, last := s.ends()
	if paragraph < first.paragraph || paragraph > last.paragraph {
		return 0, 0
	}
	length := len(s.paragraphs[paragraph].Plain)
	to = length
	if paragraph == last.paragraph {
		to = min(last.offset, length)
	}
	if paragraph == first.paragraph {
		from = min(first.offset, to)
	}
	return from, to
}

func (s *selection) text() string {
	var parts []string
	for i, p := range s.paragraphs {
		if from, to := s.within(i); from < to {
			parts = append(parts, p.Plain[from:to])
		}
	}
	return strings.Join(parts, "\n\n")
}

// drag follows the pointer, from where its button went down.
func (s *selection) drag(at draw.Pt, first bool) {
	s.caret = textPlace{}
	for i, p := range s.paragraphs {
		isNextCell := i > 0 && p.corner.Y == s.paragraphs[i-1].corner.Y
		if at.Y >= p.corner.Y && (!isNextCell || at.X >= p.corner.X) {
			s.caret = textPlace{i, p.OffsetAt(draw.P(at.X-p.corner.X, at.Y-p.corner.Y))}
		}
	}
	if first {
		s.anchor = s.caret
	}
}

// place notes a paragraph, and draws the ground of what is selected in it.
func (c pageColumn) place(text *prose.Text, corner draw.Pt) {
	const opacity = 0.3
	s := &c.page.selection
	s.paragraphs = append(s.paragraphs, placedText{Text: text, corner: corner})
	for _, b := range text.Boxes(s.within(len(s.paragraphs) - 1)) {
		c.kit.Rect(b.Shift(corner.X, corner.Y), draw.Fill(c.kit.T.Focus.Fade(opacity)).MayCross())
	}
}

// matches are the beginnings and the ends of all that the query finds, whatever its case.
func (s *selection) matches() (list [][2]textPlace) {
	if len(s.query.text) == 0 {
		return nil
	}
	pattern := regexp.MustCompile("(?i)" + regexp.QuoteMeta(s.query.String()))
	for i, p := range s.paragraphs {
		for _, m := range pattern.FindAllStringIndex(p.Plain, -1) {
			list = append(list, [2]textPlace{{i, m[0]}, {i, m[1]}})
		}
	}
	return list
}

// find selects the first match from a place on, or else the first of all, and scrolls to it.
func (p *page) find(from textPlace) {
	s := &p.selection
	matches := s.matches()
	if len(matches) == 0 {
		s.caret = s.anchor
		return
	}
	next := slices.IndexFunc(matches,
		func(m [2]textPlace) bool { return compareTextPlaces(m[0], from) >= 0 })
	s.anchor, s.caret = matches[max(next, 0)][0], matches[max(next, 0)][1]
	found := s.paragraphs[s.anchor.paragraph]
	for _, b := range found.Boxes(s.anchor.offset, s.caret.offset) {
		p.scroller.Reveal(b.Shift(found.corner.X, found.corner.Y).Pad(0, -p.scroller.Box.H/4))
	}
}

// selectionKey copies and finds text, and reports whether it has used the key.
func (a *App) selectionKey(p *page, chord string) bool {
	switch s := &p.selection; {
	case chord == "Control+KeyF":
		s.finding, p.hand.focus = true, pageStop{}
		s.query.anchor, s.query.caret = 0, len(s.query.text)
	case s.finding && chord == "Enter":
		p.find(s.caret)
	case s.finding && chord == "Escape":
		s.finding = false
	case chord == "Control+KeyC" && s.text() != "":
		a.Copy(s.text())
	default:
		return false
	}
	return true
}

// drawFinder draws the field of the query, with the number of its matches.
func (a *App) drawFinder(p *page, area draw.Box) {
	const width, countWidth, margin, radius = 320, 64, 8, 12
	s, t := &p.selection, a.kit.T
	if !s.finding {
		return
	}
	b := draw.B(0, area.Y+margin, min(width, area.W-2*scrollBarWidth), fieldHeight+2*margin)
	b.X = area.Right() - scrollBarWidth - b.W
	a.kit.At(draw.Over, func() {
		a.kit.Glow(b, radius, radius, t.Shade)
		a.kit.Rect(b, draw.Fill(t.Panel).Edged(t.Line, 1).Round(radius))
		count, input := b.Inset(margin).CutRight(countWidth, 0)
		a.drawField(input, &s.query, a.say("front.own-find"), t.Words(controlsText))
		matches := s.matches()
		at := slices.Index(matches, [2]textPlace{s.anchor, s.caret})
		a.kit.TextIn(count, a.say("route.position", "n", at+1, "of", len(matches)),
			t.Words(theme.Body).In(t.Mute).At(draw.End))
	})
}
