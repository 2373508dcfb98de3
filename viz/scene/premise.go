package scene

import (
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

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
			line := placePremise(stop, words, stage.Pad(margin, 0))
			height = max(height, max(line.badge.Bottom(), line.box.Bottom())-stage.Y+gap)
		}
	}
	row, stage := stage.CutTop(height, 0)
	if in.Premise == "" {
		return stage
	}
	row = row.Pad(margin, 0)
	line := placePremise(in, words, row)
	group := draw.Group{ID: "premise", Role: draw.RoleNote, Box: row, Say: font.Plain(in.Premise)}
	k.Group(group, func() {
		if in.Badge != "" {
			k.At(draw.Boxes,
				func() { k.Rect(line.badge, draw.Edge(k.T.Mute, 1).Round(line.badge.H/2)) })
			view.Whole(k, line.badge, words.At(draw.Middle), in.Badge)
		}
		paragraph(k, line.box, line.text, words)
	})
	return stage
}

// premiseLine is the places of a premise's badge, which may be empty, and of the text after it.
type premiseLine struct {
	badge, box draw.Box
	text       string
}

// placePremise puts the text beside the badge, or under it if that takes less height.
func placePremise(in *view.Input, words draw.Words, row draw.Box) premiseLine {
	const padding = 8
	line := premiseLine{box: row, text: in.Premise}
	if in.Badge != "" {
		row.H, line.text = theme.Leading(words.Px), in.BadgeNote
		line.badge, line.box = row.CutLeft(words.Width(in.Badge)+2*padding, padding)
		if textHeight(line.text, words, line.box.W) > row.H+textHeight(line.text, words, row.W) {
			line.box = row.Shift(0, row.H)
		}
	}
	line.box.H = textHeight(line.text, words, line.box.W)
	return line
}
