package scene

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/internal/parts/invite"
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

// premise writes what the scene rests on, in room for every value of its control, and returns the
// rest of the stage. Only a bare figure can grow, so another stage that is too low goes without it.
func premise(k ui.Kit, in *view.Input, stage draw.Box) draw.Box {
	const margin, gap = 8, 3
	const stageLeast, fullStageLeast = 300, 460 // the full picture has more parts
	if !in.Bare && (stage.H < stageLeast || !in.Cue.Parts.ByName && stage.H < fullStageLeast) {
		return stage
	}
	words := k.T.Words(theme.Body).In(k.T.Mute)
	if !in.Bare && stage.W < figureWidth { // a phone's picture needs the room
		words.Px = theme.Small
	}
	var height float32
	for _, stop := range append([]*view.Input{in}, in.Stops()...) {
		if stop.Premise != "" {
			height = max(height, textHeight(stop.Premise, words, stage.W-2*margin)+gap)
		}
	}
	row, stage := stage.CutTop(height, 0)
	if in.Premise != "" {
		row = row.Pad(margin, 0)
		k.Group(draw.Group{ID: "premise", Role: draw.RoleNote, Box: row,
			Say: font.Plain(in.Premise)},
			func() { paragraph(k, row, in.Premise, words) })
	}
	return stage
}

// steppedFigure draws one turn of a bare figure. Its player has the buttons.
func steppedFigure(k ui.Kit, in *view.Input) {
	const margin, growthMost = 4, 64
	area := premise(k, in, draw.B(0, 0, in.W, in.H).Pad(0, margin))
	lacking := in.Steps.DrawFigure(k, area, func(b draw.Box) { onStage(k, in, b, view.FormFigure) })
	// A squeezed picture asks for more than it will need, and this figure has no height to spare.
	in.Room.Lacking = max(min(in.Room.Lacking, growthMost), lacking)
	k.Transparent, k.Hits = true, k.Hits[:0]
}
