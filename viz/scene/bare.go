package scene

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// bare draws the picture alone, with the author's caption if there is one. Only its moves can be
// pressed.
func bare(k ui.Kit, in *view.Input) {
	stage := premise(k, in, draw.B(0, 0, in.W, in.H).Pad(0, 4))
	if in.Panel != nil && in.Panel.Caption != "" {
		w := k.T.Words(theme.Body)
		var words draw.Box
		words, stage = stage.CutBottom(textHeight(in.Panel.Caption, w, in.W-28), 8)
		paragraph(k, words.Pad(14, 0), in.Panel.Caption, w)
	}
	onStage(k, in, stage, view.FormFigure)
	light(k, in)
	k.Transparent = true
	k.Hits = slices.DeleteFunc(k.Hits, func(h draw.Hit) bool {
		isOwn := func(m invite.Move) bool { return m.Line == h.Line }
		return !slices.ContainsFunc(in.Moves, isOwn)
	})
}

// steppedFigure draws one turn of a bare figure. Its player has the buttons.
func steppedFigure(k ui.Kit, in *view.Input) {
	const margin, growthMost = 4, 32
	area := premise(k, in, draw.B(0, 0, in.W, in.H).Pad(0, margin))
	lacking := in.Steps.DrawFigure(k, area, func(b draw.Box) { onStage(k, in, b, view.FormFigure) })
	// A squeezed picture asks for more than it will need, and this figure has no height to spare.
	in.Room.Lacking = max(min(in.Room.Lacking, growthMost), lacking)
	k.Transparent = true
}
