package inspector

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// column is one of a table. A table that is too wide loses the columns with the highest rank.
type column struct {
	name  string
	rank  int
	right bool // numbers end below each other
	words bool // set in the face of words, not of data
}

// row is one line of a table and what a click on it says.
type row struct {
	cells []string
	pair  theme.Pair // the mark before it; the zero value is none
	line  string
	on    bool
	// ink is the colour of the last cell, if it has one of its own.
	ink draw.RGBA
}

// Heights of a table's lines, and the gap between its columns.
const (
	rowHigh  = 26
	headHigh = 20
	markWide = 12
)

// fits is how many rows a table shows in a height.
func fits(h float32) int { return max(int((h-headHigh)/rowHigh), 0) }

// table draws the rows that fit.
func (p *pic) table(b draw.Box, cols []column, rows []row) {
	rows = rows[:min(fits(b.H), len(rows))]
	if len(rows) == 0 {
		return
	}
	gap := float32(18)
	if p.small {
		gap = 10
	}
	widths := p.widths(cols, rows, b.W-markWide, gap)
	head := p.T.Words(theme.Small).In(p.T.Mute)
	x := b.X + markWide
	for i, c := range cols {
		if widths[i] == 0 {
			continue
		}
		at := draw.B(x, b.Y, widths[i], headHigh)
		p.cell(at, c.name, head, c.right)
		for j, r := range rows {
			w := p.face(c)
			if i == len(cols)-1 && r.ink != (draw.RGBA{}) {
				w = w.In(r.ink)
			}
			at := draw.B(x, b.Y+headHigh+float32(j)*rowHigh, widths[i], rowHigh)
			p.cell(at, r.cells[i], w, c.right)
		}
		x += widths[i] + gap
	}
	for j, r := range rows {
		p.line(draw.B(b.X, b.Y+headHigh+float32(j)*rowHigh, b.W, rowHigh), &r)
	}
}

// cell writes into a cell: at its left end, or its right one.
func (p *pic) cell(b draw.Box, text string, w draw.Words, right bool) {
	if right {
		w = w.At(draw.End)
	}
	if text != "" {
		p.TextIn(b, text, w)
	}
}

// face is how the cells of a column are written.
func (p *pic) face(c column) draw.Words {
	if c.words {
		return p.T.Words(theme.Small)
	}
	return p.T.Data(theme.Small)
}

// line is what a row has besides its words.
func (p *pic) line(at draw.Box, r *row) {
	p.At(draw.Back, func() {
		p.Line(draw.Edge(p.T.Line, 0.8), draw.P(at.X, at.Bottom()), draw.P(at.Right(), at.Bottom()))
	})
	if r.on {
		p.At(draw.Boxes, func() {
			p.Rect(at.Pad(-4, 1), draw.Fill(p.T.Panel).Edged(p.T.Wood, 1.3).Round(7))
		})
	}
	if r.pair != (theme.Pair{}) {
		p.At(draw.Labels, func() {
			p.Rect(draw.B(at.X+1, at.Y+6, 6, at.H-12), r.pair.Style(1, 2))
		})
	}
	p.Hit(draw.Hit{Box: at, Line: r.line, Say: r.cells[0]})
}

// widths gives each column the room that its words need, the last one what is left. A column that
// has no room gets none.
func (p *pic) widths(cols []column, rows []row, room, gap float32) []float32 {
	out := make([]float32, len(cols))
	for i, c := range cols {
		out[i] = p.T.Words(theme.Small).Width(c.name)
		for _, r := range rows {
			out[i] = max(out[i], p.face(c).Width(r.cells[i]))
		}
		out[i] = min(out[i]+1, room*0.6)
	}
	for {
		sum, worst := -gap, 0
		for i := range cols {
			if out[i] > 0 {
				sum += out[i] + gap
				if out[worst] == 0 || cols[i].rank > cols[worst].rank {
					worst = i
				}
			}
		}
		if sum <= room {
			return out
		}
		// The last one can be cut, but not to less than the larger part of what it needs.
		if last := len(cols) - 1; out[last]-(sum-room) >= min(out[last], room*0.45) {
			out[last] -= sum - room
			return out
		}
		if cols[worst].rank == 0 {
			out[len(cols)-1] = max(out[len(cols)-1]-(sum-room), 0)
			return out
		}
		out[worst] = 0
	}
}
