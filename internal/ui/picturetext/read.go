package picturetext

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/draw"
)

// Distances in points.
const (
	titleReach = 26 // from a title down to what it names
	cellReach  = 10 // between two lines of one label

	tileWidthMost, tileHeightMost = 240, 150
)

// cell is the lines of one label, such as a record's key over its value.
type cell struct {
	box  draw.Box
	text string
	// struck is set if every line is struck out, so that none says what has become of it.
	struck bool
}

// part is a log, a card or a row of free labels. Its names stand outside its box.
type part struct {
	box          draw.Box
	names, cells []cell
}

// Read returns a sentence for each part of a picture: "Broker 3, leader: alice 100, tombstone."
// Numbers that stand alone, such as those of an axis, are left out. A label that is struck out is
// followed by the word gone.
func Read(f *draw.Frame, gone string) string {
	cells := cellsOf(f)
	for i := range cells {
		if cells[i].struck {
			cells[i].text += " " + gone
		}
	}
	parts, free := partsOf(f, cells)
	for _, c := range free {
		if strings.Trim(c.text, "0123456789–. \u202f") == "" {
			continue
		}
		if named := namedBy(parts, c.box); named != nil {
			named.names = append(named.names, c)
		} else {
			parts = append(parts, &part{box: draw.B(c.box.X, c.box.Y, 0, 0), cells: []cell{c}})
		}
	}
	slices.SortStableFunc(parts, func(a, b *part) int { return readingOrder(a.box, b.box) })
	var sentences []string
	for _, p := range parts {
		if text := strings.Trim(join(p.names)+": "+join(p.cells), ": "); text != "" {
			sentences = append(sentences, text+".")
		}
	}
	return strings.Join(sentences, " ")
}

// partsOf puts each label into the largest box that holds it, and returns those that none does.
func partsOf(f *draw.Frame, cells []cell) (parts []*part, free []cell) {
	var boxes []draw.Box
	for i := range f.Ops {
		if op := &f.Ops[i]; op.Kind == draw.KindRect && op.H > titleReach && op.W < f.W {
			boxes = append(boxes, op.Box())
		}
	}
	slices.SortStableFunc(boxes, func(a, b draw.Box) int { return cmp.Compare(b.W*b.H, a.W*a.H) })
	for _, b := range boxes {
		if holding(parts, b) == nil {
			parts = append(parts, &part{box: b})
		}
	}
	for _, c := range cells {
		if p := holding(parts, c.box); p != nil {
			p.cells = append(p.cells, c)
		} else {
			free = append(free, c)
		}
	}
	return parts, free
}

func holding(parts []*part, b draw.Box) *part {
	for _, p := range parts {
		if p.box.Has(b.Mid()) {
			return p
		}
	}
	return nil
}

// cellsOf joins the texts of one tile, and those that touch each other.
func cellsOf(f *draw.Frame) (cells []cell) {
	var texts []cell
	for i := range f.Ops {
		if op := &f.Ops[i]; op.Kind == draw.KindText && strings.TrimSpace(op.Text) != "" {
			texts = append(texts, cell{op.Box(), op.Text, op.Flags&draw.Strike != 0})
		} else if isNull(f.Ops[i:]) {
			texts = append(texts, cell{box: op.Box().Inset(-1), text: null})
		}
	}
	sortCells(texts)
	for _, text := range texts {
		near := tileOf(f, text.box)
		if near.Empty() {
			near = text.box.Pad(-cellReach/2, -cellReach)
		}
		i := slices.IndexFunc(cells, func(c cell) bool { return !near.Meet(c.box).Empty() })
		if i < 0 {
			cells = append(cells, text)
		} else {
			cells[i] = cell{cells[i].box.Join(text.box), cells[i].text + " " + text.text,
				cells[i].struck && (text.struck || text.text == null)}
		}
	}
	return cells
}

// null is how the sign ∅ is read.
const null = "null"

// isNull reports whether ops begin with the sign ∅: a circle, and a stroke across it.
func isNull(ops []draw.Op) bool {
	const tolerance = 2
	if len(ops) < 2 || ops[0].Kind != draw.KindRect || ops[1].Kind != draw.KindLine {
		return false
	}
	circle, stroke := ops[0].Box(), ops[1].Box()
	return ops[0].R >= circle.W/2 && ops[0].Fill.A == 0 &&
		circle.Holds(stroke, tolerance) && stroke.Holds(circle, tolerance)
}

// tileOf returns the smallest box around a text, if that is as small as a record's.
func tileOf(f *draw.Frame, text draw.Box) (tile draw.Box) {
	for i := range f.Ops {
		op := &f.Ops[i]
		if op.Kind == draw.KindRect && op.W <= tileWidthMost && op.H <= tileHeightMost &&
			op.W >= text.W && op.Box().Has(text.Mid()) && (tile.Empty() || op.W < tile.W) {
			tile = op.Box()
		}
	}
	return tile
}

// namedBy returns the part just under a label, or else the nearest one to its right.
func namedBy(parts []*part, label draw.Box) (named *part) {
	for _, p := range parts {
		under := p.box.Y >= label.Mid().Y && p.box.Y-label.Bottom() < titleReach &&
			p.box.X < label.Right() && label.X < p.box.Right()
		beside := p.box.X >= label.Right() &&
			p.box.Y < label.Mid().Y && label.Mid().Y < p.box.Bottom()
		switch {
		case p.box.Empty():
		case under:
			return p
		case beside && (named == nil || p.box.X < named.box.X):
			named = p
		}
	}
	return named
}

// readingOrder is from top to bottom, and within a row from left to right.
func readingOrder(a, b draw.Box) int {
	return cmp.Or(cmp.Compare(int(a.Y/titleReach), int(b.Y/titleReach)), cmp.Compare(a.X, b.X))
}

// sortCells orders them in rows, each from left to right.
func sortCells(cells []cell) {
	slices.SortStableFunc(cells, func(a, b cell) int { return cmp.Compare(a.box.Y, b.box.Y) })
	for start := 0; start < len(cells); {
		end := start + 1
		for end < len(cells) && cells[end].box.Y < cells[start].box.Bottom() {
			end++
		}
		slices.SortStableFunc(cells[start:end],
			func(a, b cell) int { return cmp.Compare(a.box.X, b.box.X) })
		start = end
	}
}

func join(cells []cell) string {
	sortCells(cells)
	texts := make([]string, len(cells))
	for i, c := range cells {
		texts[i] = strings.Join(strings.Fields(c.text), " ")
	}
	return strings.Join(texts, ", ")
}
