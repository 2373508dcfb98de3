package stage

import (
	"math"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

// The sizes of a shelf, in points.
const (
	fileRowMost = 110
	// fileGrowth leads from the least height of a file's row to the usual one.
	fileGrowth, fileGap      = 44, 8
	shelfColumn, shelfGutter = 64, 14
	// shelfMost is the height that a figure gives to files before it puts them in columns.
	shelfMost = 330
	// TapePadding is the space between a file's edge and its bytes.
	TapePadding = 3
	labelRow    = 19
)

// LabelPx is the size of the labels in a body, on a stage of some width.
func LabelPx(width float32) float32 { return theme.Body + sizeIf(width >= wideLeast, 1) }

// shelves is what a log's shelf needs throughout a scene.
type shelves struct {
	// files is the most rows that a stop has, and least the height of those with their labels.
	files    int
	least    float32
	hasLimit bool
	// rows has, by the base of a file, the rows of the marks that stand in it.
	rows map[int64][]Row
}

func (p *planning) shelvesOf(s *seating, host, log int) (all shelves) {
	all.rows = map[int64][]Row{}
	for _, m := range s.stops {
		shelf := &m.Hosts[host].Logs[log].Shelf
		for i := 0; len(shelf.Files) <= cellsMost && i < len(shelf.Files); i++ {
			if f := &shelf.Files[i]; f.State <= Active {
				all.rows[f.Base] = unite(all.rows[f.Base],
					s.rowsWithin(host, log, OnShelf, shelf.offsetsOf(f)))
			}
		}
	}
	for _, m := range s.stops {
		shelf := &m.Hosts[host].Logs[log].Shelf
		all.files = max(all.files, shelf.After.count()+shelf.SpareFiles)
		all.least = max(all.least, all.heightOf(shelf, &shelf.After, p.px()))
		all.hasLimit = all.hasLimit || shelf.Limit.Forms != nil
	}
	return all
}

// offsetsOf are those whose marks stand in a file. The first and the last have all beyond them.
func (s *Shelf) offsetsOf(f *Tape) Column {
	c := Column{From: math.MinInt64, To: math.MaxInt64}
	for i := range s.Files {
		switch other := &s.Files[i]; {
		case other.State > Active || other.IsFresh:
		case other.Base < f.Base:
			c.From = f.Base
		case other.Base > f.Base:
			c.To = min(c.To, other.Base)
		}
	}
	return c
}

// count leaves out the files that wait for their deletion.
func (s *Stock) count() (n int) {
	for _, k := range s.Keys {
		if k.State != Renamed {
			n++
		}
	}
	return n
}

// labelledRow is the lowest that holds a file's label above its batches.
func (s *Shelf) labelledRow(px float32) float32 {
	switch {
	case s.Foot > 0:
		return px + 20 + s.Foot
	case s.HasCells:
		return px + 26
	}
	return px + 13
}

// labelledPitch is that row with the gap under it.
func (s *Shelf) labelledPitch(px float32) float32 { return (s.labelledRow(px) + 0.1) * 8 / 7 }

// marksOf is the height of the rows of a file's marks.
func (all *shelves) marksOf(k FileKey) (height float32) {
	for i := 0; k.State == Rolled && i < len(all.rows[k.Base]); i++ {
		height += heights[all.rows[k.Base][i].Shape][0]
	}
	return height
}

// heightOf is that in which some files stand in one column with their labels.
func (all *shelves) heightOf(s *Shelf, stock *Stock, px float32) (height float32) {
	for _, k := range stock.Keys {
		if k.State == Renamed {
			height += px + 7
		} else {
			height += s.labelledPitch(px) + all.marksOf(k)
		}
	}
	return height
}

// room is the usual height of a shelf, and the least with all its labels.
func (all *shelves) room(s *Shelf, px float32) (room Room) {
	var marks float32
	for _, stock := range []*Stock{&s.Before, &s.After} {
		least := all.heightOf(s, stock, px)
		room = room.join(Room{Least: least,
			Height: least + float32(float32(stock.count())*(fileGrowth+s.Growth))})
	}
	for _, k := range s.After.Keys {
		marks += all.marksOf(k)
	}
	title := sizeIf(s.Limit.Forms != nil, labelRow)
	return Room{Height: min(room.Height+title+s.Spare.Height, shelfMost+marks),
		Least: min(room.Least+title+s.Spare.Least, shelfMost+marks)}
}

// shelving is where some files stand: one under the other, in columns where they are many.
type shelving struct {
	*Stock
	rows  []draw.Box
	scale float32 // points a byte, the same for all files
	// inColumns is set if there is more than one, and hasMarks if the rows of marks have room.
	inColumns, hasMarks bool
}

// shelve gives the files that wait for their deletion low rows, unless all are to be even.
func (all *shelves) shelve(s *Shelf, stock *Stock, area draw.Box, px float32,
	isEven bool) shelving {
	h := shelving{Stock: stock}
	n, columns, low := len(stock.Keys), 1, px+15
	renamed, least := n-stock.count(), all.heightOf(s, stock, px)
	if least+float32(renamed*8) > area.H {
		low = px + 7
	}
	for area.W/float32(columns+1) >= shelfColumn &&
		(float32(float32(n-renamed)*(px+11))+float32(float32(renamed)*low))/float32(columns) >
			area.H {
		columns++
	}
	h.inColumns, h.hasMarks = columns > 1, least <= area.H+1
	for i := 0; h.hasMarks && i < n; i++ {
		area.H -= all.marksOf(stock.Keys[i])
	}
	width := (area.W - float32((columns-1)*shelfGutter)) / float32(columns)
	h.scale = (width - 2*TapePadding) / float32(max(stock.Longest, 1))
	rows := (n + columns - 1) / columns
	if isEven || h.inColumns || float32(renamed)*low > area.H/2 {
		low, renamed = 0, 0
	}
	pitch := min((area.H-float32(float32(renamed)*low))/float32(max(rows-renamed, 1)), fileRowMost)
	if !h.inColumns { // the files that are still to come keep their rows
		pitch = min(pitch, max(area.H/float32(max(all.files, 1)), s.labelledPitch(px)))
	}
	if renamed > 0 { // they shrink only as far as the others need their room
		low = max(low, min((area.H-float32(float32(n-renamed)*pitch))/float32(renamed), pitch))
	}
	y := area.Y
	for i, k := range stock.Keys {
		if i%rows == 0 {
			y = area.Y
		}
		height := pitch
		if k.State == Renamed && low > 0 {
			height = low
		}
		gap := min(fileGap, height/8)
		height += sizeIf(h.hasMarks, all.marksOf(k))
		h.rows = append(h.rows,
			draw.B(area.X+float32(float32(i/rows)*(width+shelfGutter)), y, width, height-gap))
		y += height
	}
	return h
}

// of is the row of a file, and whether it has one.
func (h *shelving) of(k FileKey) (draw.Box, bool) {
	if i := slices.Index(h.Keys, k); i >= 0 {
		return h.rows[i], true
	}
	return draw.Box{}, false
}

// rowOf is where a file stands now, between its rows before, during and after the step.
func (s *Shelf) rowOf(f *Tape, before, during, after *shelving) draw.Box {
	from, had := before.of(f.Was)
	to, has := after.of(f.Is)
	between, _ := during.of(f.Is)
	switch {
	case !has:
		return from
	case s.Done >= 1:
		return to
	case !had:
		from = between
	}
	return from.Lerp(between, s.Shift).Lerp(to, theme.InOut(theme.Clamp(float32(8*s.Done)-7)))
}

// area is what the name of the limit leaves of a body.
func (all *shelves) area(body draw.Box) draw.Box {
	area := body.Pad(TapePadding, 0)
	if all.hasLimit && body.H >= all.least+labelRow-1 {
		_, area = area.CutTop(labelRow, 0)
	}
	return area
}
