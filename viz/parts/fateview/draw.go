package fateview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Sizes, in points.
const (
	padding, radius, leading = 6, 6, 4
	linkHeight, rowLeast     = 32, 32
	// With narrower columns than this, each row is a card.
	columnLeast, columnMost = 104, 300
	cardLabelShare          = 0.38
	// A column is long if the text and the note of any of its cells add up to longCellBytes or
	// more. It is longColumnWeight times as wide as a short column.
	longCellBytes    = 16
	longColumnWeight = 1.7
)

// piece is a note or a row, which is never split between pages.
type piece struct {
	note    *Note
	section *Section
	row     Row
}

// sheet lays a table out at one width.
//
// Every method that takes a kit k returns the height of its part of the table. It also draws that
// part, unless k is nil: a nil k only measures.
type sheet struct {
	*theme.Theme
	width   float32
	notePx  float32
	pieces  []piece
	columns map[*Section][]float32 // nil for cards
}

func (t *Table) sheet(colours *theme.Theme, width float32) sheet {
	s := sheet{Theme: colours, width: width, notePx: theme.Tiny,
		columns: map[*Section][]float32{}}
	for i := range t.Notes {
		s.pieces = append(s.pieces, piece{note: &t.Notes[i]})
	}
	for i := range t.Sections {
		section := &t.Sections[i]
		s.columns[section] = section.widths(width)
		for _, row := range section.Rows {
			s.pieces = append(s.pieces, piece{section: section, row: row})
		}
	}
	return s
}

// widths divides a width among a section's columns. It returns nil if the columns would be too
// narrow, in which case each row is drawn as a card.
func (s *Section) widths(width float32) (widths []float32) {
	var sum float32
	for i := range s.Head {
		widths = append(widths, 1)
		if slices.ContainsFunc(s.Rows, func(r Row) bool {
			return len(r.Cells[i].Text)+len(r.Cells[i].Note) >= longCellBytes
		}) {
			widths[i] = longColumnWeight
		}
		sum += widths[i]
	}
	if width/float32(len(widths)) < columnLeast {
		return nil
	}
	for i := range widths {
		widths[i] = min(width*widths[i]/sum, columnMost)
	}
	return widths
}

// paragraph returns the height of a text, and draws it unless k is nil.
func paragraph(k *ui.Kit, b draw.Box, text string, w draw.Words) float32 {
	if text == "" {
		return 0
	}
	b.H = draw.RichHeight(text, w, b.W, w.Px+leading)
	if k != nil {
		k.Rich(b, text, w, w.Px+leading, draw.RGBA{})
	}
	return b.H
}

func (s sheet) cell(k *ui.Kit, b draw.Box, c Cell, isBold bool) float32 {
	words, note := s.Words(theme.Body), s.Words(s.notePx).In(s.Mute)
	if isBold {
		words = words.Bold()
	}
	fill, isFilled := map[Tone]draw.RGBA{There: s.Live.Fill, Warn: s.Wait.Fill,
		Bad: s.Gone.Fill}[c.Tone]
	if isFilled && k != nil {
		k.Rect(b.Inset(padding/3), draw.Fill(fill).Round(radius))
		note = note.In(s.Ink)
	} else if c.Tone == Gone {
		words = words.In(s.Mute)
	}
	inner := draw.B(b.X+padding, b.Y+padding, b.W-2*padding, 0)
	inner.Y += paragraph(k, inner, c.Text, words)
	return inner.Y + paragraph(k, inner, c.Note, note) + padding - b.Y
}

// cells draws cells side by side, each as high as the highest. bold is the number of cells, counted
// from the left, that are set in bold type.
func (s sheet) cells(k *ui.Kit, at draw.Pt, cells []Cell, widths []float32, bold int) float32 {
	var height float32
	for i, c := range cells {
		height = max(height, s.cell(nil, draw.B(0, 0, widths[i], 0), c, i < bold))
	}
	for i := 0; k != nil && i < len(cells); i++ {
		s.cell(k, draw.B(at.X, at.Y, widths[i], height), cells[i], i < bold)
		at.X += widths[i]
	}
	return height
}

func (s sheet) card(k *ui.Kit, at draw.Pt, p piece) float32 {
	widths := []float32{s.width * cardLabelShare, s.width * (1 - cardLabelShare)}
	name := Cell{Text: p.row.Cells[0].inOneLine() + " · " + p.section.Head[0].Note}
	height := s.cells(k, at, []Cell{name}, []float32{s.width}, 1)
	for i, c := range p.row.Cells[1:] {
		label := Cell{Note: p.section.Head[i+1].Text + " · " + p.section.Head[i+1].Note}
		if p.section.Head[i+1].Note == "" {
			label.Note = p.section.Head[i+1].Text
		}
		height += s.cells(k, draw.P(at.X, at.Y+height), []Cell{label, c}, widths, 0)
	}
	return height
}

// drawPiece draws the note or the row at an index. The column headings are drawn above the first
// row of a section, and again above a row that is at the top of a page. Cards have no headings.
func (s sheet) drawPiece(k *ui.Kit, at draw.Pt, index int, isOnTop bool) (height float32) {
	p := s.pieces[index]
	if n := p.note; n != nil {
		return s.cells(k, at, []Cell{{Text: n.Sentences(), Tone: n.Tone}}, []float32{s.width}, 0)
	}
	widths, row := s.columns[p.section], draw.B(at.X, at.Y, s.width, 0)
	if widths != nil && (isOnTop || s.pieces[index-1].section != p.section) {
		row.Y += s.cells(k, at, p.section.Head, widths, len(widths))
	}
	if widths == nil {
		row.H = s.card(k, at, p)
	} else {
		row.H = max(s.cells(k, draw.P(row.X, row.Y), p.row.Cells, widths, 1), rowLeast)
	}
	if k != nil {
		k.Rect(draw.B(row.X, row.Y, row.W, 1), draw.Fill(s.Line))
		k.Hit(draw.Hit{Box: row, Line: p.row.Line, Say: p.section.sentence(p.row)})
	}
	return row.Bottom() - at.Y
}

func (s sheet) link(k *ui.Kit, b draw.Box, l Link) float32 {
	if l.Line == "" {
		return 0
	}
	if k != nil {
		k.TextIn(b.Pad(padding, 0), l.Label, s.Words(theme.Body).Bold().In(s.Flight.Edge))
		k.Hit(draw.Hit{Box: b, Line: l.Line, Say: l.Label})
	}
	return b.H
}

// fitting fills a page with the pieces from first on. It returns the index after the last piece
// that fits, and the height that they take. The first piece is included even if it is too high.
func (s sheet) fitting(first int, room float32) (end int, height float32) {
	for end = first; end < len(s.pieces); end++ {
		next := height + s.drawPiece(nil, draw.Pt{}, end, end == first)
		if next > room && end > first {
			break
		}
		height = next
	}
	return end, height
}

// Height returns the height that the whole table needs at a width, but no more than most.
func (t *Table) Height(colours *theme.Theme, width, most float32) float32 {
	s := t.sheet(colours, width)
	if end, height := s.fitting(0, most); end == len(s.pieces) {
		return min(height, most)
	}
	return most
}

// Draw fills a box with the notes and the rows from index first on. If the box does not show the
// whole table, links at its bottom lead to the other pages.
func (t *Table) Draw(k ui.Kit, b draw.Box, first int) {
	s := t.sheet(k.T, b.W)
	first = max(min(first, len(s.pieces)-1), 0)
	end, _ := s.fitting(first, b.H)
	if first > 0 || end < len(s.pieces) {
		var links draw.Box
		links, b = b.CutBottom(linkHeight, 0)
		end, _ = s.fitting(first, b.H)
		t.drawPager(k, s, links, page{first: first, end: end, room: b.H})
	}
	for i := first; i < end; i++ {
		b.Y += s.drawPiece(&k, draw.P(b.X, b.Y), i, i == first)
	}
}
