package stage

import (
	"maps"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// The steps by which all columns of an axis grow together.
const (
	cutWidth    = iota // a very long record is shortened
	tightWidth         // a named record has its key and value, and a marker its name
	wordedWidth        // a gap also has its words
	equalWidth         // named records have one size
	easyWidth
)

// widths are those of a column at each step, in points.
type widths [easyWidth + 1]float32

var (
	tileWidths = widths{2, 2, 9, 14, 32}
	pileWidths = widths{40, 40, 42, 44, 56}
	// A large pile must not look smaller than one record.
	largePileWidths = widths{46, 46, 48, 86, 200}
	ellipsisWidths  = widths{10, 10, 30, 32, 40}
)

const (
	namedLeast, namedUsual, namedEasy = 36, 56, 92
	// A record that is wider than namedMost does not widen the others.
	namedMost = 120
	// cellMargins is what a column needs around its words.
	cellMargins = 11
	// A stretch of more tiles is folded into a pile: usually, and where width is short.
	tilesUsual, tilesFew = 12, 6
	pileLarge            = 100 // records
)

// subjectAxis gives the subject's records wide columns and the others narrow ones. It reports false
// if the subject alone is too long for that.
func (s Stops) subjectAxis(x, width float32) (Axis, bool) {
	named := s.namedWidths()
	columns := s.subjectColumns(named, tilesUsual)
	if columns.sums[equalWidth] > width {
		columns = s.subjectColumns(named, tilesFew)
	}
	return columns.share(x, width), columns.sums[cutWidth] <= width
}

// namedWidths returns the widths of each offset that some stop names.
func (s Stops) namedWidths() map[int64]widths {
	named := map[int64]widths{}
	equal, easy := float32(namedUsual), float32(namedEasy)
	for _, y := range s.List {
		for i := range y.Named {
			r := &y.Named[i]
			tight, worded := r.needs(s.Theme)
			known := named[r.Offset]
			named[r.Offset] = widths{tightWidth: max(known[tightWidth], tight),
				wordedWidth: max(known[wordedWidth], worded)}
			if worded <= namedMost {
				equal = max(equal, worded)
			}
		}
		for _, note := range y.Notes {
			easy = max(easy, logview.Cell{Value: note}.Width(s.Theme, theme.Body))
		}
	}
	if s.List[0].IsLarge {
		easy = max(easy, namedMost)
	}
	for offset, w := range named {
		w[cutWidth] = min(w[tightWidth], namedEasy)
		w[equalWidth] = max(w[wordedWidth], equal)
		w[easyWidth] = max(w[equalWidth], easy)
		named[offset] = w
	}
	return named
}

// needs returns the width of a record's own words, and that of the words in its gap.
func (w *Worded) needs(t *theme.Theme) (tight, worded float32) {
	const tightMargins = 8
	plain := t.Words(theme.Body)
	own := min(max(plain.Bold().Width(w.Key), plain.Width(w.Value)), pitchMost)
	for _, sign := range w.Signs {
		own = max(own, plain.Bold().Width(sign))
	}
	worded = own
	for _, word := range w.Gap {
		worded = max(worded, plain.Bold().Width(word))
	}
	return max(own+tightMargins, namedLeast), max(worded+cellMargins, namedLeast)
}

// sizedColumns are columns that have not been fitted to a width yet.
type sizedColumns struct {
	cols   []Column
	sizes  []widths
	quiet  []bool
	sums   widths
	elides bool
}

// subjectColumns gives each named offset a column. A stretch of other offsets is one pile if it is
// longer than most. Stretches end where a log or a mark does. A close-up elides them.
func (s Stops) subjectColumns(named map[int64]widths, most int) (c sizedColumns) {
	lo, hi := s.span()
	c.elides = s.List[0].IsCloseUp && len(named) > 0
	if c.elides {
		offsets := slices.Collect(maps.Keys(named))
		lo, hi = slices.Min(offsets), slices.Max(offsets)+1
	}
	fold := logview.Fold{From: lo, To: hi, Most: int(hi)}
	fold.Cut(lo)
	for offset := range named { // the fold sorts them
		fold.Keep(offset)
	}
	for _, y := range s.List {
		for i := 0; i < len(y.Ends) && !c.elides; i++ {
			fold.Cut(y.Ends[i])
		}
		for _, offset := range y.Bounds {
			fold.Cut(offset)
		}
	}
	if !c.elides {
		fold.Spread(most)
	}
	c.cols = logview.Columns[Column](&fold)
	for _, column := range c.cols {
		size, isNamed := named[column.From]
		switch {
		case c.elides && !column.Single():
			size = ellipsisWidths
		case column.To-column.From >= pileLarge:
			size = largePileWidths
		case !column.Single():
			size = pileWidths
		case !isNamed:
			size = tileWidths
			if s.List[0].IsLarge {
				size[easyWidth] = size[equalWidth]
			}
		}
		c.sizes = append(c.sizes, size)
		c.quiet = append(c.quiet, !isNamed)
		for step, width := range size {
			c.sums[step] += width
		}
	}
	return c
}

// share lets the columns grow as far as a width allows.
func (c sizedColumns) share(x, width float32) Axis {
	step := cutWidth
	for step+1 < easyWidth && c.sums[step+1] <= width {
		step++
	}
	t := theme.Clamp((width - c.sums[step]) / max(c.sums[step+1]-c.sums[step], 1))
	a := Axis{X: x, Cols: c.cols, Pitch: logview.RecordWidth, quiet: c.quiet, Elides: c.elides}
	for _, size := range c.sizes {
		a.widths = append(a.widths, draw.Lerp(size[step], size[step+1], t)/a.Pitch)
	}
	return a
}
