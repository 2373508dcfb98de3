package stepview

import (
	"highwater/viz/draw"
	"highwater/viz/parts/fateview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Fates is the content of the sheet Records: the Table, or the Progress while the table is being
// read.
type Fates struct {
	Table    *fateview.Table
	Progress string
	// First is where the reader has paged to.
	First int
	// IsHome says that the table cannot be closed, because no steps lie behind it. The picture then
	// shows the moment that the table describes.
	IsHome bool
	// isOnPage says that the page shows the table, so that only the picture is drawn.
	isOnPage bool
}

// SetFates gives a view the table of fates.
func (v *View) SetFates(f Fates) { v.fates = f }

// LeaveFatesToPage draws only the picture beside the table.
func (v *View) LeaveFatesToPage() { v.fates.isOnPage = true }

// report returns the rows of the table for a web page, which can scroll through them.
func (f Fates) report() *fateview.Table {
	const rowsMax = 200
	if f.Table == nil {
		return fateview.Table{Title: f.Progress}.Page(0, rowsMax)
	}
	return f.Table.Page(min(f.First, max(f.Table.Count()-1, 0)), rowsMax)
}

// drawFates fills an area with the table, and with the picture if there is room for it.
func (v *View) drawFates(k ui.Kit, area draw.Box, picture func(draw.Box)) {
	const pictureLeast, hintRow, tableWidthMost = 240, 24, 1100
	f, rest := v.fates, area
	if !f.isOnPage {
		b := centred(area.Inset(gap), tableWidthMost)
		title, body := b.Pad(gap, 0).CutTop(titleRow, 0)
		hint, body := body.CutTop(hintRow, 0)
		body.H -= gap
		if f.IsHome && f.Table != nil {
			body.H = f.Table.Height(k.T, body.W, body.H) + 1
			b.H = body.Bottom() + gap - b.Y
		}
		_, rest = area.CutTop(b.Bottom()-area.Y, 0)
		ground(k, b)
		named(k, string(Records), b, func() {
			if f.Table == nil {
				v.drawTitle(k, title.Pad(margin-gap, 0), f.Progress)
				return
			}
			v.drawTitle(k, title.Pad(margin-gap, 0), f.Table.Title)
			words, text := k.T.Words(theme.Body).In(k.T.Mute), f.Table.Moment+" "+f.Table.Hint
			hint = hint.Pad(margin-gap, 0)
			if v.Figure.IsImage {
				text = f.Table.Moment
			} else if words.Width(text) > hint.W {
				text = f.Table.Hint
			}
			k.TextIn(hint, text, fitted(text, words, hint.W))
			f.Table.Draw(k, body, f.First)
		})
	}
	if f.IsHome && rest.H >= pictureLeast {
		hits := len(k.Hits)
		v.declared = declared{frame: k.Frame, wires: map[int64]takenWire{}}
		picture(centred(rest, tableWidthMost).Inset(gap))
		k.Hits = k.Hits[:hits]
	}
}
