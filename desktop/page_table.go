package desktop

import (
	"slices"

	"highwater/publish/article"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// The sizes of a page's table, in ems of its prose.
const (
	cellLeading              = 1.35
	cellMarginX, cellMarginY = 0.6, 0.4
	evidenceGap              = 0.3
)

func isStressed(row []article.Cell) bool {
	isEmphasis := func(span article.Span) bool { return span.Emphasis }
	return slices.ContainsFunc(slices.Concat(row...), isEmphasis)
}

// hasStressedRows reports whether a block is a table that points something out. In an aside, that
// makes it evidence, as in web/css/evidence.css.
func hasStressedRows(b *article.Block) bool {
	return b.Kind == article.Table && slices.ContainsFunc(b.Rows[1:], isStressed)
}

// proseTable draws rules between the rows. Evidence has cards instead, with the stressed ones red.
func (c pageColumn) proseTable(b *article.Block) {
	const radius = 10
	t, isEvidence := c.kit.T, c.inAside && hasStressedRows(b)
	header := c
	header.px = max(c.px*quietSize, theme.Small)
	if !isEvidence {
		c.px = header.px
	}
	margin := draw.P(c.px*cellMarginX, c.px*cellMarginY)
	widths := columnWidths(plainRows(b), t.Words(c.px).Bold(), c.width, 2*margin.X+2)
	header.cells(b.Rows[0], widths, margin, t.Mute)
	for _, row := range b.Rows[1:] {
		if !isEvidence {
			c.kit.Rect(c.row(1), draw.Fill(t.Line))
			c.cells(row, widths, margin, t.Ink)
			continue
		}
		card := draw.Fill(t.Card).Edged(t.Line, 1)
		if isStressed(row) {
			card = draw.Fill(t.Gone.Fill).Edged(t.Gone.Edge, 1)
		}
		c.framed(card.Round(radius), draw.Pt{}, func(inner pageColumn) {
			inner.stress = t.Gone.Edge
			inner.cells(row, widths, margin, t.Ink)
		})
		c.y += c.px * evidenceGap
	}
}

func plainRows(table *article.Block) []app.Row {
	rows := make([]app.Row, len(table.Rows))
	for i, row := range table.Rows {
		for _, cell := range row {
			rows[i].Cells = append(rows[i].Cells, article.PlainText(cell))
		}
	}
	return rows
}

// cells draws one row, which is as high as its highest cell.
func (c pageColumn) cells(row []article.Cell, widths []float32, margin draw.Pt, ink draw.RGBA) {
	left, top := c.x, c.y
	for i, spans := range row {
		cell := c.indented(0, 0)
		cell.x, cell.y, cell.width = left+margin.X, top+margin.Y, max(widths[i]-2*margin.X, c.px)
		cell.text(spans, c.px, cellLeading, ink)
		left, c.y = left+widths[i], max(c.y, cell.y+margin.Y)
	}
}
