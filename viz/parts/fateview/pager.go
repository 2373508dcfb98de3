package fateview

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// page is the range of pieces on display, from first up to but not including end.
type page struct {
	first, end int
	// room is the height that a page can fill.
	room float32
}

// drawPager draws the link to the next page on the left of a box, and the link to the previous page
// on the right.
func (t *Table) drawPager(k ui.Kit, s sheet, b draw.Box, shown page) {
	earlier, later := t.Earlier, t.Later
	if shown.end < len(s.pieces) {
		later.Line = PageLine(shown.end)
	}
	if first := s.previousFirst(shown); first < shown.first {
		earlier.Line = PageLine(first)
	}
	left, right := b.CutLeft(b.W/2, 0)
	s.link(&k, left, later)
	s.link(&k, right, earlier)
}

// previousFirst returns the first piece of the previous page, which begins as early as it can
// without leaving a gap before the shown page. It returns shown.first if there is no previous page.
func (s sheet) previousFirst(shown page) int {
	first := shown.first
	for first > 0 {
		if end, _ := s.fitting(first-1, shown.room); end < shown.first {
			break
		}
		first--
	}
	return first
}
