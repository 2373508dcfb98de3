package fateview

import (
	"strings"

	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// DrawWhole draws a short table for an image, from the top of a box, and returns its height. A
// cell's note often is the answer there, so it has larger type. Nothing can be pressed.
func DrawWhole(t *Table, k ui.Kit, b draw.Box) (height float32) {
	s, hits := t.sheet(k.T, b.W), len(k.Hits)
	s.notePx = theme.Body
	for section := range s.columns {
		s.columns[section] = s.measuredWidths(section)
	}
	for i := range s.pieces {
		height += s.drawPiece(&k, draw.P(b.X, b.Y+height), i, i == 0)
	}
	k.Hits = k.Hits[:hits]
	return height
}

// measuredWidths gives each column its longest word, and shares the rest by what their longest
// texts lack. It is nil if the words do not fit, so that each row is a card.
func (s sheet) measuredWidths(section *Section) (widths []float32) {
	const wordMost, linesMost, spareWish = 180, 6, 24
	words, room := s.Words(theme.Body).Bold(), s.width
	var wishes []float32
	var allWishes float32
	for i := range section.Head {
		var longestWord, longestText float32
		for _, r := range append([]Row{{Cells: section.Head}}, section.Rows...) {
			for _, text := range []string{r.Cells[i].Text, r.Cells[i].Note} {
				var width float32
				for _, piece := range markup.Pieces(text) {
					w := words
					if piece.Code {
						w.Face = w.Face.Mono()
					}
					width += w.Width(piece.Text)
					for word := range strings.FieldsSeq(piece.Text) {
						longestWord = max(longestWord, w.Width(word)+words.Width(";"))
					}
				}
				longestText = max(longestText, width)
			}
		}
		least := min(max(longestWord, longestText/linesMost), wordMost)
		widths = append(widths, least+2*padding)
		wishes = append(wishes, max(longestText-least, 0)+spareWish)
		room, allWishes = room-widths[i], allWishes+wishes[i]
	}
	if room < 0 {
		return nil
	}
	for i := range widths {
		widths[i] += float32(room * wishes[i] / allWishes)
	}
	return widths
}
