package desktop

import "highwater/viz/draw"

// A chapter's machine or level leaves the column, as in web/css/games.css.
const (
	gameFigure, lowLevelFigure, broadGameFigure = 780, 840, 1040
	mostGameScale                               = 1.2
	// In a view up to this height, a level gets its low layout. That is narrower than the page's,
	// so that it keeps leastScale.
	lowLevelView = 500
)

// gameRoom is the width that a figure may take, or 0 if it keeps to the column.
func (v figureView) gameRoom() float32 {
	room := v.view.W - 2*scrollBarWidth
	if v.page.chapter == nil || !v.IsGame() || room < gameFigure*lowScale {
		return 0
	}
	return room
}

// layoutWidth is the one in which the figure is drawn, before it is scaled.
func (v figureView) layoutWidth() float32 {
	switch room := v.gameRoom(); {
	case room >= lowLevelFigure*leastScale && v.Level() != nil && v.view.H <= lowLevelView:
		return lowLevelFigure
	case room >= broadGameFigure*lowScale:
		return broadGameFigure
	case room > 0:
		return gameFigure
	}
	return figureWidthIn(v.width)
}

// placeGame takes the next row for a game, which leaves some height for what stands under it.
func (v figureView) placeGame(under float32) draw.Box {
	least := float32(lowScale)
	if v.Frame.W == lowLevelFigure {
		least = leastScale
	}
	scale := min(v.gameRoom()/v.Frame.W, mostGameScale, max((v.view.H-under)/v.Frame.H, least))
	b := v.row(float32(int(v.Frame.H * scale)))
	if v.spread.fits() {
		b.X, b.W = v.spread.left, v.spread.width()
	}
	b = b.Pad(float32(int(b.W-v.Frame.W*scale)/2), 0)
	b.X = max(b.X, v.view.X+scrollBarWidth)
	return b
}

// revealMachine scrolls as little as shows the whole of the machine that the reader has pressed,
// because the result of a move can be anywhere in it. One that is too high fills the view.
func (a *App) revealMachine() {
	f := a.operatedFigure()
	if a.screen != pageScreen || a.isTalking() || a.dialog != nil {
		return
	}
	isMachine := f != nil && f.player != nil && f.player.IsMachine
	if !isMachine || f.player.ShowsSteps() || a.book.page.scroller.Stale() {
		return
	}
	area := &a.book.page.scroller
	toTop, toBottom := f.box.Y-area.Box.Y, f.box.Bottom()-area.Box.Bottom()
	area.By(min(max(0, min(toTop, toBottom)), max(toTop, toBottom)))
}
